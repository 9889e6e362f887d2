package io.runink.support.run;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.api.deploy.RunCause;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.plugin.ConfigKey;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.BookmarkMode;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRequest;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The attributes that a run records besides its DAG and datasets. The attributes are stored in the
 * map {@code again}, under keys that begin with a slash, because older nodes retain and ignore
 * those. The other keys are sources that reread rows. No other internal class reads or writes that
 * map.
 *
 * @param entries the stored form
 */
public record RunAttributes(SortedMap<String, String> entries) {

    public static final RunAttributes NONE = new RunAttributes(new TreeMap<>());

    /** The attributes of a run that reads all rows, regardless of its bookmarks. */
    public static final RunAttributes RESTART = NONE.withBookmarkMode(BookmarkMode.RESTART);

    /** The copies of a request's attributes. */
    private enum Copy {
        /** The origin that the Barn stores. */
        STORED,
        /** The assignment that the agent executes. */
        ASSIGNED,
        /** The request with which a user retries the run. */
        RETRIED
    }

    /** The keys, and the copies that have them. Every copy has a key that is not listed here. */
    private enum Key {
        RESTART("/RESTART", Copy.values()),
        KEEP("/KEEP", Copy.values()),
        OTHER_VALUES(RunOrigin.OTHER_VALUES, Copy.values()),
        NEW_SLICES(RunRequest.NEW_SLICES, Copy.values()),
        ONE_OFF(RunRequest.ONE_OFF, Copy.values()),
        ZONE(RunOrigin.ZONE, Copy.values()),
        TRIGGER("/trigger", Copy.STORED),
        USER("/user", Copy.STORED),
        LINEAGE(RunCause.LINEAGE, Copy.STORED),
        REVISION(RunCause.REVISION, Copy.STORED),
        PURPOSE("/purpose", Copy.STORED),
        /** One line for each sink, or {@code *} for all. */
        ADDING("/adding", Copy.STORED),
        /** Followed by a node. */
        HOURS("/hours/", Copy.STORED),
        /** Followed by a plugin. The entry has one line for each of its values. */
        SETTINGS("/settings/", Copy.STORED),
        EXCLUSIVE(RunOrigin.EXCLUSIVE);

        private final String text;

        @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
        private final Set<Copy> copies;

        Key(String text, Copy... copies) {
            this.text = text;
            this.copies = Set.of(copies);
        }

        boolean matches(String key) {
            return text.endsWith("/") ? key.startsWith(text) : key.equals(text);
        }
    }

    public RunAttributes {
        entries = Collections.unmodifiableSortedMap(new TreeMap<>(entries));
    }

    /** Returns no attributes for the runs of the first release, which have no origin. */
    public static RunAttributes of(@Nullable RunOrigin origin) {
        return origin == null ? NONE : new RunAttributes(origin.again());
    }

    public static RunAttributes of(RunRequest request) {
        return new RunAttributes(request.again());
    }

    public static RunAttributes of(Assignment assignment) {
        return new RunAttributes(assignment.again());
    }

    public RunOrigin applyTo(RunOrigin origin) {
        return origin.withAgain(entries);
    }

    public RunRequest applyTo(RunRequest request) {
        return request.rereading(entries);
    }

    public Assignment applyTo(Assignment assignment) {
        return assignment.rereading(entries);
    }

    public RunAttributes forStorage() {
        return copy(Copy.STORED);
    }

    public RunAttributes forAssignment() {
        return copy(Copy.ASSIGNED);
    }

    public RunAttributes forRetry() {
        return copy(Copy.RETRIED);
    }

    /** Returns the values from which incremental sources reread rows, by source. */
    public SortedMap<String, String> rereads() {
        return without(it -> it.startsWith("/")).entries;
    }

    /** Returns the attributes of a run that rereads rows from these values, by source. */
    public static RunAttributes rereading(SortedMap<String, String> values) {
        return new RunAttributes(values);
    }

    public BookmarkMode bookmarkMode() {
        return BookmarkMode.of(entries);
    }

    public RunAttributes withBookmarkMode(BookmarkMode mode) {
        return new RunAttributes(mode.addedTo(entries));
    }

    /** Returns whether the run reads all rows, regardless of its bookmarks. */
    public boolean restarts() {
        return bookmarkMode().kind() == BookmarkMode.Kind.RESTART;
    }

    /** Returns whether the run reads rows behind its bookmarks. */
    public boolean goesBack() {
        return restarts() || !rereads().isEmpty();
    }

    public RunAttributes withCause(RunCause cause) {
        return new RunAttributes(cause.addedTo(entries));
    }

    /** Also removes the shared lineage and the revision, which belong to a continuous trigger. */
    public RunAttributes withoutCause() {
        return withCause(RunCause.UNKNOWN);
    }

    /** Returns why a service has started the run; empty for a user's run. */
    public Optional<InternalPurpose> purpose() {
        return InternalPurpose.of(entries);
    }

    public boolean internal() {
        return purpose().isPresent();
    }

    public RunAttributes withPurpose(InternalPurpose purpose) {
        return new RunAttributes(purpose.addedTo(entries));
    }

    public boolean continuous() {
        return entries.containsKey(Key.LINEAGE.text);
    }

    /** Returns the run whose lineage a continuous run shares; empty if it has its own. */
    public String sharedLineage() {
        return entries.getOrDefault(Key.LINEAGE.text, "");
    }

    /** Also makes the run {@link #continuous}. */
    public RunAttributes withSharedLineage(String run) {
        return with(Key.LINEAGE, run);
    }

    /** Returns what identifies the options of a continuous run's deployment; otherwise empty. */
    public String revision() {
        return entries.getOrDefault(Key.REVISION.text, "");
    }

    public RunAttributes withRevision(String revision) {
        return with(Key.REVISION, revision);
    }

    /** See {@link RunRequest#exclusive}. */
    public boolean exclusive() {
        return entries.containsKey(Key.EXCLUSIVE.text);
    }

    /** See {@link RunRequest#inNewSlices}. */
    public boolean newSlices() {
        return entries.containsKey(Key.NEW_SLICES.text);
    }

    /** Returns whether the DAG never runs again, so that no slice is kept only for it. */
    public boolean oneOff() {
        return entries.containsKey(Key.ONE_OFF.text);
    }

    public RunAttributes asOneOff() {
        return with(Key.ONE_OFF, "");
    }

    /** Marks a run that does not complete a partition; see {@link RunOrigin#asDeployed}. */
    public RunAttributes withOtherValues() {
        return with(Key.OTHER_VALUES, "");
    }

    /** Returns whether the zone of the partition is specified. */
    public boolean hasZone() {
        return entries.containsKey(Key.ZONE.text);
    }

    /** Records the zone of a request's partition, unless it has none or that is UTC. */
    public RunAttributes withZoneOf(RunRequest request) {
        ZoneId zone = request.zone();
        return request.partition().isEmpty() || zone.normalized().equals(ZoneOffset.UTC)
                ? without(Key.ZONE::matches)
                : with(Key.ZONE, zone.getId());
    }

    /** Returns whether a sink is known to append or to write by key. */
    public boolean onlyAdds(String sink) {
        return entries.getOrDefault(Key.ADDING.text, "")
                .lines()
                .anyMatch(it -> it.equals("*") || it.equals(sink));
    }

    /** Records the sinks of a DAG that {@link #onlyAdds} accepts. */
    public RunAttributes withAddingSinks(Dag dag, Plugins plugins) {
        List<String> sinks =
                dag.nodes(Node.Sink.class)
                        .filter(it -> DatasetTriggers.onlyAdds(it, plugins))
                        .map(Node::name)
                        .toList();
        boolean all = sinks.size() == dag.nodes(Node.Sink.class).count();
        return sinks.isEmpty()
                ? without(Key.ADDING::matches)
                : with(Key.ADDING, all ? "*" : String.join("\n", sinks));
    }

    /** Returns the hours that a sink or a task writes, given those of the run's partition. */
    public TimeWindow hours(String node, TimeWindow partition) {
        String[] hours = entries.getOrDefault(Key.HOURS.text + node, "").split("/", -1);
        return hours.length == 2 ? new TimeWindow(hours[0], hours[1], partition.zone()) : partition;
    }

    /** Records the nodes that write other hours than those of the run's partition. */
    public RunAttributes withHours(Map<String, TimeWindow> written) {
        SortedMap<String, String> all = new TreeMap<>(without(Key.HOURS::matches).entries);
        written.forEach((node, it) -> all.put(Key.HOURS.text + node, it.first() + "/" + it.last()));
        return new RunAttributes(all);
    }

    public RunSettings settings() {
        SortedMap<String, String> values = new TreeMap<>();
        entries.forEach((key, text) -> {
            if (Key.SETTINGS.matches(key)) {
                String plugin = key.substring(Key.SETTINGS.text.length());
                text.lines()
                        .map(it -> it.split("=", 2))
                        .filter(it -> it.length == 2)
                        .forEach(it -> values.put(plugin + "/" + it[0], ConfigKey.decode(it[1])));
            }
        });
        return new RunSettings(values);
    }

    public RunAttributes withSettings(RunSettings settings) {
        SortedMap<String, String> all = new TreeMap<>(without(Key.SETTINGS::matches).entries);
        settings.values()
                .forEach((name, value) -> {
                    String[] parts = name.split("/", 2);
                    boolean plain =
                            !value.startsWith("\"")
                                    && !value.contains("\n")
                                    && !value.contains("\r");
                    all.merge(
                            Key.SETTINGS.text + parts[0],
                            parts[1] + "=" + (plain ? value : ConfigKey.encode(value)) + "\n",
                            String::concat);
                });
        return new RunAttributes(all);
    }

    private RunAttributes copy(Copy copy) {
        return without(key ->
                Stream.of(Key.values())
                        .anyMatch(it -> it.matches(key) && !it.copies.contains(copy)));
    }

    private RunAttributes with(Key key, String value) {
        SortedMap<String, String> all = new TreeMap<>(entries);
        all.put(key.text, value);
        return new RunAttributes(all);
    }

    private RunAttributes without(Predicate<String> keys) {
        SortedMap<String, String> rest = new TreeMap<>(entries);
        rest.keySet().removeIf(keys);
        return new RunAttributes(rest);
    }
}
