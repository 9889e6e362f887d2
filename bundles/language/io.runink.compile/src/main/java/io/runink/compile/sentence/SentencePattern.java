package io.runink.compile.sentence;

import io.cucumber.cucumberexpressions.Argument;
import io.cucumber.cucumberexpressions.CucumberExpressionException;
import io.cucumber.cucumberexpressions.Expression;
import io.cucumber.cucumberexpressions.ExpressionFactory;
import io.cucumber.cucumberexpressions.ParameterTypeRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A Cucumber expression for matching sentences. It compiles to a backtracking regular expression,
 * so expressions and sentences that could take exponential time are rejected.
 */
final class SentencePattern {

    /** Maximum length of an expression, and of a sentence that can match one. */
    static final int LENGTH_MAX = 300;

    private static final int PARAMETERS_MAX = 8;

    /** Maximum number of optional parts. Each can double the number of ways to match. */
    private static final int OPTIONALS_MAX = 8;

    private static final Pattern PARAMETER = Pattern.compile("(?<!\\\\)\\{([^}]*)}");

    private static final Pattern OPTIONAL = Pattern.compile("(?<!\\\\)\\(");

    private static final List<String> TYPES = List.of("string", "word", "int", "float");

    /** Matches unrealistically long numbers, on which {@code {float}} backtracks. */
    private static final Pattern DIGITS = Pattern.compile("[0-9]{40}");

    private static final ExpressionFactory FACTORY =
            new ExpressionFactory(new ParameterTypeRegistry(Locale.ENGLISH));

    /**
     * A parameter value in a sentence.
     *
     * @param text the value
     * @param start the offset in the sentence, in UTF-16 units
     */
    record Part(String text, int start) {}

    private final String text;
    private final Expression expression;

    private SentencePattern(String text, Expression expression) {
        this.text = text;
        this.expression = expression;
    }

    /**
     * Parses an expression.
     *
     * @throws IllegalArgumentException if it is invalid or not allowed, with the reason as message
     */
    static SentencePattern of(String text) {
        List<String> parameters = new ArrayList<>();
        PARAMETER.matcher(text).results().forEach(it -> parameters.add(it.group(1)));
        String fault = "";
        if (text.isBlank() || text.length() > LENGTH_MAX) {
            fault = "it is empty or longer than " + LENGTH_MAX + " characters";
        } else if (text.startsWith("^") || text.startsWith("/")) {
            fault = "it is a regular expression";
        } else if (!TYPES.containsAll(parameters)) {
            fault = "a parameter type is not one of " + String.join(", ", TYPES);
        } else if (parameters.size() > PARAMETERS_MAX
                || OPTIONAL.matcher(text).results().count() > OPTIONALS_MAX
                || text.contains("}{")) {
            fault =
                    "it has more than "
                            + PARAMETERS_MAX
                            + " parameters or "
                            + OPTIONALS_MAX
                            + " optional parts, or two adjacent parameters";
        }
        if (!fault.isEmpty()) {
            throw new IllegalArgumentException(fault);
        }
        try {
            return new SentencePattern(text, FACTORY.createExpression(text));
        } catch (CucumberExpressionException e) {
            String message = String.valueOf(e.getMessage()).strip().replaceAll("\\s+", " ");
            throw new IllegalArgumentException(message, e);
        }
    }

    /** Returns the parameter values, or empty if the sentence does not match. */
    Optional<List<Part>> match(String sentence) {
        if (sentence.length() > LENGTH_MAX || DIGITS.matcher(sentence).find()) {
            return Optional.empty();
        }
        List<Argument<?>> arguments = expression.match(sentence).orElse(null);
        if (arguments == null) {
            return Optional.empty();
        }
        List<Part> parts = new ArrayList<>();
        for (Argument<?> argument : arguments) {
            boolean quoted = argument.getParameterType().getName().equals("string");
            parts.add(
                    quoted
                            ? new Part(
                                    String.valueOf(argument.getValue()),
                                    argument.getGroup().getStart() + 1)
                            : new Part(
                                    Objects.requireNonNullElse(argument.getGroup().getValue(), ""),
                                    argument.getGroup().getStart()));
        }
        return Optional.of(parts);
    }

    @Override
    public String toString() {
        return text;
    }
}
