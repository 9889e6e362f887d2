package io.runink.connector.postgres.server;

import io.runink.relational.Connections;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.postgresql.core.Parser;

/** Quotes identifiers and literals for SQL in which parameters are not allowed. */
public final class Sql {

    private Sql() {}

    /** Quotes the parts of a name and joins them with dots. */
    public static String name(String... parts) {
        return Arrays.stream(parts)
                .map(it -> '"' + it.replace("\"", "\"\"") + '"')
                .collect(Collectors.joining("."));
    }

    /** Quotes names and joins them with commas. */
    public static String names(Collection<String> names) {
        return names.stream().map(Sql::name).collect(Collectors.joining(", "));
    }

    /** Quotes a string. Backslashes need no escaping under the connector's session settings. */
    public static String text(String value) {
        return "'" + value.replace("'", "''") + "'";
    }

    /** Returns a subquery for the OIDs of a table and all its partitions or descendants. */
    public static String tree(String table) {
        return "(WITH RECURSIVE tree(id) AS (SELECT "
                + text(table)
                + "::regclass::oid UNION SELECT inhrelid FROM pg_inherits, tree"
                + " WHERE inhparent = id) SELECT id FROM tree)";
    }

    /** Reads a column of the type {@code text[]}. */
    public static List<String> strings(ResultSet row, String column) throws SQLException {
        return List.of((String[]) row.getArray(column).getArray());
    }

    /** Splits a user's SQL into statements. */
    public static Stream<String> statements(String text) throws SQLException {
        return Parser.parseJdbcSql(text, true, false, true, false, false).stream()
                .map(it -> it.nativeSql);
    }

    /** Returns the statement that locks a name until the transaction ends. */
    public static String lock(String name) {
        return "SELECT pg_advisory_xact_lock(hashtext(" + text(name) + "))";
    }

    /** Runs statements in one round trip. */
    public static void run(Connection connection, String... statements) throws SQLException {
        Connections.run(connection, String.join(";", statements));
    }
}
