package io.runink.evolution.language;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Searches for strings that are in some sets and not in others. The search is breadth-first over
 * the product automaton, so the first result is a shortest one. A complete search without a result
 * proves that there is none.
 */
public final class TextSearch {

    /** Limits time and memory. A search that exceeds it is inconclusive. */
    private static final int STATES_MAX = 40_000;

    /**
     * A search result.
     *
     * @param texts the strings found, shortest first
     * @param complete whether the search was exhaustive
     */
    public record Result(List<String> texts, boolean complete) {

        /** Returns whether the search proved that no such string exists. */
        public boolean none() {
            return texts.isEmpty() && complete;
        }
    }

    /** A product state with the transition that reached it. */
    private record Step(int[] states, int before, int character) {}

    /** A product state as a hash key. */
    private record Key(int[] states) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Key key && Arrays.equals(states, key.states);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(states);
        }
    }

    private final List<Language> all;
    private final int within;
    private final int[] characters;
    private final List<Step> steps = new ArrayList<>();
    private final Set<Key> seen = new HashSet<>();

    private TextSearch(List<Language> in, List<Language> out) {
        this.all = Stream.concat(in.stream(), out.stream()).toList();
        this.within = in.size();
        this.characters = characters(all);
    }

    /**
     * Runs a search.
     *
     * @param in the sets that must contain each result
     * @param out the sets that must not contain it
     * @param count the number of results to find
     */
    public static Result search(List<Language> in, List<Language> out, int count) {
        return new TextSearch(in, out).run(count);
    }

    private Result run(int count) {
        List<String> found = new ArrayList<>();
        reach(all.stream().mapToInt(Language::start).toArray(), -1, 0);
        for (int here = 0; here < steps.size(); here++) {
            int[] states = steps.get(here).states();
            if (wanted(states)) {
                found.add(text(here));
                if (found.size() == count) {
                    return new Result(found, false);
                }
            }
            for (int character : characters) {
                int[] next = new int[states.length];
                boolean alive = true;
                for (int i = 0; i < states.length && alive; i++) {
                    next[i] =
                            states[i] == Language.DEAD
                                    ? Language.DEAD
                                    : all.get(i).next(states[i], character);
                    alive = i >= within || next[i] != Language.DEAD;
                }
                if (alive) {
                    reach(next, here, character);
                }
            }
            if (steps.size() > STATES_MAX) {
                return new Result(found, false);
            }
        }
        return new Result(found, true);
    }

    private void reach(int[] states, int before, int character) {
        if (seen.add(new Key(states))) {
            steps.add(new Step(states, before, character));
        }
    }

    private boolean wanted(int[] states) {
        for (int i = 0; i < states.length; i++) {
            boolean accepted = states[i] != Language.DEAD && all.get(i).accepts(states[i]);
            if (accepted != i < within) {
                return false;
            }
        }
        return true;
    }

    private String text(int end) {
        List<Integer> reversed = new ArrayList<>();
        for (int at = end; steps.get(at).before() >= 0; at = steps.get(at).before()) {
            reversed.add(steps.get(at).character());
        }
        StringBuilder text = new StringBuilder();
        reversed.reversed().forEach(text::appendCodePoint);
        return text.toString();
    }

    /** Returns one representative per class of equivalent characters, most readable first. */
    private static int[] characters(List<Language> all) {
        TreeSet<Integer> borders = new TreeSet<>(List.of(0, Character.MAX_CODE_POINT + 1));
        all.forEach(it -> borders.addAll(it.borders()));
        List<Integer> chosen = new ArrayList<>();
        int first = 0;
        for (int next : borders.tailSet(1)) {
            int character = plainest(first, next - 1);
            if (character >= 0) {
                chosen.add(character);
            }
            first = next;
        }
        return chosen.stream()
                .sorted(Comparator.comparingInt(TextSearch::oddity).thenComparing(it -> it))
                .mapToInt(it -> it)
                .toArray();
    }

    /** Returns the most readable character in a range, or -1 if it contains only surrogates. */
    private static int plainest(int first, int last) {
        for (int plain : new int[] {'a', 'A', '1', '0', 'x', 'X', '-', '_', '.'}) {
            if (plain >= first && plain <= last) {
                return plain;
            }
        }
        if (first <= '~' && last >= '!') {
            return Math.max(first, '!');
        }
        // Prefer the first letter above the Latin-1 control characters.
        int beyond = first < 0xC0 && last >= 0xC0 ? 0xC0 : first;
        if (beyond >= Character.MIN_SURROGATE && beyond <= Character.MAX_SURROGATE) {
            return last > Character.MAX_SURROGATE ? Character.MAX_SURROGATE + 1 : -1;
        }
        return beyond;
    }

    private static int oddity(int character) {
        if (character < 0x80 && Character.isLetterOrDigit(character)) {
            return 0;
        }
        return character > ' ' && character <= '~' ? 1 : Character.isLetter(character) ? 2 : 3;
    }
}
