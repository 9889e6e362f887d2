package io.runink.api.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A run that no node can hold, for gang scheduling: its slices start on several nodes, all of them
 * or none. One node coordinates: it has the sources and sinks, and commits. Slices on the others
 * are guests. Pure.
 *
 * @param anchored what the slices need that work on the node that coordinates
 * @param portable by slice that may work on another node, what it needs
 */
public record Gang(Usage anchored, SortedMap<String, Usage> portable) {

    /** Nodes that are tried as the one that coordinates, those with most room. */
    private static final int COORDINATORS_MAX = 8;

    public Gang {
        portable = Collections.unmodifiableSortedMap(new TreeMap<>(portable));
    }

    /**
     * A node that could have guests.
     *
     * @param free what slices may still use there
     * @param coordinates whether it could also coordinate: it sees the files of the run
     */
    public record Room(String node, Usage free, boolean coordinates) {}

    /**
     * Where the slices work.
     *
     * @param guests by slice that is not on the node that coordinates, its node
     * @param shares by node, what its slices need
     */
    public record Layout(
            String coordinator,
            SortedMap<String, String> guests,
            SortedMap<String, Usage> shares) {}

    /** A plan of which these slices may work on other nodes. */
    public static Gang of(Plan plan, Set<String> portable) {
        Usage anchored = Usage.NONE;
        SortedMap<String, Usage> others = new TreeMap<>();
        for (SlicePlan slice : plan.slices()) {
            if (portable.contains(slice.name())) {
                others.put(slice.name(), Usage.of(slice));
            } else {
                anchored = anchored.plus(Usage.of(slice));
            }
        }
        return new Gang(anchored, others);
    }

    /**
     * Lays it out on few nodes, by first-fit decreasing: the largest slice first, on the node that
     * coordinates or another that is used already, else on the one with most room. That is a
     * heuristic, since bin packing is NP-hard: it may miss a layout that fits tightly.
     *
     * @param rooms of equal ones, the first is preferred
     * @return empty if some slice finds no room
     */
    public Optional<Layout> layOut(List<Room> rooms) {
        Usage all = portable.values().stream().reduce(anchored, Usage::plus);
        List<Room> roomiest = new ArrayList<>(rooms);
        roomiest.sort(
                Comparator.comparingDouble(
                        it -> -Math.min(memory(it.free(), all), cpu(it.free(), all))));
        List<Map.Entry<String, Usage>> largest = new ArrayList<>(portable.entrySet());
        largest.sort(
                Comparator.comparingDouble(
                        it -> -Math.max(memory(it.getValue(), all), cpu(it.getValue(), all))));
        return roomiest.stream()
                .filter(it -> it.coordinates() && anchored.fitsIn(it.free()))
                .limit(COORDINATORS_MAX)
                .flatMap(it -> around(it, largest, roomiest).stream())
                .min(Comparator.comparingInt(it -> it.shares().size()));
    }

    private static double memory(Usage some, Usage all) {
        return (double) some.memoryBytes() / all.memoryBytes();
    }

    private static double cpu(Usage some, Usage all) {
        return (double) some.cpuMillis() / all.cpuMillis();
    }

    private Optional<Layout> around(
            Room coordinator, List<Map.Entry<String, Usage>> slices, List<Room> rooms) {
        Map<Room, Usage> used = new LinkedHashMap<>(Map.of(coordinator, anchored));
        SortedMap<String, String> guests = new TreeMap<>();
        for (Map.Entry<String, Usage> slice : slices) {
            Usage need = slice.getValue();
            Optional<Room> room =
                    first(used.keySet(), need, used).or(() -> first(rooms, need, used));
            if (room.isEmpty()) {
                return Optional.empty();
            }
            used.merge(room.get(), need, Usage::plus);
            if (!room.get().equals(coordinator)) {
                guests.put(slice.getKey(), room.get().node());
            }
        }
        SortedMap<String, Usage> shares = new TreeMap<>();
        used.forEach((room, share) -> shares.put(room.node(), share));
        return Optional.of(new Layout(coordinator.node(), guests, shares));
    }

    private static Optional<Room> first(Collection<Room> rooms, Usage need, Map<Room, Usage> used) {
        return rooms.stream()
                .filter(it -> used.getOrDefault(it, Usage.NONE).plus(need).fitsIn(it.free()))
                .findFirst();
    }
}
