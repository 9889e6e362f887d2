package io.runink.slice.sink;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.runink.api.contract.Field;
import io.runink.slice.pipeline.Stage;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.contract.Lexemes;
import io.runink.spi.contract.TextColumn;
import io.runink.spi.contract.TypedColumns;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * Collects the keys of rejected rows for the sinks of a slice that delete missing keys. It reads
 * the same masked records as the dead-letter queue. Thread-safe.
 */
public final class RejectedKeys implements Stage {

    /**
     * The memory for the keys of all sinks, enough for about 800,000 numeric keys. Further keys
     * count as unknown, so the run is held instead of deleting their rows.
     */
    private static final int BYTES_MAX = 8 << 20;

    /** Shorter than a truncated value in a rejected row, and within the limit of writeUTF. */
    private static final int VALUE_CHARS_MAX = 16_000;

    private static final int BATCH_BYTES = 256 << 10;

    /** The members of the record of a row that could not be parsed. */
    private static final Set<String> MALFORMED = Set.of("raw", "base64", "bytes", "from");

    /** The rules that a correct key can violate, because they depend on other rows or the sink. */
    private static final Pattern CONTEXTUAL =
            Pattern.compile(".*\\.(unique|primary-key|references|storable)");

    private final JsonFactory json = new JsonFactory();
    private final Map<String, List<Keys>> byNode = new HashMap<>();
    private final BufferAllocator allocator;
    private long bytes;

    public RejectedKeys(BufferAllocator allocator) {
        this.allocator = allocator;
    }

    /**
     * Registers a sink. Call before the first row.
     *
     * @param members the names of the key columns in the rows that each node rejects; an empty list
     *     if those rows do not contain the key
     */
    public Keys add(List<Field> key, Map<String, List<String>> members) {
        Keys keys = new Keys(key, members);
        members.keySet()
                .forEach(it -> byNode.computeIfAbsent(it, _ -> new ArrayList<>()).add(keys));
        return keys;
    }

    /** Returns whether a sink needs the rows that a node rejects. */
    public boolean needs(String node) {
        return byNode.containsKey(node);
    }

    @Override
    public synchronized void accept(VectorSchemaRoot batch) throws IOException {
        try (batch) {
            VarCharVector nodes = (VarCharVector) batch.getVector(0);
            VarCharVector records = (VarCharVector) batch.getVector(1);
            VarCharVector violations = (VarCharVector) batch.getVector(2);
            for (int row = 0; row < batch.getRowCount(); row++) {
                String node = new String(nodes.get(row), StandardCharsets.UTF_8);
                for (Keys keys : byNode.getOrDefault(node, List.of())) {
                    keys.add(node, values(records.get(row)), invalid(violations.get(row)));
                }
            }
        }
    }

    private Map<String, String> values(byte[] record) throws IOException {
        Map<String, String> values = new HashMap<>();
        try (JsonParser parser = json.createParser(record)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String name = parser.currentName();
                if (parser.nextToken() != JsonToken.VALUE_STRING && MALFORMED.contains(name)) {
                    return Map.of();
                }
                values.put(name, parser.getText());
            }
        } catch (JsonParseException e) {
            // The record contains invalid UTF-8, so its key is uncertain.
            return Map.of();
        }
        return Collections.unmodifiableMap(values);
    }

    /** Returns the columns whose own values violate a rule. */
    private Set<String> invalid(byte[] violations) throws IOException {
        Set<String> columns = new HashSet<>();
        // The messages may quote invalid UTF-8, which decoding replaces.
        try (JsonParser parser =
                json.createParser(new String(violations, StandardCharsets.UTF_8))) {
            String rule = "";
            while (parser.nextToken() != null) {
                if (parser.currentToken() != JsonToken.VALUE_STRING) {
                    continue;
                }
                if ("rule".equals(parser.currentName())) {
                    rule = parser.getText();
                } else if ("field".equals(parser.currentName())
                        && !CONTEXTUAL.matcher(rule).matches()) {
                    columns.add(parser.getText());
                }
            }
        }
        return columns;
    }

    @Override
    public void end() {}

    /** The keys for one sink. */
    public final class Keys {

        private final List<Field> key;
        private final List<Lexemes> parsers;
        private final Map<String, List<String>> members;
        private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
        private long unknown;

        private Keys(List<Field> key, Map<String, List<String>> members) {
            this.key = key;
            this.parsers = key.stream().map(it -> Lexemes.of(it.type())).toList();
            this.members = members;
        }

        private void add(String node, Map<String, String> record, Set<String> invalid)
                throws IOException {
            List<String> names = members.getOrDefault(node, List.of());
            List<String> values = new ArrayList<>();
            for (String name : names) {
                String value = record.get(name);
                if (value != null && value.length() <= VALUE_CHARS_MAX) {
                    byte[] text = value.getBytes(StandardCharsets.UTF_8);
                    if (parsers.get(values.size()).read(text, 0, text.length)) {
                        values.add(value);
                    }
                }
            }
            if (key.isEmpty() || values.size() < key.size() || bytes > BYTES_MAX) {
                unknown++;
                return;
            }
            // An invalid key may be a garbled form of any stored key. It is also kept, because
            // it may have been stored before the rule existed.
            if (names.stream().anyMatch(invalid::contains)) {
                unknown++;
            }
            DataOutputStream out = new DataOutputStream(buffer);
            for (String value : values) {
                out.writeUTF(value);
            }
            bytes += out.size();
        }

        /** Returns the number of rejected rows whose key is unknown. */
        long unknown() {
            return unknown;
        }

        /** Passes the keys to a writer, after the last rejected row has arrived. */
        void keep(TwoPhaseWriter writer) throws IOException {
            DataInputStream in =
                    new DataInputStream(new ByteArrayInputStream(buffer.toByteArray()));
            Schema schema =
                    new Schema(
                            key.stream()
                                    .map(it -> TypedColumns.field(it.name(), it.type()))
                                    .toList());
            while (in.available() > 0) {
                List<String> values = new ArrayList<>();
                int end = Math.max(0, in.available() - BATCH_BYTES);
                while (in.available() > end || values.size() % key.size() != 0) {
                    values.add(in.readUTF());
                }
                try (VectorSchemaRoot batch = VectorSchemaRoot.create(schema, allocator)) {
                    for (int column = 0; column < key.size(); column++) {
                        cast(values, column, batch.getVector(column));
                    }
                    batch.setRowCount(values.size() / key.size());
                    writer.keep(batch);
                }
            }
        }

        private void cast(List<String> values, int column, FieldVector into) {
            int rows = values.size() / key.size();
            try (VarCharVector texts = new VarCharVector("key", allocator)) {
                for (int row = 0; row < rows; row++) {
                    String value = values.get(row * key.size() + column);
                    texts.setSafe(row, value.getBytes(StandardCharsets.UTF_8));
                }
                texts.setValueCount(rows);
                TextColumn text = new TextColumn();
                text.load(texts, rows);
                TypedColumns.cast(text, parsers.get(column), into);
                text.release();
            }
        }
    }
}
