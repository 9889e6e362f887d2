package io.runink.barn.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Authorizer;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.api.barn.Automation;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.ApplyProject;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.Bookmark;
import io.runink.api.barn.Retry;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Project;
import io.runink.api.deploy.ProjectUpdate;
import io.runink.api.herd.Environment;
import io.runink.api.herd.Herd;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.ClusterImage;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import io.runink.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ProjectsTest {

    private static final Instant LATER = Samples.START.plus(Duration.ofHours(1));
    private static final Deployment ORDERS = Samples.deployment("farm", "orders");
    private static final Deployment STOCK = Samples.deployment("farm", "stock");

    /** Permits everything but what the user's name specifies: an action or a resource. */
    private static final Authorizer ALL_BUT =
            (request, _) ->
                    new Verdict(
                            !List.of(request.what().text(), request.on())
                                    .contains(request.who().name()),
                            "test",
                            "a test");

    private final InMemoryBarn barn = new InMemoryBarn(ALL_BUT);

    @BeforeEach
    void applyTwoDeployments() {
        barn.submit(Samples.herd("farm"));
        barn.submit(plan(List.of(ORDERS, STOCK)));
    }

    @Test
    void anApplyIsOneDecisionWithItsCommit() {
        State state = Samples.farm();
        ApplyProject apply = Samples.apply(state.image(), "farm", List.of(ORDERS, STOCK));

        LogEntry.Item item = state.decide(Samples.WITHOUT_SPANS, "t", 2, apply);

        assertThat(item.records()).hasSize(3);
        assertThat(item.leaf()).contains("\"on\":\"project shop at 3fa9c1e\"", "run.start");
    }

    @Test
    void aStalePlanChangesNothing() {
        List<BarnCommand> changes =
                List.of(
                        new BarnCommand.PutDeployment(Samples.daily("farm", "extra"), LATER),
                        new BarnCommand.RemoveDeployment("farm", "stock"),
                        new BarnCommand.PutHerd(otherHerd()),
                        new BarnCommand.PutDeployment(ORDERS.on("spark"), LATER));
        for (BarnCommand change : changes) {
            ApplyProject stale =
                    plan(List.of(version(ORDERS, "e"), Samples.deployment("farm", "extra")));
            barn.submit(change);
            Automation before = barn.image().automation();

            assertThatThrownBy(() -> barn.submit(stale)).hasMessageStartingWith("RNK-BARN-055");
            assertThat(barn.image().automation()).isEqualTo(before);
        }
    }

    @Test
    void aPlanStaysStaleAfterAnotherApplyIsUndone() {
        ApplyProject stale = plan(List.of(version(ORDERS, "e")));
        barn.submit(plan(List.of(version(ORDERS, "f"))));
        barn.submit(plan(List.of(ORDERS)));

        assertThatThrownBy(() -> barn.submit(stale)).hasMessageStartingWith("RNK-BARN-055");
    }

    @Test
    void runsAndPausesKeepAPlanValidAndSurviveIt() {
        ApplyProject apply = plan(List.of(version(ORDERS, "e"), STOCK));
        fire("stock", "r1");
        barn.submit(new BarnCommand.PauseDeployment("farm", "orders", true, LATER));
        Deployed unchanged = deployed("stock");

        barn.submit(apply);

        assertThat(deployed("orders").paused()).isTrue();
        assertThat(deployed("orders").deployment().dagDigest()).isEqualTo("sha256:e");
        assertThat(deployed("stock")).isEqualTo(unchanged);
    }

    @Test
    void aRepeatedOrEmptyApplyKeepsTheStateForARollback() {
        ApplyProject apply = plan(List.of(version(ORDERS, "e"), STOCK));
        barn.submit(apply);
        Project once = project();

        barn.submit(apply);
        barn.submit(plan(List.of(version(ORDERS, "e"), STOCK)));

        assertThat(project()).isEqualTo(once);
        assertThat(once.previous().deployments())
                .extracting(Deployment::dagDigest)
                .containsOnly("sha256:d");
    }

    @Test
    void prefect15332And9514ADeploymentThatLeftTheRepositoryIsPruned() {
        barn.submit(new BarnCommand.PutDeployment(Samples.deployment("farm", "manual"), LATER));
        commit("r1", "41");

        assertThatThrownBy(() -> barn.submit(plan(List.of(ORDERS), "stock", "manual")))
                .hasMessageStartingWith("RNK-BARN-056");
        barn.submit(plan(List.of(ORDERS), "stock"));

        assertThat(barn.image().automation().deployments())
                .containsOnlyKeys("farm/manual", "farm/orders");
        assertThat(project().dags()).containsOnlyKeys("orders");
        assertThat(barn.image().bookmark("farm", "Readings", "in")).isEqualTo("41");
        assertThat(barn.image().runs()).containsKey("r1");
    }

    @Test
    void prefect15697WaitingRunsAndRetriesDoNotOutliveTheirDeployment() {
        fire("stock", "running");
        place("running");
        fire("stock", "waiting");
        barn.submit(Samples.enqueue("other", "orders", LATER));

        barn.submit(plan(List.of(ORDERS), "stock"));

        assertThat(run("waiting").status()).isEqualTo(RunStatus.CANCELLED);
        assertThat(run("running").status()).isEqualTo(RunStatus.RUNNING);
        RunReport failed = Samples.report("running", RunStatus.FAILED);
        barn.submit(
                new BarnCommand.EndRun(
                        "running", RunStatus.FAILED, failed, new Retry("again", LATER)));
        assertThat(barn.image().automation().queue()).containsOnlyKeys("other");
        barn.submit(new BarnCommand.RemoveDeployment("farm", "orders"));
        assertThat(run("other").status()).isEqualTo(RunStatus.CANCELLED);
    }

    @Test
    void airflow49007And48730ARunAndItsRetryKeepTheirDag() {
        fire("orders", "r1");
        place("r1");
        Map<String, Assignment> placed = barn.image().assignments();

        barn.submit(plan(List.of(version(ORDERS, "e"), STOCK)));

        assertThat(barn.image().assignments()).isEqualTo(placed);
        RunReport failed = Samples.report("r1", RunStatus.FAILED);
        barn.submit(new BarnCommand.EndRun("r1", RunStatus.FAILED, failed, new Retry("r2", LATER)));
        assertThat(run("r2").dagDigest()).isEqualTo("sha256:d");
    }

    @Test
    void aRunThatWasPlannedBeforeAnApplyIsNotQueuedAfterIt() {
        barn.submit(plan(List.of(version(ORDERS, "e"), STOCK)));
        Moments undecided = deployed("orders").moments();

        fire("orders", "r1");

        assertThat(barn.image().runs()).isEmpty();
        assertThat(deployed("orders").moments()).isEqualTo(undecided);
    }

    @Test
    void aDeploymentIsAdoptedUnlessItBelongsToAnotherProject() {
        Deployment manual = Samples.deployment("farm", "manual");
        Deployment theirs = Samples.deployment("farm", "theirs");
        barn.submit(new BarnCommand.PutDeployment(manual, LATER));
        barn.submit(new BarnCommand.PutDeployment(theirs.with("crm", Map.of()), LATER));

        assertThatThrownBy(() -> barn.submit(plan(List.of(manual, theirs))))
                .hasMessageStartingWith("RNK-BARN-056");
        barn.submit(plan(List.of(manual)));

        assertThat(deployed("manual").deployment().project()).isEqualTo("shop");
        assertThat(project().previous().deployments()).contains(manual);
    }

    @Test
    void aRenameMovesBookmarksAndStateOnceTheOldNameIsUnused() {
        commit("r1", "41");
        fire("orders", "r2");
        barn.submit(new BarnCommand.PauseDeployment("farm", "orders", true, LATER));
        Moments decided = deployed("orders").moments();

        assertThatThrownBy(() -> barn.submit(rename("orders")))
                .hasMessageStartingWith("RNK-BARN-057")
                .hasMessageContaining("deployment 'stock'");
        assertThatThrownBy(() -> barn.submit(rename("orders", "stock")))
                .hasMessageContaining("run 'r2'");
        barn.submit(new BarnCommand.CancelRun("r2", "owner"));
        barn.submit(rename("orders", "stock"));

        assertThat(barn.image().bookmarks()).isEqualTo(Map.of("farm/Sales/in", "41"));
        assertThat(deployed("sales").paused()).isTrue();
        assertThat(deployed("sales").moments()).isEqualTo(decided);
        assertThat(project().previous().renamed()).isEqualTo(Map.of("Sales", "Readings"));
    }

    @Test
    void aLeftoverRenameNeverReplacesBookmarks() {
        commit("r1", "41");
        barn.submit(rename("orders", "stock"));
        commit("r2", "7");

        barn.submit(rename());

        assertThat(barn.image().bookmarks())
                .isEqualTo(Map.of("farm/Sales/in", "41", "farm/Readings/in", "7"));
    }

    @Test
    void anApplyNeedsTheRightsOfEveryChangeThatItMakes() {
        ApplyProject pruning = plan(List.of(ORDERS), "stock");
        ApplyProject connecting = changed(pruning, new TreeMap<>(), otherHerd());

        for (String lacking : List.of("run.start", "orders", "stock", "herd.write")) {
            assertThatThrownBy(() -> barn.as(Principal.user(lacking)).submit(connecting))
                    .hasMessageStartingWith("RNK-BARN-016");
        }
        assertThat(barn.image().herds()).containsEntry("farm", Herd.named("farm"));
        barn.as(Principal.user("herd.write")).submit(pruning);
        assertThat(project().last().removed()).isOne();
        assertThat(barn.as(Principal.user("run.read")).image().automation().projects()).isEmpty();
    }

    @Test
    void onlyProjectsEnvironmentsAndValuesRequireTheSeventhFormat() {
        SortedMap<String, String> values = new TreeMap<>(Map.of("country", "FR"));
        BarnCommand herd =
                new BarnCommand.PutHerd(
                        Herd.named("farm").in(new Environment("prod", new TreeMap<>(), values)));
        RunOrigin origin =
                new RunOrigin(
                        "",
                        "",
                        "",
                        "/workspace",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(),
                        "",
                        null,
                        "",
                        new TreeMap<>(),
                        values);
        BarnCommand run =
                new BarnCommand.EnqueueRun(
                        new BarnCommand.OpenRun(
                                "r1", "farm", "Readings", "sha256:d", List.of(), LATER, origin),
                        Samples.enqueue("r1").queued());
        BarnCommand valued =
                new BarnCommand.PutDeployment(ORDERS.with("", Map.of("country", "FR")), LATER);
        for (BarnCommand command :
                List.of(
                        valued,
                        herd,
                        run,
                        Samples.apply(Samples.farm().image(), "farm", List.of(ORDERS)))) {
            LogEntry entry =
                    new LogEntry(
                            1,
                            List.of(Samples.farm().decide(Samples.WITHOUT_SPANS, "t", 2, command)));
            State state = Samples.farm().replay(2, entry).state();
            Snapshot snapshot = Snapshot.parse(Snapshot.of(1, 2, state).bytes(), "test");

            assertThat(List.of(FormatVersion.of(command), entry.v(), snapshot.v()))
                    .containsOnly(FormatVersion.SEVENTH);
            assertThat(snapshot.state().image()).isEqualTo(state.image());
        }
        assertThat(Json.text(ORDERS) + Json.text(Automation.NONE))
                .doesNotContain("project", "parameters");
    }

    @Test
    void twoHundredChangedDeploymentsFitInAQuarterOfAnEntry() {
        List<Deployment> all =
                IntStream.range(0, 200)
                        .mapToObj(
                                it -> Samples.deployment("farm", "load-a-table-of-the-shop-" + it))
                        .toList();
        barn.submit(plan(all.stream().map(it -> version(it, "a".repeat(64))).toList()));
        ApplyProject apply = plan(all.stream().map(it -> version(it, "b".repeat(64))).toList());

        List<BarnRecord> records = Decider.decide(apply, barn.image()).records();

        assertThat(records).hasSize(201);
        assertThat(Json.bytes(records).length).isLessThan(512 * 1024);
    }

    private ApplyProject plan(List<Deployment> deployments, String... removed) {
        return Samples.apply(barn.image(), "farm", deployments, removed);
    }

    private ApplyProject rename(String... removed) {
        Deployment sales = copy(ORDERS, "sales", "Sales", "e");
        return changed(
                plan(List.of(sales), removed), new TreeMap<>(Map.of("Readings", "Sales")), null);
    }

    private static ApplyProject changed(
            ApplyProject apply, SortedMap<String, String> renamed, @Nullable Herd herd) {
        ProjectUpdate it = apply.update();
        return new ApplyProject(
                new ProjectUpdate(
                        it.herd(),
                        it.project(),
                        it.id(),
                        it.revision(),
                        it.commit(),
                        false,
                        it.deployments(),
                        it.removed(),
                        renamed,
                        herd,
                        it.scripts()),
                LATER);
    }

    private static Herd otherHerd() {
        return Herd.named("farm").within(new Herd.Quota(1, 1000, 1L << 30));
    }

    private static Deployment version(Deployment it, String digest) {
        return copy(it, it.name(), it.scenario(), digest);
    }

    private static Deployment copy(Deployment it, String name, String scenario, String digest) {
        return new Deployment(
                it.herd(),
                name,
                scenario,
                "sha256:" + digest,
                it.trigger(),
                it.rules(),
                it.node(),
                it.workspace(),
                it.inputs(),
                it.outputs(),
                null,
                "");
    }

    private void fire(String name, String run) {
        Moments seen = deployed(name).moments();
        barn.submit(
                new BarnCommand.Fire(
                        "farm",
                        name,
                        seen,
                        seen.started(LATER, run),
                        Samples.enqueue(run, name, LATER)));
    }

    private void place(String run) {
        barn.submit(
                new BarnCommand.PlaceRun(
                        run, new ClusterImage.AgentCapacity("n1", 1L << 40, 100_000)));
    }

    private void commit(String run, String position) {
        barn.submit(Samples.open(run));
        long token = barn.submit(Samples.assign(run));
        SortedMap<String, Bookmark> read = new TreeMap<>(Map.of("in", new Bookmark("", position)));
        barn.submit(new BarnCommand.CommitRun(run, token, List.of(), null, read));
        barn.submit(Samples.end(run, RunStatus.COMPLETED));
    }

    private RunRecord run(String id) {
        return Objects.requireNonNull(barn.image().runs().get(id));
    }

    private Deployed deployed(String name) {
        return Objects.requireNonNull(barn.image().automation().deployments().get("farm/" + name));
    }

    private Project project() {
        return Objects.requireNonNull(barn.image().automation().projects().get("farm/shop"));
    }

    @Test
    void aRenameDoesNotResumeFromTheBookmarksOfAnEarlierScenario() {
        commit("r1", "41");
        barn.submit(rename("orders", "stock"));
        barn.submit(plan(List.of(ORDERS), "sales"));
        commit("r2", "99");

        assertThatThrownBy(() -> barn.submit(rename("orders")))
                .hasMessageContainingAll("RNK-BARN-057", "'Sales' has bookmarks too");
    }

    @Test
    void aDeploymentIsNotRenamedWhileItsRunWaits() {
        fire("orders", "r1");
        ApplyProject rename = plan(List.of(Samples.deployment("farm", "sales"), STOCK), "orders");

        assertThatThrownBy(() -> barn.submit(rename))
                .hasMessageContainingAll("RNK-BARN-057", "deployment 'orders'", "run 'r1'");
        assertThat(run("r1").status().ended()).isFalse();
        barn.submit(new BarnCommand.CancelRun("r1", "owner"));
        barn.submit(rename);
        assertThat(project().dags()).containsOnlyKeys("sales", "stock");
    }
}
