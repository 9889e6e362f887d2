package io.runink.evolution.language;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A finite set of strings, stored as a trie. */
public final class FiniteLanguage implements Language {

    private final List<Map<Integer, Integer>> next = new ArrayList<>(List.of(new HashMap<>()));
    private final Set<Integer> ends = new TreeSet<>();
    private final Set<Integer> borders = new TreeSet<>();

    public FiniteLanguage(Collection<String> words) {
        for (String word : words) {
            int state = 0;
            for (int character : word.codePoints().toArray()) {
                borders.add(character);
                borders.add(character + 1);
                Integer known = next.get(state).get(character);
                if (known == null) {
                    known = next.size();
                    next.get(state).put(character, known);
                    next.add(new HashMap<>());
                }
                state = known;
            }
            ends.add(state);
        }
    }

    @Override
    public int start() {
        return 0;
    }

    @Override
    public int next(int state, int character) {
        return next.get(state).getOrDefault(character, DEAD);
    }

    @Override
    public boolean accepts(int state) {
        return ends.contains(state);
    }

    @Override
    public Set<Integer> borders() {
        return borders;
    }
}
