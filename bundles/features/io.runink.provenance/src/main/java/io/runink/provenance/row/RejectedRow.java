package io.runink.provenance.row;

import io.runink.api.contract.Action;
import io.runink.api.contract.AnnotationTerms;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.origin.InputFile;
import io.runink.api.origin.RowIndex;
import io.runink.api.origin.RowOrigin;
import io.runink.api.origin.RowPosition;
import io.runink.service.provenance.RowProvenance.ViolatedRule;
import io.runink.service.quarantine.DeadLetter;
import io.runink.support.run.PersonalDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A line of a dead-letter queue, with the changes that would have let the row pass. */
record RejectedRow(DeadLetter letter, List<ViolatedRule> rules) {

    /** Parses a line; returns empty if it is not a rejected row. */
    static Optional<RejectedRow> read(Dag dag, String line) {
        DeadLetter letter;
        try {
            letter = DeadLetter.parse(line);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
        return letter.source().isEmpty() || letter.step().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new RejectedRow(
                                letter,
                                letter.violations().stream().map(it -> rule(dag, it)).toList()));
    }

    private static ViolatedRule rule(Dag dag, DeadLetter.RuleViolation it) {
        String value = it.field().isEmpty() ? it.expected() : it.field() + ": " + it.expected();
        String change =
                mayWarn(dag, it.rule())
                        ? value
                                + AnnotationTerms.of(dag.sources().keySet())
                                        .translate("; or add @OnViolation(Action.WARN) to the rule")
                        : value;
        return new ViolatedRule(it.rule(), it.field(), it.actual(), it.expected(), change);
    }

    private static boolean mayWarn(Dag dag, String rule) {
        return dag.contracts().stream()
                .flatMap(it -> it.rules().stream())
                .filter(it -> it.id().equals(rule))
                .findFirst()
                .filter(it -> Action.legal(it.category()).contains(Action.WARN))
                .isPresent();
    }

    /**
     * Finds the rows with these origins in a dead-letter queue.
     *
     * @param run the run that rejected them; a later run may have replaced the file
     */
    static Map<RowOrigin, RejectedRow> find(
            Dag dag, String run, Path queue, RowIndex index, String barn, Set<RowOrigin> requested)
            throws IOException {
        Map<RowOrigin, RejectedRow> found = new HashMap<>();
        if (!Files.isRegularFile(queue)) {
            return Collections.unmodifiableMap(found);
        }
        try (Stream<String> lines = Files.lines(queue, StandardCharsets.UTF_8)) {
            lines.flatMap(it -> read(dag, it).stream())
                    .filter(it -> it.letter().run().equals(run))
                    .forEach(it -> {
                        RowOrigin origin = it.origin(dag, index, barn);
                        if (requested.contains(origin)) {
                            found.put(origin, it);
                        }
                    });
        } catch (UncheckedIOException e) {
            // The file is not UTF-8, so the run did not write it.
            return Map.of();
        }
        return Collections.unmodifiableMap(found);
    }

    /** Returns the position of the row in its source, given the ID of the Barn. */
    RowOrigin origin(Dag dag, RowIndex index, String barn) {
        Node node = dag.node(letter.source());
        String file = letter.file();
        int number = 0;
        List<InputFile> files = index.inputs(letter.source());
        for (int i = 0; i < files.size() && !file.isEmpty(); i++) {
            number = PersonalDirectories.means(file, files.get(i).path(), barn) ? i : number;
        }
        return new RowOrigin(dag.nodes().indexOf(node), RowPosition.of(number, letter.line()));
    }
}
