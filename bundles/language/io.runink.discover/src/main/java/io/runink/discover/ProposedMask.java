package io.runink.discover;

import io.runink.support.JavaText;

/** The mask that is proposed for a personal column. */
enum ProposedMask {
    NONE,
    /** Equal strings remain equal in every table, so keys and joins still work. */
    PSEUDONYM,
    YEAR,
    /** A rounded number may still identify a person, as with a telephone number. */
    NULL;

    /** The note on a personal column without a mask, for a user who asked for masks. */
    static final String DOUBT =
            "is personal, but is not masked: rows are merged or joined by it,"
                    + " and only a string can have a pseudonym";

    /**
     * Chooses the mask.
     *
     * @param type the column's Java type, which may have annotations before it
     * @param key whether rows are merged or joined by the column, which only a pseudonym permits
     * @param secret empty if nothing is to be masked
     */
    static ProposedMask of(String type, boolean key, String secret) {
        if (secret.isEmpty()) {
            return NONE;
        }
        return switch (type.substring(type.lastIndexOf(' ') + 1)) {
            case "String" -> PSEUDONYM;
            case "LocalDate", "Instant" -> key ? NONE : YEAR;
            default -> key ? NONE : NULL;
        };
    }

    /** Returns the annotations of a personal column with this mask. */
    String marks(String secret) {
        return "@Pii"
                + switch (this) {
                    case NONE -> "";
                    case PSEUDONYM ->
                            " @Mask(value = Masking.PSEUDONYM, key = %s)"
                                    .formatted(JavaText.literal(secret));
                    case YEAR -> " @Mask(value = Masking.GENERALIZE, to = \"year\")";
                    case NULL -> " @Mask(Masking.NULL)";
                };
    }
}
