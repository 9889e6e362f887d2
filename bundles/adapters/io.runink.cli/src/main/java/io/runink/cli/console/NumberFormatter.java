package io.runink.cli.console;

import io.runink.service.Quantities;
import java.nio.charset.Charset;

/**
 * Formats numbers for display. Digits are grouped with a narrow space, which cannot be mistaken for
 * a decimal separator. If the output character set lacks it, they are not grouped.
 */
public final class NumberFormatter {

    private static final char NARROW_SPACE = '\u202f';

    private final String gap;

    public NumberFormatter(Charset charset) {
        boolean narrow = charset.canEncode() && charset.newEncoder().canEncode(NARROW_SPACE);
        gap = narrow ? String.valueOf(NARROW_SPACE) : "";
    }

    /** Formats an integer in groups of three digits. */
    public String count(long number) {
        String digits = Long.toString(Math.abs(number));
        StringBuilder text = new StringBuilder(number < 0 ? "-" : "");
        for (int i = 0; i < digits.length(); i++) {
            if (i > 0 && (digits.length() - i) % 3 == 0) {
                text.append(gap);
            }
            text.append(digits.charAt(i));
        }
        return text.toString();
    }

    /** Formats a count with its noun: {@code 1 row}, {@code 2 rows}. */
    public String count(long number, String thing) {
        return count(number) + " " + thing + (number == 1 ? "" : "s");
    }

    /** Formats a size in the largest binary unit in which it is at least 1. */
    public String bytes(long bytes) {
        return Quantities.bytes(bytes);
    }

    /**
     * Formats a duration: milliseconds below one second, seconds below two minutes, then minutes.
     */
    public String millis(long millis) {
        return Quantities.millis(millis);
    }
}
