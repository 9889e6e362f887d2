package io.runink.cli.access;

import io.runink.cli.command.HelpOption;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.service.InputFile;
import io.runink.service.access.DecisionEntry;
import io.runink.service.access.DecisionLogService;
import io.runink.service.access.DecisionLogService.DecisionList;
import io.runink.service.access.DecisionLogService.DecisionQuery;
import io.runink.service.access.DecisionLogService.LogExport;
import io.runink.service.access.DecisionLogService.LogProof;
import io.runink.service.access.DecisionLogService.LogVerification;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists, exports and verifies the decision log. */
@Command(
        name = "log",
        addMethodSubcommands = false,
        description = "List, export or verify the decision log.",
        synopsisSubcommandLabel = "(list | export | verify | keys)",
        footerHeading = "%nExample:%n",
        footer = "  runi log export --out audit-2026-01")
public final class LogCommand {

    @Mixin HelpOption help = new HelpOption();

    private final Session session;

    public LogCommand(Session session) {
        this.session = session;
    }

    private DecisionLogService service() {
        return session.need(DecisionLogService.class);
    }

    /** The options of {@code list} that select kinds of decisions. */
    static final class Filter {
        @Option(names = "--what", paramLabel = "ACTION", description = "Only this action.")
        String what = "";

        @Option(names = "--denied", description = "Only denied requests.")
        boolean denied;

        @Option(names = "--hide-platform", description = "Omit the platform's own actions.")
        boolean hidePlatform;
    }

    @Command(
            name = "list",
            description = "List the most recent decisions, oldest first.",
            footer = "  runi log list --herd finance --last 50")
    int list(
            @Mixin StandardOptions standard,
            @Option(
                            names = "--herd",
                            defaultValue = "",
                            paramLabel = "H",
                            description = "Only decisions for this herd.")
                    String herd,
            @Option(
                            names = "--who",
                            defaultValue = "",
                            paramLabel = "USER",
                            description =
                                    "Only decisions for this user. The log identifies users by"
                                            + " digest.")
                    String who,
            @Option(
                            names = "--last",
                            defaultValue = "20",
                            paramLabel = "N",
                            description = "Number of decisions (default: 20).")
                    int last,
            @Option(
                            names = "--after",
                            defaultValue = "-1",
                            paramLabel = "N",
                            description =
                                    "Only older decisions: pass 'next' from the previous page.")
                    long after,
            @Mixin Filter filter) {
        DecisionQuery query =
                new DecisionQuery(
                        herd, who, last, after, filter.what, filter.denied, filter.hidePlatform);
        DecisionList list = service().list(session.caller(), query);
        return session.answer(list, () -> print(list));
    }

    private void print(DecisionList list) {
        Table table = new Table("TIME", "USER", "ACTION", "HERD", "TARGET", "DECISION");
        for (DecisionEntry it : list.decisions()) {
            table.row(
                    it.at().truncatedTo(ChronoUnit.SECONDS).toString(),
                    it.who(),
                    it.what(),
                    it.herd(),
                    it.on(),
                    (it.permitted() ? "permitted: " : "denied: ")
                            + (it.why().equals("none") ? "no rule permits it" : it.why()));
        }
        table.print(session.console().out(), "");
    }

    @Command(
            name = "export",
            description = {
                "Export the log so that it can be verified without access to this home.",
                "",
                "Store the key and the checkpoint elsewhere: they reveal whether the log was"
                        + " rewritten later."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi log export --out audit-2026-01",
                "  runi log export --out audit-2026-02 --since audit-2026-01/checkpoint"
            })
    int export(
            @Mixin StandardOptions standard,
            @Option(
                            names = "--out",
                            required = true,
                            paramLabel = "DIR",
                            description = "Output directory.")
                    String out,
            @Option(
                            names = "--herd",
                            defaultValue = "",
                            paramLabel = "H",
                            description = "Export only this herd's entries, each with its proof.")
                    String herd,
            @Option(
                            names = "--since",
                            defaultValue = "",
                            paramLabel = "FILE",
                            description =
                                    "An earlier checkpoint, to prove that the log extends it.")
                    String since) {
        LogExport request = new LogExport(session.folders().file(out), herd, checkpoint(since));
        return answer(service().export(session.caller(), request));
    }

    private @Nullable InputFile checkpoint(String file) {
        return file.isEmpty() ? null : session.folders().input(file);
    }

    @Command(
            name = "verify",
            description =
                    "Verify that an export matches its signature, using only the exported files.",
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi log verify audit-2026-01",
                "  runi log verify audit-2026-02 --key KEY --since audit-2026-01/checkpoint"
            })
    int verify(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "DIR", description = "Directory of the export.") String export,
            @Option(
                            names = "--key",
                            defaultValue = "",
                            paramLabel = "KEY[,EARLIER]",
                            description =
                                    "The signer's key, and that of --since if it differs"
                                            + " (default: this home's keys).")
                    String key,
            @Option(
                            names = "--since",
                            defaultValue = "",
                            paramLabel = "FILE",
                            description = "An earlier checkpoint that you saved.")
                    String since) {
        LogVerification request =
                new LogVerification(session.folders().input(export), key, checkpoint(since));
        return answer(service().verify(session.caller(), request));
    }

    @Command(
            name = "keys",
            description = "List the public keys that verify checkpoints, receipts and evidence.",
            footer = "  runi log keys --rotate")
    int keys(
            @Mixin StandardOptions standard,
            @Option(names = "--rotate", description = "Sign with a new key from now on.")
                    boolean rotate) {
        var keys =
                rotate ? service().rotateKey(session.caller()) : service().keys(session.caller());
        Table table = new Table("STATE", "KEY");
        table.row("current", keys.current());
        keys.former().forEach(it -> table.row("former", it));
        return session.answer(keys, () -> table.print(session.console().out(), ""));
    }

    private int answer(LogProof proof) {
        session.console().answer(proof, () -> print(proof));
        return proof.proven() ? 0 : 1;
    }

    private void print(LogProof proof) {
        Console console = session.console();
        console.line(
                "%s of %s in %s, %s"
                        .formatted(
                                console.numbers().count(proof.entries()),
                                console.numbers().count(proof.size(), "decision"),
                                session.folders().shown(Path.of(proof.folder())),
                                proof.proven() ? "proven." : "not proven:"));
        proof.faults().forEach(it -> console.line("  " + it));
        console.line((proof.proven() ? "Signed by " : "Checked with ") + proof.key());
    }
}
