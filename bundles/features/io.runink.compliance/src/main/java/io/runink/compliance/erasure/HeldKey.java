package io.runink.compliance.erasure;

import java.util.regex.Pattern;

/**
 * The key of a person and the user who requested the erasure, stored in the vault until it
 * finishes.
 *
 * @param by in the format of {@link io.runink.api.access.Principal}
 * @param column the column to compare; empty for the subject keys
 * @param subjects the kinds of subject, separated by commas; empty for all
 * @param suppressed like {@code subjects}, the kinds that later runs suppress
 */
public record HeldKey(String by, String key, String column, String subjects, String suppressed) {

    /** Requests stored by earlier versions have no column and no subjects. */
    public HeldKey {
        column = column == null ? "" : column;
        subjects = subjects == null ? "" : subjects;
        suppressed = suppressed == null ? subjects : suppressed;
    }

    private static final String PREFIX = "erasure.";

    /** Users may have secrets with the same prefix. */
    private static final Pattern NAME = Pattern.compile("erasure\\.[0-9a-f]{12}(\\.opened)?");

    /** Returns whether a secret is such a key, or the marker that records its use. */
    public static boolean is(String secret) {
        return NAME.matcher(secret).matches();
    }

    /** Returns the name of the secret. */
    public static String name(String erasure) {
        return PREFIX + erasure;
    }

    /** Returns the ID of the erasure that a key or its marker belongs to. */
    public static String erasure(String name) {
        return name.substring(PREFIX.length()).replaceFirst("\\..*", "");
    }

    /** Omits the key, which is personal data. */
    @Override
    public String toString() {
        return "HeldKey[column=" + column + "]";
    }
}
