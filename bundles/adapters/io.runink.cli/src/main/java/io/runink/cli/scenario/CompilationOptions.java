package io.runink.cli.scenario;

import io.runink.cli.command.Folders;
import io.runink.cli.command.Session;
import io.runink.service.registry.CompilationRequest;
import io.runink.service.registry.DagRegistry;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that specify what to compile. */
public final class CompilationOptions {

    @Option(
            names = "--scenario",
            paramLabel = "FILE",
            required = true,
            description = "Scenario file.")
    String scenario = "";

    @Option(
            names = "--contract",
            paramLabel = "FILE",
            arity = "1..*",
            description = "Contract files, in addition to those in the scenario's @contract tags.")
    List<String> contracts = new ArrayList<>();

    @Option(
            names = "--name",
            paramLabel = "SCENARIO",
            description = "Scenario name, if the file contains several.")
    String name = "";

    @Option(
            names = "--herd",
            paramLabel = "NAME",
            description = "Use this herd instead of the one in the scenario.")
    String herd = "";

    @Option(
            names = "--strict-text",
            description =
                    "Reject sentences that match no step, instead of treating them as"
                            + " documentation.")
    boolean strictText;

    public CompilationRequest request(Session session) {
        Folders folders = session.folders();
        return new CompilationRequest(
                folders.input(scenario),
                contracts.stream().map(folders::input).toList(),
                name,
                herd,
                strictText);
    }

    DagRegistry.CompiledScenario compile(Session session) {
        return session.need(DagRegistry.class).compile(session.caller(), request(session));
    }
}
