package io.runink.cli.herd;

import io.runink.api.error.ExitStatus;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Table;
import io.runink.service.herd.ConnectionTrials;
import io.runink.service.herd.ConnectionTrials.ConnectionReport;
import io.runink.service.herd.ConnectionTrials.TestConnection;
import io.runink.service.herd.ConnectionTrials.TrialStatus;
import io.runink.service.herd.HerdService;
import io.runink.service.herd.HerdService.ConnectionList;
import io.runink.service.herd.HerdService.ConnectionQuery;
import io.runink.service.herd.HerdService.ConnectionSummary;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists and tests the connections that are stored with herds. */
@Command(
        name = "connections",
        addMethodSubcommands = false,
        description = {
            "List or test the named connections of an environment.",
            "",
            "They are defined in environments/NAME.toml. Secrets are shown by name only."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  runi connections", "  runi connections --env prod"})
public final class ConnectionsCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();

    @Option(
            names = "--herd",
            paramLabel = "NAME",
            description = "Herd (default: that of the environment, or all herds).")
    String herd = "";

    private final Session session;

    public ConnectionsCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        ConnectionList list =
                session.need(HerdService.class)
                        .connections(
                                session.caller(),
                                new ConnectionQuery(herd.isEmpty() ? session.herd() : herd));
        return session.answer(list, () -> print(list));
    }

    private void print(ConnectionList list) {
        if (list.connections().isEmpty()) {
            session.console().line("No connections yet. Define them in environments/dev.toml.");
            return;
        }
        Table table = new Table("CONNECTION", "ENVIRONMENT", "HERD", "ADDRESS", "OPTIONS");
        for (ConnectionSummary it : list.connections()) {
            table.row(
                    it.name(),
                    it.environment(),
                    it.herd(),
                    it.address(),
                    it.options().entrySet().stream()
                            .map(option -> option.getKey() + "=" + option.getValue())
                            .collect(Collectors.joining("  ")));
        }
        table.print(session.console().out(), "");
    }

    @Command(
            name = "test",
            description = {
                "Test a connector against the system of a connection.",
                "",
                "Creates scratch datasets, writes to them, and removes them. Exits with status 1"
                        + " unless every trial passes."
            },
            footer = "  runi connections test warehouse --in scratch")
    int test(
            @Mixin StandardOptions options,
            @Parameters(paramLabel = "NAME", description = "Name of the connection.") String name,
            @Option(
                            names = "--herd",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description = "Herd (default: that of the environment).")
                    String own,
            @Option(
                            names = "--in",
                            paramLabel = "LOCATION",
                            defaultValue = "",
                            description = "Schema or directory for the scratch datasets.")
                    String location,
            @Option(names = "--clean", description = "Only remove what interrupted tests left.")
                    boolean clean) {
        if (!clean) {
            session.console()
                    .diagnostics()
                    .line("Testing. If you interrupt this, repeat it with --clean.");
        }
        var request = new TestConnection(name, own.isEmpty() ? herd : own, location, clean);
        ConnectionReport report =
                session.need(ConnectionTrials.class).test(session.caller(), request);
        session.console().answer(report, () -> printReport(report));
        return (report.passed() ? ExitStatus.DONE : ExitStatus.FINDINGS).code();
    }

    private void printReport(ConnectionReport report) {
        session.console()
                .line(
                        "Connection '%s' of herd '%s', at %s"
                                .formatted(report.connection(), report.herd(), report.location()));
        Table table = new Table("TRIAL", "RESULT", "DETAIL");
        report.trials().forEach(it -> table.row(it.name(), it.status().text(), it.detail()));
        table.print(session.console().out(), "");
        long passed =
                report.trials().stream().filter(it -> it.status() == TrialStatus.PASSED).count();
        session.console().line("%d of %d passed.".formatted(passed, report.trials().size()));
    }
}
