package io.runink.relational;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * A column that is read for a contract.
 *
 * @param sql the expression that yields the column's text or bytes
 * @param form the way in which the dialect decodes the values
 * @param place the column's index in the contract
 * @param wanted the contract's type for the column, or a string if there is no contract
 * @param text whether the contract declares a plain string, regardless of the database type
 */
public record Selected<F>(String sql, F form, int place, DataType.Kind wanted, boolean text) {
    /** Selects the columns that the contract uses, given the expression for each index. */
    public static <F> List<Selected<F>> of(
            SourceContext context,
            List<Column> found,
            IntFunction<String> sql,
            Function<Column, F> form) {
        int[] places = context.columns().header(found.stream().map(Column::name).toList());
        List<Field> fields = context.contract().fields();
        List<Selected<F>> all = new ArrayList<>();
        for (int i = 0; i < places.length; i++) {
            if (places[i] != SourceColumns.NONE) {
                Field field = places[i] < fields.size() ? fields.get(places[i]) : null;
                DataType.Kind kind = field == null ? DataType.Kind.STRING : field.type().kind();
                boolean text =
                        field != null && kind == DataType.Kind.STRING && field.jsonOf() == null;
                all.add(
                        new Selected<>(
                                sql.apply(i), form.apply(found.get(i)), places[i], kind, text));
            }
        }
        return List.copyOf(all);
    }
}
