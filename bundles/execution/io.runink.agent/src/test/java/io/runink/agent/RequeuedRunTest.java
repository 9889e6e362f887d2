package io.runink.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.agent.commit.SinkFinisher;
import io.runink.agent.slice.ScriptedSlice.Script;
import io.runink.api.barn.BarnCommand;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.node.NodeOffer;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.slice.SinkTask;
import io.runink.barn.state.testing.Samples;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests runs that other nodes can also execute. */
final class RequeuedRunTest {

    private static final AgentCapacity NODE = new AgentCapacity("local", 1L << 40, 1_000_000);

    @TempDir Path folder;

    private AgentFixture bench;

    @BeforeEach
    void start() throws IOException {
        bench = new AgentFixture(folder);
        bench.agentAtWork().start();
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("h")));
        join(1);
    }

    @AfterEach
    void stop() {
        bench.close();
    }

    private void join(long life) {
        bench.barn.submit(
                new BarnCommand.JoinNode(
                        new NodeOffer(
                                "local",
                                NODE.memoryBytes(),
                                NODE.cpuMillis(),
                                new TreeMap<>(),
                                new TreeSet<>(List.of(IsolationLevel.SANDBOX)),
                                new TreeSet<>(),
                                new TreeSet<>()),
                        life,
                        Instant.EPOCH));
    }

    private long begin(Assignment assignment) {
        bench.barn.submit(
                new BarnCommand.EnqueueRun(
                        new BarnCommand.OpenRun(
                                "r1", "h", "s", "sha256:00", List.of(), Instant.EPOCH),
                        new QueuedRun(assignment, Instant.EPOCH, null)
                                .reaching(new Reach(new TreeSet<>(), false))));
        return bench.barn.submit(new BarnCommand.PlaceRun("r1", NODE));
    }

    private RunRecord run() {
        return Objects.requireNonNull(bench.barn.image().runs().get("r1"));
    }

    @Test
    void anAttemptThatIsGivenUpLeavesNothingAndEndsNothing() throws Exception {
        long token = begin(bench.assignment(Script.HANG, Script.HANG));
        for (int i = 0; i < 1_000 && bench.slices.size() < 2; i++) {
            Thread.sleep(10);
        }

        bench.barn.submit(new BarnCommand.RequeueRun("r1", token));

        assertThat(bench.left()).isTrue();
        assertThat(run().status()).isEqualTo(RunStatus.PENDING);
        assertThat(folder.resolve("new")).doesNotExist();
        assertThat(bench.told).containsExactly("started r1");
    }

    private Assignment movable(Script script) {
        Assignment files = bench.assignment(script, script);
        TreeMap<String, String> uris = new TreeMap<>(files.uris());
        uris.put("sink", "store://db.example.org:5000/shop/orders");
        return files.resolved(uris, files.workspace()).movable();
    }

    private void await(BooleanSupplier condition) throws InterruptedException {
        for (int i = 0; i < 1_000 && !condition.getAsBoolean(); i++) {
            Thread.sleep(10);
        }
        assertThat(condition.getAsBoolean()).isTrue();
    }

    @Test
    void anAttemptThatIsGivenUpAbortsOnlyItsOwnRows() throws Exception {
        bench.store.prepared.add("r1-a999-sink");
        bench.barn.beforeCommit =
                () -> {
                    long token =
                            Objects.requireNonNull(bench.barn.image().assignments().get("r1"))
                                    .token();
                    bench.barn.submit(new BarnCommand.RequeueRun("r1", token));
                };

        begin(movable(Script.WORK));

        assertThat(bench.left()).isTrue();
        assertThat(bench.store.prepared).containsExactly("r1-a999-sink");
        assertThat(bench.store.visible).isEmpty();
        assertThat(bench.files("home/undo")).isEmpty();
    }

    @Test
    void theRowsOfARunThatMovedAfterItsCommitArePublishedUnderTheirOwnToken() throws Exception {
        bench.barn.moveAtCommit = true;
        long token = begin(movable(Script.WORK));
        assertThat(bench.left()).isTrue();
        assertThat(bench.store.prepared).containsExactly("r1-a" + token + "-sink");

        bench.barn.move("r1", "local");

        await(() -> run().status() == RunStatus.COMPLETED);
        assertThat(bench.store.visible).containsExactly("r1-a" + token + "-sink");
        assertThat(bench.store.token).isEqualTo(token);
        assertThat(bench.at("new/dlq.json")).hasContent("dlq");
    }

    /** For example, by a user who removed this node while it was partitioned. */
    @Test
    void aRunThatSomebodyElseEndedIsStopped() throws Exception {
        begin(bench.assignment(Script.HANG, Script.HANG));
        for (int i = 0; i < 1_000 && bench.slices.size() < 2; i++) {
            Thread.sleep(10);
        }

        bench.barn.submit(
                new BarnCommand.EndRun(
                        "r1", RunStatus.FAILED, Samples.report("r1", RunStatus.FAILED)));

        assertThat(bench.left()).isTrue();
        assertThat(bench.slices).allMatch(it -> it.exit().isDone());
        assertThat(folder.resolve("new")).doesNotExist();
        assertThat(bench.told).containsExactly("started r1");
    }

    /** Other nodes may have started the run since; this node's slices died with its agent. */
    @Test
    void whatAnAgentWorkedOnWhenItDiedIsBegunAnew() throws Exception {
        begin(bench.assignment(Script.HANG, Script.HANG));
        for (int i = 0; i < 1_000 && bench.slices.size() < 2; i++) {
            Thread.sleep(10);
        }

        bench.restart();

        assertThat(run().status()).isEqualTo(RunStatus.PENDING);
        assertThat(bench.files("new")).isEmpty();
    }

    @Test
    void aMovedRunThatIsDiscardedRevokesItsCommit() throws Exception {
        bench.barn.moveAtCommit = true;
        begin(movable(Script.WORK));
        assertThat(bench.left()).isTrue();

        bench.barn.submit(new BarnCommand.ReleaseRun("r1", false));
        bench.barn.move("r1", "local");

        await(() -> run().status() == RunStatus.FAILED);
        assertThat(bench.store.revoked).hasSize(1);
        assertThat(bench.store.prepared).isEmpty();
        assertThat(bench.store.visible).isEmpty();
    }

    @Test
    void aDiscardWaitsOnlyIfALostNodeCouldStillCommit() {
        List<SinkTask> revoking = List.of(new SinkTask("sink", "store://h:1/t", null, "state"));
        List<SinkTask> plain = List.of(new SinkTask("sink", "store://h:1/t", null));

        assertThat(
                        SinkFinisher.mustFence(
                                revoking, List.of(NodeState.Status.READY, NodeState.Status.LOST)))
                .isTrue();
        assertThat(SinkFinisher.mustFence(revoking, List.of(NodeState.Status.READY))).isFalse();
        assertThat(SinkFinisher.mustFence(plain, List.of(NodeState.Status.LOST))).isFalse();
    }
}
