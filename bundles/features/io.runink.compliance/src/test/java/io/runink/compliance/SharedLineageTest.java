package io.runink.compliance;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.deploy.RunCause;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.compliance.pipeline.VisiblePipelines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SharedLineageTest {

    @Test
    void aCompactRunIsCoveredOnlyWhileTheLineageThatItSharesExists(@TempDir Path root)
            throws IOException {
        ComplianceFixture home = new ComplianceFixture(root);
        home.pipeline("csv://out.csv");
        home.run(ComplianceFixture.START, "", "out.csv");
        RunRecord run =
                home.record(
                        "Copy",
                        ComplianceFixture.START.plusSeconds(600),
                        "",
                        home.directory.resolve("out.csv"));
        RunOrigin compact =
                Objects.requireNonNull(run.origin())
                        .withAgain(
                                new TreeMap<>(
                                        Map.of(RunCause.LINEAGE, home.flows.getFirst().run())));
        home.runs.records.add(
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
                        compact));

        assertThat(VisiblePipelines.of(home.context(), home.lineage(), "").missing()).isEmpty();
        home.flows.clear();
        assertThat(VisiblePipelines.of(home.context(), home.lineage(), "").missing())
                .containsExactly("inn/Copy");
    }
}
