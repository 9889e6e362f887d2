package io.runink.cli.server;

import io.runink.api.barn.BarnCluster.IssuedToken;
import io.runink.api.barn.BarnCluster.Token;
import io.runink.api.error.ExitStatus;
import io.runink.cli.command.DurationConverter;
import io.runink.cli.command.HelpOption;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.console.NumberFormatter;
import io.runink.cli.console.Table;
import io.runink.service.cluster.ClusterAdmin;
import io.runink.service.cluster.ClusterAdmin.JoinTokenId;
import io.runink.service.cluster.ClusterAdmin.JoinTokenList;
import io.runink.service.cluster.ClusterAdmin.NewJoinToken;
import io.runink.service.cluster.NodeService;
import io.runink.service.cluster.NodeService.DrainNode;
import io.runink.service.cluster.NodeService.DrainedNode;
import io.runink.service.cluster.NodeService.ForgottenNode;
import io.runink.service.cluster.NodeService.NodeDetail;
import io.runink.service.cluster.NodeService.NodeList;
import io.runink.service.cluster.NodeService.NodeName;
import io.runink.service.cluster.NodeService.NodeSummary;
import io.runink.servicekit.file.AtomicFile;
import io.runink.support.AtomicFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows, drains and resumes the nodes that execute runs. */
@Command(
        name = "nodes",
        addMethodSubcommands = false,
        description = {
            "List, add, drain and resume the nodes that execute runs.",
            "",
            "A run can execute on any node that has capacity and access to its files."
        },
        synopsisSubcommandLabel =
                "(list | show | drain | resume | forget | restrict | token | tokens | revoke)",
        footerHeading = "%nExample:%n",
        footer = "  runi nodes list")
public final class NodesCommand {

    @Mixin HelpOption help = new HelpOption();

    private final Session session;

    public NodesCommand(Session session) {
        this.session = session;
    }

    private NodeService service() {
        return session.need(NodeService.class);
    }

    @Command(
            name = "list",
            description = "List nodes with their status and load.",
            footer = "  runi nodes list --json")
    int list(@Mixin StandardOptions standard) {
        NodeList list = service().list(session.caller());
        return session.answer(
                list,
                () -> {
                    print(list.members(), session.console());
                    if (list.restrictedWorkers()
                            || list.members().stream().anyMatch(it -> it.role().equals("worker"))) {
                        printTrust(list.restrictedWorkers());
                    }
                });
    }

    private static void print(List<NodeSummary> rows, Console console) {
        NumberFormatter numbers = console.numbers();
        Table table = new Table("NODE", "STATUS", " RUNS", " CORES", " MEMORY", "BARN", "LABELS");
        for (NodeSummary it : rows) {
            table.row(
                    it.name(),
                    it.status().isEmpty() ? "-" : it.status(),
                    numbers.count(it.runs().size() + (long) it.others()),
                    it.cpuMillis() == 0 ? "-" : it.cpuUsed() * 100 / it.cpuMillis() + " %",
                    it.memoryBytes() == 0
                            ? "-"
                            : numbers.bytes(it.memoryUsed())
                                    + " of "
                                    + numbers.bytes(it.memoryBytes()),
                    it.role().isEmpty() ? "-" : it.role(),
                    labels(it));
        }
        table.print(console.out(), "");
        if (rows.stream().allMatch(it -> it.status().isEmpty())) {
            console.line("");
            console.line(
                    "No node accepts runs from other nodes: each executes only the runs started"
                            + " on it.");
        }
    }

    private static String labels(NodeSummary row) {
        return row.labels().entrySet().stream()
                .map(it -> it.getKey() + "=" + it.getValue())
                .collect(Collectors.joining(" "));
    }

    @Command(
            name = "show",
            description = "Show a node's capabilities and current runs.",
            footer = "  runi nodes show n2")
    int show(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "NODE", description = "Node name, from 'runi nodes list'.")
                    String name) {
        NodeDetail detail = service().show(session.caller(), new NodeName(name));
        return session.answer(detail, () -> print(detail.node()));
    }

    private void print(NodeSummary node) {
        Console console = session.console();
        List<String> runs = new ArrayList<>(node.runs());
        if (node.others() > 0) {
            runs.add(console.numbers().count(node.others(), "run") + " not visible to you");
        }
        String status =
                node.status().isEmpty()
                        ? " does not accept runs from other nodes."
                        : " is " + node.status() + since(node.since()) + ".";
        console.line("Node " + node.name() + status);
        console.line("");
        console.line("  address:   " + dash(node.address()));
        console.line("  isolation: " + dash(String.join(", ", node.isolation())));
        console.line("  labels:    " + dash(labels(node)));
        console.line("  paths:     " + dash(String.join(", ", node.folders())));
        console.line("  runs:      " + dash(String.join(", ", runs)));
    }

    private static String since(@Nullable Instant moment) {
        return moment == null ? "" : " since " + moment.truncatedTo(ChronoUnit.SECONDS);
    }

    private static String dash(String text) {
        return text.isEmpty() ? "-" : text;
    }

    @Command(
            name = "drain",
            description = {
                "Stop assigning runs to a node, for example before shutting it down.",
                "",
                "Current runs are given time to finish. Any that remain are restarted on other"
                        + " nodes, unless their files exist only on this node or they modify"
                        + " external systems."
            },
            footer = "  runi nodes drain n2 --within 5m --wait")
    int drain(
            @Mixin StandardOptions standard,
            @Option(
                            names = "--within",
                            paramLabel = "TIME",
                            defaultValue = "10m",
                            converter = DurationConverter.class,
                            description =
                                    "How long current runs may continue (default:"
                                            + " ${DEFAULT-VALUE}).")
                    Duration within,
            @Option(names = "--wait", description = "Wait until the node has no runs.")
                    boolean wait,
            @Parameters(paramLabel = "NODE", description = "Node name, from 'runi nodes list'.")
                    String name) {
        DrainedNode node = service().drain(session.caller(), new DrainNode(name, within, wait));
        int left = node.runs().size() + node.others();
        boolean incomplete = wait && left > 0;
        session.console().answer(node, () -> printDrained(node, left, incomplete));
        return incomplete ? ExitStatus.FINDINGS.code() : 0;
    }

    private void printDrained(DrainedNode node, int left, boolean incomplete) {
        Console console = session.console();
        String name = "Node " + node.node();
        String runs = console.numbers().count(left, "run");
        if (incomplete) {
            console.line(name + " is now " + node.status() + " and has " + runs + ".");
            return;
        }
        Instant until = node.until().truncatedTo(ChronoUnit.SECONDS);
        console.line(name + " no longer accepts runs.");
        console.line(
                left == 0
                        ? "It has no active runs."
                        : runs + " may continue there until " + until + ".");
    }

    @Command(
            name = "resume",
            description = "Resume assigning runs to a drained node.",
            footer = "  runi nodes resume n2")
    int resume(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "NODE", description = "Node name, from 'runi nodes list'.")
                    String name) {
        NodeName node = service().resume(session.caller(), new NodeName(name));
        return session.answer(node, "Node " + name + " accepts runs again.");
    }

    @Command(
            name = "forget",
            description = {
                "Declare a node permanently lost. Runs that are waiting for it fail.",
                "",
                "Its files are considered lost. Use 'runi barn remove' to also remove it from the"
                        + " Barn."
            },
            footer = "  runi nodes forget n2")
    int forget(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "NODE", description = "Node name, from 'runi nodes list'.")
                    String name) {
        ForgottenNode node = service().forget(session.caller(), new NodeName(name));
        Console console = session.console();
        int failed = node.runs().size() + node.others();
        String text =
                "Declared node %s permanently lost; %s waiting for it %s failed."
                        .formatted(
                                name,
                                console.numbers().count(failed, "run"),
                                failed == 1 ? "has" : "have");
        return session.answer(node, text);
    }

    @Command(
            name = "restrict",
            description = "Restrict all workers to the runs that are assigned to them.",
            footer = "  runi nodes restrict")
    int restrict(
            @Mixin StandardOptions standard,
            @Option(names = "--lift", description = "Trust workers again.") boolean lift) {
        var result =
                lift
                        ? service().trustWorkers(session.caller())
                        : service().restrictWorkers(session.caller());
        return session.answer(result, () -> printTrust(result.restrictedWorkers()));
    }

    private void printTrust(boolean restricted) {
        session.console()
                .line(
                        restricted
                                ? "Workers are restricted to the runs that are assigned to them."
                                : "Workers can act as any user; see 'runi nodes restrict'.");
    }

    @Command(
            name = "token",
            description = "Create a token with which one node can join. Treat it as a password.",
            footer = "  runi nodes token --role voter --out token")
    int token(
            @Mixin StandardOptions standard,
            @Option(
                            names = "--role",
                            paramLabel = "ROLE",
                            defaultValue = "worker",
                            description = "'voter' or 'worker' (default: ${DEFAULT-VALUE}).")
                    String role,
            @Option(
                            names = "--expires",
                            paramLabel = "TIME",
                            defaultValue = "1h",
                            converter = DurationConverter.class,
                            description = "How long it is valid (default: ${DEFAULT-VALUE}).")
                    Duration expires,
            @Option(
                            names = "--out",
                            paramLabel = "FILE",
                            description = "Write it to a private file instead of printing it.")
                    @Nullable String out) {
        Path file = out == null ? null : session.folders().file(out);
        IssuedToken issued =
                cluster().issueToken(session.caller(), new NewJoinToken(role, expires));
        if (file == null) {
            return session.answer(issued, issued.secret());
        }
        try {
            AtomicFiles.writePrivate(
                    file, (issued.secret() + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw AtomicFile.unwritable(file.toString(), e);
        }
        Token token = issued.token();
        String text =
                "Wrote token %s to '%s'. One %s can join with it until %s."
                        .formatted(token.id(), out, token.role(), token.expires());
        return session.answer(Map.of("token", token), text);
    }

    private ClusterAdmin cluster() {
        return session.need(ClusterAdmin.class);
    }

    @Command(
            name = "tokens",
            description = "List join tokens, without their secrets.",
            footer = "  runi nodes tokens")
    int tokens(@Mixin StandardOptions standard) {
        JoinTokenList list = cluster().tokens(session.caller());
        Table table = new Table("ID", "ROLE", "STATE", "EXPIRES", "NODE");
        for (Token it : list.tokens()) {
            String state = it.state() + (it.reusable() ? " (invitation)" : "");
            table.row(it.id(), it.role(), state, it.expires().toString(), dash(it.node()));
        }
        return session.answer(list, () -> table.print(session.console().out(), ""));
    }

    @Command(
            name = "revoke",
            description = "Revoke a join token or the invitation. Nodes that used it remain.",
            footer = "  runi nodes revoke 3f9c01b27a44")
    int revoke(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "ID", description = "Token ID, from 'runi nodes tokens'.")
                    String id) {
        Token token = cluster().revokeToken(session.caller(), new JoinTokenId(id));
        return session.answer(token, "Revoked token " + id + ".");
    }
}
