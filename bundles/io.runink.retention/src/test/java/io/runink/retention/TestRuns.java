package io.runink.retention;

import io.runink.api.command.KernelInfo;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.retention.catalog.HistoryFiles;
import io.runink.retention.catalog.IndexedCatalog;
import io.runink.servicekit.testing.Samples;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;

/** Creates run records and catalogs. */
final class TestRuns {
    private TestRuns() {}

    static IndexedCatalog catalog(Path home) {
        return new IndexedCatalog(new KernelInfo(home, home, true, Instant.EPOCH, "1"));
    }

    static RunRecord run(
            int number, Instant started, String deployment, String partition, RunStatus status) {
        String id = HistoryFiles.DAY.format(started) + "-%06d".formatted(number);
        RunOrigin origin =
                new RunOrigin(
                        deployment,
                        partition,
                        "",
                        "/alice",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(),
                        "",
                        null);
        return new RunRecord(
                id,
                "farm",
                "Aufträge " + deployment,
                "sha256:d",
                List.of(),
                started,
                status,
                List.of(),
                Samples.report(
                        status.text(), "/work/" + deployment.replace("-copy", ""), List.of()),
                origin,
                new RunRecord.Span(started, started.plusSeconds(1)));
    }
}
