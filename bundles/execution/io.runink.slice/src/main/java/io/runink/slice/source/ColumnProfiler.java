package io.runink.slice.source;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.ColumnProfile.Form;
import io.runink.api.discover.ColumnProfile.Frequent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Profiles the values of one column in bounded memory. */
final class ColumnProfiler {

    /** The limit on distinct values that are counted; only the first ones seen are tracked. */
    private static final int COUNTED_MAX = 2_000;

    private static final int WORDS_MAX = 100;

    /** The number and length of the words that are counted even if the budget is exhausted. */
    private static final int MARKERS_MAX = 8;

    /** The approximate size of a map entry with its string and count, without the characters. */
    private static final int ENTRY_BYTES = 112;

    /** The maximum number of characters stored per value. */
    private static final int SHOWN_CHARS_MAX = 200;

    /** The limits on object members and depth; anything larger is treated as a document. */
    private static final int MEMBERS_MAX = 1_000;

    /** The depth that a contract allows. */
    private static final int DEPTH_MAX = 16;

    /** The forms of numbers that need no source option. */
    private static final Set<Form> PLAIN =
            EnumSet.of(
                    Form.WHOLE, Form.DECIMAL, Form.POINT_OR_GROUP, Form.SCIENTIFIC, Form.PRECISE);

    private static final Set<Form> COMMAS =
            EnumSet.of(Form.GROUPED, Form.COMMA_OR_GROUP, Form.DECIMAL_COMMA);

    private static final JsonFactory JSON = new JsonFactory();

    /** The sample size, which estimates quantiles to within about two percent. */
    private static final int SAMPLED_MAX = 2_000;

    /** The number of JSON documents in text that are parsed, which is enough to classify them. */
    private static final int EMBEDDED_MAX = 1_000;

    private final String name;
    private final Map<String, ColumnProfiler> members = new LinkedHashMap<>();

    /** The number of objects or arrays seen. */
    private long nested;

    /** Whether some members were not profiled. */
    private boolean incomplete;

    /** Has the JSON documents that are stored as text as its elements; null until one is seen. */
    private @Nullable ColumnProfiler embedded;

    private final ProfileBudget budget;
    private final ValueFormDetector detector;
    private final Map<Form, long[]> forms = new EnumMap<>(Form.class);
    private final Map<String, long[]> counted = new HashMap<>();
    private final Map<String, Long> words = new HashMap<>();
    private final UniqueValues unique;

    /** Whether every distinct value is counted. */
    private boolean complete = true;

    private long present;
    private int longest;
    private int wholeDigits;
    private int fractionDigits;
    private boolean numbers = true;
    private double leastNumber;
    private double mostNumber;
    private @Nullable String least;
    private @Nullable String most;

    /** A random sample of the numbers, deterministic for the same rows. */
    private double[] sample = new double[16];

    private final SplittableRandom lots = new SplittableRandom(1);
    private long sampled;

    ColumnProfiler(String name, ProfileBudget budget, ValueFormDetector detector) {
        this.name = name;
        this.budget = budget;
        this.detector = detector;
        this.unique = new UniqueValues(budget.hashes);
    }

    /** Adds a JSON value and its contents. A database's JSON column can also have scalars. */
    void addNested(String value) {
        try (JsonParser parser = JSON.createParser(value)) {
            JsonToken first = parser.nextToken();
            if (first.isStructStart()) {
                add(value, first == JsonToken.START_OBJECT ? Form.OBJECT : Form.ARRAY);
                inside(parser, 1);
            } else {
                value(parser, 0);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the connector returned invalid JSON", e);
        }
    }

    /** Profiles the contents of a string that may be JSON, in which personal data is sought. */
    private void addEmbedded(String value, Form form) {
        ProfileBudget own = budget.embedded;
        boolean string = value.startsWith("\"") && value.endsWith("\"");
        if (own == null || !(string || form == Form.OBJECT || form == Form.ARRAY)) {
            return;
        }
        if (embedded == null) {
            embedded = new ColumnProfiler(name, own, detector);
        }
        if (embedded.nested < EMBEDDED_MAX) {
            try (JsonParser parser = JSON.createParser("[" + value + "]")) {
                parser.nextToken();
                embedded.inside(parser, 0);
            } catch (JsonParseException _) {
                // Text in brackets need not be JSON. The members before the error remain counted.
            } catch (IOException _) {
                // The document exceeds a limit of the parser.
                embedded.incomplete = true;
            }
        }
    }

    /** Adds the members or elements of the parser's current container. */
    private void inside(JsonParser parser, int depth) throws IOException {
        boolean object = parser.currentToken() == JsonToken.START_OBJECT;
        nested++;
        while (!parser.nextToken().isStructEnd()) {
            String key = ColumnProfile.ELEMENT;
            if (object) {
                key = parser.currentName();
                parser.nextToken();
            }
            ColumnProfiler member = members.get(key);
            if (member == null
                    && members.size() < MEMBERS_MAX
                    && depth < DEPTH_MAX
                    && budget.members.take(1)) {
                member = new ColumnProfiler(key, budget, detector);
                members.put(key, member);
            }
            if (member == null) {
                incomplete = true;
                parser.skipChildren();
            } else {
                member.value(parser, depth);
            }
        }
    }

    private void value(JsonParser parser, int depth) throws IOException {
        switch (parser.currentToken()) {
            case VALUE_NULL -> {}
            case START_OBJECT, START_ARRAY -> {
                boolean object = parser.currentToken() == JsonToken.START_OBJECT;
                counted(object ? Form.OBJECT : Form.ARRAY)[0]++;
                present++;
                inside(parser, depth + 1);
            }
            case VALUE_STRING -> addText(parser.getText());
            default -> addNumber(parser.getText());
        }
    }

    /** Adds a value whose type the source does not know. */
    void add(String value) {
        Form form = detector.of(value);
        addEmbedded(value, form);
        add(value, form);
    }

    /** Adds a value that the source stores as a number. */
    void addNumber(String value) {
        add(value, detector.ofNumber(value));
    }

    /** Adds a value that the source stores as text, and that is therefore no number or Boolean. */
    void addText(String value) {
        Form form = detector.of(value);
        addEmbedded(value, form);
        if (PLAIN.contains(form) || COMMAS.contains(form)) {
            add(value, Form.PADDED);
        } else {
            boolean typed = form == Form.TRUTH || form == Form.OBJECT || form == Form.ARRAY;
            add(value, typed ? Form.TEXT : form);
        }
    }

    /** Adds a Base64-encoded binary value to the profile. */
    void addBytes(String value) {
        add(value, Form.BYTES);
    }

    private void add(String value, Form form) {
        present++;
        longest = Math.max(longest, value.length());
        counted(form)[0]++;
        boolean number = PLAIN.contains(form);
        if (number || COMMAS.contains(form)) {
            digits(value.strip(), form);
        }
        String shown = shown(value);
        count(shown, form);
        unique.add(value);
        bounds(shown, number && value.length() <= SHOWN_CHARS_MAX);
    }

    /** Counts the digits. Those after an ambiguous separator count on both sides. */
    private void digits(String value, Form form) {
        int whole;
        int fraction;
        if (form == Form.SCIENTIFIC || form == Form.PRECISE) {
            BigDecimal number = new BigDecimal(value);
            whole = number.precision() - number.scale();
            fraction = number.scale();
        } else {
            boolean comma = form == Form.DECIMAL_COMMA || form == Form.COMMA_OR_GROUP;
            boolean either = form == Form.POINT_OR_GROUP || form == Form.COMMA_OR_GROUP;
            int point = value.indexOf(comma ? ',' : '.');
            int end = point < 0 || either ? value.length() : point;
            whole = 0;
            for (int i = 0; i < end; i++) {
                whole += Character.isDigit(value.charAt(i)) ? 1 : 0;
            }
            fraction = point < 0 ? 0 : value.length() - point - 1;
        }
        wholeDigits = Math.max(wholeDigits, whole);
        if (form != Form.COMMA_OR_GROUP) {
            fractionDigits = Math.max(fractionDigits, fraction);
        }
    }

    private void count(String shown, Form form) {
        long[] count = counted.get(shown);
        if (count != null) {
            count[0]++;
            return;
        }
        int bytes = ENTRY_BYTES + 2 * shown.length();
        complete = complete && counted.size() < COUNTED_MAX && budget.values.take(bytes);
        if (complete) {
            counted.put(shown, new long[] {1});
        } else if (form == Form.TEXT || form == Form.BLANK) {
            // A rare word among numbers may be a missing-value marker.
            if (words.containsKey(shown)
                    || (words.size() < MARKERS_MAX && shown.length() <= MARKERS_MAX)
                    || (words.size() < WORDS_MAX && budget.values.take(bytes))) {
                words.merge(shown, 1L, Long::sum);
            }
        }
    }

    private void bounds(String value, boolean number) {
        if (numbers && !number) {
            // From now on, compare values as strings.
            numbers = false;
            least = null;
            most = null;
        }
        double parsed = numbers ? Double.parseDouble(value) : 0;
        if (least == null || (numbers ? parsed < leastNumber : value.compareTo(least) < 0)) {
            least = value;
            leastNumber = parsed;
        }
        if (most == null || (numbers ? parsed > mostNumber : value.compareTo(most) > 0)) {
            most = value;
            mostNumber = parsed;
        }
        if (numbers && Double.isFinite(parsed)) {
            sample(parsed);
        }
    }

    /** Adds a number by reservoir sampling, so that every number is equally likely to be kept. */
    private void sample(double number) {
        if (sampled == sample.length
                && sampled < SAMPLED_MAX
                && budget.samples.take(Double.BYTES * sampled)) {
            sample = Arrays.copyOf(sample, Math.min(SAMPLED_MAX, 2 * sample.length));
        }
        long place = sampled < sample.length ? sampled : lots.nextLong(sampled + 1);
        sampled++;
        if (place < sample.length) {
            sample[(int) place] = number;
        }
    }

    private List<Double> quantiles() {
        if (!numbers || sampled == 0) {
            return List.of();
        }
        double[] sorted = Arrays.copyOf(sample, (int) Math.min(sampled, sample.length));
        Arrays.sort(sorted);
        return ColumnProfile.QUANTILES.stream()
                .map(it -> sorted[(sorted.length - 1) * it / 100])
                .toList();
    }

    /** Returns the counts by form. Other values of the column can resolve an ambiguous form. */
    private SortedMap<String, Long> forms() {
        SortedMap<String, Long> byForm = new TreeMap<>();
        for (Form form : Form.values()) {
            Form resolved =
                    switch (form) {
                        case POINT_OR_GROUP -> has(Form.DECIMAL) ? Form.DECIMAL : form;
                        case COMMA_OR_GROUP ->
                                has(Form.GROUPED)
                                        ? Form.GROUPED
                                        : has(Form.DECIMAL_COMMA) ? Form.DECIMAL_COMMA : form;
                        default -> form;
                    };
            if (has(form)) {
                byForm.merge(resolved.text(), counted(form)[0], Long::sum);
            }
        }
        return byForm;
    }

    private boolean has(Form form) {
        return forms.containsKey(form);
    }

    private long[] counted(Form form) {
        return forms.computeIfAbsent(form, _ -> new long[1]);
    }

    private List<ColumnProfile> members() {
        List<ColumnProfile> all = new ArrayList<>();
        members.values().forEach(it -> all.add(it.profile(nested)));
        if (incomplete || (nested > 0 && all.isEmpty())) {
            String marker = incomplete ? ColumnProfile.MORE : ColumnProfile.ELEMENT;
            all.add(new ColumnProfiler(marker, budget, detector).profile(nested));
        }
        return all;
    }

    /**
     * Returns the column's profile.
     *
     * @param rows the number of rows in the dataset
     */
    ColumnProfile profile(long rows) {
        long distinct = complete ? counted.size() : unique.unique() ? present : -1;
        return new ColumnProfile(
                name,
                rows,
                present,
                distinct,
                shown(least),
                shown(most),
                longest,
                wholeDigits,
                has(Form.COMMA_OR_GROUP) && !has(Form.GROUPED) && !has(Form.DECIMAL)
                        ? Math.max(3, fractionDigits)
                        : fractionDigits,
                forms(),
                frequent(),
                members(),
                quantiles(),
                embedded == null ? List.of() : embedded.members());
    }

    /**
     * Returns the most frequent values, reserving half of the entries for words if there are any.
     */
    private List<Frequent> frequent() {
        List<Frequent> all = new ArrayList<>();
        counted.forEach(
                (text, count) -> all.add(new Frequent(text, detector.of(text).text(), count[0])));
        words.forEach(
                (text, count) -> all.add(new Frequent(text, detector.of(text).text(), count)));
        Set<String> wordForms = Set.of(Form.TEXT.text(), Form.BLANK.text());
        all.sort(Comparator.comparingLong(Frequent::rows).reversed().thenComparing(Frequent::text));
        List<Frequent> most =
                new ArrayList<>(
                        all.subList(0, Math.min(all.size(), ColumnProfile.FREQUENT_MAX / 2)));
        all.stream()
                .filter(it -> wordForms.contains(it.form()) && !most.contains(it))
                .limit(ColumnProfile.FREQUENT_MAX / 2)
                .forEach(most::add);
        all.stream()
                .filter(it -> !most.contains(it))
                .limit(ColumnProfile.FREQUENT_MAX - most.size())
                .forEach(most::add);
        most.sort(
                Comparator.comparingLong(Frequent::rows).reversed().thenComparing(Frequent::text));
        return most;
    }

    private static String shown(@Nullable String value) {
        return value == null ? "" : value.substring(0, Math.min(value.length(), SHOWN_CHARS_MAX));
    }
}
