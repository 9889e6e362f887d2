package io.runink.cli.golden;

import io.runink.api.error.ExitStatus;
import io.runink.api.herd.IsolationLevel;
import io.runink.cli.command.IsolationLevelConverter;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.console.NumberFormatter;
import io.runink.cli.console.Table;
import io.runink.service.ProblemDetail;
import io.runink.service.ServiceError;
import io.runink.service.workspace.WorkspaceCheck;
import io.runink.service.workspace.WorkspaceCheck.CheckKind;
import io.runink.service.workspace.WorkspaceCheck.CheckReport;
import io.runink.service.workspace.WorkspaceCheck.CheckRequest;
import io.runink.service.workspace.WorkspaceCheck.CheckResult;
import io.runink.service.workspace.WorkspaceCheck.CheckStatus;
import io.runink.servicekit.file.AtomicFile;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks all files of the workspace. */
@Command(
        name = "check",
        description = {
            "Check a whole workspace: formatting, lint, compilation, contracts and tests.",
            "",
            "Also checks its herd, policy and environment files. Requires no setup, connects to no"
                    + " database, and changes neither the workspace nor the home. Exits with a"
                    + " nonzero status if any check fails."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  runi check", "  runi check --since origin/main --junit check.xml"})
public final class CheckCommand implements Callable<Integer> {

    /** The number of skipped checks that are named for each reason. */
    private static final int NAMED_MAX = 5;

    @Mixin StandardOptions standard = new StandardOptions();

    @Option(
            names = "--since",
            paramLabel = "GIT_REF",
            description =
                    "Compare contracts with this Git revision (default: with the versions that the"
                            + " environment's server or the home has recorded).")
    @Nullable String since;

    @Option(names = "--junit", paramLabel = "FILE", description = "Write a JUnit XML report.")
    String junit = "";

    @Option(
            names = "--isolation",
            paramLabel = "LEVEL",
            converter = IsolationLevelConverter.class,
            description =
                    "Isolation level of tests: full, sandbox, process or none (default: the herd's,"
                            + " or the strongest available).")
    @Nullable IsolationLevel isolation;

    private final Session session;

    public CheckCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        if (since != null && since.isBlank()) {
            // An unset variable in a CI job must not turn the comparison off.
            throw ServiceError.WRONG_USAGE.exception(
                    "option '--since' is empty", "specify a Git revision, or omit the option");
        }
        WorkspaceCheck service = session.need(WorkspaceCheck.class);
        CheckRequest request =
                new CheckRequest(
                        Objects.requireNonNullElse(since, ""),
                        ServerContracts.of(session).orElse(null),
                        isolation);
        CheckReport report = service.check(session.caller(), request);
        if (!junit.isEmpty()) {
            String xml = service.junit(session.caller(), report).text();
            AtomicFile.write(session.folders().file(junit), junit, xml);
        }
        session.console().answer(report, () -> print(report));
        // The status of a failed run makes the kernel retain its logs.
        return report.checks().stream()
                .flatMap(it -> Stream.ofNullable(it.golden()))
                .mapToInt(GoldenScreen::exit)
                .reduce(report.failed() > 0 ? ExitStatus.FINDINGS.code() : 0, Math::max);
    }

    private void print(CheckReport report) {
        Console console = session.console();
        printSkipped(report);
        // Scenarios that share a contract file report the same problems.
        report.checks().stream()
                .flatMap(it -> it.warnings().stream())
                .distinct()
                .forEach(it -> console.line("warning " + it.problem().text()));
        Set<ProblemDetail> shown = new HashSet<>();
        for (CheckResult result : report.checks()) {
            if (result.status() == CheckStatus.FAILED) {
                console.line("FAILED  " + result.kind().text() + " " + result.subject());
                List<ProblemDetail> fresh = result.problems().stream().filter(shown::add).toList();
                fresh.forEach(it -> console.line("  " + it.problem().text()));
                if (fresh.isEmpty()) {
                    console.line("  See the errors above.");
                }
                Optional.ofNullable(result.golden()).ifPresent(new GoldenScreen(session)::outputs);
            }
        }
        console.line("");
        Table table = new Table("CHECK", " PASSED", " FAILED", " SKIPPED");
        for (CheckKind kind : CheckKind.values()) {
            List<CheckResult> own =
                    report.checks().stream().filter(it -> it.kind() == kind).toList();
            if (!own.isEmpty()) {
                row(table, kind.text(), CheckReport.of(own));
            }
        }
        row(table, "total", report);
        table.print(console.out(), "");
    }

    private void row(Table table, String name, CheckReport report) {
        NumberFormatter numbers = session.console().numbers();
        table.row(
                name,
                numbers.count(report.passed()),
                numbers.count(report.failed()),
                numbers.count(report.skipped()));
    }

    private void printSkipped(CheckReport report) {
        Console console = session.console();
        Map<String, List<String>> reasons = new LinkedHashMap<>();
        for (CheckResult it : report.checks()) {
            if (it.status() == CheckStatus.SKIPPED) {
                ProblemDetail why = it.problems().getFirst();
                String reason = it.kind().text() + ": " + why.message() + "; " + why.remedy();
                reasons.computeIfAbsent(reason, _ -> new ArrayList<>()).add(it.subject());
            }
        }
        reasons.forEach((reason, subjects) -> {
            console.line("skipped " + reason);
            subjects.stream().limit(NAMED_MAX).forEach(it -> console.line("  " + it));
            if (subjects.size() > NAMED_MAX) {
                console.line("  and " + (subjects.size() - NAMED_MAX) + " more");
            }
        });
    }
}
