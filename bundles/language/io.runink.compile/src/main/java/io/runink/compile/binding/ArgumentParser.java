package io.runink.compile.binding;

import io.runink.api.contract.DataType;
import io.runink.api.plugin.StepDescriptor;
import io.runink.api.plugin.StepParameter;
import io.runink.api.scenario.Tag;
import io.runink.api.secret.SecretProvider;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.diagnostic.SourceText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the values of one parameter into the string form stored in the DAG. */
public final class ArgumentParser {

    private static final Pattern WHOLE = Pattern.compile("[0-9]{1,18}");
    private static final Pattern SPAN = Pattern.compile("([0-9]{1,9})[ ]?(ms|s|m|h|d)");

    private final StepDescriptor step;
    private final StepParameter parameter;
    private final Problems problems;

    public ArgumentParser(StepDescriptor step, StepParameter parameter, Problems problems) {
        this.step = step;
        this.parameter = parameter;
        this.problems = problems;
    }

    /**
     * Returns the values, or reports an error and returns an empty list if one has the wrong type.
     */
    List<SourceText> read(Tag.Argument argument) {
        List<Tag.Value> values = values(argument);
        List<SourceText> read = new ArrayList<>();
        int item = 0;
        for (Tag.Value value : values) {
            Optional<String> text = text(value);
            if (text.isEmpty()) {
                problems.add(
                        parameter.type() == StepParameter.Type.COLUMN_TYPE
                                ? CompileError.COLUMN_TYPE
                                : CompileError.STEP_VALUE,
                        argument.place(),
                        "'" + parameter.name() + "' of '" + step.name() + "' must be " + expected(),
                        "correct the value");
                return List.of();
            }
            read.add(new SourceText(text.get(), argument, item, 0));
            item += value instanceof Tag.Value.Text ? 1 : 0;
        }
        return List.copyOf(read);
    }

    /**
     * Returns the list elements if the parameter accepts a list, and otherwise the single value.
     */
    private List<Tag.Value> values(Tag.Argument argument) {
        boolean list =
                switch (parameter.type()) {
                    case TEXTS, COLUMNS -> true;
                    default -> false;
                };
        return list
                        && argument.value() instanceof Tag.Value.Items items
                        && !items.values().isEmpty()
                ? items.values()
                : List.of(argument.value());
    }

    private Optional<String> text(Tag.Value value) {
        return switch (parameter.type()) {
            case TEXT, TEXTS, EXPRESSION, CONDITION -> plain(value);
            case COLUMN, COLUMNS, AGGREGATE -> given(value);
            case NUMBER -> plain(value).filter(it -> WHOLE.matcher(it).matches());
            case FLAG ->
                    value instanceof Tag.Value.Flag
                            ? Optional.of("true")
                            : plain(value).filter(it -> it.equals("true") || it.equals("false"));
            case DURATION -> span(value);
            case SECRET -> plain(value).filter(SecretProvider::validName);
            case COLUMN_TYPE -> given(value).flatMap(ArgumentParser::type);
        };
    }

    private static Optional<String> given(Tag.Value value) {
        return value instanceof Tag.Value.Text text ? Optional.of(text.text()) : Optional.empty();
    }

    private static Optional<String> plain(Tag.Value value) {
        return switch (value) {
            case Tag.Value.Text text -> Optional.of(text.text());
            case Tag.Value.Numeral number -> Optional.of(number.digits());
            case Tag.Value.Bool bool -> Optional.of(Boolean.toString(bool.value()));
            default -> Optional.empty();
        };
    }

    /** Converts a duration to milliseconds. */
    public static Optional<String> span(Tag.Value value) {
        if (value instanceof Tag.Value.Span span) {
            return Optional.of(Long.toString(span.duration().toMillis()));
        }
        Matcher matcher = SPAN.matcher(given(value).orElse(""));
        if (!matcher.matches()) {
            return Optional.empty();
        }
        long count = Long.parseLong(matcher.group(1));
        Duration duration =
                switch (matcher.group(2)) {
                    case "ms" -> Duration.ofMillis(count);
                    case "s" -> Duration.ofSeconds(count);
                    case "m" -> Duration.ofMinutes(count);
                    case "h" -> Duration.ofHours(count);
                    default -> Duration.ofDays(count);
                };
        return Optional.of(Long.toString(duration.toMillis()));
    }

    private static Optional<String> type(String text) {
        try {
            DataType type = DataType.parse(text);
            return type.nested() ? Optional.empty() : Optional.of(type.toString());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private String expected() {
        return switch (parameter.type()) {
            case TEXT -> "a string";
            case TEXTS -> "a string or a list of strings";
            case NUMBER -> "a non-negative integer";
            case FLAG -> "true or false";
            case DURATION -> "a duration such as 5m";
            case COLUMN -> "a column name in double quotes";
            case COLUMNS -> "a column name in double quotes, or a list of them";
            case EXPRESSION -> "an expression in double quotes";
            case CONDITION -> "a condition in double quotes";
            case COLUMN_TYPE ->
                    "a type: string, boolean, int8 to int64, float32, float64, decimal(18,4),"
                            + " date, time, timestamp or bytes";
            case SECRET -> "a secret name in double quotes (a-z, 0-9, '.', '_' and -)";
            case AGGREGATE -> "an aggregate in double quotes, such as \"sum(amount)\"";
        };
    }
}
