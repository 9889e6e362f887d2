package io.runink.evolution.value;

import io.runink.api.contract.Rule;
import io.runink.evolution.language.Expression;
import io.runink.evolution.language.FiniteLanguage;
import io.runink.evolution.language.Language;
import io.runink.evolution.language.LengthLanguage;
import io.runink.evolution.language.NotBlank;
import io.runink.evolution.language.TrivialLanguages;
import java.util.List;

/**
 * A lower and an upper approximation of the strings that a rule accepts. They differ if the rule
 * cannot be modeled exactly, for example because of check digits.
 *
 * @param surely a subset of the accepted strings
 * @param maybe a superset of the accepted strings
 * @param doubt the reason for the gap; empty if the model is exact
 */
record TextRule(Language surely, Language maybe, String doubt) {

    private static TextRule exactly(Language texts) {
        return new TextRule(texts, texts, "");
    }

    static TextRule of(Rule rule) {
        return switch (rule.kind()) {
            case "type" -> exactly(TrivialLanguages.ALL);
            case "required" ->
                    exactly(
                            rule.parameters().containsKey("blank")
                                    ? TrivialLanguages.ALL
                                    : NotBlank.TEXTS);
            case "enum" ->
                    exactly(new FiniteLanguage(rule.parameters().getOrDefault("value", List.of())));
            case "length" ->
                    exactly(
                            new LengthLanguage(
                                    bound(rule, "min", 0), bound(rule, "max", Integer.MAX_VALUE)));
            case "pattern" -> pattern(rule.value("value"));
            case "format" -> StandardFormats.of(rule.value("value"));
            default ->
                    new TextRule(
                            TrivialLanguages.NONE,
                            TrivialLanguages.ALL,
                            "cannot determine which values check '" + rule.kind() + "' accepts");
        };
    }

    private static TextRule pattern(String pattern) {
        try {
            return exactly(Expression.of(pattern));
        } catch (IllegalArgumentException e) {
            return new TextRule(
                    TrivialLanguages.NONE,
                    TrivialLanguages.ALL,
                    "pattern " + pattern + " has " + e.getMessage() + ", which cannot be analyzed");
        }
    }

    private static int bound(Rule rule, String name, int otherwise) {
        List<String> values = rule.parameters().getOrDefault(name, List.of());
        return values.isEmpty() ? otherwise : Integer.parseInt(values.getFirst());
    }
}
