package io.runink.dataset;

import io.runink.api.contract.Field;
import io.runink.api.flow.ColumnLayout;
import io.runink.api.flow.DatasetLabel;
import io.runink.json.Json;
import io.runink.spi.connector.ColumnNames;
import io.runink.support.Sha256;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes the columns of rows. It names no dataset, so that equal contents are stored once.
 *
 * @param labels the protection that contracts require of the columns
 * @param was the previous names of columns, by their present names. A table renames such a column
 *     when these rows are written, so its earlier values get the new name
 */
public record Content(
        Kind kind, List<Column> columns, List<Label> labels, Map<String, String> was) {

    /** The content of rows whose pipeline is no longer stored. */
    public static final Content UNKNOWN = new Content(Kind.UNKNOWN, List.of(), List.of());

    public static final Content REJECTED = new Content(Kind.REJECTED, List.of(), List.of());

    /** Half of a SHA-256, which is enough to avoid collisions. */
    private static final int DIGEST_DIGITS = 32;

    /** How much is known about the columns, from the most to the least. */
    public enum Kind {
        /** A contract or a task's lineage lists all columns. */
        LISTED,
        /** A task wrote the rows. The columns are those that it may have copied from its inputs. */
        ASSUMED,
        /** The rows are in a dead-letter queue, which masks their personal columns. */
        REJECTED,
        UNKNOWN
    }

    /** Whether a column has personal data, in ascending order of certainty. */
    public enum Personal {
        NO,
        /** It derives from personal data, but a contract declares that it contains none. */
        EXEMPTED,
        /** Code that is not analyzed may have copied personal data to it. */
        POSSIBLE,
        YES
    }

    /**
     * A column.
     *
     * @param name its name in the dataset
     * @param type its type in the syntax of contracts; empty if it is unknown
     * @param key whether it has a subject key, in any of its forms
     * @param required the mask that the contract of its origin requires; empty for none
     * @param forms the forms that its values may have; never empty
     * @param origins the columns of the inputs from which it derives, as {@code INPUT.COLUMN}
     */
    public record Column(
            String name,
            String type,
            Personal personal,
            boolean key,
            String required,
            List<Form> forms,
            List<String> origins) {

        public Column {
            forms = forms.stream().distinct().toList();
            origins = origins.stream().distinct().toList();
        }

        /** Returns whether some of its values may show more than all values of another column. */
        public boolean weakerThan(Column other) {
            return forms.stream().anyMatch(it -> other.forms.stream().allMatch(it::weakerThan));
        }

        /** Returns whether it has anything that a mask or an erasure concerns. */
        public boolean sensitive() {
            return key || personal.compareTo(Personal.POSSIBLE) >= 0;
        }

        private Column orClear() {
            return new Column(
                    name,
                    type,
                    personal,
                    key,
                    required,
                    concat(forms, List.of(Form.CLEAR)),
                    origins);
        }

        private Column named(String other) {
            return new Column(other, type, personal, key, required, forms, origins);
        }

        /** Returns a column that has the values of both, and the name and type of this one. */
        Column plus(Column other) {
            return new Column(
                    name,
                    type,
                    Collections.max(List.of(personal, other.personal)),
                    key || other.key,
                    required.isEmpty() ? other.required : required,
                    concat(forms, other.forms),
                    concat(origins, other.origins));
        }
    }

    /** A {@link DatasetLabel} without its dataset. */
    public record Label(String column, String contract, Field field, ColumnLayout layout) {

        static Label of(DatasetLabel it) {
            return new Label(it.column(), it.contract(), it.field(), it.layout());
        }

        DatasetLabel at(Dataset dataset) {
            return new DatasetLabel(dataset.uri(), dataset.part(), column, contract, field, layout);
        }
    }

    public Content {
        columns = List.copyOf(columns);
        labels = labels.stream().distinct().toList();
        was = Map.copyOf(was);
    }

    /** Describes rows whose columns were not renamed. */
    public Content(Kind kind, List<Column> columns, List<Label> labels) {
        this(kind, columns, labels, Map.of());
    }

    /** Returns the name under which records refer to it. */
    public String digest() {
        return Sha256.hex(Json.bytes(this)).substring(0, DIGEST_DIGITS);
    }

    /** Finds a column as sources do, regardless of case and separators. */
    public Optional<Column> column(String name) {
        String folded = ColumnNames.fold(name);
        return columns.stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .or(() ->
                        columns.stream()
                                .filter(it -> ColumnNames.fold(it.name()).equals(folded))
                                .findFirst());
    }

    /** Returns the columns that are less protected here than in another content. */
    public List<Column> weakerThan(Content other) {
        return other.columns.stream()
                .filter(it -> !it.forms().contains(Form.CLEAR))
                .flatMap(it -> column(it.name()).filter(own -> own.weakerThan(it)).stream())
                .toList();
    }

    /** Returns the content of rows that have either content. The columns of this one come first. */
    public Content plus(Content other) {
        Map<String, Column> all = new LinkedHashMap<>();
        concat(columns, other.columns)
                .forEach(it -> all.merge(ColumnNames.fold(it.name()), it, Column::plus));
        return new Content(
                Collections.max(List.of(kind, other.kind)),
                List.copyOf(all.values()),
                concat(labels, other.labels));
    }

    /**
     * Returns the content after its table has renamed columns.
     *
     * @param names as in {@link #was}. A column keeps its name if the new one is in use
     */
    Content renamed(Map<String, String> names) {
        List<Column> all = new ArrayList<>(columns);
        names.forEach((now, before) ->
                column(before)
                        .filter(_ -> column(now).isEmpty())
                        .ifPresent(it -> all.set(columns.indexOf(it), it.named(now))));
        return new Content(kind, all, labels, was);
    }

    /**
     * Returns what a reader gets. Rows with unknown content may have clear values in any column.
     */
    Content asRead() {
        return kind != Kind.UNKNOWN
                ? this
                : new Content(kind, columns.stream().map(Column::orClear).toList(), labels, was);
    }

    /** Returns what remains in a table after all rows were updated with other columns. */
    Content without(Content updated) {
        return new Content(
                kind,
                columns.stream().filter(it -> updated.column(it.name()).isEmpty()).toList(),
                labels.stream().filter(it -> updated.column(it.column()).isEmpty()).toList());
    }

    private static <T> List<T> concat(List<T> some, List<T> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }
}
