package io.runink.connector.jdbc.write;

import io.runink.api.contract.DataType;
import io.runink.relational.ContractTypes;
import io.runink.relational.StagingNames;
import io.runink.relational.commit.Deletions;
import io.runink.relational.table.TableColumn;
import io.runink.relational.table.TableOptions;
import io.runink.relational.table.TableShape;
import io.runink.spi.connector.TwoPhaseWriter.Coverage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The state that the committer needs.
 *
 * @param staging the table that contains the rows
 * @param rows the number of staged rows, which versions up to 1.0.0 did not record
 * @param columns the columns that were written; the table may also have other target columns
 * @param key the key that identifies rows or, with a shape, the key of a new table; may be empty
 * @param shape the rest of the {@link TableShape}, or empty if the commit is not counted: the
 *     types, pairs of a column and an earlier name, and the columns that options name
 */
record PreparedCommit(
        String staging,
        OptionalLong rows,
        List<String> columns,
        List<String> key,
        List<List<String>> shape,
        Deletions deletions) {

    private static final String REQUIRED = "*";

    static PreparedCommit of(String staging, long rows, TableShape shape, Deletions deletions) {
        List<String> types = new ArrayList<>();
        List<String> earlier = new ArrayList<>();
        for (TableColumn column : shape.columns()) {
            types.add(
                    (column.type().nested() ? "json" : column.type().toString())
                            + (column.required() ? REQUIRED : ""));
            column.was().forEach(it -> earlier.addAll(List.of(column.name(), it)));
        }
        List<String> named = new ArrayList<>();
        shape.options()
                .renamed(it -> {
                    named.add(it);
                    return it;
                });
        List<List<String>> rest =
                shape.options().counted() ? List.of(types, earlier, named) : List.of();
        return new PreparedCommit(
                staging, OptionalLong.of(rows), shape.names(), shape.key(), rest, deletions);
    }

    /** Restores the shape, given the sink's options. */
    TableShape shape(TableOptions options) {
        if (shape.isEmpty()) {
            return TableShape.named(columns, key, options);
        }
        List<TableColumn> all = new ArrayList<>();
        List<String> earlier = shape.get(1);
        for (int i = 0; i < columns.size(); i++) {
            String name = columns.get(i);
            String type = shape.getFirst().get(i);
            List<String> was =
                    IntStream.range(0, earlier.size() / 2)
                            .filter(it -> earlier.get(2 * it).equals(name))
                            .mapToObj(it -> earlier.get(2 * it + 1))
                            .toList();
            DataType parsed = ContractTypes.parse(type.replace(REQUIRED, ""));
            all.add(new TableColumn(name, parsed, type.endsWith(REQUIRED), was));
        }
        Iterator<String> named = shape.get(2).iterator();
        return new TableShape(all, key, options.renamed(_ -> named.next()));
    }

    /** Encodes the state in one line, which without a shape is {@code runink_1,42?id,name?id}. */
    String text() {
        List<String> table = List.of(staging, Long.toString(rows.orElseThrow()));
        List<List<String>> parts = new ArrayList<>(List.of(table, columns, key));
        if (!shape.isEmpty()) {
            parts.addAll(shape);
            parts.add(
                    List.of(
                            deletions.coverage().name(),
                            Long.toString(deletions.missing()),
                            Boolean.toString(deletions.kept())));
        }
        return parts.stream()
                .map(it -> StagingNames.encode(it.stream()))
                .collect(Collectors.joining("?"));
    }

    static PreparedCommit parse(String text) {
        List<List<String>> parts =
                Arrays.stream(text.split("\\?", -1)).map(StagingNames::decode).toList();
        String staging = parts.getFirst().getFirst();
        OptionalLong rows =
                parts.getFirst().stream()
                        .filter(it -> it.matches("\\d+"))
                        .mapToLong(Long::parseLong)
                        .findFirst();
        if (parts.size() == 3) {
            return new PreparedCommit(
                    staging, rows, parts.get(1), parts.get(2), List.of(), Deletions.NONE);
        }
        List<String> review = parts.getLast();
        return new PreparedCommit(
                staging,
                rows,
                parts.get(1),
                parts.get(2),
                parts.subList(3, 6),
                new Deletions(
                        Coverage.valueOf(review.get(0)),
                        Long.parseLong(review.get(1)),
                        Boolean.parseBoolean(review.get(2))));
    }
}
