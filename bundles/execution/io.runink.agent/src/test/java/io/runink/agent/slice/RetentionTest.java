package io.runink.agent.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnRecord;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.RunCause;
import io.runink.api.deploy.Trigger;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Resources;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.spi.change.LogBookmark;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RetentionTest {

    private static final Deployment MIRROR = deployment("mirror", 5);
    private static final SlicePlan SOURCE = slice("in");

    private Deployment deployment = MIRROR;
    private boolean paused;
    private RunCause.Kind cause = RunCause.Kind.CONTINUOUS;
    private IsolationLevel level = IsolationLevel.SANDBOX;
    private String bookmark = LogBookmark.initial("slot").text();

    private static Deployment deployment(String name, int seconds) {
        return new Deployment(
                "h",
                name,
                "s",
                "d",
                Trigger.continuously(Duration.ofSeconds(seconds)),
                Rules.STANDARD,
                "local",
                "/",
                new TreeMap<>(),
                new TreeMap<>(),
                null,
                "");
    }

    private static SlicePlan slice(String... nodes) {
        return new SlicePlan("source", List.of(nodes), Resources.STANDARD, List.of(), "");
    }

    private Assignment assignment(String node, String dag) {
        return new Assignment("r", node, new Plan(dag, "h", level, List.of(SOURCE), List.of()), 1);
    }

    private ReuseKey key(SlicePlan slice) {
        Barn barn = new InMemoryBarn();
        barn.submit(new BarnCommand.PutHerd(Herd.named("h").reusingSlices()));
        barn.submit(new BarnCommand.PutDeployment(deployment, Instant.EPOCH, null));
        if (paused) {
            barn.submit(
                    new BarnCommand.PauseDeployment("h", deployment.name(), true, Instant.EPOCH));
        }
        SortedMap<String, String> none = new TreeMap<>();
        SortedMap<String, String> again = new RunCause(cause, "alice").addedTo(none);
        RunOrigin origin =
                new RunOrigin(deployment.name(), "", "", "/", none, none, null, again, "");
        RunRecord run =
                new RunRecord(
                        "r",
                        "h",
                        "s",
                        "d",
                        List.of(),
                        Instant.EPOCH,
                        RunStatus.RUNNING,
                        List.of(),
                        null,
                        origin);
        List<Node> nodes =
                List.of(
                        new Node.Source(
                                "in",
                                "csv://f",
                                "C",
                                true,
                                new TreeMap<>(Map.of("changes", List.of("all")))),
                        new Node.Sink("out", "csv://g", "C"));
        Dag dag = new Dag(Dag.FORMAT, "s", "", none, List.of(), nodes, List.of(), List.of(), none);
        return SliceDemand.of(assignment("local", "d"), run, dag, barn.image(), barn)
                .from(Map.of("in", bookmark))
                .key(
                        new SliceRequest(slice, "", Map.of()),
                        new SliceLauncher.Shape(
                                level, Resources.STANDARD, List.of(), SliceJvm.Pace.QUICK, false))
                .orElseThrow();
    }

    private static BarnRecord put(Deployment deployment, boolean paused) {
        return new BarnRecord.DeploymentPut(
                new Deployed(deployment, paused, Instant.EPOCH, Moments.after(Instant.EPOCH)));
    }

    @Test
    void aRetainingSliceServesOnlyItsDeployment() {
        ReuseKey first = key(SOURCE);
        bookmark = new LogBookmark("slot", Instant.EPOCH, false, 0, "later").text();
        assertThat(key(SOURCE)).isEqualTo(first);

        deployment = deployment("other", 5);
        assertThat(key(SOURCE)).isNotEqualTo(first);
    }

    @ParameterizedTest
    @ValueSource(strings = {"paused", "manual", "process", "snapshot", "infrequent"})
    void otherRunsRetainNothing(String difference) {
        assertThat(key(SOURCE).retention()).isNotNull();
        switch (difference) {
            case "paused" -> paused = true;
            case "manual" -> cause = RunCause.Kind.MANUAL;
            case "process" -> level = IsolationLevel.PROCESS;
            case "snapshot" -> bookmark = "";
            default -> deployment = deployment("mirror", 46);
        }
        assertThat(key(SOURCE).retention()).isNull();
    }

    @Test
    void aSliceWithASinkRetainsNothing() {
        assertThat(key(slice("out")).retention()).isNull();
        assertThat(key(slice("in", "out")).retention()).isNull();
    }

    @Test
    void retentionEndsWhenTheDeploymentIsPausedChangedRemovedOrRunsElsewhere() {
        Retention retention = Objects.requireNonNull(key(SOURCE).retention());

        assertThat(
                        List.of(
                                put(MIRROR, true),
                                put(deployment("mirror", 6), false),
                                new BarnRecord.DeploymentRemoved("h", "mirror"),
                                new BarnRecord.Assigned(assignment("n2", "d"))))
                .allMatch(retention::endedBy);
        assertThat(
                        List.of(
                                put(MIRROR, false),
                                put(deployment("other", 5), true),
                                new BarnRecord.DeploymentRemoved("h", "other"),
                                new BarnRecord.Assigned(assignment("local", "d")),
                                new BarnRecord.Assigned(assignment("n2", "e"))))
                .noneMatch(retention::endedBy);
        assertThat(retention.blocks(Set.of("slot"))).isTrue();
        assertThat(retention.blocks(Set.of("other"))).isFalse();
    }

    @Test
    void aRetainingSliceIsIdleForLessThanAMinute() {
        IdleSlices.Entry<String> idle =
                new IdleSlices.Entry<>("s", key(SOURCE), 0, 1, Instant.EPOCH, Instant.EPOCH);

        assertThat(idle.expired(Instant.ofEpochSecond(54))).isFalse();
        assertThat(idle.expired(Instant.ofEpochSecond(55))).isTrue();
    }
}
