package io.runink.servicekit.testing;

import io.runink.api.access.Principal;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunProgress;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunRequest;
import io.runink.api.run.RunStatus;
import io.runink.api.run.Runs;
import io.runink.api.run.WaitReason;
import io.runink.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finishes every run immediately with the configured result. */
public final class FakeRuns implements Runs {

    public final List<RunRequest> requests = new ArrayList<>();
    public final List<RunRecord> records = new ArrayList<>();
    public final List<RunRecord> past = new ArrayList<>();
    public final List<String> released = new ArrayList<>();
    public String status = "completed";

    /** Whether reports have row counts for the sources of the DAG, as those of real runs do. */
    public boolean countsSources;

    /** The content written to outputs in other locations, by node. */
    public Map<String, String> writes = Map.of();

    /** The rows, as JSON, that a command receives when it inspects a dataset. */
    public List<String> looked = List.of();

    /** Whether the current run receives those rows, for a command that inspects in two ways. */
    public BooleanSupplier receivesRows = () -> true;

    public List<Problem> problems = List.of();
    public @Nullable Problem refusal;
    public @Nullable RuntimeException defect;
    public @Nullable WaitReason reason;

    /** Executed by the thread that waits for a run. */
    public Runnable during = () -> {};

    @Override
    public RunReport run(RunRequest request, Consumer<RunProgress> progress) {
        requests.add(request);
        during.run();
        if (refusal != null) {
            throw new RuninkException(refusal);
        }
        if (defect != null) {
            throw defect;
        }
        progress.accept(new RunProgress(10, 9, 1, 50, 100));
        Path out = request.workspace().resolve("out");
        try {
            Files.createDirectories(out);
            Files.writeString(out.resolve("orders.json"), "{\"id\":\"1\"}\n".repeat(5));
            Files.writeString(out.resolve("bad.json"), "{\"line\":7}\n");
            StringBuilder rows = new StringBuilder();
            looked.forEach(it -> rows.append(Json.text(Map.of("row", it))).append('\n'));
            if (!looked.isEmpty()) {
                Files.writeString(
                        request.workspace().resolve("rows.json"),
                        receivesRows.getAsBoolean() ? rows : "");
            }
            for (Map.Entry<String, String> output : request.outputs().entrySet()) {
                String text = writes.get(output.getKey());
                if (text != null) {
                    Path file = Path.of(output.getValue().substring("json://".length()));
                    Files.writeString(file, text);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        RunReport report = Samples.report(status, request.workspace().toString(), problems);
        return countsSources ? withSources(report, request.archive().dag()) : report;
    }

    private static RunReport withSources(RunReport report, Dag dag) {
        List<RunReport.StepFigures> steps = new ArrayList<>(report.steps());
        dag.nodes(Node.Source.class)
                .forEach(it ->
                        steps.add(
                                new RunReport.StepFigures(
                                        it.name(), it.name(), 1, 1, "none", 1, 1, 0, 1, 0, 0, 0, 0,
                                        List.of(), null)));
        return new RunReport(
                report.run(),
                report.herd(),
                report.status(),
                report.dag(),
                report.isolation(),
                report.rows(),
                steps,
                report.outputs(),
                report.dlq(),
                report.millis(),
                report.problems());
    }

    @Override
    public String submit(RunRequest request, @Nullable Duration wait) {
        requests.add(request);
        return "01c";
    }

    @Override
    public Optional<WaitReason> why(String run) {
        return Optional.ofNullable(reason);
    }

    @Override
    public RunReport cancel(String run) {
        return released(run, RunStatus.CANCELLED);
    }

    @Override
    public Runs as(Principal who) {
        return this;
    }

    @Override
    public RunReport publish(String run) {
        return released(run, RunStatus.COMPLETED);
    }

    @Override
    public RunReport discard(String run) {
        return released(run, RunStatus.CANCELLED);
    }

    private RunReport released(String run, RunStatus to) {
        if (refusal != null) {
            throw new RuninkException(refusal);
        }
        released.add(to.text() + " " + run);
        return Samples.report(to.text(), "/work", List.of());
    }

    @Override
    public List<RunRecord> list() {
        return List.copyOf(records);
    }

    @Override
    public Optional<RunRecord> find(String id) {
        return records.stream().filter(run -> run.run().startsWith(id)).findFirst();
    }

    public static RunRecord record(String id, RunStatus status, @Nullable RunReport report) {
        return new RunRecord(
                id,
                "demo",
                "orders",
                Samples.DIGEST,
                List.of("io.runink.connector.file 1.0.0 cdcd"),
                Instant.parse("2026-01-02T03:04:05.678Z"),
                status,
                List.of(),
                report);
    }
}
