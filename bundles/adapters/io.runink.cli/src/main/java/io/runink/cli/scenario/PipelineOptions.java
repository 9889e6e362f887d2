package io.runink.cli.scenario;

import io.runink.cli.command.Folders;
import io.runink.cli.command.Session;
import io.runink.service.registry.CompilationRequest;
import io.runink.service.registry.PipelineSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that specify a pipeline: a DAG, or a scenario to compile. */
public final class PipelineOptions {

    @Option(
            names = "--dag",
            paramLabel = "DAG.jar",
            description = "Compiled DAG, or the digest of a DAG that has run here.")
    @Nullable String dag;

    @Option(
            names = "--scenario",
            paramLabel = "FILE",
            description = "Compile and use this scenario instead of --dag.")
    @Nullable String scenario;

    @Option(
            names = "--contract",
            paramLabel = "FILE",
            arity = "1..*",
            description = "Contract files of the scenario.")
    List<String> contracts = new ArrayList<>();

    @Option(
            names = "--name",
            paramLabel = "SCENARIO",
            description = "With --scenario: scenario name, if the file contains several.")
    String name = "";

    @Option(
            names = "--herd",
            paramLabel = "NAME",
            description = "With --scenario: use this herd instead of the one in the scenario.")
    String herd = "";

    @Option(
            names = "--strict-text",
            description = "With --scenario: reject sentences that match no step.")
    boolean strictText;

    public String herd() {
        return herd;
    }

    /** Returns the pipeline that the options specify. The service validates it. */
    public PipelineSource source(Session session) {
        Folders folders = session.folders();
        CompilationRequest request =
                scenario == null
                        ? null
                        : new CompilationRequest(
                                folders.input(scenario),
                                contracts.stream().map(folders::input).toList(),
                                name,
                                herd,
                                strictText);
        return dag == null
                ? new PipelineSource("", null, request)
                : PipelineSource.of(folders.input(dag), request);
    }
}
