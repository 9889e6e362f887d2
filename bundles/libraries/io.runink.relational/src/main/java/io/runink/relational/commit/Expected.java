package io.runink.relational.commit;

import io.runink.relational.table.TargetTable.UniqueKey;
import java.util.List;

/** A column, by its index in the rows, and a description of the values that it accepts. */
public record Expected(int column, String text) {

    public static Expected unique(List<String> columns, UniqueKey key) {
        return new Expected(
                columns.indexOf(key.columns().getFirst()),
                "a value that no other row has in the unique key '" + key.name() + "'");
    }

    public static Expected parent(int column, String table, String key) {
        return new Expected(
                column, "a value that '%s' has, by the foreign key '%s'".formatted(table, key));
    }
}
