package io.runink.cli.server;

import io.runink.api.barn.BarnCluster.Member;
import io.runink.api.barn.BarnCluster.Status;
import io.runink.api.node.ClusterStorage.FileCopies;
import io.runink.cli.command.HelpOption;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.console.NumberFormatter;
import io.runink.cli.console.Table;
import io.runink.service.cluster.ClusterAdmin;
import io.runink.service.cluster.ClusterAdmin.BackupFile;
import io.runink.service.cluster.ClusterAdmin.BarnBackup;
import io.runink.service.cluster.ClusterAdmin.BarnMembers;
import io.runink.service.cluster.ClusterAdmin.BarnSnapshot;
import io.runink.service.cluster.ClusterAdmin.BarnStatus;
import io.runink.service.cluster.ClusterAdmin.FindLost;
import io.runink.service.cluster.ClusterAdmin.LostFiles;
import io.runink.service.cluster.ClusterAdmin.MemberName;
import io.runink.service.cluster.ClusterAdmin.RemovedMember;
import io.runink.service.cluster.ClusterAdmin.ReplacedBarn;
import io.runink.service.cluster.ClusterAdmin.StoreInUse;
import io.runink.service.cluster.ClusterAdmin.UseStore;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Administers the Barn and the nodes that replicate it. */
@Command(
        name = "barn",
        addMethodSubcommands = false,
        description = {
            "Administer the Barn, which stores all control-plane state.",
            "",
            "One node is sufficient. A cluster of three survives the loss of any one node without"
                    + " losing data; see 'runi server init'."
        },
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExample:%n",
        footer = "  runi barn status")
public final class BarnAdminCommand {

    @Mixin HelpOption help = new HelpOption();

    private final Session session;

    public BarnAdminCommand(Session session) {
        this.session = session;
    }

    private ClusterAdmin cluster() {
        return session.need(ClusterAdmin.class);
    }

    @Command(
            name = "status",
            description =
                    "Show the Barn's status on this node. Exits with status 1 if it is not ready.",
            footer = "  runi barn status --json")
    int status(@Mixin StandardOptions standard) {
        BarnStatus status = cluster().status(session.caller());
        session.console()
                .answer(
                        status,
                        () -> {
                            print(status.barn());
                            print(status.files());
                        });
        return status.barn().state().equals("ready") ? 0 : 1;
    }

    private void print(Status status) {
        Console console = session.console();
        if (status.reason() != null) {
            console.line("The Barn cannot start: " + status.reason());
            return;
        }
        NumberFormatter numbers = console.numbers();
        console.line(
                status.state().equals("ready")
                        ? "The Barn is ready on node " + status.node() + "."
                        : "Node " + status.node() + " is waiting for a leader.");
        console.line("");
        console.line("  leader:   " + (status.leader() == null ? "none" : status.leader()));
        console.line("  term:     " + numbers.count(status.term()));
        console.line("  revision: " + numbers.count(status.revision()));
        console.line(
                "  snapshot: "
                        + (status.snapshot() < 0 ? "none yet" : numbers.count(status.snapshot())));
        if (!status.members().isEmpty()) {
            console.line("");
            table(status.members()).print(console.out(), "  ");
        }
    }

    private void print(@Nullable FileCopies files) {
        if (files == null) {
            return;
        }
        Console console = session.console();
        NumberFormatter numbers = console.numbers();
        console.line("");
        console.line(
                "  replicated files: "
                        + numbers.count(files.files())
                        + " ("
                        + numbers.bytes(files.bytes())
                        + ")");
        console.line("  too few copies:   " + numbers.count(files.underReplicated()));
        if (files.unavailable() > 0) {
            console.line(
                    "  unavailable:      "
                            + numbers.count(files.unavailable())
                            + "; see 'runi barn lost'");
        }
        if (!files.store().isEmpty()) {
            console.line("  object store:     " + files.store());
        }
        console.line("");
        Table table = new Table("NODE", "FILES", " MISSING");
        files.nodes().forEach(it -> table.row(it.node(), it.state(), numbers.count(it.missing())));
        table.print(console.out(), "  ");
    }

    @Command(
            name = "lost",
            description = "List the replicated files that no responding node has.",
            footer = "  runi barn lost --forget")
    int lost(
            @Mixin StandardOptions standard,
            @Option(names = "--forget", description = "Record them as deleted.") boolean forget) {
        LostFiles lost = cluster().lost(session.caller(), new FindLost(forget));
        String count = session.console().numbers().count(lost.files().size(), "lost file");
        String paths = lost.files().stream().map(it -> "\n  " + it).collect(Collectors.joining());
        return answer(lost, (forget ? "Forgot " : "Found ") + count + "." + paths);
    }

    @Command(
            name = "store",
            description = "Store replicated files in an S3-compatible object store.",
            footer = "  runi barn store s3://s3.example.org/bucket --secret ops/blobs")
    int store(
            @Mixin StandardOptions standard,
            @Parameters(
                            paramLabel = "URI",
                            description = "s3://HOST[:PORT]/BUCKET[/PREFIX], or 'off'.")
                    String uri,
            @Option(
                            names = "--secret",
                            paramLabel = "HERD/NAME",
                            description = "Secret with the credentials.")
                    @Nullable String secret,
            @Option(
                            names = "--option",
                            paramLabel = "KEY=VALUE",
                            description = "Option of the s3 connector, such as user or region.")
                    @Nullable Map<String, String> options,
            @Option(names = "--ca", paramLabel = "FILE", description = "PEM certificates to trust.")
                    @Nullable String ca) {
        if (uri.equals("off")) {
            return answer(
                    cluster().leaveStore(session.caller()), "Files are stored only on the nodes.");
        }
        UseStore request =
                new UseStore(
                        uri,
                        Objects.requireNonNullElse(secret, ""),
                        Objects.requireNonNullElse(options, Map.of()),
                        ca == null ? null : session.folders().file(ca));
        StoreInUse used = cluster().useStore(session.caller(), request);
        return answer(used, "Files are stored in '" + used.store() + "'.");
    }

    @Command(
            name = "members",
            description = "List the Barn's member nodes.",
            footer = "  runi barn members --json")
    int members(@Mixin StandardOptions standard) {
        BarnMembers list = cluster().members(session.caller());
        Console console = session.console();
        return session.answer(list, () -> table(list.members()).print(console.out(), ""));
    }

    private Table table(List<Member> members) {
        Table table = new Table("NODE", "ROLE", "ADDRESS", " COMMITTED");
        for (Member member : members) {
            table.row(
                    member.name(),
                    member.role(),
                    member.address().isEmpty() ? "-" : member.address(),
                    member.committed() < 0
                            ? "-"
                            : session.console().numbers().count(member.committed()));
        }
        return table;
    }

    @Command(
            name = "remove",
            description =
                    "Remove a node permanently. A replacement must join under a different name.",
            footer = "  runi barn remove n3")
    int remove(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "NODE", description = "Node name, from 'runi barn members'.")
                    String name) {
        RemovedMember removed = cluster().remove(session.caller(), new MemberName(name));
        return answer(removed, "Removed node " + name + "; stop its server.");
    }

    @Command(
            name = "snapshot",
            description =
                    "Take a snapshot of this node's state, so that older log entries can be"
                            + " deleted.",
            footer = "  runi barn snapshot")
    int snapshot(@Mixin StandardOptions standard) {
        BarnSnapshot snapshot = cluster().snapshot(session.caller());
        String index = session.console().numbers().count(snapshot.snapshot());
        return answer(snapshot, "The snapshot covers the log up to index " + index + ".");
    }

    @Command(
            name = "backup",
            description = "Back up the Barn, the decision log and the home's files to a new file.",
            footer = "  runi barn backup barn.backup --encrypt")
    int backup(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "FILE", description = "Output file.") String file,
            @Option(names = "--partial", description = "Write it even if something is missing.")
                    boolean partial,
            @Option(names = "--encrypt", description = "Encrypt it with the master key.")
                    boolean encrypt) {
        BackupFile target = new BackupFile(session.folders().file(file), partial, encrypt);
        BarnBackup backup = cluster().backup(session.caller(), target);
        return answer(
                backup,
                "Backed up "
                        + describe(backup, "to")
                        + "\nA restore also requires the master key.");
    }

    @Command(
            name = "verify",
            description =
                    "Check a backup without restoring it. Exits with status 1 if it is incomplete.",
            footer = "  runi barn verify barn.backup")
    int verify(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "FILE", description = "File written by 'runi barn backup'.")
                    String file) {
        BarnBackup backup =
                cluster()
                        .verify(
                                session.caller(),
                                new BackupFile(session.folders().file(file), false, false));
        answer(backup, "Verified " + describe(backup, "in"));
        return backup.contents().missing().isEmpty() ? 0 : 1;
    }

    private String describe(BarnBackup backup, String preposition) {
        NumberFormatter numbers = session.console().numbers();
        return "revision %s, %s and %s %s '%s'."
                        .formatted(
                                numbers.count(backup.revision()),
                                numbers.count(backup.contents().decisions(), "decision"),
                                numbers.count(backup.contents().files(), "file"),
                                preposition
                                        + (backup.contents().encrypted()
                                                ? " the encrypted file"
                                                : ""),
                                backup.backup())
                + backup.contents().missing().stream()
                        .map(it -> "\n  missing: " + it)
                        .collect(Collectors.joining());
    }

    @Command(
            name = "restore",
            description = {
                "Replace this home's Barn and files with a backup. The server must be stopped.",
                "The home is standalone afterward; run 'runi server init' to start a new cluster"
                        + " from it."
            },
            footer = "  runi barn restore barn.backup")
    int restore(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "FILE", description = "File written by 'runi barn backup'.")
                    String file,
            @Option(names = "--without-keys", description = "Restore without the master key.")
                    boolean withoutKeys) {
        BackupFile backup = new BackupFile(session.folders().file(file), withoutKeys, false);
        var result = cluster().restore(session.caller(), backup);
        return answer(
                result,
                "Restored the backup. The previous files are in '"
                        + result.former()
                        + "'.\n"
                        + "Repeat every erasure that was approved after the backup was written.");
    }

    @Command(
            name = "rebuild",
            description = {
                "Move this node's Barn files aside; the node copies all state from the others at"
                        + " its next start.",
                "Use this after disk damage. The server must be stopped."
            },
            footer = "  runi barn rebuild && runi server start")
    int rebuild(@Mixin StandardOptions standard) {
        ReplacedBarn result = cluster().rebuild(session.caller());
        return answer(
                result,
                "This node will rejoin at its next start. The previous files are in '"
                        + result.former()
                        + "'.");
    }

    private int answer(Record response, String text) {
        return session.answer(response, () -> text.lines().forEach(session.console()::line));
    }
}
