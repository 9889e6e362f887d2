package io.runink.connector.jdbc.change;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.api.contract.Field;
import io.runink.connector.jdbc.server.Columns;
import io.runink.connector.jdbc.server.JdbcError;
import io.runink.relational.Connections;
import io.runink.spi.connector.SourceContext;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.CRC32C;

/**
 * The part of a bookmark that follows the position, which is a stored format. For every column, it
 * has the digests of its name and of the field that captured it, if any. The log shows what happens
 * to the table, but only these digests show that the contract has changed. The digests of the key's
 * indexes follow, because the catalog no longer shows what a dropped index covered. The last part
 * has the fields that have left the contract since the snapshot, because targets retain their
 * values.
 */
final class ColumnDigests {
    private static final String LABEL = " columns=";
    private static final String OMITTED = " omitted=";
    private static final int LENGTH = 6;

    /**
     * The digests in a bookmark.
     *
     * @param fields the field of each column
     */
    private record Stored(Map<String, String> fields, List<String> keys, List<String> omitted) {

        static Stored in(SourceContext member) {
            String[] parts = member.bookmark().split(LABEL + "|" + OMITTED, -1);
            Map<String, String> fields = new HashMap<>();
            if (parts.length == 1) {
                return new Stored(fields, List.of(), List.of());
            }
            List<String> digests = split(parts[1]);
            String pairs = digests.getFirst();
            // A definition omits this column unless it is captured.
            fields.put(digest(Columns.GENERATED_KEY), digest(""));
            for (int at = LENGTH; at + LENGTH <= pairs.length(); at += 2 * LENGTH) {
                fields.put(pairs.substring(at - LENGTH, at), pairs.substring(at, at + LENGTH));
            }
            return new Stored(
                    fields,
                    digests.subList(1, digests.size()),
                    parts.length > 2 ? split(parts[2]) : List.of());
        }

        private static List<String> split(String text) {
            return List.of(text.split("\\.", -1));
        }
    }

    private ColumnDigests() {}

    static String text(CapturedTable table) {
        Map<String, String> fields = new HashMap<>();
        table.captured().forEach((field, column) -> fields.put(column, field));
        StringBuilder text = new StringBuilder(LABEL);
        for (String column : table.columns.keySet()) {
            text.append(digest(column)).append(digest(fields.getOrDefault(column, "")));
        }
        keys(table).forEach(it -> text.append('.').append(it));
        Set<String> omitted = omitted(table);
        return text + (omitted.isEmpty() ? "" : OMITTED + String.join(".", omitted));
    }

    private static Set<String> omitted(CapturedTable table) {
        if (table.context.option("changes").equals(Optional.of("all"))) {
            return Set.of();
        }
        Stored stored = Stored.in(table.context);
        Set<String> omitted = new TreeSet<>(stored.omitted());
        omitted.addAll(stored.fields().values());
        omitted.remove(digest(""));
        table.captured().keySet().forEach(it -> omitted.remove(digest(it)));
        return Collections.unmodifiableSet(omitted);
    }

    private static List<String> keys(CapturedTable table) {
        return table.keyIndexes().stream().map(ColumnDigests::digest).toList();
    }

    /** Returns a member's bookmark without the digests. */
    static String position(SourceContext member) {
        return member.bookmark().split(LABEL, 2)[0];
    }

    /** Fails if a field would have other values in the rows that were already read. */
    static void requireContinued(CapturedTable table, Connection connection) throws SQLException {
        Stored stored = Stored.in(table.context);
        List<String> keys = stored.keys();
        // Deleting one of two rows with the same key would also delete the other from the target.
        if (!keys.isEmpty() && !keys(table).isEmpty() && Collections.disjoint(keys, keys(table))) {
            fail(table, "its unique index was replaced, so rows may have shared a key");
        }
        Map<String, String> captured = table.captured();
        for (Field field : table.context.contract().fields()) {
            if (stored.omitted().contains(digest(field.name()))) {
                fail(
                        table,
                        "earlier runs omitted column '%s', so its copies may be outdated"
                                .formatted(field.name()));
            }
            String column = captured.getOrDefault(field.name(), "");
            String before = stored.fields().get(digest(column));
            if (digest(field.name()).equals(before)) {
                continue;
            }
            if (stored.fields().containsValue(digest(field.name()))) {
                fail(table, "column '" + field.name() + "' was dropped, renamed or replaced");
            }
            // If the table did not have the column, the log still has the statement that added it.
            if (before != null && hasValues(table, column, connection)) {
                fail(
                        table,
                        "the new column '%s' has values in rows that were already read"
                                .formatted(field.name()));
            }
        }
    }

    private static boolean hasValues(CapturedTable table, String column, Connection connection)
            throws SQLException {
        String select =
                "SELECT 1 FROM %s WHERE %s IS NOT NULL LIMIT 1"
                        .formatted(table.address.sql(), table.address.name(column));
        return Connections.ask(connection, select).isPresent();
    }

    private static void fail(CapturedTable table, String reason) {
        throw JdbcError.TABLE_REDEFINED.exception(
                "the binary log may lack values of "
                        + table.address.place()
                        + ", because "
                        + reason,
                LogFault.AGAIN);
    }

    /** Returns a checksum, which is short because every run stores many of them. */
    private static String digest(String name) {
        CRC32C sum = new CRC32C();
        sum.update(name.getBytes(UTF_8));
        byte[] bytes = ByteBuffer.allocate(4).putInt((int) sum.getValue()).array();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
