package io.runink.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.agent.slice.ScriptedSlice.Script;
import io.runink.api.barn.BarnCommand;
import io.runink.api.error.Problem;
import io.runink.api.herd.Herd;
import io.runink.api.node.SharedDirectories;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import io.runink.api.run.RunReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DetachedQueueTest {

    @TempDir Path folder;

    private AgentFixture bench;

    @BeforeEach
    void start() throws IOException {
        bench = new AgentFixture(folder);
        bench.agentAtWork().start();
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("h")));
    }

    @AfterEach
    void stop() {
        bench.close();
    }

    private RunReport run(Script sink, String storage) throws Exception {
        RunReport report = bench.after(queue(bench.assignment(Script.WORK, sink), storage));
        assertThat(bench.left()).isTrue();
        return report;
    }

    /** Queues a run, and returns the command that places it. */
    private BarnCommand queue(Assignment plain, String storage) {
        SortedMap<String, String> uris = new TreeMap<>(plain.uris());
        uris.put("dlq", "json://" + bench.at("workspace/dlq.json"));
        Instant now = Instant.now();
        bench.barn.submit(
                new BarnCommand.EnqueueRun(
                        new BarnCommand.OpenRun("r1", "h", "s", "sha256:00", List.of(), now),
                        new QueuedRun(plain.resolved(uris, plain.workspace()), now, null)
                                .reaching(
                                        new Reach(
                                                new TreeSet<>(),
                                                false,
                                                0,
                                                new TreeSet<>(),
                                                storage))));
        return new BarnCommand.PlaceRun("r1", new AgentCapacity("local", 1L << 40, 1_000_000));
    }

    private String markedWorkspace() throws IOException {
        Path workspace = Files.createDirectory(bench.at("workspace")).toRealPath();
        return SharedDirectories.storage(workspace.resolve("any"), workspace, "local");
    }

    @Test
    void aNodeThatSeesTheDirectoryWritesTheQueue() throws Exception {
        RunReport report = run(Script.WORK, markedWorkspace());

        assertThat(report.warnings()).isEmpty();
        assertThat(bench.at("workspace/dlq.json")).exists();
    }

    @Test
    void anotherNodeCompletesTheRunWithoutCreatingTheDirectory() throws Exception {
        RunReport report = run(Script.WORK, "4f6a " + bench.at("workspace"));

        assertThat(report.status()).isEqualTo("completed");
        assertThat(report.warnings()).extracting(Problem::code).containsExactly("RNK-AGENT-103");
        assertThat(bench.files("new")).containsExactly("out.json");
        assertThat(bench.at("workspace")).doesNotExist();
        assertThat(bench.files("home/run/spill")).isEmpty();
    }

    @Test
    void aRunThatMovedAfterItsCommitKeepsItsPreparedRows() throws Exception {
        Assignment files = bench.assignment(Script.WORK, Script.WORK);
        SortedMap<String, String> uris = new TreeMap<>(files.uris());
        uris.put("sink", "store://db.example.org:5000/shop/orders");
        Assignment movable = files.resolved(uris, files.workspace()).movable();
        CountDownLatch committing = new CountDownLatch(1);
        bench.barn.beforeCommit = committing::countDown;
        bench.barn.moveAtCommit = true;

        long token = bench.barn.submit(queue(movable, "4f6a " + bench.at("workspace")));

        assertThat(committing.await(30, TimeUnit.SECONDS)).isTrue();
        assertThat(bench.left()).isTrue();
        assertThat(bench.store.prepared).containsExactly("r1-a" + token + "-sink");
    }

    @Test
    void aHeldRunIsPublishedWhereItsStagedQueueIsMissing() throws Exception {
        run(Script.HOLD, markedWorkspace());
        Files.move(bench.at("workspace"), bench.at("lost"));

        assertThat(bench.agentAtWork().spoiled(bench.barn.run("r1"))).isEmpty();
        RunReport report = bench.after(new BarnCommand.ReleaseRun("r1", true));

        assertThat(report.status()).isEqualTo("completed");
        assertThat(report.warnings()).extracting(Problem::code).contains("RNK-AGENT-103");
        assertThat(bench.files("new")).containsExactly("out.json");
    }
}
