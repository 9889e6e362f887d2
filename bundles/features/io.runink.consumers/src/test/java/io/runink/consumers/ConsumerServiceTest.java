package io.runink.consumers;

import static io.runink.barn.state.testing.Samples.assign;
import static io.runink.barn.state.testing.Samples.end;
import static io.runink.barn.state.testing.Samples.report;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Action;
import io.runink.api.access.Authorizer;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.Bookmark;
import io.runink.api.dag.Node;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Trigger;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.node.NodeLink;
import io.runink.api.notice.Notice;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunStatus;
import io.runink.json.Json;
import io.runink.service.Caller;
import io.runink.service.ProblemDetail;
import io.runink.service.consumer.ConsumerService;
import io.runink.service.consumer.ConsumerService.CaptureCheck;
import io.runink.service.consumer.ConsumerService.ConsumerName;
import io.runink.service.consumer.ConsumerService.ConsumerQuery;
import io.runink.service.consumer.ConsumerService.ConsumerRelease;
import io.runink.service.consumer.ConsumerService.ConsumerState;
import io.runink.service.consumer.ConsumerService.ConsumerSummary;
import io.runink.service.consumer.ConsumerService.ReleaseConsumer;
import io.runink.service.consumer.LogAccess;
import io.runink.service.deploy.DeploymentService;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.testing.Samples;
import io.runink.servicekit.testing.ServiceBench;
import io.runink.spi.change.LogBookmark;
import io.runink.support.run.ChangeConsumers;
import io.runink.support.run.LogWork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Consumers on the real state machine, with a fake database. */
final class ConsumerServiceTest {

    private static final String TABLE = "store://db:1/shop/orders";
    private static final String COPY = "store://db:1/warehouse/orders";
    private static final ConsumerAlerts LIMITS = new ConsumerAlerts(Duration.ofMinutes(10), 1000);

    private final List<LogWork> calls = new ArrayList<>();
    private ServiceBench bench;
    private ConsumerService consumers;
    private DeploymentService deployments;
    private ConsumerMonitor monitor;
    private String name;
    private long retained = 5000;
    private boolean reachable = true;
    private boolean gap;
    private Runnable duringCheck = () -> {};

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        bench = new ServiceBench(root);
        bench.store();
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("farm")));
        AtomicFile.write(new DagStore(bench.home).jar(Samples.DIGEST), "jar", "jar");
        bench.compiler.opened =
                dag ->
                        dag.with(
                                dag.labels(),
                                dag.nodes().stream().map(ConsumerServiceTest::captured).toList(),
                                dag.authorities());
        LogAccess database =
                (_, call) -> {
                    if (!reachable) {
                        throw new RuninkException(Samples.problem(ExitStatus.REFUSED));
                    }
                    calls.add(call.work());
                    if (gap && !call.work().tables().getFirst().position().isEmpty()) {
                        duringCheck.run();
                        return new CaptureCheck(
                                "",
                                List.of(ProblemDetail.of(Samples.problem(ExitStatus.REFUSED))),
                                List.of(),
                                null);
                    }
                    return new CaptureCheck("", List.of(), List.of(), retained);
                };
        bench.services.add(LogAccess.class, database, () -> database);
        consumers = bench.services.need(ConsumerService.class);
        deployments = bench.services.need(DeploymentService.class);
        monitor =
                new ConsumerMonitor(
                        new Consumers(bench.services.provider()),
                        bench.services.provider().lazy(NodeLink.class));
        name = ChangeConsumers.name(bench.barn.id(), "farm", "orders", "/raw", "");
    }

    private static Node captured(Node node) {
        return switch (node) {
            case Node.Source it ->
                    new Node.Source(
                            it.name(),
                            TABLE,
                            it.contract(),
                            true,
                            new TreeMap<>(Map.of("changes", List.of("latest"))));
            case Node.Sink it -> new Node.Sink(it.name(), COPY, it.contract(), it.options());
            default -> node;
        };
    }

    private Deployment deploy(String deployment, String schedule, Map<String, String> outputs) {
        Deployment it =
                new Deployment(
                        "farm",
                        deployment,
                        "orders",
                        Samples.DIGEST,
                        new Trigger(schedule, Trigger.UTC, Duration.ZERO),
                        Rules.STANDARD,
                        Barn.ALONE,
                        bench.directory.toString(),
                        new TreeMap<>(),
                        new TreeMap<>(outputs),
                        null,
                        "");
        bench.barn.submit(new BarnCommand.PutDag("farm", "orders", Samples.DIGEST));
        bench.barn.submit(new BarnCommand.PutDeployment(it, Instant.now()));
        return it;
    }

    private Deployment deploy(String deployment) {
        return deploy(deployment, "every hour", Map.of());
    }

    private List<ConsumerRelease> remove(String deployment) {
        return deployments
                .remove(bench.caller(), new DeploymentService.DeploymentName("", deployment))
                .consumers();
    }

    private long open(String run, boolean described) {
        RunOrigin origin =
                new RunOrigin(
                        "",
                        "",
                        "",
                        "/work",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(),
                        "");
        bench.barn.submit(new BarnCommand.PutDag("farm", "orders", Samples.DIGEST));
        bench.barn.submit(
                new BarnCommand.OpenRun(
                        run,
                        "farm",
                        "orders",
                        Samples.DIGEST,
                        List.of(),
                        Instant.now(),
                        described ? origin : null));
        return bench.barn.submit(assign(run, "farm", Samples.DIGEST));
    }

    private void finish(String run, RunStatus status) {
        bench.barn.submit(end(run, status));
        bench.runs.past.add(Objects.requireNonNull(bench.barn.image().runs().get(run)));
    }

    /** Stores a bookmark that is two hours old, by a run that no longer shows its login. */
    private void commit(String consumer) {
        Instant complete = Instant.now().minus(Duration.ofHours(2));
        String owner =
                Json.text(
                        Map.of(
                                "source",
                                "raw",
                                "variant",
                                "",
                                "uri",
                                TABLE,
                                "options",
                                "",
                                "sinks",
                                List.of(COPY)));
        Map<String, Bookmark> moved =
                Map.of(
                        "raw",
                        new Bookmark(
                                "", new LogBookmark(consumer, complete, false, 7, "0/1").text()),
                        "raw@owner",
                        new Bookmark("", owner));
        bench.barn.submit(
                new BarnCommand.CommitRun(
                        "r0", open("r0", false), List.of(), null, new TreeMap<>(moved)));
        finish("r0", RunStatus.COMPLETED);
    }

    private List<ConsumerSummary> list() {
        return consumers.list(bench.caller(), new ConsumerQuery("", "")).consumers();
    }

    private ConsumerRelease release(boolean forget) {
        return consumers.release(bench.caller(), new ReleaseConsumer("", name, forget));
    }

    private List<String> alertsAfter(int minutes) {
        Instant now = Instant.now().plus(Duration.ofMinutes(minutes));
        monitor.measure(now);
        monitor.sample(LIMITS, now);
        return bench.barn.image().automation().notices().values().stream()
                .filter(it -> !it.acknowledged())
                .map(Notice::text)
                .toList();
    }

    @Test
    void theLastDeploymentReleasesTheStoredConsumerAndLeavesItsBookmark() {
        deploy("one");
        deploy("two");
        commit("before_a_rename");
        assertThat(list())
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.deployments()).containsExactly("one", "two");
                    assertThat(it.lagSeconds()).isGreaterThanOrEqualTo(7200);
                    assertThat(it.retainedBytes()).isEqualTo(7);
                });

        assertThat(remove("one").getFirst().detail()).contains("deployment 'two' uses");
        assertThat(calls).isEmpty();
        assertThat(remove("two").getFirst().released()).isTrue();

        assertThat(calls)
                .singleElement()
                .matches(it -> it.release() && it.consumer().equals("before_a_rename"))
                .matches(it -> !it.tables().getFirst().position().isEmpty());
        assertThat(list()).isEmpty();
        assertThat(bench.barn.image().bookmarks()).containsKey("farm/orders/raw");
    }

    @Test
    void aRemovalWarnsAboutAHeldRun() {
        deploy("one");
        commit(name);
        long token = open("r1", true);
        bench.barn.submit(
                new BarnCommand.HoldRun("r1", token, List.of(), report("r1", RunStatus.HELD)));

        assertThat(remove("one").getFirst().released()).isTrue();

        assertThat(bench.warnings.getFirst().text())
                .contains("RNK-CONSUMER-006", "runi runs discard r1");
    }

    @Test
    void aDeploymentWithOtherSinksHasItsOwnConsumer() {
        String sink = Samples.dag("farm").nodes(Node.Sink.class).findFirst().orElseThrow().name();
        deploy("one");
        deploy("two", "every hour", Map.of(sink, COPY + "2"));
        commit(name);

        assertThat(remove("two"))
                .extracting(ConsumerRelease::name)
                .containsExactly(
                        ChangeConsumers.name(bench.barn.id(), "farm", "orders", "/raw", "two"));
        assertThat(list()).extracting(ConsumerSummary::name).containsExactly(name);
    }

    @Test
    void aFailedReleaseIsReportedAndTheConsumerRemainsListed() {
        deploy("one");
        commit(name);
        reachable = false;

        assertThat(remove("one").getFirst().released()).isFalse();

        assertThat(bench.warnings.getFirst().text())
                .contains("RNK-CONSUMER-004", "RNK-TEST-001", "consumers release " + name);
        assertThat(list().getFirst().state()).isEqualTo(ConsumerState.UNDEPLOYED);
        assertThatThrownBy(() -> release(false)).hasMessageContaining("RNK-CONSUMER-003");
        assertThat(alertsAfter(0)).singleElement().asString().contains("cannot be measured");
        assertThat(release(true).released()).isFalse();
        assertThat(list()).isEmpty();
        assertThat(alertsAfter(1)).isEmpty();
    }

    @Test
    void theConsumerOfAFailedFirstRunCanBeReleasedUntilAnotherRunCreatesIt() {
        open("r1", true);
        assertThatThrownBy(() -> release(false))
                .hasMessageContainingAll("RNK-CONSUMER-002", "run r1");
        finish("r1", RunStatus.FAILED);
        assertThat(alertsAfter(0)).singleElement().asString().contains("4.9 KiB", "undeployed");

        assertThat(release(false).released()).isTrue();
        assertThat(list()).isEmpty();

        open("r2", true);
        finish("r2", RunStatus.FAILED);
        assertThat(list()).extracting(ConsumerSummary::name).containsExactly(name);
    }

    @Test
    void aPausedDeploymentWarnsAndIsStillMeasured() {
        Deployment one = deploy("one");
        commit(name);
        assertThatThrownBy(() -> release(false)).hasMessageContaining("deployment 'one'");
        bench.barn.submit(new BarnCommand.PauseDeployment("farm", "one", true, Instant.now()));

        new Consumers(bench.services.provider()).paused(bench.context().caller(), one);

        assertThat(bench.warnings.getFirst().code()).isEqualTo("RNK-CONSUMER-005");
        assertThat(alertsAfter(0)).singleElement().asString().contains("4.9 KiB", "paused");
        assertThat(alertsAfter(1)).hasSize(1);
        assertThat(calls).hasSize(1);
        assertThat(list().getFirst().retainedBytes()).isEqualTo(5000);
        retained = 10;
        assertThat(alertsAfter(16)).isEmpty();
        retained = 2000;
        assertThat(alertsAfter(32)).hasSize(1);
    }

    @Test
    void onlyAContinuousDeploymentRaisesAnAlertForItsLag() {
        retained = 0;
        deploy("one");
        commit(name);
        assertThat(alertsAfter(0)).isEmpty();

        deploy("one", "continuously every 5s", Map.of());

        assertThat(alertsAfter(0))
                .containsExactly("deployment 'one' is 120 minutes behind store://db:1/shop");
    }

    @Test
    void readersCannotReleaseAndOthersSeeNothing() {
        deploy("one");
        Principal reader = Principal.user("reader", List.of());
        Authorizer policies =
                (request, _) ->
                        new Verdict(
                                request.who().equals(reader) && request.what() == Action.RUN_READ,
                                "rule",
                                "a test");
        bench.services.add(Authorizer.class, policies, () -> policies);
        Caller viewer = bench.caller().as(reader);
        Caller stranger = viewer.as(Principal.user("stranger", List.of()));
        var request = new ReleaseConsumer("", name, false);

        assertThat(consumers.list(viewer, new ConsumerQuery("", "one")).consumers()).hasSize(1);
        assertThat(consumers.list(stranger, new ConsumerQuery("", "")).consumers()).isEmpty();
        assertThatThrownBy(() -> consumers.release(viewer, request))
                .hasMessageContaining("may not");
        assertThatThrownBy(() -> consumers.check(viewer, new ConsumerName("", name)))
                .hasMessageContaining("may not");
        assertThatThrownBy(() -> consumers.release(stranger, request))
                .hasMessageContaining("RNK-CONSUMER-001");
        assertThat(calls).isEmpty();
    }

    @Test
    void aGapFailsTheCheckOfAnActiveConsumerUnlessARunHasOvertakenIt() {
        deploy("one");
        commit(name);
        gap = true;
        var request = new ConsumerService.ConsumerName("", name);
        assertThat(consumers.check(bench.caller(), request).problems()).hasSize(1);

        Bookmark moved =
                new Bookmark(
                        Objects.requireNonNull(
                                bench.barn.image().bookmarks().get("farm/orders/raw")),
                        new LogBookmark(name, Instant.now(), false, 7, "0/2").text());
        var commit =
                new BarnCommand.CommitRun(
                        "r1",
                        open("r1", false),
                        List.of(),
                        null,
                        new TreeMap<>(Map.of("raw", moved)));
        duringCheck = () -> bench.barn.submit(commit);

        assertThat(consumers.check(bench.caller(), request).problems()).isEmpty();
    }
}
