package io.runink.delivery.drift;

import io.runink.api.dag.Dag;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.ScenarioReader;
import io.runink.api.scenario.Tag;
import io.runink.api.table.TablePattern;
import io.runink.service.ServiceError;
import io.runink.service.preview.DatasetLocation;
import io.runink.service.preview.PipelineGenerator;
import io.runink.service.preview.PipelineGenerator.GeneratedReplication;
import io.runink.service.preview.PipelineGenerator.Replication;
import io.runink.service.registry.DriftService;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.TextFile;
import io.runink.support.run.StoredSentences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Adds the tables that a run reported as not copied to its replication scenario. */
public record TableAdoption(
        ServiceContext context,
        Supplier<PipelineGenerator> generator,
        Supplier<ScenarioReader> scenarioReader,
        DriftService.DriftRequest request) {

    /** The options that describe one table, and so do not carry over to another. */
    private static final Pattern PER_TABLE =
            Pattern.compile(
                    "|name|from|contract|mode|key|reveal|types|track|at|where|since|lag|query"
                            + "|\\w+-tables|complete|take|again-from|skipped-rows|most-deleted"
                            + "|schema|dry-run");

    /** Generates a replication of the new tables, and moves its tags into the run's scenario. */
    public DriftService.AddedTables add() {
        context.workspace().requireLocal("a scenario file");
        RunRecord run = ContractDrift.run(new PastRuns(context), request.run());
        Dag dag = ContractDrift.dag(context, run);
        String file =
                ScenarioSources.of(context.workspace(), scenarioReader, dag)
                        .orElseThrow(() -> RunAdoption.unknown(dag))
                        .file();
        Scenario scenario =
                parse(file).stream()
                        .filter(it -> it.name().equals(dag.scenario()))
                        .findFirst()
                        .orElseThrow();
        List<Tag> sources =
                scenario.tags("source")
                        .filter(it -> it.argument("expected-tables").isPresent())
                        .toList();
        List<String> tables = reported(run).filter(it -> !handled(scenario, it)).toList();
        if (tables.isEmpty()) {
            return new DriftService.AddedTables(List.of("There is no new table to add."));
        }
        if (sources.stream().map(it -> it.text("group")).distinct().count() != 1
                || sources.getFirst().text("group").isEmpty()
                || scenario.tags("contract").findAny().isEmpty()) {
            throw refuse(
                    "the scenario needs a @contract tag, and one group with 'expected-tables'");
        }
        GeneratedReplication generated =
                generator
                        .get()
                        .replication(
                                context.caller().inHerd(run.herd()),
                                replication(run.herd(), scenario, sources.getFirst(), tables));
        Scenario added = parse(generated.scenario()).getFirst();
        String contracts = added.tags("contract").findFirst().flatMap(Tag::text).orElseThrow();
        List<String> tags =
                text(generated.scenario())
                        .lines()
                        .toList()
                        .subList(added.place().line(), added.tags().getLast().place().line() - 1);
        delete(generated.scenario());
        if (!Collections.disjoint(names(scenario), names(added))) {
            delete(contracts);
            throw refuse("a new table would have the name or the target of an existing node");
        }
        String old = text(file);
        List<String> lines = new ArrayList<>(old.lines().toList());
        // Only before a source can no later tag take a new one for its implicit input.
        lines.addAll(sources.getFirst().place().line() - 1, tags);
        lines.add(scenario.place().line() - 1, "@contract(\"" + contracts + "\")");
        String newline = old.contains("\r\n") ? "\r\n" : "\n";
        ContractUpdate.replace(path(file), file, String.join(newline, lines) + newline);
        return describe(generated, file, contracts);
    }

    private static DriftService.AddedTables describe(
            GeneratedReplication generated, String file, String contracts) {
        List<String> notes = new ArrayList<>();
        generated
                .tables()
                .forEach(it ->
                        notes.add("Added %s to %s and %s.".formatted(it.name(), file, contracts)));
        generated.tables().stream()
                .filter(it -> !it.personal().isEmpty())
                .forEach(it ->
                        notes.add(
                                "Review %s: its personal columns %s are copied unmasked."
                                        .formatted(it.name(), it.personal())));
        generated.skipped().forEach(it -> notes.add("Skipped " + it + "."));
        notes.addAll(generated.doubts());
        return new DriftService.AddedTables(notes);
    }

    private static Stream<String> reported(RunRecord run) {
        RunReport report = run.report();
        return report == null ? Stream.empty() : StoredSentences.tablesNotCopied(report);
    }

    /** Returns whether the table has been added or ignored since the run. */
    private static boolean handled(Scenario scenario, String table) {
        String plain = table.substring(table.indexOf('.') + 1);
        return scenario.tags("source").anyMatch(it -> uri(it).endsWith("/" + table))
                || scenario.tags("source")
                        .flatMap(it -> it.texts("ignored-tables").stream())
                        .anyMatch(it -> new TablePattern(it).matches(table, plain));
    }

    /** Personal columns are masked until a user decides otherwise, whatever the herd's policy. */
    private Replication replication(
            String herd, Scenario scenario, Tag source, List<String> tables) {
        List<Tag> sinks = scenario.tags("sink").toList();
        if (sinks.stream().map(TableAdoption::database).distinct().count() != 1) {
            throw refuse("the scenario's sinks do not write to one database");
        }
        List<String> schemas =
                sinks.stream()
                        .map(it -> uri(it).replaceFirst("[./][^./]*$", ""))
                        .distinct()
                        .toList();
        String target = schemas.size() == 1 ? schemas.getFirst() : database(sinks.getFirst());
        return new Replication(
                new DatasetLocation(herd, database(source), options(source)),
                new DatasetLocation(herd, target, options(sinks.getFirst())),
                tables,
                List.of(),
                freeName(source.text("group").orElseThrow()),
                sinks.stream().anyMatch(it -> it.texts("mode").contains("history")),
                false,
                null,
                true);
    }

    private String freeName(String group) {
        for (int number = 2; ; number++) {
            String name = group + "-" + number;
            if (Stream.of(
                            "features/" + name + ".dsl",
                            "contracts/" + name + "-tables.java",
                            "contracts/" + name + "-tables.odcs.yaml")
                    .noneMatch(it -> Files.exists(path(it)))) {
                return name;
            }
        }
    }

    private static Map<String, List<String>> options(Tag tag) {
        Map<String, List<String>> options = new TreeMap<>();
        tag.arguments().stream()
                .map(Tag.Argument::key)
                .filter(it -> !PER_TABLE.matcher(it).matches() && !tag.texts(it).isEmpty())
                .forEach(it -> options.put(it, tag.texts(it)));
        return options;
    }

    private static List<String> names(Scenario scenario) {
        return Stream.concat(
                        scenario.tags("sink").map(TableAdoption::uri),
                        scenario.tags().stream().flatMap(it -> it.text("name").stream()))
                .toList();
    }

    private static String uri(Tag tag) {
        return tag.text().orElse("");
    }

    private static String database(Tag tag) {
        return uri(tag).replaceFirst("/[^/]*$", "");
    }

    private static RuntimeException refuse(String reason) {
        return ServiceError.NOT_ADOPTED.exception(
                "the new tables cannot be added: " + reason,
                "add a source and a sink for each, or list them in 'ignored-tables'");
    }

    private List<Scenario> parse(String file) {
        return scenarioReader.get().read(file, text(file)).orThrow();
    }

    private String text(String file) {
        return TextFile.read(path(file), file);
    }

    private Path path(String file) {
        return context.workspace().root().resolve(file);
    }

    private void delete(String file) {
        try {
            Files.delete(path(file));
        } catch (IOException e) {
            throw AtomicFile.unwritable(file, e);
        }
    }
}
