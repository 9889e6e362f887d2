package io.runink.servicekit.dataset;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.discover.ColumnProfile;
import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunRequest;
import io.runink.api.run.RunStatus;
import io.runink.api.scheme.FileEncoding;
import io.runink.json.Json;
import io.runink.service.Workspace;
import io.runink.service.preview.DatasetProfile;
import io.runink.servicekit.context.InternalRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.TemporaryFolder;
import io.runink.servicekit.file.TextFile;
import io.runink.support.run.RunAttributes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads datasets through generated pipelines. They run in isolated slices like any other, so no
 * file is parsed outside a slice.
 */
public final class AdHocPipeline {

    /** A row limit that no dataset reaches. */
    public static final long ALL_ROWS = 1_000_000_000_000L;

    public static final String CONTRACT =
            """
            import io.runink.api.*;
            @Contract(id = "looked", version = "1.0.0") record Looked(String row) {}
            """;

    private static final String COLUMN = "row";

    private static final String SCENARIO = "look.dsl";
    private static final String CONTRACTS = "Look.java";
    private static final String ROWS = "rows.json";
    private static final List<String> GENERATED = List.of(SCENARIO, CONTRACTS);

    final ServiceContext context;
    public final String herd;
    private final Set<String> embedded;

    /**
     * Creates pipelines for source options that a user specified.
     *
     * @param herd empty for the only one
     */
    public AdHocPipeline(ServiceContext context, String herd) {
        this(context, herd, Set.of());
    }

    /**
     * Creates pipelines for source options of which some come from a DAG.
     *
     * @param embedded the names of those options; the compiler has replaced their file names with
     *     the content of the files
     */
    public AdHocPipeline(ServiceContext context, String herd, Set<String> embedded) {
        this.context = context;
        this.herd = herd.isEmpty() ? context.caller().herd() : herd;
        this.embedded = Set.copyOf(embedded);
    }

    /**
     * The result of a generated pipeline.
     *
     * @param rows the values of its only column
     */
    public record Result(Dag dag, List<String> rows, RunReport report) {}

    /** Returns the first rows, keyed by the dataset's own column names. */
    public List<Map<String, String>> rows(
            ResolvedDataset address,
            Map<String, List<String>> options,
            long count,
            List<String> hide) {
        return look(address, arguments(options, "rows", count, hide)).rows().stream()
                .map(AdHocPipeline::row)
                .toList();
    }

    /** Returns the external system's metadata; see {@link io.runink.spi.connector.Catalogue}. */
    public List<Map<String, String>> catalogue(
            ResolvedDataset address, Map<String, List<String>> options) {
        return look(address, arguments(options, "catalogue", Long.MAX_VALUE, List.of()))
                .rows()
                .stream()
                .map(AdHocPipeline::row)
                .toList();
    }

    /** Profiles the first rows, without values of the hidden columns. */
    public DatasetProfile profile(
            ResolvedDataset address,
            Map<String, List<String>> options,
            long count,
            List<String> hide) {
        return profile(address, look(address, arguments(options, "profile", count, hide)));
    }

    /** Parses the result of a source that emits column profiles. */
    public static DatasetProfile profile(ResolvedDataset address, Result result) {
        List<ColumnProfile> columns =
                result.rows().stream()
                        .map(it ->
                                Json.read(it.getBytes(StandardCharsets.UTF_8), ColumnProfile.class))
                        .toList();
        long malformed = result.report().rows().quarantined();
        long rows = columns.isEmpty() ? malformed : columns.getFirst().rows();
        return new DatasetProfile(
                columns, rows, malformed, address.toString(), result.report().warnings());
    }

    /** Returns the arguments of a source that emits each row, or each column profile, as JSON. */
    public static Map<String, List<String>> arguments(
            Map<String, List<String>> options, String look, long count, List<String> hide) {
        Map<String, List<String>> arguments = new TreeMap<>(options);
        arguments.put("contract", List.of("Looked"));
        arguments.put("look", List.of(look));
        if (count < Long.MAX_VALUE) {
            arguments.put("take", List.of(Long.toString(count)));
        }
        if (!hide.isEmpty()) {
            arguments.put("hide", hide);
        }
        return arguments;
    }

    public Result look(ResolvedDataset address, Map<String, List<String>> arguments) {
        return run(List.of(new Input(address, arguments)), "", CONTRACT);
    }

    /** Returns the tag of a source, and writes its file options into the pipeline's workspace. */
    public String source(Input input, Path workspace) {
        return source(
                input,
                (option, value) -> {
                    // All datasets of a command have the same options.
                    String text =
                            embedded.contains(option)
                                    ? value
                                    : TextFile.read(
                                            FileOptions.resolve(context.workspace(), value), value);
                    AtomicFile.write(workspace.resolve(option), option, text);
                    return option;
                });
    }

    /** Returns the tag of a source, in which a function has replaced the names of files. */
    private String source(Input input, BinaryOperator<String> file) {
        Map<String, List<String>> given =
                input.address() instanceof ProgramOutput program
                        ? program.withoutState(input.arguments())
                        : input.arguments();
        Map<String, List<String>> arguments =
                FileOptions.renamed(context.plugins(), input.address().scheme(), given, file);
        // A preview reads the table, whereas a change source would restrict its steps and sinks.
        arguments.remove("changes");
        if (input.address() instanceof ResolvedDataset.InFile local
                && local.uri().toString().contains("=")) {
            boolean chosen = arguments.containsKey(DatasetFiles.COLUMNS_BELOW);
            arguments.put(DatasetFiles.COLUMNS_CHOSEN, List.of(Boolean.toString(chosen)));
            arguments.put(DatasetFiles.COLUMNS_BELOW, List.of(columnsBelow(arguments)));
        }
        return "  "
                + ScenarioTags.dataset("source", input.address().inPipeline(), arguments)
                + "\n";
    }

    /** The pipeline has a separate workspace, but must yield the columns of the caller's runs. */
    private String columnsBelow(Map<String, List<String>> arguments) {
        String given = arguments.getOrDefault(DatasetFiles.COLUMNS_BELOW, List.of("")).getFirst();
        return given.equals(DatasetFiles.NO_COLUMNS)
                ? given
                : context.workspace().root().resolve(given).toString();
    }

    /** Parses a JSON object whose values are strings or null. */
    @SuppressWarnings("unchecked")
    public static Map<String, String> row(String json) {
        return Json.read(json.getBytes(StandardCharsets.UTF_8), LinkedHashMap.class);
    }

    /** A source, with the arguments of its tag. */
    public record Input(ResolvedDataset address, Map<String, List<String>> arguments) {}

    /**
     * Runs a pipeline that emits one string column.
     *
     * @param steps the scenario's tags between its sources and its sink
     * @param contracts the content of a contract file
     * @throws RuninkException if it does not complete
     */
    public Result run(List<Input> inputs, String steps, String contracts) {
        return run(inputs, steps, contracts, null);
    }

    private Result run(
            List<Input> inputs, String steps, String contracts, @Nullable List<String> arguments) {
        try {
            return complete(inputs, steps, contracts, arguments);
        } catch (RuninkException e) {
            throw new RuninkException(
                    e.problems().stream().map(AdHocPipeline::forCommandLine).toList());
        }
    }

    /**
     * Applies a generated step function to a dataset. The DAG is deleted afterward, because an
     * argument may be the digest of a short personal value, which can be guessed.
     *
     * @param java the content of a contract file, which can read {@code Arguments.ALL}
     * @param arguments everything that differs between two calls of the same function
     */
    public Result call(Input input, String step, String java, List<String> arguments) {
        return run(
                List.of(input),
                "  @step(\"" + step + "\")\n",
                java + FunctionArguments.SOURCE,
                arguments);
    }

    /**
     * Rewrites a problem for a user who never sees the generated scenario: removes locations in it,
     * and turns {@code tls="off"} into a command-line option.
     */
    public static Problem forCommandLine(Problem problem) {
        Location place = problem.place();
        return new Problem(
                problem.code(),
                problem.type(),
                problem.exit(),
                place == null || generated(place.file()) ? null : place,
                problem.message(),
                problem.remedy()
                        .replaceAll("\\buser=\"([^\"]*)\"", "--user $1")
                        .replaceAll("\\b([a-z][a-z-]*)=\"([^\"]*)\"", "--option $1=$2"));
    }

    private static boolean generated(String file) {
        return GENERATED.contains(file) || InternalPurpose.scratch(file);
    }

    private Result complete(
            List<Input> inputs, String steps, String contracts, @Nullable List<String> arguments) {
        try (TemporaryFolder folder = InternalRuns.scratch(context.kernel())) {
            Path scratch = folder.path();
            Files.writeString(scratch.resolve(CONTRACTS), contracts);
            return inputs.stream().anyMatch(it -> it.address() instanceof ProgramOutput)
                    ? inWorkspace(inputs, steps, scratch)
                    : inScratch(inputs, steps, arguments, scratch);
        } catch (IOException e) {
            throw AtomicFile.unwritable("a temporary directory", e);
        }
    }

    private Result inScratch(
            List<Input> inputs, String steps, @Nullable List<String> arguments, Path scratch)
            throws IOException {
        Files.writeString(
                scratch.resolve(SCENARIO),
                scenario(inputs, it -> source(it, scratch), steps, scratch));
        DagCompiler.Compiled compiled =
                compile(new DagCompiler.Request(SCENARIO, "", List.of(), herd, scratch));
        if (arguments != null) {
            compiled = FunctionArguments.bind(context.compiler(), compiled, arguments, scratch);
        }
        DagArchive archive = context.dags().put(compiled);
        try {
            InternalRuns runs = new InternalRuns(context, InternalPurpose.PREVIEW);
            runs.register(herd, archive);
            RunRequest request =
                    new RunRequest(archive, Map.of(), Map.of(), null, true, false, null, scratch);
            RunReport report = runs.complete(RunAttributes.NONE.asOneOff().applyTo(request));
            return new Result(archive.dag(), read(scratch.resolve(ROWS)), report);
        } finally {
            if (arguments != null) {
                context.files().delete(archive.jar());
            }
        }
    }

    /**
     * Compiles and runs a pipeline that has a program as a scenario of the workspace would be, with
     * its files and runtime locks. Unlike other previews, it needs the caller's own permission to
     * register a DAG, and never falls back to weaker isolation.
     */
    private Result inWorkspace(List<Input> inputs, String steps, Path scratch) throws IOException {
        Workspace workspace = context.workspace();
        BinaryOperator<String> file = (_, name) -> FileOptions.inScenario(workspace, name);
        String scenario = scenario(inputs, it -> source(it, file), steps, scratch);
        List<String> contracts = List.of(scratch.resolve(CONTRACTS).toString());
        DagCompiler.Request generated =
                new DagCompiler.Request(SCENARIO, "", contracts, herd, workspace.root());
        DagArchive archive =
                context.dags().put(compile(generated.editing(Map.of(SCENARIO, scenario))));
        Path out = scratch.resolve(ROWS);
        try {
            RunRequest request =
                    RunRequest.builder(archive, workspace.root())
                            .outputs(Map.of(sink(scratch), FileEncoding.JSON.uri(out)))
                            .build();
            RunReport report =
                    new InternalRuns(context, InternalPurpose.PREVIEW)
                            .run(RunAttributes.NONE.asOneOff().applyTo(request));
            if (!report.status().equals(RunStatus.COMPLETED.text())) {
                throw new RuninkException(
                        report.problems().stream().map(it -> withRun(it, report.run())).toList());
            }
            return new Result(archive.dag(), read(out), report);
        } finally {
            // Otherwise, anyone who may start runs could run the program again by its digest.
            context.files().delete(archive.jar());
        }
    }

    /** A preview prints no report, so the user has no other way to learn the ID of its run. */
    private static Problem withRun(Problem it, String run) {
        String remedy = it.remedy().replace("runs logs ID", "runs logs " + run);
        return new Problem(it.code(), it.type(), it.exit(), it.place(), it.message(), remedy);
    }

    private static String scenario(
            List<Input> inputs, Function<Input, String> source, String steps, Path scratch) {
        Map<String, List<String>> name = Map.of("name", List.of(sink(scratch)));
        return "@contract(\"%s\")\nFeature: Look\n\nScenario: Look\n%s%s  %s\n"
                .formatted(
                        CONTRACTS,
                        inputs.stream().map(source).collect(Collectors.joining()),
                        steps,
                        ScenarioTags.dataset("sink", FileEncoding.JSON.uri(Path.of(ROWS)), name));
    }

    /** Returns the name of the sink, which makes the DAG unique. */
    private static String sink(Path scratch) {
        return String.valueOf(scratch.getFileName());
    }

    private DagCompiler.Compiled compile(DagCompiler.Request request) {
        return context.compiler().compile(request.withoutAnalysis()).orThrow();
    }

    private static List<String> read(Path out) throws IOException {
        List<String> rows = new ArrayList<>();
        for (String line : Files.readAllLines(out)) {
            rows.add(row(line).getOrDefault(COLUMN, "{}"));
        }
        return rows;
    }
}
