package io.runink.barn.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.node.NodeOffer;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import io.runink.api.run.RunRecord;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class TakeoverTest {

    private static final String WORKSPACE = "4f6a /workspace";

    private final InMemoryBarn barn = new InMemoryBarn();

    @BeforeEach
    void join() {
        barn.submit(Samples.herd("farm"));
        join(Samples.offer("n1", WORKSPACE));
    }

    private void join(NodeOffer offer) {
        barn.submit(new BarnCommand.JoinNode(offer, 1, Samples.START));
    }

    /** Commits a run on n1 that has prepared rows in a database, and loses that node. */
    private long committed(Assignment assignment) {
        Reach reach = new Reach(new TreeSet<>(), false, 0, new TreeSet<>(), WORKSPACE);
        barn.submit(
                new BarnCommand.EnqueueRun(
                        Samples.enqueue("r1").opened(),
                        new QueuedRun(assignment, Samples.START, null).reaching(reach)));
        long token =
                barn.submit(
                        new BarnCommand.PlaceRun("r1", new AgentCapacity("n1", 1L << 40, 100_000)));
        barn.submit(
                new BarnCommand.CommitRun(
                        "r1",
                        token,
                        List.of(
                                new RunRecord.Publication(
                                        "staged", "postgres://db:5432/shop/t", ""))));
        barn.submit(new BarnCommand.LoseNode("n1", 1, Samples.START));
        return token;
    }

    private Assignment assignment() {
        return Objects.requireNonNull(barn.image().assignments().get("r1"));
    }

    @Test
    void aNodeThatSeesTheQueuePublishesTheRowsOfTheLostAttempt() {
        join(Samples.offer("n2"));
        join(Samples.offer("n3", WORKSPACE));

        long token = committed(Samples.assignment("r1").movable());

        assertThat(assignment().agent()).isEqualTo("n3");
        assertThat(assignment().attempt()).isEqualTo(token);
        assertThat(assignment().token()).isGreaterThan(token);
    }

    @Test
    void aCommittedRunWaitsForANodeWithItsPlugins() {
        NodeOffer offer = Samples.offer("n2");
        join(
                new NodeOffer(
                        "n2",
                        offer.memoryBytes(),
                        offer.cpuMillis(),
                        offer.labels(),
                        offer.isolation(),
                        new TreeSet<>(),
                        new TreeSet<>()));
        committed(Samples.assignment("r1").movable());
        assertThat(assignment().agent()).isEqualTo("n1");

        join(offer);

        assertThat(assignment().agent()).isEqualTo("n2");
    }

    @Test
    void rowsThatWereNotStagedForTakeoverStayWithTheirNode() {
        join(Samples.offer("n2", WORKSPACE));

        committed(Samples.assignment("r1"));

        assertThat(assignment().agent()).isEqualTo("n1");
    }
}
