package io.runink.barn.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.ForgetNode;
import io.runink.api.barn.BarnCommand.JoinNode;
import io.runink.api.barn.BarnCommand.LoseNode;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Retry;
import io.runink.api.node.NodeState;
import io.runink.api.node.NodeState.Status;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.plan.Demands;
import io.runink.api.plan.Plan;
import io.runink.api.run.Priority;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.run.Standing;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class NodesTest {

    private static final String SHARED = "4f6a /shared";

    private final InMemoryBarn barn = new InMemoryBarn();

    /** Creates two nodes that share a directory, and one that does not. */
    @BeforeEach
    void join() {
        barn.submit(Samples.herd("farm"));
        barn.submit(new JoinNode(Samples.offer("n1", SHARED), 1, Samples.START));
        barn.submit(new JoinNode(Samples.offer("n2", SHARED), 1, Samples.START));
        barn.submit(new JoinNode(Samples.offer("n3"), 1, Samples.START));
    }

    private long place(String run, String node) {
        return barn.submit(
                new BarnCommand.PlaceRun(run, new AgentCapacity(node, 1L << 40, 100_000)));
    }

    private RunRecord run(String run) {
        return Objects.requireNonNull(barn.image().runs().get(run));
    }

    private NodeState node(String name) {
        return Objects.requireNonNull(barn.image().nodes().get(name));
    }

    private void lose(String node) {
        barn.submit(new LoseNode(node, node(node).life(), Samples.START));
    }

    private static String problem(RunRecord run) {
        RunReport report = Objects.requireNonNull(run.report());
        return report.problems().getFirst().text();
    }

    @Test
    void aRunOfALostNodeIsBegunAnewAndTheFormerAttemptIsFenced() {
        barn.submit(Samples.enqueue("r1", false, SHARED));
        long before = place("r1", "n1");

        lose("n1");

        assertThat(node("n1").status()).isEqualTo(Status.LOST);
        assertThat(barn.image().waiting()).extracting(QueuedRun::run).containsExactly("r1");
        long token = place("r1", "n2");
        assertThatThrownBy(() -> barn.submit(Samples.commit("r1", before)))
                .hasMessageStartingWith("RNK-BARN-008");
        assertThatThrownBy(() ->
                        barn.submit(
                                new BarnCommand.EndRun(
                                        "r1",
                                        RunStatus.FAILED,
                                        Samples.report("r1", RunStatus.FAILED),
                                        null,
                                        before)))
                .hasMessageStartingWith("RNK-BARN-008");
        barn.submit(Samples.commit("r1", token));
        assertThat(run("r1").status()).isEqualTo(RunStatus.COMMITTING);
    }

    @Test
    void oneLossIsNoticedOnce() {
        barn.submit(Samples.enqueue("r1", false, SHARED));
        place("r1", "n1");
        lose("n1");
        place("r1", "n2");

        lose("n1");
        barn.submit(new LoseNode("n1", 0, Samples.START));

        assertThat(run("r1").status()).isEqualTo(RunStatus.RUNNING);
        assertThat(queued("r1").attempt()).isEqualTo(1);
    }

    private QueuedRun queued(String run) {
        return Objects.requireNonNull(barn.image().automation().queue().get(run));
    }

    @Test
    void aRunWithEffectsOutsideWaitsForItsNodeOrForItsEnd() {
        barn.submit(Samples.enqueue("r1", true, SHARED));
        place("r1", "n1");
        lose("n1");
        assertThat(run("r1").status()).isEqualTo(RunStatus.RUNNING);

        assertThatThrownBy(() -> barn.submit(new ForgetNode("n2", Samples.START)))
                .hasMessageStartingWith("RNK-BARN-050");
        barn.submit(new ForgetNode("n1", Samples.START));

        assertThat(run("r1").status()).isEqualTo(RunStatus.FAILED);
        assertThat(problem(run("r1"))).startsWith("RNK-BARN-053");
        assertThat(barn.image().nodes()).containsOnlyKeys("n2", "n3");
        assertThatThrownBy(() -> barn.submit(new ForgetNode("n1", Samples.START)))
                .hasMessageStartingWith("RNK-BARN-048");
    }

    /** The secret is in a file on the node, and no other node has a copy. */
    @Test
    void whatWaitsForSomethingOfAForgottenNodeFails() {
        barn.submit(Samples.enqueue("r1", false, SHARED, "secret n1 farm/key 7"));
        barn.submit(Samples.enqueue("r2", false, SHARED));
        lose("n1");

        barn.submit(new ForgetNode("n1", Samples.START));

        assertThat(problem(run("r1"))).startsWith("RNK-BARN-053");
        assertThat(run("r2").status()).isEqualTo(RunStatus.PENDING);
    }

    /** Enqueues a run that a deployment started. */
    private void enqueue(String run, String deployment) {
        BarnCommand.EnqueueRun queued = Samples.enqueue(run);
        barn.submit(
                new BarnCommand.EnqueueRun(
                        queued.opened(),
                        new QueuedRun(
                                queued.queued().assignment(),
                                Priority.LIVE,
                                Samples.START,
                                null,
                                1,
                                "",
                                deployment,
                                "")));
    }

    @Test
    void peopleAreToldOfEachRunThatFailsWithItsNode() {
        enqueue("r1", "load");
        enqueue("r2", "settle");
        lose("n1");

        barn.submit(new ForgetNode("n1", Samples.START));

        assertThat(barn.image().automation().notices()).containsOnlyKeys("failed/r1", "failed/r2");
    }

    @Test
    void anotherNodeThatSeesTheFilesFinishesACommit() {
        barn.submit(Samples.enqueue("shared", false, SHARED));
        barn.submit(Samples.commit("shared", place("shared", "n1")));
        barn.submit(Samples.enqueue("local", false, "node n1"));
        barn.submit(
                new BarnCommand.CommitRun(
                        "local",
                        place("local", "n1"),
                        List.of(new RunRecord.Publication("/stage/b", "/out/b", "00ff"))));

        lose("n1");

        assertThat(run("shared").status()).isEqualTo(RunStatus.COMMITTING);
        assertThat(barn.image().assignments().get("shared"))
                .satisfies(it -> assertThat(it.agent()).isEqualTo("n2"))
                .satisfies(it -> assertThat(it.token()).isEqualTo(barn.image().revision()));
        assertThat(barn.image().assignments().get("local"))
                .satisfies(it -> assertThat(it.agent()).isEqualTo("n1"));
    }

    private String agent(String run) {
        return Objects.requireNonNull(barn.image().assignments().get(run)).agent();
    }

    @Test
    void whatNobodyCouldFinishGoesToTheNextNodeThatCan() {
        barn.submit(new BarnCommand.DrainNode("n2", Samples.START, Samples.START));
        barn.submit(Samples.enqueue("r1", false, SHARED));
        barn.submit(Samples.hold("r1", place("r1", "n1")));
        lose("n1");
        assertThat(agent("r1")).isEqualTo("n1");

        barn.submit(new BarnCommand.ResumeNode("n2", Samples.START));
        assertThat(agent("r1")).isEqualTo("n2");

        lose("n2");
        barn.submit(new JoinNode(Samples.offer("n3", "other /disk"), 1, Samples.START));
        assertThat(agent("r1")).isEqualTo("n2");
        barn.submit(new JoinNode(Samples.offer("n3", SHARED), 1, Samples.START));
        assertThat(agent("r1")).isEqualTo("n3");
    }

    @Test
    void aNodeThatWasCutOffStillDrainsAndOneThatStartsAnewDoesNot() {
        Instant until = Samples.START.plusSeconds(9);
        barn.submit(new BarnCommand.DrainNode("n1", Samples.START, until));
        lose("n1");
        barn.submit(new JoinNode(Samples.offer("n1", SHARED), 2, Samples.START, until));
        assertThat(node("n1").status()).isEqualTo(Status.DRAINING);
        assertThat(node("n1").until()).isEqualTo(until);

        lose("n1");
        barn.submit(new JoinNode(Samples.offer("n1", SHARED), 3, Samples.START));
        assertThat(node("n1").status()).isEqualTo(Status.READY);

        barn.submit(new BarnCommand.DrainNode("n1", Samples.START, until));
        lose("n1");
        barn.submit(new BarnCommand.ResumeNode("n1", Samples.START));
        assertThat(node("n1").status()).isEqualTo(Status.LOST);
        barn.submit(new JoinNode(Samples.offer("n1", SHARED), 4, Samples.START, until));
        assertThat(node("n1").status()).isEqualTo(Status.READY);
    }

    @Test
    void whenARunWasPlacedAndForWhomItGaveWayIsKnown() {
        barn.submit(Samples.enqueue("r1", false, SHARED));
        barn.submit(Samples.enqueue("r2", false, SHARED));
        AgentCapacity room = new AgentCapacity("n1", 1L << 40, 100_000);

        long token = barn.submit(new BarnCommand.PlaceRun("r1", room, Samples.START));
        assertThat(Standing.of(queued("r1")).placed()).isEqualTo(Samples.START);

        barn.submit(new BarnCommand.RequeueRun("r1", token, "r2"));
        assertThat(Standing.of(queued("r1")).preempted()).isOne();
        assertThat(Standing.of(queued("r2")).room()).isEqualTo("n1");
        barn.submit(new BarnCommand.PlaceRun("r2", room, Samples.START));
        assertThat(Standing.of(queued("r2")).room()).isEmpty();
    }

    /** Its disk may be full. */
    @Test
    void theNextAttemptAsksAnotherNodeFirst() {
        barn.submit(Samples.enqueue("r1", false, SHARED));
        barn.submit(Samples.enqueue("s1", false, "node n1"));
        for (String run : new String[] {"r", "s"}) {
            place(run + "1", "n1");
            barn.submit(
                    new BarnCommand.EndRun(
                            run + "1",
                            RunStatus.FAILED,
                            Samples.report(run + "1", RunStatus.FAILED),
                            new Retry(run + "2", Samples.START)));
        }

        assertThat(queued("r2").assignment().agent()).isEqualTo("n2");
        assertThat(queued("s2").assignment().agent()).as("its files are there").isEqualTo("n1");
    }

    @Test
    void runsThatAreToBeApartMeetOnNoNode() {
        for (String run : new String[] {"r1", "r2"}) {
            BarnCommand.EnqueueRun any = Samples.enqueue(run, false, SHARED);
            Assignment assignment = any.queued().assignment();
            Plan plan = assignment.plan();
            Plan apart =
                    new Plan(
                            plan.dagDigest(),
                            plan.herd(),
                            plan.isolation(),
                            plan.slices(),
                            plan.crossings(),
                            new Demands(List.of(), List.of("mirror")));
            barn.submit(
                    new BarnCommand.EnqueueRun(
                            any.opened(),
                            new QueuedRun(new Assignment(run, "n1", apart, 0), Samples.START, null)
                                    .reaching(any.queued().reach())));
        }
        place("r1", "n1");

        assertThatThrownBy(() -> place("r2", "n1"))
                .hasMessageStartingWith("RNK-BARN-051")
                .hasMessageContaining("'apart' group 'mirror'");
        place("r2", "n2");
    }

    @Test
    void aRunGoesOnlyToANodeThatWorksAndSeesItsFiles() {
        barn.submit(Samples.enqueue("r1", false, SHARED));
        barn.submit(Samples.enqueue("r2"));
        assertThatThrownBy(() -> place("r1", "n3"))
                .hasMessageStartingWith("RNK-BARN-051")
                .hasMessageContaining("cannot access '" + SHARED + "'");
        assertThatThrownBy(() -> place("r2", "n2")).hasMessageContaining("cannot access 'node n1'");
        barn.submit(new BarnCommand.DrainNode("n2", Samples.START, Samples.START));
        assertThatThrownBy(() -> place("r1", "n2")).hasMessageContaining("is drained");
        barn.submit(new BarnCommand.ResumeNode("n2", Samples.START));
        place("r1", "n2");
    }

    @Test
    void aDrainedNodeGivesUpARunThatAnotherBeginsAnew() {
        barn.submit(Samples.enqueue("r1", false, SHARED));
        long token = place("r1", "n1");
        barn.submit(new BarnCommand.DrainNode("n1", Samples.START, Samples.START.plusSeconds(9)));
        assertThat(node("n1").until()).isEqualTo(Samples.START.plusSeconds(9));
        assertThat(run("r1").status()).isEqualTo(RunStatus.RUNNING);

        barn.submit(new BarnCommand.RequeueRun("r1", token));

        assertThat(run("r1").status()).isEqualTo(RunStatus.PENDING);
        assertThat(Objects.requireNonNull(queued("r1").reach()).lost()).isZero();
        place("r1", "n2");
        assertThatThrownBy(() -> barn.submit(new BarnCommand.RequeueRun("r1", token)))
                .hasMessageStartingWith("RNK-BARN-008");
    }

    @Test
    void aRunThatOutlivesFourNodesIsNotBegunAFifthTime() {
        barn.submit(Samples.enqueue("r1", false, SHARED));
        for (int life = 2; life < 6; life++) {
            place("r1", "n1");
            lose("n1");
            barn.submit(new JoinNode(Samples.offer("n1", SHARED), life, Samples.START));
        }

        assertThat(run("r1").status()).isEqualTo(RunStatus.FAILED);
        assertThat(problem(run("r1"))).startsWith("RNK-BARN-052");
    }

    @Test
    void aLostNodeComesBackWithALaterLife() {
        lose("n1");
        assertThatThrownBy(() ->
                        barn.submit(new JoinNode(Samples.offer("n1", SHARED), 1, Samples.START)))
                .hasMessageStartingWith("RNK-BARN-049");
        assertThatThrownBy(() ->
                        barn.submit(new BarnCommand.DrainNode("n1", Samples.START, Samples.START)))
                .hasMessageStartingWith("RNK-BARN-049");

        barn.submit(new JoinNode(Samples.offer("n1", SHARED), 2, Samples.START));

        assertThat(node("n1").status()).isEqualTo(Status.READY);
    }

    /** The node's agent restarted before the node was declared lost. */
    @Test
    void whatANodeDidInAnEarlierLifeIsBegunAnew() {
        barn.submit(Samples.enqueue("r1", false, SHARED));
        place("r1", "n1");

        barn.submit(new JoinNode(Samples.offer("n1", SHARED), 2, Samples.START));

        assertThat(run("r1").status()).isEqualTo(RunStatus.PENDING);
    }

    /**
     * The node is restored from a backup or creates a cluster, so the other nodes no longer exist.
     */
    @Test
    void aHomeThatIsAloneKnowsNoNodes() {
        barn.submit(Samples.enqueue("r1", false, "node n1"));

        BarnImage alone = barn.image().renamed("local");

        assertThat(alone.nodes()).isEmpty();
        assertThat(alone.waiting().getFirst().storages()).containsExactly("node local");
    }

    @Test
    void aCancelledRunOfALostNodeEnds() {
        barn.submit(Samples.enqueue("r1", false, SHARED));
        place("r1", "n1");
        barn.submit(new BarnCommand.CancelRun("r1", "owner"));

        lose("n1");

        assertThat(run("r1").status()).isEqualTo(RunStatus.CANCELLED);
        assertThat(problem(run("r1"))).startsWith("RNK-BARN-037");
    }

    @Test
    void anOfferThatChangesKeepsTheNodesStatus() {
        barn.submit(new BarnCommand.DrainNode("n3", Samples.START, Samples.START));
        long before = barn.image().revision();
        barn.submit(new JoinNode(Samples.offer("n3", SHARED), 1, Samples.START));

        assertThat(node("n3").status()).isEqualTo(Status.DRAINING);
        assertThat(node("n3").offer().storages()).contains(SHARED, "node n3");
        assertThat(barn.image().revision()).isEqualTo(before + 1);
    }
}
