package io.runink.cli.explain;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.scenario.ParameterOptions;
import io.runink.cli.scenario.PipelineOptions;
import io.runink.service.cluster.EngineService;
import io.runink.service.registry.DagDescription;
import io.runink.service.registry.DagRegistry;
import io.runink.servicekit.file.AtomicFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows what a run of a DAG would do. */
@Command(
        name = "explain",
        description = {
            "Show a DAG's steps, edges, rules and requirements, and how it is divided into slices.",
            "",
            "With --scenario instead of --dag, also shows the step that each sentence matches."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  runi explain --dag dags/orders.jar",
            "  runi explain --scenario features/orders.dsl --contract contracts/Orders.java",
            "  runi explain --scenario features/orders.dsl --svg orders.svg"
        })
public final class ExplainCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();

    @Mixin PipelineOptions pipeline = new PipelineOptions();

    @Mixin ParameterOptions parameters = new ParameterOptions();

    @Option(
            names = "--svg",
            paramLabel = "FILE",
            description = "Also write a diagram of the DAG to this SVG file.")
    @Nullable String svg;

    @Option(names = "--picture", description = "With --json: include the diagram in the output.")
    boolean picture;

    @Option(
            names = "--on",
            paramLabel = "ENGINE",
            description =
                    "Show which steps would run on this engine, and why the others run locally.")
    String engine = "";

    private final Session session;

    public ExplainCommand(Session session) {
        this.session = session;
    }

    /** Adds the members that only the command has. */
    record Explanation(
            @JsonUnwrapped DagDescription description,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String svg,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String picture) {}

    @Override
    public Integer call() {
        DagRegistry.DagQuery query =
                new DagRegistry.DagQuery(
                        pipeline.source(session),
                        engine,
                        picture || svg != null,
                        parameters.values());
        DagDescription found = session.need(DagRegistry.class).describe(session.caller(), query);
        String written = null;
        if (svg != null) {
            Path target = session.folders().file(svg);
            AtomicFile.write(target, svg, Objects.requireNonNull(found.picture()));
            written = target.toString();
        }
        return session.answer(
                new Explanation(found, written, picture ? found.picture() : null),
                () -> print(found));
    }

    private void print(DagDescription found) {
        Console console = session.console();
        new ExplainScreen(console, found.graph(), found.plan(), found.rulesOfOneRun())
                .print(found.dag(), found.bindings());
        new ProofScreen(console).print(found.proofs());
        if (engine.isEmpty()) {
            EngineService.Workload workload =
                    new EngineService.Workload(found.graph(), found.dag(), Map.of(), null);
            session.need(EngineService.class)
                    .suggest(session.caller(), workload)
                    .text()
                    .lines()
                    .forEach(console::line);
        }
        if (svg != null) {
            console.line("");
            console.line("  diagram written to " + svg);
        }
    }
}
