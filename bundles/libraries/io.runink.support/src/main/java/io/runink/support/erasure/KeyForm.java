package io.runink.support.erasure;

import io.runink.api.contract.DataType;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The ways to compare a key with a column. The order of the constants is a stored format. */
public enum KeyForm {
    EXACT,
    CASELESS,
    NUMBER;

    /** The limits are those of the widest decimal, so that no input can be costly to expand. */
    private static final Pattern DECIMAL =
            Pattern.compile(
                    "[-+]?([0-9]{1,76}(\\.[0-9]{0,76})?|\\.[0-9]{1,76})([eE][-+]?[0-9]{1,2})?");

    /** Returns the form for a column; empty if its type cannot be compared. */
    public static Optional<KeyForm> of(DataType type, boolean ignoresCase) {
        return switch (type.kind()) {
            case STRING -> Optional.of(ignoresCase ? CASELESS : EXACT);
            case INT8, INT16, INT32, INT64, DECIMAL -> Optional.of(NUMBER);
            default -> Optional.empty();
        };
    }

    /** Returns the text that all notations of a value share; empty if it is not a valid value. */
    public Optional<String> canonical(String value) {
        String text = value.strip();
        return switch (this) {
            case EXACT -> Optional.of(text);
            // Upper case comes first so that 'ß' equals 'SS'.
            case CASELESS -> Optional.of(text.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT));
            case NUMBER ->
                    Optional.of(text)
                            .filter(DECIMAL.asMatchPredicate())
                            .map(it -> new BigDecimal(it).stripTrailingZeros().toPlainString());
        };
    }
}
