package io.runink.preview;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.Node;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunRequest;
import io.runink.preview.scenario.ScenarioTags;
import io.runink.service.context.DagStore;
import io.runink.service.context.InternalRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Runs pipelines of one source and one sink. Their options are added after compilation, so that no
 * scenario can use them.
 */
final class InternalPipeline {

    static final String NAME = "Looked";

    private static final String JAVA =
            """
            import io.runink.api.*;
            @Contract(id = "looked", version = "1.0.0") record Looked(String row) {}
            """;

    private InternalPipeline() {}

    static Dag with(
            Dag dag,
            List<Contract> contracts,
            Map<String, List<String>> source,
            Map<String, List<String>> sink,
            Authority authority) {
        List<Node> nodes = new ArrayList<>();
        SortedMap<String, Authority> authorities = new TreeMap<>();
        for (Node node : dag.nodes()) {
            if (node instanceof Node.Source it) {
                nodes.add(new Node.Source(it.name(), it.uri(), NAME, true, new TreeMap<>(source)));
                authorities.put(it.name(), authority);
            } else if (node instanceof Node.Sink it) {
                nodes.add(new Node.Sink(it.name(), it.uri(), NAME, new TreeMap<>(sink)));
            } else {
                nodes.add(node);
            }
        }
        authorities.values().remove(Authority.NONE);
        SortedMap<String, String> labels = new TreeMap<>(dag.labels());
        // A copy has only values that its original had.
        labels.put(Dag.PERSONAL_IN_CLEAR, Dag.NO_PERSONAL_IN_CLEAR);
        labels.put(DagStore.INTERNAL, "erasure");
        return new Dag(
                // An older node would ignore the options.
                Math.max(dag.format(), Dag.PROGRAMS),
                dag.scenario(),
                dag.herd(),
                labels,
                contracts,
                nodes,
                dag.edges(),
                dag.requirements(),
                dag.sources(),
                dag.policy(),
                authorities);
    }

    static RunReport run(
            AdHocPipeline pipeline, Path folder, String from, String to, UnaryOperator<Dag> edit)
            throws IOException {

        Files.writeString(folder.resolve("Look.java"), JAVA);
        Files.writeString(
                folder.resolve("erase.dsl"),
                "@contract(\"Look.java\")\nFeature: Look\n\nScenario: Look\n  %s\n  %s\n"
                        .formatted(
                                ScenarioTags.dataset(
                                        "source", from, Map.of("contract", List.of(NAME))),
                                ScenarioTags.dataset("sink", to, Map.of())));
        DagCompiler compiler = pipeline.context.compiler();
        DagCompiler.Compiled plain =
                compiler.compile(
                                new DagCompiler.Request(
                                        "erase.dsl", "", List.of(), pipeline.herd, folder))
                        .orThrow();
        InternalRuns runs = new InternalRuns(pipeline.context, InternalPurpose.ERASURE);
        DagArchive archive = runs.derive(plain, edit.apply(plain.dag()), folder);
        runs.register(pipeline.herd, archive);
        try {
            return runs.complete(
                    new RunRequest(archive, Map.of(), Map.of(), null, true, false, null, folder));
        } finally {
            // The pipeline must not be run again without an approval.
            pipeline.context.deleteFile(
                    new DagStore(pipeline.context.kernel().home()).jar(archive.digest()));
        }
    }
}
