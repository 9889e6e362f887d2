package io.runink.notify.channel;

import io.runink.api.error.PlainText;
import io.runink.api.notice.ChannelDescriptor;
import io.runink.json.Json;
import io.runink.spi.notice.ChannelSettings;
import io.runink.spi.notice.Message;
import io.runink.spi.notice.NoticeChannel;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/**
 * Posts alerts as Adaptive Cards to a Microsoft Teams Workflows webhook. Alert text is sent only in
 * {@code TextRun} elements, because {@code TextBlock} and {@code FactSet} interpret Markdown.
 */
@Component
public final class TeamsChannel implements NoticeChannel {

    /** Three texts of this length, in any script, stay below Teams' limit of 28 KB per message. */
    private static final int TEXT_MAX = 1200;

    private static final ChannelDescriptor DESCRIPTOR =
            new ChannelDescriptor(
                    "teams",
                    "posts to a Microsoft Teams channel or chat",
                    List.of(
                            HttpPost.secretUrl(
                                    "HERD/NAME of a secret with the workflow's webhook URL"),
                            HttpPost.CA));

    /** Called by Declarative Services. */
    @Activate
    public TeamsChannel() {}

    @Override
    public ChannelDescriptor descriptor() {
        return DESCRIPTOR;
    }

    @Override
    public void send(Message message, ChannelSettings settings) throws IOException {
        List<Object> body =
                List.of(
                        paragraph(message.subject(), "weight", "Bolder"),
                        paragraph(message.notice().text(), "weight", "Default"),
                        paragraph(AlertPayload.details(message.notice()), "size", "Small"));
        Map<String, String> open =
                Map.of("type", "Action.OpenUrl", "title", "Open in Runink", "url", message.link());
        Map<String, Object> card =
                Map.of(
                        "$schema", "http://adaptivecards.io/schemas/adaptive-card.json",
                        "type", "AdaptiveCard",
                        "version", "1.2",
                        "body", body,
                        "actions", message.link().isEmpty() ? List.of() : List.of(open));
        Map<String, Object> attachment =
                Map.of("contentType", "application/vnd.microsoft.card.adaptive", "content", card);
        byte[] json = Json.bytes(Map.of("type", "message", "attachments", List.of(attachment)));
        HttpPost.send(HttpPost.secretUrl(settings), json, Map.of(), settings);
    }

    private static Map<String, Object> paragraph(String text, String property, String value) {
        // Renderers evaluate {{DATE(…)}} and {{TIME(…)}} in any text.
        String literal = PlainText.line(text).replaceAll("\\{(?=\\{)", "{ ");
        Map<String, String> run =
                Map.of(
                        "type",
                        "TextRun",
                        "text",
                        AlertPayload.shortened(literal, TEXT_MAX),
                        property,
                        value);
        return Map.of("type", "RichTextBlock", "inlines", List.of(run));
    }
}
