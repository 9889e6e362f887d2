package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays the rows of an appending branch, and then those of a branch that is rebuilt. */
final class ReplayBranchesIT {

    private static final String CONTRACTS =
            """
            import io.runink.api.*;
            @Contract(id = "any", version = "1.0.0")
            record Any(long id, long amount) {}
            @Contract(id = "positive", version = "1.0.0")
            record Positive(long id, @GreaterThan("0") long amount) {}
            """;

    private static final String SCENARIO =
            """
            @contract("Contracts.java")
            Feature: branches

            Scenario: branches
              @source("csv://sales.csv", contract="Any", name="sales")
              @step("select", ["id", "amount"], contract="Positive", name="valid", from="sales")
              @sink("csv://out/log/", mode="append", name="log", from="valid")
              THIRD_SINK
              @source("csv://stock.csv", contract="Positive", name="stock")
              @sink("csv://out/stock.csv", name="latest", from="stock")
              @dlq("json://rejected/", mode="append")
            """;

    @TempDir Path folder;

    @Test
    void aRebuildDoesNotReadASourceWhoseOutputsItLeavesUnchanged() throws IOException {
        OperatedHerd herd = replayBothBranches("");

        assertThat(herd.rejecting()).isEmpty();
        assertThat(herd.states()).isNotEmpty().doesNotContainValue("incomplete");
    }

    @Test
    void aReplayThatWouldWriteNothingIsRefused() throws IOException {
        OperatedHerd herd =
                replayBothBranches("@sink(\"csv://out/sales.csv\", name=\"copy\", from=\"sales\")");
        String rebuild = herd.rejecting().getFirst();

        Runi.Result refused = herd.run("quarantine", "replay", rebuild, "--set", "amount = 1");

        assertThat(refused.exit()).isNotZero();
        assertThat(refused.err()).contains("RNK-QUARANTINE-010", "quarantine discard " + rebuild);
        herd.run("quarantine", "discard", rebuild, "--reason", "replayed").exits(0);
        assertThat(herd.rejecting()).isEmpty();
    }

    private OperatedHerd replayBothBranches(String thirdSink) throws IOException {
        TestHerd created = TestHerd.in(folder).inThreads().apply();
        Runi runi = created.runi();
        OperatedHerd herd = new OperatedHerd(runi, created.name());
        runi.write("Contracts.java", CONTRACTS);
        runi.write("branches.dsl", SCENARIO.replace("THIRD_SINK", thirdSink));
        runi.write("sales.csv", "id,amount\n1,5\n2,-6\n");
        runi.write("stock.csv", "id,amount\n3,7\n4,-8\n");
        String run = created.complete("branches.dsl").path("run").asText();

        for (String source : List.of("sales", "stock")) {
            String row =
                    OperatedHerd.items(herd.json("quarantine", "show", run).path("rows"))
                            .filter(it -> it.path("source").asText().equals(source))
                            .map(it -> it.path("row").asText())
                            .findFirst()
                            .orElseThrow();
            herd.run("quarantine", "replay", run, "--rows", row, "--set", "amount = -amount")
                    .exits(0);
        }
        assertThat(Files.readAllLines(runi.folder().resolve("out/stock.csv")))
                .containsExactly("id,amount", "3,7", "4,8");
        return herd;
    }
}
