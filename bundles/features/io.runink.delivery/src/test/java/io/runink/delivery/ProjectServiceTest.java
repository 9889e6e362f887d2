package io.runink.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Bookmark;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.RuninkException;
import io.runink.api.evolution.Change;
import io.runink.api.herd.Connection;
import io.runink.api.herd.Environment;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunRequest;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.Samples;
import io.runink.operations.run.RunRetry;
import io.runink.service.consumer.ConsumerService;
import io.runink.service.consumer.LogAccess;
import io.runink.service.deploy.DeploymentService;
import io.runink.service.deploy.ProjectService;
import io.runink.service.deploy.ProjectService.ApplyOutcome;
import io.runink.service.deploy.ProjectService.ApplyRequest;
import io.runink.service.deploy.ProjectService.ApplyResult;
import io.runink.service.deploy.ProjectService.RollbackRequest;
import io.runink.service.plan.PlanFinding;
import io.runink.service.plan.ProjectBundle;
import io.runink.service.plan.ProjectBundle.Member;
import io.runink.service.registry.DagRegistry;
import io.runink.service.run.RunService;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.testing.ServiceBench;
import io.runink.support.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProjectServiceTest {

    private static final int SEEDS = Boolean.getBoolean("runink.long") ? 100 : 3;

    @TempDir Path root;

    private ServiceBench bench;
    private ProjectPlatform platform;
    private ProjectService projects;

    /** The number of steps in the Barn until the process dies; negative for never. */
    private int steps = -1;

    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    @BeforeEach
    void bench() throws IOException {
        bench = new ServiceBench(Files.createTempDirectory(root, "bench"));
        bench.compiler.herd = "farm";
        bench.services.add(Barn.class, this, MortalBarn::new);
        platform = new ProjectPlatform(bench);
        projects = bench.services.need(ProjectService.class);
    }

    @Test
    void anApplyThatIsKilledAtAnyStepLeavesAllOldOrAllNewAndCanBeRepeated() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            ProjectBundle old = bundle("old", random);
            ProjectBundle next = bundle("new", random);
            Set<Boolean> outcomes = new HashSet<>();
            boolean killed = true;
            for (int step = 0; killed; step++) {
                bench();
                apply(old, true);
                ApplyRequest request = planned(next);
                killed = dies(step, () -> projects.apply(bench.caller(), request));

                assertThat(state())
                        .as("seed %d, step %d", seed, step)
                        .isIn(state(old), state(next));
                outcomes.add(state().equals(state(next)));
                projects.apply(bench.caller(), request);
                assertThat(state()).isEqualTo(state(next));

                killed |= dies(step, this::back);
                assertThat(state()).isIn(state(old), state(next));
                assertThat(Objects.requireNonNull(back().last()).number()).isEqualTo(3);
                assertThat(state()).isEqualTo(state(old));
            }
            assertThat(outcomes).hasSize(2);
        }
    }

    @Test
    void aStalePlanIsRejectedBeforeAnythingIsRecorded() {
        apply(bundle("db", member("orders", 1)), false);
        ApplyRequest stale = planned(bundle("db", member("orders", 2)));
        apply(bundle("db", member("orders", 3)), false);
        int commands = bench.barn.commands.size();

        assertThatThrownBy(() -> projects.apply(bench.caller(), stale))
                .hasMessageStartingWith("RNK-APPLY-001");
        assertThat(bench.barn.commands).hasSize(commands);
    }

    @Test
    void theServersOwnFindingsBlockAPlanThatWasClean() {
        ApplyRequest clean = planned(bundle("db", member("orders", 1)));
        platform.findings =
                List.of(
                        new PlanFinding(
                                PlanFinding.PlanSeverity.ERROR,
                                "contract:order",
                                "RNK-CHANGE-005",
                                "",
                                "it breaks",
                                "fix it"));

        assertThatThrownBy(() -> projects.apply(bench.caller(), clean))
                .hasMessageContaining("--accept contract:order");
        assertThat(bench.barn.commands).isEmpty();
    }

    @Test
    void onlyPruningRemovesAndARollbackRestoresThePause() {
        apply(bundle("db", member("orders", 1), member("stock", 1)), false);
        bench.barn.submit(new BarnCommand.PauseDeployment("farm", "stock", true, Samples.START));

        ApplyResult kept = apply(bundle("db", member("orders", 1)), false);
        assertThat(kept.outcome()).isEqualTo(ApplyOutcome.UNCHANGED);
        assertThat(kept.retained()).containsExactly("stock");
        assertThat(apply(bundle("db", member("orders", 1)), true).removed())
                .containsExactly("stock");

        assertThat(back().created()).containsExactly("stock");
        assertThat(deployed("stock").paused()).isTrue();
        assertThat(back().outcome()).isEqualTo(ApplyOutcome.REPEATED);
    }

    @Test
    void aRenameNeedsNoPruningAndIsUndoneWithItsBookmarks() {
        apply(bundle("db", member("Readings", 1)), false);
        bench.barn.submit(Samples.open("r1"));
        long token = bench.barn.submit(Samples.assign("r1"));
        bench.barn.submit(
                new BarnCommand.CommitRun(
                        "r1",
                        token,
                        List.of(),
                        null,
                        new TreeMap<>(Map.of("in", new Bookmark("", "41")))));
        bench.barn.submit(Samples.end("r1", RunStatus.COMPLETED));
        Member sales = member("Sales", 1);

        ApplyResult renamed =
                apply(
                        bundle(
                                "db",
                                new Member(
                                        "sales",
                                        "Sales",
                                        "Readings",
                                        sales.file(),
                                        sales.dag(),
                                        sales.jar(),
                                        "")),
                        false);

        assertThat(renamed.removed()).containsExactly("readings");
        assertThat(bench.barn.image().bookmarks()).containsOnlyKeys("farm/Sales/in");
        back();
        assertThat(bench.barn.image().bookmarks()).containsOnlyKeys("farm/Readings/in");
        assertThat(bench.barn.image().automation().deployments()).containsOnlyKeys("farm/readings");
    }

    @Test
    void manualValuesAreResetAndReportedButTheEngineRemains() {
        ProjectBundle bundle = bundle("db", member("orders", 1));
        apply(bundle, false);
        Deployment manual =
                deployed("orders").deployment().on("spark").with("shop", Map.of("country", "FR"));
        bench.barn.submit(new BarnCommand.PutDeployment(manual, Samples.START));

        assertThat(apply(bundle, false).reset()).containsExactly("orders: --set country=FR");
        assertThat(deployed("orders").deployment()).isEqualTo(manual.with("shop", Map.of()));
    }

    @Test
    void aConnectionThatAnotherDeploymentNeedsIsNotRemoved() {
        apply(bundle("db", member("orders", 1), member("stock", 1)), false);
        platform.needs.put("stock", "db");

        assertThatThrownBy(() -> apply(bundle("other", member("orders", 2)), false))
                .isInstanceOf(RuninkException.class);
        assertThat(state()).containsKey("connection db");
        platform.needs.put("stock", "never-defined");
        assertThat(apply(bundle("other", member("orders", 2)), false).environment()).isTrue();
    }

    @Test
    void aRollbackNeedsAnEarlierStateAndTheApprovalOfItsMasks() {
        assertThatThrownBy(this::back).hasMessageStartingWith("RNK-APPLY-004");
        apply(bundle("db", member("orders", 1)), false);
        assertThatThrownBy(this::back).hasMessageStartingWith("RNK-APPLY-004");
        ProjectBundle masked = bundle("db", member("orders", 2));
        apply(masked, false);
        platform.approved = false;

        assertThatThrownBy(this::back).hasMessageStartingWith("RNK-CLI-037");
        assertThat(state()).isEqualTo(state(masked));
    }

    @Test
    void airflow52884AFailedRunIsRepeatedWithTheCorrectedCode() {
        apply(bundle("db", member("orders", 1)), false);
        bench.barn.submit(Samples.enqueue("r1", "orders", new PartitionKey("2026-01-01"), ""));
        bench.barn.submit(Samples.end("r1", RunStatus.FAILED));
        apply(bundle("db", member("orders", 2)), false);

        RunRecord failed = Objects.requireNonNull(bench.barn.image().runs().get("r1"));
        RunRequest retry =
                new RunRetry(
                                bench.context(),
                                bench.services.provider().lazy(DagRegistry.class),
                                failed)
                        .request(RunService.RetryCode.LATEST);

        assertThat(retry.archive().jar())
                .isEqualTo(new DagStore(bench.home).jar(member("orders", 2).dag()));
        assertThat(retry.partition()).isEqualTo("2026-01-01");
    }

    @Test
    void kestraPluginGit164TheServerNeverChangesTheRepository() throws IOException {
        Path scenario =
                Files.writeString(bench.directory.resolve("orders.dsl"), "Scenario: orders");
        Path other = Files.writeString(bench.directory.resolve("stock.dsl"), "Scenario: stock");
        apply(bundle("db", member("orders", 1), member("stock", 1)), true);

        apply(bundle("db", member("orders", 2)), true);
        back();
        bench.services
                .need(DeploymentService.class)
                .remove(bench.caller(), new DeploymentService.DeploymentName("farm", "orders"));

        try (Stream<Path> files = Files.list(bench.directory)) {
            assertThat(files).containsExactlyInAnyOrder(scenario, other, bench.home);
        }
        assertThat(scenario).hasContent("Scenario: orders");
        assertThat(other).hasContent("Scenario: stock");
    }

    @Test
    void aRollbackDoesNotRevertALaterChangeOfTheEnvironment() {
        apply(bundle("db", member("orders", 1)), false);
        apply(bundle("other", member("orders", 2)), false);
        ProjectBundle moved = bundle("moved", member("orders", 2));
        bench.barn.submit(new BarnCommand.PutHerd(moved.herd(bench.barn.image())));

        assertThatThrownBy(this::back).hasMessageStartingWith("RNK-APPLY-005");
        assertThat(state()).isEqualTo(state(moved));
    }

    @Test
    void aPlanIsNotReportedAsAppliedAfterAManualChange() {
        ApplyRequest request = planned(bundle("db", member("orders", 1)));
        projects.apply(bench.caller(), request);
        Deployment manual = deployed("orders").deployment().with("shop", Map.of("country", "FR"));
        bench.barn.submit(new BarnCommand.PutDeployment(manual, Samples.START));

        assertThatThrownBy(() -> projects.apply(bench.caller(), request))
                .hasMessageStartingWith("RNK-APPLY-001");
    }

    private boolean dies(int step, Runnable action) {
        steps = step;
        try {
            action.run();
            return false;
        } catch (Killed e) {
            return true;
        } finally {
            steps = -1;
        }
    }

    @Test
    void pruningADeploymentReleasesItsConsumer() {
        bench.store();
        var options = new TreeMap<>(Map.of("changes", List.of("all")));
        Node source = new Node.Source("raw", "store://db:1/shop/orders", "Order", true, options);
        bench.compiler.opened =
                dag ->
                        dag.with(
                                dag.labels(),
                                dag.nodes().stream()
                                        .map(it -> it instanceof Node.Source ? source : it)
                                        .toList(),
                                dag.authorities());
        LogAccess database =
                (_, _) -> new ConsumerService.CaptureCheck("", List.of(), List.of(), null);
        bench.services.add(LogAccess.class, database, () -> database);
        apply(bundle("in", member("kept", 0), member("pruned", 0)), false);

        assertThat(apply(bundle("in", member("kept", 0)), true).consumers())
                .singleElement()
                .matches(it -> it.released() && it.name().startsWith("runink_pruned"));
    }

    private ApplyResult apply(ProjectBundle bundle, boolean prune) {
        return projects.apply(bench.caller(), new ApplyRequest(bundle, "", prune));
    }

    private ApplyResult back() {
        return projects.rollBack(bench.caller(), new RollbackRequest("farm", "shop", List.of()));
    }

    private ApplyRequest planned(ProjectBundle bundle) {
        return new ApplyRequest(
                bundle, platform.evaluate(bench.caller(), bundle, true).revision(), true);
    }

    private Deployed deployed(String name) {
        return Objects.requireNonNull(
                bench.barn.image().automation().deployments().get("farm/" + name));
    }

    /** Returns the connections and the deployments, whose DAGs must be stored. */
    private Map<String, String> state() {
        Map<String, String> state = new TreeMap<>();
        BarnImage image = bench.barn.image();
        Objects.requireNonNull(image.herds().get("farm"))
                .connections()
                .forEach((name, it) -> state.put("connection " + name, it.address()));
        for (Deployment it : image.automation().deployments("farm")) {
            assertThat(new DagStore(bench.home).jar(it.dagDigest())).exists();
            state.put(it.name(), it.dagDigest());
        }
        return state;
    }

    private static Map<String, String> state(ProjectBundle bundle) {
        Map<String, String> state = new TreeMap<>();
        bundle.environment()
                .connections()
                .forEach((name, it) -> state.put("connection " + name, it.address()));
        bundle.members().forEach(it -> state.put(it.deployment(), it.dag()));
        return state;
    }

    private static ProjectBundle bundle(String connection, Random random) {
        return bundle(
                connection,
                IntStream.range(0, 4)
                        .filter(it -> it == 0 || random.nextInt(3) > 0)
                        .mapToObj(it -> member("load-" + it, random.nextInt(2)))
                        .toArray(Member[]::new));
    }

    private static ProjectBundle bundle(String connection, Member... members) {
        Environment environment =
                new Environment(
                        "prod",
                        new TreeMap<>(
                                Map.of(
                                        connection,
                                        new Connection(
                                                "herds/farm/" + connection, new TreeMap<>()))),
                        new TreeMap<>());
        return new ProjectBundle(
                "shop",
                "farm",
                environment,
                null,
                "3fa9c1e",
                List.of(members),
                List.of(),
                new TreeMap<>(),
                List.of());
    }

    private static Member member(String scenario, int version) {
        return new Member(
                scenario.toLowerCase(Locale.ROOT),
                scenario,
                "",
                scenario + ".dsl",
                "sha256:" + Sha256.hex(scenario + version),
                scenario.getBytes(StandardCharsets.UTF_8),
                "");
    }

    /** Ends the process before a read or a command, or after a command has taken effect. */
    private final class MortalBarn implements Barn {

        private void step() {
            if (steps-- == 0) {
                throw new Killed();
            }
        }

        @Override
        public long submit(BarnCommand command) {
            step();
            long revision = bench.barn.submit(command);
            step();
            return revision;
        }

        @Override
        public BarnImage image() {
            step();
            return bench.barn.image();
        }

        @Override
        public String id() {
            return bench.barn.id();
        }

        @Override
        public Watch watch(long after, Consumer<Change> listener) {
            return bench.barn.watch(after, listener);
        }

        @Override
        public Barn as(Principal who) {
            return this;
        }
    }
}
