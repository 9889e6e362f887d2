package io.runink.authoring.scenario.parser;

import java.nio.charset.StandardCharsets;

/** The target of {@code distribution/fuzz}: any text must yield scenarios or diagnostics. */
public final class ScenarioFuzz {

    private ScenarioFuzz() {}

    /** Preloads what the first input needs, because that input is timed like any other. */
    public static void fuzzerInitialize() {
        fuzzerTestOneInput(
                "Scenario: s\n  @source(\"csv://a.csv\")\n".getBytes(StandardCharsets.UTF_8));
    }

    /** Tests one input; called by Jazzer. */
    public static void fuzzerTestOneInput(byte[] data) {
        ScenarioProperties.hold(new String(data, StandardCharsets.UTF_8));
    }
}
