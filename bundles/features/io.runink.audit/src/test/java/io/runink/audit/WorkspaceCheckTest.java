package io.runink.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Principal;
import io.runink.api.command.KernelInfo;
import io.runink.api.dag.Node;
import io.runink.api.deploy.Settings;
import io.runink.api.deploy.Trigger;
import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.evolution.Comparison;
import io.runink.api.evolution.ContractComparer;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.ScenarioReader;
import io.runink.api.scenario.Tag;
import io.runink.api.synth.Golden;
import io.runink.service.Caller;
import io.runink.service.ProblemDetail;
import io.runink.service.ServiceError;
import io.runink.service.workspace.WorkspaceCheck;
import io.runink.service.workspace.WorkspaceCheck.CheckKind;
import io.runink.service.workspace.WorkspaceCheck.CheckReport;
import io.runink.service.workspace.WorkspaceCheck.CheckRequest;
import io.runink.service.workspace.WorkspaceCheck.CheckResult;
import io.runink.service.workspace.WorkspaceCheck.CheckStatus;
import io.runink.service.workspace.WorkspaceCheck.EarlierContracts;
import io.runink.servicekit.Services;
import io.runink.servicekit.file.WorkspaceSearch;
import io.runink.servicekit.testing.Samples;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WorkspaceCheckTest {

    private static final EarlierContracts NONE = (_, _) -> List.of();

    @TempDir Path root;

    private ServiceBench bench;

    @BeforeEach
    void start() throws IOException {
        bench = new ServiceBench(root);
        bench.services.add(ContractComparer.class, this, () -> (_, _) -> new Comparison(List.of()));
        bench.services.add(ScenarioReader.class, this, () -> WorkspaceCheckTest::scenario);
    }

    /** Reads a file as one scenario, whose golden directory is the file's content. */
    private static Outcome<List<Scenario>> scenario(String file, String text) {
        Location place = new Location(file, 1, 1);
        Tag.Argument folder = new Tag.Argument("", new Tag.Value.Text(text), place);
        List<Tag> tags =
                text.isEmpty() ? List.of() : List.of(new Tag("golden", List.of(folder), place));
        return Outcome.done(List.of(new Scenario("", "orders", tags, List.of(), place)));
    }

    private void write(String... namesAndTexts) throws IOException {
        for (int i = 0; i < namesAndTexts.length; i += 2) {
            Path file = bench.directory.resolve(namesAndTexts[i]);
            Files.createDirectories(file.resolveSibling(""));
            Files.writeString(file, namesAndTexts[i + 1]);
        }
    }

    private CheckReport check(Services services, String since, EarlierContracts earlier) {
        return new DefaultWorkspaceCheck(services)
                .check(bench.caller(), new CheckRequest(since, earlier, null));
    }

    private CheckReport check() {
        return check(bench.services.provider(), "", NONE);
    }

    private static List<String> codes(CheckReport report, CheckStatus status) {
        return report.checks().stream()
                .filter(it -> it.status() == status)
                .flatMap(it -> it.problems().stream())
                .map(ProblemDetail::code)
                .toList();
    }

    private static CheckResult first(CheckReport report, CheckKind kind) {
        return report.checks().stream().filter(it -> it.kind() == kind).findFirst().orElseThrow();
    }

    @Test
    void anEmptyWorkspaceFails() {
        assertThat(codes(check(), CheckStatus.FAILED)).containsExactly("RNK-CHECK-001");
    }

    @Test
    void scenariosNeedUniqueNamesAndAContractFile() throws IOException {
        write("features/a.dsl", "", "more/b.dsl", "");

        assertThat(codes(check(), CheckStatus.FAILED))
                .containsExactly("RNK-CHECK-002", "RNK-CHECK-003", "RNK-CHECK-003");
    }

    @Test
    void scenariosWithTriggersNeedUniqueDeploymentNames() throws IOException {
        write("a.dsl", "", "b.dsl", "", "contracts/A.java", "");
        bench.services.add(
                ScenarioReader.class,
                this,
                () ->
                        (file, _) ->
                                Outcome.done(
                                        List.of(
                                                new Scenario(
                                                        "",
                                                        file,
                                                        List.of(),
                                                        List.of(),
                                                        new Location(file, 1, 1)))));
        assertThat(codes(check(), CheckStatus.FAILED)).doesNotContain("RNK-CHANGE-003");

        Trigger daily = new Trigger("every day", Trigger.UTC, Duration.ZERO);
        bench.compiler.proposed = new Settings(daily, null, null, null, null, null, null);

        assertThat(codes(check(), CheckStatus.FAILED)).contains("RNK-CHANGE-003");
    }

    @Test
    void generatedHiddenAndForeignDirectoriesAreNotSearched() throws IOException {
        write("features/out/a.dsl", "", "out/a.dsl", "", ".git/a.dsl", "", "tests/a.feature", "");
        write("demo/.runink/x", "", "demo/a.dsl", "", "drafts/.runiignore", "", "drafts/a.dsl", "");

        assertThat(WorkspaceSearch.find(bench.directory).scenarios())
                .containsExactly("features/out/a.dsl");
    }

    @Test
    void anUnknownRevisionFailsAndAnUnreachableServerSkips() throws IOException {
        write("a.dsl", "", "contracts/A.java", "");
        EarlierContracts away =
                (_, _) -> {
                    throw ServiceError.SERVER_AWAY.exception("no <response>", "try again");
                };

        assertThat(codes(check(bench.services.provider(), "--none", NONE), CheckStatus.FAILED))
                .containsExactly("RNK-CHECK-009");
        CheckReport report = check(bench.services.provider(), "", away);
        assertThat(first(report, CheckKind.VERSION).status()).isEqualTo(CheckStatus.SKIPPED);
        assertThat(CheckJUnitReport.of(report))
                .contains("<skipped message=\"no &lt;response&gt;\">");
    }

    @Test
    void aRecordedVersionIsCompared() throws IOException {
        write("a.dsl", "", "contracts/A.java", "");

        CheckReport report = check(bench.services.provider(), "", (_, it) -> List.of(it));

        assertThat(first(report, CheckKind.VERSION).status()).isEqualTo(CheckStatus.PASSED);
    }

    @Test
    void testsRunOnlyInATemporaryHomeAndReportAWeakerIsolationLevel() throws IOException {
        Node.Source source = Samples.dag("demo").nodes(Node.Source.class).findFirst().orElseThrow();
        String input = "golden/in/" + source.name() + "." + Golden.scheme(source, root);
        write("a.dsl", "golden", "contracts/A.java", "", input, "");
        bench.runs.status = "failed";

        assertThat(first(check(), CheckKind.TEST).status()).isEqualTo(CheckStatus.SKIPPED);
        assertThat(bench.barn.commands).isEmpty();

        CheckResult result = first(check(inTemporaryHome(), "", NONE), CheckKind.TEST);

        assertThat(result.status()).isEqualTo(CheckStatus.FAILED);
        assertThat(result.warnings())
                .extracting(ProblemDetail::code)
                .containsExactly("RNK-CHECK-103");
        assertThat(bench.runs.requests.getFirst().isolation()).isEqualTo(IsolationLevel.SANDBOX);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anInterruptedCheckStartsNoFurtherTestAndReportsNoResult(boolean inARun)
            throws IOException {
        Node.Source source = Samples.dag("demo").nodes(Node.Source.class).findFirst().orElseThrow();
        String input = "golden/in/" + source.name() + "." + Golden.scheme(source, root);
        write("a.dsl", "golden", "contracts/A.java", "", input, "");
        bench.runs.status = "cancelled";
        bench.runs.during = () -> Thread.currentThread().interrupt();
        EarlierContracts earlier =
                (_, _) -> {
                    if (!inARun) {
                        Thread.currentThread().interrupt();
                    }
                    return List.of();
                };

        try {
            assertThatThrownBy(() -> check(inTemporaryHome(), "", earlier))
                    .hasMessageStartingWith("RNK-GOLDEN-008");
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        assertThat(bench.runs.requests).hasSize(inARun ? 1 : 0);
    }

    private Services inTemporaryHome() {
        KernelInfo temporary =
                new KernelInfo(
                        root.resolve("tmp"),
                        bench.distribution,
                        false,
                        Instant.EPOCH,
                        "9.9",
                        bench.home);
        return new Services(temporary, bench.services);
    }

    @Test
    void aRemoteCallerCannotCheckTheServersFiles() {
        Caller remote = Caller.remote(Principal.OWNER, bench.services.provider().kernel());

        assertThatThrownBy(() ->
                        bench.services
                                .need(WorkspaceCheck.class)
                                .check(remote, new CheckRequest("", null, null)))
                .hasMessageStartingWith("RNK-CLI-044");
    }
}
