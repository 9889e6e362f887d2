package io.runink.control.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.error.Problem;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.run.RunMonitor;
import io.runink.api.run.RunProgress;
import io.runink.api.run.RunRecord;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import io.runink.json.Json;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ClusterMonitorTest {

    private final InMemoryBarn store = new InMemoryBarn();
    private final ClusterMonitor monitor =
            new ClusterMonitor(new Idle(), new OfN1(store), new FakeLink());

    /** An agent without work. */
    private static final class Idle implements RunMonitor {
        @Override
        public Optional<RunProgress> progress(String run) {
            return Optional.empty();
        }

        @Override
        public List<Problem> spoiled(RunRecord held) {
            return List.of();
        }
    }

    /** The same Barn as node n1 sees it. */
    private record OfN1(Barn barn) implements Barn {
        @Override
        public String node() {
            return "n1";
        }

        @Override
        public long submit(BarnCommand command) {
            return barn.submit(command);
        }

        @Override
        public BarnImage image() {
            return barn.image();
        }

        @Override
        public String id() {
            return barn.id();
        }

        @Override
        public Watch watch(long after, Consumer<Change> listener) {
            return barn.watch(after, listener);
        }

        @Override
        public Barn as(Principal who) {
            return barn.as(who);
        }
    }

    @BeforeEach
    void place() {
        store.submit(Samples.herd("farm"));
        for (String node : List.of("n1", "n2")) {
            store.submit(Samples.enqueue(node));
            store.submit(
                    new BarnCommand.PlaceRun(node, new AgentCapacity(node, 1L << 40, 100_000)));
        }
    }

    @Test
    void theStepsOfARunOnAnotherNodeHaveTheirRowsAndThroughput() {
        RunProgress progress =
                new RunProgress(
                        9, 0, 2, 0, 0, List.of(new RunProgress.StepProgress("read", 9, 7, 2, 3)));
        FakeLink link = new FakeLink();
        link.response =
                CompletableFuture.completedFuture(
                        Json.bytes(new MonitorResponse(progress, List.of())));

        assertThat(new ClusterMonitor(new Idle(), new OfN1(store), link).progress("n2"))
                .hasValue(progress);
    }

    @Test
    void aRunOfANodeThatIsCutOffIsNotTakenForOneThatNobodyWorksOn() {
        assertThat(monitor.progress("n2")).hasValue(new RunProgress(0, 0, 0, 0, 0));
        assertThat(monitor.progress("n1")).isEmpty();
    }

    @Test
    void whatANodeHoldsThatIsCutOffIsNotPublished() {
        RunRecord run = Objects.requireNonNull(store.image().runs().get("n2"));

        assertThat(monitor.spoiled(run).getFirst().text())
                .startsWith("RNK-CONTROL-029: run 'n2' is on node 'n2', which is not responding");
    }
}
