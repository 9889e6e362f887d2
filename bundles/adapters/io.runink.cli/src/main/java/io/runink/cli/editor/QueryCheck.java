package io.runink.cli.editor;

import io.runink.api.dag.DagCompiler;
import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.ScenarioReader;
import io.runink.api.scenario.Tag;
import io.runink.cli.command.Session;
import io.runink.service.workspace.LanguageService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the problems of SQL queries and references by compiling the scenarios that use them. */
final class QueryCheck {

    /** A problem, located in the checked document. */
    record Finding(Problem problem, boolean error) {}

    private static final Pattern QUERY_CODES = Pattern.compile("RNK-COMPILE-(059|06[0-3]|12[0-4])");

    /** Scenarios are rarely nested more than two directories deep. */
    private static final int DEPTH_MAX = 4;

    private final Session session;

    QueryCheck(Session session) {
        this.session = session;
    }

    /**
     * Checks a scenario or an SQL file of the workspace.
     *
     * @param open the texts of the editor's documents, by URI
     */
    List<Finding> of(String uri, Map<String, String> open) {
        String document = path(uri).orElse(null);
        if (document == null) {
            return List.of();
        }
        Map<String, String> unsaved = new TreeMap<>();
        open.forEach((other, text) -> path(other).ifPresent(it -> unsaved.put(it, text)));
        Map<String, String> scenarios = new TreeMap<>();
        if (LanguageService.isScenario(document)) {
            scenarios.put(document, unsaved.getOrDefault(document, ""));
        } else {
            scenarios.putAll(saved());
            scenarios.putAll(unsaved);
            scenarios
                    .entrySet()
                    .removeIf(it ->
                            !LanguageService.isScenario(it.getKey())
                                    || !it.getValue().contains(document));
        }
        List<Finding> found = new ArrayList<>();
        scenarios.forEach((file, text) -> {
            if (session.need(ScenarioReader.class).read(file, text)
                    instanceof Outcome.Done<List<Scenario>> read) {
                read.value().forEach(it -> found.addAll(check(file, it, document, unsaved)));
            }
        });
        return found.stream().distinct().toList();
    }

    private List<Finding> check(
            String file, Scenario scenario, String document, Map<String, String> unsaved) {
        List<Tag> steps =
                scenario.tags("step").filter(it -> it.text().equals(Optional.of("sql"))).toList();
        if (steps.isEmpty()
                && scenario.tags("source").allMatch(it -> it.argument("ref").isEmpty())) {
            return List.of();
        }
        DagCompiler.Request request =
                new DagCompiler.Request(
                        file, scenario.name(), List.of(), "", session.folders().workspace());
        Outcome<DagCompiler.Compiled> outcome =
                session.need(DagCompiler.class).compile(request.editing(unsaved));
        List<Problem> problems =
                switch (outcome) {
                    case Outcome.Done<DagCompiler.Compiled> done -> done.warnings();
                    case Outcome.Refused<DagCompiler.Compiled> refused -> refused.problems();
                };
        return problems.stream()
                .filter(it -> QUERY_CODES.matcher(it.code()).matches())
                .flatMap(it -> locate(it, document, steps).stream())
                .map(it -> new Finding(it, outcome instanceof Outcome.Refused))
                .toList();
    }

    /** A scenario shows the problem of an SQL file at the step that names the file. */
    private static Optional<Problem> locate(Problem problem, String document, List<Tag> steps) {
        Location place = problem.place();
        if (place == null || place.file().equals(document)) {
            return Optional.of(problem);
        }
        return steps.stream()
                .filter(it ->
                        it.place().file().equals(document)
                                && it.texts("file").contains(place.file()))
                .findFirst()
                .map(it ->
                        new Problem(
                                problem.code(),
                                problem.type(),
                                problem.exit(),
                                it.place(),
                                place + ": " + problem.message(),
                                problem.remedy()));
    }

    /** Returns the workspace path of a document; empty if it has none or the caller is remote. */
    private Optional<String> path(String uri) {
        Path workspace = session.folders().workspace();
        try {
            return Optional.of(URI.create(uri))
                    .filter(it -> "file".equals(it.getScheme()))
                    .map(URI::getPath)
                    .flatMap(session.folders()::existingFile)
                    .filter(it -> it.startsWith(workspace))
                    .map(it -> workspace.relativize(it).toString());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private Map<String, String> saved() {
        Path workspace = session.folders().workspace();
        Map<String, String> texts = new TreeMap<>();
        try (Stream<Path> files = Files.walk(workspace.resolve("features"), DEPTH_MAX)) {
            for (Path file :
                    files.filter(it -> LanguageService.isScenario(it.toString())).toList()) {
                texts.put(
                        workspace.relativize(file).toString(),
                        new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
            }
        } catch (IOException | UncheckedIOException e) {
            // The scenarios that were read, and the open ones, are still checked.
        }
        return texts;
    }
}
