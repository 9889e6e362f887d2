package io.runink.compile.sql;

import io.runink.api.dag.DagCompiler;
import io.runink.api.parameter.BoundValue;
import io.runink.compile.binding.StepArguments;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.diagnostic.SourcePositions;
import io.runink.compile.diagnostic.SourceText;
import io.runink.compile.scenario.CompilerInputs;
import io.runink.compile.scenario.ScenarioFile;
import io.runink.support.Sha256;
import io.runink.support.task.WorkspaceFile;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the queries of a scenario from its tags or from workspace files. */
public final class QueryFiles {

    private final DagCompiler.Request request;
    private final Map<String, BoundValue> samples;
    private final SourcePositions places;
    private final Problems problems;
    private final SortedMap<String, String> digests = new TreeMap<>();

    public QueryFiles(
            DagCompiler.Request request,
            Map<String, BoundValue> samples,
            SourcePositions places,
            Problems problems) {
        this.request = request;
        this.samples = samples;
        this.places = places;
        this.problems = problems;
    }

    /** Returns the hex SHA-256 of each file that was read, by path. */
    public SortedMap<String, String> digests() {
        return digests;
    }

    /** Returns a step's query, or reports an error and returns empty. */
    public Optional<QueryText> read(StepArguments arguments) {
        List<SourceText> inline = arguments.values("query");
        List<SourceText> file = arguments.values("file");
        if (inline.isEmpty() == file.isEmpty()) {
            problems.add(
                    inline.isEmpty()
                            ? CompileError.STEP_ARGUMENT_MISSING
                            : CompileError.STEP_ARGUMENT,
                    arguments.tag().place(),
                    inline.isEmpty() ? "'sql' has no query" : "'sql' has both a query and a file",
                    "specify either \"SELECT …\" or file=\"sql/NAME.sql\"");
            return Optional.empty();
        }
        return file.isEmpty()
                ? Optional.of(
                        new QueryText(
                                inline.getFirst().text(),
                                inline.getFirst(),
                                false,
                                places,
                                samples))
                : read(file.getFirst());
    }

    private Optional<QueryText> read(SourceText argument) {
        String name = argument.text();
        return switch (content(name)) {
            case WorkspaceFile.Refused it -> {
                problems.add(
                        CompileError.QUERY_FILE,
                        argument.place(places),
                        "'" + name + "' " + it.what(),
                        it.remedy());
                yield Optional.empty();
            }
            case WorkspaceFile.Content it -> {
                digests.put(name, Sha256.hex(it.bytes()));
                yield ScenarioFile.decoded(name, it.bytes(), problems)
                        .map(text -> text.startsWith("\uFEFF") ? text.substring(1) : text)
                        .map(text -> new QueryText(text, argument, true, places, samples));
            }
        };
    }

    private WorkspaceFile content(String name) {
        // The text reaches the DAG and error messages, so it must not be a key or a data file.
        if (!name.endsWith(".sql")) {
            return new WorkspaceFile.Refused("is not an SQL file", "use a name that ends in .sql");
        }
        String unsaved = request.unsaved().get(name);
        return unsaved == null
                ? CompilerInputs.file(request.workspace(), name)
                : new WorkspaceFile.Content(unsaved.getBytes(StandardCharsets.UTF_8));
    }
}
