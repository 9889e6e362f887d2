package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.testing.Samples;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CatalogCommandsTest {

    @TempDir Path root;

    @Test
    void showsAPipelineAndItsDatasets() throws IOException {
        CliFixture bench = new CliFixture(root);
        assertThat(bench.run("pipelines", "list").out()).isEqualTo("No pipelines.\n");
        // In a cluster with older nodes, the records follow from the history.
        bench.barn.node = "n1";
        new DagStore(bench.home).put(Samples.compiled("demo"));
        RunReport report = Samples.report("completed", bench.directory.toString(), List.of());
        bench.runs.records.add(
                new RunRecord(
                        "r1",
                        "demo",
                        "orders",
                        Samples.DIGEST,
                        List.of(),
                        Instant.EPOCH,
                        RunStatus.COMPLETED,
                        List.of(),
                        report));

        assertThat(bench.run("pipelines", "list").out())
                .containsPattern("demo +orders +1 +0 +r1 +completed");
        assertThat(bench.run("pipelines", "show", "orders").out())
                .contains("golden/orders.json", "1 completed, 0 failed")
                .containsPattern("r1 +completed");
        assertThat(bench.run("pipelines", "show", "orders", "--json").json())
                .containsOnlyKeys(
                        "herd",
                        "name",
                        "dag",
                        "deployments",
                        "counts",
                        "runs",
                        "lastCompleted",
                        "inputs",
                        "outputs");
        assertThat(bench.run("datasets", "list", "--herd", "demo").out())
                .containsPattern("out/orders.json +order +orders +-");
        assertThat(bench.run("datasets", "show", "out/orders.json").out())
                .containsPattern("write +orders +orders +r1");
        assertThat(bench.run("datasets", "list", "--herd", "shop").out())
                .isEqualTo("No datasets.\n");
    }
}
