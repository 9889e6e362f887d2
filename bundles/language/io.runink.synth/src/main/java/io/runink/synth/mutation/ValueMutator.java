package io.runink.synth.mutation;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.synth.constraint.Constraint;
import io.runink.synth.file.FileFormat;
import io.runink.synth.generator.Generators;
import io.runink.synth.generator.MultiplesGenerator;
import io.runink.synth.generator.ValueGenerator;
import io.runink.synth.regex.RegexParser;
import io.runink.synth.value.LexicalSpace;
import io.runink.synth.value.NumberLine;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Generates values that violate one constraint of a column, often narrowly, and satisfy the rest.
 */
final class ValueMutator {

    /** Maximum lengths above this are not violated, because the strings would be too large. */
    private static final int LONGER_MAX = 10_000;

    /** Maximum attempts to find a value that violates only the chosen constraint. */
    private static final int TRIES = 256;

    private final Field field;
    private final List<Constraint> constraints;
    private final @Nullable ValueGenerator generator;

    /** For each constraint, a generator of values that satisfy all the others. */
    private final Map<Constraint, Optional<ValueGenerator>> others = new HashMap<>();

    /**
     * Creates a mutator for a column or nested field.
     *
     * @param constraints the field's constraints
     * @param generator the generator of valid values, or null
     */
    ValueMutator(Field field, List<Constraint> constraints, @Nullable ValueGenerator generator) {
        this.field = field;
        this.constraints = List.copyOf(constraints);
        this.generator = generator;
    }

    /** Returns a well-typed value that violates only this constraint, or null if none was found. */
    @Nullable String violating(Constraint broken, SplittableRandom random) {
        for (int i = 0; i < TRIES; i++) {
            String text = candidate(broken, random);
            if (text != null
                    && LexicalSpace.contains(field.type(), text)
                    && !field.missing().contains(text)
                    && !broken.holds(text)
                    && constraints.stream().allMatch(it -> it.equals(broken) || it.holds(text))) {
                return text;
            }
        }
        return null;
    }

    private @Nullable String candidate(Constraint broken, SplittableRandom random) {
        DataType type = field.type();
        return switch (broken) {
            case Constraint.Range range -> multiple(beyond(range, random), range, constraints);
            case Constraint.Between between -> {
                Constraint.Range side = random.nextBoolean() ? between.lower() : between.upper();
                yield multiple(beyond(side, random), side, constraints);
            }
            case Constraint.OneOf listed -> unlisted(type, constraints, listed, random);
            case Constraint.MultipleOf _ -> besides(type, constraints, random);
            case Constraint.Matching _ -> {
                ValueGenerator rest = others(broken);
                if (generator != null && random.nextInt(4) != 0) {
                    yield mutated(generator.draw(random), random);
                }
                yield rest == null ? null : rest.draw(random);
            }
            case Constraint.Length length -> resized(length, random);
            case Constraint.Formatted formatted -> {
                String text = generator == null ? null : generator.draw(random);
                yield text == null || !formatted.holds(text)
                        ? null
                        : formatted.form().broken(text, random);
            }
        };
    }

    /** Returns a generator that satisfies all constraints except the given one. */
    private @Nullable ValueGenerator others(Constraint broken) {
        return others.computeIfAbsent(
                        broken,
                        it -> {
                            List<Constraint> rest =
                                    constraints.stream()
                                            .filter(other -> !other.equals(it))
                                            .toList();
                            try {
                                return Generators.of(field.type(), rest, FileFormat.CSV);
                            } catch (RegexParser.Unsupported e) {
                                return Optional.empty();
                            }
                        })
                .orElse(null);
    }

    private @Nullable String resized(Constraint.Length length, SplittableRandom random) {
        ValueGenerator rest = others(length);
        if (rest == null || generator == null) {
            return null;
        }
        if (random.nextBoolean()) {
            List<String> edgeCases = rest.edgeCases();
            return edgeCases.get(random.nextInt(edgeCases.size()));
        }
        String text = generator.draw(random);
        int size = text.codePointCount(0, text.length());
        if (random.nextBoolean() && length.min() > 1) {
            int keep = random.nextInt(Math.min(size, length.min()));
            return text.substring(0, text.offsetByCodePoints(0, Math.max(1, keep)));
        }
        if (length.max() > LONGER_MAX) {
            return null;
        }
        return text + "x".repeat(length.max() - size + 1 + random.nextInt(3));
    }

    private static @Nullable String unlisted(
            DataType type,
            List<Constraint> constraints,
            Constraint.OneOf listed,
            SplittableRandom random) {
        if (type.kind() == DataType.Kind.BOOLEAN) {
            return Boolean.toString(random.nextBoolean());
        }
        if (NumberLine.isOrdered(type)) {
            return Generators.range(
                            type, Constraint.ranges(constraints), Generators.step(constraints))
                    .map(it -> it.draw(random))
                    .orElse(null);
        }
        String near = listed.values().get(random.nextInt(listed.values().size()));
        return mutated(near, random);
    }

    private static @Nullable String besides(
            DataType type, List<Constraint> constraints, SplittableRandom random) {
        return Generators.range(type, Constraint.ranges(constraints), null)
                .map(it -> it.draw(random))
                .orElse(null);
    }

    /** Rounds a value to the next multiple away from a bound, if values must be multiples. */
    private static @Nullable String multiple(
            @Nullable String text, Constraint.Range range, List<Constraint> constraints) {
        BigDecimal step = Generators.step(constraints);
        if (text == null || step == null) {
            return text;
        }
        NumberLine numberLine = range.numberLine();
        BigDecimal stride =
                numberLine.floating()
                        ? step
                        : MultiplesGenerator.writable(step, numberLine.scale());
        RoundingMode away = range.upper() ? RoundingMode.CEILING : RoundingMode.FLOOR;
        BigDecimal value = numberLine.number(text).divide(stride, 0, away).multiply(stride);
        return (numberLine.floating() ? value : value.setScale(numberLine.scale())).toPlainString();
    }

    /** Returns a value that violates a bound, at a minimal, small or large distance. */
    static @Nullable String beyond(Constraint.Range range, SplittableRandom random) {
        BigDecimal bound = range.bound();
        NumberLine numberLine =
                range.numberLine()
                        .fitting(bound.subtract(BigDecimal.ONE), bound.add(BigDecimal.ONE));
        BigInteger nearest = range.upper() ? numberLine.ceiling(bound) : numberLine.floor(bound);
        if (range.inclusive() && numberLine.value(nearest).compareTo(bound) == 0) {
            nearest = nearest.add(range.upper() ? BigInteger.ONE : BigInteger.ONE.negate());
        }
        BigInteger room =
                range.upper()
                        ? numberLine.lastTick().subtract(nearest)
                        : nearest.subtract(numberLine.firstTick());
        if (room.signum() < 0) {
            return null;
        }
        BigInteger away =
                switch (random.nextInt(4)) {
                    case 0, 1 -> BigInteger.ZERO;
                    case 2 -> BigInteger.valueOf(1 + random.nextInt(100));
                    default ->
                            new BigInteger(
                                    random.nextInt(room.bitLength() + 1), Random.from(random));
                };
        BigInteger bounded = away.min(room);
        return numberLine.text(range.upper() ? nearest.add(bounded) : nearest.subtract(bounded));
    }

    /** Returns the string with one small error. */
    static @Nullable String mutated(String text, SplittableRandom random) {
        if (text.isEmpty()) {
            return "?";
        }
        int at = text.offsetByCodePoints(0, random.nextInt(text.codePointCount(0, text.length())));
        int after = text.offsetByCodePoints(at, 1);
        String before = text.substring(0, at);
        String behind = text.substring(after);
        String mutated =
                switch (random.nextInt(6)) {
                    case 0 -> before + behind;
                    case 1 -> before + "?" + behind;
                    case 2 -> text + text.substring(at, after);
                    case 3 -> text.toLowerCase(Locale.ROOT);
                    case 4 -> text.toUpperCase(Locale.ROOT);
                    default -> text + "~";
                };
        return mutated.isBlank() ? null : mutated;
    }
}
