package io.runink.synth.generator;

import io.runink.api.contract.DataType;
import io.runink.synth.constraint.Constraint;
import io.runink.synth.constraint.StandardFormat;
import io.runink.synth.file.FileFormat;
import io.runink.synth.regex.CharSet;
import io.runink.synth.regex.Dfa;
import io.runink.synth.regex.Regex;
import io.runink.synth.regex.RegexParser;
import io.runink.synth.value.LexicalSpace;
import io.runink.synth.value.NumberLine;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Chooses a generator for the values that satisfy all constraints of a column. */
public final class Generators {

    /** Maximum length of a string that is generated from patterns. */
    private static final int LENGTH_MAX = 2_000;

    private static final CharSet EVERY = CharSet.of(0, Character.MAX_CODE_POINT);

    private Generators() {}

    /**
     * Returns a generator of values that satisfy every constraint, or empty if no value does.
     *
     * @throws RegexParser.Unsupported if the combined patterns are too large
     */
    public static Optional<ValueGenerator> of(
            DataType type, List<Constraint> constraints, FileFormat format)
            throws RegexParser.Unsupported {
        List<String> enumerated = enumerated(type, constraints);
        if (!enumerated.isEmpty()) {
            List<String> kept =
                    enumerated.stream()
                            .filter(text -> LexicalSpace.contains(type, text))
                            .filter(text -> constraints.stream().allMatch(it -> it.holds(text)))
                            .filter(text -> format == FileFormat.JSON || !text.isEmpty())
                            .distinct()
                            .toList();
            return kept.isEmpty() ? Optional.empty() : Optional.of(new ListGenerator(kept));
        }
        if (NumberLine.isOrdered(type)) {
            return range(type, Constraint.ranges(constraints), step(constraints));
        }
        if (type.kind() == DataType.Kind.BYTES) {
            return Optional.of(new BytesGenerator());
        }
        return text(constraints, format);
    }

    private static Optional<ValueGenerator> text(List<Constraint> constraints, FileFormat format)
            throws RegexParser.Unsupported {
        List<Regex> expressions = new ArrayList<>();
        StandardFormat form = null;
        int min = 0;
        int max = Integer.MAX_VALUE;
        for (Constraint constraint : constraints) {
            switch (constraint) {
                case Constraint.Matching matching -> expressions.add(matching.expression());
                case Constraint.Formatted formatted -> {
                    form = formatted.form();
                    expressions.add(RegexParser.parse(form.template(), CharSet.EMPTY));
                }
                case Constraint.Length length -> {
                    min = Math.max(min, length.min());
                    max = Math.min(max, length.max());
                }
                default -> {}
            }
        }
        if (min > LENGTH_MAX) {
            throw new RegexParser.Unsupported("more than " + LENGTH_MAX + " characters");
        }
        if (min > max || (max == 0 && format == FileFormat.CSV)) {
            return Optional.empty();
        }
        if (expressions.isEmpty()) {
            return Optional.of(new TextGenerator(format == FileFormat.JSON, min, max));
        }
        if (min > 0 || max < LENGTH_MAX) {
            Regex any = new Regex.CharClass(EVERY);
            expressions.add(new Regex.Repetition(any, min, Math.min(max, LENGTH_MAX)));
        }
        Dfa dfa = Dfa.of(expressions, format == FileFormat.JSON);
        if (dfa.size() == 0) {
            return Optional.empty();
        }
        RegexGenerator generator = new RegexGenerator(dfa);
        return Optional.of(form == null ? generator : new FormatGenerator(form, generator));
    }

    private static List<String> enumerated(DataType type, List<Constraint> constraints) {
        for (Constraint constraint : constraints) {
            if (constraint instanceof Constraint.OneOf it) {
                return it.values();
            }
        }
        return type.kind() == DataType.Kind.BOOLEAN ? List.of("false", "true") : List.of();
    }

    /** Returns the number that values must be multiples of, or null. */
    public static @Nullable BigDecimal step(List<Constraint> constraints) {
        for (Constraint constraint : constraints) {
            if (constraint instanceof Constraint.MultipleOf multiple) {
                return multiple.step();
            }
        }
        return null;
    }

    /**
     * Returns a generator of values within every range, or empty if there are none.
     *
     * @param step the number that values must be multiples of, or null
     */
    public static Optional<ValueGenerator> range(
            DataType type, List<Constraint.Range> ranges, @Nullable BigDecimal step) {
        NumberLine coarse = NumberLine.of(type);
        BigDecimal low = null;
        BigDecimal high = null;
        for (Constraint.Range range : ranges) {
            if (range.upper()) {
                high = high == null ? range.bound() : high.min(range.bound());
            } else {
                low = low == null ? range.bound() : low.max(range.bound());
            }
        }
        BigDecimal width = coarse.usualMax().subtract(coarse.usualMin());
        // For a single bound outside the usual range, use an adjacent interval of the usual width.
        if (low == null) {
            low =
                    high == null || high.compareTo(coarse.usualMin()) > 0
                            ? coarse.usualMin()
                            : high.subtract(width);
        }
        if (high == null) {
            high = low.compareTo(coarse.usualMax()) < 0 ? coarse.usualMax() : low.add(width);
        }
        NumberLine numberLine = coarse.fitting(low, high);
        BigInteger first = numberLine.ceiling(low).max(numberLine.firstTick());
        BigInteger last = numberLine.floor(high).min(numberLine.lastTick());
        for (Constraint.Range range : ranges) {
            boolean excluded = !range.inclusive();
            if (excluded
                    && numberLine.value(first).compareTo(range.bound()) == 0
                    && !range.upper()) {
                first = first.add(BigInteger.ONE);
            }
            if (excluded && numberLine.value(last).compareTo(range.bound()) == 0 && range.upper()) {
                last = last.subtract(BigInteger.ONE);
            }
        }
        if (step != null && first.compareTo(last) <= 0) {
            return MultiplesGenerator.of(
                    numberLine, step, numberLine.value(first), numberLine.value(last));
        }
        return first.compareTo(last) > 0
                ? Optional.empty()
                : Optional.of(new RangeGenerator(numberLine, first, last));
    }
}
