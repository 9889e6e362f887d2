package io.runink.delivery.drift;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.Node;
import io.runink.api.error.Outcome;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.ScenarioReader;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.Schemes;
import io.runink.json.Json;
import io.runink.service.Workspace;
import io.runink.servicekit.file.TextFile;
import io.runink.spi.connector.ColumnNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Adds adopted columns, without values, to the inputs of golden tests. A source that lacks a column
 * fails if its rows overwrite others, so the test could not even be recorded again.
 */
record GoldenInputs(
        Workspace workspace,
        Supplier<ScenarioReader> scenarioReader,
        Supplier<DagCompiler> compiler,
        Schemes schemes) {

    /** A CSV record. Only a quote at the start of a value can enclose line breaks. */
    private static final Pattern RECORD =
            Pattern.compile("(?:(?<![^,\\r\\n])(?:\"[^\"]*+\")++|[^\\r\\n])++");

    /** Extends the inputs that use a contract of this file, and returns the changed files. */
    List<String> extend(String contractFile, Contract old, Contract now) {
        List<String> columns = now.fields().stream().map(ColumnNames::sourceName).toList();
        List<String> added = columns.stream().skip(old.fields().size()).toList();
        if (added.isEmpty()) {
            return List.of();
        }
        List<String> changed = new ArrayList<>();
        for (ScenarioSources it : ScenarioSources.all(workspace, scenarioReader)) {
            Scenario scenario = read(it);
            if (it.contracts().contains(contractFile)) {
                changed.addAll(extend(candidates(scenario, now.name()), columns.getFirst(), added));
            }
            referenced(it, scenario)
                    .forEach((source, contract) -> {
                        List<String> read =
                                contract.fields().stream().map(ColumnNames::sourceName).toList();
                        // The writer may have omitted the new columns.
                        changed.addAll(
                                extend(
                                        inputs(scenario, source),
                                        read.getFirst(),
                                        added.stream().filter(read::contains).toList()));
                    });
        }
        return List.copyOf(changed);
    }

    private List<String> extend(Stream<String> candidates, String known, List<String> added) {
        List<String> changed = new ArrayList<>();
        for (String file : candidates.filter(it -> Files.isRegularFile(path(it))).toList()) {
            String text = TextFile.read(path(file), file);
            String extended = text;
            for (String column : added) {
                extended =
                        file.endsWith(".csv")
                                ? csv(extended, known, column)
                                : json(extended, column);
            }
            if (!extended.equals(text)) {
                ContractUpdate.replace(path(file), file, extended);
                changed.add(file);
            }
        }
        return changed;
    }

    private Scenario read(ScenarioSources it) {
        return scenarioReader
                .get()
                .read(it.file(), TextFile.read(path(it.file()), it.file()))
                .orThrow()
                .stream()
                .filter(one -> one.name().equals(it.name()))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the contracts of the tables that a tested scenario refers to, by source. */
    private Map<String, Contract> referenced(ScenarioSources files, Scenario scenario) {
        Map<String, Contract> all = new TreeMap<>();
        if (scenario.tags("golden").findAny().isPresent()
                && scenario.tags("source").anyMatch(it -> it.argument("ref").isPresent())
                && compiler.get()
                                .compile(
                                        new DagCompiler.Request(
                                                files.file(),
                                                files.name(),
                                                List.of(),
                                                "",
                                                workspace.root()))
                        instanceof Outcome.Done<DagCompiler.Compiled> done) {
            Dag dag = done.value().dag();
            dag.nodes(Node.Source.class)
                    .filter(it ->
                            dag.contract(it.contract()).referenced()
                                    && schemes.of(it.uri()).is(DatasetKind.TABLE))
                    .forEach(it -> all.put(it.name(), dag.contract(it.contract())));
        }
        return all;
    }

    /** A file source's input has that source's own layout and encoding, so it is left alone. */
    private Stream<String> candidates(Scenario scenario, String contract) {
        return scenario.tags("source")
                .filter(it -> it.texts("contract").contains(contract))
                .filter(it -> schemes.of(it.text().orElse("")).is(DatasetKind.TABLE))
                .flatMap(it -> it.text("name").stream())
                .flatMap(it -> inputs(scenario, it));
    }

    private static Stream<String> inputs(Scenario scenario, String source) {
        return scenario.tags("golden")
                .flatMap(it -> it.text().stream())
                .map(it -> it + "/in/" + source)
                .flatMap(it -> Stream.of(it + ".csv", it + ".json"));
    }

    /** Appends a column if the first line is a comma-separated header that lacks it. */
    static String csv(String text, String known, String column) {
        List<String> header =
                Stream.of(text.lines().findFirst().orElse("").split(",", -1))
                        .map(it -> ColumnNames.fold(it.replaceAll("[\"\\uFEFF]", "")))
                        .toList();
        if (!header.contains(ColumnNames.fold(known))
                || header.contains(ColumnNames.fold(column))) {
            return text;
        }
        String name = column.matches("\\w+") ? column : '"' + column.replace("\"", "\"\"") + '"';
        return RECORD.matcher(text)
                .replaceAll(it -> it.start() == 0 ? "$0," + Matcher.quoteReplacement(name) : "$0,");
    }

    /** Adds a null member to each line of JSON Lines, unless a line already has it. */
    static String json(String text, String column) {
        String key = Json.text(column);
        return text.contains(key + ":")
                ? text
                : text.replaceAll(
                        "(?m)^(\\{\\h*\".*)}\\h*$",
                        "$1," + Matcher.quoteReplacement(key) + ":null}");
    }

    private Path path(String file) {
        return workspace.root().resolve(file);
    }
}
