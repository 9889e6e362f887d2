package io.runink.notify;

import io.runink.api.error.PlainText;
import io.runink.api.herd.Herd;
import io.runink.api.notice.Notice;
import io.runink.spi.notice.Message;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Formats alerts as human-readable messages. Pure. */
final class Messages {

    private Messages() {}

    /**
     * Returns the message for an alert.
     *
     * @param barn the Barn's ID, which makes the key unique across clusters
     * @param console the console's public URL; null if it has none
     */
    static Message of(Notice notice, String barn, @Nullable URI console) {
        StringBuilder text = new StringBuilder();
        text.append(PlainText.line(notice.text())).append("\n\n");
        line(text, "herd", notice.herd());
        line(text, "when", notice.at().truncatedTo(ChronoUnit.SECONDS).toString());
        if (notice.count() > 1) {
            Instant last = notice.last().truncatedTo(ChronoUnit.SECONDS);
            line(text, "times", notice.count() + ", most recently at " + last);
        }
        if (!notice.run().isEmpty()) {
            line(text, "run", "runi runs show " + notice.run());
        }
        notice.commands().forEach(it -> line(text, "next", it));
        String link = console == null ? "" : console + page(notice);
        if (!link.isEmpty()) {
            line(text, "link", link);
        }
        if (!notice.acknowledged()) {
            line(text, "seen", "runi notices ack " + notice.key());
        }
        return new Message(
                notice.key() + "@" + barn,
                PlainText.line(subject(notice)),
                text.toString(),
                notice,
                link);
    }

    /** Returns the console's page for the alert's run or deployment, or else its start page. */
    private static String page(Notice notice) {
        if (!notice.run().isEmpty()) {
            return "#/runs/" + URLEncoder.encode(notice.run(), StandardCharsets.UTF_8);
        }
        return Herd.validName(notice.herd()) && Herd.validName(notice.about())
                ? "#/schedule/" + notice.herd() + "/" + notice.about()
                : "";
    }

    /** Returns a test message, which is not recorded in the Barn. */
    static Message trial(String receiver, Instant now, String barn, @Nullable URI console) {
        Notice notice =
                new Notice(
                        "test/" + receiver + "/" + now.getEpochSecond(),
                        Notice.Kind.TEST,
                        "-",
                        "test",
                        "",
                        "this is a test of receiver '" + receiver + "'; no action is required",
                        now,
                        "");
        String link = Objects.toString(console, "");
        return new Message(
                notice.key() + "@" + barn,
                subject(notice),
                notice.text() + "\n" + (link.isEmpty() ? "" : link + "\n"),
                notice,
                link);
    }

    private static void line(StringBuilder text, String name, String value) {
        text.append("%-6s %s%n".formatted(name + ":", PlainText.line(value)));
    }

    private static String subject(Notice notice) {
        String about = "Runink: " + notice.about();
        if (notice.ofBackfill()) {
            return about
                    + (notice.kind() == Notice.Kind.SUCCEEDED
                            ? " completed a backfill"
                            : " has failed partitions in a backfill");
        }
        return switch (notice.kind()) {
            case REJECTED -> about + " rejected rows";
            case SUCCEEDED -> about + " succeeded";
            case FAILED -> about + " failed";
            case LATE -> about + " is late";
            case HELD -> about + " is held for review of its outputs";
            case QUARANTINE -> about + " failed: too many rows violated a rule";
            case RECOVERED -> about + " has recovered";
            case DRIFT -> about + " reads a source whose schema has changed";
            case APPROVAL -> about + " waits for approval";
            case OUTDATED -> about + " has outdated datasets";
            case INCOMPLETE -> about + " has missing partitions";
            case TEST -> "Runink: test alert";
            case FLOOD -> "Runink: too many alerts in herd " + notice.herd();
        };
    }
}
