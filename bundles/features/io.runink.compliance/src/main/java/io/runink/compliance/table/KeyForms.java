package io.runink.compliance.table;

import io.runink.api.contract.DataType;
import io.runink.api.plan.ErasureWork;
import io.runink.dataset.Content;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.Form;
import io.runink.dataset.Layer;
import io.runink.dataset.WeakLayer;
import io.runink.spi.connector.ColumnNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Finds the forms that a key can have in a table, whichever pipeline or task wrote its rows. A
 * search that cannot compute one of them could not have found all rows of a person.
 */
public final class KeyForms {

    /**
     * The keys to search a table by.
     *
     * @param gap why they may miss rows, and the remedy; empty if they have every stored form
     */
    public record Found(List<ErasureWork.Key> keys, String gap) {}

    /** A form in the record of some herd. */
    private record Stored(String herd, Form form) {}

    private static final String REBUILD = "; rebuild the table";

    private final DatasetRecords records;
    private final BinaryOperator<String> fingerprints;
    private final Map<List<String>, String> current = new HashMap<>();

    /**
     * Creates the analysis.
     *
     * @param fingerprints returns the fingerprint of a herd's secret; empty if it is unavailable
     */
    public KeyForms(DatasetRecords records, BinaryOperator<String> fingerprints) {
        this.records = records;
        this.fingerprints = fingerprints;
    }

    /** Adds the stored forms to the keys of a table. */
    public Found of(String herd, List<DatasetRecord> table, List<ErasureWork.Key> keys) {
        NavigableSet<String> gaps = new TreeSet<>();
        List<ErasureWork.Key> all = new ArrayList<>();
        for (ErasureWork.Key key : keys) {
            List<Stored> own = new ArrayList<>();
            for (DatasetRecord record : table) {
                record.inAnyVersion().layers().stream()
                        .filter(it -> !WeakLayer.removed(record, it))
                        .forEach(it -> own.addAll(forms(record, it, key, gaps)));
            }
            own.forEach(it -> gap(herd, it, key).ifPresent(gaps::add));
            // Earlier runs recorded masked values as clear if their inputs had no records yet.
            Stream<Stored> inputs =
                    records.withInputs(table).stream().flatMap(it -> inRecord(it, key));
            all.add(
                    key.plus(
                            Stream.concat(own.stream(), inputs)
                                    .map(Stored::form)
                                    .flatMap(it -> Stream.of(it, it.proven()))
                                    .filter(it ->
                                            text(key)
                                                    && it.masks().stream()
                                                            .allMatch(
                                                                    mask -> computable(herd, mask)))
                                    .map(it ->
                                            it.masks().stream()
                                                    .map(mask ->
                                                            new ErasureWork.Mask(
                                                                    mask.method(), mask.key()))
                                                    .toList())
                                    .toList()));
        }
        return new Found(all, gaps.isEmpty() ? "" : gaps.first());
    }

    private List<Stored> forms(
            DatasetRecord record, Layer layer, ErasureWork.Key key, Set<String> gaps) {
        Content content = records.content(layer.content());
        String herd = record.id().herd();
        if (content.kind() == Content.Kind.UNKNOWN) {
            gaps.add("some rows were written by a pipeline that is no longer stored" + REBUILD);
        }
        Optional<Content.Column> named = column(content, key);
        if (named.isPresent()) {
            return named.get().forms().stream().map(it -> new Stored(herd, it)).toList();
        }
        if (content.kind() == Content.Kind.LISTED) {
            // A residual layer lists only removed columns, whose rows have the key of a later one.
            if (!layer.residual()
                    && content.columns().stream().anyMatch(Content.Column::sensitive)) {
                gaps.add("some rows were written without '" + key.column().name() + "'" + REBUILD);
            }
            return List.of();
        }
        // A task may have copied any column under this name, and from anywhere if it declares none.
        Stream<Content> candidates =
                content.columns().isEmpty()
                        ? records.in(herd).flatMap(this::contents)
                        : Stream.of(content);
        return candidates.flatMap(it -> similar(it, key)).map(it -> new Stored(herd, it)).toList();
    }

    private Stream<Stored> inRecord(DatasetRecord record, ErasureWork.Key key) {
        return contents(record)
                .flatMap(it -> similar(it, key))
                .map(it -> new Stored(record.id().herd(), it));
    }

    private Stream<Content> contents(DatasetRecord record) {
        return record.layers().stream().map(it -> records.content(it.content()));
    }

    /** Returns the forms of the columns that may have the key under another name. */
    private static Stream<Form> similar(Content content, ErasureWork.Key key) {
        return Stream.concat(
                        column(content, key).stream(),
                        content.columns().stream().filter(Content.Column::key))
                .flatMap(it -> it.forms().stream());
    }

    private static Optional<Content.Column> column(Content content, ErasureWork.Key key) {
        return Stream.of(
                        ColumnNames.sourceName(key.column()),
                        key.column().name(),
                        key.column().was())
                .filter(Objects::nonNull)
                .flatMap(it -> content.column(it).stream())
                .findFirst();
    }

    private Optional<String> gap(String herd, Stored stored, ErasureWork.Key key) {
        String column = "'" + key.column().name() + "' ";
        for (Form.Mask mask : stored.form().masks()) {
            if (!mask.method().keyed() || !text(key)) {
                return Optional.of(
                        column
                                + "has the mask '"
                                + mask.method().text()
                                + "' in some rows, which cannot be searched"
                                + REBUILD);
            }
            String secret = "the secret '" + mask.key() + "'";
            if (!computable(herd, mask)) {
                return Optional.of(
                        column
                                + "was masked with "
                                + secret
                                + ", which this herd or node lacks; provide it, or rebuild the"
                                + " table");
            }
            if (!secret(stored.herd(), mask).equals(fingerprint(herd, mask.key()))) {
                return Optional.of(
                        column + "may have been masked with another value of " + secret + REBUILD);
            }
        }
        return Optional.empty();
    }

    /**
     * Only claims and imported rows lack a fingerprint. A later change has recorded the latter's.
     */
    private String secret(String herd, Form.Mask mask) {
        if (!mask.secret().isEmpty() || mask.claimed()) {
            return mask.secret();
        }
        String original = records.originalSecret(herd, mask.key());
        return original.isEmpty() ? fingerprint(herd, mask.key()) : original;
    }

    private boolean computable(String herd, Form.Mask mask) {
        return mask.method().keyed() && !fingerprint(herd, mask.key()).isEmpty();
    }

    private String fingerprint(String herd, String name) {
        return current.computeIfAbsent(List.of(herd, name), _ -> fingerprints.apply(herd, name));
    }

    private static boolean text(ErasureWork.Key key) {
        return key.column().type().kind() == DataType.Kind.STRING;
    }
}
