package io.runink.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.agent.error.AgentError;
import io.runink.agent.slice.ScriptedSlice.Script;
import io.runink.api.barn.BarnCommand;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.log.ServerLog;
import io.runink.api.node.HomeReplica;
import io.runink.api.run.RunReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of a run reach the replica before the Barn records what depends on them. */
final class RunReplicationTest {

    private AgentFixture bench;

    /** Each file that an attempt has published, after the status of its run at that time. */
    private final List<String> published = new CopyOnWriteArrayList<>();

    private final Queue<RuninkException> failures = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Path> deleted = new CompletableFuture<>();

    private final class Replica implements HomeReplica {
        @Override
        public boolean active() {
            return true;
        }

        @Override
        public void publish(Collection<Path> paths, String run, long token) {
            RuninkException failure = failures.poll();
            if (failure != null) {
                throw failure;
            }
            String status = bench.barn.run(run).status().text();
            paths.stream()
                    .filter(Files::exists)
                    .forEach(it -> published.add(status + " " + bench.at("home").relativize(it)));
        }

        @Override
        public void publish(Collection<Path> paths) {
            paths.stream()
                    .filter(it -> it.endsWith("rows/r1.rows") && Files.notExists(it))
                    .forEach(deleted::complete);
        }
    }

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        bench = new AgentFixture(folder, 0, new Replica());
    }

    @AfterEach
    void close() {
        bench.close();
    }

    private RunReport run(Script sink) throws Exception {
        return bench.run(bench.assignment(Script.WORK, sink));
    }

    @Test
    void rowsPrecedeTheCommitAndLogsPrecedeTheEnd() throws Exception {
        Path log = Files.createDirectories(bench.at("home/logs")).resolve("runink.jsonl");
        Files.writeString(log, "{\"run\":\"r0\"}\n");
        String entry = "{\"message\":\"m\",\"run\":\"r1\"}";
        bench.barn.beforeCommit = () -> append(log, entry + "\n{\"run\":\"r2\"}\n");
        failures.add(AgentError.DEFECT.exception("a node did not respond", "try again"));

        assertThat(run(Script.WORK).status()).isEqualTo("completed");

        assertThat(published.getFirst()).isEqualTo("running rows/r1.rows");
        assertThat(published.getLast()).startsWith("committing logs/runs/r1/server.");
        ServerLog entries = new ServerLog(bench.at("home"));
        assertThat(entries.copied("r1")).containsExactly(entry);
        assertThat(entries.lastNode("r1")).contains("local");
    }

    private static void append(Path file, String text) {
        try {
            Files.writeString(file, text, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aRunWhoseRowsAreRejectedByTheReplicaDoesNotCommit() throws Exception {
        failures.add(
                new RuninkException(
                        new Problem(
                                "RNK-BARN-008",
                                ErrorType.USER,
                                ExitStatus.REFUSED,
                                null,
                                "superseded",
                                "stop")));

        assertThat(run(Script.WORK).status()).isEqualTo("failed");

        assertThat(bench.at("new/out.json")).doesNotExist();
        assertThat(deleted.get(20, TimeUnit.SECONDS)).isNotNull();
        assertThat(bench.at("home/rows/r1.rows")).doesNotExist();
    }

    @Test
    void theRowsOfAHeldRunArePublishedUntilItIsDiscarded() throws Exception {
        assertThat(run(Script.HOLD).status()).isEqualTo("held");
        assertThat(published).contains("running rows/r1.rows");
        assertThat(bench.left()).isTrue();

        assertThat(bench.after(new BarnCommand.ReleaseRun("r1", false)).status())
                .isEqualTo("cancelled");

        assertThat(deleted.get(20, TimeUnit.SECONDS)).isNotNull();
        assertThat(bench.at("home/rows/r1.rows")).doesNotExist();
    }
}
