package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.Fact;
import io.runink.api.barn.Facts;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.herd.Herd;
import io.runink.api.node.HomeReplica;
import io.runink.api.notice.Notice;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.run.Reach;
import io.runink.api.run.RunRequest;
import io.runink.api.run.WaitReason;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import io.runink.control.failover.StallAlerts;
import io.runink.control.node.FileAccess;
import io.runink.schedule.SchedulerComponent;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node n1 has the workspace. The other node has the name of the test's Barn, and does not. */
final class FailoverTest {

    private static final String OTHER = Barn.ALONE;
    private static final String WORKSPACE = "4f6a /workspace";
    private static final String TABLE = "store://db:5000/orders";

    private final InMemoryBarn barn = new InMemoryBarn();
    private Instant now = Samples.START;
    private final Dispatcher leader =
            new Dispatcher(
                    barn,
                    new SchedulerComponent(),
                    new AgentCapacity(OTHER, 1L << 40, 100_000),
                    () -> now);

    @TempDir Path folder;

    @BeforeEach
    void join() {
        barn.submit(Samples.herd("farm"));
        barn.submit(new BarnCommand.PutFacts(List.of(new Fact(Facts.ENABLED, null, "yes"))));
        barn.submit(new BarnCommand.JoinNode(Samples.offer("n1", WORKSPACE), 1, now));
        // This node has another disk at that path.
        barn.submit(new BarnCommand.JoinNode(Samples.offer(OTHER, "77aa /workspace"), 1, now));
    }

    private void lose() {
        barn.submit(new BarnCommand.LoseNode("n1", 1, now));
    }

    private static RunRequest request(String sink, String queue, Path workspace) {
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "s",
                        "",
                        new TreeMap<>(),
                        List.of(),
                        List.of(
                                new Node.Source("in", "csv:///dev/null", "C", true),
                                new Node.Sink("out", sink, "C"),
                                new Node.Dlq("dlq", queue)),
                        List.of(new Edge("in", "out", Edge.Kind.ROWS, "C")),
                        List.of(),
                        new TreeMap<>());
        return RunRequest.builder(new DagArchive(dag, "sha256:d", Path.of("d.jar")), workspace)
                .build();
    }

    private Reach reach(String sink, String queue, boolean movable, FileAccess access) {
        SortedMap<String, String> uris =
                new TreeMap<>(Map.of("in", TABLE, "out", sink, "dlq", queue));
        PlannedRun planned =
                new PlannedRun(
                        request(sink, queue, access.workspace()),
                        uris,
                        Herd.named("farm"),
                        Samples.assignment("r1").plan(),
                        List.of(),
                        movable);
        return Objects.requireNonNull(
                EligibleNodes.of(
                        planned,
                        access,
                        new DagStore(folder, Clock.systemUTC(), HomeReplica.NONE)));
    }

    private FileAccess standIn() {
        return new FileAccess(barn.image(), OTHER, "n1", Path.of("/workspace"));
    }

    private Optional<String> obstacle(String sink, String queue) {
        return EligibleNodes.obstacle(
                new StorePlugins(),
                "n1",
                "farm",
                () -> List.of(request(sink, queue, Path.of("/workspace"))),
                barn.image());
    }

    private void enqueue(String run, Reach reach) {
        BarnCommand.EnqueueRun plain = Samples.enqueue(run);
        barn.submit(new BarnCommand.EnqueueRun(plain.opened(), plain.queued().reaching(reach)));
        leader.look(() -> true);
    }

    private String nodeOf(String run) {
        return Objects.requireNonNull(barn.image().assignments().get(run)).agent();
    }

    @Test
    void aRunPrefersTheNodeOfItsQueueAndMovesWhenThatIsLost() {
        enqueue("r1", reach(TABLE, "json:///workspace/rejected/", true, standIn()));
        assertThat(nodeOf("r1")).isEqualTo("n1");

        lose();
        leader.look(() -> true);

        assertThat(nodeOf("r1")).isEqualTo(OTHER);
    }

    @Test
    void onlySinksWithoutTakeoverKeepARunOnItsNode() {
        assertThat(reach(TABLE, "", false, standIn()).outside()).isTrue();
        assertThat(reach(TABLE, "", true, standIn()).outside()).isFalse();
        assertThat(reach("csv:///workspace/out.csv", "", false, standIn()).outside()).isFalse();
        Dag dag = request(TABLE, "", folder).archive().dag();
        assertThat(EligibleNodes.movable(dag, Map.of("out", TABLE), new StorePlugins())).isFalse();
    }

    @Test
    void aQueueThatTheHomeDoesNotRetainIsRequired() {
        Reach reach = reach(TABLE, "csv:///workspace/rejected.csv", true, standIn());

        assertThat(reach.storages()).containsExactly(WORKSPACE);
        assertThat(reach.rejections()).isEmpty();
    }

    @Test
    void aMissingWorkspaceIsNeitherCreatedNorMarked() {
        Path gone = folder.resolve("gone");
        FileAccess access = new FileAccess(barn.image(), OTHER, OTHER, gone);

        assertThat(reach(TABLE, "json://" + gone + "/rejected.json", true, access).storages())
                .isEmpty();
        assertThatThrownBy(() -> reach("csv://" + gone + "/out.csv", "", false, access))
                .hasMessageStartingWith("RNK-CONTROL-041");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aDeploymentWaitsOnlyForFilesThatItRequires() {
        assertThat(obstacle("csv://out/a.csv", "")).isEmpty();

        lose();

        assertThat(obstacle("csv:///dev/null", "json://out/rejected.json")).isEmpty();
        assertThat(obstacle("csv://out/a.csv", ""))
                .contains(
                        "waits for node 'n1', which is lost: only that node has the directory '/workspace/out'");
        barn.submit(new BarnCommand.JoinNode(Samples.offer("n3", WORKSPACE), 1, now));
        assertThat(obstacle("csv://out/a.csv", "")).isEmpty();
    }

    @Test
    void workThatCannotMoveIsExplainedAndRaisesOneAlert() {
        barn.submit(new BarnCommand.PutDeployment(Samples.deployment("farm", "settle"), now));
        enqueue("r1", new Reach(new TreeSet<>(List.of(WORKSPACE)), true));
        lose();
        enqueue("r2", new Reach(new TreeSet<>(List.of(WORKSPACE)), false));
        StallAlerts alerts =
                new StallAlerts(
                        barn,
                        (_, _) -> obstacle("csv://out/a.csv", ""),
                        (_, _) -> Optional.empty(),
                        () -> now);

        alerts.look();
        assertThat(barn.image().automation().notices())
                .as("its server may be restarting")
                .isEmpty();
        for (int i = 0; i < 20; i++) {
            now = Objects.requireNonNull(alerts.look());
        }

        assertThat(barn.image().automation().notices().values())
                .extracting(Notice::about)
                .containsExactlyInAnyOrder("settle", "Readings");
        assertThat(barn.image().automation().notices().values())
                .allSatisfy(
                        it -> assertThat(it.text()).contains("waits for node 'n1', which is lost"));
        assertThat(barn.submitted())
                .filteredOn(BarnCommand.RaiseNotice.class::isInstance)
                .hasSize(3);
        assertThat(leader.why("r1").map(WaitReason::reason).orElseThrow())
                .contains("node 'n1'", "does not support takeover");
    }
}
