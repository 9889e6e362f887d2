package io.runink.slice.engine;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.engine.Engine;
import io.runink.api.engine.TaskAccess;
import io.runink.api.plan.Resources;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.RowBalance;
import io.runink.api.slice.Claim;
import io.runink.api.slice.Endpoint;
import io.runink.api.slice.PartAnswer;
import io.runink.api.slice.SliceMessage.Figures;
import io.runink.api.slice.SliceMessage.Prepared;
import io.runink.connector.file.JsonConnector;
import io.runink.contract.key.UniqueChecks;
import io.runink.contract.type.RequiredChecks;
import io.runink.contract.type.TypeChecks;
import io.runink.exchange.ArrowExchange;
import io.runink.slice.SliceTasks;
import io.runink.slice.assembly.EdgeRelay;
import io.runink.slice.assembly.EngineSinks;
import io.runink.slice.assembly.SliceContext;
import io.runink.slice.host.Grant;
import io.runink.slice.host.Grants;
import io.runink.slice.part.FileGrant;
import io.runink.slice.pipeline.QualityReport;
import io.runink.slice.plugin.SlicePlugins;
import io.runink.slice.staging.DirectoryStaging;
import io.runink.slice.staging.RunFiles;
import io.runink.spi.connector.Network;
import io.runink.spi.engine.LocalRunner;
import io.runink.spi.exchange.EdgeReader;
import io.runink.spi.secret.Secrets;
import io.runink.step.gather.AggregateSteps;
import io.runink.step.gather.DeduplicateSteps;
import io.runink.step.gather.JoinSteps;
import io.runink.step.gather.ReferencesSteps;
import io.runink.step.gather.SortSteps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.FieldVector;

/**
 * Sources, a step, and a node that validates the step's output. Runs either whole, as on a node, or
 * in parts, as on an engine.
 */
final class KeyedPipeline {

    private static final SlicePlugins PLUGINS =
            SlicePlugins.of(
                    List.of(new JsonConnector()),
                    List.of(new TypeChecks(), new RequiredChecks(), new UniqueChecks()),
                    List.of(
                            new ReferencesSteps(),
                            new DeduplicateSteps(),
                            new AggregateSteps(),
                            new JoinSteps(),
                            new SortSteps()));

    private final Path folder;
    private final Dag dag;
    private final SortedMap<String, Path> files = new TreeMap<>();
    private int runs;

    /**
     * Creates a pipeline.
     *
     * @param sources the contracts of the step's inputs and of the sources with the same names
     * @param output the contract of the step's output, with its rules
     */
    KeyedPipeline(Path folder, List<Contract> sources, Node.Work step, Contract output) {
        this.folder = folder;
        List<Node> nodes = new ArrayList<>();
        List<Edge> edges = new ArrayList<>();
        for (Contract source : sources) {
            String name = source.name();
            nodes.add(new Node.Source(name, "json://" + name, name, true));
            edges.add(new Edge(name, "step", Edge.Kind.ROWS, name));
        }
        String first = sources.getFirst().name();
        String plain = output.name() + "Yielded";
        nodes.add(new Node.Step("step", step, first, plain, false));
        nodes.add(new Node.Step("rules", new Node.Work.Validate(), plain, output.name(), true));
        nodes.add(new Node.Sink("out", "json://out", output.name()));
        nodes.add(new Node.Dlq("dlq", "json://dlq"));
        edges.add(new Edge("step", "rules", Edge.Kind.ROWS, plain));
        edges.add(new Edge("rules", "out", Edge.Kind.ROWS, output.name()));
        nodes.subList(0, nodes.size() - 2)
                .forEach(it -> edges.add(new Edge(it.name(), "dlq", Edge.Kind.REJECTIONS, "")));
        List<Contract> contracts = new ArrayList<>(sources);
        contracts.add(output);
        contracts.add(
                new Contract(
                        plain,
                        plain,
                        "1.0.0",
                        "",
                        "",
                        output.fields(),
                        List.of(),
                        null,
                        null,
                        null));
        this.dag =
                new Dag(
                        Dag.FORMAT,
                        "keyed",
                        "",
                        new TreeMap<>(),
                        contracts,
                        nodes,
                        edges,
                        List.of(),
                        new TreeMap<>());
    }

    void write(String source, List<String> rows) throws IOException {
        files.put(source, Files.write(folder.resolve(source + ".json"), rows));
    }

    /**
     * The result of a run.
     *
     * @param rows the output rows in order, each with its origin
     * @param rejected the rejected rows, in any order
     * @param figures the counts of input, output, rejected and filtered rows by node
     */
    record Outcome(
            List<String> rows,
            List<String> rejected,
            SortedMap<String, List<Long>> figures,
            SortedMap<String, Long> byRule,
            RowBalance balance) {}

    private Outcome outcome(Prepared prepared, SortedMap<Integer, List<String>> left)
            throws IOException {
        List<String> rows = new ArrayList<>();
        List<String> rejected = new ArrayList<>();
        for (Map.Entry<Integer, List<String>> edge : left.entrySet()) {
            boolean sink = dag.edges().get(edge.getKey()).to().equals("out");
            for (String file : edge.getValue()) {
                (sink ? rows : rejected).addAll(read(Path.of(file)));
            }
        }
        return new Outcome(
                rows,
                rejected.stream().sorted().toList(),
                prepared.nodes().stream()
                        .collect(
                                Collectors.toMap(
                                        Figures::node,
                                        it ->
                                                List.of(
                                                        it.rowsIn(),
                                                        it.rowsOut(),
                                                        it.rejected(),
                                                        it.filtered()),
                                        (one, _) -> one,
                                        TreeMap::new)),
                prepared.byRule(),
                RowBalance.of(dag, List.of(prepared.totals())));
    }

    private static List<String> read(Path file) throws IOException {
        List<String> rows = new ArrayList<>();
        try (BufferAllocator allocator = new RootAllocator();
                EdgeReader reader =
                        new ArrowExchange().reader(Files.newInputStream(file), allocator)) {
            while (reader.next()) {
                List<FieldVector> columns = reader.rows().getFieldVectors();
                for (int i = 0; i < reader.rows().getRowCount(); i++) {
                    int row = i;
                    rows.add(
                            columns.stream()
                                    .map(it -> String.valueOf(it.getObject(row)))
                                    .collect(Collectors.joining("|")));
                }
            }
        }
        return rows;
    }

    /** Returns a context for all nodes except sinks, with files for the edges to the sinks. */
    private SliceContext context(SortedMap<Integer, List<String>> left) throws IOException {
        Path run = Files.createDirectory(folder.resolve("run-" + runs++));
        List<String> nodes = new ArrayList<>(files.keySet());
        nodes.addAll(List.of("step", "rules"));
        List<Endpoint> endpoints = new ArrayList<>();
        List<Grant> grants = new ArrayList<>();
        files.forEach((name, file) -> {
            endpoints.add(new Endpoint(Endpoint.Role.INPUT, name, "", "json://" + file, 0));
            grants.add(FileGrant.of(() -> Files.newInputStream(file)));
        });
        for (int place : EdgeRelay.leaving(dag, Set.copyOf(nodes))) {
            Edge edge = dag.edges().get(place);
            Path file = run.resolve("edge-" + place);
            left.put(place, List.of(file.toString()));
            endpoints.add(new Endpoint(Endpoint.Role.EDGE_OUT, edge.from(), edge.to(), "", 0));
            grants.add(FileGrant.writing(DirectoryStaging.SHARED, file));
        }
        Resources resources = Resources.STANDARD.withScratch(Resources.SCRATCH_STANDARD);
        endpoints.add(new Endpoint(Endpoint.Role.SPILL, "", "", "", resources.scratchBytes()));
        grants.add(FileGrant.scratchSpace());
        Claim claim =
                new Claim(
                        "run",
                        "herd",
                        7,
                        new SlicePlan("all", nodes, resources, List.of(), "test"),
                        dag,
                        endpoints,
                        Map.of("test", Map.of("batch-rows", "40")));
        return new SliceContext(
                claim,
                new Grants(claim, grants),
                Secrets.NONE,
                Network.NONE,
                PLUGINS,
                new ArrowExchange(),
                new RootAllocator(),
                null,
                null);
    }

    Outcome whole() throws IOException {
        SortedMap<Integer, List<String>> left = new TreeMap<>();
        return outcome(SliceTasks.whole(context(left)), left);
    }

    Outcome inParts(int parts) throws IOException {
        SortedMap<Integer, List<String>> left = new TreeMap<>();
        SliceContext context = context(left);
        Path code = Files.write(folder.resolve("dag.jar"), new byte[0]);
        String written = folder.resolve("run-" + (runs - 1)).toString();
        try (LocalRunner runner =
                new LocalRunner(
                        2,
                        (task, part, records) -> SliceTasks.task(task, part, records, PLUGINS))) {
            Engine engine = new Engine("test", "local:2", written, "", parts);
            TaskAccess access = new TaskAccess(engine, new byte[0], Map.of(), Map.of());
            EngineTasks tasks =
                    new EngineTasks(
                            runner,
                            "",
                            written,
                            code.toString(),
                            RunFiles.of(access, PLUGINS),
                            () -> access);
            RemoteSources none =
                    new RemoteSources(context, engine, DirectoryStaging.SHARED, folder);
            GrantedFiles granted =
                    GrantedFiles.of(context, none, DirectoryStaging.SHARED, folder, 2);
            List<PartAnswer> answers =
                    new EngineStages(tasks, EngineDag.withoutBudgets(context.claim()))
                            .run(SourceParts.of(context, tasks, granted.files(), parts), none);
            left.replaceAll((edge, _) ->
                    answers.stream()
                            .flatMap(it -> Stream.ofNullable(it.edges().get(edge)))
                            .toList());
            return outcome(
                    new PartTotals(context.claim(), answers)
                            .prepared(
                                    dag,
                                    List.of(),
                                    Map.of(),
                                    List.of(),
                                    new QualityReport(),
                                    new EngineSinks(),
                                    List.of()),
                    left);
        }
    }
}
