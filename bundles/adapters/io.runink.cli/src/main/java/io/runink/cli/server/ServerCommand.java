package io.runink.cli.server;

import io.runink.cli.command.HelpOption;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.service.cluster.ClusterAdmin;
import io.runink.service.cluster.ClusterAdmin.CreatedCluster;
import io.runink.service.cluster.ClusterAdmin.FirstNode;
import io.runink.service.cluster.ClusterAdmin.JoinedNode;
import io.runink.service.cluster.ClusterAdmin.JoiningNode;
import io.runink.service.herd.HerdService;
import io.runink.service.herd.HerdService.HerdFile;
import io.runink.service.herd.HerdService.PutHerdFile;
import io.runink.service.registry.DagRegistry;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The cluster and upload subcommands of {@code runi server}; the launcher handles the others. */
@Command(
        name = "server",
        addMethodSubcommands = false,
        description = {
            "Run a server for this home, standalone or in a cluster.",
            "",
            "For the commands that manage a standalone server, see 'runi server -h'."
        },
        synopsisSubcommandLabel =
                "(start | status | stop | restart | install | uninstall | init | join | put"
                        + " | record)",
        footerHeading = "%nExample:%n",
        footer = "  runi server init --listen 127.0.0.1:7411")
public final class ServerCommand {

    /** The default address of the first node. */
    private static final String LISTEN = "127.0.0.1:7411";

    @Mixin HelpOption help = new HelpOption();

    private final Session session;

    public ServerCommand(Session session) {
        this.session = session;
    }

    private static Map<String, String> labels(@Nullable Map<String, String> specified) {
        return specified == null ? Map.of() : specified;
    }

    @Command(
            name = "init",
            description = "Initialize and start this home as the first node of a cluster.",
            footer = "  runi server init --listen 127.0.0.1:7411")
    int init(
            @Mixin StandardOptions standard,
            @Option(
                            names = "--name",
                            paramLabel = "NODE",
                            defaultValue = "n1",
                            description = "Node name (default: ${DEFAULT-VALUE}).")
                    String name,
            @Option(
                            names = "--listen",
                            paramLabel = "HOST:PORT",
                            defaultValue = LISTEN,
                            description =
                                    "Address at which other nodes reach this node (default:"
                                            + " ${DEFAULT-VALUE}).")
                    String listen,
            @Option(
                            names = "--label",
                            paramLabel = "KEY=VALUE",
                            description =
                                    "Label that runs can require, such as zone=eu. Repeatable.")
                    Map<String, String> labels) {
        FirstNode request = new FirstNode(name, listen, labels(labels));
        CreatedCluster cluster = session.need(ClusterAdmin.class).create(session.caller(), request);
        Path invitation = cluster.invitation();
        Console console = session.console();
        return session.answer(
                cluster,
                () -> {
                    console.line(
                            "Node "
                                    + name
                                    + " is the first node of a cluster, listening on "
                                    + listen
                                    + ".");
                    console.line("");
                    console.line(
                            "To add a node, create a token here, and use it in an empty home:");
                    console.line("  runi nodes token --role voter --out token");
                    console.line("  runi server join token --name n2 --listen HOST:PORT");
                    console.line("");
                    console.line(
                            "For one day, anyone who can read " + invitation + " can also join.");
                });
    }

    @Command(
            name = "join",
            description = "Join this home to a cluster and start it. The home must be empty.",
            footer = "  runi server join token --name n2 --listen 127.0.0.1:7412")
    int join(
            @Mixin StandardOptions standard,
            @Parameters(
                            paramLabel = "INVITATION",
                            description = "File with a join token, or - for standard input.")
                    String invitation,
            @Option(
                            names = "--name",
                            paramLabel = "NODE",
                            required = true,
                            description =
                                    "Node name. It must never have been used by another node.")
                    String name,
            @Option(
                            names = "--listen",
                            paramLabel = "HOST:PORT",
                            required = true,
                            description = "Address at which other nodes reach this node.")
                    String listen,
            @Option(
                            names = "--role",
                            paramLabel = "ROLE",
                            defaultValue = "",
                            description = {
                                "'voter' (or 'keeper') votes in the Barn and executes runs;",
                                "'worker' only executes runs (default: the token's role)."
                            })
                    String role,
            @Option(
                            names = "--label",
                            paramLabel = "KEY=VALUE",
                            description =
                                    "Label that runs can require, such as zone=eu. Repeatable.")
                    Map<String, String> labels) {
        Path file = session.folders().file(invitation);
        byte[] token = invitation.equals("-") ? input() : null;
        JoiningNode request = new JoiningNode(file, name, listen, role, labels(labels), token);
        JoinedNode node = session.need(ClusterAdmin.class).join(session.caller(), request);
        Console console = session.console();
        return session.answer(
                node,
                () -> {
                    console.line(
                            "Node "
                                    + name
                                    + " is joining the cluster, listening on "
                                    + listen
                                    + ".");
                    console.line("Check its progress with 'runi barn status'.");
                });
    }

    private byte[] input() {
        try {
            return session.in().readAllBytes();
        } catch (IOException e) {
            throw AtomicFile.unreadable("standard input", e);
        }
    }

    @Command(
            name = "put",
            description = {
                "Upload a file to a herd's directory, 'herds/NAME' next to the home.",
                "",
                "Scenarios can read the file there. This command is for remote clients; select"
                        + " the server with --server."
            },
            footer = "  runi server put orders.csv --herd finance --name in/orders.csv")
    int put(
            @Mixin StandardOptions standard,
            @Option(
                            names = "--herd",
                            paramLabel = "H",
                            required = true,
                            description = "Herd that owns the directory.")
                    String herd,
            @Option(
                            names = "--name",
                            paramLabel = "NAME",
                            required = true,
                            description = "Path within the directory, such as in/orders.csv.")
                    String name,
            @Option(
                            names = "--digest",
                            paramLabel = "sha256:HEX",
                            defaultValue = "",
                            description = "Reject the file unless it has this digest.")
                    String digest,
            @Parameters(paramLabel = "FILE", description = "File to upload.") String file) {
        PutHerdFile request = new PutHerdFile(herd, name, digest, session.folders().input(file));
        HerdFile stored = session.need(HerdService.class).putFile(session.caller(), request);
        String text = "'" + stored.path() + "' has digest " + stored.digest() + ".";
        return session.answer(stored, text);
    }

    @Command(
            name = "record",
            description = {
                "Record a DAG that was compiled elsewhere, so that it can be referenced by digest.",
                "",
                "Its files must be in its herd's directory, 'herds/NAME'."
            },
            footer = "  runi server record dags/orders.jar")
    int record(
            @Mixin StandardOptions standard,
            @Option(
                            names = "--digest",
                            paramLabel = "sha256:HEX",
                            defaultValue = "",
                            description = "Reject the file unless it has this digest.")
                    String digest,
            @Parameters(paramLabel = "DAG.jar", description = "File written by 'runi compile'.")
                    String file) {
        DagRegistry.RecordedDag recorded =
                session.need(DagRegistry.class)
                        .upload(
                                session.caller(),
                                new DagRegistry.DagUpload(digest, session.folders().input(file)));
        return session.answer(recorded, recorded.dag());
    }
}
