package io.runink.spi.erasure;

import io.runink.api.contract.Field;
import java.util.List;

/**
 * A value that identifies a person in a column. It must not appear in messages or logs.
 *
 * <p>Strings are compared without leading and trailing spaces, and exactly, whatever the collation
 * of the column: {@code anna} is not {@code Anna} or {@code änna}, and {@code 7} is not {@code 07}.
 *
 * @param column the contract's column, which is matched to the table's columns as by the writer. It
 *     is a string, an integer or a decimal
 * @param text the string, already masked if the column is; or the number in plain notation
 * @param ignoreCase whether strings that differ only in case also match
 */
public record KeyValue(Field column, String text, boolean ignoreCase) {

    /**
     * Returns the argument of {@link ErasingConnector#selecting} that matches any of the values.
     */
    public static List<List<KeyValue>> anyOf(List<KeyValue> values) {
        return values.stream().map(List::of).toList();
    }

    /** Omits the value. */
    @Override
    public String toString() {
        return "KeyValue[" + column.name() + "]";
    }
}
