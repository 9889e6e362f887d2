package io.runink.cli.deploy;

import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Moments.Decided;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Project;
import io.runink.api.deploy.Trigger;
import io.runink.api.error.PlainText;
import io.runink.cli.command.Session;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.service.deploy.DeploymentDetail;
import io.runink.service.deploy.DeploymentService;
import io.runink.service.deploy.PartitionStatus;
import io.runink.service.launch.RunPreview;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders deployments as text. Every time includes its offset from UTC. */
public final class DeploymentScreen {

    private static final DateTimeFormatter MINUTES =
            DateTimeFormatter.ofPattern("EEE uuuu-MM-dd HH:mmxxx", Locale.ENGLISH);

    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("EEE uuuu-MM-dd HH:mm:ssxxx", Locale.ENGLISH);

    /** The number of applies that are shown with a deployment. */
    private static final int APPLIES = 3;

    private final Session session;
    private final Console console;

    public DeploymentScreen(Session session) {
        this.session = session;
        this.console = session.console();
    }

    private static Stream<String> next(DeploymentDetail detail) {
        return detail.next().stream().map(it -> text(ZonedDateTime.parse(it)));
    }

    /** Prints when a deployment runs, and what prevents that. */
    void printNext(DeploymentDetail detail) {
        Deployment deployment = detail.deployed().deployment();
        console.line(
                deployment.name()
                        + " runs "
                        + deployment.trigger().text()
                        + (deployment.given().trigger() == null ? ", as its scenario proposes" : "")
                        + engine(deployment));
        if (detail.paused()) {
            console.line(
                    "It is paused. Resume it with 'runi deployments resume "
                            + session.address(detail.name(), detail.herd())
                            + "'.");
            return;
        }
        if (detail.stalled() != null && nodeLost(detail)) {
            console.line("It " + PlainText.line(detail.stalled()) + ".");
        }
        if (!detail.next().isEmpty()) {
            console.line("next: " + next(detail).collect(Collectors.joining(", ")));
        }
        if (!detail.server()) {
            console.line(
                    "No server is running. Start one with 'runi server start', or install it as a"
                            + " service with 'runi server install'.");
        }
    }

    /** Prints what the triggered runs of a deployment wait for. */
    public void printWaits(DeploymentDetail detail) {
        TriggerScreen.waits(detail.deployed()).forEach(it -> console.line(PlainText.line(it)));
    }

    /** Prints the number of failed partitions, if there are any. */
    public void printFailures(DeploymentDetail detail) {
        DeploymentDetail.FailedPartitions failures = detail.failures();
        if (failures.count() > 0) {
            console.line(
                    "Failed partitions of %s: %d, most recently %s."
                            .formatted(
                                    detail.name(),
                                    failures.count(),
                                    failures.latest().getFirst().partition()));
            console.line(
                    "  See 'runi deployments partitions %s --failed'."
                            .formatted(session.address(detail.name(), detail.herd())));
        } else if (failures.incomplete()) {
            console.line(
                    "Partitions of %s may have failed: the run history is incomplete."
                            .formatted(detail.name()));
        }
    }

    void printPartitions(DeploymentService.PartitionList list) {
        for (PartitionStatus it : list.partitions()) {
            console.line(
                    "%s  %-9s  %s  %s"
                            .formatted(
                                    it.partition(),
                                    it.state(),
                                    Objects.toString(it.run(), "-"),
                                    PlainText.line(it.reason()))
                            .stripTrailing());
        }
        if (list.total() == 0) {
            console.line("No partitions match.");
        } else if (list.total() > list.partitions().size()) {
            console.line("These are the newest of " + list.total() + "; --to selects older ones.");
        }
        if (list.incomplete()) {
            console.line(
                    "This node cannot read the whole run history, so failures may be missing.");
        }
    }

    void printPreview(RunPreview preview) {
        for (RunPreview.ScenarioPreview scenario : preview.scenarios()) {
            console.line(PlainText.line(scenario.scenario()));
            for (RunPreview.RunDataset it : scenario.datasets()) {
                String detail = it.detail().isEmpty() ? "" : " (" + it.detail() + ")";
                console.line("  %-8s %s".formatted(it.effect(), PlainText.line(it.uri() + detail)));
            }
            scenario.notes().forEach(it -> console.line("  note: " + PlainText.line(it)));
        }
    }

    private static boolean nodeLost(DeploymentDetail detail) {
        String input = detail.deployed().moments().news().knownBacklog().reasons().get("");
        return detail.stalled() != null && !detail.stalled().equals("waits for " + input);
    }

    private static String engine(Deployment deployment) {
        return deployment.engine().isEmpty() ? "" : ", on engine '" + deployment.engine() + "'";
    }

    /** Prints the URIs that replace those of the scenario. */
    private void printOverrides(Deployment deployment) {
        deployment
                .inputs()
                .forEach((name, uri) -> console.line("  input:     " + name + "=" + uri));
        deployment
                .outputs()
                .forEach((name, uri) -> console.line("  output:    " + name + "=" + uri));
        deployment
                .parameters()
                .forEach((name, value) ->
                        console.line("  parameter: " + name + "=" + PlainText.line(value)));
    }

    /** Prints a deployment that was created or changed. */
    void printResult(DeploymentService.DeployResult result) {
        printNext(result.deployment());
        Deployment deployment = result.deployment().deployed().deployment();
        Trigger proposed = result.proposed();
        Trigger given = deployment.given().trigger();
        if (proposed != null && given != null && !proposed.equals(given)) {
            console.line(
                    "Its scenario proposes "
                            + proposed.text()
                            + "; use 'runi deploy --proposed' to apply that.");
        }
        printOverrides(deployment);
        result.removed().forEach(it -> console.line("Removed: " + PlainText.line(it)));
        if (!deployment.project().isEmpty()) {
            console.line(
                    "It belongs to project '%s': the next 'runi apply' resets it to its scenario."
                            .formatted(deployment.project()));
        }
        if (result.nodes().size() == 1) {
            console.line(
                    "its files exist only on "
                            + result.nodes().getFirst()
                            + ": its runs wait while that node is down");
        }
    }

    /** Prints a table of deployments. */
    public void printList(List<DeploymentDetail> all) {
        if (all.isEmpty()) {
            console.line("No deployments yet. Create one with 'runi deploy'.");
            return;
        }
        boolean projects = all.stream().anyMatch(it -> !it.project().isEmpty());
        Table table =
                new Table("NAME", projects ? "HERD/PROJECT" : "HERD", "SCHEDULE", "NEXT", "LATEST");
        for (DeploymentDetail each : all) {
            Deployment deployment = each.deployed().deployment();
            List<Decided> latest = each.deployed().moments().latest();
            table.row(
                    deployment.name(),
                    deployment.herd() + (each.project().isEmpty() ? "" : "/" + each.project()),
                    deployment.trigger().text() + engine(deployment),
                    each.paused()
                            ? "paused"
                            : next(each)
                                    .findFirst()
                                    .orElse(
                                            nodeLost(each)
                                                    ? "node lost"
                                                    : each.stalled() == null ? "-" : "waits"),
                    latest.isEmpty() ? "-" : outcome(latest.getLast()));
        }
        table.print(console.out(), "");
    }

    /** Prints the last apply of each project. */
    void printProjects(List<DeploymentService.ProjectSummary> projects) {
        for (DeploymentService.ProjectSummary each : projects) {
            console.line(
                    "Project '%s' in herd '%s': %s"
                            .formatted(each.name(), each.herd(), text(each.applies().getLast())));
        }
    }

    static String text(Project.Apply apply) {
        return "%s %d on %s%s (%d created, %d changed, %d removed)"
                .formatted(
                        apply.back() ? "rollback" : "apply",
                        apply.number(),
                        MINUTES.format(apply.at().atZone(ZoneOffset.UTC)),
                        apply.commit().isEmpty()
                                ? ""
                                : ", commit "
                                        + apply.commit()
                                                .replaceFirst("^([0-9a-f]{12})[0-9a-f]+", "$1"),
                        apply.created(),
                        apply.changed(),
                        apply.removed());
    }

    private void printProject(DeploymentDetail detail) {
        if (!detail.project().isEmpty()) {
            console.line("  project:   " + detail.project());
            detail.applies().reversed().stream()
                    .limit(APPLIES)
                    .forEach(it -> console.line("             " + text(it)));
        }
    }

    /** Prints all details of a deployment, including why it does not run. */
    public void print(DeploymentDetail detail) {
        printNext(detail);
        printFailures(detail);
        printWaits(detail);
        Deployed deployed = detail.deployed();
        Deployment deployment = deployed.deployment();
        Moments moments = deployed.moments();
        ZoneId zone = ZoneId.of(deployment.trigger().zone());
        String open = String.join(", ", detail.open());
        Instant waiting = moments.waiting();
        if (waiting != null && !moments.news().knownBacklog().reasons().containsKey("")) {
            console.line(
                    "The run scheduled for "
                            + text(waiting.atZone(zone))
                            + " is waiting until "
                            + (open.isEmpty()
                                    ? "the server processes it"
                                    : open + " has finished"));
        } else if (!open.isEmpty()) {
            console.line(
                    "Unfinished runs: " + open + "; 'runi why ID' explains why a run is waiting");
        }
        TriggerScreen.lines(deployed).forEach(console::line);
        for (Moments.Span missed : moments.missed()) {
            console.line("Missed runs to catch up: " + text(missed, zone));
        }
        console.line("");
        scenarios(deployment).forEach(it -> console.line("  scenario:  " + it));
        console.line("  herd:      " + deployment.herd());
        printProject(detail);
        console.line("  dag:       " + deployment.dagDigest());
        console.line("  workspace: " + deployment.workspace());
        printOverrides(deployment);
        Duration expires = deployment.rules().expires();
        console.line(
                "  rules:     late "
                        + deployment.rules().late().text()
                        + ", overlap "
                        + deployment.rules().overlap().text()
                        + (expires == null ? "" : ", expires after " + expires.toSeconds() + " s")
                        + (deployment.rules().partition() == Partition.NONE
                                ? ""
                                : ", one run per " + deployment.rules().partition().text())
                        + (deployment.rules().by().isEmpty()
                                ? ""
                                : ", complete by " + deployment.rules().by()));
        detail.backfills().forEach(new BackfillScreen(session)::print);
        for (Decided decided : moments.latest().reversed()) {
            String cause = decided.cause();
            console.line(
                    "  "
                            + text(decided.span(), zone)
                            + (cause.isEmpty() ? "" : ", " + cause)
                            + (decided.partition().isEmpty()
                                    ? ""
                                    : " (partition " + decided.partition() + ")")
                            + ": "
                            + outcome(decided));
        }
    }

    private static Stream<String> scenarios(Deployment of) {
        return of.workflow().isEmpty()
                ? Stream.of(of.scenario())
                : of.workflow().stream()
                        .map(it -> it.step().scenario() + ", " + it.step().describe());
    }

    private static String outcome(Decided decided) {
        String detail = decided.detail();
        return switch (decided.reason()) {
            case STARTED -> "run " + detail;
            case LATE -> "no run: no server was running";
            case OVERLAP ->
                    "no run: "
                            + (detail.isEmpty()
                                    ? "superseded by a later one"
                                    : detail + " had not finished");
            case EXPIRED -> "no run: it could not start in time";
            case PAUSED -> "no run: paused";
            case REFUSED -> "no run: " + detail;
        };
    }

    private static String text(Moments.Span span, ZoneId zone) {
        String first = text(span.first().atZone(zone));
        return span.first().equals(span.last())
                ? first
                : first + " to " + text(span.last().atZone(zone));
    }

    private static String text(ZonedDateTime time) {
        return (time.getSecond() == 0 ? MINUTES : SECONDS).format(time);
    }
}
