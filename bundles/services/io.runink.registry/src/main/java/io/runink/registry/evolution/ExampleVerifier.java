package io.runink.registry.evolution;

import io.runink.api.contract.Contract;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.error.RuninkException;
import io.runink.api.evolution.Change;
import io.runink.api.evolution.Comparison;
import io.runink.api.evolution.Example;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunRequest;
import io.runink.json.Json;
import io.runink.service.registry.ContractDifferences.ExampleVerdict;
import io.runink.servicekit.context.InternalRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.TemporaryFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Verifies the examples of a comparison by running them through the checks of both versions, in
 * slices. The rows are generated, so they contain no personal data.
 */
final class ExampleVerifier {

    /** Compiled only to obtain a jar for the DAG; its classes are not used. */
    private static final String CONTRACT =
            """
            import io.runink.api.*;
            @Contract(id = "compared", version = "1.0.0") record Compared(String row) {}
            """;

    private static final String SCENARIO =
            """
            @contract("Compared.java")
            Feature: Compare

            Scenario: Compare
              @source("json://0.json", contract="Compared")
              @sink("json://out.json")
              @dlq("json://rejected.json")
            """;

    private final ServiceContext context;
    private final String herd;
    private final Contract before;
    private final Contract after;

    ExampleVerifier(ServiceContext context, String herd, Contract before, Contract after) {
        this.context = context;
        this.herd = herd;
        this.before = before;
        this.after = after;
    }

    /** Returns the verdict of each example. */
    Map<Example, ExampleVerdict> of(Comparison comparison) {
        List<Example> examples =
                comparison.changes().stream()
                        .map(Change::examples)
                        .flatMap(List::stream)
                        .filter(it -> !it.rule().isEmpty())
                        .toList();
        List<ExampleDataset> datasets = ExampleDataset.of(before, after, examples);
        if (datasets.isEmpty()) {
            return Map.of();
        }
        try (TemporaryFolder folder = InternalRuns.scratch(context.kernel())) {
            return run(folder.path(), datasets);
        } catch (RuninkException e) {
            // The comparison remains valid; its examples are reported as not run.
            context.caller().listener().warn(e.problems());
            return Map.of();
        } catch (IOException e) {
            throw AtomicFile.unwritable("a temporary directory", e);
        }
    }

    private Map<Example, ExampleVerdict> run(Path folder, List<ExampleDataset> datasets)
            throws IOException {
        Files.writeString(folder.resolve("Compared.java"), CONTRACT);
        Files.writeString(folder.resolve("compare.dsl"), SCENARIO);
        for (int i = 0; i < datasets.size(); i++) {
            Files.writeString(folder.resolve(i + ".json"), datasets.get(i).text());
        }
        DagCompiler.Compiled carrier =
                context.compiler()
                        .compile(
                                new DagCompiler.Request("compare.dsl", "", List.of(), herd, folder))
                        .orThrow();
        InternalRuns runs = new InternalRuns(context, InternalPurpose.TEST);
        DagArchive archive = runs.derive(carrier, ExampleDag.of(carrier.dag(), datasets), folder);
        runs.register(herd, archive);
        Path queue = folder.resolve("queue.json");
        RunReport report =
                runs.complete(
                        new RunRequest(
                                archive, Map.of(), Map.of(), null, true, true, queue, folder));
        Violations violations = Violations.of(report, queue);
        Map<Example, ExampleVerdict> outcomes = new LinkedHashMap<>();
        for (int i = 0; i < datasets.size(); i++) {
            outcomes.putAll(datasets.get(i).outcomes(i, violations));
        }
        return outcomes;
    }

    /** The relevant members of a line in the dead-letter queue. */
    private record Rejection(String source, long line, List<Violation> violations) {}

    private record Violation(String rule) {}

    /**
     * The violated rules.
     *
     * @param rows by source and line
     * @param datasets by source
     */
    record Violations(Map<String, Set<String>> rows, Map<String, Set<String>> datasets) {

        static Violations of(RunReport report, Path queue) throws IOException {
            Map<String, Set<String>> rows = new HashMap<>();
            List<String> lines = Files.exists(queue) ? Files.readAllLines(queue) : List.of();
            for (String line : lines) {
                Rejection row = Json.read(line.getBytes(StandardCharsets.UTF_8), Rejection.class);
                Set<String> rules =
                        rows.computeIfAbsent(row.source() + ":" + row.line(), _ -> new HashSet<>());
                row.violations().forEach(it -> rules.add(it.rule()));
            }
            Map<String, Set<String>> datasets = new HashMap<>();
            report.rules()
                    .forEach(it ->
                            datasets.computeIfAbsent(it.node(), _ -> new HashSet<>())
                                    .add(it.rule()));
            return new Violations(rows, datasets);
        }
    }
}
