package io.runink.agent.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.contract.StepFunction;
import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.deploy.RunCause;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Resources;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunRequest;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.NodeBarn;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Searches all combinations of the properties of a claim for two that wrongly share a process. */
final class ReuseKeyTest {

    /** The properties. In a combination, each is one bit that selects one of two values. */
    @SuppressWarnings("EnumOrdinal")
    enum Property {
        HERD,
        GRANT,
        USER,
        ISOLATION,
        LIMITS,
        BUILD,
        SINK,
        HOST,
        ROLE,
        SECRET,
        SETTING,
        DAG,
        SLICE_NAME,
        THIRD_PARTY;

        boolean in(int combination) {
            return (combination & bit()) != 0;
        }

        int bit() {
            return 1 << ordinal();
        }

        int without(int combination) {
            return combination & ~bit();
        }
    }

    /** Returns the key of one combination. */
    static ReuseKey key(int bits) {
        Herd herd =
                new Herd(
                        Property.HERD.in(bits) ? "a" : "b",
                        new TreeMap<>(),
                        Herd.Quota.STANDARD,
                        IsolationLevel.SANDBOX,
                        false,
                        Property.GRANT.in(bits) ? List.of("sh") : List.of());
        Node node =
                Property.SINK.in(bits)
                        ? new Node.Sink("n", "csv://f", "C")
                        : new Node.Source("n", "csv://f", "C", true);
        Authority authority =
                new Authority(
                        List.of("key"),
                        List.of(Property.HOST.in(bits) ? "a:1" : "b:1"),
                        Property.ROLE.in(bits) ? "arn:aws:iam::1:role/r" : null);
        return ReuseKey.of(
                new ReuseKey.Owner(herd, Property.USER.in(bits) ? "alice" : "bob"),
                new SliceRequest(
                        plan(Property.SLICE_NAME.in(bits) ? "one" : "two"),
                        Property.SECRET.in(bits) ? "old" : "new",
                        Map.of("p", Map.of("k", Property.SETTING.in(bits) ? "1" : "2"))),
                new SliceLauncher.Shape(
                        Property.ISOLATION.in(bits) ? IsolationLevel.FULL : IsolationLevel.SANDBOX,
                        Resources.STANDARD.withCpu(Property.LIMITS.in(bits) ? 1000 : 2000),
                        List.of(
                                jar(
                                        "p",
                                        Property.BUILD.in(bits) ? "01" : "02",
                                        !Property.THIRD_PARTY.in(bits))),
                        SliceJvm.Pace.QUICK,
                        false),
                dag(node, authority),
                Property.DAG.in(bits) ? "sha256:1" : "sha256:2");
    }

    private static SliceLauncher.Jar jar(String plugin, String digest, boolean builtIn) {
        return new SliceLauncher.Jar(plugin, "1.0.0", digest, Path.of(plugin), builtIn);
    }

    private static SlicePlan plan(String name) {
        return new SlicePlan(name, List.of("n"), Resources.STANDARD, List.of(), "");
    }

    private static Dag dag(Node node, Authority authority) {
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "s",
                        "",
                        new TreeMap<>(),
                        List.of(),
                        List.of(node),
                        List.of(),
                        List.of(),
                        new TreeMap<>());
        return dag.with(new TreeMap<>(), dag.nodes(), new TreeMap<>(Map.of("n", authority)));
    }

    @Test
    void twoClaimsShareAKeyOnlyIfTheyDifferInNothingButThePipelineOfBuiltInCode() {
        Map<ReuseKey, Integer> seen = new HashMap<>();
        int combinations = 1 << Property.values().length;
        for (int bits = 0; bits < combinations; bits++) {
            int relevant =
                    Property.THIRD_PARTY.in(bits)
                            ? bits
                            : Property.DAG.without(Property.SLICE_NAME.without(bits));

            assertThat(seen.computeIfAbsent(key(bits), _ -> relevant)).isEqualTo(relevant);
        }
        assertThat(seen).hasSize(combinations / 2 + combinations / 8);
    }

    @Test
    void contractFunctionsAndQueriesBindASliceToItsPipeline() {
        ReuseKey any = key(0);
        SliceRequest request = new SliceRequest(plan("steps"), "", Map.of());
        Node call =
                new Node.Step(
                        "n",
                        new Node.Work.Call("A", "b", StepFunction.Cardinality.ONE),
                        "C",
                        "C",
                        true);
        Node validate = new Node.Step("n", new Node.Work.Validate(), "C", "C", true);
        SliceLauncher.Shape sql =
                new SliceLauncher.Shape(
                        IsolationLevel.FULL,
                        Resources.STANDARD,
                        List.of(jar("io.runink.step.sql", "01", true)),
                        SliceJvm.Pace.QUICK,
                        false);

        assertThat(
                        ReuseKey.of(
                                        any.owner(),
                                        request,
                                        any.shape(),
                                        dag(validate, Authority.NONE),
                                        "d")
                                .code())
                .isEmpty();
        assertThat(
                        ReuseKey.of(
                                        any.owner(),
                                        request,
                                        any.shape(),
                                        dag(call, Authority.NONE),
                                        "d")
                                .code())
                .isEqualTo("d steps");
        assertThat(
                        ReuseKey.of(any.owner(), request, sql, dag(validate, Authority.NONE), "d")
                                .code())
                .isEqualTo("d steps");
    }

    @Test
    void onlyNewSecretsOrSettingsSupersedeAKey() {
        List<Property> superseding = new ArrayList<>();
        for (Property it : Property.values()) {
            if (key(it.bit()).supersedes(key(0))) {
                superseding.add(it);
            }
        }
        assertThat(superseding).containsExactly(Property.SECRET, Property.SETTING);
    }

    private static final RunCause ALICE = new RunCause(RunCause.Kind.MANUAL, "alice");

    private static Optional<ReuseKey> demanded(
            Herd herd, SortedMap<String, String> again, boolean clustered) {
        Barn store = new InMemoryBarn();
        store.submit(new BarnCommand.PutHerd(herd));
        BarnImage image = store.image();
        RunOrigin origin =
                new RunOrigin("", "", "", "/", new TreeMap<>(), new TreeMap<>(), null, again, "");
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
        Plan plan = new Plan("d", "h", IsolationLevel.FULL, List.of(plan("source")), List.of());
        Dag dag = dag(new Node.Source("n", "csv://f", "C", true), Authority.NONE);
        return SliceDemand.of(
                        new Assignment("r", clustered ? "n1" : "local", plan, 1),
                        run,
                        dag,
                        image,
                        clustered ? new NodeBarn(store, "n1") : store)
                .key(new SliceRequest(plan("source"), "", Map.of()), key(0).shape());
    }

    @Test
    void aRunHasKeysOnlyIfItsHerdAllowsReuseItsUserIsKnownAndAllNodesAreUpgraded() {
        Herd reusing = Herd.named("h").reusingSlices();
        SortedMap<String, String> manual = ALICE.addedTo(Map.of());

        assertThat(demanded(reusing, manual, false)).isPresent();
        assertThat(
                        demanded(
                                reusing,
                                new RunCause(RunCause.Kind.SCHEDULE, "").addedTo(Map.of()),
                                false))
                .isPresent();
        assertThat(demanded(Herd.named("h"), manual, false)).isEmpty();
        assertThat(demanded(reusing, manual, true)).isEmpty();
        assertThat(demanded(reusing, new TreeMap<>(), false)).isEmpty();
        assertThat(
                        demanded(
                                reusing,
                                new RunCause(RunCause.Kind.RETRY, "").addedTo(Map.of()),
                                false))
                .isEmpty();
        assertThat(demanded(reusing, ALICE.addedTo(Map.of(RunRequest.NEW_SLICES, "")), false))
                .isEmpty();
    }
}
