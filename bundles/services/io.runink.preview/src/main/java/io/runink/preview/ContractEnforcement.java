package io.runink.preview;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.Requirement;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunRequest;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.InternalRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.dataset.AdHocPipeline;
import io.runink.servicekit.dataset.ResolvedDataset;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts the contract violations of a dataset with the real checks, in slices. No row is stored.
 */
final class ContractEnforcement {

    private static final String NAME = "Looked";

    private static final String JAVA =
            """
            import io.runink.api.*;
            @Contract(id = "looked", version = "1.0.0") record Looked(String row) {}
            """;

    private final ServiceContext context;
    private final AdHocPipeline pipeline;

    ContractEnforcement(ServiceContext context, AdHocPipeline pipeline) {
        this.context = context;
        this.pipeline = pipeline;
    }

    /**
     * Returns the number of violating rows by rule.
     *
     * @param options as in the source tag of a scenario
     * @param present the columns of the dataset; others are not required
     */
    SortedMap<String, Long> violations(
            ResolvedDataset address,
            Map<String, List<String>> options,
            Contract contract,
            Set<Field> present) {
        try (TemporaryFolder scratch = InternalRuns.scratch(context.kernel())) {
            return run(address, options, counting(contract, present), scratch.path());
        } catch (RuninkException e) {
            throw new RuninkException(
                    e.problems().stream().map(AdHocPipeline::forCommandLine).toList());
        } catch (IOException e) {
            throw AtomicFile.unwritable("a temporary directory", e);
        }
    }

    private SortedMap<String, Long> run(
            ResolvedDataset address,
            Map<String, List<String>> options,
            Contract contract,
            Path folder)
            throws IOException {
        Map<String, List<String>> arguments = new TreeMap<>(options);
        arguments.put("contract", List.of(NAME));
        Files.writeString(folder.resolve("Look.java"), JAVA);
        Files.writeString(
                folder.resolve("look.dsl"),
                "@contract(\"Look.java\")\nFeature: Look\n\nScenario: Look\n"
                        + pipeline.source(new AdHocPipeline.Input(address, arguments), folder)
                        + "  @sink(\"json://out.json\")\n  @dlq(\"json://rejected.json\")\n");
        DagCompiler.Compiled carrier =
                context.compiler()
                        .compile(
                                new DagCompiler.Request(
                                        "look.dsl", "", List.of(), pipeline.herd, folder))
                        .orThrow();
        InternalRuns runs = new InternalRuns(context, InternalPurpose.PREVIEW);
        DagArchive archive = runs.derive(carrier, with(carrier.dag(), contract), folder);
        runs.register(pipeline.herd, archive);
        Path queue = folder.resolve("queue.json");
        RunReport report =
                runs.complete(
                        new RunRequest(
                                archive, Map.of(), Map.of(), null, true, true, queue, folder));
        SortedMap<String, Long> violations = new TreeMap<>();
        report.rules().forEach(it -> violations.merge(it.rule(), it.rows(), Long::sum));
        return violations;
    }

    /** Replaces the only contract of a DAG. */
    private static Dag with(Dag dag, Contract contract) {
        Set<Requirement> requirements = new LinkedHashSet<>(dag.requirements());
        contract.rules().forEach(it -> requirements.add(Requirement.check(it.kind())));
        SortedMap<String, String> labels = new TreeMap<>(dag.labels());
        // Its sink writes nothing.
        labels.put(Dag.PERSONAL_IN_CLEAR, Dag.NO_PERSONAL_IN_CLEAR);
        labels.put(DagStore.INTERNAL, "contract");
        return new Dag(
                dag.format(),
                dag.scenario(),
                dag.herd(),
                labels,
                List.of(contract),
                dag.nodes(),
                dag.edges(),
                List.copyOf(requirements),
                dag.sources(),
                dag.policy(),
                dag.authorities(),
                dag.proposal());
    }

    /** Returns a contract whose rules only count violations. */
    private static Contract counting(Contract contract, Set<Field> present) {
        List<Rule> rules = new ArrayList<>();
        for (Rule rule : contract.rules()) {
            boolean absent =
                    rule.kind().equals("required")
                            && present.stream()
                                    .noneMatch(it ->
                                            it.name()
                                                    .equals(
                                                            FieldPath.parse(
                                                                            rule.columns()
                                                                                    .getFirst())
                                                                    .column()));
            if (!absent && !rule.kind().equals("references")) {
                rules.add(rule.counting());
            }
        }
        return new Contract(
                NAME,
                "looked",
                "1.0.0",
                "",
                NAME,
                contract.fields().stream().map(ContractEnforcement::standalone).toList(),
                rules,
                null,
                null,
                null,
                contract.key(),
                new TreeMap<>());
    }

    /** Removes a column's reference to a JSON contract, whose fields may be personal. */
    private static Field standalone(Field field) {
        return field.jsonOf() == null
                ? field
                : new Field(
                        field.name(),
                        field.component(),
                        field.type(),
                        true,
                        field.masking(),
                        null,
                        field.reveal(),
                        field.missing(),
                        field.maskKey(),
                        field.sourceName(),
                        field.maskTo());
    }
}
