package io.runink.api.deploy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The decisions on a deployment's scheduled times. Each time has either a run or a recorded reason
 * why it has none. Immutable, and of bounded size.
 *
 * @param until the time up to which the schedule has been evaluated
 * @param waiting a scheduled time that is waiting for an earlier run to finish, or null
 * @param missed the missed times that remain to be caught up, oldest first
 * @param latest the outcomes of the most recent times, oldest first
 * @param news the trigger events; an event's scheduled time is the time of its evaluation
 */
public record Moments(
        Instant until,
        @Nullable Instant waiting,
        List<Span> missed,
        List<Decided> latest,
        News news) {

    /** Enough for a user to read. Older runs remain in the run list. */
    private static final int LATEST_MAX = 20;

    /** The maximum number of outages being caught up at once. */
    private static final int MISSED_MAX = 20;

    /** An inclusive range of scheduled times. */
    public record Span(Instant first, Instant last) {
        public Span {
            if (first.isAfter(last)) {
                throw new IllegalArgumentException(first + " is after " + last);
            }
        }

        /** Returns a range of one scheduled time. */
        public static Span of(Instant moment) {
            return new Span(moment, moment);
        }
    }

    /**
     * The outcome of a range of scheduled times.
     *
     * @param detail the run ID, or details of the reason
     * @param cause the trigger event; empty for the schedule
     * @param partition the partition that the event determined; empty for that of the time
     */
    public record Decided(Span span, Reason reason, String detail, String cause, String partition) {

        public Decided {
            cause = Objects.requireNonNullElse(cause, "");
            partition = Objects.requireNonNullElse(partition, "");
        }

        /** Creates an outcome for the partitions of its times. */
        public Decided(Span span, Reason reason, String detail, String cause) {
            this(span, reason, detail, cause, "");
        }
    }

    /** The reason why a scheduled time did or did not get a run. */
    public enum Reason {
        /** A run was started. */
        STARTED,
        /** No server was running, and the rule for late runs skips it. */
        LATE,
        /** An earlier run had not finished. */
        OVERLAP,
        /** The run could not start in time. */
        EXPIRED,
        /** The deployment was paused. */
        PAUSED,
        /** The run was rejected. */
        REFUSED;

        /** Returns the name in commands and responses. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Moments {
        Objects.requireNonNull(until, "until is null");
        missed = List.copyOf(missed);
        latest = List.copyOf(latest);
        news = Objects.requireNonNullElse(news, News.NONE);
    }

    /** Returns a state that ignores all scheduled times up to the given one. */
    public static Moments after(Instant until) {
        return new Moments(until, null, List.of(), List.of(), News.NONE);
    }

    /** Returns a copy that has been evaluated up to the given time. */
    public Moments until(Instant later) {
        return new Moments(later, waiting, missed, latest, news);
    }

    /** Returns a copy with the given waiting time from the schedule, which may be null. */
    public Moments waiting(@Nullable Instant moment) {
        return waiting(moment, "");
    }

    /** Returns a copy with the given waiting time and its trigger event. */
    public Moments waiting(@Nullable Instant moment, String cause) {
        return new Moments(until, moment, missed, latest, news.cause(cause));
    }

    /** Returns a copy with the given trigger events. */
    public Moments news(News other) {
        return new Moments(until, waiting, missed, latest, other);
    }

    /** Returns a copy with the given missed ranges, skipping the oldest if there are too many. */
    public Moments missed(List<Span> spans) {
        if (spans.size() <= MISSED_MAX) {
            return new Moments(until, waiting, spans, latest, news);
        }
        return skipped(spans.getFirst(), Reason.LATE, "too many outages to make up for")
                .missed(spans.subList(1, spans.size()));
    }

    /** Returns a copy that records a run started by the schedule. */
    public Moments started(Instant moment, String run) {
        return started(moment, run, "");
    }

    /** Returns a copy that records a started run and its cause. */
    public Moments started(Instant moment, String run, String cause) {
        return news(news.started(run))
                .decided(new Decided(Span.of(moment), Reason.STARTED, run, cause));
    }

    /** Returns a copy that records skipped times from the schedule. */
    public Moments skipped(Span span, Reason reason, String detail) {
        return skipped(span, reason, detail, "");
    }

    /** Returns a copy that records skipped times and their cause. */
    public Moments skipped(Span span, Reason reason, String detail, String cause) {
        return decided(new Decided(span, reason, detail, cause));
    }

    /** Returns a copy whose latest outcome extends to the given time. */
    public Moments extended(Instant last) {
        Decided entry = latest.getLast();
        return new Moments(until, waiting, missed, latest.subList(0, latest.size() - 1), news)
                .skipped(
                        new Span(entry.span().first(), last),
                        entry.reason(),
                        entry.detail(),
                        entry.cause());
    }

    /**
     * Returns a copy that records whether a run was created. The run of a partition that an event
     * determined does not consume the events for the current one.
     */
    public Moments decided(Due.Start start, Reason reason, String detail) {
        return reason == Reason.STARTED && start.partition().isEmpty()
                ? started(start.moment(), detail, start.cause())
                : decided(
                        new Decided(
                                Span.of(start.moment()),
                                reason,
                                detail,
                                start.cause(),
                                start.partition()));
    }

    private Moments decided(Decided decided) {
        List<Decided> all = new ArrayList<>(latest);
        all.add(decided);
        return new Moments(
                until,
                waiting,
                missed,
                all.subList(Math.max(0, all.size() - LATEST_MAX), all.size()),
                news);
    }
}
