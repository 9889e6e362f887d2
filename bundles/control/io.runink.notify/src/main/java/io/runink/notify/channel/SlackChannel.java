package io.runink.notify.channel;

import io.runink.api.error.PlainText;
import io.runink.api.notice.ChannelDescriptor;
import io.runink.json.Json;
import io.runink.spi.notice.ChannelSettings;
import io.runink.spi.notice.Message;
import io.runink.spi.notice.NoticeChannel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/**
 * Posts alerts to a Slack incoming webhook. Alert text is sent only as {@code plain_text}, in which
 * Slack creates no mentions, links or formatting.
 */
@Component
public final class SlackChannel implements NoticeChannel {

    /** Block Kit's limit for a header block. Slack rejects messages that exceed a limit. */
    private static final int HEADER_MAX = 150;

    /** Block Kit's limit for a text object. */
    private static final int TEXT_MAX = 3000;

    private static final ChannelDescriptor DESCRIPTOR =
            new ChannelDescriptor(
                    "slack",
                    "posts to a Slack channel",
                    List.of(
                            HttpPost.secretUrl(
                                    "HERD/NAME of a secret with the incoming webhook's URL"),
                            HttpPost.CA));

    /** Called by Declarative Services. */
    @Activate
    public SlackChannel() {}

    @Override
    public ChannelDescriptor descriptor() {
        return DESCRIPTOR;
    }

    @Override
    public void send(Message message, ChannelSettings settings) throws IOException {
        List<Object> blocks = new ArrayList<>();
        blocks.add(block("header", plain(message.subject(), HEADER_MAX)));
        blocks.add(block("section", plain(message.notice().text(), TEXT_MAX)));
        blocks.add(
                Map.of(
                        "type",
                        "context",
                        "elements",
                        List.of(plain(AlertPayload.details(message.notice()), TEXT_MAX))));
        if (!message.link().isEmpty()) {
            // A button would require an app with an interactivity endpoint.
            String link = "<" + escaped(message.link(), TEXT_MAX) + "|Open in Runink>";
            blocks.add(block("section", Map.of("type", "mrkdwn", "text", link, "verbatim", true)));
        }
        // Notifications show 'text' instead of the blocks.
        Map<String, Object> body =
                Map.of(
                        "text", escaped(message.subject(), HEADER_MAX),
                        "mrkdwn", false,
                        "unfurl_links", false,
                        "unfurl_media", false,
                        "blocks", blocks);
        HttpPost.send(HttpPost.secretUrl(settings), Json.bytes(body), Map.of(), settings);
    }

    private static Map<String, Object> block(String type, Map<String, Object> text) {
        return Map.of("type", type, "text", text);
    }

    /** Returns a text object, which must not be empty. */
    private static Map<String, Object> plain(String text, int max) {
        return Map.of(
                "type",
                "plain_text",
                "text",
                text.isBlank() ? "-" : escaped(text, max),
                "emoji",
                false);
    }

    /** Escapes Slack's three control characters, and shortens the text between escapes. */
    private static String escaped(String text, int max) {
        String escaped =
                PlainText.line(text)
                        .replace("&", "&amp;")
                        .replace("<", "&lt;")
                        .replace(">", "&gt;");
        return AlertPayload.shortened(escaped, max).replaceFirst("&[a-z]*…$", "…");
    }
}
