package io.runink.spill;

/**
 * A column of a key.
 *
 * @param column its index among the bound vectors
 * @param descending whether greater values sort first
 * @param nullsFirst whether nulls sort before all values instead of after them
 */
public record KeyPart(int column, boolean descending, boolean nullsFirst) {

    /** Creates an ascending part with nulls first. */
    public KeyPart(int column) {
        this(column, false, true);
    }
}
