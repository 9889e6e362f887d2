package io.runink.lineage;

import io.runink.api.dag.Dag;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Calls the lineage writer, which is not public, with a clock in the past. */
public final class PastLineage {
    private PastLineage() {}

    public static void write(Path home, RunRecord run, Dag dag) {
        RunReport report = Objects.requireNonNull(run.report());
        Map<String, String> uris = new HashMap<>();
        report.inputs().forEach(it -> uris.put(it.name(), csv(it.uri())));
        report.outputs().forEach(it -> uris.put(it.name(), csv(it.uri())));
        Instant end = run.started().plusMillis(report.millis());
        Path folder = home.resolve("lineage");
        new LineageWriter(folder, "1.0.0", _ -> Optional.empty(), () -> end)
                .ended(dag, uris, report);
        folder.resolve(run.run() + ".jsonl").toFile().setLastModified(end.toEpochMilli());
    }

    private static String csv(String uri) {
        return uri.replaceFirst("^file:/+", "csv:///");
    }
}
