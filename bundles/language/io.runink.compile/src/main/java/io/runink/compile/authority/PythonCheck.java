package io.runink.compile.authority;

import io.runink.api.dag.Program;
import io.runink.api.dag.PythonStep;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Tag;
import io.runink.compile.binding.Binding;
import io.runink.compile.binding.ResolvedTags;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.diagnostic.SourcePositions;
import io.runink.compile.diagnostic.SourceText;
import io.runink.compile.scenario.CompilerInputs;
import io.runink.support.task.WorkspaceFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Validates a reference to a Python function, and finds the workspace modules that its file
 * imports. The compiler does not run Python, so it recognizes only import statements.
 */
public record PythonCheck(
        Path workspace, SourcePositions places, Problems problems, CommandCheck commands) {

    private static final Pattern REFERENCE =
            Pattern.compile("([^:\\p{Cntrl}]+\\.py):([\\p{L}_][\\p{L}\\p{N}_]*)");

    /** The groups are the leading dots, the module after {@code from}, and the imported names. */
    private static final Pattern IMPORT =
            Pattern.compile(
                    "(?mU)(?:^|[;:])[ \\t]*+(?:from[ \\t]++(\\.*+)([\\w.]*+)[ \\t]++)?import\\b"
                            + "[ \\t]*+(\\([^()]*+\\)|[^\\n;]*+)");

    private static final Pattern NAME = Pattern.compile("(?U)(?:^|[(,])\\s*+([\\w.]++)");

    private static final String PACKAGE = "__init__.py";

    /** Describes the programs of a scenario's {@code python} steps. */
    public void check(Scenario scenario, ResolvedTags resolved) {
        for (Tag tag : scenario.tags()) {
            if (resolved.step(tag).orElse(null) instanceof Binding.PluginStep step
                    && step.step().name().equals(PythonStep.NAME)
                    && step.arguments().valid()) {
                describe(tag, "step", step.arguments().values("function").getFirst());
            }
        }
    }

    /**
     * Describes the program that calls a function.
     *
     * @param mode selects the agent's script {@code runink_MODE.py}
     * @param reference the file and the function, separated by a colon
     */
    public void describe(Tag tag, String mode, SourceText reference) {
        Matcher parts = REFERENCE.matcher(reference.text());
        if (!parts.matches()) {
            wrong(reference, "is not a file and a function", "write \"steps/score.py:score\"");
            return;
        }
        String file = parts.group(1);
        String function = parts.group(2);
        if (CompilerInputs.file(workspace, file) instanceof WorkspaceFile.Refused refused) {
            wrong(reference.part(0, file.length()), refused.what(), refused.remedy());
            return;
        }
        // Python can define a name in many ways, but only a wildcard import does not mention it.
        if (!Pattern.compile("(?U)\\b" + function + "\\b|import\\s*\\*")
                .matcher(source(file).orElse(""))
                .find()) {
            wrong(
                    reference.part(parts.start(2), parts.end(2)),
                    "is not defined in '" + file + "'",
                    "correct the name of the function");
        }
        commands.describe(
                tag,
                List.of("python3", Program.SUPPLIED + "/runink_" + mode + ".py", file, function),
                modules(file).stream().map(it -> SourceText.of(reference.argument(), it)).toList());
    }

    /** Returns a file and, transitively, the workspace files that importing it may load. */
    private List<String> modules(String file) {
        // The same search path as in runink_adapter.py.
        String top = parent(file);
        List<String> found = new ArrayList<>(List.of(file));
        while (!top.isEmpty() && source(top + PACKAGE).isPresent()) {
            found.add(top + PACKAGE);
            top = parent(top);
        }
        Set<String> seen = new LinkedHashSet<>(found);
        List<String> roots = List.of(parent(file), top, "");
        for (int i = 0; i < found.size(); i++) {
            for (String candidate : imports(found.get(i), roots)) {
                if (seen.add(candidate) && source(candidate).isPresent()) {
                    found.add(candidate);
                }
            }
        }
        return found.stream().distinct().toList();
    }

    /** Returns the files that the import statements of a file could refer to. */
    private List<String> imports(String file, List<String> roots) {
        List<String> files = new ArrayList<>();
        String code = source(file).orElse("").replaceAll("#.*", "").replaceAll("\\\\\\R", " ");
        for (Matcher statement = IMPORT.matcher(code); statement.find(); ) {
            String dots = Optional.ofNullable(statement.group(1)).orElse("");
            String module = Optional.ofNullable(statement.group(2)).orElse("");
            String base = file;
            for (int i = 0; i < dots.length(); i++) {
                base = parent(base);
            }
            List<String> names = new ArrayList<>(List.of(module));
            NAME.matcher(statement.group(3))
                    .results()
                    .forEach(it -> names.add(module + "." + it.group(1)));
            for (String root : dots.isEmpty() ? roots : List.of(base)) {
                names.forEach(it -> candidates(root, it, files));
            }
        }
        return files;
    }

    /** Adds the files of a dotted name and of the packages that contain it. */
    private static void candidates(String root, String name, List<String> into) {
        StringBuilder path = new StringBuilder(root);
        for (String part : name.split("\\.", -1)) {
            if (!part.isEmpty()) {
                into.add(path + part + ".py");
                into.add(path.append(part).append('/') + PACKAGE);
            }
        }
    }

    /** Returns the enclosing directory with a final slash, or "" for the workspace. */
    private static String parent(String path) {
        return path.substring(0, path.lastIndexOf('/', path.length() - 2) + 1);
    }

    private Optional<String> source(String file) {
        return CompilerInputs.file(workspace, file) instanceof WorkspaceFile.Content(byte[] bytes)
                ? Optional.of(new String(bytes, StandardCharsets.UTF_8))
                : Optional.empty();
    }

    private void wrong(SourceText text, String what, String remedy) {
        problems.add(
                CompileError.PYTHON, text.place(places), "'" + text.text() + "' " + what, remedy);
    }
}
