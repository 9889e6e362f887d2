package io.runink.cli.alert;

import io.runink.cli.command.HelpOption;
import io.runink.cli.command.PageOptions;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.service.alert.AlertService;
import io.runink.service.alert.AlertService.AcknowledgedAlerts;
import io.runink.service.alert.AlertService.AlertKey;
import io.runink.service.alert.AlertService.AlertList;
import io.runink.service.alert.AlertService.AlertMatches;
import io.runink.service.alert.AlertService.AlertQuery;
import io.runink.service.alert.AlertService.AlertSelection;
import io.runink.service.alert.AlertService.ReceiverName;
import io.runink.service.alert.AlertService.TestDelivery;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists, shows and acknowledges alerts. */
@Command(
        name = "notices",
        addMethodSubcommands = false,
        description = "List and acknowledge alerts.",
        synopsisSubcommandLabel = "(list | show | ack | test)",
        footerHeading = "%nExample:%n",
        footer = "  runi notices list")
public final class NoticesCommand {

    @Mixin HelpOption help = new HelpOption();

    private final Session session;
    private final AlertScreen screen;

    public NoticesCommand(Session session) {
        this.session = session;
        this.screen = new AlertScreen(session);
    }

    private AlertService alerts() {
        return session.need(AlertService.class);
    }

    @Command(
            name = "list",
            description = "List unacknowledged alerts, newest first.",
            footer = "  runi notices list --all")
    int list(
            @Mixin StandardOptions standard,
            @Option(names = "--all", description = "Include acknowledged alerts.") boolean all,
            @Mixin PageOptions part) {
        AlertList list = alerts().list(session.caller(), new AlertQuery(all, part.request()));
        return session.answer(list, () -> screen.print(list.notices()));
    }

    @Command(
            name = "show",
            description = "Show an alert and the state of its deliveries.",
            footer = "  runi notices show failed/20270328-040000-3fa9c")
    int show(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "KEY", description = "Alert key, or the ID of its run.")
                    String key) {
        AlertMatches found = alerts().show(session.caller(), new AlertKey(key));
        return session.answer(found, () -> screen.printAll(found.notices()));
    }

    @Command(
            name = "ack",
            description = {
                "Acknowledge alerts.",
                "",
                "An acknowledged alert leaves the list, and its pending deliveries are canceled."
                        + " If the problem recurs, a new alert is raised."
            },
            footerHeading = "%nExamples:%n",
            footer = {"  runi notices ack 20270328-040000-3fa9c", "  runi notices ack --all"})
    int acknowledge(
            @Mixin StandardOptions standard,
            @Option(
                            names = "--all",
                            description = "Acknowledge all alerts that are visible to you.")
                    boolean all,
            @Parameters(
                            paramLabel = "KEY",
                            arity = "0..*",
                            description = "Alert keys, or the IDs of their runs.")
                    List<String> keys) {
        AlertSelection selection = new AlertSelection(keys == null ? List.of() : keys, all);
        AcknowledgedAlerts done = alerts().acknowledge(session.caller(), selection);
        Console console = session.console();
        String count = console.numbers().count(done.acknowledged().size(), "notice");
        return session.answer(done, count + " acknowledged.");
    }

    @Command(
            name = "test",
            description = "Send a test alert to a receiver and wait for delivery.",
            footer = "  runi notices test on-call")
    int test(
            @Mixin StandardOptions standard,
            @Parameters(
                            paramLabel = "RECEIVER",
                            description = "Receiver name, from 'runi receivers list'.")
                    String name) {
        TestDelivery delivery = alerts().testReceiver(session.caller(), new ReceiverName(name));
        return session.answer(delivery, "Delivered the test alert to receiver '" + name + "'.");
    }
}
