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
import java.util.Map;
import java.util.TreeMap;

/** Creates run records and catalogs. */
final class TestRuns {
    private TestRuns() {}

    static IndexedCatalog catalog(Path home) {
        return new IndexedCatalog(new KernelInfo(home, home, true, Instant.EPOCH, "1"));
    }

    /** Returns a run of the one scenario that all tenants deploy with their own parameter. */
    static RunRecord ofTenant(int number, Instant started, String deployment, String tenant) {
        RunRecord run = run(number, started, deployment, "", RunStatus.COMPLETED);
        RunOrigin origin =
                new RunOrigin(
                        deployment,
                        "",
                        "",
                        "/alice",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(),
                        "",
                        null,
                        "",
                        new TreeMap<>(),
                        new TreeMap<>(Map.of("tenant", tenant)));
        return new RunRecord(
                run.run(),
                run.herd(),
                "Tenants",
                run.dagDigest(),
                List.of(),
                started,
                run.status(),
                List.of(),
                run.report(),
                origin,
                run.span());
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
