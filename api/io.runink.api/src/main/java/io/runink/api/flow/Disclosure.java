package io.runink.api.flow;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnOrigin.Basis;
import io.runink.api.flow.ColumnOrigin.Change;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A column that leaves a pipeline with less protection than one of its origins requires. Unmasked
 * values that the compiler traces are not included, because only the scenario has a sink's role and
 * its revealed columns.
 *
 * @param node the sink that writes the column, or the source or step that may reject its rows
 */
public record Disclosure(Node node, Field column, ColumnOrigin origin, Kind kind) {

    /** The way in which the values are disclosed. */
    public enum Kind {
        /** The applied mask hides less than the required one. */
        WEAK_MASK,
        /** The column equals a personal one, but lacks its marks. */
        EQUAL_COLUMN,
        /** The values are in file names, and so in run records and receipts. */
        FILE_NAME,
        /** File names are computed from a subject key, or by unknown code that receives one. */
        COMPUTED_FILE_NAME,
        /** The source's contract lacks the protection that its dataset requires. */
        DATASET_LABEL,
        /** Code that is not analyzed has received the values, and may have copied them. */
        UNKNOWN_CODE,
        /** Rejected rows would show values that the source's contract does not mark. */
        REJECTED_ROWS;

        /** Returns whether the pipeline may also run without disclosing anything. */
        public boolean possible() {
            return this == UNKNOWN_CODE || this == REJECTED_ROWS || this == COMPUTED_FILE_NAME;
        }
    }

    /** Returns the disclosures of a pipeline. */
    public static List<Disclosure> of(ColumnLabels labels) {
        List<Node> nodes = labels.flow().nodes();
        List<Disclosure> all = new ArrayList<>();
        nodes.forEach(it -> all.addAll(of(labels, it)));
        // The approval of unknown code for a sink also covers the rejected rows before it.
        Set<String> covered = new HashSet<>();
        all.stream()
                .filter(it -> it.kind == Kind.UNKNOWN_CODE)
                .forEach(it -> covered.add(it.from()));
        for (Node node : nodes) {
            if (node instanceof Node.Step step) {
                rejected(labels, step).filter(it -> covered.add(it.from())).forEach(all::add);
            }
        }
        return List.copyOf(all);
    }

    /** Returns what unknown code may have copied to columns that a step's rejected rows show. */
    private static Stream<Disclosure> rejected(ColumnLabels labels, Node.Step step) {
        Contract output = labels.flow().output(step);
        if (!step.enforced() || output.rules().stream().allMatch(it -> it.kind().equals("type"))) {
            return Stream.empty();
        }
        return labels.marked(step.name(), output).fields().stream()
                .filter(column -> !ColumnMarks.personal(column))
                .flatMap(column ->
                        labels.origins(step, column.name()).stream()
                                .filter(it -> it.personal() && it.masks().isEmpty())
                                .filter(it -> it.has(Change.UNANALYZED) && !it.has(Change.EXEMPTED))
                                .map(it -> new Disclosure(step, column, it, Kind.UNKNOWN_CODE)));
    }

    /** Returns the disclosures of a node. */
    public static List<Disclosure> of(ColumnLabels labels, Node node) {
        List<Disclosure> all = new ArrayList<>();
        if (node instanceof Node.Sink || node instanceof Node.Source) {
            for (Field column : labels.flow().output(node).fields()) {
                for (ColumnOrigin origin : labels.origins(node, column.name())) {
                    kind(labels, node, column, origin)
                            .ifPresent(it -> all.add(new Disclosure(node, column, origin, it)));
                }
                if (node instanceof Node.Sink sink && names(sink, column)) {
                    labels.keys(sink, column.name()).stream()
                            .filter(it -> it.has(Change.COMPUTED))
                            .findFirst()
                            .ifPresent(it ->
                                    all.add(
                                            new Disclosure(
                                                    sink, column, it, Kind.COMPUTED_FILE_NAME)));
                }
            }
        }
        return all;
    }

    private static Optional<Kind> kind(
            ColumnLabels labels, Node node, Field column, ColumnOrigin origin) {
        if (!(node instanceof Node.Sink sink)) {
            return Optional.of(Kind.REJECTED_ROWS)
                    .filter(_ -> origin.has(Change.INHERITED) && !column.sensitive());
        }
        boolean key =
                origin.unmasked() && !origin.has(Change.COMPUTED) && labels.subjectKey(origin);
        if (names(sink, column) && (origin.exposed() || key)) {
            return Optional.of(Kind.FILE_NAME);
        }
        if (!origin.personal() || origin.has(Change.EXEMPTED)) {
            return Optional.empty();
        }
        boolean assumed = origin.basis().compareTo(Basis.EQUATED) > 0;

        if (!origin.masks().isEmpty()) {
            boolean weak = origin.masks().stream().noneMatch(it -> it.satisfies(origin.field()));
            return !weak
                    ? Optional.of(Kind.UNKNOWN_CODE).filter(_ -> origin.has(Change.MASK_ASSUMED))
                    : assumed ? unknownCode(origin) : Optional.of(Kind.WEAK_MASK);
        }
        if (protects(column, origin.field())) {
            return Optional.empty();
        }
        if (assumed) {
            return unknownCode(origin);
        }
        return origin.has(Change.INHERITED)
                ? Optional.of(Kind.DATASET_LABEL)
                : Optional.of(Kind.EQUAL_COLUMN).filter(_ -> origin.basis() == Basis.EQUATED);
    }

    /** A step that decodes JSON is not unknown code: the decoded contract marks the members. */
    private static Optional<Kind> unknownCode(ColumnOrigin origin) {
        return Optional.of(Kind.UNKNOWN_CODE).filter(_ -> origin.has(Change.UNANALYZED));
    }

    private static boolean names(Node.Sink sink, Field column) {
        return sink.options().getOrDefault("partition", List.of()).contains(column.name())
                && DatasetUri.folder(sink.uri());
    }

    /** Returns whether the compiler has applied rules to a column that are at least as strict. */
    private static boolean protects(Field column, Field origin) {
        return origin.masking() == null
                ? column.sensitive()
                : column.masking() != null && origin.reveal().containsAll(column.reveal());
    }

    /** Returns the source or step, and the column, from which the values come. */
    public String from() {
        return origin.node() + "." + origin.field().name();
    }

    /** Describes the problem, as the end of a sentence whose subject is the column. */
    public String problem() {
        String from = "'" + from() + "'";
        return switch (kind) {
            case WEAK_MASK ->
                    "has the mask '%s', but %s requires '%s'"
                            .formatted(
                                    origin.mask().orElseThrow().text(),
                                    from,
                                    AppliedMask.of(origin.field(), Map.of()).text());
            case EQUAL_COLUMN -> "is unmasked, and equals the personal column " + from;
            case FILE_NAME -> "puts the personal values of " + from + " into directory names";
            case COMPUTED_FILE_NAME -> "may put the subject key " + from + " into directory names";

            case DATASET_LABEL -> "is unmasked, but another contract protects " + from;
            case UNKNOWN_CODE ->
                    origin.has(Change.MASK_ASSUMED)
                            ? "may be unmasked, because unanalyzed code computes the personal"
                                    + " column "
                                    + from
                            : "may contain "
                                    + from
                                    + (node instanceof Node.Step ? " in rejected rows" : "")
                                    + ", which unanalyzed code receives unmasked";
            case REJECTED_ROWS ->
                    "would be unmasked in rejected rows, but another contract protects it";
        };
    }
}
