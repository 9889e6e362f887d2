package io.runink.authoring.scenario.parser;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.scenario.Scenario;
import io.runink.authoring.scenario.style.ScenarioFormatter;
import io.runink.authoring.text.UnsafeCharacters;
import java.util.List;
import java.util.Objects;

/** Properties that must hold for any input text. */
final class ScenarioProperties {

    private ScenarioProperties() {}

    /** Returns whether the text is a scenario file; fails if it violates a property. */
    static boolean hold(String text) {
        ScenarioParser.Parsed parsed = ScenarioParser.parseSyntax("s.dsl", text);
        switch (parsed.outcome()) {
            case Outcome.Refused<List<Scenario>> refused -> {
                assertThat(refused.problems())
                        .hasSizeBetween(1, ScenarioDiagnostics.REPORTED_MAX + 1);
                long lines = text.lines().count();
                refused.problems().forEach(it -> problem(it, lines));
            }
            case Outcome.Done<List<Scenario>> done -> {
                assertThat(done.value()).isNotEmpty();
                layout(text, parsed, ScenarioSemantics.of(done.value()));
            }
        }
        return parsed.outcome() instanceof Outcome.Done;
    }

    private static void problem(Problem problem, long lines) {
        Location place = Objects.requireNonNull(problem.place(), problem.code());
        assertThat((long) place.line()).isBetween(0L, lines + 1);
        String text = problem.text();
        assertThat(text.length()).as(problem.code()).isLessThan(1_500);
        assertThat(
                        text.codePoints()
                                .filter(it -> it != '\n')
                                .filter(it ->
                                        UnsafeCharacters.invisible(it)
                                                || Character.isISOControl(it))
                                .toArray())
                .isEmpty();
    }

    private static void layout(String text, ScenarioParser.Parsed parsed, List<String> meaning) {
        String laid = ScenarioFormatter.of(text, parsed.elements());
        ScenarioParser.Parsed again = ScenarioParser.parseSyntax("s.dsl", laid);
        assertThat(ScenarioSemantics.of(again.outcome().orThrow())).isEqualTo(meaning);
        assertThat(ScenarioFormatter.of(laid, again.elements())).isEqualTo(laid);
    }
}
