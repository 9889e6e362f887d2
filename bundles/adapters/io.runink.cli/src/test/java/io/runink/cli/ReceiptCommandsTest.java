package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.service.ServiceError;
import io.runink.service.provenance.ReceiptError;
import io.runink.servicekit.testing.FakePlugins;
import io.runink.servicekit.testing.Samples;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReceiptCommandsTest {

    private static final RunOrigin ORIGIN =
            new RunOrigin(
                    "",
                    "",
                    "",
                    "/work",
                    new TreeMap<>(),
                    new TreeMap<>(),
                    null,
                    new TreeMap<>(),
                    "");

    @TempDir Path root;
    private CliFixture bench;

    @BeforeEach
    void start() throws IOException {
        bench = new CliFixture(root);
    }

    private void ran(RunStatus status, List<String> lock, @Nullable RunOrigin origin) {
        bench.runs.records.add(
                new RunRecord(
                        "01run",
                        "demo",
                        "orders",
                        Samples.DIGEST,
                        lock,
                        Instant.EPOCH,
                        status,
                        List.of(),
                        Samples.report(status.text(), "/work", List.of()),
                        origin));
    }

    private void refused(ReceiptError error, String... command) {
        CliFixture.Result result = bench.run(command);
        assertThat(result.err()).contains(error.code());
        assertThat(result.status()).isEqualTo(error.exit().code());
        assertThat(bench.runs.requests).isEmpty();
    }

    @Test
    void aRunThatFailedHasNoReceipt() {
        ran(RunStatus.FAILED, List.of(), ORIGIN);
        refused(ReceiptError.NOT_COMPLETED, "runs", "receipt", "01run");
        refused(ReceiptError.NOT_COMPLETED, "runs", "repeat", "01run");
    }

    @Test
    void aRunWithoutARecordedRequestIsNotRepeated() {
        ran(RunStatus.COMPLETED, List.of(), null);
        refused(ReceiptError.NOT_REPEATABLE, "runs", "repeat", "01run");
    }

    @Test
    void aRunIsNotRepeatedWithAnotherBuild() {
        ran(
                RunStatus.COMPLETED,
                List.of("io.runink.connector.file 0.9.0 " + "12".repeat(32)),
                ORIGIN);
        refused(ReceiptError.BUILD_GONE, "runs", "repeat", "01run");
    }

    @Test
    void aBuiltInPluginThatAnUpgradeReplacedIsOnlyAWarning() {
        bench.plugins.others.add(FakePlugins.STORE.builtIn(true));
        ran(
                RunStatus.COMPLETED,
                List.of("io.runink.connector.store 0.9.0 " + "12".repeat(32)),
                ORIGIN);

        // The repetition proceeds to the next requirement, the DAG, which this home lacks.
        assertThat(bench.run("runs", "repeat", "01run").err())
                .contains("is repeated with the built-in", ServiceError.DAG_UNKNOWN.code());
    }
}
