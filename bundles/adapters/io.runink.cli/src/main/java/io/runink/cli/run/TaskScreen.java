package io.runink.cli.run;

import io.runink.api.error.RuninkException;
import io.runink.api.run.RunReport;
import io.runink.cli.command.Session;
import io.runink.cli.console.Console;
import io.runink.cli.console.NumberFormatter;
import io.runink.cli.console.Table;
import io.runink.service.run.RunDetail;
import io.runink.service.run.RunPart;
import io.runink.service.run.RunService;
import io.runink.service.run.RunService.RunArtifact;
import io.runink.service.run.RunService.RunArtifactList;
import io.runink.service.run.RunService.RunArtifactQuery;
import io.runink.service.run.RunService.RunId;
import io.runink.service.run.RunService.RunLookup;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Prints the parts and artifacts of a run's task. */
record TaskScreen(Session session) {

    /** About one screen. */
    private static final int ROWS_MAX = 40;

    void printParts(RunDetail run) {
        if (!printSummary(run)) {
            return;
        }
        Console console = session.console();
        NumberFormatter numbers = console.numbers();
        List<RunPart> parts = RunPart.failuresFirst(run.parts(), run.run());
        Table table = new Table("STATUS", "KIND", " ROWS", " TIME", "PART");
        for (RunPart it : parts.stream().limit(ROWS_MAX).toList()) {
            table.row(
                    it.status() + (it.reusedBy(run.run()) ? " (reused)" : ""),
                    it.kind(),
                    it.rows() == null ? "-" : numbers.count(it.rows()),
                    it.millis() == 0 ? "-" : numbers.millis(it.millis()),
                    it.name());
        }
        table.print(console.out(), "  ");
        if (parts.size() > ROWS_MAX) {
            String more = numbers.count(parts.size() - ROWS_MAX);
            console.line("  and " + more + " more; use --json to list all");
        }
    }

    void printEnd(RunReport report) {
        RunDetail run = find(report.run());
        new RunScreen(session.console(), session.folders()).print(report, run);
        boolean _ = printSummary(run);
    }

    @Nullable RunDetail find(String run) {
        try {
            return runs().show(session.caller(), new RunLookup(run, null));
        } catch (RuninkException e) {
            // The run's own exit status matters more; 'runi runs show' reports this error.
            return null;
        }
    }

    /** Prints the number of parts by status, and returns whether there are any. */
    boolean printSummary(@Nullable RunDetail run) {
        if (run == null || run.parts().isEmpty()) {
            return false;
        }
        Console console = session.console();
        NumberFormatter numbers = console.numbers();
        Map<String, Long> counts = new LinkedHashMap<>();
        RunPart.failuresFirst(run.parts(), run.run())
                .forEach(it -> counts.merge(it.status(), 1L, Long::sum));
        StringJoiner text = new StringJoiner(", ");
        counts.forEach((status, count) -> text.add(numbers.count(count) + " " + status));
        long reused = run.parts().stream().filter(it -> it.reusedBy(run.run())).count();
        String end =
                reused == 0 ? "." : "; " + numbers.count(reused) + " reused from earlier attempts.";
        console.line("");
        console.line(numbers.count(run.parts().size(), "part") + ": " + text + end);
        return true;
    }

    /** Prints an artifact or, without a name, the names of all. */
    void printArtifacts(String run, @Nullable String name) {
        Console console = session.console();
        if (name != null) {
            RunArtifact found = runs().artifact(session.caller(), new RunArtifactQuery(run, name));
            console.answer(found, () -> console.out().print(found.text()));
            return;
        }
        RunArtifactList list = runs().artifacts(session.caller(), new RunId(run));
        console.answer(list, () -> list.artifacts().forEach(console::line));
        if (list.artifacts().isEmpty() && !console.json()) {
            console.err().println("No artifacts are stored for run " + list.run() + ".");
        }
    }

    private RunService runs() {
        return session.need(RunService.class);
    }
}
