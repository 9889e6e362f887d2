package io.runink.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.runink.api.notice.Notice;
import io.runink.spi.notice.DeliveryException;
import io.runink.spi.notice.Message;
import io.runink.spi.notice.NoticeChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Slack and Teams messages, and the responses to them, with a server on loopback. */
final class ChatChannelsTest {

    private static final String MARKUP = "<!channel> [a](https://b.example) {{DATE(x)}} &";
    private static final String LINK = "https://runink.example.com/#/runs/r1";

    private HttpServer server;
    private volatile String request = "";
    private volatile int status = 200;
    private volatile String response = "ok";

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
                    if (status == 429) {
                        exchange.getResponseHeaders().add("Retry-After", "30");
                    }
                    exchange.sendResponseHeaders(status, 0);
                    exchange.getResponseBody().write(response.getBytes(UTF_8));
                    exchange.close();
                });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void send(NoticeChannel channel, String text) throws IOException {
        Notice notice =
                new Notice(
                        "failed/r1",
                        Notice.Kind.FAILED,
                        "farm",
                        "sow",
                        "r1",
                        text,
                        Instant.EPOCH,
                        "n1");
        String url = "http://localhost:" + server.getAddress().getPort() + "/T0K3N?sig=S1G%2Bx";
        channel.send(
                new Message("id", text, text, notice, LINK),
                new FakeSettings(channel.descriptor(), Map.of("secret-url", url)));
    }

    @Test
    void slackGetsEscapedPlainTextAndOnlyTheConsolesLink() throws IOException {
        send(new SlackChannel(), MARKUP);

        String text = "&lt;!channel&gt; [a](https://b.example) {{DATE(x)}} &amp;";
        assertThat(request)
                .contains("\"mrkdwn\":false,\"text\":\"" + text + "\"")
                .contains("\"text\":\"" + text + "\",\"type\":\"plain_text\"},\"type\":\"section\"")
                .contains("\"<" + LINK + "|Open in Runink>\",\"type\":\"mrkdwn\"")
                .containsOnlyOnce("<");
    }

    @Test
    void slacksLimitsApplyAfterEscaping() throws IOException {
        send(new SlackChannel(), "&".repeat(1000));

        assertThat(request)
                .contains("\"" + "&amp;".repeat(29) + "…\"")
                .contains("\"" + "&amp;".repeat(599) + "…\"");
    }

    @Test
    void teamsGetsACardWithoutElementsThatInterpretMarkdown() throws IOException {
        status = 202;
        send(new TeamsChannel(), MARKUP);

        assertThat(request)
                .startsWith("{\"attachments\":[{\"content\":{")
                .endsWith(
                        "\"contentType\":\"application/vnd.microsoft.card.adaptive\"}],\"type\":\"message\"}")
                .contains("[a](https://b.example) { {DATE(x)}} &\",\"type\":\"TextRun\"")
                .contains("\"type\":\"Action.OpenUrl\",\"url\":\"" + LINK)
                .doesNotContain("\"TextBlock\"", "FactSet");
    }

    @Test
    void theResponseDecidesWhetherAndWhenToRetry() {
        status = 400;
        response = "invalid_payload";
        assertThatThrownBy(() -> send(new SlackChannel(), "a"))
                .hasMessage("it responded with status 400 (invalid_payload)")
                .isInstanceOfSatisfying(
                        DeliveryException.class, it -> assertThat(it.retryAfter()).isEmpty());
        status = 429;
        assertThatThrownBy(() -> send(new SlackChannel(), "a"))
                .isInstanceOfSatisfying(
                        DeliveryException.class,
                        it -> assertThat(it.retryAfter()).contains(Duration.ofSeconds(30)));
    }

    @Test
    void anAlertForAWorkflowThatIsSwitchedOffIsRetried() {
        status = 400;
        response = "{\"error\":{\"code\":\"WorkflowTriggerIsNotEnabled\"}}";

        assertThatThrownBy(() -> send(new TeamsChannel(), "a"))
                .isExactlyInstanceOf(IOException.class)
                .hasMessageContaining("WorkflowTriggerIsNotEnabled");
    }

    @Test
    void aResponseThatQuotesTheUrlDoesNotRevealIt() {
        status = 404;
        response = "no route /T0K3N?sig=S1G%2Bx for S1G+x " + "z".repeat(100_000);

        assertThatThrownBy(() -> send(new TeamsChannel(), "a"))
                .isExactlyInstanceOf(IOException.class)
                .hasMessageMatching("it responded with status 404 \\(no route [^TS]{1,200}\\)");
    }
}
