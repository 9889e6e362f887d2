package io.runink.discover;

import static io.runink.api.discover.ColumnProfile.Form.COMMA_OR_GROUP;
import static io.runink.api.discover.ColumnProfile.Form.DATE;
import static io.runink.api.discover.ColumnProfile.Form.DAY_FIRST;
import static io.runink.api.discover.ColumnProfile.Form.DAY_FIRST_TIME;
import static io.runink.api.discover.ColumnProfile.Form.DAY_OR_MONTH;
import static io.runink.api.discover.ColumnProfile.Form.DAY_OR_MONTH_TIME;
import static io.runink.api.discover.ColumnProfile.Form.DECIMAL;
import static io.runink.api.discover.ColumnProfile.Form.DECIMAL_COMMA;
import static io.runink.api.discover.ColumnProfile.Form.DOTTED_DATE;
import static io.runink.api.discover.ColumnProfile.Form.DOTTED_TIME;
import static io.runink.api.discover.ColumnProfile.Form.GROUPED;
import static io.runink.api.discover.ColumnProfile.Form.INSTANT;
import static io.runink.api.discover.ColumnProfile.Form.LOCAL_INSTANT;
import static io.runink.api.discover.ColumnProfile.Form.MONTH_FIRST;
import static io.runink.api.discover.ColumnProfile.Form.MONTH_FIRST_TIME;
import static io.runink.api.discover.ColumnProfile.Form.POINT_OR_GROUP;
import static io.runink.api.discover.ColumnProfile.Form.PRECISE;
import static io.runink.api.discover.ColumnProfile.Form.SCIENTIFIC;
import static io.runink.api.discover.ColumnProfile.Form.WHOLE;
import static io.runink.api.discover.ColumnProfile.Form.WORDED_DATE;
import static io.runink.api.discover.ColumnProfile.Form.YEAR_FIRST;

import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.ColumnProfile.Form;
import io.runink.api.discover.Discovery.Dataset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Number and date formats. They are inferred for the whole dataset, because a source applies them
 * to all columns. Options that the user specified take precedence.
 *
 * @param decimal the decimal separator; empty if no option is required
 * @param dates the patterns of the forms of dates that can be read with an option
 * @param times the patterns of the forms of timestamps that can be read with an option
 * @param zone whether timestamps without a time zone can be read
 * @param nested whether the values are inside a nested column, to which no option applies
 */
record SourceFormats(
        String decimal,
        Map<Form, String> dates,
        Map<Form, String> times,
        boolean zone,
        boolean nested) {

    /** The note shown when the proposal adds the {@code zone} option to a source. */
    static final String LOCAL_DOUBT =
            "The timestamps have no time zone and are read as UTC. If they are in another zone,"
                    + " change zone=\"UTC\" on the source.";

    static final SourceFormats NESTED = new SourceFormats("", Map.of(), Map.of(), false, true);

    private static final String TIME = " H:mm[:ss]";

    /**
     * Infers the formats.
     *
     * @param columns the columns whose types are not declared
     */
    static SourceFormats of(Dataset dataset, List<ColumnProfile> columns) {
        Map<Form, String> dates = new EnumMap<>(Form.class);
        Map<Form, String> times = new EnumMap<>(Form.class);
        boolean zone = !dataset.unsupported().contains("zone");
        if (!dataset.unsupported().contains("dates") && !dataset.options().containsKey("dates")) {
            Form[] slashed = {
                DAY_FIRST,
                MONTH_FIRST,
                DAY_OR_MONTH,
                DAY_FIRST_TIME,
                MONTH_FIRST_TIME,
                DAY_OR_MONTH_TIME
            };
            List<ColumnProfile> evidence =
                    columns.stream().filter(it -> mostly(it, slashed)).toList();
            boolean day = any(evidence, DAY_FIRST, DAY_FIRST_TIME);
            if (day != any(evidence, MONTH_FIRST, MONTH_FIRST_TIME)) {
                String pattern = day ? "d/M/yyyy" : "M/d/yyyy";
                dates.put(day ? DAY_FIRST : MONTH_FIRST, pattern);
                dates.put(DAY_OR_MONTH, pattern);
                times.put(day ? DAY_FIRST_TIME : MONTH_FIRST_TIME, pattern + TIME);
                times.put(DAY_OR_MONTH_TIME, pattern + TIME);
            }
            dates.put(DOTTED_DATE, "d.M.yyyy");
            dates.put(YEAR_FIRST, "yyyy/M/d");
            dates.put(WORDED_DATE, "d MMM yyyy");
            times.put(DOTTED_TIME, "d.M.yyyy" + TIME);
        }
        return new SourceFormats(
                decimal(dataset, columns), dates, zone ? times : Map.of(), zone, false);
    }

    private static String decimal(Dataset dataset, List<ColumnProfile> all) {
        if (dataset.options().containsKey("decimal") || dataset.unsupported().contains("decimal")) {
            return dataset.options().getOrDefault("decimal", List.of("")).getFirst();
        }
        List<ColumnProfile> columns = all.stream().filter(it -> mostly(it, anyNumber())).toList();
        boolean points = any(columns, DECIMAL, SCIENTIFIC, PRECISE, GROUPED);
        if (any(columns, DECIMAL_COMMA) && !points) {
            // Between commas, a few values such as "2,3" are more likely to be lists.
            boolean certain =
                    !separator(dataset).equals(",")
                            || columns.stream().anyMatch(it -> it.of(DECIMAL_COMMA) > it.of(WHOLE));
            return certain ? "," : "";
        }
        return any(columns, GROUPED) || (points && any(columns, COMMA_OR_GROUP)) ? "." : "";
    }

    /** Returns the field separator of a CSV file; empty for other formats. */
    static String separator(Dataset dataset) {
        return dataset.findings().choices().stream()
                .filter(it -> it.option().equals("separator"))
                .map(it -> it.value())
                .findFirst()
                .orElse(dataset.options().getOrDefault("separator", List.of("")).getFirst());
    }

    /** Returns the forms of numbers in any notation. */
    static Form[] anyNumber() {
        return new Form[] {
            WHOLE,
            DECIMAL,
            SCIENTIFIC,
            PRECISE,
            POINT_OR_GROUP,
            GROUPED,
            COMMA_OR_GROUP,
            DECIMAL_COMMA
        };
    }

    /** Returns whether two thirds of a column's values have one of the forms. */
    static boolean mostly(ColumnProfile column, Form... forms) {
        return column.of(forms) > 0 && column.of(forms) * 3 >= InferredType.values(column) * 2;
    }

    private static boolean any(List<ColumnProfile> columns, Form... forms) {
        return columns.stream().anyMatch(it -> it.of(forms) > 0);
    }

    /** Returns how many of a column's values can be read as numbers. */
    long numbers(ColumnProfile column) {
        long plain = column.of(DECIMAL, SCIENTIFIC, PRECISE);
        return column.of(WHOLE, POINT_OR_GROUP)
                + switch (decimal) {
                    case "," -> column.of(DECIMAL_COMMA, COMMA_OR_GROUP);
                    case "." -> plain + column.of(GROUPED, COMMA_OR_GROUP);
                    default -> plain;
                };
    }

    /** Returns how many of a column's values can be read as dates. */
    long days(ColumnProfile column) {
        return column.of(DATE) + column.of(dates.keySet().toArray(Form[]::new));
    }

    /** Returns how many of a column's values can be read as timestamps. */
    long instants(ColumnProfile column) {
        return column.of(INSTANT) + local(column);
    }

    /** Returns how many of a column's values are timestamps that need the option {@code zone}. */
    long local(ColumnProfile column) {
        return (zone ? column.of(LOCAL_INSTANT) : 0)
                + column.of(times.keySet().toArray(Form[]::new));
    }

    /** Returns the date patterns that the columns need. */
    List<String> patterns(List<ColumnProfile> columns) {
        List<String> patterns = new ArrayList<>();
        Stream.of(dates, times)
                .flatMap(it -> it.entrySet().stream())
                .filter(it -> columns.stream().anyMatch(column -> needs(column, it.getKey())))
                .forEach(it -> patterns.add(it.getValue()));
        return patterns.stream().distinct().toList();
    }

    /** Includes columns that remain strings because of a few values, which users then retype. */
    private boolean needs(ColumnProfile column, Form form) {
        return column.of(form) > 0
                && Math.max(days(column), instants(column)) * 3 >= InferredType.values(column) * 2;
    }
}
