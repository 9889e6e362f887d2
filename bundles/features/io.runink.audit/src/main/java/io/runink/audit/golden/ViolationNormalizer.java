package io.runink.audit.golden;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Removes prose from the violations of a rejected row, so that a golden file still matches after a
 * release or a plugin rewords it. The rule, the field and the offending value remain.
 *
 * <p>The patterns rely on the canonical form of a cell: no whitespace, and sorted members.
 */
final class ViolationNormalizer {

    private static final String STRING = "\"(?:[^\"\\\\]++|\\\\.)*+\"";

    private static final Pattern EXPECTED = Pattern.compile("\"expected\":" + STRING + ",");

    /** For a row that cannot be parsed, {@code actual} is a description instead of a value. */
    private static final Pattern MALFORMED =
            Pattern.compile("\"actual\":" + STRING + ",(?=\"field\":\"\",\"rule\":\"row\\.)");

    private ViolationNormalizer() {}

    static GoldenRow remove(GoldenRow row) {
        SortedMap<String, String> cells = new TreeMap<>(row.cells());
        cells.computeIfPresent(
                "violations",
                (_, it) -> MALFORMED.matcher(EXPECTED.matcher(it).replaceAll("")).replaceAll(""));
        return new GoldenRow(cells);
    }
}
