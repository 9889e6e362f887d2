package io.runink.api.deploy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A deployment's trigger events other than its schedule, and which of them it has consumed.
 * Immutable, and of bounded size.
 *
 * @param published for each awaited dataset with an unconsumed update, the run that wrote it
 * @param files for each {@link Trigger.Arrival} URI, the text of the last consumed {@link Listing}
 * @param calls the calls of its hook, oldest first
 * @param cause the event behind the waiting scheduled time; empty for the schedule
 * @param freshness the age of its data; tracked only if the trigger specifies a maximum age
 * @param backlog what the events mean for partitions; null if that is empty
 */
public record News(
        SortedMap<String, String> published,
        SortedMap<String, String> files,
        List<Call> calls,
        String cause,
        Freshness freshness,
        @Nullable Backlog backlog) {

    /** The state without events. */
    public static final News NONE =
            new News(new TreeMap<>(), new TreeMap<>(), List.of(), "", Freshness.UNKNOWN);

    /** Enough for deduplication, since callers retry within minutes. Each uses about 100 bytes. */
    private static final int CALLS_MAX = 100;

    /**
     * A call of a hook.
     *
     * @param key the idempotency key
     * @param at the time of the call
     * @param taken whether the call has been decided
     * @param run the first run that started after that; empty until there is one
     */
    public record Call(String key, Instant at, boolean taken, String run, String user) {
        public Call {
            Objects.requireNonNull(key, "key is null");
            Objects.requireNonNull(at, "at is null");
            Objects.requireNonNull(run, "run is null");
            user = user == null ? "" : user;
        }

        /** Creates a call without a user, as earlier versions recorded it. */
        public Call(String key, Instant at, boolean taken, String run) {
            this(key, at, taken, run, "");
        }
    }

    public News {
        published = Collections.unmodifiableSortedMap(new TreeMap<>(published));
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
        calls = List.copyOf(calls);
        Objects.requireNonNull(cause, "cause is null");
        freshness = Objects.requireNonNullElse(freshness, Freshness.UNKNOWN);
        backlog = Backlog.EMPTY.equals(backlog) ? null : backlog;
    }

    /** Creates events without a backlog. */
    public News(
            SortedMap<String, String> published,
            SortedMap<String, String> files,
            List<Call> calls,
            String cause,
            Freshness freshness) {
        this(published, files, calls, cause, freshness, null);
    }

    /** Returns the backlog, which may be empty. */
    public Backlog knownBacklog() {
        return backlog == null ? Backlog.EMPTY : backlog;
    }

    /** Returns a copy with the given backlog. */
    public News backlog(Backlog other) {
        return new News(published, files, calls, cause, freshness, other);
    }

    /**
     * Returns a copy that records the publication of one of a trigger's datasets. Once all of them
     * have been published without a change, there is nothing to run.
     */
    public News published(Trigger trigger, String dataset, String run, boolean changed) {
        Set<String> unchanged = new TreeSet<>(knownBacklog().unchanged());
        if (changed) {
            unchanged.remove(dataset);
        } else if (!published.containsKey(dataset)) {
            unchanged.add(dataset);
        }
        return unchanged.containsAll(trigger.datasets())
                ? read()
                : published(List.of(dataset), run).backlog(knownBacklog().unchanged(unchanged));
    }

    /** Returns a copy that records a run's publication of awaited datasets. */
    public News published(List<String> datasets, String run) {
        SortedMap<String, String> all = new TreeMap<>(published);
        datasets.forEach(it -> all.put(it, run));
        return new News(
                all,
                files,
                calls,
                cause,
                freshness,
                knownBacklog()
                        .unchanged(
                                knownBacklog().unchanged().stream()
                                        .filter(it -> !datasets.contains(it))
                                        .toList()));
    }

    /** Returns a copy with all dataset updates consumed. */
    public News read() {
        return new News(
                new TreeMap<>(),
                files,
                calls,
                cause,
                freshness,
                knownBacklog().unchanged(List.of()));
    }

    /** Returns a copy with a listing of arrived files consumed. */
    public News read(String arrival, String listing) {
        SortedMap<String, String> all = new TreeMap<>(files);
        all.put(arrival, listing);
        return new News(published, all, calls, cause, freshness, backlog);
    }

    /** Returns whether a call with this key is still recorded. */
    public boolean knows(String key) {
        return calls.stream().anyMatch(it -> it.key().equals(key));
    }

    /** Returns a copy that records a call, replacing any earlier one with the same key. */
    public News called(String key, Instant at) {
        return called(key, at, "");
    }

    /** Returns a copy that records a user's call, replacing any earlier one with the same key. */
    public News called(String key, Instant at, String user) {
        List<Call> all = new ArrayList<>(calls);
        all.removeIf(it -> it.key().equals(key));
        all.add(new Call(key, at, false, "", user));
        return calls(all.subList(Math.max(0, all.size() - CALLS_MAX), all.size()));
    }

    /** Returns the user of the latest call that has no run yet; empty if that is unknown. */
    public String caller() {
        return calls.reversed().stream()
                .filter(it -> it.run().isEmpty())
                .map(Call::user)
                .findFirst()
                .orElse("");
    }

    /** Returns a copy with all calls marked as decided. */
    public News answered() {
        return calls(
                calls.stream()
                        .map(it -> new Call(it.key(), it.at(), true, it.run(), it.user()))
                        .toList());
    }

    /** Returns a copy after a run has started, which consumes all updates and decided calls. */
    public News started(String run) {
        return read().calls(
                        calls.stream()
                                .map(it ->
                                        it.taken() && it.run().isEmpty()
                                                ? new Call(it.key(), it.at(), true, run, it.user())
                                                : it)
                                .toList());
    }

    private News calls(List<Call> others) {
        return new News(published, files, others, cause, freshness, backlog);
    }

    /** Returns a copy with the given cause for the waiting scheduled time. */
    public News cause(String other) {
        return new News(published, files, calls, other, freshness, backlog);
    }

    /** Returns a copy with the given freshness. */
    public News freshness(Freshness other) {
        return new News(published, files, calls, cause, other, backlog);
    }

    /** Returns the events that remain relevant after the trigger has changed. */
    public News of(Trigger before, Trigger now) {
        SortedMap<String, String> datasets = new TreeMap<>(published);
        datasets.keySet().retainAll(now.datasets());
        SortedMap<String, String> arrivals = new TreeMap<>(files);
        arrivals.keySet().retainAll(now.arrivals().stream().map(Trigger.Arrival::uri).toList());
        return new News(
                datasets,
                arrivals,
                before.hook().equals(now.hook()) ? calls : List.of(),
                cause,
                freshness,
                knownBacklog().of(now));
    }
}
