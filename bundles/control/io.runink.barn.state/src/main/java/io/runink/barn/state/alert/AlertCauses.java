package io.runink.barn.state.alert;

import io.runink.api.barn.BarnImage;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.Problem;
import io.runink.api.error.TaskError;
import io.runink.api.herd.Herd;
import io.runink.api.notice.Notice;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.support.Sha256;
import io.runink.support.run.StoredSentences;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Identifies the problem behind an alert, and decides which events repeat it. Has no effects. */
public final class AlertCauses {
    private static final String COLUMNS = "RNK-SOURCE-003";

    /** The warnings that a source has other columns or tables than its contracts declare. */
    private static final Set<String> DRIFT = Set.of(COLUMNS, "RNK-POSTGRES-029", "RNK-JDBC-031");

    /** An error code, or a quoted name such as that of a dataset, a column or a rule. */
    private static final Pattern NAME = Pattern.compile("RNK-[A-Z0-9]+-[0-9]+|(?<![a-z])'[^']*'");

    /** Run IDs, partitions, times and quoted numbers differ between repeats of one problem. */
    private static final Pattern VARIABLE =
            Pattern.compile("\\d{8}-\\d{6}-\\w+|\\d{4}-\\d\\d[-\\dT:.]*|'[\\d.,% ]+'");

    /** Limits the size of an alert. Further partitions raise another one. */
    private static final int PARTITIONS_MAX = 200;

    private AlertCauses() {}

    /**
     * Adds the cause to the alert of a failure.
     *
     * @param error the text of the first problem
     * @param partition empty for none
     */
    public static Notice failure(
            Notice alert, String scenario, String error, String partition, BarnImage image) {
        String names =
                NAME.matcher(error)
                        .results()
                        .map(it -> VARIABLE.matcher(it.group()).replaceAll(""))
                        .collect(Collectors.joining());
        List<String> commands = new ArrayList<>();
        if (error.contains(TaskError.UNKNOWN.code()) && !alert.run().isEmpty()) {
            commands.add("runi runs show " + alert.run());
        }
        return alert.causedBy(
                new Notice.Cause(
                        scenario,
                        List.of(Sha256.hex(names)),
                        partition.isEmpty() ? List.of() : List.of(partition),
                        commands,
                        false));
    }

    /** Returns a sentence that offers a rollback if the run's code has never worked; else empty. */
    public static String rollback(
            RunRecord run, RunReport report, String deployment, BarnImage image) {
        boolean changed =
                image.automation().projects().values().stream()
                        .filter(it -> it.herd().equals(run.herd()) && !it.last().back())
                        .flatMap(it -> it.previous().deployments().stream())
                        .filter(it -> it.name().equals(deployment))
                        .anyMatch(it -> !it.dagDigest().equals(run.dagDigest()));
        return changed
                        && !report.transientFailure()
                        && image.runs().values().stream()
                                .noneMatch(it ->
                                        it.status() == RunStatus.COMPLETED
                                                && it.herd().equals(run.herd())
                                                && it.dagDigest().equals(run.dagDigest()))
                ? "the last apply changed this pipeline ('runi apply --back"
                        + environment(run.herd(), image)
                        + "' reverts it): "
                : "";
    }

    /** Adds the violated rules to the alert of rejected rows, each as {@code NODE/RULE}. */
    public static Notice rejection(
            Notice alert, String scenario, RunReport report, BarnImage image) {
        RunReport.DlqFigures queue = report.dlq();
        List<String> rules = new ArrayList<>();
        for (String rule : queue == null ? Set.<String>of() : queue.byRule().keySet()) {
            List<String> nodes =
                    report.rules().stream()
                            .filter(it -> it.rule().equals(rule))
                            .map(it -> it.node() + "/" + rule)
                            .toList();
            rules.addAll(nodes.isEmpty() ? List.of("/" + rule) : nodes);
        }
        List<String> commands = new ArrayList<>();
        int explained = widenings(report).size();
        if (explained > 0) {
            boolean applied = inProject(alert, image);
            commands.add(adoption(alert, image) + (applied ? " --apply" : ""));
            if (applied) {
                commands.add("runi refresh --herd " + alert.herd());
            }
            if (queue != null && explained < queue.byRule().size()) {
                commands.addAll(alert.commands());
            }
        }
        return alert.causedBy(new Notice.Cause(scenario, rules, List.of(), commands, false));
    }

    /** Returns a warning for each type rule that rejected rows of a column that is now wider. */
    static List<String> widenings(RunReport report) {
        return Optional.ofNullable(report.dlq()).stream()
                .flatMap(it -> it.byRule().keySet().stream())
                .filter(it -> it.endsWith(".type"))
                .map(it -> it.substring(0, it.lastIndexOf('.')))
                .flatMap(it -> StoredSentences.widening(report, it).stream())
                .toList();
    }

    private static String adoption(Notice alert, BarnImage image) {
        return "runi contract drift --run "
                + alert.run()
                + " --adopt"
                + environment(alert.herd(), image);
    }

    private static boolean inProject(Notice alert, BarnImage image) {
        Deployed deployed =
                image.automation().deployments().get(Deployment.key(alert.herd(), alert.about()));
        return deployed != null && !deployed.deployment().project().isEmpty();
    }

    /** Gives an alert a cause that no other run repeats, because each needs its own decision. */
    public static Notice decision(Notice alert) {
        return alert.causedBy(
                new Notice.Cause("", List.of(alert.run()), List.of(), List.of(), false));
    }

    /** Returns the messages of a run's warnings about schema drift. */
    public static List<String> drifts(RunReport report) {
        return report.warnings().stream()
                .filter(it -> DRIFT.contains(it.code()))
                .map(Problem::message)
                .distinct()
                .toList();
    }

    static List<String> driftProblems(RunReport report) {
        return drifts(report).stream()
                .map(it -> Sha256.hex(VARIABLE.matcher(it).replaceAll("")))
                .toList();
    }

    /** Adds the cause to the alert of schema drift. */
    public static Notice drift(Notice alert, String scenario, RunReport report, BarnImage image) {
        boolean tables =
                report.warnings().stream()
                        .anyMatch(it -> DRIFT.contains(it.code()) && !it.code().equals(COLUMNS));
        List<String> commands = new ArrayList<>();
        commands.add(adoption(alert, image) + (tables ? " --tables" : ""));
        if (inProject(alert, image)) {
            commands.add("runi apply" + environment(alert.herd(), image));
            commands.add("runi refresh --herd " + alert.herd());
        }
        return alert.causedBy(
                new Notice.Cause(scenario, driftProblems(report), List.of(), commands, false));
    }

    private static String environment(String herd, BarnImage image) {
        return Optional.ofNullable(image.herds().get(herd))
                .map(Herd::environment)
                .map(it -> " --env " + it.name())
                .orElse("");
    }

    /**
     * Returns the alert that already reports all problems of a new one.
     *
     * @param earlier the alerts about the same deployment
     * @param interval how long an alert absorbs repeats. Drift is often intended, so it is reported
     *     only once
     */
    public static Optional<Notice> repeated(Notice alert, List<Notice> earlier, Duration interval) {
        Notice.Cause cause = alert.knownCause();
        boolean once = alert.kind() == Notice.Kind.DRIFT;
        Instant recovered =
                earlier.stream()
                        .filter(it -> it.kind() == Notice.Kind.RECOVERED)
                        .map(Notice::last)
                        .max(Comparator.naturalOrder())
                        .orElse(Instant.MIN);
        List<Notice> open =
                earlier.stream()
                        .filter(it -> it.kind() == alert.kind() && !it.knownCause().resolved())
                        .filter(it ->
                                once
                                        || (!it.acknowledged()
                                                && it.last().isAfter(recovered)
                                                && alert.at().isBefore(it.at().plus(interval))))
                        .filter(it ->
                                it.cause() == null
                                        || it.knownCause().scenario().equals(cause.scenario()))
                        .filter(it -> it.knownCause().partitions().size() < PARTITIONS_MAX)
                        .sorted(Comparator.comparing(Notice::last).reversed())
                        .toList();
        return cause.problems().stream()
                        .allMatch(problem -> open.stream().anyMatch(it -> reports(it, problem)))
                ? open.stream()
                        .filter(it ->
                                cause.problems().isEmpty()
                                        || reports(it, cause.problems().getFirst()))
                        .findFirst()
                : Optional.empty();
    }

    /** A cluster with older nodes stores no causes, so all its alerts of one kind are alike. */
    private static boolean reports(Notice alert, String problem) {
        return alert.cause() == null || alert.knownCause().problems().contains(problem);
    }

    /** Returns an alert that also follows the partitions of its repeat. */
    public static Notice merged(Notice alert, Notice repeat) {
        Notice.Cause cause = alert.cause();
        return cause == null
                ? alert
                : alert.causedBy(
                        cause.in(
                                Stream.concat(
                                                cause.partitions().stream(),
                                                repeat.knownCause().partitions().stream())
                                        .distinct()
                                        .toList()));
    }
}
