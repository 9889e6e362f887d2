package io.runink.authoring.contract.schema;

import io.runink.support.JavaText;
import java.util.regex.Pattern;

/**
 * Validates and derives column names: snake_case with at most 63 characters, which SQL databases
 * accept unquoted.
 */
public final class ColumnName {

    private static final Pattern VALID = Pattern.compile("[a-z][a-z0-9_]{0,62}");

    /** Generous, because some public datasets use entire questions as column headers. */
    private static final int SOURCE_NAME_MAX = 1_000;

    /** A kebab-case name. 100 characters are enough for a human-readable name. */
    private static final Pattern KEBAB =
            Pattern.compile("(?=.{1,100}$)[a-z][a-z0-9]*(-[a-z0-9]+)*");

    private ColumnName() {}

    /** Returns whether the string is a valid column name. */
    public static boolean valid(String column) {
        return VALID.matcher(column).matches();
    }

    /** Returns whether the string is valid as a column header in a data file. */
    static boolean source(String name) {
        return !name.isBlank() && name.length() <= SOURCE_NAME_MAX;
    }

    /** Returns whether the name is kebab-case. */
    public static boolean validKebab(String name) {
        return KEBAB.matcher(name).matches();
    }

    /**
     * Converts to snake_case: {@code bookedAt} becomes {@code booked_at}, and {@code URLName}
     * becomes {@code url_name}.
     */
    public static String of(String component) {
        return JavaText.column(component);
    }

    /** Converts to kebab-case: {@code GreaterThan} becomes {@code greater-than}. */
    public static String kebab(String simpleName) {
        return of(simpleName).replace('_', '-');
    }
}
