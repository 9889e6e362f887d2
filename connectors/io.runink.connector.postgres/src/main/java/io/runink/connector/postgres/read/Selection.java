package io.runink.connector.postgres.read;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.relational.Column;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/** The columns that are read, in the order in which the server sends them. */
record Selection(List<Selected> columns) {

    /**
     * A selected column.
     *
     * @param sql the expression to select
     * @param place the column's index in the contract
     * @param text whether the contract declares a plain string, regardless of the database type
     */
    record Selected(String sql, ColumnProjection form, int place, boolean text) {}

    /**
     * Selects the columns that the contract uses.
     *
     * @param reference the function that returns the SQL name of a column by index
     */
    static Selection of(SourceContext context, List<Column> found, IntFunction<String> reference) {
        int[] places = context.columns().header(found.stream().map(Column::name).toList());
        List<Selected> selected = new ArrayList<>();
        for (int i = 0; i < places.length; i++) {
            if (places[i] != SourceColumns.NONE) {
                ColumnProjection form = ColumnProjection.of(found.get(i));
                selected.add(
                        new Selected(
                                form.sql(reference.apply(i)),
                                form,
                                places[i],
                                text(context.contract().fields(), places[i])));
            }
        }
        return new Selection(List.copyOf(selected));
    }

    /** Returns whether a column is a plain string. Without a contract, JSON is reported as JSON. */
    private static boolean text(List<Field> fields, int place) {
        return place < fields.size()
                && fields.get(place).type().kind() == DataType.Kind.STRING
                && fields.get(place).jsonOf() == null;
    }
}
