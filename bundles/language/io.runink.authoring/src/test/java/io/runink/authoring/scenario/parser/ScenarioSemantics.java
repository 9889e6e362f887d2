package io.runink.authoring.scenario.parser;

import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Tag;
import java.util.List;

/** The meaning of scenarios, independent of source positions. */
public final class ScenarioSemantics {

    private ScenarioSemantics() {}

    public static List<String> of(List<Scenario> scenarios) {
        return scenarios.stream().map(ScenarioSemantics::of).toList();
    }

    private static String of(Scenario scenario) {
        return scenario.feature()
                + "|"
                + scenario.name()
                + "|"
                + scenario.tags().stream().map(ScenarioSemantics::of).toList()
                + "|"
                + scenario.sentences().stream().map(it -> it.keyword() + ":" + it.text()).toList();
    }

    private static String of(Tag tag) {
        return "@"
                + tag.name()
                + tag.arguments().stream().map(it -> it.key() + "=" + of(it.value())).toList();
    }

    private static String of(Tag.Value value) {
        return switch (value) {
            case Tag.Value.Nested nested -> of(nested.tag());
            case Tag.Value.Items items ->
                    items.values().stream().map(ScenarioSemantics::of).toList() + "";
            default -> value.toString();
        };
    }
}
