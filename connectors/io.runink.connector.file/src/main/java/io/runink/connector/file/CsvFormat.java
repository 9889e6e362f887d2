package io.runink.connector.file;

import io.runink.spi.connector.SourceContext;
import java.util.Optional;

/**
 * How a CSV file is written.
 *
 * @param separator parts fields
 * @param quote surrounds fields with separators or line ends in them; -1 if nothing does
 * @param comment begins a line that is none of the data; -1 if nothing does
 * @param trim whether blanks around a field without quotes, and before an opening quote, are
 *     padding
 */
record CsvFormat(int separator, int quote, int comment, boolean trim) {

    static final String SEPARATOR = "separator";
    static final String QUOTE = "quote";
    static final String COMMENT = "comment";
    static final String HEADER_LINE = "header-line";
    static final String BLANKS = "blanks";

    /** What people and programs part fields with, the most usual first. */
    private static final String SEPARATORS = ",;\t|";

    /** As RFC 4180 has it. */
    static final CsvFormat STANDARD = new CsvFormat(',', '"', -1, false);

    static CsvFormat of(SourceContext context) {
        return new CsvFormat(
                character(context.option(SEPARATOR), ','),
                character(context.option(QUOTE), '"'),
                character(context.option(COMMENT), -1),
                context.option(BLANKS).filter("trim"::equals).isPresent());
    }

    private static int character(Optional<String> written, int standard) {
        return switch (written.orElse("")) {
            case "" -> standard;
            case "tab" -> '\t';
            case "none" -> -1;
            default -> written.orElseThrow().charAt(0);
        };
    }

    CsvFormat separatedBy(int other) {
        return new CsvFormat(other, quote, comment, trim);
    }

    /** The separators to try where the source does not say which it has. */
    static int[] separators() {
        return SEPARATORS.chars().toArray();
    }
}
