package io.runink.connector.jdbc.read;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.relational.Column;
import io.runink.relational.ValueKind;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The columns that are selected for a contract. */
record Selection(List<Selected> columns) {

    /**
     * A selected column.
     *
     * @param sql the expression that yields the column's text or bytes
     * @param place the column's index in the contract
     * @param wanted the contract's type for the column, or a string if there is no contract
     */
    record Selected(String sql, ValueKind form, int place, DataType.Kind wanted) {}

    static Selection of(SourceContext context, Relation relation) {
        List<Column> found = relation.columns();
        int[] places = context.columns().header(found.stream().map(Column::name).toList());
        List<Selected> selected = new ArrayList<>();
        for (int i = 0; i < places.length; i++) {
            if (places[i] != SourceColumns.NONE) {
                Column column = found.get(i);
                selected.add(
                        new Selected(
                                relation.address()
                                        .dialect()
                                        .select(column, relation.reference(column)),
                                column.form(),
                                places[i],
                                wanted(context.contract().fields(), places[i])));
            }
        }
        return new Selection(List.copyOf(selected));
    }

    private static DataType.Kind wanted(List<Field> fields, int place) {
        return place < fields.size() ? fields.get(place).type().kind() : DataType.Kind.STRING;
    }

    /** Returns the select list. It is a constant if no column matches, so that rows still count. */
    String sql() {
        return columns.isEmpty()
                ? "1"
                : columns.stream().map(Selected::sql).collect(Collectors.joining(", "));
    }
}
