package io.runink.support.partition;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.Placeholders;
import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.api.deploy.Trigger;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The hours that a partition reads from a dataset, or writes to it. Triggers and the states of
 * datasets both use this definition.
 *
 * @param placeholders those that select the rows; the window extends from the earliest to the
 *     latest. Without any, it is the partition itself. Next to a shorter unit, one without an
 *     offset only marks the start, as in a month to date
 * @param named whether they are in the dataset's URI. Names match by their keys, whereas rows of a
 *     shared dataset match by their instants
 * @param computed whether an expression derives other dates from them, so that it may be wrong
 */
public record Window(List<String> placeholders, boolean named, boolean computed) {

    /** The window of a dataset that all partitions use in the same way. */
    public static final Window OWN = new Window(List.of(), false);

    /** A placeholder after {@code <}, possibly in a literal such as {@code DATE '…'}. */
    private static final Pattern EXCLUDED =
            Pattern.compile(
                    "(<\\s*[\\w\\s(]*['\"])\\{(hour|day|month)([+-]\\d{1,3})?}"
                            + "(?=(?:-01)?(?:[T ]00)?(?::00)*Z?['\"])");

    /** A placeholder after {@code >} or {@code >=}. */
    private static final Pattern LOWER_BOUND =
            Pattern.compile("(?<![<>#=-])>=?[\\w\\s(]*['\"]\\{(?:hour|day|month)[^}]*}");

    /** A placeholder in a comparison, as opposed to one that only labels rows. */
    private static final Pattern COMPARED =
            Pattern.compile("(?i)([<>=]|\\b(?:between|in|like)\\b)[\\w\\s(]*['\"]\\{(hour|day)");

    /** A placeholder without an offset that is the whole value of a column, and its name. */
    private static final Pattern LABEL =
            Pattern.compile(
                    "(?i)(?<=\\bselect|,)\\s*(?:(?:\\w+\\s+)?'\\{(?:hour|day|month)}'(?:::\\w+)?"
                            + "|cast\\('\\{(?:hour|day|month)}' as \\w+\\))\\s+as\\s+\"?(\\w+)");

    /** Stands for the partition, whatever its unit. */
    private static final String PARTITION = "{partition}";

    private static final int OFFSET_MIN = -999;

    public Window {
        placeholders = List.copyOf(placeholders);
    }

    /** Creates a window that its placeholders describe completely. */
    public Window(List<String> placeholders, boolean named) {
        this(placeholders, named, false);
    }

    /**
     * Returns what a source reads. The first of these that has placeholders decides: its URI, its
     * options, and the steps and conditions that its rows pass through. A comparison with a shorter
     * unit narrows the period of a URI.
     *
     * @param dag the DAG with unfilled placeholders
     * @param uri the source's URI or one that its task declares, also unfilled
     */
    public static Window read(Dag dag, Node source, String uri) {
        List<String> texts = selectors(dag, source, Edge::from, Edge::to, Window::withoutLabels);
        return of(uri, texts, texts.stream().anyMatch(it -> COMPARED.matcher(it).find()));
    }

    /** Like {@link #read}, for a sink or a task's output. Here, the nodes before it count. */
    public static Window written(Dag dag, Node sink, String uri) {
        return of(uri, selectors(dag, sink, Edge::to, Edge::from, it -> it), sink.appends());
    }

    /**
     * Returns the window of a node.
     *
     * @param part whether the expressions may select a part of the period that the URI names
     */
    private static Window of(String uri, List<String> texts, boolean part) {
        List<String> all = PartitionKey.placeholders(uri);
        Window selected = selecting(texts);
        if (all.isEmpty()) {
            return selected;
        }
        // In {month}/{day}.csv, the month is only a directory.
        int longest = keyLength(all);
        List<String> named =
                all.stream().filter(it -> keyLength(it) == longest).distinct().toList();
        boolean narrower =
                part
                        && named.stream().allMatch(Window::withoutOffset)
                        && keyLength(selected.placeholders) > longest
                        && !selected.placeholders.contains(PARTITION);
        return new Window(narrower ? selected.placeholders : named, true);
    }

    static boolean withoutOffset(String placeholder) {
        return placeholder.chars().noneMatch(Character::isDigit);
    }

    /** Returns the length of the longest key that fills any of the placeholders. */
    static int keyLength(List<String> placeholders) {
        return placeholders.stream().mapToInt(Window::keyLength).max().orElse(0);
    }

    private static int keyLength(String placeholder) {
        return PartitionKey.SAMPLE.fill(placeholder).length();
    }

    /** Returns a node's options if they have placeholders, and else adds those in one direction. */
    private static List<String> selectors(
            Dag dag,
            Node start,
            Function<Edge, String> near,
            Function<Edge, String> far,
            UnaryOperator<List<String>> relevant) {
        List<String> own = Placeholders.besideUri(start);
        if (selecting(relevant.apply(own)).selects()) {
            return relevant.apply(own);
        }
        List<String> texts = new ArrayList<>(own);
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
                    texts.addAll(expressions(next));
                    texts.add(Placeholders.uri(next));
                    open.add(next.name());
                }
            }
        }
        return relevant.apply(texts);
    }

    /** Returns the strings of a node, with derived columns in the form of a select list. */
    private static List<String> expressions(Node node) {
        if (node instanceof Node.Step step
                && step.work() instanceof Node.Work.Plug plug
                && plug.step().equals("derive")) {
            return plug.parameters().entrySet().stream()
                    .flatMap(it ->
                            it.getValue().stream()
                                    .map(value ->
                                            it.getKey().equals("set")
                                                    ? value
                                                    : "select " + value + " as " + it.getKey()))
                    .toList();
        }
        return Placeholders.besideUri(node);
    }

    /** A column with the partition's key selects no rows, unless another expression uses it. */
    private static List<String> withoutLabels(List<String> texts) {
        String all = String.join("\n", texts).replaceAll("\\{[^}]*}", "");
        Function<MatchResult, String> kept =
                label ->
                        Pattern.compile("(?i)\\b" + label.group(1) + "\\b")
                                                .matcher(all)
                                                .results()
                                                .count()
                                        > 1
                                ? Matcher.quoteReplacement(label.group())
                                : "";
        return texts.stream().map(it -> LABEL.matcher(it).replaceAll(kept)).toList();
    }

    /** Without an upper bound, the rows extend to those of the partition itself. */
    private static Window selecting(List<String> texts) {
        List<String> shifted = texts.stream().map(DateArithmetic::asOffsets).toList();
        List<String> all =
                shifted.stream()
                        .map(it -> EXCLUDED.matcher(it).replaceAll(Window::preceding))
                        .flatMap(it -> PartitionKey.placeholders(it).stream())
                        .collect(Collectors.toCollection(ArrayList::new));
        long lower = texts.stream().flatMap(it -> LOWER_BOUND.matcher(it).results()).count();
        if (lower > 0 && lower == all.size()) {
            all.add(PARTITION);
        }
        return new Window(
                all.stream().distinct().toList(),
                false,
                shifted.stream().anyMatch(DateArithmetic::remains));
    }

    /** The rows before <code>{day+1}</code> end with <code>{day}</code>. */
    private static String preceding(MatchResult bound) {
        int offset = bound.group(3) == null ? 0 : Integer.parseInt(bound.group(3));
        return String.format(
                Locale.ROOT, "{%s%+d}", bound.group(2), Math.max(OFFSET_MIN, offset - 1));
    }

    /**
     * Returns the keys in a name that can be those of data. Other years are parts of identifiers,
     * or stand for "never".
     */
    public static List<PartitionKey> keysIn(String name) {
        return PartitionKey.within(name).stream()
                .filter(it -> it.text().startsWith("1") || it.text().startsWith("2"))
                .toList();
    }

    /** Returns whether the rows depend on the partition. */
    public boolean selects() {
        return !placeholders.isEmpty();
    }

    /** Returns the hours for a partition of a time zone. */
    public TimeWindow of(PartitionKey partition, ZoneId zone) {
        Map<String, PartitionKey> keys = keys(partition, zone);
        return new TimeWindow(
                keys.values().stream()
                        .map(it -> it.first(ChronoUnit.HOURS).text())
                        .min(Comparator.naturalOrder())
                        .orElseThrow(),
                end(keys).last(ChronoUnit.HOURS).text(),
                zone.getId());
    }

    /** Returns the values of the placeholders; there is at least one. */
    private Map<String, PartitionKey> keys(PartitionKey partition, ZoneId zone) {
        Map<String, PartitionKey> keys = new TreeMap<>();
        for (String it : placeholders) {
            PartitionKey.parse(it.equals(PARTITION) ? partition.text() : partition.fill(it, zone))
                    .ifPresent(key -> keys.put(it, key));
        }
        return keys.isEmpty() ? Map.of(PARTITION, partition) : keys;
    }

    /** Returns the period with which a window ends. */
    private static PartitionKey end(Map<String, PartitionKey> keys) {
        ChronoUnit shortest =
                Collections.min(keys.values().stream().map(PartitionKey::unit).toList());
        return keys.entrySet().stream()
                .filter(it -> it.getValue().unit() == shortest || !withoutOffset(it.getKey()))
                .map(Map.Entry::getValue)
                .max(Comparator.comparing(it -> it.last(ChronoUnit.HOURS).text()))
                .orElseThrow();
    }

    /** Returns whether a write reaches the last hour, day or month that a partition reads. */
    boolean reachedBy(PartitionKey partition, ZoneId zone, TimeWindow written) {
        return end(keys(partition, zone))
                        .first(ChronoUnit.HOURS)
                        .text()
                        .compareTo((named ? written : written.in(zone)).last())
                <= 0;
    }

    /**
     * Returns whether a trigger has a time zone. The default of one without a schedule is no
     * choice, so its partitions match those of others by their keys.
     */
    public static boolean zoned(Trigger trigger) {
        return trigger.clock() || !trigger.zone().equals(Trigger.UTC);
    }

    /** Returns whether a partition reads any of the hours that were written. */
    public boolean includes(PartitionKey partition, ZoneId zone, TimeWindow written) {
        return of(partition, zone).sharesKeys(named ? written : written.in(zone));
    }

    /** Returns, in order, the partitions of a unit and zone that {@link #includes} accepts. */
    public List<PartitionKey> partitions(TimeWindow written, ChronoUnit unit, ZoneId zone) {
        // Near the limits of a key's year, the search would leave them.
        if (written.first().compareTo("0200") < 0 || written.last().compareTo("9800") > 0) {
            return List.of();
        }
        TimeWindow hours = named ? written : written.in(zone);
        // Windows advance with their partitions, so the matching ones are consecutive.
        PartitionKey key = new PartitionKey(hours.first()).first(unit);
        key = key.plus(unit.between(new PartitionKey(of(key, zone).last()).start(), key.start()));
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
        return List.copyOf(found);
    }
}
