package io.runink.synth.constraint;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.synth.error.SynthError;
import io.runink.synth.file.FileFormat;
import io.runink.synth.regex.CharSet;
import io.runink.synth.regex.Regex;
import io.runink.synth.regex.RegexParser;
import io.runink.synth.value.NumberLine;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** Converts contract rules to constraints, and collects the problems that it finds. */
public final class ConstraintReader {

    /** Characters that UTF-8 cannot encode. */
    private static final CharSet SURROGATES = CharSet.of(0xD800, 0xDFFF);

    /** Characters that would shift line numbers in a CSV file, or be lost in it. */
    private static final CharSet CONTROLS = CharSet.of(0, 0x1F).plus(CharSet.of(0x7F, 0x9F));

    /** Longer than most strings in a standard format. */
    private static final int FORMAT_LENGTH = 36;

    private static final String KNOWN =
            "type, required, range, multiple-of, enum, pattern, length, format, cel, unique,"
                    + " references, row-count, aggregate, fresh";

    private final FileFormat format;
    private final Map<String, Location> locations;
    private final List<Problem> problems;

    public ConstraintReader(
            FileFormat format, Map<String, Location> locations, List<Problem> problems) {
        this.format = format;
        this.locations = locations;
        this.problems = problems;
    }

    /**
     * Returns a rule's constraint on a column or nested field, or empty for rules on presence,
     * type, rows and keys.
     *
     * @param field the field that the rule's path refers to
     * @param strict whether an unknown kind of rule is a problem, as it is for enforced rules
     */
    public Optional<Constraint> read(Contract contract, Field field, Rule rule, boolean strict) {
        return switch (rule.kind()) {
            case "type", "required", "unique", "references", "cel" -> Optional.empty();
            case "row-count", "aggregate", "fresh" -> Optional.empty();
            case "range" -> range(contract, field, rule);
            case "enum" -> Optional.of(new Constraint.OneOf(rule, values(rule)));
            case "pattern" -> pattern(contract, field, rule);
            case "length" -> length(contract, field, rule);
            case "format" -> format(contract, field, rule);
            case "multiple-of" -> multiple(contract, field, rule);
            default -> {
                unknownKind(contract, rule, strict);
                yield Optional.empty();
            }
        };
    }

    /** Returns the constraints on a column or nested field. */
    public List<Constraint> ofField(Contract contract, Field field, boolean strict) {
        List<Constraint> constraints = new ArrayList<>();
        for (Rule rule : contract.rules()) {
            if (rule.columns().equals(List.of(field.name()))) {
                read(contract, field, rule, strict).ifPresent(constraints::add);
            }
        }
        return constraints;
    }

    /** Returns the mutable list that collects problems. */
    public List<Problem> problems() {
        return problems;
    }

    void unknownKind(Contract contract, Rule rule, boolean strict) {
        if (strict) {
            problems.add(
                    SynthError.KIND_UNKNOWN.at(
                            location(contract, rule.id()),
                            "synth does not support rule '"
                                    + rule.id()
                                    + "' of kind '"
                                    + rule.kind()
                                    + "', expected one of "
                                    + KNOWN,
                            "write the golden files for this contract manually, or remove the"
                                    + " rule from the contract that synth reads"));
        }
    }

    private Optional<Constraint> range(Contract contract, Field field, Rule rule) {
        if (!NumberLine.isOrdered(field.type())) {
            badParameter(
                    contract,
                    rule,
                    "rule '" + rule.id() + "' sets a limit on type " + field.type(),
                    "a number, date or time");
            return Optional.empty();
        }
        return switch (rule.name()) {
            case "at-least" -> bound(contract, field, rule, "value", false, true).map(it -> it);
            case "greater-than" ->
                    bound(contract, field, rule, "value", false, false).map(it -> it);
            case "at-most" -> bound(contract, field, rule, "value", true, true).map(it -> it);
            case "less-than" -> bound(contract, field, rule, "value", true, false).map(it -> it);
            case "between" -> {
                Optional<Constraint.Range> upper = bound(contract, field, rule, "to", true, true);
                yield bound(contract, field, rule, "from", false, true)
                        .flatMap(low -> upper.map(high -> new Constraint.Between(rule, low, high)));
            }
            default -> {
                badParameter(
                        contract,
                        rule,
                        "rule '" + rule.id() + "' uses the comparison '" + rule.name() + "'",
                        "greater-than, at-least, less-than, at-most or between");
                yield Optional.empty();
            }
        };
    }

    private Optional<Constraint.Range> bound(
            Contract contract,
            Field field,
            Rule rule,
            String badParameter,
            boolean upper,
            boolean inclusive) {
        String bound = value(rule, badParameter);
        try {
            NumberLine numberLine = NumberLine.of(field.type());
            return Optional.of(
                    new Constraint.Range(
                            rule, numberLine, numberLine.number(bound), upper, inclusive));
        } catch (IllegalArgumentException _) {
            badParameter(
                    contract,
                    rule,
                    "rule '" + rule.id() + "' has the limit '" + bound + "'",
                    "a " + field.type());
            return Optional.empty();
        }
    }

    private Optional<Constraint> length(Contract contract, Field field, Rule rule) {
        try {
            String min = value(rule, "min");
            String max = value(rule, "max");
            int least = min.isEmpty() ? 0 : Integer.parseInt(min);
            int most = max.isEmpty() ? Integer.MAX_VALUE : Integer.parseInt(max);
            if (field.type().kind() == DataType.Kind.STRING && least >= 0 && least <= most) {
                return Optional.of(new Constraint.Length(rule, least, most));
            }
        } catch (NumberFormatException _) {
            // Reported below.
        }
        badParameter(
                contract,
                rule,
                "rule '" + rule.id() + "' limits the length of type " + field.type(),
                "a string and two limits in ascending order");
        return Optional.empty();
    }

    private Optional<Constraint> format(Contract contract, Field field, Rule rule) {
        String name = value(rule, "value");
        if (field.type().kind() == DataType.Kind.STRING) {
            for (StandardFormat form : StandardFormat.values()) {
                if (form.name().equals(name)) {
                    return Optional.of(new Constraint.Formatted(rule, form));
                }
            }
        }
        badParameter(
                contract,
                rule,
                "rule '" + rule.id() + "' applies format '" + name + "' to type " + field.type(),
                "a string and one of "
                        + Arrays.toString(StandardFormat.values()).replaceAll("[\\[\\]]", ""));
        return Optional.empty();
    }

    private Optional<Constraint> multiple(Contract contract, Field field, Rule rule) {
        String step = value(rule, "value");
        try {
            BigDecimal number = new BigDecimal(step);
            boolean numbers =
                    switch (field.type().kind()) {
                        case INT8, INT16, INT32, INT64, FLOAT32, FLOAT64, DECIMAL -> true;
                        default -> false;
                    };
            if (numbers && number.signum() > 0 && Math.abs(number.scale()) <= 1000) {
                return Optional.of(
                        new Constraint.MultipleOf(rule, NumberLine.of(field.type()), number));
            }
        } catch (NumberFormatException _) {
            // Reported below.
        }
        badParameter(
                contract,
                rule,
                "rule '"
                        + rule.id()
                        + "' requires multiples of '"
                        + step
                        + "' for type "
                        + field.type(),
                "a number and a positive divisor");
        return Optional.empty();
    }

    private Optional<Constraint> pattern(Contract contract, Field field, Rule rule) {
        String text = value(rule, "value");
        if (field.type().kind() != DataType.Kind.STRING) {
            badParameter(
                    contract,
                    rule,
                    "rule '" + rule.id() + "' applies a pattern to type " + field.type(),
                    "a string");
            return Optional.empty();
        }
        try {
            Pattern judge = Pattern.compile(text);
            CharSet forbidden = format == FileFormat.CSV ? SURROGATES.plus(CONTROLS) : SURROGATES;
            Regex expression = RegexParser.parse(text, forbidden, more(contract, rule));
            return Optional.of(new Constraint.Matching(rule, expression, judge));
        } catch (PatternSyntaxException e) {
            badParameter(
                    contract,
                    rule,
                    "rule '" + rule.id() + "' has the pattern '" + text + "'",
                    "a regular expression (" + e.getDescription() + ")");
        } catch (RegexParser.Unsupported e) {
            unsupported(contract, rule, e);
        }
        return Optional.empty();
    }

    /**
     * Returns how far open-ended quantifiers repeat, which grows if a rule needs longer strings.
     */
    private static int more(Contract contract, Rule pattern) {
        int more = RegexParser.OPEN_MORE;
        for (Rule rule : contract.rules()) {
            if (!rule.columns().equals(pattern.columns())) {
                continue;
            }
            if (rule.kind().equals("format")) {
                more = Math.max(more, FORMAT_LENGTH);
            } else if (rule.kind().equals("length") && value(rule, "min").matches("[0-9]{1,4}")) {
                more = Math.max(more, Integer.parseInt(value(rule, "min")));
            }
        }
        return more;
    }

    public void unsupported(Contract contract, Rule rule, RegexParser.Unsupported construct) {
        problems.add(
                SynthError.PATTERN_UNSUPPORTED.at(
                        location(contract, rule.id()),
                        "the pattern of rule '"
                                + rule.id()
                                + "' has "
                                + construct.getMessage()
                                + ", expected literals, classes, groups, alternatives,"
                                + " quantifiers, and anchors at the ends",
                        "remove that construct from the pattern, or write the golden files"
                                + " manually"));
    }

    void badParameter(Contract contract, Rule rule, String found, String expected) {
        problems.add(
                SynthError.PARAMETER.at(
                        location(contract, rule.id()),
                        found + ", expected " + expected,
                        "change the rule in the contract"));
    }

    /** Returns the location at which a rule or column is declared. */
    public @Nullable Location location(Contract contract, String name) {
        return locations.get(contract.name() + "." + name);
    }

    private static List<String> values(Rule rule) {
        return rule.parameters().getOrDefault("value", List.of());
    }

    public static String value(Rule rule, String badParameter) {
        List<String> values = rule.parameters().getOrDefault(badParameter, List.of());
        return values.isEmpty() ? "" : values.getFirst();
    }
}
