package io.runink.scaffold;

import io.runink.api.discover.Discovery.Protection;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides the masks of columns that foreign keys link. Has no side effects.
 *
 * <p>Linked columns have the same values, so they need the same mask. If one of them is personal
 * and all are strings, all get pseudonyms, which retain their joins. No mask retains the joins of
 * other types, so there only the columns that refer to a personal one become personal. Every join
 * that the masks can change is reported.
 */
final class LinkedMasks {

    static final LinkedMasks NONE = new LinkedMasks(List.of(), Map.of(), Set.of(), Set.of());

    /** Names such as {@code phone_id} usually identify a row about a value, and not the value. */
    private static final Pattern SURROGATE = Pattern.compile("(?i:.*[ _-]id)|.*[a-z]I[dD]");

    record Column(String table, String name) {

        @Override
        public String toString() {
            return "'" + table + "." + name + "'";
        }
    }

    /**
     * One column of a foreign key.
     *
     * @param exact whether only equal strings match
     */
    record Link(Column child, Column parent, boolean exact) {}

    /**
     * A column of a selected table.
     *
     * @param text whether it is read as a string
     * @param key whether the rows of its copy are merged by it
     * @param padding the length to which its values are padded with spaces; else 0
     */
    record Selected(boolean text, boolean key, int padding) {}

    private final List<Link> links;
    private final Map<Column, Selected> selected;
    private final Set<Column> unknown;
    private final Set<Column> personal = new HashSet<>();
    private final Set<Column> unmasked = new HashSet<>();

    /**
     * Decides the masks.
     *
     * @param detected the columns that are personal by their own names or values
     * @param unknown the columns of other tables whose values could not be inspected
     */
    LinkedMasks(
            List<Link> links,
            Map<Column, Selected> selected,
            Set<Column> detected,
            Set<Column> unknown) {
        this.links = links;
        this.selected = selected;
        this.unknown = unknown;
        Map<Column, List<Column>> children = new HashMap<>();
        links.forEach(it -> add(children, it.parent(), it.child()));
        for (Set<Column> group : groups(links)) {
            List<Column> found = group.stream().filter(detected::contains).toList();
            if (!found.isEmpty() && group.stream().noneMatch(this::lacksPseudonyms)) {
                personal.addAll(group);
                continue;
            }
            Set<Column> marked = reachable(found, children);
            personal.addAll(marked);
            // Without its parent, an unmasked key would retain no join.
            boolean surrogate =
                    group.stream().anyMatch(this::key)
                            && found.stream()
                                    .allMatch(it -> SURROGATE.matcher(it.name()).matches());
            List<Column> keys =
                    marked.stream().filter(it -> lacksPseudonyms(it) && key(it)).toList();
            unmasked.addAll(surrogate ? marked : reachable(keys, children));
        }
    }

    /** Returns the sets of columns that are linked directly or indirectly, in either direction. */
    static List<Set<Column>> groups(List<Link> links) {
        Map<Column, List<Column>> neighbors = new LinkedHashMap<>();
        for (Link link : links) {
            add(neighbors, link.child(), link.parent());
            add(neighbors, link.parent(), link.child());
        }
        List<Set<Column>> groups = new ArrayList<>();
        Set<Column> seen = new HashSet<>();
        for (Column column : neighbors.keySet()) {
            if (!seen.contains(column)) {
                groups.add(reachable(List.of(column), neighbors));
                seen.addAll(groups.getLast());
            }
        }
        return groups;
    }

    private static void add(Map<Column, List<Column>> edges, Column from, Column to) {
        edges.computeIfAbsent(from, _ -> new ArrayList<>()).add(to);
    }

    private static Set<Column> reachable(List<Column> start, Map<Column, List<Column>> edges) {
        Set<Column> reached = new LinkedHashSet<>();
        Deque<Column> open = new ArrayDeque<>(start);
        while (!open.isEmpty()) {
            Column next = open.remove();
            if (reached.add(next)) {
                open.addAll(edges.getOrDefault(next, List.of()));
            }
        }
        return reached;
    }

    private boolean lacksPseudonyms(Column column) {
        Selected it = selected.get(column);
        return it != null && !it.text();
    }

    private boolean key(Column column) {
        Selected it = selected.get(column);
        return it != null && it.key();
    }

    private boolean masked(Column column) {
        return personal.contains(column) && !unmasked.contains(column);
    }

    /** Returns how the contract of a table treats personal data. */
    Protection protection(String table, String secret) {
        return new Protection(secret, List.of(), names(table, personal), names(table, unmasked));
    }

    private static Set<String> names(String table, Set<Column> columns) {
        return columns.stream()
                .filter(it -> it.table().equals(table))
                .map(Column::name)
                .collect(Collectors.toSet());
    }

    /** Returns a sentence for each foreign key of a table that needs the user's attention. */
    List<String> doubts(String table) {
        List<String> doubts = new ArrayList<>();
        for (Link link : links) {
            Selected child = selected.get(link.child());
            String doubt =
                    child != null && link.child().table().equals(table) ? doubt(link, child) : "";
            if (!doubt.isEmpty()) {
                doubts.add(
                        "Column '%s' refers to %s, %s."
                                .formatted(link.child().name(), link.parent(), doubt));
            }
        }
        return doubts;
    }

    private String doubt(Link link, Selected child) {
        Selected parent = selected.get(link.parent());
        boolean childMasked = masked(link.child());
        boolean parentMasked = masked(link.parent());
        if (parent == null && !childMasked) {
            return child.text() && unknown.contains(link.parent())
                    ? "which could not be inspected, and is not masked: if it is"
                            + " personal, add @Pii and a mask"
                    : "";
        }
        if (parent == null && child.text()) {
            return "which is not selected: a copy of that column needs the same mask to be joined";
        }
        if (!childMasked && !parentMasked) {
            return "";
        }
        if (parent == null || childMasked != parentMasked || !child.text() || !parent.text()) {
            return "but the copies cannot be joined, because only strings can have pseudonyms";
        }
        return link.exact() && child.padding() == parent.padding()
                ? ""
                : "but values that differ in case, accents or trailing spaces"
                        + " get different pseudonyms, so a join of the copies omits their rows";
    }
}
