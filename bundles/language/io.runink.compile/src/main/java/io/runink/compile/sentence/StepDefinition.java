package io.runink.compile.sentence;

import io.runink.api.contract.StepFunction;
import io.runink.api.plugin.StepDescriptor;
import io.runink.api.plugin.StepParameter;
import io.runink.api.plugin.StepTrait;
import io.runink.compile.binding.StepArguments;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A sentence pattern and the step that it is bound to.
 *
 * @param masks whether the step masks columns
 * @param template the step's arguments, where {@code $1} is the pattern's first parameter
 * @param lists the arguments that are lists of names
 * @param provider a description of the declaring function or plugin
 */
record StepDefinition(
        SentencePattern pattern,
        String step,
        boolean masks,
        Map<String, String> template,
        List<String> lists,
        String provider) {

    private static final String ARROW = "=>";

    /** Parameter types that a sentence specifies as comma-separated lists. */
    private static final Set<StepParameter.Type> LISTS =
            Set.of(StepParameter.Type.COLUMNS, StepParameter.Type.TEXTS);

    /**
     * Creates the definition for a step function's sentence.
     *
     * @throws IllegalArgumentException if the sentence is invalid, with the reason as message
     */
    static StepDefinition of(StepFunction function) {
        return new StepDefinition(
                SentencePattern.of(function.sentence()),
                function.step(),
                false,
                Map.of(),
                List.of(),
                "the function " + function.javaClass() + "." + function.method());
    }

    /**
     * Creates the definition for a plugin sentence of the form {@code pattern => key=value, ...}.
     *
     * @throws IllegalArgumentException if the sentence is invalid, with the reason as message
     */
    static StepDefinition of(StepDescriptor step, String sentence) {
        int arrow = sentence.indexOf(ARROW);
        Map<String, String> template = new LinkedHashMap<>();
        String arguments = arrow < 0 ? "" : sentence.substring(arrow + ARROW.length());
        for (String pair : arguments.split(",", -1)) {
            int equals = pair.indexOf('=');
            if (equals > 0) {
                template.put(pair.substring(0, equals).strip(), pair.substring(equals + 1).strip());
            } else if (!pair.isBlank()) {
                throw new IllegalArgumentException(
                        "'" + pair + "' does not assign a value to an argument");
            }
        }
        return new StepDefinition(
                SentencePattern.of(pattern(sentence)),
                step.name(),
                step.has(StepTrait.MASKS),
                template,
                step.parameters().stream()
                        .filter(it -> LISTS.contains(it.type()))
                        .map(StepParameter::name)
                        .filter(it -> !it.equals(StepArguments.SET))
                        .toList(),
                "'" + step.name() + "' from plugin " + step.plugin());
    }

    /** Returns the pattern part of a plugin's sentence. */
    static String pattern(String sentence) {
        int arrow = sentence.indexOf(ARROW);
        return (arrow < 0 ? sentence : sentence.substring(0, arrow)).strip();
    }

    /** Returns whether a one-based pattern parameter is a list of names. */
    boolean listed(int parameter) {
        return lists.stream()
                .anyMatch(it -> template.getOrDefault(it, "").contains("$" + parameter));
    }
}
