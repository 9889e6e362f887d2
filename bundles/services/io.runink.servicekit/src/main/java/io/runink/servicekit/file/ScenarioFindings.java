package io.runink.servicekit.file;

import io.runink.api.dag.DagCompiler;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.scenario.ScenarioStyle;
import io.runink.api.scenario.Sentence;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Combines the linter's findings in a scenario file with those of the compiler. */
public final class ScenarioFindings {

    /** The compiler's warning about a sentence that resembles a step but is not bound to one. */
    private static final String SENTENCE_UNBOUND = "RNK-COMPILE-044";

    /** The compiler's warnings about SQL queries. */
    private static final Set<String> QUERY_WARNINGS = Set.of("RNK-COMPILE-062", "RNK-COMPILE-063");

    /** The linter's finding that a scenario has no {@code @herd}. */
    private static final String NO_HERD = "RNK-LINT-004";

    private final Set<String> explanations = new HashSet<>();
    private final Set<Problem> compiler = new LinkedHashSet<>();

    /** Returns whether a finding is more than informational. */
    public static boolean counts(Problem finding) {
        return finding.exit() != ExitStatus.DONE;
    }

    /** Returns whether a problem is about a schedule. These are found even if compilation fails. */
    public static boolean aboutTrigger(Problem problem) {
        return problem.code().startsWith("RNK-TRIGGER-");
    }

    /** Returns whether a warning of the compiler is a finding. */
    public static boolean isFinding(Problem warning) {
        return warning.code().equals(SENTENCE_UNBOUND)
                || QUERY_WARNINGS.contains(warning.code())
                || aboutTrigger(warning);
    }

    /** Adds a scenario that compiles. In any other, every sentence counts as bound to a step. */
    public void add(DagCompiler.Compiled compiled, List<Problem> warnings) {
        explanations.addAll(compiled.explanations());
        warnings.stream().filter(ScenarioFindings::isFinding).forEach(compiler::add);
    }

    /** Adds compile errors as findings. */
    public void add(List<Problem> errors) {
        compiler.addAll(errors);
    }

    /**
     * Lints the file whose scenarios were added.
     *
     * @throws io.runink.api.error.RuninkException if it cannot be parsed
     */
    public List<Problem> lint(ScenarioStyle style, Path workspace, String file, String text) {
        ScenarioStyle.Surroundings surroundings =
                new ScenarioStyle.Surroundings(it -> isDirectory(workspace, it), this::bound);
        return Stream.concat(
                        style.lint(file, text, surroundings).orThrow().stream()
                                .filter(it -> !it.code().equals(NO_HERD) || !impliesHerd(workspace))
                                .filter(it ->
                                        compiler.stream().noneMatch(near -> samePlace(near, it))),
                        compiler.stream())
                .toList();
    }

    /** Returns whether an environment or the only herd file determines the herd. */
    private static boolean impliesHerd(Path workspace) {
        String[] herds = workspace.resolve("herd").toFile().list((_, it) -> it.endsWith(".herd"));
        return !EnvironmentFile.names(workspace).isEmpty() || (herds != null && herds.length == 1);
    }

    private boolean bound(Sentence sentence) {
        return !explanations.contains(
                "sentence '" + sentence.keyword() + " " + sentence.text() + "' is documentation");
    }

    /** Compares only positions, because the compiler may use another name for the file. */
    private static boolean samePlace(Problem one, Problem other) {
        Location here = one.place();
        Location there = other.place();
        return one.code().equals(SENTENCE_UNBOUND)
                && here != null
                && there != null
                && here.line() == there.line()
                && here.column() == there.column();
    }

    private static boolean isDirectory(Path workspace, String path) {
        try {
            return Files.isDirectory(workspace.resolve(path));
        } catch (InvalidPathException e) {
            return false;
        }
    }
}
