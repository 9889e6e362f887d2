package io.runink.dataset;

import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.flow.AppliedMask;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnOrigin;
import io.runink.api.flow.ColumnOrigin.Basis;
import io.runink.api.flow.ColumnOrigin.Change;
import io.runink.dataset.Content.Column;
import io.runink.dataset.Content.Personal;
import io.runink.spi.connector.ColumnNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Describes the columns of a source or sink. The labels of its pipeline say what happens to the
 * values, and the records of the inputs say in which form those arrive.
 *
 * @param secrets returns the fingerprint of a secret; empty if it is unknown
 * @param files whether a source reads files, whose records overlap it only if it reads them
 */
record NodeColumns(
        ColumnLabels labels,
        Function<Node.Source, StoredInput> inputs,
        UnaryOperator<String> secrets,
        Predicate<Node.Source> files) {

    /** The values that reach a column from one origin. */
    private record Path(ColumnOrigin origin, Personal personal, boolean key, List<Form> forms) {

        boolean exposed() {
            return personal != Personal.NO && forms.contains(Form.CLEAR);
        }

        boolean traced() {
            return origin.basis() == Basis.TRACED;
        }
    }

    /**
     * Describes a column.
     *
     * @param name its name in the dataset
     */
    Column of(Node node, Field field, String name) {
        List<Path> paths =
                labels.origins(node, field.name()).stream()
                        .map(this::follow)
                        .filter(it -> it.origin().likely() || it.exposed())
                        .toList();
        Personal personal =
                paths.stream()
                        .map(Path::personal)
                        .max(Comparator.naturalOrder())
                        .orElse(Personal.NO);
        // Other values that are mixed in, such as a constant, do not weaken the protection.
        List<Path> strongest =
                paths.stream().filter(it -> it.key() || it.personal() == personal).toList();
        // After unknown code, the masks of all other columns would describe this one too.
        boolean traced = strongest.stream().anyMatch(Path::traced);
        List<Path> decisive =
                strongest.stream().filter(it -> !traced || it.traced() || it.exposed()).toList();
        List<Form> forms = decisive.stream().flatMap(it -> it.forms().stream()).toList();
        return new Column(
                name,
                field.type().toString(),
                personal,
                paths.stream().anyMatch(Path::key),
                decisive.stream()
                        .flatMap(it -> AppliedMask.required(it.origin().field()).stream())
                        .min(Comparator.comparing(AppliedMask::method))
                        .map(AppliedMask::text)
                        .orElse(""),
                forms.isEmpty() ? List.of(Form.CLEAR) : forms,
                node instanceof Node.Source ? List.of() : origins(paths));
    }

    private List<String> origins(List<Path> paths) {
        return paths.stream()
                .map(Path::origin)
                .filter(it -> it.basis() == Basis.TRACED && source(it).isPresent())
                .map(it -> it.node() + "." + it.field().name())
                .toList();
    }

    private Optional<Node.Source> source(ColumnOrigin origin) {
        return labels.flow()
                .node(origin.node())
                .filter(Node.Source.class::isInstance)
                .map(Node.Source.class::cast);
    }

    private Path follow(ColumnOrigin origin) {
        Node.Source source = source(origin).orElse(null);
        StoredInput input = source == null ? StoredInput.NONE : inputs.apply(source);
        Optional<Column> stored =
                input.column(ColumnNames.sourceName(origin.field()))
                        .or(() -> input.column(origin.field().name()));
        // A source can declare that its values are masked already.
        List<AppliedMask> declared =
                source == null
                        ? List.of()
                        : labels.origins(source, origin.field().name()).stream()
                                .limit(1)
                                .flatMap(it -> it.masks().stream())
                                .toList();
        List<Form> read = new ArrayList<>(stored.map(Column::forms).orElse(List.of()));
        if (read.isEmpty() || (!input.certain() && declared.isEmpty())) {
            read.add(
                    new Form(declared.stream().map(it -> Form.Mask.of(it, "")).toList())
                            .asClaimed());
        } else if (!input.certain() && source != null && !confirms(source)) {
            read.replaceAll(Form::asClaimed);
        }
        List<Form.Mask> applied =
                origin.masks().stream()
                        .filter(it -> !declared.contains(it))
                        .map(it -> Form.Mask.of(it, it.key().isEmpty() ? "" : secret(it)))
                        .toList();
        boolean copied = origin.basis() == Basis.TRACED && !origin.has(Change.COMPUTED);
        return new Path(
                origin,
                personal(origin, stored.map(Column::personal).orElse(Personal.NO)),
                copied && (labels.subjectKey(origin) || stored.filter(Column::key).isPresent()),
                read.stream().map(it -> it.then(applied)).toList());
    }

    /** The records of a query's tables, or of a similar table, say nothing about its own rows. */
    private boolean confirms(Node.Source source) {
        return files.test(source) || labels.flow().output(source).referenced();
    }

    private String secret(AppliedMask mask) {
        return secrets.apply(mask.key());
    }

    private static Personal personal(ColumnOrigin origin, Personal stored) {
        Personal limit =
                origin.has(Change.EXEMPTED)
                        ? Personal.EXEMPTED
                        : origin.likely() ? Personal.YES : Personal.POSSIBLE;
        return Stream.of(origin.personal() ? Personal.YES : stored, limit)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }
}
