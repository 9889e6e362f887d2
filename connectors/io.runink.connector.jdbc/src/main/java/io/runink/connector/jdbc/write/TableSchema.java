package io.runink.connector.jdbc.write;

import io.runink.api.contract.DataType;
import io.runink.connector.jdbc.server.DatasetUri;
import io.runink.connector.jdbc.server.ForeignKey;
import io.runink.relational.Column;
import io.runink.relational.table.SchemaPlan;
import io.runink.relational.table.SchemaPlan.Add;
import io.runink.relational.table.SchemaPlan.Change;
import io.runink.relational.table.SchemaPlan.Rekey;
import io.runink.relational.table.SchemaPlan.Rename;
import io.runink.relational.table.SchemaPlan.Retype;
import io.runink.relational.table.TablePlan;
import io.runink.spi.contract.TypedColumns;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Compares a MySQL or MariaDB table with the shape that a sink needs. */
final class TableSchema {
    private TableSchema() {}

    /** Plans the changes, and fails if there are conflicts. */
    static TablePlan compare(Connection connection, DatasetUri address, TablePlan draft)
            throws SQLException {
        TablePlan plan = compare(address, draft, Set.of());
        if (plan.schema().changes().stream().anyMatch(Retype.class::isInstance)) {
            plan = compare(address, draft, inForeignKeys(connection, address));
        }
        SchemaPlan schema = plan.schema();
        if (schema.conflicts().isEmpty()) {
            return plan;
        }
        // A new key may consist of columns that do not exist yet.
        boolean rekeys = schema.conflicts().stream().anyMatch(Rekey.class::isInstance);
        List<Change> needed = new ArrayList<>(schema.changes());
        needed.removeIf(it -> !rekeys || !(it instanceof Add || it instanceof Rename));
        needed.addAll(schema.conflicts());
        String statement = new TableDefinition(address, plan.shape()).statement(connection, needed);
        throw plan.conflict(schema.problem(), "run " + statement);
    }

    private static TablePlan compare(DatasetUri address, TablePlan draft, Set<String> fixed) {
        ColumnCompatibility types = new ColumnCompatibility(address.dialect());
        return draft.compare(
                (needed, old) -> !fixed.contains(old.name()) && widens(old, needed.type()),
                (needed, old) -> types.stores(TypedColumns.field("", needed.type()), old));
    }

    /**
     * The server refuses to change the type of these columns, but the staging table has no keys.
     */
    private static Set<String> inForeignKeys(Connection connection, DatasetUri address)
            throws SQLException {
        Set<String> columns = new HashSet<>();
        for (ForeignKey key : ForeignKey.all(connection)) {
            columns.addAll(key.child().is(address) ? key.columns() : List.of());
            columns.addAll(key.parent().is(address) ? key.referenced() : List.of());
        }
        return columns;
    }

    private static boolean widens(Column column, DataType to) {
        // These two are read as the next larger type, of which they store only a part.
        String from =
                switch (column.type().toLowerCase(Locale.ROOT)) {
                    case "tinyint" -> "int8";
                    case "mediumint" -> to.kind() == DataType.Kind.INT32 ? "int16" : "int32";
                    case "year", "bit" -> "string";
                    default -> column.contractType();
                };
        return SchemaPlan.widens(DataType.parse(from), to);
    }
}
