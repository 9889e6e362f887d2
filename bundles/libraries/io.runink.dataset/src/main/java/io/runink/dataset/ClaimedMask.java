package io.runink.dataset;

import io.runink.api.contract.Contract;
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
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A mask that the contract of a source claims, and what the records say about it. A workspace
 * describes intentions, whereas a record describes stored rows.
 *
 * @param contradictions the layers in which the column may be less protected
 * @param confirmed whether Runink has written the rows, and all of them with this mask
 */
public record ClaimedMask(
        Node.Source source,
        String column,
        AppliedMask.Stored mask,
        List<Contradiction> contradictions,
        boolean confirmed) {

    private static final Pattern PARTITION = Pattern.compile("\\?{4}-\\?\\?(-\\?\\?(T\\?\\?)?)?");

    /**
     * Stored rows that do not have a claimed mask.
     *
     * @param form the weaker form of their values; empty if their content is unknown
     */
    public record Contradiction(Dataset dataset, Layer layer, Optional<Form> form) {}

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
            String external = ColumnNames.sourceName(contract.field(column).orElseThrow());
            Form claimed = new Form(List.of(Form.Mask.of(mask.mask(), "")));
            List<Contradiction> weaker = new ArrayList<>();
            boolean written = false;
            for (DatasetRecord record : found) {
                for (Layer layer : record.layers(periods(record.uri(), uri))) {
                    Content content = records.content(layer.content());
                    Optional<Form> form =
                            // A source falls back to a column's own name.
                            Stream.of(external, column, DatasetLabel.Copies.ANY)
                                    .flatMap(it -> content.column(it).stream())
                                    .flatMap(it -> it.forms().stream())
                                    .filter(it -> it.weakerThan(claimed))
                                    .findFirst();
                    if (form.isPresent() || content.kind() == Content.Kind.UNKNOWN) {
                        weaker.add(new Contradiction(record.dataset(), layer, form));
                    }
                    written |= content.kind() == Content.Kind.LISTED;
                }
            }
            boolean confirmed = written && weaker.isEmpty();
            all.add(new ClaimedMask(source, column, mask, List.copyOf(weaker), confirmed));
        });
        return all;
    }

    private static List<DatasetRecord> records(
            Node.Source source, String uri, DatasetRecords records, Schemes schemes) {
        // A query can return any values, whatever its tables contain.
        return Dataset.of("", uri, schemes)
                .filter(_ -> DatasetLabel.identified(source, uri))
                .stream()
                .flatMap(it -> records.overlapping(it, schemes).stream())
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
