package io.runink.cli.dataset;

import io.runink.cli.command.HelpOption;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Table;
import io.runink.service.Quantities;
import io.runink.service.consumer.ConsumerService;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists, checks and releases the consumers of change logs. */
@Command(
        name = "consumers",
        addMethodSubcommands = false,
        description = "List, check and release the consumers of change logs (replication slots).",
        synopsisSubcommandLabel = "(list | check | release)",
        footerHeading = "%nExample:%n",
        footer = "  runi consumers list")
public final class ConsumersCommand {

    @Mixin HelpOption help = new HelpOption();

    private final Session session;

    /** The options of every subcommand. */
    static final class Scope {
        @Mixin StandardOptions standard = new StandardOptions();

        @Option(names = "--herd", paramLabel = "NAME", description = "Herd (default: all).")
        String herd = "";
    }

    public ConsumersCommand(Session session) {
        this.session = session;
    }

    @Command(
            name = "list",
            description = "List consumers, with their lag and the log that is retained for them.",
            footer = "  runi consumers list --json")
    int list(
            @Mixin Scope scope,
            @Option(
                            names = "--deployment",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description = "Only those of this deployment.")
                    String deployment) {
        var query = new ConsumerService.ConsumerQuery(scope.herd, deployment);
        var list = session.need(ConsumerService.class).list(session.caller(), query);
        Table table = new Table("CONSUMER", "SCENARIO", "DATABASE", "STATE", "LAG", "RETAINED");
        for (ConsumerService.ConsumerSummary it : list.consumers()) {
            String lag = it.lagSeconds() == null ? "-" : Quantities.millis(it.lagSeconds() * 1000);
            String size = it.retainedBytes() == null ? "-" : Quantities.bytes(it.retainedBytes());
            table.row(it.name(), it.scenario(), it.database(), it.state().text(), lag, size);
        }
        return session.answer(list, () -> table.print(session.console().out(), ""));
    }

    @Command(
            name = "check",
            description = "Check the settings of a consumer's database, and measure its log.",
            footer = "  runi consumers check NAME")
    int check(
            @Mixin Scope scope,
            @Parameters(paramLabel = "NAME", description = "Consumer name.") String name) {
        var request = new ConsumerService.ConsumerName(scope.herd, name);
        return print(session, session.need(ConsumerService.class).check(session.caller(), request));
    }

    /** Prints the findings of a check, and returns the exit status. */
    static int print(Session session, ConsumerService.CaptureCheck check) {
        List<String> lines = new ArrayList<>();
        check.problems().forEach(it -> lines.add(it.problem().text()));
        check.warnings().forEach(it -> lines.add("warning " + it.problem().text()));
        boolean ready = check.problems().isEmpty();
        lines.add(check.database() + (ready ? " is" : " is not") + " ready for change capture.");
        if (check.retainedBytes() != null) {
            lines.add("Retained log: " + Quantities.bytes(check.retainedBytes()));
        }
        session.console().answer(check, () -> lines.forEach(session.console()::line));
        return ready ? 0 : 1;
    }

    @Command(
            name = "release",
            description = "Drop a consumer's replication slot. A later run needs a new snapshot.",
            footer = "  runi consumers release NAME")
    int release(
            @Mixin Scope scope,
            @Parameters(paramLabel = "NAME", description = "Consumer name.") String name,
            @Option(names = "--forget", description = "Only stop listing it.") boolean forget) {
        var request = new ConsumerService.ReleaseConsumer(scope.herd, name, forget);
        var result = session.need(ConsumerService.class).release(session.caller(), request);
        return session.answer(result, result.detail());
    }
}
