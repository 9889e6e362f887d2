package io.runink.refresh.settled;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** An index that avoids comparing each {@link Place} with each other. */
final class Places<T> {
    private final NavigableMap<String, List<T>> byPrefix = new TreeMap<>();
    private final Set<Integer> lengths = new HashSet<>();
    private final Map<String, List<T>> byTable = new HashMap<>();

    /** A query can read a table at any place. */
    private final List<T> queries = new ArrayList<>();

    void add(Place place, T value) {
        byPrefix.computeIfAbsent(place.prefix(), _ -> new ArrayList<>()).add(value);
        lengths.add(place.prefix().length());
        if (!place.table().isEmpty()) {
            byTable.computeIfAbsent(place.table(), _ -> new ArrayList<>()).add(value);
        }
    }

    void addQuery(T value) {
        queries.add(value);
    }

    Stream<T> all() {
        return Stream.concat(byPrefix.values().stream().flatMap(List::stream), queries.stream());
    }

    /** Returns at least the values whose places may overlap one. A value may occur twice. */
    Stream<T> near(Place place) {
        String prefix = place.prefix();
        List<T> found = new ArrayList<>(queries);
        byPrefix.subMap(prefix, prefix + Character.MAX_VALUE).values().forEach(found::addAll);
        for (int length : lengths) {
            if (length < prefix.length()) {
                found.addAll(byPrefix.getOrDefault(prefix.substring(0, length), List.of()));
            }
        }
        found.addAll(byTable.getOrDefault(place.table(), List.of()));
        return found.stream();
    }
}
