package io.runink.cli.engine;

import io.runink.cli.command.HelpOption;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Table;
import io.runink.service.cluster.EngineService;
import io.runink.service.cluster.EngineService.EngineDetail;
import io.runink.service.cluster.EngineService.EngineList;
import io.runink.service.cluster.EngineService.EngineName;
import io.runink.service.cluster.EngineService.PutEngine;
import io.runink.service.cluster.EngineService.RemovedEngine;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages the distributed engines of a node or cluster. */
@Command(
        name = "engine",
        addMethodSubcommands = false,
        description = "Manage distributed engines, such as Spark clusters.",
        synopsisSubcommandLabel = "(add | list | show | remove)",
        footerHeading = "%nExample:%n",
        footer = "  runi engine list")
public final class EngineCommand {

    @Mixin HelpOption help = new HelpOption();

    private final Session session;

    public EngineCommand(Session session) {
        this.session = session;
    }

    private EngineService service() {
        return session.need(EngineService.class);
    }

    @Command(
            name = "add",
            description = {
                "Add an engine on all nodes, or update an existing one.",
                "",
                "A herd must grant the engine: [grants] engines = [\"big\"]. Then run its"
                        + " scenarios there with 'runi run --on big'."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi engine add big spark://master:7077 --staging /mnt/shared/runink \\",
                "    --spark-home /opt/spark",
                "  runi engine add here local:4 --staging /tmp/runink"
            })
    int add(
            @Mixin StandardOptions standard,
            @Parameters(index = "0", paramLabel = "NAME", description = "Engine name.") String name,
            @Parameters(
                            index = "1",
                            paramLabel = "ADDRESS",
                            description =
                                    "spark://HOST:PORT, yarn:client, k8s://URL, or local:4 for"
                                            + " four threads on this machine.")
                    String uri,
            @Option(
                            names = "--staging",
                            paramLabel = "DIR",
                            required = true,
                            description =
                                    "A bucket, as s3://{CONNECTION}/PATH, or a directory that"
                                            + " has the same path on this node and on all"
                                            + " machines of the engine.")
                    String staging,
            @Option(
                            names = "--spark-home",
                            paramLabel = "DIR",
                            description =
                                    "Directory on this node that contains the cluster's version"
                                            + " of Spark (default: the previous value, otherwise"
                                            + " $SPARK_HOME).")
                    @Nullable String home,
            @Option(
                            names = "--parts",
                            paramLabel = "N",
                            defaultValue = "0",
                            description =
                                    "Number of parts to split sources into (default: based on"
                                            + " their size).")
                    int parts,
            @Option(
                            names = "--node",
                            paramLabel = "NAME",
                            description = "Override the cluster's definition on one node only.")
                    @Nullable String node) {
        Path software = home == null ? null : session.folders().file(home);
        String sparkHome = session.environment().getOrDefault("SPARK_HOME", "");
        PutEngine request = new PutEngine(name, uri, staging, software, sparkHome, parts, node);
        EngineDetail engine = service().put(session.caller(), request);
        return answer(engine, List.of(engine));
    }

    @Command(
            name = "list",
            description = "List the engines registered on this node.",
            footer = "  runi engine list")
    int list(@Mixin StandardOptions standard) {
        EngineList list = service().list(session.caller());
        return answer(list, list.engines());
    }

    @Command(
            name = "show",
            description = "Show an engine and the herds that may use it.",
            footer = "  runi engine show big")
    int show(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "NAME", description = "Engine name.") String name,
            @Option(
                            names = "--node",
                            paramLabel = "NAME",
                            description = "Show the definition of another node.")
                    @Nullable String node) {
        EngineDetail engine = service().show(session.caller(), new EngineName(name, node));
        return answer(engine, List.of(engine));
    }

    @Command(
            name = "remove",
            description = "Remove an engine. Runs in progress on it continue.",
            footer = "  runi engine remove big")
    int remove(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "NAME", description = "Engine name.") String name,
            @Option(
                            names = "--node",
                            paramLabel = "NAME",
                            description = "Remove only the override of this node.")
                    @Nullable String node) {
        RemovedEngine removed = service().remove(session.caller(), new EngineName(name, node));
        String text =
                node == null
                        ? "Removed engine '" + name + "'."
                        : "Node '" + node + "' does not override engine '" + name + "'.";
        return session.answer(removed, text);
    }

    private int answer(Record response, List<EngineDetail> engines) {
        return session.answer(response, () -> print(engines));
    }

    private void print(List<EngineDetail> engines) {
        if (engines.isEmpty()) {
            session.console().line("No engines are registered on this node.");
            return;
        }
        Table table = new Table("NAME", "ADDRESS", "STAGING", "SOFTWARE", " PARTS", "HERDS");
        for (EngineDetail it : engines) {
            table.row(
                    it.name(),
                    it.address(),
                    it.staging(),
                    it.software().isEmpty() ? "-" : it.software(),
                    it.parts() == 0 ? "by size" : "" + it.parts(),
                    it.herds().isEmpty() ? "not granted" : String.join(", ", it.herds()));
        }
        table.print(session.console().out(), "");
        for (EngineDetail it : engines) {
            for (String node : it.overrides()) {
                session.console().line("Node '" + node + "' overrides engine '" + it.name() + "'.");
            }
        }
    }
}
