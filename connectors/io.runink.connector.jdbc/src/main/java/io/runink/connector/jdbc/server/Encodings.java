package io.runink.connector.jdbc.server;

import io.runink.connector.jdbc.dialect.Sql;
import io.runink.connector.jdbc.dialect.Statements;
import io.runink.relational.Column;
import io.runink.relational.Connections;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** The encodings of columns in which the database silently replaces unsupported characters. */
public record Encodings(Map<String, CharsetEncoder> columns) {

    /** The key that covers all columns except national types such as {@code NCHAR}. */
    private static final String ALL = "*";

    public static Encodings of(Connection connection, DatasetUri address) throws SQLException {
        Map<String, CharsetEncoder> columns = new HashMap<>();
        String select = address.dialect().statements().get(Sql.ENCODINGS);
        if (select.isEmpty()) {
            return new Encodings(columns);
        }
        String literal = address.sql().replace("'", "''");
        Connections.rows(connection, Statements.fill(select, "target", literal))
                .forEach(it -> columns.put(it.getFirst(), encoder(it.getLast())));
        return new Encodings(columns);
    }

    /** Returns an encoder, using ASCII if Java does not support the encoding. */
    private static CharsetEncoder encoder(String name) {
        boolean known = Charset.isSupported(name) && Charset.forName(name).canEncode();
        return (known ? Charset.forName(name) : StandardCharsets.US_ASCII).newEncoder();
    }

    /** Returns whether a column can store every character of a string. */
    public boolean hold(String text, Column column) {
        CharsetEncoder encoder = columns.get(column.name());
        if (encoder == null && !column.type().toUpperCase(Locale.ROOT).startsWith("N")) {
            encoder = columns.get(ALL);
        }
        return encoder == null || encoder.canEncode(text);
    }
}
