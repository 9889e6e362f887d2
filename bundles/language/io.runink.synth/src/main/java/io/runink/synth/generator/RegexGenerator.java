package io.runink.synth.generator;

import io.runink.synth.regex.Dfa;
import io.runink.synth.regex.Dfa.Transition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Generates strings that match regular expressions, by random walks through their DFA. */
final class RegexGenerator implements ValueGenerator {

    private final Dfa dfa;
    private final List<String> edgeCases;

    /** Creates a generator. The DFA must accept at least one string. */
    RegexGenerator(Dfa dfa) {
        this.dfa = dfa;
        Map<Integer, String> shortest = new HashMap<>();
        Map<Integer, String> longest = new HashMap<>();
        findEdgeCases(shortest, longest);
        this.edgeCases =
                List.of(
                        shortest.getOrDefault(0, dfa.at(0)),
                        longest.getOrDefault(0, dfa.at(0)),
                        dfa.at(0),
                        dfa.at(dfa.size() - 1));
    }

    /** Finds the shortest and the longest string from every state, deepest states first. */
    private void findEdgeCases(Map<Integer, String> shortest, Map<Integer, String> longest) {
        List<Integer> open = new ArrayList<>(List.of(0));
        while (!open.isEmpty()) {
            int state = open.getLast();
            List<Integer> unknown =
                    dfa.from(state).stream()
                            .map(Transition::target)
                            .filter(target -> !shortest.containsKey(target))
                            .toList();
            if (!unknown.isEmpty()) {
                open.addAll(unknown);
                continue;
            }
            open.removeLast();
            String least = dfa.accepts(state) ? "" : null;
            String most = least;
            for (Transition transition : dfa.from(state)) {
                String shorter = prefixed(transition.first(), shortest, transition.target());
                String longer = prefixed(transition.last(), longest, transition.target());
                least = least == null || shorter.length() < least.length() ? shorter : least;
                most = most == null || longer.length() > most.length() ? longer : most;
            }
            shortest.put(state, least == null ? "" : least);
            longest.put(state, most == null ? "" : most);
        }
    }

    private static String prefixed(int point, Map<Integer, String> texts, int state) {
        return Character.toString(point) + texts.getOrDefault(state, "");
    }

    @Override
    public long size() {
        return dfa.size();
    }

    @Override
    public String at(long index) {
        return dfa.at(index);
    }

    @Override
    public String draw(SplittableRandom random) {
        StringBuilder text = new StringBuilder();
        int state = 0;
        while (true) {
            List<Transition> transitions = dfa.from(state);
            if (transitions.isEmpty() || (dfa.accepts(state) && random.nextInt(4) == 0)) {
                return text.toString();
            }
            Transition transition = transitions.get(random.nextInt(transitions.size()));
            text.appendCodePoint(transition.first() + random.nextInt(transition.width()));
            state = transition.target();
        }
    }

    @Override
    public List<String> edgeCases() {
        return edgeCases;
    }
}
