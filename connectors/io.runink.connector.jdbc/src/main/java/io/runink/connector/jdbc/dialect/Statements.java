package io.runink.connector.jdbc.dialect;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The SQL statements of a dialect.
 *
 * @param session the statements that initialize each connection
 * @param share the statements that block writes to {@code {target}} until the transaction ends;
 *     empty if a snapshot cannot be shared that way
 * @param others the remaining statements, by purpose
 */
public record Statements(List<String> session, List<String> share, Map<Sql, String> others) {

    /** The standard form of {@link Sql#UPDATE}. */
    static final String MERGE =
            "MERGE INTO {target} t USING {staging} s ON ({match} AND {condition})"
                    + " WHEN MATCHED THEN UPDATE SET {assignments}";

    private static final Pattern NAME = Pattern.compile("\\{([a-z]+)}");

    /** Returns a statement, or an empty string if the database does not need it. */
    public String get(Sql purpose) {
        return others.getOrDefault(purpose, "");
    }

    /**
     * Replaces placeholders: {@code fill("DROP TABLE {staging}", "staging", "s")}.
     *
     * @param names alternating placeholder names and values
     */
    public static String fill(String template, String... names) {
        // Replace in a single pass, because a value may contain braces.
        return NAME.matcher(template)
                .replaceAll(found -> Matcher.quoteReplacement(value(found.group(1), names)));
    }

    private static String value(String name, String... names) {
        for (int i = 0; i < names.length; i += 2) {
            if (names[i].equals(name)) {
                return names[i + 1];
            }
        }
        throw new IllegalArgumentException("no value for the placeholder '" + name + "'");
    }
}
