package io.runink.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.agent.slice.ScriptedSlice.Script;
import io.runink.api.run.RunReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScratchTest {

    @TempDir private Path folder;
    private final List<Path> directories = new CopyOnWriteArrayList<>();

    private RunReport run(Script script, int bytes) throws Exception {
        try (AgentFixture bench = new AgentFixture(folder)) {
            bench.use("io.runink.step.sql");
            bench.atClaim =
                    spec -> {
                        Path directory = Objects.requireNonNull(spec.scratch());
                        directories.add(directory);
                        try {
                            Files.write(directory.resolve("rows"), new byte[bytes]);
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    };
            RunReport report =
                    bench.run(
                            bench.assignment(
                                    new AgentFixture.Cast(script, 1 << 20, null),
                                    new AgentFixture.Cast(script, 1 << 20, null)));
            assertThat(bench.left()).isTrue();
            assertThat(directories).isNotEmpty().noneMatch(Files::exists);
            return report;
        }
    }

    @Test
    void aCompletedRunLeavesNoDirectory() throws Exception {
        assertThat(run(Script.WORK, 1000).status()).isEqualTo("completed");
    }

    @Test
    void aSliceThatExceedsItsScratchSpaceIsTerminated() throws Exception {
        assertThat(run(Script.HANG, 2 << 20).problems().getFirst().code())
                .isEqualTo("RNK-AGENT-060");
    }
}
