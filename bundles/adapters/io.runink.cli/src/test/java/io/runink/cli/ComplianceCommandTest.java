package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Dag;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.LineageIndex;
import io.runink.service.compliance.ComplianceError;
import io.runink.service.provenance.Erasure;
import io.runink.service.provenance.ErasureLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the error cases; an acceptance test covers the successful ones. */
final class ComplianceCommandTest implements LineageIndex {

    @TempDir Path root;
    private CliFixture bench;

    @BeforeEach
    void start() throws IOException {
        bench = new CliFixture(root);
        bench.services.add(LineageIndex.class, this, () -> this);
    }

    @Override
    public List<DataFlow> flows(Predicate<String> herds, @Nullable Instant at) {
        return List.of();
    }

    @Override
    public List<DataFlow> planned(String herd, Dag dag, Map<String, String> uris) {
        return List.of();
    }

    private void refused(ComplianceError error, String... words) {
        CliFixture.Result result = bench.run(words);
        assertThat(result.err()).contains(error.code());
        assertThat(result.status()).isEqualTo(error.exit().code());
    }

    @Test
    void nobodyIsFoundWhereNoContractSaysHow() {
        refused(ComplianceError.NO_KEY, "compliance", "find", "C1");
        refused(ComplianceError.NO_KEY, "compliance", "erase", "C1", "--plan");
    }

    @Test
    void anErasureIsApprovedOnlyIfSomebodyAskedAndRejectedOnlyBeforeIt() {
        refused(ComplianceError.NO_ERASURE, "compliance", "approve", "e1");
        Erasure asked = Erasure.request("e1", "farm", "user:1", "user:2", List.of(), List.of());
        bench.services.need(ErasureLog.class).save(asked.approved("user:3"));
        refused(ComplianceError.ERASURE_BEGUN, "compliance", "reject", "e1");
    }

    @Test
    void whatNobodySignedIsNoEvidence() throws IOException {
        Files.writeString(bench.directory.resolve("a.json"), "{}");
        refused(
                ComplianceError.NO_EVIDENCE,
                "compliance",
                "verify",
                "a.json",
                "--key",
                "runink+00000000+AAAA");
    }
}
