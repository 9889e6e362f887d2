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
 * The place of a run among those of its herd: by priority, when it must start, since when it may,
 * and id. Its times are numbers here, side by side: with a million runs, each reference that is
 * followed is a cache miss, and comparing the runs themselves took half of a decision.
 */
final class Turn implements Comparable<Turn> {

    /**
     * A run that nobody waits for goes as if it had to start within a day: so it does, some time.
     */
    private static final Duration SLACK = Duration.ofDays(1);

    private final QueuedRun run;
    private final String id;
    private final Priority priority;
    private final long latestSecond;
    private final int latestNano;
    private final long sinceSecond;
    private final int sinceNano;

    /**
     * An abbreviated key, since runs that were queued together tie in all but their ids: the first
     * 24 bytes. Those of {@code RunIds} have 21, of which 16 are the second.
     */
    private final long idHigh;

    private final long idMiddle;
    private final long idLow;

    /** The next of its class, which keeps this up to date; null for the last. */
    @Nullable Turn following;

    Turn(QueuedRun run) {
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

    /** Whether it may start since before a time. */
    boolean waitsSinceBefore(Instant time) {
        return compare(sinceSecond, sinceNano, time.getEpochSecond(), time.getNano()) < 0;
    }

    /** Whether it waits longer than another, whatever is more urgent. */
    boolean olderThan(Turn other) {
        return byAge(other) < 0;
    }

    @Override
    public int compareTo(Turn other) {
        if (priority != other.priority) {
            return priority.compareTo(other.priority);
        }
        int slack = compare(latestSecond, latestNano, other.latestSecond, other.latestNano);
        return slack == 0 ? byAge(other) : slack;
    }

    private int byAge(Turn other) {
        int since = compare(sinceSecond, sinceNano, other.sinceSecond, other.sinceNano);
        return since == 0 ? byId(other) : since;
    }

    private int byId(Turn other) {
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
