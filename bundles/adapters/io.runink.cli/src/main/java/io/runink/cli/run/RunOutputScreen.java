package io.runink.cli.run;

import io.runink.api.error.ExitStatus;
import io.runink.api.error.RuninkException;
import io.runink.api.log.RunOutputs.OutputLine;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.cli.command.Session;
import io.runink.cli.console.Console;
import io.runink.service.ServiceError;
import io.runink.service.run.RunService;
import io.runink.service.run.RunService.RunId;
import io.runink.service.run.RunService.RunOutputPage;
import io.runink.service.run.RunService.RunOutputQuery;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Prints what the programs and steps of a run have printed. */
record RunOutputScreen(Session session) {

    private static final Duration POLL = Duration.ofMillis(500);

    /** Prints all pages, or one as JSON, and returns the exit status. */
    int print(RunOutputQuery query, boolean follow) {
        Console console = session.console();
        if (follow && console.json()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "'--follow' cannot be combined with '--json'",
                    "pass the 'next' of each response to '--after' until 'finished' is true");
        }
        RunService runs = session.need(RunService.class);
        RunOutputPage page = runs.output(session.caller(), query);
        if (console.json()) {
            console.answer(page, () -> {});
            return page.unreachable().isEmpty() ? 0 : ExitStatus.FINDINGS.code();
        }
        List<String> missing = List.of();
        while (true) {
            page.lines().forEach(it -> print(console.out(), it));
            if (!page.unreachable().equals(missing)) {
                missing = page.unreachable();
                missing.forEach(it -> console.err().println(incomplete(it)));
            }
            if (!page.more() && (!follow || page.finished() || !paused())) {
                break;
            }
            RunOutputQuery next = new RunOutputQuery(page.run(), query.step(), page.next(), 0);
            page = runs.output(session.caller(), next);
        }
        if (page.next().isEmpty() && missing.isEmpty()) {
            String step = query.step().isEmpty() ? "" : "step '" + query.step() + "' of ";
            console.err().println("No output is stored for " + step + "run " + page.run() + ".");
        }
        return missing.isEmpty() ? 0 : ExitStatus.FINDINGS.code();
    }

    private static String incomplete(String node) {
        return "The output may be incomplete: it cannot be read from node '" + node + "'.";
    }

    private static boolean paused() {
        try {
            Thread.sleep(POLL);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Prints the last lines of a run if it has failed, and the caller may see them. */
    void printLast(RunReport report, PrintWriter to) {
        if (session.console().json() || !report.status().equals(RunStatus.FAILED.text())) {
            return;
        }
        try {
            List<OutputLine> lines =
                    session.need(RunService.class)
                            .lastOutput(session.caller(), new RunId(report.run()))
                            .lines();
            if (!lines.isEmpty()) {
                to.println("\nLast output (see 'runi runs logs " + report.run() + "'):");
                lines.forEach(it -> to.println("  " + it.step() + " | " + it.text()));
            }
        } catch (RuninkException e) {
            // The run's own error and exit status matter more; 'runi runs logs' reports this one.
        }
    }

    private static void print(PrintWriter to, OutputLine line) {
        String prefix = line.at().truncatedTo(ChronoUnit.SECONDS) + " " + line.step() + " | ";
        if (line.omitted() > 0) {
            to.println(prefix + "... " + line.omitted() + " lines omitted ...");
        }
        to.println(prefix + line.text());
    }
}
