package io.runink.notify;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deadline;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.News.Backlog;
import io.runink.api.notice.Notice;
import io.runink.api.run.Priority;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunRecord;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's late deployments and its next deadline, computed without side effects.
 *
 * @param notices one alert per late deployment, for its latest scheduled time
 * @param next the time to check again even if nothing changes; null if there is no deadline
 */
record LateDeployments(List<Notice> notices, @Nullable Instant next) {

    /** Deadlines that were missed longer ago than this raise no alert. */
    private static final Duration NEWS = Duration.ofDays(7);

    /** How long a triggered run without a deadline may wait. Most producers run daily. */
    private static final Deadline PATIENCE = new Deadline(null, Duration.ofDays(1));

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ssxxx", Locale.ROOT);

    /** A scheduled time, with its run if it has one. */
    private record Expected(Instant moment, Instant deadline, String run, String why) {}

    static LateDeployments of(BarnImage image, String node, Instant now) {
        Map<String, List<QueuedRun>> open = new HashMap<>();
        List<Notice> notices = new ArrayList<>();
        Instant next = null;
        for (Deployed deployed : image.automation().deployments().values()) {
            Deployment deployment = deployed.deployment();
            Deadline by = Deadline.parse(deployment.rules().by()).orElse(null);
            if (!image.standIn(deployment.node()).equals(node)) {
                continue;
            }
            if (by != null && open.isEmpty()) {
                image.automation()
                        .unfinished()
                        .forEach(it ->
                                open.computeIfAbsent(key(it), _ -> new ArrayList<>()).add(it));
            }
            List<Expected> expected = new ArrayList<>();
            if (by != null) {
                runs(deployed, by, open, image).forEach(expected::add);
            }
            if (!deployed.paused()) {
                Stream.concat(
                                by == null ? Stream.of() : withoutRun(deployed, by),
                                waits(deployed, by))
                        .forEach(expected::add);
            }
            expected.stream()
                    .filter(it -> !it.deadline().isAfter(now))
                    .filter(it -> it.deadline().isAfter(now.minus(NEWS)))
                    .max(Comparator.comparing(Expected::deadline))
                    .ifPresent(it -> notices.add(notice(deployment, it)));
            for (Expected each : expected) {
                if (each.deadline().isAfter(now)
                        && (next == null || each.deadline().isBefore(next))) {
                    next = each.deadline();
                }
            }
        }
        return new LateDeployments(List.copyOf(notices), next);
    }

    private static String key(QueuedRun run) {
        return Deployment.key(run.assignment().plan().herd(), run.deployment());
    }

    /** Returns the unfinished runs, except backfills, whose deadlines passed long ago. */
    private static Stream<Expected> runs(
            Deployed deployed, Deadline by, Map<String, List<QueuedRun>> open, BarnImage image) {
        Deployment deployment = deployed.deployment();
        return open.getOrDefault(deployment.key(), List.of()).stream()
                .filter(it ->
                        it.priority() != Priority.BACKFILL
                                || deployment.rules().priority() == Priority.BACKFILL)
                .map(it -> {
                    Instant moment = moment(it, image);
                    String why = "run " + it.run() + " has not finished";
                    return expected(deployment, by, moment, it.run(), why);
                });
    }

    /** Returns a run's scheduled time, or its start time if a trigger event started it. */
    private static Instant moment(QueuedRun queued, BarnImage image) {
        try {
            return Instant.parse(queued.moment());
        } catch (DateTimeException e) {
            RunRecord run = image.runs().get(queued.run());
            return run == null ? queued.notBefore() : run.started();
        }
    }

    /**
     * Returns the scheduled times that passed while no server was running. Times that were skipped
     * in favor of another run need no alert, because that run is itself late.
     */
    private static Stream<Expected> withoutRun(Deployed deployed, Deadline by) {
        Moments moments = deployed.moments();
        return Stream.concat(
                        moments.missed().stream(),
                        moments.latest().stream()
                                .filter(it -> it.reason() == Moments.Reason.LATE)
                                .map(Moments.Decided::span))
                .map(it ->
                        expected(
                                deployed.deployment(),
                                by,
                                it.last(),
                                "",
                                "no server was running at the scheduled time"));
    }

    /** Returns the triggered runs that wait for an input, which may never be produced. */
    private static Stream<Expected> waits(Deployed deployed, @Nullable Deadline by) {
        Backlog backlog = deployed.moments().news().knownBacklog();
        Stream<Expected> current =
                Stream.ofNullable(deployed.moments().waiting())
                        .filter(_ -> backlog.reasons().containsKey(""))
                        .map(it ->
                                expected(
                                        deployed.deployment(),
                                        by == null ? PATIENCE : by,
                                        it,
                                        "",
                                        "it waits for " + backlog.reasons().get("")));
        return Stream.concat(
                current, backlog.blocked().keys().flatMap(it -> blocked(deployed, by, it)));
    }

    /**
     * The time of a partition's event is not stored, so its period determines the deadline. Those
     * that have been built, or that ended before the deployment, are like backfills.
     */
    private static Stream<Expected> blocked(
            Deployed deployed, @Nullable Deadline by, PartitionKey key) {
        ZoneId zone = ZoneId.of(deployed.deployment().trigger().zone());
        Instant start = key.start(zone);
        Instant end = key.plus(1).start(zone);
        Instant deadline =
                by != null && by.time() != null && key.unit() == ChronoUnit.DAYS
                        ? by.of(start, zone)
                        : PATIENCE.of(end, zone);
        String input =
                deployed.moments()
                        .news()
                        .knownBacklog()
                        .reasons()
                        .getOrDefault(key.text(), "an input");
        return deployed.complete().contains(key)
                        || !end.isAfter(deployed.since())
                        || !deadline.isAfter(deployed.since())
                ? Stream.of()
                : Stream.of(
                        new Expected(
                                start, deadline, "", "partition " + key + " waits for " + input));
    }

    private static Expected expected(
            Deployment deployment, Deadline by, Instant moment, String run, String why) {
        ZoneId zone = ZoneId.of(deployment.trigger().zone());
        return new Expected(moment, by.of(moment, zone), run, why);
    }

    private static Notice notice(Deployment deployment, Expected late) {
        ZoneId zone = ZoneId.of(deployment.trigger().zone());
        return new Notice(
                "late/" + deployment.key() + "/" + late.moment().toString().replaceAll("[-:.]", ""),
                Notice.Kind.LATE,
                deployment.herd(),
                deployment.name(),
                late.run(),
                "scheduled for %s, with a deadline of %s: %s"
                        .formatted(
                                TIME.format(late.moment().atZone(zone)),
                                TIME.format(late.deadline().atZone(zone)),
                                late.why()),
                late.deadline(),
                deployment.node());
    }
}
