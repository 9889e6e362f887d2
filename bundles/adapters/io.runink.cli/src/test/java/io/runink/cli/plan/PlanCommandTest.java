package io.runink.cli.plan;

import static io.runink.cli.plan.PlanFixture.HERD;
import static io.runink.cli.plan.PlanFixture.contract;
import static io.runink.cli.plan.PlanFixture.copy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Principal;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BookmarkForecast;
import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Outcome;
import io.runink.api.herd.Connection;
import io.runink.api.herd.Herd;
import io.runink.api.herd.HerdReader;
import io.runink.api.herd.IsolationLevel;
import io.runink.cli.CliFixture.Result;
import io.runink.json.Json;
import io.runink.service.Caller;
import io.runink.service.InputFile;
import io.runink.service.plan.PlanService;
import io.runink.service.plan.ProjectBundle;
import io.runink.service.plan.ProjectPlan;
import io.runink.service.registry.ContractVersion;
import io.runink.service.registry.DagRegistry;
import io.runink.service.run.RunPurpose;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.testing.Samples;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PlanCommandTest {

    private static final Contract ORDER = contract("order", "1.0.0", "id", "email", "amount");
    private static final Dag LOAD = copy("Load orders", "in.json", "orders.json", ORDER, true);

    @TempDir Path root;
    private PlanFixture bench;

    @BeforeEach
    void createAHome() throws IOException {
        bench = new PlanFixture(root);
    }

    private Result plan(int status, List<Dag> scenarios, String... options) {
        bench.scenarios = scenarios;
        Result result = bench.plan(options);
        assertThat(result.status()).as(result.toString()).isEqualTo(status);
        return result;
    }

    private static Dag load(Contract contract, boolean masked, String... labels) {
        return copy("Load orders", "in.json", "orders.json", contract, masked, labels);
    }

    @Test
    void aPlanListsNewDeploymentsAndRecordsNothing() {
        long revision = bench.barn.image().revision();
        Dag manual = copy("By hand", "in.json", "x.json", ORDER, true, "manual=yes");
        Dag open = copy("Übersicht", "in.json", "open.json", ORDER, false);

        assertThat(plan(0, List.of(LOAD, manual, open), "--out", "plan.json").out())
                .contains(
                        "+ contract order@1.0.0",
                        "+ deployment load-orders",
                        "+ deployment ubersicht",
                        "new personal column 'email' in json://ROOT/work/orders.json: redact",
                        "protection of 'email' in json://ROOT/work/orders.json: redact, from"
                                + " order.email",
                        "warning RNK-CHANGE-009",
                        "no trigger, so not deployed: 'By hand'",
                        "2 to create, 0 to change, 0 to remove, 0 unchanged.");
        assertThat(bench.barn.image().revision()).isEqualTo(revision);
        assertThat(bench.cli.home).isEmptyDirectory();
        assertThat(bench.cli.directory.resolve("plan.json"))
                .content()
                .contains(bench.bundle().digest());
    }

    @Test
    void anAppliedProjectHasNoChanges() {
        bench.apply(LOAD);
        assertThat(plan(0, List.of(LOAD)).out())
                .contains("0 to change, 0 to remove, 1 unchanged.")
                .doesNotContain("RNK");
    }

    @Test
    void aBreakingContractNamesItsConsumersAndCanBeAccepted() {
        Dag inside =
                copy(
                        "Report",
                        "orders.json",
                        "report.json",
                        contract("own", "1.0.0", "id", "amount"),
                        false);
        bench.apply(LOAD, inside);
        bench.deploy("billing", "", copy("Bill", "copy.json", "bill.json", ORDER, true));
        List<Dag> breaking = List.of(load(contract("order", "1.1.0", "id", "email"), true), inside);

        assertThat(plan(1, breaking).out())
                .contains(
                        "column 'amount': removed",
                        "RNK-CHANGE-005: contract 'order@1.1.0' breaks deployment 'billing' (herd",
                        "the new output of 'load-orders' breaks deployment 'report' (this project)",
                        "RNK-CHANGE-006: contract 'order@1.1.0' is a major change");
        assertThatThrownBy(() ->
                        bench.plans
                                .evaluate(bench.cli.caller(), bench.bundle(), false)
                                .requireClean())
                .hasMessageContaining("--accept contract:order");
        plan(0, breaking, "--accept=contract:order,output:load-orders", "--accept=version:order");
    }

    @Test
    void aChangedContractRequiresANewVersion() {
        bench.apply(LOAD);
        Contract wider = contract("order", "1.0.0", "id", "email", "amount", "note");
        assertThat(plan(1, List.of(load(wider, true))).out())
                .contains("'order@1.0.0' has different contents");
    }

    @Test
    void removingAProducerBreaksItsReaders() {
        Dag reader = copy("Report", "orders.json", "report.json", ORDER, true);
        bench.apply(LOAD, reader);
        assertThat(plan(1, List.of(reader), "--prune").out())
                .contains("- deployment load-orders", "removing an output of 'load-orders' breaks");
    }

    @Test
    void withoutPoliciesAWeakerMaskMustBeAccepted() {
        bench.apply(LOAD);
        List<Dag> weaker = List.of(load(ORDER, false));
        assertThat(plan(1, weaker, "--try").out())
                .contains("RNK-CLI-037", "redact -> unmasked", "load-orders: skipped");
        assertThat(bench.cli.runs.requests).isEmpty();
        plan(0, weaker, "--accept", "mask:load-orders");

        // A manual run records the weaker masks, but the deployment still has the stronger ones.
        bench.plans.record(bench.cli.caller(), bench.bundle());
        assertThat(plan(1, weaker).out()).contains("is no longer masked");
    }

    @Test
    void withPoliciesAWeakerMaskRequiresTheApprovalOfAnotherUser() {
        bench.apply(LOAD);
        bench.enforcePolicies();
        List<Dag> weaker = List.of(load(ORDER, false));
        assertThat(plan(1, weaker, "--as", "alice", "--accept", "mask:load-orders", "--try").out())
                .contains("RNK-CLI-037", "runi plan --propose");
        assertThat(bench.cli.runs.requests).isEmpty();
        assertThat(ContractVersion.all(bench.barn.image())).noneMatch(ContractVersion::proposed);

        String out = plan(1, weaker, "--as", "alice", "--propose").out();
        String proposal = out.replaceFirst("(?s).*runi contract approve (\\S+) .*", "$1");
        assertThat(bench.cli.run("contract", "approve", proposal, "--as", "bob").status()).isZero();
        plan(0, weaker, "--as", "alice");
    }

    @Test
    void aViewerMayPlanButNeitherTryNorPropose() {
        bench.apply(LOAD);
        bench.enforcePolicies();
        plan(0, List.of(LOAD), "--as", "viewer");
        plan(ExitStatus.REFUSED.code(), List.of(LOAD), "--as", "viewer", "--try");
        plan(ExitStatus.REFUSED.code(), List.of(LOAD), "--as", "viewer", "--propose");
    }

    @Test
    void aRenamedScenarioKeepsItsBookmarksOnlyWithItsPreviousName() {
        bench.apply(LOAD);
        bench.bookmark("Load orders");
        List<String> owners = new ArrayList<>();
        BookmarkForecast forecast =
                (_, run, _, _) -> {
                    owners.add(run.scenario());
                    return List.of();
                };
        bench.cli.services.add(BookmarkForecast.class, this, () -> forecast);

        Dag renamed = copy("Copy orders", "in.json", "orders.json", ORDER, true);
        assertThat(plan(1, List.of(renamed)).out())
                .contains("RNK-CHANGE-008", "@module(was=\"Load orders\")");
        Dag moved = copy("Copy orders", "in.json", "orders.json", ORDER, true, "was=Load orders");
        assertThat(plan(0, List.of(moved)).out())
                .contains(
                        "name: load-orders -> copy-orders",
                        "takes over the bookmarks",
                        "0 to remove");
        assertThat(owners).containsExactly("Load orders");
    }

    @Test
    void missingSecretsAndConnectionsAreErrors() {
        Dag needy = copy("Load", "{inbox}/in.json", "orders.json", ORDER, true, "secret=db");
        assertThat(plan(1, List.of(needy)).out())
                .contains("RNK-CHANGE-007", "RNK-CONNECTION-", "new secret db", "new host db:5432");
        bench.connections.put("inbox", new Connection("inbox", new TreeMap<>()));
        assertThat(plan(0, List.of(needy), "--accept", "secret:db").out())
                .contains("+ connection inbox", "address: inbox");
    }

    @Test
    void manualChangesAndOtherOwnersAreReported() {
        bench.apply(LOAD);
        bench.deploy("load-orders", HERD, load(ORDER, true, "hotfix=yes"));
        bench.deploy("nightly", "", LOAD);
        bench.deploy("taken", "other", copy("Other", "a.json", "b.json", ORDER, true));
        Dag taken = copy("Taken", "a.json", "b.json", ORDER, true);
        assertThat(plan(1, List.of(LOAD, taken)).out())
                .contains("reverts changes made by hand: DAG", "RNK-CHANGE-010", "RNK-CHANGE-004");
    }

    @Test
    void aHerdFileThatIsNotAppliedIsAWarning() throws IOException {
        Files.createDirectories(bench.cli.directory.resolve("herd"));
        Files.writeString(bench.cli.directory.resolve("herd/shop.herd"), "");
        Herd other = Herd.named(HERD).accepting(IsolationLevel.NONE);
        bench.cli.services.add(HerdReader.class, this, () -> (_, _) -> Outcome.done(other));
        assertThat(plan(0, List.of(LOAD)).out()).contains("warning RNK-CHANGE-011");
    }

    @Test
    void namesAndEnvironmentsAreRequired() {
        assertThat(bench.cli.run("plan").err()).contains("RNK-CHANGE-001");
        Dag twin = copy("load-orders", "in.json", "x.json", ORDER, true);
        Dag digits = copy("2024", "in.json", "y.json", ORDER, true);
        assertThat(plan(ExitStatus.BAD_INPUT.code(), List.of(LOAD, twin, digits)).err())
                .contains("RNK-CHANGE-003", "another scenario has too", "starting with a letter");
    }

    @Test
    void aServerVerifiesAndConfinesAnUpload() throws IOException {
        Caller remote = Caller.remote(Principal.OWNER, bench.cli.context().kernel());
        bench.scenarios = List.of(copy("Load", "{inbox}/a.json", "herds/shop/b.json", ORDER, true));
        bench.connections.put("inbox", new Connection("herds/shop/in", new TreeMap<>()));
        String json = Json.text(bench.bundle());
        assertThat(upload(remote, json).blocked()).isFalse();

        assertThatThrownBy(() -> upload(remote, json.replace("herds/shop/in", "herds/shop/../x")))
                .hasMessageContaining("RNK-CLI-017");
        for (String invalid :
                List.of(
                        json.replace("herds/shop/in", "json://host:1/in"),
                        "null",
                        "{}",
                        json.replace("\"was\":\"\"", "\"was\":\"x\""),
                        json.replace("sha256:", "sha256:0"))) {
            assertThatThrownBy(() -> upload(remote, invalid))
                    .hasMessageContaining("RNK-CHANGE-002");
        }
        bench.scenarios = List.of(LOAD);
        assertThatThrownBy(() -> upload(remote, Json.text(bench.bundle())))
                .hasMessageContaining("RNK-CLI-017");
    }

    private ProjectPlan upload(Caller caller, String json) throws IOException {
        Path file = Files.writeString(root.resolve("project.json"), json);
        return bench.plans.planFile(
                caller,
                new PlanService.PlanUpload(
                        new InputFile("project.json", () -> file), false, false, false));
    }

    @Test
    void markdownContainsUserTextOnlyInsideCodeBlocks() {
        Dag odd = copy("a\n```\n@all <b>", "in.json", "x.json", ORDER, true);
        List<String> lines = plan(0, List.of(odd), "--markdown").out().lines().toList();
        assertThat(lines)
                .filteredOn(it -> it.stripLeading().startsWith("```"))
                .containsExactly("```diff", "```");
        assertThat(lines.subList(0, lines.indexOf("```diff"))).noneMatch(it -> it.contains("@all"));
    }

    /** Plans a change with --try. Each run writes the next output, or fails if there is none. */
    private Result tried(int status, String option, String... outputs) {
        bench.apply(LOAD);
        bench.outputs(List.of(outputs));
        return plan(status, List.of(load(ORDER, true, "edited=yes")), "--try", option);
    }

    private static String row(int id, String email, int amount) {
        return "{\"id\":%d,\"email\":\"%s\",\"amount\":%d}\n".formatted(id, email, amount);
    }

    @Test
    void outputsAreComparedByKeyWithoutPersonalValues() {
        String old = row(1, "a@x", 5) + row(2, "b@x", 6) + row(3, "c@x", 7);
        String now = row(4, "d@x", 1) + row(2, "e@x", 8) + row(1, "a@x", 5);
        assertThat(tried(0, "--out=plan.json", old, now, old).out())
                .contains(
                        "Output of load-orders: different",
                        "3 -> 3 rows; 1 added, 1 removed, 1 changed in amount, email",
                        "changed id=2: amount 6 -> 8, email (hidden) -> (hidden)")
                .doesNotContain("@x");
        assertThat(bench.cli.directory.resolve("plan.json")).content().doesNotContain("id=2");
        assertThat(bench.cli.runs.requests)
                .hasSize(3)
                .allMatch(it ->
                        it.outputs().toString().contains(RunPurpose.SCRATCH)
                                && it.deployment().isEmpty());
    }

    @Test
    void aSourceThatChangesMakesTheResultUncertain() {
        assertThat(tried(0, "--markdown", row(1, "a", 1), row(1, "a", 2), row(1, "a", 2)).out())
                .contains("Output of load-orders: uncertain")
                .doesNotContain("id=1");
    }

    @Test
    void outputsMayBeLargerThanGoldenFiles() {
        String rows =
                IntStream.range(0, 100_001)
                        .mapToObj(it -> "{\"id\":" + it + "}\n")
                        .collect(Collectors.joining());
        assertThat(tried(0, "--markdown", rows, rows).out()).contains("100001 rows, no difference");
    }

    @Test
    void aNewDagThatFailsBlocksThePlan() {
        assertThat(tried(1, "--markdown", row(1, "a", 1)).out()).contains("RNK-CHANGE-012");
    }

    @Test
    void aNewDagThatCannotStartBlocksThePlanAndItsFile() {
        bench.refusal = Samples.problem(ExitStatus.BAD_INPUT);
        assertThat(tried(1, "--out=plan.json", row(1, "a", 1)).out()).contains("RNK-CHANGE-012");

        assertThat(bench.cli.run("apply", "plan.json").err())
                .contains("RNK-CHANGE-012", "--accept try:load-orders");
    }

    private Deployment deployed() {
        return bench.barn.image().automation().deployments(HERD).getFirst();
    }

    @Test
    void onlyTheOldDagIsTriedWithTheInputsThatWereSetByHand() {
        bench.apply(LOAD);
        String manual =
                Json.text(deployed())
                        .replace("\"inputs\":{}", "\"inputs\":{\"in\":\"json://x.json\"}");
        bench.barn.submit(
                new BarnCommand.PutDeployment(
                        Json.read(manual.getBytes(StandardCharsets.UTF_8), Deployment.class),
                        Instant.EPOCH));
        bench.outputs(List.of(row(1, "a", 1), row(1, "a", 1)));
        List<Dag> edited = List.of(load(ORDER, true, "edited=yes"));

        plan(0, edited, "--try");
        assertThat(bench.cli.runs.requests).map(it -> it.inputs().size()).containsExactly(1, 0);

        bench.barn.submit(new BarnCommand.PutDeployment(deployed().on("spark"), Instant.EPOCH));
        assertThat(plan(0, edited, "--try").out()).contains("skipped", "engine 'spark'");
    }

    @Test
    void aRenameRequiresThatBothNamesAreFree() {
        bench.apply(LOAD);
        bench.bookmark("Load orders");
        bench.cli.services.add(BookmarkForecast.class, this, () -> (_, _, _, _) -> List.of());
        Dag moved = copy("Copy orders", "in.json", "orders.json", ORDER, true, "was=Load orders");
        assertThat(
                        plan(
                                        ExitStatus.BAD_INPUT.code(),
                                        List.of(moved, load(ORDER, true, "manual=yes")))
                                .err())
                .contains("'Load orders' is used more than once");

        bench.deploy("nightly", "", LOAD);
        assertThat(plan(1, List.of(moved)).out())
                .contains("RNK-CHANGE-013", "deployment 'nightly' still uses it");

        bench.bookmark("Copy orders");
        assertThat(plan(1, List.of(moved)).out()).contains("'Copy orders' has bookmarks too");
    }

    @Test
    void aWorkspaceThatKeepsNoDeploymentMayBeAnotherRepository() {
        bench.apply(LOAD);
        List<Dag> other = List.of(copy("Other", "a.json", "b.json", ORDER, true));

        assertThat(plan(1, other, "--prune").out()).contains("--accept project:shop");
        assertThat(plan(0, other, "--prune", "--accept=project:shop").out())
                .contains("1 to remove");
    }

    @Test
    void withoutPruningADeletedScenarioIsStillAConsumer() {
        bench.apply(LOAD, copy("Report", "orders.json", "report.json", ORDER, true));
        List<Dag> breaking = List.of(load(contract("order", "2.0.0", "id", "email"), true));

        assertThat(plan(1, breaking).out())
                .contains("breaks deployment 'report'", "RNK-CHANGE-014", "0 to remove");
        assertThat(plan(0, breaking, "--prune").out()).contains("- deployment report");
    }

    @Test
    void aConnectionThatAnotherDeploymentNeedsBlocksThePlan() {
        bench.connections.put("inbox", new Connection("inbox", new TreeMap<>()));
        bench.apply(LOAD);
        bench.deploy("other", "", copy("Other", "{inbox}/a.json", "b.json", ORDER, true));
        bench.connections.clear();

        assertThat(plan(1, List.of(LOAD)).out())
                .contains("the environment breaks deployment 'other'");
    }

    @Test
    void aClientCannotDefineAHerd() throws IOException {
        Caller remote = Caller.remote(Principal.OWNER, bench.cli.context().kernel());
        ProjectBundle bundle =
                new ProjectBundle(
                        "new",
                        "new",
                        bench.bundle().environment(),
                        Herd.named("new").accepting(IsolationLevel.NONE),
                        "",
                        List.of(),
                        List.of(),
                        new TreeMap<>(),
                        List.of());

        assertThatThrownBy(upload(remote, Json.text(bundle))::requireClean)
                .hasMessageContaining("RNK-CHANGE-011");
        assertThat(bench.plans.evaluate(bench.cli.caller(), bundle, false).blocked()).isFalse();
    }

    @Test
    void withoutPoliciesARollbackToAWeakerMaskMustBeAcceptedEveryTime() {
        bench.apply(load(ORDER, false));
        DagArchive open = DagStore.known(bench.cli.context(), deployed().dagDigest()).inHerd(HERD);
        bench.apply(LOAD);
        DagRegistry.AdmissionRequest request =
                new DagRegistry.AdmissionRequest(open, Map.of(), "load-orders");

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> readmit(request))
                    .hasMessageContainingAll("RNK-CLI-037", "--accept mask:load-orders");
            readmit(request, "mask:load-orders");
        }
    }

    private void readmit(DagRegistry.AdmissionRequest request, String... accepted) {
        bench.plans.readmit(
                bench.cli.caller(),
                new PlanService.Readmission(Herd.named(HERD), request, List.of(accepted)));
    }
}
