package io.runink.spi.storage;

import io.runink.api.dag.DatasetFiles;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Parses Hive-style partition columns from a path, such as {@code day=2026-01-31}. */
final class Partitions {

    /** The marker that Hive and Spark use for null. */
    private static final String ABSENT = "__HIVE_DEFAULT_PARTITION__";

    private Partitions() {}

    /** Returns the partition values, which may be null, by column name. */
    static Map<String, @Nullable String> of(String name) {
        Map<String, @Nullable String> values = new LinkedHashMap<>();
        String[] parts = name.split("/", -1);
        for (int i = 0; i < parts.length - 1; i++) {
            int equals = parts[i].indexOf('=');
            if (equals > 0) {
                String value = decoded(parts[i].substring(equals + 1));
                values.put(
                        decoded(parts[i].substring(0, equals)),
                        value.equals(ABSENT) ? null : value);
            }
        }
        return values;
    }

    /**
     * Returns the part of a remote file's name whose directories supply columns.
     *
     * @param option the value of {@code columns-below}; the directories that the name shares with
     *     it are removed
     */
    static String below(String option, String name) {
        if (option.equals(DatasetFiles.NO_COLUMNS)) {
            return "";
        }
        String rest = name.replaceFirst("^/+", "");
        for (String directory : option.split("/", -1)) {
            if (rest.startsWith(directory + "/")) {
                rest = rest.substring(directory.length() + 1);
            } else if (!directory.isEmpty() && !directory.equals(".")) {
                break;
            }
        }
        return rest;
    }

    /**
     * Decodes percent escapes as in a URL, but leaves plus signs unchanged. If the result is not
     * UTF-8, the text is returned as written, so that different values remain different.
     */
    private static String decoded(String text) {
        if (text.indexOf('%') < 0) {
            return text;
        }
        byte[] from = text.getBytes(StandardCharsets.UTF_8);
        byte[] to = new byte[from.length];
        int length = 0;
        for (int i = 0; i < from.length; i++) {
            int high = i + 2 < from.length ? Character.digit(from[i + 1], 16) : -1;
            int low = high < 0 ? -1 : Character.digit(from[i + 2], 16);
            if (from[i] == '%' && low >= 0) {
                to[length++] = (byte) (high << 4 | low);
                i += 2;
            } else {
                to[length++] = from[i];
            }
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(to, 0, length))
                    .toString();
        } catch (CharacterCodingException _) {
            return text;
        }
    }
}
