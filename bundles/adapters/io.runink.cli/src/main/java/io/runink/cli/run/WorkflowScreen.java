package io.runink.cli.run;

import io.runink.api.parameter.Parameters;
import io.runink.api.run.RunStatus;
import io.runink.cli.command.Session;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.service.workflow.WorkflowDetail;
import io.runink.service.workflow.WorkflowDetail.WorkflowScenario;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Renders workflows as text. */
record WorkflowScreen(Session session) {
    /** The number of rows of {@code @each} that are printed; {@code --json} has all. */
    private static final int ROWS_MAX = 20;

    void printList(List<WorkflowDetail> all) {
        if (all.isEmpty()) {
            session.console().line("No workflows yet. Start one with 'runi run --scenario FILE'.");
            return;
        }
        Table table = new Table("WORKFLOW", "NAME", "HERD", "STATUS", "STARTED", "SCENARIOS");
        all.forEach(it ->
                table.row(
                        it.id(),
                        it.name(),
                        it.herd(),
                        it.status(),
                        it.started().truncatedTo(ChronoUnit.SECONDS).toString(),
                        counts(it)));
        table.print(session.console().out(), "");
    }

    private static String counts(WorkflowDetail workflow) {
        return workflow.counts().entrySet().stream()
                .map(it -> it.getValue() + " " + it.getKey())
                .collect(Collectors.joining(", "));
    }

    void answer(WorkflowDetail workflow) {
        session.console().answer(workflow, () -> print(workflow));
    }

    void print(WorkflowDetail workflow) {
        Console console = session.console();
        Instant ended = workflow.ended();
        console.line(
                "Workflow %s of '%s'%s %s%s%s."
                        .formatted(
                                workflow.id(),
                                workflow.name(),
                                workflow.partition().isEmpty()
                                        ? ""
                                        : " for " + workflow.partition(),
                                ended == null ? "is " + workflow.status() : workflow.status(),
                                ended == null
                                        ? ""
                                        : " after "
                                                + console.numbers()
                                                        .millis(
                                                                Duration.between(
                                                                                workflow.started(),
                                                                                ended)
                                                                        .toMillis()),
                                workflow.attempt() == 1 ? "" : ", attempt " + workflow.attempt()));
        Table table = new Table("SCENARIO", "STATE", "RUN", "REASON");
        boolean few =
                workflow.scenarios().stream().filter(it -> it.row() != null).count() <= ROWS_MAX;
        int rows = 0;
        int omitted = 0;
        for (WorkflowScenario it : workflow.scenarios()) {
            if (it.row() == null
                    || few
                    || (!Set.of("completed", "waiting").contains(it.state())
                            && rows++ < ROWS_MAX)) {
                table.row(
                        it.row() == null ? it.scenario() : "  " + Parameters.describe(it.values()),
                        it.state(),
                        Objects.requireNonNullElse(it.run(), "-"),
                        it.reason());
            } else {
                omitted++;
            }
        }
        table.print(console.out(), "  ");
        if (omitted > 0) {
            console.line("  and " + omitted + " more rows of @each; use --json to list all");
        }
        String retry =
                "'runi workflows retry " + workflow.id() + session.environmentOption() + "'.";
        if (ended == null && !workflow.server()) {
            console.line("No server is running here. Start one, or continue with " + retry);
        } else if (ended != null && !workflow.status().equals(RunStatus.COMPLETED.text())) {
            console.line("To repeat the scenarios that did not complete, run " + retry);
        }
    }
}
