package io.runink.notify.channel;

import io.runink.api.error.PlainText;
import io.runink.api.notice.Notice;
import io.runink.json.Json;
import io.runink.spi.notice.Message;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The JSON payload of an alert, with the members that Standard Webhooks recommends. */
final class AlertPayload {

    private AlertPayload() {}

    static byte[] json(Message message) {
        Notice notice = message.notice();
        return Json.bytes(
                Map.of(
                        "type",
                        "notice." + notice.kind().text(),
                        "timestamp",
                        notice.at().toString(),
                        "data",
                        Map.of(
                                "key",
                                notice.key(),
                                "herd",
                                notice.herd(),
                                "about",
                                notice.about(),
                                "run",
                                notice.run(),
                                "count",
                                notice.count(),
                                "last",
                                notice.last().toString(),
                                "subject",
                                message.subject(),
                                "text",
                                notice.text(),
                                "commands",
                                notice.commands(),
                                "url",
                                message.link())));
    }

    /** Returns one line with the alert's herd, run, time and commands, for chat messages. */
    static String details(Notice notice) {
        List<String> details = new ArrayList<>(List.of("Herd " + notice.herd()));
        if (!notice.run().isEmpty()) {
            details.add("Run " + notice.run());
        }
        details.add(notice.last().truncatedTo(ChronoUnit.SECONDS).toString());
        if (notice.count() > 1) {
            details.add(notice.count() + " times");
        }
        if (!notice.commands().isEmpty()) {
            details.add("Next: " + String.join(" && ", notice.commands()));
        }
        return PlainText.line(String.join(" · ", details));
    }

    /** Limits a text to a number of UTF-16 units, without splitting a surrogate pair. */
    static String shortened(String text, int max) {
        if (text.length() <= max) {
            return text;
        }
        return text.substring(
                        0, Character.isHighSurrogate(text.charAt(max - 2)) ? max - 2 : max - 1)
                + "…";
    }
}
