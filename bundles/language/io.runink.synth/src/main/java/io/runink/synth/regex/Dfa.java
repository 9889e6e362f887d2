package io.runink.synth.regex;

import io.runink.synth.regex.RegexParser.Unsupported;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * An acyclic deterministic finite automaton (DFA) for the strings that match all of several regular
 * expressions. Different paths produce different strings, which makes keys unique.
 */
public final class Dfa {

    /** Limits the cost of a pattern. A page of text stays within this limit. */
    private static final int NFA_STATES_MAX = 20_000;

    /** Counts of strings saturate at this value, so that the sum of two counts fits in a long. */
    public static final long SIZE_MAX = 1L << 61;

    private static final int DFA_STATES_MAX = 10_000;

    /**
     * A transition.
     *
     * @param first the lowest code point
     * @param last the highest code point
     * @param target the target state
     */
    public record Transition(int first, int last, int target) {
        public int width() {
            return last - first + 1;
        }
    }

    private record NfaTransition(CharSet set, int target) {}

    // The nondeterministic automaton (NFA): character transitions and epsilon transitions.
    private final List<List<NfaTransition>> nfaTransitions = new ArrayList<>();
    private final List<List<Integer>> epsilons = new ArrayList<>();

    private final List<List<Transition>> transitions = new ArrayList<>();
    private final BitSet accepting = new BitSet();
    private final List<Long> counts = new ArrayList<>();

    private Dfa() {}

    /**
     * Builds the DFA for the strings that match every expression.
     *
     * @param emptyToo whether to include the empty string if it matches
     */
    public static Dfa of(List<Regex> expressions, boolean emptyToo) throws Unsupported {
        Dfa dfa = new Dfa();
        BitSet starts = new BitSet();
        List<Integer> ends = new ArrayList<>();
        List<BitSet> owners = new ArrayList<>();
        for (Regex expression : expressions) {
            int before = dfa.nfaTransitions.size();
            int start = dfa.state();
            ends.add(dfa.compile(expression, start));
            starts.set(start);
            BitSet owner = new BitSet();
            owner.set(before, dfa.nfaTransitions.size());
            owners.add(owner);
        }
        dfa.determinize(starts, ends, owners);
        if (!emptyToo) {
            // No transition returns to the start, so this removes only the empty string.
            dfa.accepting.clear(0);
        }
        dfa.count();
        return dfa;
    }

    private int state() throws Unsupported {
        if (nfaTransitions.size() >= NFA_STATES_MAX) {
            throw new Unsupported("more than " + NFA_STATES_MAX + " states when expanded");
        }
        nfaTransitions.add(new ArrayList<>());
        epsilons.add(new ArrayList<>());
        return nfaTransitions.size() - 1;
    }

    /** Adds an expression's transitions (Thompson's construction) and returns its final state. */
    private int compile(Regex expression, int from) throws Unsupported {
        return switch (expression) {
            case Regex.CharClass one -> {
                int to = state();
                nfaTransitions.get(from).add(new NfaTransition(one.set(), to));
                yield to;
            }
            case Regex.Concatenation sequence -> {
                int at = from;
                for (Regex part : sequence.parts()) {
                    at = compile(part, at);
                }
                yield at;
            }
            case Regex.Alternation choice -> {
                int to = state();
                for (Regex branch : choice.branches()) {
                    int start = state();
                    epsilons.get(from).add(start);
                    epsilons.get(compile(branch, start)).add(to);
                }
                yield to;
            }
            case Regex.Repetition repeat -> {
                int at = from;
                for (int i = 0; i < repeat.min(); i++) {
                    at = compile(repeat.part(), at);
                }
                int to = state();
                epsilons.get(at).add(to);
                for (int i = repeat.min(); i < repeat.max(); i++) {
                    at = compile(repeat.part(), at);
                    epsilons.get(at).add(to);
                }
                yield to;
            }
        };
    }

    /** Returns the epsilon closure of a set of states. */
    private BitSet closure(BitSet states) {
        BitSet closed = new BitSet();
        List<Integer> open = new ArrayList<>(states.stream().boxed().toList());
        while (!open.isEmpty()) {
            int state = open.removeLast();
            if (!closed.get(state)) {
                closed.set(state);
                open.addAll(epsilons.get(state));
            }
        }
        return closed;
    }

    /** Subset construction: a state of the DFA is a set of states of the NFA. */
    private void determinize(BitSet starts, List<Integer> ends, List<BitSet> owners)
            throws Unsupported {
        Map<BitSet, Integer> numbers = new HashMap<>();
        List<BitSet> found = new ArrayList<>();
        BitSet start = closure(starts);
        numbers.put(start, 0);
        found.add(start);
        for (int here = 0; here < found.size(); here++) {
            BitSet states = found.get(here);
            if (ends.stream().allMatch(states::get)) {
                accepting.set(here);
            }
            List<Transition> out = new ArrayList<>();
            TreeSet<Integer> borders = new TreeSet<>();
            List<NfaTransition> leaving =
                    states.stream().boxed().flatMap(s -> nfaTransitions.get(s).stream()).toList();
            for (NfaTransition transition : leaving) {
                for (CharSet.Range range : transition.set().ranges()) {
                    borders.add(range.first());
                    borders.add(range.last() + 1);
                }
            }
            Integer first = borders.isEmpty() ? null : borders.removeFirst();
            for (Integer border : borders) {
                BitSet target = closure(reached(leaving, first == null ? 0 : first));
                if (owners.stream().allMatch(owner -> owner.intersects(target))) {
                    Integer known = numbers.get(target);
                    int number = known == null ? found.size() : known;
                    if (known == null) {
                        if (number >= DFA_STATES_MAX) {
                            throw new Unsupported("too many simultaneous alternatives");
                        }
                        numbers.put(target, number);
                        found.add(target);
                    }
                    out.add(new Transition(first == null ? 0 : first, border - 1, number));
                }
                first = border;
            }
            transitions.add(out);
        }
    }

    private static BitSet reached(List<NfaTransition> leaving, int point) {
        BitSet reached = new BitSet();
        for (NfaTransition transition : leaving) {
            for (CharSet.Range range : transition.set().ranges()) {
                if (range.first() <= point && point <= range.last()) {
                    reached.set(transition.target());
                }
            }
        }
        return reached;
    }

    /** Counts the strings from each state, up to {@link #SIZE_MAX}, deepest states first. */
    private void count() {
        for (int i = 0; i < transitions.size(); i++) {
            counts.add(-1L);
        }
        List<Integer> open = new ArrayList<>(List.of(0));
        while (!open.isEmpty()) {
            int state = open.getLast();
            List<Integer> unknown =
                    transitions.get(state).stream()
                            .map(Transition::target)
                            .filter(target -> counts.get(target) < 0)
                            .toList();
            if (!unknown.isEmpty()) {
                open.addAll(unknown);
                continue;
            }
            open.removeLast();
            long sum = accepting.get(state) ? 1 : 0;
            for (Transition transition : transitions.get(state)) {
                sum = Math.min(SIZE_MAX, sum + times(transition));
            }
            counts.set(state, sum);
        }
        for (List<Transition> out : transitions) {
            out.removeIf(transition -> counts.get(transition.target()) == 0);
        }
    }

    private long times(Transition transition) {
        long each = counts.get(transition.target());
        boolean over = each > SIZE_MAX / transition.width();
        return over ? SIZE_MAX : each * transition.width();
    }

    /** Returns the number of accepted strings. */
    public long size() {
        return counts.getFirst();
    }

    public boolean accepts(int state) {
        return accepting.get(state);
    }

    public List<Transition> from(int state) {
        return transitions.get(state);
    }

    /** Returns a distinct string for each index below {@link #size()}. */
    public String at(long index) {
        StringBuilder text = new StringBuilder();
        long rest = index;
        int state = 0;
        while (true) {
            if (accepting.get(state)) {
                if (rest == 0) {
                    return text.toString();
                }
                rest--;
            }
            for (Transition transition : transitions.get(state)) {
                long here = times(transition);
                if (rest < here) {
                    long each = counts.get(transition.target());
                    text.appendCodePoint(transition.first() + (int) (rest / each));
                    rest %= each;
                    state = transition.target();
                    break;
                }
                rest -= here;
            }
        }
    }
}
