package io.runink.cli.alert;

import io.runink.api.notice.Delivery;
import io.runink.cli.command.Session;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.service.alert.Alert;
import io.runink.service.alert.AlertDelivery;
import io.runink.service.alert.ReceiverStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Renders alerts as text. */
final class AlertScreen {

    private final Console console;

    AlertScreen(Session session) {
        this.console = session.console();
    }

    void print(List<Alert> notices) {
        if (notices.isEmpty()) {
            console.line("No unacknowledged alerts.");
            return;
        }
        Table table = new Table("WHEN", "KIND", "HERD", "SUBJECT", " TIMES", "NOT SENT TO", "KEY");
        notices.forEach(it ->
                table.row(
                        time(it.last()),
                        it.kind(),
                        it.herd(),
                        it.about().isEmpty() ? "-" : it.about(),
                        Integer.toString(it.count()),
                        notSentTo(it),
                        it.key()));
        table.print(console.out(), "");
    }

    private static String notSentTo(Alert alert) {
        List<String> receivers =
                alert.deliveries().stream()
                        .filter(it -> !it.state().equals(Delivery.State.DELIVERED.text()))
                        .map(it -> it.receiver() + " (" + it.state() + ")")
                        .toList();
        return receivers.isEmpty() ? "-" : String.join(", ", receivers);
    }

    /** Explains each receiver whose latest delivery failed. */
    void printFailures(List<ReceiverStatus> receivers) {
        receivers.stream()
                .map(ReceiverStatus::latest)
                .filter(it -> !it.error().isEmpty())
                .forEach(it -> print("Receiver '" + it.receiver() + "': ", it));
    }

    private void print(String prefix, AlertDelivery delivery) {
        Instant at = delivery.at();
        Instant next = delivery.next();
        String when =
                next != null
                        ? ", next attempt at " + time(next)
                        : at != null ? " at " + time(at) : "";
        console.line(prefix + delivery.state() + when);
        if (!delivery.error().isEmpty()) {
            console.line("    " + delivery.error());
        }
    }

    void printAll(List<Alert> notices) {
        for (Alert notice : notices) {
            console.line(notice.text());
            console.line("  key:    " + notice.key());
            console.line("  herd:   " + notice.herd());
            console.line("  when:   " + time(notice.at()));
            if (notice.count() > 1) {
                console.line("  times:  " + notice.count() + ", last " + time(notice.last()));
            }
            if (!notice.run().isEmpty()) {
                console.line("  run:    " + notice.run());
            }
            if (notice.resolved()) {
                console.line("  state:  resolved");
            }
            notice.commands().forEach(it -> console.line("  next:   " + it));
            notice.deliveries().forEach(it -> print("  to " + it.receiver() + ": ", it));
        }
    }

    private static String time(Instant at) {
        return at.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
