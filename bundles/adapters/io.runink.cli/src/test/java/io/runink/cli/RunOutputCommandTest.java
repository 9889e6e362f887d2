package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.access.Action;
import io.runink.api.access.Authorizer;
import io.runink.api.access.Verdict;
import io.runink.api.barn.BarnCommand;
import io.runink.api.herd.Herd;
import io.runink.api.log.RunOutputs;
import io.runink.api.log.RunOutputs.OutputLine;
import io.runink.api.log.RunOutputs.Page;
import io.runink.api.run.RunStatus;
import io.runink.servicekit.testing.FakeRuns;
import io.runink.servicekit.testing.Samples;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunOutputCommandTest {

    @TempDir Path root;
    private CliFixture bench;
    private List<String> unreachable = List.of();

    @BeforeEach
    void aFailedRun() throws IOException {
        bench = new CliFixture(root);
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("demo")));
        fail();
        RunOutputs outputs =
                (_, _, after, _) ->
                        after.isEmpty() ? page("first \033[2J", 0, true) : page("last", 7, false);
        bench.services.add(RunOutputs.class, this, () -> outputs);
        Authorizer authorizer =
                (request, _) -> new Verdict(request.what() != Action.RUN_OUTPUT, "test", "a test");
        bench.services.add(Authorizer.class, this, () -> authorizer);
    }

    private void fail() {
        bench.runs.records.clear();
        bench.runs.records.add(
                FakeRuns.record(
                        "20260103-c",
                        RunStatus.FAILED,
                        Samples.report("failed", bench.directory.toString(), List.of())));
    }

    private Page page(String text, long omitted, boolean more) {
        return new Page(
                List.of(new OutputLine(Instant.EPOCH, "load", text, omitted)),
                "k",
                more,
                unreachable);
    }

    @Test
    void allPagesArePrintedAsPlainTextWithWhatWasOmitted() {
        assertThat(bench.run("runs", "logs", "20260103", "--follow").out())
                .isEqualTo(
                        """
                        1970-01-01T00:00:00Z load | first \\u001b[2J
                        1970-01-01T00:00:00Z load | ... 7 lines omitted ...
                        1970-01-01T00:00:00Z load | last
                        """);
    }

    @Test
    void followingWaitsForTheEndOfTheRun() {
        bench.runs.records.set(0, FakeRuns.record("20260103-c", RunStatus.RUNNING, null));
        RunOutputs outputs =
                (_, _, after, _) -> {
                    fail();
                    return page(after.isEmpty() ? "early" : "late", 0, false);
                };
        bench.services.add(RunOutputs.class, this, () -> outputs);

        assertThat(bench.run("runs", "logs", "20260103", "--follow").out())
                .containsSubsequence("early", "late");
    }

    @Test
    void aMissingNodeMakesTheResultIncomplete() {
        unreachable = List.of("n2");

        var result = bench.run("runs", "logs", "20260103");

        assertThat(result.status()).isOne();
        assertThat(result.err()).containsOnlyOnce("cannot be read from node 'n2'");
    }

    @Test
    void onlyCallersWithThePermissionSeeOutput() {
        var denied = bench.run("runs", "logs", "20260103", "--as", "alice");

        assertThat(denied.err()).contains("RNK-CLI-017", "run.output");
        assertThat(denied.out()).isEmpty();
        assertThat(bench.run("runs", "show", "20260103", "--as", "alice").out())
                .contains("scenario:")
                .doesNotContain("load | first");
    }
}
