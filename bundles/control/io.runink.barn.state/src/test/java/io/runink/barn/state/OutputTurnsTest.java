package io.runink.barn.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Every run here writes {@code /out/a}. */
final class OutputTurnsTest {

    private static final String SHARED = "4f6a /out";

    /** Another disk at the same path. */
    private static final String OTHER = "77aa /out";

    private final InMemoryBarn barn = new InMemoryBarn();

    @BeforeEach
    void join() {
        barn.submit(Samples.herd("farm"));
        barn.submit(new BarnCommand.JoinNode(Samples.offer("n1", SHARED), 1, Samples.START));
        barn.submit(new BarnCommand.JoinNode(Samples.offer("n2", SHARED), 1, Samples.START));
        barn.submit(new BarnCommand.JoinNode(Samples.offer("n3", OTHER), 1, Samples.START));
    }

    /** Starts a run and returns its token. */
    private long begin(String run, String node, String storage) {
        barn.submit(Samples.enqueue(run, false, storage));
        return barn.submit(
                new BarnCommand.PlaceRun(run, new AgentCapacity(node, 1L << 40, 100_000)));
    }

    private RunStatus status(String run) {
        return Objects.requireNonNull(barn.image().runs().get(run)).status();
    }

    @Test
    void twoNodesPutAnOutputInPlaceOneAfterTheOther() {
        long first = begin("r1", "n1", SHARED);
        long second = begin("r2", "n2", SHARED);
        barn.submit(Samples.commit("r1", first));

        assertThatThrownBy(() -> barn.submit(Samples.commit("r2", second)))
                .hasMessageStartingWith(
                        "RNK-BARN-054: run 'r2' writes '/out/a', which run 'r1' is currently");
        assertThat(status("r2")).isEqualTo(RunStatus.RUNNING);
        barn.submit(Samples.end("r1", RunStatus.COMPLETED));

        barn.submit(Samples.commit("r2", second));
        assertThat(status("r2")).isEqualTo(RunStatus.COMMITTING);
    }

    @Test
    void aLostNodeKeepsTheTurnOfItsRunUntilAnotherHasFinishedIt() {
        barn.submit(Samples.commit("r1", begin("r1", "n1", SHARED)));
        long second = begin("r2", "n2", SHARED);

        barn.submit(new BarnCommand.LoseNode("n1", 1, Samples.START));

        assertThat(Objects.requireNonNull(barn.image().assignments().get("r1")).agent())
                .isEqualTo("n2");
        assertThatThrownBy(() -> barn.submit(Samples.commit("r2", second)))
                .hasMessageStartingWith("RNK-BARN-054");
        barn.submit(Samples.end("r1", RunStatus.COMPLETED));
        barn.submit(Samples.commit("r2", second));
    }

    @Test
    void aHeldRunWaitsForItsTurnToBePublishedAndNotToBeDiscarded() {
        barn.submit(Samples.hold("r1", begin("r1", "n1", SHARED)));
        barn.submit(Samples.commit("r2", begin("r2", "n2", SHARED)));

        assertThatThrownBy(() -> barn.submit(Samples.release("r1", true)))
                .hasMessageStartingWith("RNK-BARN-054");
        barn.submit(Samples.release("r1", false));

        assertThat(status("r1")).isEqualTo(RunStatus.DISCARDING);
    }

    @Test
    void aRunThatIsGivenUpLetsOthersPass() {
        barn.submit(Samples.commit("r1", begin("r1", "n1", SHARED)));
        long second = begin("r2", "n2", SHARED);

        barn.submit(Samples.release("r1", false));

        barn.submit(Samples.commit("r2", second));
    }

    @Test
    void onePathOnTwoDisksIsTwoOutputs() {
        barn.submit(Samples.commit("r1", begin("r1", "n1", SHARED)));

        barn.submit(Samples.commit("r3", begin("r3", "n3", OTHER)));

        assertThat(status("r3")).isEqualTo(RunStatus.COMMITTING);
    }

    /** Both may refer to the same directory through a link. */
    @Test
    void whatNobodyKnowsToBeApartIsOneOutput() {
        barn.submit(Samples.commit("r1", begin("r1", "n1", "node n1")));
        long second = begin("r2", "n2", "node n2");

        assertThatThrownBy(() -> barn.submit(Samples.commit("r2", second)))
                .hasMessageStartingWith("RNK-BARN-054");
    }

    @Test
    void aHomeThatIsAloneHasTurnsToo() {
        InMemoryBarn home = new InMemoryBarn();
        home.submit(Samples.herd("farm"));
        long[] tokens = new long[2];
        for (int i = 0; i < 2; i++) {
            home.submit(Samples.open("r" + i));
            tokens[i] =
                    home.submit(
                            new BarnCommand.Assign(
                                    Samples.assignment("r" + i).placedOn(Barn.ALONE)));
        }
        home.submit(Samples.commit("r0", tokens[0]));

        assertThatThrownBy(() -> home.submit(Samples.commit("r1", tokens[1])))
                .hasMessageStartingWith("RNK-BARN-054");
    }
}
