package io.runink.slice.source;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.slice.json.NestedFormats;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts values from the formats that a scenario declares to the canonical form of contracts.
 * Values in other formats are rejected: with a decimal comma, {@code 12.50} would be misread.
 */
public final class ValueNormalizer {

    /** The result of normalizing a value. */
    public sealed interface Read {

        /** The value is unchanged. */
        record Same() implements Read {}

        /** The value is a missing-value marker. */
        record Absent() implements Read {}

        /** The value was converted to this canonical text. */
        record Text(String text) implements Read {}

        /** The value does not match the declared format. */
        record Refused(String expected) implements Read {}
    }

    private static final Read SAME = new Read.Same();
    private static final Read ABSENT = new Read.Absent();

    private static final Set<DataType.Kind> TIMES =
            Set.of(DataType.Kind.DATE, DataType.Kind.TIME, DataType.Kind.TIMESTAMP);

    /** A number pattern, with {@code ;} for the decimal and {@code :} for the group separator. */
    private static final String NUMBER =
            "[+-]?([1-9][0-9]{0,2}(:[0-9]{3})+|[0-9]+)?(;[0-9]+)?([eE][+-]?[0-9]{1,4})?";

    private static final DateTimeFormatter LOCAL =
            new DateTimeFormatterBuilder()
                    .append(DateTimeFormatter.ISO_LOCAL_DATE)
                    .appendLiteral('T')
                    .append(DateTimeFormatter.ISO_LOCAL_TIME)
                    .toFormatter(Locale.ROOT);

    private final List<DataType.Kind> kinds;
    private final Set<String> missing;

    /** The missing-value markers of each column, which validation replaces with nulls. */
    private final List<List<String>> markers;

    private final char decimal;
    private final @Nullable Pattern number;
    private final List<DateTimeFormatter> dates;
    private final String datesWritten;
    private final @Nullable ZoneId zone;

    /**
     * Creates the normalizer for one source.
     *
     * @param options the scenario's options, as described by {@code TextOptions}
     */
    public ValueNormalizer(List<Field> columns, Map<String, List<String>> options) {
        this.kinds = columns.stream().map(it -> it.type().kind()).toList();
        this.markers = columns.stream().map(Field::missing).toList();
        this.missing = Set.copyOf(options.getOrDefault("missing", List.of()));
        String mark = options.getOrDefault("decimal", List.of("")).getFirst();
        this.decimal = mark.isEmpty() ? 0 : mark.charAt(0);
        this.number = mark.isEmpty() ? null : number(decimal);
        List<String> forms = options.getOrDefault("dates", List.of());
        this.dates = forms.stream().map(ValueNormalizer::formatter).toList();
        this.datesWritten = String.join(" or ", forms);
        this.zone = options.containsKey("zone") ? ZoneId.of(options.get("zone").getFirst()) : null;
    }

    /** Returns whether this normalizer changes no values. */
    public boolean none() {
        return missing.isEmpty() && number == null && dates.isEmpty() && zone == null;
    }

    /**
     * Returns whether this normalizer may change or reject the values of a column.
     *
     * @param typed whether the values already have the column's type
     */
    boolean affects(int column, boolean typed) {
        return affects(kinds.get(column), typed);
    }

    private boolean affects(DataType.Kind kind, boolean typed) {
        boolean formatted =
                kind.numeric()
                        ? number != null
                        : TIMES.contains(kind) && (zone != null || !dates.isEmpty());
        return !missing.isEmpty() || (formatted && !typed);
    }

    private static Pattern number(char decimal) {
        String groups = decimal == ',' ? "[. '\u2019\u00a0\u202f]" : "[, '\u2019\u00a0\u202f]";
        return Pattern.compile(
                NUMBER.replace(":", groups).replace(";", Pattern.quote(String.valueOf(decimal))));
    }

    /** Creates a strict formatter, which rejects dates such as February 31. */
    private static DateTimeFormatter formatter(String form) {
        return new DateTimeFormatterBuilder()
                .parseCaseInsensitive()
                .appendPattern(years(form))
                .toFormatter(Locale.ENGLISH)
                .withResolverStyle(ResolverStyle.STRICT);
    }

    /** Replaces y with u, because a strict formatter reads y as the year of an era. */
    private static String years(String form) {
        StringBuilder years = new StringBuilder();
        boolean literal = false;
        for (int i = 0; i < form.length(); i++) {
            char c = form.charAt(i);
            literal ^= c == '\'';
            years.append(c == 'y' && !literal ? 'u' : c);
        }
        return years.toString();
    }

    /** Normalizes a value of a column. */
    public Read read(int column, String value) {
        return read(column, value, false);
    }

    /**
     * Normalizes a value of a column.
     *
     * @param known whether the dataset stores the value as a number, in which case its decimal
     *     separator is always a point
     */
    public Read read(int column, String value, boolean known) {
        return markers.get(column).contains(value) && !missing.contains(value)
                ? SAME
                : read(kinds.get(column), value, known);
    }

    /** Normalizes a value of a type, which need not be that of a column. */
    private Read read(DataType.Kind kind, String value, boolean known) {
        if (missing.contains(value)) {
            return ABSENT;
        }
        if (number != null && kind.numeric()) {
            return known ? SAME : number(value.strip());
        }
        if (TIMES.contains(kind) && (zone != null || !dates.isEmpty())) {
            return time(kind, value.strip());
        }
        return SAME;
    }

    private Read number(String value) {
        if (value.isEmpty() || number == null) {
            return SAME;
        }
        if (!number.matcher(value).matches()) {
            return new Read.Refused("a number with '" + decimal + "' as its decimal separator");
        }
        StringBuilder plain = new StringBuilder(value.length());
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c == decimal) {
                plain.append('.');
            } else if (c < 0x80 && (Character.isLetterOrDigit(c) || c == '-' || c == '+')) {
                plain.append(c);
            }
        }
        return new Read.Text(plain.toString());
    }

    private Read time(DataType.Kind kind, String value) {
        for (DateTimeFormatter form : dates) {
            Optional<Read> read = read(kind, form, value);
            if (read.isPresent()) {
                return read.get();
            }
        }
        if (kind == DataType.Kind.TIMESTAMP && zone != null) {
            if (value.endsWith("Z")) {
                return SAME;
            }
            try {
                String text = value.replace(' ', 'T').replace('t', 'T');
                LocalDateTime time = LocalDateTime.parse(text, LOCAL);
                // That format accepts 24:00, but also turns February 30 into February 28.
                var _ = LocalDate.parse(text.substring(0, text.indexOf('T')));
                return local(time);
            } catch (DateTimeException e) {
                // The value has its own zone or is invalid; the type rule decides.
                return SAME;
            }
        }
        // Unambiguous ISO formats are always accepted.
        return dates.isEmpty() || iso(value) ? SAME : new Read.Refused(datesWritten);
    }

    private static boolean iso(String value) {
        return value.isEmpty() || value.matches("[0-9]{4}-[0-9]{2}-[0-9]{2}.*|[0-9]{2}:[0-9]{2}.*");
    }

    private Optional<Read> read(DataType.Kind kind, DateTimeFormatter form, String value) {
        try {
            TemporalAccessor parsed = form.parse(value);
            LocalDate day = parsed.query(TemporalQueries.localDate());
            LocalTime time = parsed.query(TemporalQueries.localTime());
            return switch (kind) {
                case DATE ->
                        Optional.ofNullable(day)
                                .map(it ->
                                        time == null || time.equals(LocalTime.MIDNIGHT)
                                                ? new Read.Text(it.toString())
                                                : new Read.Refused("a date without a time"));
                case TIME ->
                        Optional.ofNullable(time)
                                .map(DateTimeFormatter.ISO_LOCAL_TIME::format)
                                .map(Read.Text::new);
                default -> instant(parsed, day, time);
            };
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private Optional<Read> instant(
            TemporalAccessor parsed, @Nullable LocalDate day, @Nullable LocalTime time) {
        if (parsed.isSupported(ChronoField.INSTANT_SECONDS)) {
            return Optional.of(new Read.Text(Instant.from(parsed).toString()));
        }
        if (day == null || time == null) {
            return Optional.empty();
        }
        return Optional.of(
                zone == null
                        ? new Read.Refused("a time with its zone, or the source's option 'zone'")
                        : local(day.atTime(time)));
    }

    /** Converts a local time to an instant; rejects times that are ambiguous or skipped. */
    private Read local(LocalDateTime time) {
        ZoneId where = zone == null ? ZoneOffset.UTC : zone;
        List<ZoneOffset> offsets = where.getRules().getValidOffsets(time);
        return offsets.size() == 1
                ? new Read.Text(time.toInstant(offsets.getFirst()).toString())
                : new Read.Refused("a local time that occurs exactly once in " + where);
    }

    /** Applies a source's formats to the values inside its nested columns, except strings. */
    static final class Members implements NestedFormats {

        private final ValueNormalizer normalizer;
        private final Refusals refusals;

        /** Receives the columns that have a value with two meanings. */
        private final IntConsumer ambiguities;

        /** The expected form of the first refused value in the current column. */
        private @Nullable String expected;

        private boolean ambiguous;

        /** The receiver of rows that violate a column's type rule. */
        interface Refusals {
            void refuse(int row, int column, String expected);
        }

        Members(ValueNormalizer normalizer, Refusals refusals, IntConsumer ambiguities) {
            this.normalizer = normalizer;
            this.refusals = refusals;
            this.ambiguities = ambiguities;
        }

        /** Returns whether the formats affect a member or element of a type, at any depth. */
        boolean affectParts(DataType type) {
            DataType element = type.element();
            return (element != null && affectAny(element))
                    || type.fields().stream().anyMatch(it -> affectAny(it.type()));
        }

        private boolean affectAny(DataType type) {
            return affect(type.kind()) || affectParts(type);
        }

        @Override
        public boolean affect(DataType.Kind kind) {
            return switch (kind) {
                case STRING, BYTES, STRUCT, LIST, MAP -> false;
                default -> normalizer.affects(kind, false);
            };
        }

        @Override
        public @Nullable String read(DataType.Kind kind, String value) {
            return switch (normalizer.read(kind, value, false)) {
                case Read.Absent _ -> null;
                case Read.Same _ -> value;
                case Read.Text it -> it.text();
                case Read.Refused it -> {
                    expected = expected == null ? it.expected() : expected;
                    yield value;
                }
            };
        }

        @Override
        public @Nullable String atTopLevel(DataType.Kind kind, String value) {
            // A zone changes no valid value, and finding that out would cost an exception.
            boolean formatted = kind.numeric() || !normalizer.dates.isEmpty();
            if (!formatted && !normalizer.missing.contains(value)) {
                return value;
            }
            return switch (normalizer.read(kind, value, false)) {
                case Read.Absent _ -> null;
                case Read.Text it -> it.text();
                case Read.Same _, Read.Refused _ -> value;
            };
        }

        @Override
        public void ambiguous() {
            ambiguous = true;
        }

        @Override
        public void ended(int row, int column) {
            if (ambiguous) {
                ambiguities.accept(column);
                ambiguous = false;
            }
            if (expected != null) {
                refusals.refuse(row, column, "in every nested value, " + expected);
                expected = null;
            }
        }
    }
}
