package io.runink.support.partition;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.Placeholders;
import io.runink.api.deploy.Partition.TimeWindow;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The hours that a partition reads from a dataset, or writes to it. Triggers and the states of
 * datasets both use this definition.
 *
 * @param placeholders those that select the rows; the window extends from the earliest to the
 *     latest. Without any, it is the partition itself
 * @param named whether they are in the dataset's URI. Names match by their keys, whereas rows of a
 *     shared dataset match by their instants
 */
public record Window(List<String> placeholders, boolean named) {

    /** The window of a dataset that all partitions use in the same way. */
    public static final Window OWN = new Window(List.of(), false);

    /** A placeholder after {@code <}, possibly in a literal such as {@code DATE '…'}. */
    private static final Pattern EXCLUDED =
            Pattern.compile(
                    "(<\\s*[\\w\\s(]*['\"])\\{(hour|day|month)([+-]\\d{1,3})?}"
                            + "(?=(?:-01)?(?:[T ]00)?(?::00)*Z?['\"])");

    private static final int OFFSET_MIN = -999;

    public Window {
        placeholders = List.copyOf(placeholders);
    }

    /**
     * Returns what a source reads. The first of these that has placeholders decides: its URI, its
     * options, and the steps and conditions that its rows pass through.
     *
     * @param dag the DAG with unfilled placeholders
     * @param uri the source's URI or one that its task declares, also unfilled
     */
    public static Window read(Dag dag, Node source, String uri) {
        return of(source, uri).orElseGet(() -> along(dag, source, Edge::from, Edge::to));
    }

    /** Like {@link #read}, for a sink or a task's output. Here, the nodes before it count. */
    public static Window written(Dag dag, Node sink, String uri) {
        return of(sink, uri).orElseGet(() -> along(dag, sink, Edge::to, Edge::from));
    }

    private static Optional<Window> of(Node node, String uri) {
        List<String> named = PartitionKey.placeholders(uri);
        if (!named.isEmpty()) {
            // In {month}/{day}.csv, the month is only a directory.
            int longest = named.stream().mapToInt(Window::keyLength).max().orElseThrow();
            return Optional.of(
                    new Window(
                            named.stream()
                                    .filter(it -> keyLength(it) == longest)
                                    .distinct()
                                    .toList(),
                            true));
        }
        Window own = selecting(Placeholders.besideUri(node));
        return own.selects() ? Optional.of(own) : Optional.empty();
    }

    private static int keyLength(String placeholder) {
        return PartitionKey.SAMPLE.fill(placeholder).length();
    }

    private static Window along(
            Dag dag, Node start, Function<Edge, String> near, Function<Edge, String> far) {
        List<String> texts = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(start.name()));
        while (!open.isEmpty()) {
            String name = open.pop();
            for (Edge edge : dag.edges()) {
                if (!near.apply(edge).equals(name)) {
                    continue;
                }
                texts.add(edge.when());
                Node next = dag.node(far.apply(edge));
                if ((next instanceof Node.Step || next instanceof Node.Source)
                        && seen.add(next.name())) {
                    texts.addAll(Placeholders.besideUri(next));
                    texts.add(Placeholders.uri(next));
                    open.add(next.name());
                }
            }
        }
        return selecting(texts);
    }

    private static Window selecting(List<String> texts) {
        return new Window(
                texts.stream()
                        .map(it -> EXCLUDED.matcher(it).replaceAll(Window::preceding))
                        .flatMap(it -> PartitionKey.placeholders(it).stream())
                        .distinct()
                        .toList(),
                false);
    }

    /** The rows before <code>{day+1}</code> end with <code>{day}</code>. */
    private static String preceding(MatchResult bound) {
        int offset = bound.group(3) == null ? 0 : Integer.parseInt(bound.group(3));
        return String.format(
                Locale.ROOT, "{%s%+d}", bound.group(2), Math.max(OFFSET_MIN, offset - 1));
    }

    /** Returns whether the rows depend on the partition. */
    public boolean selects() {
        return !placeholders.isEmpty();
    }

    /** Returns the hours for a partition of a time zone. */
    public TimeWindow of(PartitionKey partition, ZoneId zone) {
        return placeholders.stream()
                .flatMap(it -> PartitionKey.parse(partition.fill(it, zone)).stream())
                .map(it -> TimeWindow.of(it, zone))
                .reduce(TimeWindow::hull)
                .orElseGet(() -> TimeWindow.of(partition, zone));
    }

    /** Returns whether a partition reads any of the hours that were written. */
    public boolean includes(PartitionKey partition, ZoneId zone, TimeWindow written) {
        return of(partition, zone).sharesKeys(named ? written : written.in(zone));
    }

    /** Returns, in order, the partitions of a unit and zone that {@link #includes} accepts. */
    public List<PartitionKey> partitions(TimeWindow written, ChronoUnit unit, ZoneId zone) {
        TimeWindow hours = named ? written : written.in(zone);
        // Windows advance with their partitions, so the matching ones are consecutive.
        PartitionKey key = new PartitionKey(hours.first()).first(unit);
        while (of(key.plus(-1, zone), zone).last().compareTo(hours.first()) >= 0) {
            key = key.plus(-1, zone);
        }
        if (!key.existsIn(zone)) {
            key = key.plus(1, zone);
        }
        List<PartitionKey> found = new ArrayList<>();
        for (TimeWindow read = of(key, zone);
                read.first().compareTo(hours.last()) <= 0;
                read = of(key, zone)) {
            if (read.sharesKeys(hours)) {
                found.add(key);
            }
            key = key.plus(1, zone);
        }
        return found;
    }
}
