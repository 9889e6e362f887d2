package io.runink.audit.check;

import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.audit.golden.GoldenError;
import io.runink.service.ProblemDetail;
import io.runink.service.golden.GoldenResult;
import io.runink.service.workspace.WorkspaceCheck.CheckKind;
import io.runink.service.workspace.WorkspaceCheck.CheckReport;
import io.runink.service.workspace.WorkspaceCheck.CheckResult;
import io.runink.service.workspace.WorkspaceCheck.CheckStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the results of a workspace check. */
final class Results {

    private final List<CheckResult> all = new ArrayList<>();

    /** Adds a check that failed if it has problems, and otherwise passed. */
    void add(
            CheckKind kind,
            String file,
            String name,
            List<Problem> problems,
            List<Problem> warnings) {
        add(kind, file, name, problems, warnings, null);
    }

    void add(
            CheckKind kind,
            String file,
            String name,
            List<Problem> problems,
            List<Problem> warnings,
            @Nullable GoldenResult golden) {
        all.add(
                new CheckResult(
                        kind,
                        file,
                        name,
                        problems.isEmpty() ? CheckStatus.PASSED : CheckStatus.FAILED,
                        ProblemDetail.of(problems),
                        ProblemDetail.of(warnings),
                        golden));
    }

    /** Adds warnings to the check of a whole file. */
    void warn(CheckKind kind, String file, List<Problem> warnings) {
        all.replaceAll(it ->
                it.kind() == kind && it.file().equals(file) && it.name().isEmpty()
                        ? new CheckResult(
                                kind,
                                file,
                                "",
                                it.status(),
                                it.problems(),
                                Stream.concat(
                                                it.warnings().stream(),
                                                ProblemDetail.of(warnings).stream())
                                        .toList(),
                                it.golden())
                        : it);
    }

    /** Adds a check that could not be performed. */
    void skip(CheckKind kind, String file, String name, String reason, String remedy) {
        all.add(
                new CheckResult(
                        kind,
                        file,
                        name,
                        CheckStatus.SKIPPED,
                        List.of(ProblemDetail.of(CheckError.SKIPPED.problem(reason, remedy))),
                        List.of(),
                        null));
    }

    /** Adds a check that depends on a file with errors. */
    void blocked(CheckKind kind, String file, String name) {
        skip(kind, file, name, "it depends on a file that has errors", "correct those first");
    }

    /** Runs a check of a file. If it throws problems, it has failed, unless it was interrupted. */
    void attempt(CheckKind kind, String file, String name, Runnable check) {
        GoldenError.stopIfInterrupted();
        try {
            check.run();
        } catch (RuninkException e) {
            GoldenError.stopIfInterrupted();
            add(kind, file, name, e.problems(), List.of());
        }
    }

    CheckReport report() {
        return CheckReport.of(
                all.stream().sorted(Comparator.comparing(CheckResult::kind)).toList());
    }
}
