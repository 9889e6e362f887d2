package io.runink.dataset;

import io.runink.api.Masking;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.flow.AppliedMask;
import io.runink.api.flow.DatasetLabel;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.scheme.Schemes;
import io.runink.spi.connector.ColumnNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A mask that the contract of a source claims, and what the records say about it. A workspace
 * describes intentions, whereas a record describes stored rows.
 *
 * @param contradictions the layers in which the column may be less protected
 * @param written whether Runink has written the column there
 * @param confirmed whether, in addition, its runs have applied this mask to all values. Otherwise
 *     those may have copied values that another contract only claims to be masked
 */
public record ClaimedMask(
        Node.Source source,
        String column,
        AppliedMask.Stored mask,
        List<Contradiction> contradictions,
        boolean written,
        boolean confirmed) {

    private static final Pattern PARTITION = Pattern.compile("\\?{4}-\\?\\?(-\\?\\?(T\\?\\?)?)?");

    /**
     * Stored rows that do not have a claimed mask.
     *
     * @param writer the scenario that is responsible for them now
     * @param form the weaker form of their values; empty if their content is unknown
     */
    public record Contradiction(Dataset dataset, String writer, Optional<Form> form, Rows rows) {}

    /** How the rows of a contradiction can be removed. A later kind must be resolved first. */
    public enum Rows {
        /** They are in the changes that the source has yet to read. A new snapshot skips them. */
        UNREAD_CHANGES,
        /** A refresh has left them. A user can remove them, and confirm that. */
        LEFT_OVER,
        /** A refresh writes them again, or says why it cannot. */
        CURRENT,
        /** Likewise, but a task may have copied them from any input with a column of that name. */
        ASSUMED,
        /** No refresh is offered, because a user has kept them, or too little is known. */
        UNTRACKED,
        /** They are in the earlier versions of a table. */
        EARLIER_VERSION
    }

    /**
     * Compares the claims of a source with the records of all herds.
     *
     * @param uri the absolute URI that the source reads
     */
    public static List<ClaimedMask> of(
            Dag dag, Node.Source source, String uri, DatasetRecords records, Schemes schemes) {
        Contract contract = dag.contract(source.contract());
        var claims = AppliedMask.Stored.claimedBy(contract);
        List<DatasetRecord> found =
                claims.isEmpty() ? List.of() : records(source, uri, records, schemes);
        List<ClaimedMask> all = new ArrayList<>();
        claims.forEach((column, mask) -> {
            Field field = contract.field(column).orElseThrow();
            List<Contradiction> weaker = new ArrayList<>();
            boolean written = false;
            boolean proven = true;
            for (DatasetRecord record : found) {
                weaker(columns(unread(dag, source, records, record), field), mask, it -> it)
                        .map(it ->
                                new Contradiction(
                                        record.dataset(), "", Optional.of(it), Rows.UNREAD_CHANGES))
                        .ifPresent(weaker::add);
                for (Layer layer : record.layers(periods(record.uri(), uri))) {
                    // A write that has not completed may have renamed columns already.
                    Content content = record.renamed(records, layer);
                    List<Content.Column> stored = columns(content, field);
                    Optional<Form> form = weaker(stored, mask, UnaryOperator.identity());
                    if (form.isPresent() || content.kind() == Content.Kind.UNKNOWN) {
                        Rows rows = rows(records, record, layer, form);
                        weaker.add(
                                new Contradiction(
                                        record.dataset(), writer(record, layer), form, rows));
                    }
                    written |= content.kind() == Content.Kind.LISTED && !stored.isEmpty();
                    proven &= weaker(stored, mask, Form::proven).isEmpty();
                }
            }
            boolean confirmed = written && proven && weaker.isEmpty();
            all.add(new ClaimedMask(source, column, mask, List.copyOf(weaker), written, confirmed));
        });
        return all;
    }

    /** Returns the content that the next changes of a source may have. */
    private static Content unread(
            Dag dag, Node.Source source, DatasetRecords records, DatasetRecord record) {
        return record.readers().reversed().stream()
                .filter(_ -> !source.changes().isEmpty())
                .filter(it ->
                        it.pipeline().equals(dag.scenario()) && it.node().equals(source.name()))
                .findFirst()
                .map(it -> records.content(it.unread()))
                .orElse(Content.UNKNOWN);
    }

    /** A source falls back to a column's own name. */
    private static List<Content.Column> columns(Content content, Field field) {
        return Stream.of(ColumnNames.sourceName(field), field.name(), DatasetLabel.Copies.ANY)
                .flatMap(it -> content.column(it).stream())
                .toList();
    }

    private static Optional<Form> weaker(
            List<Content.Column> columns, AppliedMask.Stored claim, UnaryOperator<Form> believed) {
        return columns.stream()
                .flatMap(column ->
                        column.forms().stream()
                                .map(believed)
                                .filter(it -> !satisfies(column, it, claim)))
                .findFirst();
    }

    private static boolean satisfies(Content.Column column, Form form, AppliedMask.Stored claim) {
        AppliedMask wanted = claim.mask();
        Form claimed = new Form(List.of(Form.Mask.of(wanted, "")));
        Form.Mask own = form.strongest().orElse(null);
        if (own == null
                || own.method() != Masking.GENERALIZE
                || wanted.method() != Masking.GENERALIZE
                || !form.weakerThan(claimed)) {
            return !form.weakerThan(claimed);
        }
        if (claim.computed()) {
            // It can combine several generalized columns, and the claim names one of their masks.
            return column.forms().stream()
                    .flatMap(it -> it.strongest().stream())
                    .anyMatch(it ->
                            it.method() == Masking.GENERALIZE
                                    && !new Form(List.of(it)).weakerThan(claimed));
        }
        String precision = own.precision().isEmpty() ? null : own.precision();
        return column.type().equals(wanted.type().toString())
                && new AppliedMask(own.method(), "", precision, wanted.type(), true)
                        .asCoarseAs(wanted);
    }

    private static Rows rows(
            DatasetRecords records, DatasetRecord record, Layer layer, Optional<Form> form) {
        if (layer.equals(record.replaced())) {
            return Rows.EARLIER_VERSION;
        }
        boolean shared = record.id().name().startsWith(DatasetRecords.SHARED);
        if (form.isEmpty()
                || shared
                || records.duringImport(layer)
                || kept(records, record, layer)) {
            return Rows.UNTRACKED;
        }
        if (layer.residual()) {
            return Rows.LEFT_OVER;
        }
        boolean assumed = records.content(layer.content()).kind() == Content.Kind.ASSUMED;
        return assumed ? Rows.ASSUMED : Rows.CURRENT;
    }

    /** An acceptance that has not removed a layer still ends all refreshes of it. */
    private static boolean kept(DatasetRecords records, DatasetRecord record, Layer layer) {
        Content latest = records.content(record.layers().getLast().content());
        return WeakLayer.of(records, record, latest).stream()
                .anyMatch(it -> it.layer().equals(layer) && it.acceptance() != null);
    }

    /** A scenario that has taken over all rows of another, as after a renaming, replaces it. */
    private static String writer(DatasetRecord record, Layer layer) {
        boolean active =
                record.layers().stream()
                        .anyMatch(it -> !it.residual() && it.pipeline().equals(layer.pipeline()));
        return (active ? layer : record.layers().getLast()).pipeline();
    }

    private static List<DatasetRecord> records(
            Node.Source source, String uri, DatasetRecords records, Schemes schemes) {
        // A query can return any values, whatever its tables contain.
        return Dataset.of("", uri, schemes)
                .filter(_ -> DatasetLabel.identified(source, uri))
                .stream()
                .flatMap(it -> records.readBy(source, it, schemes).stream())
                .filter(it -> DatasetLabel.readsPart(source, it.dataset().part()))
                .filter(it -> DatasetOverlap.exists(uri, it.uri(), schemes))
                .toList();
    }

    /** Returns the partition that a URI has where that of a record has question marks. */
    private static Periods periods(String recorded, String read) {
        return PARTITION
                .matcher(recorded)
                .results()
                .filter(_ -> recorded.length() == read.length())
                .flatMap(it -> PartitionKey.parse(read.substring(it.start(), it.end())).stream())
                .min(Comparator.comparing(PartitionKey::unit))
                .map(Periods::of)
                .orElse(Periods.ALL);
    }
}
