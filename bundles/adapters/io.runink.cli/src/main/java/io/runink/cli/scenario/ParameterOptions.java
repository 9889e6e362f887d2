package io.runink.cli.scenario;

import io.runink.api.parameter.Parameters;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import picocli.CommandLine.Option;

/** The option that sets the parameters of a pipeline. */
public final class ParameterOptions {

    @Option(
            names = "--set",
            paramLabel = "NAME=VALUE",
            description = "Set a parameter that the scenario declares. Repeatable.")
    List<String> assignments = new ArrayList<>();

    public SortedMap<String, String> values() {
        return Parameters.parse(assignments);
    }
}
