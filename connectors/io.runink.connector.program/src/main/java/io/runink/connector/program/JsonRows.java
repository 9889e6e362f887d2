package io.runink.connector.program;

import io.runink.json.rows.JsonRow;
import io.runink.json.rows.ValueBytes;
import io.runink.spi.connector.Malformation;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceColumns;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Adds the JSON objects that a program writes to a batch, and rejects its other lines. */
final class JsonRows {

    /** The default of the file connectors. */
    static final int BATCH_ROWS = 4096;

    private final JsonRow row;
    private final Lines lines;
    private final boolean hasSecrets;

    JsonRows(SourceColumns columns, Lines lines, boolean hasSecrets) {
        this.row = new JsonRow(columns::find);
        this.lines = lines;
        this.hasSecrets = hasSecrets;
    }

    /** Returns whether the current line can be parsed; rejects it otherwise. */
    boolean readable(RowBatch batch, long line) {
        if (lines.tooLong()) {
            reject(batch, line, Malformation.LENGTH, "more than " + Lines.BYTES_MAX + " bytes");
            return false;
        }
        if (!lines.utf8()) {
            reject(batch, line, Malformation.ENCODING, "bytes that are not");
            return false;
        }
        return true;
    }

    /** Adds the object between two positions of the current line. */
    void add(RowBatch batch, long line, int from, int to) {
        JsonRow.Fault fault = row.read(lines.bytes(), from, to);
        if (fault != null) {
            Malformation kind = fault.encoding() ? Malformation.ENCODING : Malformation.SYNTAX;
            reject(batch, line, kind, fault.found());
            return;
        }
        batch.begin(line);
        for (int i = 0; i < row.columns(); i++) {
            ValueBytes value = row.value(i);
            switch (row.kind(i)) {
                case ABSENT, NULL -> {}
                case BOOLEAN -> batch.set(i, value.bytes(), value.start(), value.length());
                case NUMBER -> batch.setNumber(i, value.bytes(), value.start(), value.length());
                case TEXT -> batch.setText(i, value.bytes(), value.start(), value.length());
                case NESTED -> batch.setNested(i, value.bytes(), value.start(), value.length());
            }
        }
        batch.end();
    }

    /**
     * Rejects the current line. Its text is withheld if it may be part of a secret, or contain
     * fields that the contract does not classify.
     */
    void reject(RowBatch batch, long line, Malformation kind, String found) {
        boolean hidden = hasSecrets || lines.tooLong() || lines.text().contains("{");
        byte[] raw =
                hidden
                        ? "(withheld)".getBytes(StandardCharsets.US_ASCII)
                        : Arrays.copyOfRange(
                                lines.bytes(),
                                lines.start(),
                                Math.min(lines.end(), lines.start() + RowBatch.RAW_BYTES_MAX));
        batch.malformed(line, kind, found, raw, raw.length);
    }
}
