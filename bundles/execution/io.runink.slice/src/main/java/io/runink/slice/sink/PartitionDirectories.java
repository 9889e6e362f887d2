package io.runink.slice.sink;

import io.runink.slice.error.SliceError;
import io.runink.spi.contract.ValueText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Computes Hive-style partition directories for rows, such as {@code day=2026-01-31/}. */
final class PartitionDirectories {

    /** The name that Hive and Spark use for null. */
    private static final String ABSENT = "__HIVE_DEFAULT_PARTITION__";

    /** The longest name that all file systems accept. */
    private static final int NAME_MAX = 255;

    private final String node;
    private final List<String> columns;
    private final ValueText text = new ValueText();

    PartitionDirectories(String node, List<String> columns) {
        this.node = node;
        this.columns = List.copyOf(columns);
    }

    /** Returns a row's directory, with a trailing slash. */
    String of(VectorSchemaRoot rows, int row) {
        StringBuilder folder = new StringBuilder();
        for (String column : columns) {
            FieldVector values = rows.getVector(column);
            if (values == null) {
                throw SliceError.PARTITION_UNFIT.exception(
                        "sink '"
                                + node
                                + "' has no column '"
                                + column
                                + "' to partition by, expected one of "
                                + rows.getSchema().getFields().stream()
                                        .map(it -> "'" + it.getName() + "'")
                                        .toList(),
                        "correct 'partition'");
            }
            int from = folder.length();
            byte[] name = column.getBytes(StandardCharsets.UTF_8);
            escape(name, name.length, folder);
            folder.append('=');
            if (values.isNull(row)) {
                folder.append(ABSENT);
            } else {
                text.load(values, row);
                escape(text.bytes(), text.length(), folder);
            }
            if (folder.length() - from > NAME_MAX) {
                throw SliceError.PARTITION_UNFIT.exception(
                        "sink '"
                                + node
                                + "' has a value in '"
                                + column
                                + "' that is too long for a directory name",
                        "partition by a column with few, short values");
            }
            folder.append('/');
        }
        return folder.toString();
    }

    /** Percent-encodes a value, so that it cannot name another directory. Never uses '+'. */
    private static void escape(byte[] utf8, int length, StringBuilder to) {
        for (int i = 0; i < length; i++) {
            char letter = (char) (utf8[i] & 0xFF);
            if (letter < 0x80
                    && (Character.isLetterOrDigit(letter) || "_-.".indexOf(letter) >= 0)) {
                to.append(letter);
            } else {
                to.append(String.format(Locale.ROOT, "%%%02X", (int) letter));
            }
        }
    }
}
