package io.runink.evolution.language;

import io.runink.support.regex.Regex;
import io.runink.support.regex.Regex.Alternation;
import io.runink.support.regex.Regex.CharacterClass;
import io.runink.support.regex.Regex.Concatenation;
import io.runink.support.regex.Regex.Repetition;
import io.runink.support.regex.RegexParser;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The strings that fully match a regular expression. The expression is compiled to an NFA
 * (Thompson's construction), and each DFA state is a set of NFA states.
 */
public final class Expression implements Language {

    /**
     * Maximum number of states after expanding repetitions. Contracts are rejected above half this
     * size.
     */
    private static final int NODES_MAX = 20_000;

    /** An NFA state with its character transition. The character set is empty if it has none. */
    private record Node(BitSet characters, int next) {}

    private static final int ACCEPT = 0;

    private final List<Node> nodes = new ArrayList<>();
    private final List<List<Integer>> silent = new ArrayList<>();
    private final Set<Integer> borders = new TreeSet<>();
    private final Map<BitSet, Integer> numbers = new HashMap<>();
    private final List<BitSet> states = new ArrayList<>();
    private final int start;

    private Expression(Regex regex) throws RegexParser.Unsupported {
        node(new BitSet(), ACCEPT);
        this.start = number(closure(List.of(build(regex, ACCEPT))));
    }

    /**
     * Parses a regular expression.
     *
     * @throws IllegalArgumentException if it uses an unsupported construct, which the message names
     */
    public static Expression of(String pattern) {
        try {
            return new Expression(RegexParser.parse(pattern));
        } catch (RegexParser.Unsupported e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private int node(BitSet characters, int next) throws RegexParser.Unsupported {
        if (nodes.size() == NODES_MAX) {
            throw new RegexParser.Unsupported(
                    "repetitions that expand to more than " + NODES_MAX + " states");
        }
        nodes.add(new Node(characters, next));
        silent.add(new ArrayList<>());
        return nodes.size() - 1;
    }

    /**
     * Adds the states for a subexpression that continues at {@code next}, and returns its start
     * state.
     */
    private int build(Regex regex, int next) throws RegexParser.Unsupported {
        return switch (regex) {
            case CharacterClass one -> {
                border(one.characters());
                yield node(one.characters(), next);
            }
            case Concatenation sequence -> {
                int first = next;
                for (Regex part : sequence.parts().reversed()) {
                    first = build(part, first);
                }
                yield first;
            }
            case Alternation choice -> {
                int fork = node(new BitSet(), next);
                for (Regex part : choice.parts()) {
                    silent.get(fork).add(build(part, next));
                }
                yield fork;
            }
            case Repetition repeated -> repeat(repeated, next);
        };
    }

    private void border(BitSet set) {
        for (int at = set.nextSetBit(0); at >= 0; at = set.nextSetBit(at)) {
            borders.add(at);
            at = set.nextClearBit(at);
            borders.add(at);
        }
    }

    private int repeat(Repetition repeated, int next) throws RegexParser.Unsupported {
        int first = next;
        if (repeated.max() == Repetition.UNBOUNDED) {
            first = node(new BitSet(), next);
            silent.get(first).add(next);
            silent.get(first).add(build(repeated.part(), first));
        }
        for (int i = repeated.min(); i < repeated.max(); i++) {
            int fork = node(new BitSet(), next);
            silent.get(fork).add(next);
            silent.get(fork).add(build(repeated.part(), first));
            first = fork;
        }
        for (int i = 0; i < repeated.min(); i++) {
            first = build(repeated.part(), first);
        }
        return first;
    }

    private BitSet closure(List<Integer> from) {
        BitSet closure = new BitSet();
        List<Integer> open = new ArrayList<>(from);
        while (!open.isEmpty()) {
            int node = open.removeLast();
            if (!closure.get(node)) {
                closure.set(node);
                open.addAll(silent.get(node));
            }
        }
        return closure;
    }

    private int number(BitSet state) {
        Integer known = numbers.get(state);
        if (known == null) {
            known = states.size();
            numbers.put(state, known);
            states.add(state);
        }
        return known;
    }

    @Override
    public int start() {
        return start;
    }

    @Override
    public int next(int state, int character) {
        List<Integer> reached = new ArrayList<>();
        BitSet from = states.get(state);
        for (int at = from.nextSetBit(0); at >= 0; at = from.nextSetBit(at + 1)) {
            if (nodes.get(at).characters().get(character)) {
                reached.add(nodes.get(at).next());
            }
        }
        return reached.isEmpty() ? DEAD : number(closure(reached));
    }

    @Override
    public boolean accepts(int state) {
        return states.get(state).get(ACCEPT);
    }

    @Override
    public Set<Integer> borders() {
        return borders;
    }
}
