package io.runink.connector.postgres.write;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.connector.postgres.server.Columns;
import io.runink.connector.postgres.server.Sql;
import io.runink.relational.Column;
import io.runink.relational.SinkErrors;
import io.runink.relational.commit.Load;
import io.runink.spi.contract.TypedColumns;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;
import java.util.Set;

/**
 * Applies {@link ColumnCompatibility} to the elements of arrays and the members of composite types.
 * The server rounds these like any other value, and ignores members that a type lacks.
 */
record NestedCompatibility(Connection connection, SinkErrors errors) {

    /** The types that either parse a string exactly or reject it. */
    private static final Set<String> PARSED = Set.of("int2", "int4", "int8", "bool", "bytea");

    /** Fails if an array or composite column would alter the values of a nested column. */
    void require(Load load, Contract contract) throws SQLException {
        List<String> names = load.columns();
        for (int i = 0; i < names.size(); i++) {
            Column column = load.table().column(names.get(i));
            DataType type = contract.fields().get(i).type();
            if (column.nested() && type.nested()) {
                require(type, column, "NULL::" + load.table().type(column.name()), column.name());
            }
        }
    }

    /**
     * Checks one level.
     *
     * @param value an expression of the column's type, from which the server derives its parts
     * @param path the name for messages
     */
    private void require(DataType type, Column column, String value, String path)
            throws SQLException {
        if (column.type().equals("json") || column.type().equals("jsonb")) {
            return;
        }
        if (column.kind() == Types.ARRAY && type.kind() == DataType.Kind.LIST) {
            String element = "(" + value + ")[1]";
            require(innermost(type), describe(element).getFirst(), element, path + "[]");
        } else if (column.kind() == Types.STRUCT && type.kind() == DataType.Kind.STRUCT) {
            members(type, column, value, path);
        } else if (!fits(type, column)) {
            throw errors.typeUnfit(path, column.described(), type.toString());
        }
    }

    private void members(DataType type, Column column, String value, String path)
            throws SQLException {
        List<Column> stored = describe("(" + value + ").*");
        for (Field member : type.fields()) {
            Column found =
                    stored.stream()
                            .filter(it -> it.name().equals(member.name()))
                            .findFirst()
                            .orElseThrow(() ->
                                    errors.columnsMissing(
                                            List.of(path + "." + member.name()),
                                            "add the attribute to the type " + column.type()));
            require(
                    member.type(),
                    found,
                    "(" + value + ")." + Sql.name(member.name()),
                    path + "." + member.name());
        }
    }

    /** Nested bytes are Base64 strings, which {@code bytea} would store without decoding them. */
    private static boolean fits(DataType type, Column column) {
        if (type.kind() == DataType.Kind.STRING && PARSED.contains(column.type())) {
            return true;
        }
        DataType sent =
                type.kind() == DataType.Kind.BYTES ? DataType.of(DataType.Kind.STRING) : type;
        return !(type.nested() && column.nested())
                && ColumnCompatibility.fits(TypedColumns.field("", sent), column, false);
    }

    /** An array type has any number of dimensions. */
    private static DataType innermost(DataType type) {
        DataType element = type.element();
        return type.kind() == DataType.Kind.LIST && element != null ? innermost(element) : type;
    }

    private List<Column> describe(String expression) throws SQLException {
        return Columns.ofQuery(connection, "(SELECT " + expression + ")");
    }
}
