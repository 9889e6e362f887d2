package io.runink.cli.run;

import io.runink.api.command.KernelInfo;
import io.runink.api.run.RunReport;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Measures the stages of a command that runs a pipeline, from the start of its process, or from its
 * arrival at the server, to its report.
 */
final class RunProfile {

    private final List<RunReport.Stage> before = new ArrayList<>();
    private long since = System.nanoTime();

    /** Starts measuring. Create it at the start of the command. */
    RunProfile(KernelInfo kernel) {
        if (!kernel.stays()) {
            ProcessHandle.current()
                    .info()
                    .startInstant()
                    .map(it -> Duration.between(it, Instant.now()))
                    .ifPresent(it -> before.add(stage("start-up", it.toNanos())));
        }
    }

    /** Records that the pipeline has been opened or compiled. */
    void loaded() {
        long now = System.nanoTime();
        before.add(stage("read", now - since));
        since = now;
    }

    /** Returns all stages of a finished run. The remaining time is attributed to "report". */
    List<RunReport.Stage> stages(RunReport report) {
        List<RunReport.Stage> stages = new ArrayList<>(before);
        stages.addAll(report.stages());
        long now = System.nanoTime();
        long accounted = report.stages().stream().mapToLong(RunReport.Stage::micros).sum();
        stages.add(stage("report", now - since - TimeUnit.MICROSECONDS.toNanos(accounted)));
        before.clear();
        since = now;
        return stages;
    }

    private static RunReport.Stage stage(String name, long nanos) {
        return new RunReport.Stage(name, Math.max(0, TimeUnit.NANOSECONDS.toMicros(nanos)));
    }

    /** Prints the stages, with their share of the total, and the slowest rules. */
    static void print(List<RunReport.Stage> stages, RunReport report, Console console) {
        long all = stages.stream().mapToLong(RunReport.Stage::micros).sum();
        console.line("");
        Table table = new Table("STAGE", " TIME", " SHARE");
        for (RunReport.Stage stage : stages) {
            table.row(stage.name(), millis(stage.micros()), share(stage.micros(), all));
        }
        table.row("all", millis(all), share(all, all));
        table.print(console.out(), "  ");
        if (report.ruleTimes().isEmpty()) {
            return;
        }
        console.line("");
        Table rules = new Table("RULE", "AT", " TIME", " PER ROW");
        for (RunReport.RuleTime rule : report.ruleTimes()) {
            rules.row(
                    rule.rule(),
                    rule.node(),
                    millis(TimeUnit.NANOSECONDS.toMicros(rule.nanos())),
                    rule.nanos() / Math.max(1, rule.rows()) + " ns");
        }
        rules.print(console.out(), "  ");
    }

    private static String millis(long micros) {
        return BigDecimal.valueOf(micros, 3).setScale(1, RoundingMode.HALF_UP) + " ms";
    }

    private static String share(long micros, long all) {
        return all == 0 ? "-" : Math.round(100.0 * micros / all) + " %";
    }
}
