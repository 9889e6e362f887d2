package io.runink.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.api.run.Priority;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Standing;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The sort key of a run within its herd: priority, latest start, earliest start, then ID. Times are
 * stored inline as numbers. With a million runs, every dereference is a cache miss, and comparing
 * the runs themselves took half the time of a decision.
 */
final class RunSortKey implements Comparable<RunSortKey> {

    /** A run without a deadline is treated as due within a day, so that it cannot starve. */
    private static final Duration SLACK = Duration.ofDays(1);

    private final QueuedRun run;
    private final String id;
    private final Priority priority;
    private final long latestSecond;
    private final int latestNano;
    private final long sinceSecond;
    private final int sinceNano;

    /**
     * The first 24 bytes of the ID as an abbreviated key, since runs queued together differ only in
     * their IDs. IDs from {@code RunIds} have 21 bytes, of which 16 encode the second.
     */
    private final long idHigh;

    private final long idMiddle;
    private final long idLow;

    /** The next run of the class, maintained by the class; null for the last. */
    @Nullable RunSortKey following;

    RunSortKey(QueuedRun run) {
        Instant since = run.notBefore();
        Instant latest = Objects.requireNonNullElse(Standing.of(run).latest(), since.plus(SLACK));
        this.run = run;
        this.id = run.run();
        this.priority = run.priority();
        this.latestSecond = latest.getEpochSecond();
        this.latestNano = latest.getNano();
        this.sinceSecond = since.getEpochSecond();
        this.sinceNano = since.getNano();
        ByteBuffer key = ByteBuffer.wrap(Arrays.copyOf(id.getBytes(UTF_8), 3 * Long.BYTES));
        this.idHigh = key.getLong();
        this.idMiddle = key.getLong();
        this.idLow = key.getLong();
    }

    QueuedRun run() {
        return run;
    }

    String id() {
        return id;
    }

    /** Returns whether the run has been ready to start since before the given time. */
    boolean waitsSinceBefore(Instant time) {
        return compare(sinceSecond, sinceNano, time.getEpochSecond(), time.getNano()) < 0;
    }

    /** Returns whether this run has waited longer than another, regardless of priority. */
    boolean olderThan(RunSortKey other) {
        return byAge(other) < 0;
    }

    @Override
    public int compareTo(RunSortKey other) {
        if (priority != other.priority) {
            return priority.compareTo(other.priority);
        }
        int slack = compare(latestSecond, latestNano, other.latestSecond, other.latestNano);
        return slack == 0 ? byAge(other) : slack;
    }

    private int byAge(RunSortKey other) {
        int since = compare(sinceSecond, sinceNano, other.sinceSecond, other.sinceNano);
        return since == 0 ? byId(other) : since;
    }

    private int byId(RunSortKey other) {
        if (idHigh != other.idHigh) {
            return Long.compareUnsigned(idHigh, other.idHigh);
        }
        if (idMiddle != other.idMiddle) {
            return Long.compareUnsigned(idMiddle, other.idMiddle);
        }
        return idLow == other.idLow
                ? id.compareTo(other.id)
                : Long.compareUnsigned(idLow, other.idLow);
    }

    private static int compare(long second, int nano, long otherSecond, int otherNano) {
        return second == otherSecond
                ? Integer.compare(nano, otherNano)
                : Long.compare(second, otherSecond);
    }
}
