package io.runink.lineage;

import io.runink.api.dag.Dag;
import io.runink.api.dag.TaskNode;
import io.runink.api.error.RuninkException;
import io.runink.api.lineage.PipelineEvents;
import io.runink.api.lineage.RunEvents;
import io.runink.api.plugin.StepDescriptor;
import io.runink.api.run.RunReport;
import io.runink.api.task.TaskPart;
import io.runink.json.Json;
import io.runink.lineage.file.EventFiles;
import io.runink.servicekit.history.ReportedParts;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the lineage of runs and pipelines. It is idempotent: a run has one start and one end event
 * regardless of repeated calls, unless it restarts after a failure. A pipeline has one event per
 * change.
 */
final class LineageWriter implements RunEvents, PipelineEvents {

    private static final Pattern END = Pattern.compile("\"eventType\":\"(COMPLETE|FAIL|ABORT)\".*");

    private static final Pattern TIME = Pattern.compile("\"eventTime\":\"[^\"]*\"");

    private static final Logger LOG = LoggerFactory.getLogger(LineageWriter.class);

    private final Path folder;
    private final EventFiles files;
    private final String version;
    private final Function<String, Optional<StepDescriptor>> steps;
    private final InstantSource clock;

    /**
     * Creates a writer for a directory.
     *
     * @param version the Runink version
     * @param steps the lookup of plugin step descriptors by name
     */
    LineageWriter(
            Path folder,
            String version,
            Function<String, Optional<StepDescriptor>> steps,
            InstantSource clock) {
        this.folder = folder;
        this.files = new EventFiles(folder);
        this.version = version;
        this.steps = steps;
        this.clock = clock;
    }

    @Override
    public synchronized void recorded(String herd, Dag dag, Map<String, String> uris) {
        String file = EventFiles.ofPipeline(herd, dag.scenario());
        Map<String, Object> event = events("recorded", herd, dag, uris).recorded();
        if (!untimed(files.lastLine(file)).equals(untimed(Json.text(event)))) {
            files.append(file, List.of(event));
        }
    }

    private static String untimed(String event) {
        return TIME.matcher(event).replaceFirst("");
    }

    @Override
    public synchronized void started(String run, String herd, Dag dag, Map<String, String> uris) {
        String last = files.lastLine(run);
        // A node may be lost after it has published a failure, and before the Barn records it.
        if (last.isEmpty()
                || (isEndOfRun(last, run) && !last.contains("\"eventType\":\"COMPLETE\""))) {
            files.append(run, events(run, herd, dag, uris).started());
        }
    }

    @Override
    public synchronized void held(Dag dag, Map<String, String> uris, RunReport report) {
        files.append(report.run(), events(report.run(), report.herd(), dag, uris).held(report));
    }

    @Override
    public synchronized void ended(Dag dag, Map<String, String> uris, RunReport report) {
        String last = files.lastLine(report.run());
        if (last.isEmpty()) {
            // The start was never reported, and an end event is meaningless without one.
            started(report.run(), report.herd(), dag, uris);
        } else if (isEndOfRun(last, report.run())) {
            return;
        }
        files.append(
                report.run(),
                events(report.run(), report.herd(), dag, uris)
                        .ended(report, parts(dag, report.run())));
    }

    private List<TaskPart> parts(Dag dag, String run) {
        try {
            return TaskNode.of(dag).isEmpty() ? List.of() : ReportedParts.in(folder, run);
        } catch (RuninkException e) {
            LOG.error("the lineage of run '{}' lacks its parts: {}", run, e.getMessage());
            return List.of();
        }
    }

    private static boolean isEndOfRun(String line, String run) {
        return END.matcher(line).find()
                && line.contains("\"runId\":\"" + RunEventsBuilder.id(run) + "\"}");
    }

    private RunEventsBuilder events(String run, String herd, Dag dag, Map<String, String> uris) {
        return new RunEventsBuilder(version, run, herd, dag, uris, steps, clock.instant());
    }
}
