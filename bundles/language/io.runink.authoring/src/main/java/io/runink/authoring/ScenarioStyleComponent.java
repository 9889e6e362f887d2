package io.runink.authoring;

import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.ScenarioStyle;
import io.runink.authoring.scenario.parser.ScenarioParser;
import io.runink.authoring.scenario.parser.SyntaxElement;
import io.runink.authoring.scenario.style.DeprecatedSpelling;
import io.runink.authoring.scenario.style.LanguageReference;
import io.runink.authoring.scenario.style.LineWhitespace;
import io.runink.authoring.scenario.style.ScenarioFormatter;
import io.runink.authoring.scenario.style.ScenarioLint;
import java.util.List;
import java.util.function.BiFunction;
import org.osgi.service.component.annotations.Component;

/** Provides the scenario formatter, linter and language reference as a service. */
@Component(service = ScenarioStyle.class)
public final class ScenarioStyleComponent implements ScenarioStyle {

    @Override
    public Outcome<String> format(String file, String text) {
        return read(file, text, (_, elements) -> ScenarioFormatter.of(text, elements));
    }

    @Override
    public Outcome<List<Problem>> lint(String file, String text, Surroundings surroundings) {
        return read(
                file,
                text,
                (scenarios, elements) ->
                        ScenarioLint.of(file, text, scenarios, elements, surroundings));
    }

    @Override
    public Outcome<String> fix(String file, String text) {
        return read(
                file,
                text,
                (_, elements) ->
                        LineWhitespace.cleaned(DeprecatedSpelling.corrected(text, elements)));
    }

    @Override
    public String reference() {
        return LanguageReference.text();
    }

    private static <T> Outcome<T> read(
            String file, String text, BiFunction<List<Scenario>, List<SyntaxElement>, T> answer) {
        ScenarioParser.Parsed parsed = ScenarioParser.parseSyntax(file, text);
        return switch (parsed.outcome()) {
            case Outcome.Done<List<Scenario>> done ->
                    Outcome.done(answer.apply(done.value(), parsed.elements()));
            case Outcome.Refused<List<Scenario>> refused -> Outcome.refused(refused.problems());
        };
    }
}
