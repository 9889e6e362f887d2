package io.runink.connector.postgres.write;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
import io.runink.connector.postgres.server.Columns;
import io.runink.relational.Column;
import io.runink.relational.ContractTypes;
import io.runink.relational.SqlError;
import io.runink.relational.ValueKind;
import io.runink.relational.table.TablePlan;
import io.runink.relational.table.TargetTable;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.contract.TypedColumns;
import java.util.ArrayList;
import java.util.List;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.Field;

/** Determines whether a table column can store the values of a contract column. */
final class ColumnCompatibility implements TablePlan.ColumnRules {
    /** A column without an exact match is matched by the same rules as in a source. */
    @Override
    public List<String> names(TargetTable table, Contract contract) {
        List<String> names =
                new ArrayList<>(contract.fields().stream().map(it -> it.name()).toList());
        List<String> free = table.names().stream().filter(it -> !names.contains(it)).toList();
        var unmatched =
                contract.fields().stream()
                        .filter(it -> !table.columns().containsKey(it.name()))
                        .toList();
        ColumnNames.Match match = new ColumnNames(unmatched).match(free);
        if (!match.twice().isEmpty()) {
            throw SqlError.COLUMN_MISSING.at(
                    table.address(),
                    "%s has several columns that match the same contract column: " + match.twice(),
                    "specify the exact name with @Name(\"…\")");
        }
        for (int i = 0; i < free.size(); i++) {
            if (match.columns()[i] != SourceColumns.NONE) {
                names.set(names.indexOf(unmatched.get(match.columns()[i]).name()), free.get(i));
            }
        }
        return names;
    }

    @Override
    public boolean stores(Field field, Column column) {
        return fits(field, column, false);
    }

    @Override
    public String sqlType(Field field, boolean key) {
        return sqlType(field);
    }

    /** Returns the SQL type for a new column. */
    static String sqlType(Field field) {
        String type = ContractTypes.of(field);
        return switch (type) {
            case "json" -> "jsonb";
            case "string" -> "text";
            case "int8", "int16" -> "smallint";
            case "int32" -> "integer";
            case "int64" -> "bigint";
            case "float32" -> "real";
            case "float64" -> "double precision";
            case "timestamp" -> "timestamptz";
            case "bytes" -> "bytea";
            default -> type.replace("decimal", "numeric");
        };
    }

    /** Returns the SQL type for a new column, which is an array for a list of plain values. */
    static String sqlType(Field field, DataType type) {
        DataType element = type.element();
        return type.kind() == Kind.LIST
                        && element != null
                        && !element.nested()
                        && element.kind() != Kind.BYTES
                ? sqlType(element) + "[]"
                : sqlType(field);
    }

    static String sqlType(DataType scalar) {
        return sqlType(TypedColumns.field("", scalar));
    }

    /** Returns the contract type with exactly the values of a column; a string if there is none. */
    static DataType type(Column column) {
        if (column.type().startsWith("_")) {
            String element = column.type().substring(1);
            return DataType.list(
                    type(Columns.of("", element, 0, column.precision(), column.scale())));
        }
        boolean exact =
                switch (column.form()) {
                    case BOOLEAN, WHOLE, DECIMAL, FLOAT, DOUBLE -> true;
                    case LOCAL, INSTANT -> column.scale() == ValueKind.MICROS;
                    default -> false;
                };
        return DataType.parse(exact ? column.contractType() : "string");
    }

    /**
     * Returns whether a column stores the values of a field.
     *
     * @param strict whether a text column is unsuitable for values that are not strings
     */
    static boolean fits(Field field, Column column, boolean strict) {
        if (strict && column.form() == ValueKind.TEXT) {
            return field.getType() instanceof ArrowType.Utf8;
        }
        // An unconstrained numeric takes strings: contracts have no other type for over 38 digits.
        return (column.form() == ValueKind.DECIMAL && column.precision() == 0)
                ? ContractTypes.of(field).matches("string|json|(int|decimal|float).*")
                : column.form().stores(field.getType(), column.scale());
    }
}
