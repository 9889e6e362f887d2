package io.runink.api.discover;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Statistics on the values of one column, in text form.
 *
 * @param name the column's name in the dataset
 * @param rows the number of rows
 * @param present the number of non-null values
 * @param distinct the number of distinct values; -1 if there are too many to count
 * @param least the minimum, numeric if all values are numbers and otherwise by code point; may be
 *     empty
 * @param most the maximum, in the same order
 * @param longest the length of the longest value, in characters
 * @param wholeDigits the maximum number of digits before the decimal point
 * @param fractionDigits the maximum number of digits after it
 * @param forms the number of values of each {@link Form}, by lowercase name
 * @param frequent up to {@link #FREQUENT_MAX} most frequent values, in descending order
 * @param members the profiles of object members, and of array elements under the name {@link
 *     #ELEMENT}
 * @param quantiles the approximate {@link #QUANTILES} of a numeric column; otherwise empty
 * @param embedded the profile of the JSON documents that the column stores as text, under the name
 *     {@link #ELEMENT}; empty if it has none
 */
public record ColumnProfile(
        String name,
        long rows,
        long present,
        long distinct,
        String least,
        String most,
        int longest,
        int wholeDigits,
        int fractionDigits,
        SortedMap<String, Long> forms,
        List<Frequent> frequent,
        List<ColumnProfile> members,
        List<Double> quantiles,
        List<ColumnProfile> embedded) {

    /** The reported quantiles, in percent. */
    public static final List<Integer> QUANTILES = List.of(5, 25, 50, 75, 95);

    /** The name of an array's elements. */
    public static final String ELEMENT = "[]";

    /** The name of a final placeholder for members omitted because of their number or depth. */
    public static final String MORE = "[...]";

    /** The maximum number of frequent values, which is enough for a user to read. */
    public static final int FREQUENT_MAX = 24;

    /**
     * A value and its frequency.
     *
     * @param text the start of the value
     * @param form the text of its {@link Form}
     */
    public record Frequent(String text, String form, long rows) {}

    /** The lexical forms from which types are inferred. */
    public enum Form {
        /** Digits with an optional sign and no leading zero. */
        WHOLE,
        /** Digits with a leading zero, which indicate a code rather than a number. */
        PADDED,
        /** Digits with a decimal point. */
        DECIMAL,
        /** Digits with an exponent. */
        SCIENTIFIC,
        /** Digits with a decimal comma. */
        DECIMAL_COMMA,
        /** Comma-separated groups of three digits, with an optional decimal point. */
        GROUPED,
        /** True or false. */
        TRUTH,
        /** {@code 2026-03-31}. */
        DATE,
        /** {@code 31/03/2026}, where the first number cannot be a month. */
        DAY_FIRST,
        /** {@code 03/31/2026}. */
        MONTH_FIRST,
        /** {@code 04/03/2026}, where the order of day and month is ambiguous. */
        DAY_OR_MONTH,
        /** {@code 31.03.2026}. */
        DOTTED_DATE,
        /** A date and a time with a zone. */
        INSTANT,
        /** A date and a time without a zone. */
        LOCAL_INSTANT,
        /** {@code 09:30}. */
        TIME,
        /** An email address. */
        EMAIL,
        /** Binary data from the dataset, as Base64. */
        BYTES,
        /** A JSON object. */
        OBJECT,
        /** A JSON array. */
        ARRAY,
        /** Anything else. */
        TEXT,
        /** Only whitespace. */
        BLANK,
        /** A number with more digits than a double retains. */
        PRECISE,
        /** {@code 1.234}, where the point may group digits. */
        POINT_OR_GROUP,
        /** {@code 1,234}, where the comma may be a decimal separator. */
        COMMA_OR_GROUP,
        /** A time or timestamp with digits below a microsecond. */
        NANOSECONDS,
        /** {@code 2026/03/31}. */
        YEAR_FIRST,
        /** {@code 31 Mar 2026}. */
        WORDED_DATE,
        /** {@code 31/03/2026 9:30}. */
        DAY_FIRST_TIME,
        /** {@code 03/31/2026 9:30}. */
        MONTH_FIRST_TIME,
        /** {@code 04/03/2026 9:30}. */
        DAY_OR_MONTH_TIME,
        /** {@code 31.03.2026 9:30}. */
        DOTTED_TIME,
        /** A date that is invalid or in another notation, with an optional time. */
        OTHER_DATE;

        /** Returns the name used in profiles. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public ColumnProfile {
        Objects.requireNonNull(name, "name is null");
        forms = Collections.unmodifiableSortedMap(new TreeMap<>(forms));
        frequent = List.copyOf(frequent);
        members = List.copyOf(members);
        // Missing from profiles of earlier versions.
        quantiles = quantiles == null ? List.of() : List.copyOf(quantiles);
        embedded = embedded == null ? List.of() : List.copyOf(embedded);
    }

    /** Creates a profile without embedded documents. */
    public ColumnProfile(
            String name,
            long rows,
            long present,
            long distinct,
            String least,
            String most,
            int longest,
            int wholeDigits,
            int fractionDigits,
            SortedMap<String, Long> forms,
            List<Frequent> frequent,
            List<ColumnProfile> members,
            List<Double> quantiles) {
        this(
                name,
                rows,
                present,
                distinct,
                least,
                most,
                longest,
                wholeDigits,
                fractionDigits,
                forms,
                frequent,
                members,
                quantiles,
                List.of());
    }

    /** Creates a profile without quantiles. */
    public ColumnProfile(
            String name,
            long rows,
            long present,
            long distinct,
            String least,
            String most,
            int longest,
            int wholeDigits,
            int fractionDigits,
            SortedMap<String, Long> forms,
            List<Frequent> frequent,
            List<ColumnProfile> members) {
        this(
                name,
                rows,
                present,
                distinct,
                least,
                most,
                longest,
                wholeDigits,
                fractionDigits,
                forms,
                frequent,
                members,
                List.of());
    }

    /** Returns the number of values that have any of the given forms. */
    public long of(Form... some) {
        long count = 0;
        for (Form form : some) {
            count += forms.getOrDefault(form.text(), 0L);
        }
        return count;
    }

    /** Returns a copy with another name. */
    public ColumnProfile named(String other) {
        return new ColumnProfile(
                other,
                rows,
                present,
                distinct,
                least,
                most,
                longest,
                wholeDigits,
                fractionDigits,
                forms,
                frequent,
                members,
                quantiles,
                embedded);
    }

    /** Returns a copy that contains no row values. */
    public ColumnProfile withoutValues() {
        return new ColumnProfile(
                name,
                rows,
                present,
                distinct,
                "",
                "",
                longest,
                wholeDigits,
                fractionDigits,
                forms,
                List.of(),
                List.of());
    }
}
