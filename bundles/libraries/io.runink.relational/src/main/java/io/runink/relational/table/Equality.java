package io.runink.relational.table;

import io.runink.api.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A condition of the option {@code where}.
 *
 * @param value the literal without quotes, which the connector converts to the column's type
 */
public record Equality(String column, String value) {

    private static final Pattern ONE =
            Pattern.compile(
                    "\\s*(?:([\\p{L}_][\\p{L}\\p{N}_]*+)|\"([^\"\\x00]++)\")\\s*=\\s*"
                            + "(?:'((?:[^'\\x00]++|'')*+)'|(-?\\d++(?:\\.\\d++)?|true|false)\\b)"
                            + "\\s*(?:(and)\\b|\\z)",
                    Pattern.CASE_INSENSITIVE);

    /** Parses equalities that are joined by AND. */
    static List<Equality> parse(String text, ErrorCode invalid) {
        List<Equality> all = new ArrayList<>();
        Matcher next = ONE.matcher(text);
        int at = 0;
        do {
            if (!next.region(at, text.length()).lookingAt()) {
                throw invalid.exception(
                        "option 'where' is invalid from character " + (at + 1),
                        "use only conditions of the form COLUMN = 'VALUE', joined by AND");
            }
            all.add(
                    new Equality(
                            next.group(1) == null ? next.group(2) : next.group(1),
                            next.group(3) == null
                                    ? next.group(4)
                                    : next.group(3).replace("''", "'")));
            at = next.end();
        } while (next.group(5) != null);
        return all;
    }
}
