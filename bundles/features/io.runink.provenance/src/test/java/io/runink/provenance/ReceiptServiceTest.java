package io.runink.provenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Action;
import io.runink.api.access.Authorizer;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.service.provenance.ReceiptService;
import io.runink.service.provenance.ReceiptService.ReceiptQuery;
import io.runink.servicekit.testing.Samples;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReceiptServiceTest {

    private static final ReceiptQuery RUN = new ReceiptQuery("01run");

    @TempDir Path root;
    private ServiceBench bench;
    private ReceiptService receipts;

    @BeforeEach
    void recordRun() throws IOException {
        bench = new ServiceBench(root);
        receipts = bench.services.need(ReceiptService.class);
        Files.writeString(
                Files.createDirectories(bench.home.resolve("dags"))
                        .resolve("ab".repeat(32) + ".jar"),
                "a DAG");
        String folder = bench.directory.toString();
        RunOrigin origin =
                new RunOrigin(
                        "",
                        "",
                        "",
                        folder,
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(),
                        "");
        bench.runs.records.add(
                new RunRecord(
                        RUN.id(),
                        "demo",
                        "orders",
                        Samples.DIGEST,
                        List.of(),
                        Instant.EPOCH,
                        RunStatus.COMPLETED,
                        List.of(),
                        Samples.report("completed", folder, List.of()),
                        origin));
    }

    @Test
    void repeatingARunRequiresPermissionToStartRuns() {
        bench.services.add(
                Authorizer.class,
                this,
                () -> (request, _) -> new Verdict(request.what() == Action.RUN_READ, "", "a test"));

        assertThatThrownBy(() -> receipts.repeat(bench.caller().as(Principal.user("eve")), RUN))
                .hasMessageStartingWith("RNK-CLI-017");
        assertThat(bench.runs.requests).isEmpty();
    }

    @Test
    void aRepetitionThatFailsHasTheExitStatusOfAFailedRun() {
        bench.runs.status = "failed";
        bench.runs.problems = List.of(Samples.problem(ExitStatus.BAD_INPUT));

        assertThatThrownBy(() -> receipts.repeat(bench.caller(), RUN))
                .hasMessageStartingWith("RNK-TEST-001")
                .isInstanceOfSatisfying(
                        RuninkException.class,
                        it -> assertThat(it.exit()).isEqualTo(ExitStatus.RUN_FAILED));
    }
}
