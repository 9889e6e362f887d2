package io.runink.cli.scenario;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that redirect the datasets of a DAG. */
public final class DatasetOptions {

    @Option(
            names = "--input",
            paramLabel = "NAME=URI",
            description =
                    "Override the URI of a source. Relative paths are resolved against the"
                            + " current directory. Repeatable.")
    List<String> inputs = new ArrayList<>();

    @Option(
            names = "--output",
            paramLabel = "NAME=URI",
            description = "Override the URI of a sink or the dead-letter queue. Repeatable.")
    List<String> outputs = new ArrayList<>();

    public List<String> inputs() {
        return inputs;
    }

    public List<String> outputs() {
        return outputs;
    }
}
