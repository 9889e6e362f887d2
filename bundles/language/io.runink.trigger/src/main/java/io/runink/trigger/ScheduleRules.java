package io.runink.trigger;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Due;
import io.runink.api.deploy.Listing;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Moments.Decided;
import io.runink.api.deploy.Moments.Reason;
import io.runink.api.deploy.Moments.Span;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Rules.Late;
import io.runink.api.deploy.Rules.Overlap;
import io.runink.api.deploy.Triggers.TriggerInputs;
import io.runink.api.run.Priority;
import io.runink.api.run.QueuedRun;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the scheduled times of one deployment: which starts a run, which waits, and why others
 * are skipped.
 */
final class ScheduleRules {

    /** A server that restarts within this time has not missed a scheduled time. */
    private static final Duration ON_TIME = Duration.ofMinutes(1);

    private final Schedule schedule;
    private final Rules rules;
    private final Collection<QueuedRun> open;
    private final TriggerEventRules news;
    private final Instant now;
    private final Deployment deployment;
    private final @Nullable DuePartitions partitions;

    private ScheduleRules(
            Schedule schedule,
            Deployment deployment,
            Collection<QueuedRun> open,
            TriggerEventRules news,
            @Nullable DuePartitions partitions,
            Instant now) {
        this.schedule = schedule;
        this.deployment = deployment;
        this.rules = deployment.rules();
        this.partitions = partitions;
        this.open = open;
        this.news = news;
        this.now = now;
    }

    /**
     * Evaluates a deployment.
     *
     * @param inputs null if events must neither determine partitions nor wait for inputs
     */
    static Due due(
            Deployed stored,
            Schedule schedule,
            Collection<QueuedRun> open,
            Map<String, Listing> files,
            @Nullable TriggerInputs inputs,
            Instant now) {
        Deployed deployed =
                inputs == null ? stored : PartitionEvents.received(stored, files, inputs, now);
        DuePartitions partitions =
                inputs == null ? null : new DuePartitions(deployed, open, inputs, now);
        Deployment deployment = deployed.deployment();
        TriggerEventRules news =
                TriggerEventRules.of(
                        deployment.trigger(),
                        deployed.moments().news(),
                        files,
                        deployed.paused()
                                || !open.isEmpty()
                                || deployed.moments().waiting() != null,
                        now);
        ScheduleRules decision =
                new ScheduleRules(schedule, deployment, open, news, partitions, now);
        if (deployed.paused()) {
            return new Due(decision.ignored(deployed.moments()), null, List.of(), news.next());
        }
        Moments moments = decision.unwanted(deployed.moments(), deployed.since());
        Due due = decision.next(decision.expired(decision.arrived(decision.passed(moments))));
        return partitions == null ? due : partitions.after(due, news.whole());
    }

    /** Consumes the trigger events of a paused deployment, so that they start no run later. */
    private Moments ignored(Moments moments) {
        Moments taken = moments.news(news.taken().cause(moments.news().cause()));
        return news.cause().isEmpty()
                ? taken
                : skipped(taken, Span.of(now), Reason.PAUSED, "", news.cause());
    }

    /** Turns new trigger events into a scheduled time, which is handled like any other. */
    private Moments arrived(Moments before) {
        Moments moments = before.news(news.taken().cause(before.news().cause()));
        return news.cause().isEmpty() ? moments : came(moments, now, news.cause());
    }

    /** Skips the scheduled times that passed while the deployment was paused. */
    private Moments unwanted(Moments before, Instant since) {
        Moments moments = before;
        Instant waiting = moments.waiting();
        if (waiting != null && !waiting.isAfter(since)) {
            moments = givenUp(moments, Reason.PAUSED, "");
        }
        List<Span> missed = new ArrayList<>(moments.missed());
        while (!missed.isEmpty() && !missed.getFirst().last().isAfter(since)) {
            moments = skipped(moments, missed.removeFirst(), Reason.PAUSED, "", "");
        }
        moments = moments.missed(missed);
        Span paused = between(moments.until(), since);
        return paused == null
                ? moments
                : skipped(moments.until(paused.last()), paused, Reason.PAUSED, "", "");
    }

    /** Handles the scheduled times since the last evaluation, including any missed in an outage. */
    private Moments passed(Moments before) {
        Span passed = between(before.until(), now);
        if (passed == null) {
            return before;
        }
        Moments moments = before.until(passed.last());
        boolean onTime = !passed.last().isBefore(now.minus(ON_TIME));
        boolean starts = onTime || rules.late() == Late.LAST;
        Span late = starts ? allButLast(passed) : passed;
        if (late != null && rules.late() == Late.ALL) {
            List<Span> missed = new ArrayList<>(moments.missed());
            missed.add(late);
            moments = moments.missed(missed);
        } else if (late != null) {
            moments = skipped(moments, late, Reason.LATE, "", "");
        }
        return starts ? came(moments, passed.last(), "") : moments;
    }

    /** Applies the overlap rule to a scheduled time, since an earlier run may be unfinished. */
    private Moments came(Moments moments, Instant moment, String cause) {
        if (rules.overlap() == Overlap.SKIP && !rivals(moment).isEmpty()) {
            return skipped(moments, Span.of(moment), Reason.OVERLAP, earlier(), cause);
        }
        Instant waiting = moments.waiting();
        // A run that lacks an input keeps its time, or frequent events would postpone its alert.
        if (waiting != null
                && !cause.isEmpty()
                && rules.expires() == null
                && partition(waiting).equals(partition(moment))
                && partitions != null
                && partitions.missing(moments).isPresent()) {
            return moments.waiting(waiting, cause);
        }
        return givenUp(moments, Reason.OVERLAP, earlier()).waiting(moment, cause);
    }

    private String partition(Instant moment) {
        return PartitionCalendar.of(deployment).map(it -> it.at(moment).text()).orElse("");
    }

    /**
     * Returns the runs to which the overlap rule applies. A time neither yields to nor cancels the
     * run of another partition that an event has determined.
     */
    private List<String> rivals(Instant moment) {
        String partition = partition(moment);
        return open.stream()
                .filter(it ->
                        it.moment().equals(partition) || PartitionKey.parse(it.moment()).isEmpty())
                .map(QueuedRun::run)
                .toList();
    }

    /** Records that the waiting scheduled time, if any, is skipped. */
    private Moments givenUp(Moments moments, Reason reason, String detail) {
        Instant waiting = moments.waiting();
        return waiting == null
                ? moments
                : skipped(
                        moments.waiting(null),
                        Span.of(waiting),
                        reason,
                        detail,
                        moments.news().cause());
    }

    private String earlier() {
        return open.stream().map(QueuedRun::run).findFirst().orElse("");
    }

    private Moments expired(Moments moments) {
        Instant waiting = moments.waiting();
        Instant until = waiting == null ? null : until(waiting);
        return waiting != null && until != null && until.isBefore(now)
                ? givenUp(moments, Reason.EXPIRED, earlier())
                : moments;
    }

    private @Nullable Instant until(Instant moment) {
        Duration expires = rules.expires();
        return expires == null ? null : moment.plus(expires);
    }

    /** Starts the waiting scheduled time, or else a missed one, unless an earlier run blocks it. */
    private Due next(Moments moments) {
        Instant waiting = moments.waiting();
        Instant next = earlier(schedule.next(moments.until()), news.next());
        Instant until = waiting == null ? null : until(waiting);
        Instant wake = until != null && until.isBefore(next) ? until.plusNanos(1) : next;
        if (waiting != null && (partitions == null || partitions.missing(moments).isEmpty())) {
            String cause = moments.news().cause();
            // Wait for files that are still being written. The clock starts runs regardless,
            // because files may never stop arriving.
            boolean whole = cause.isEmpty() || news.whole();
            if (whole && (open.isEmpty() || rules.overlap() == Overlap.TOGETHER)) {
                return new Due(
                        moments.waiting(null),
                        new Due.Start(waiting, rules.priority(), until, cause),
                        List.of(),
                        next);
            }
            return new Due(
                    moments,
                    null,
                    rules.overlap() == Overlap.REPLACE ? rivals(waiting) : List.of(),
                    wake);
        }
        if (moments.missed().isEmpty() || !free()) {
            return new Due(moments, null, List.of(), wake);
        }
        List<Span> missed = new ArrayList<>(moments.missed());
        Span first = missed.removeFirst();
        Span rest = between(first.first(), first.last());
        if (rest != null) {
            missed.addFirst(rest);
        }
        return new Due(
                moments.missed(missed),
                new Due.Start(first.first(), Priority.BACKFILL, null),
                List.of(),
                next);
    }

    private static Instant earlier(Instant one, @Nullable Instant other) {
        return other == null || one.isBefore(other) ? one : other;
    }

    /** Returns whether a missed time may start: one at a time, even if runs may overlap. */
    private boolean free() {
        return rules.overlap() == Overlap.TOGETHER
                ? open.stream().noneMatch(it -> it.priority() == Priority.BACKFILL)
                : open.isEmpty();
    }

    /** Records skipped scheduled times, merging consecutive ones into one entry. */
    private Moments skipped(
            Moments moments, Span span, Reason reason, String detail, String cause) {
        Decided last = moments.latest().isEmpty() ? null : moments.latest().getLast();
        boolean follows =
                last != null
                        && last.reason() == reason
                        && last.detail().equals(detail)
                        && last.cause().equals(cause)
                        && last.partition().isEmpty()
                        && (!cause.isEmpty()
                                || schedule.next(last.span().last()).equals(span.first()));
        return follows
                ? moments.extended(span.last())
                : moments.skipped(span, reason, detail, cause);
    }

    private @Nullable Span allButLast(Span span) {
        return span.first().equals(span.last())
                ? null
                : between(span.first().minusNanos(1), span.last().minusNanos(1));
    }

    /**
     * Returns the scheduled times after one instant and up to another; null if there are none.
     * Searches backward for the last one, so a year is about as fast as an hour.
     */
    private @Nullable Span between(Instant after, Instant end) {
        if (!after.isBefore(end)) {
            return null;
        }
        Instant first = schedule.next(after);
        if (first.isAfter(end)) {
            return null;
        }
        Instant last = first;
        for (Duration back = ON_TIME; ; back = back.multipliedBy(2)) {
            Instant from = end.minus(back);
            Instant found = schedule.next(from.isBefore(first) ? first : from);
            if (!found.isAfter(end)) {
                last = found;
                break;
            }
            if (from.isBefore(first)) {
                return new Span(first, first);
            }
        }
        for (Instant next = last; !next.isAfter(end); next = schedule.next(next)) {
            last = next;
        }
        return new Span(first, last);
    }
}
