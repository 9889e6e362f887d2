package io.runink.cli.alert;

import io.runink.api.notice.Notice;
import io.runink.cli.command.HelpOption;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.service.alert.AlertService;
import io.runink.service.alert.AlertService.AlertChannel;
import io.runink.service.alert.AlertService.ChannelList;
import io.runink.service.alert.AlertService.ChannelSetting;
import io.runink.service.alert.AlertService.ReceiverDetail;
import io.runink.service.alert.AlertService.ReceiverList;
import io.runink.service.alert.AlertService.ReceiverName;
import io.runink.service.alert.AlertService.ReceiverRequest;
import io.runink.service.alert.AlertService.RemovedReceiver;
import io.runink.service.alert.ReceiverStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages the receivers of alerts. */
@Command(
        name = "receivers",
        addMethodSubcommands = false,
        description = "Manage the receivers that alerts are sent to.",
        synopsisSubcommandLabel = "(list | show | put | remove | channels)",
        footerHeading = "%nExample:%n",
        footer = "  runi receivers channels")
public final class ReceiversCommand {

    @Mixin HelpOption help = new HelpOption();

    private final Session session;

    public ReceiversCommand(Session session) {
        this.session = session;
    }

    private AlertService alerts() {
        return session.need(AlertService.class);
    }

    @Command(
            name = "list",
            description =
                    "List receivers and their delivery state. Secrets are shown by name only.",
            footer = "  runi receivers list")
    int list(@Mixin StandardOptions standard) {
        ReceiverList list = alerts().receivers(session.caller());
        return session.answer(list, () -> print(list.receivers(), list.status()));
    }

    @Command(
            name = "show",
            description = "Show a receiver.",
            footer = "  runi receivers show on-call")
    int show(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "NAME", description = "Receiver name.") String name) {
        ReceiverDetail found = alerts().receiver(session.caller(), new ReceiverName(name));
        return session.answer(found, () -> print(found));
    }

    private void print(ReceiverDetail receiver) {
        print(
                List.of(receiver),
                alerts().receivers(session.caller()).status().stream()
                        .filter(it -> it.latest().receiver().equals(receiver.name()))
                        .toList());
    }

    private void print(List<ReceiverDetail> all, List<ReceiverStatus> status) {
        if (all.isEmpty()) {
            session.console().line("No receivers yet. Add one with 'runi receivers put'.");
            return;
        }
        Map<String, String> states = new HashMap<>();
        for (ReceiverStatus it : status) {
            String waiting = it.waiting() == 0 ? "" : " (" + it.waiting() + ")";
            states.put(it.latest().receiver(), it.latest().state() + waiting);
        }
        Table table = new Table("NAME", "CHANNEL", "HERDS", "KINDS", "DELIVERY", "SETTINGS");
        all.forEach(it ->
                table.row(
                        it.name(),
                        it.channel(),
                        it.herds().isEmpty() ? "all" : String.join(", ", it.herds()),
                        it.kinds().isEmpty() ? "default" : String.join(", ", it.kinds()),
                        states.getOrDefault(it.name(), "-"),
                        String.join(" ", assignments(it.settings()))));
        table.print(session.console().out(), "");
        new AlertScreen(session).printFailures(status);
    }

    private static List<String> assignments(Map<String, String> settings) {
        return settings.entrySet().stream().map(it -> it.getKey() + "=" + it.getValue()).toList();
    }

    /** The options that select the alerts of a receiver. */
    static final class Choice {
        @Option(
                names = "--herd",
                paramLabel = "H",
                description = "Only alerts for this herd. Repeatable.")
        @Nullable List<String> herds;

        @Option(
                names = "--kind",
                paramLabel = "KIND",
                description =
                        "Only alerts of this kind: failed, late, held, quarantine, rejected,"
                                + " drift, approval, outdated, incomplete, recovered or succeeded"
                                + " (default: all except succeeded). Repeatable.")
        @Nullable List<Notice.Kind> kinds;
    }

    @Command(
            name = "put",
            description = {
                "Add a receiver for future alerts, or update an existing one.",
                "",
                "'runi receivers channels' lists the settings; 'runi notices test' sends a test"
                        + " alert."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi receivers put chat slack secret-url=ops/slack-url min-rejected=1%%",
                "  runi receivers put team mail to=data@example.com from=runink@example.com \\",
                "    host=smtp.example.com user=runink password=ops/mail-password",
                "  runi receivers put on-call webhook url=https://hooks.example.com/runink \\",
                "    key=ops/hook-key --kind failed --kind late"
            })
    int put(
            @Mixin StandardOptions standard,
            @Mixin Choice choice,
            @Parameters(index = "0", paramLabel = "NAME", description = "Receiver name.")
                    String name,
            @Parameters(
                            index = "1",
                            paramLabel = "CHANNEL",
                            description =
                                    "Delivery channel: slack, teams, mail, webhook or command.")
                    String channel,
            @Parameters(
                            index = "2..*",
                            paramLabel = "SETTING=VALUE",
                            description = "Channel settings.")
                    Map<String, String> settings) {
        ReceiverRequest request =
                new ReceiverRequest(
                        name,
                        channel,
                        assignments(Objects.requireNonNullElse(settings, Map.of())),
                        Objects.requireNonNullElse(choice.herds, List.of()),
                        Objects.requireNonNullElse(choice.kinds, List.of()));
        ReceiverDetail stored = alerts().putReceiver(session.caller(), request);
        return session.answer(stored, () -> print(stored));
    }

    @Command(
            name = "remove",
            description = "Remove a receiver.",
            footer = "  runi receivers remove on-call")
    int remove(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "NAME", description = "Receiver name.") String name) {
        RemovedReceiver removed = alerts().removeReceiver(session.caller(), new ReceiverName(name));
        return session.answer(removed, "Removed receiver '" + name + "'.");
    }

    @Command(
            name = "channels",
            description = "List the delivery channels and their settings.",
            footer = "  runi receivers channels")
    int channels(@Mixin StandardOptions standard) {
        ChannelList list = alerts().channels(session.caller());
        Console console = session.console();
        return session.answer(
                list,
                () -> {
                    Table table = new Table("CHANNEL", "SETTING", "DEFAULT", "DESCRIPTION");
                    for (AlertChannel channel : list.channels()) {
                        channel.settings()
                                .forEach(it ->
                                        table.row(
                                                channel.name(),
                                                it.name(),
                                                standard(it),
                                                it.description()));
                    }
                    table.print(console.out(), "");
                });
    }

    private static String standard(ChannelSetting setting) {
        String standard = setting.standard();
        if (standard == null) {
            return "required";
        }
        return standard.isEmpty() ? "-" : standard;
    }
}
