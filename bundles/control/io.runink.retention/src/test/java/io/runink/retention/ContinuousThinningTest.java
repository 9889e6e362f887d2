package io.runink.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnImage;
import io.runink.api.deploy.RunCause;
import io.runink.api.node.HomeReplica;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.retention.catalog.IndexedCatalog;
import io.runink.service.run.RunFilter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ContinuousThinningTest {
    private static final Instant START = Instant.parse("2026-11-29T00:00:00Z");

    @TempDir Path home;

    @Test
    void compactRunsAboveTheShareAreRemovedUnlessTheirRejectedRowsRemain() throws IOException {
        List<RunRecord> runs = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            RunRecord run =
                    TestRuns.run(i, START.plusSeconds(i), "mirror", "", RunStatus.COMPLETED);
            SortedMap<String, String> entries =
                    new RunCause(RunCause.Kind.CONTINUOUS, "").addedTo(Map.of());
            entries.put(RunCause.LINEAGE, i == 0 ? "" : runs.getFirst().run());
            runs.add(
                    new RunRecord(
                            run.run(),
                            run.herd(),
                            run.scenario(),
                            run.dagDigest(),
                            run.lock(),
                            run.started(),
                            run.status(),
                            run.publications(),
                            run.report(),
                            Objects.requireNonNull(run.origin()).withAgain(entries),
                            run.span()));
        }
        runs.add(TestRuns.run(2_000, START, "daily", "", RunStatus.COMPLETED));
        new RunFiles(home.resolve("history")).record(runs);
        Files.createFile(
                Files.createDirectory(home.resolve("quarantine"))
                        .resolve(runs.get(7).run() + ".jsonl"));
        IndexedCatalog catalog = TestRuns.catalog(home);
        ContinuousThinning thinning =
                new ContinuousThinning(
                        catalog,
                        new HistoryThinning(new HomeFiles(home), catalog, HomeReplica.NONE),
                        BarnImage.EMPTY);
        Set<String> files = Set.of("20261129.jsonl");
        Instant tomorrow = START.plus(Duration.ofDays(1));

        assertThat(thinning.apply(new RetentionLimits(0, 100), files, tomorrow)).isFalse();
        assertThat(thinning.apply(new RetentionLimits(0, 1), files, START)).isFalse();
        assertThat(thinning.apply(new RetentionLimits(0, 1), files, tomorrow)).isTrue();

        assertThat(catalog.snapshot(List.of()).select(RunFilter.ALL))
                .containsExactlyInAnyOrder(
                        runs.get(0), runs.get(7), runs.get(1_999), runs.get(2_000));
    }
}
