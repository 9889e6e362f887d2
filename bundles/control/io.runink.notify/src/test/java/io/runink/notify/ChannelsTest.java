package io.runink.notify;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.notice.Receiver;
import io.runink.notify.channel.CommandChannel;
import io.runink.notify.channel.MailChannel;
import io.runink.notify.channel.SlackChannel;
import io.runink.notify.channel.WebhookChannel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ChannelsTest {

    private final Channels channels =
            new Channels(
                    () ->
                            List.of(
                                    new MailChannel(),
                                    new WebhookChannel(),
                                    new CommandChannel(),
                                    new SlackChannel()),
                    (herd, name) ->
                            name.equals("mail") ? Optional.of(new byte[] {1}) : Optional.empty());

    @Test
    void aReceiverIsCheckedBeforeItIsKept() {
        assertThatCode(() ->
                        check(
                                "mail",
                                Map.of(
                                        "to", "a@b.org,c@b.org",
                                        "from", "r@b.org",
                                        "host", "mail.b.org",
                                        "user", "r",
                                        "password", "ops/mail")))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> check("mial", Map.of()))
                .hasMessageStartingWith("RNK-NOTIFY-001")
                .hasMessageContaining("did you mean 'mail'?");
        assertThatThrownBy(() -> check("command", Map.of("paht", "/bin/true")))
                .hasMessageContaining("RNK-NOTIFY-002")
                .hasMessageContaining("RNK-NOTIFY-003")
                .hasMessageContaining("did you mean 'path'?");
        assertThatThrownBy(() -> check("command", Map.of("path", "true; rm")))
                .hasMessageStartingWith("RNK-NOTIFY-004");
        for (String url : List.of("http://h:/", "http://u:p@h/", "ftp://h/", "h", "http://h/ x")) {
            assertThatThrownBy(() -> check("webhook", Map.of("url", url)))
                    .hasMessageStartingWith("RNK-NOTIFY-004");
        }
        assertThatCode(() -> check("webhook", Map.of("url", "http://[::1]:80/a?b=c")))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> check("webhook", Map.of()))
                .hasMessageStartingWith("RNK-NOTIFY-004")
                .hasMessageContaining("exactly one of");
    }

    @Test
    void aSecretThatIsGivenInPlaceOfItsNameIsNotRepeated() {
        assertThatThrownBy(() -> check("webhook", Map.of("url", "http://h/", "key", "S3cret!")))
                .hasMessageStartingWith("RNK-NOTIFY-004")
                .hasMessageNotContaining("S3cret!");
        assertThatThrownBy(() -> check("webhook", Map.of("url", "http://h/", "key", "ops/no")))
                .hasMessageStartingWith("RNK-NOTIFY-005")
                .hasMessageContaining("runi secrets put no --herd ops");
    }

    @Test
    void aChatUrlMustBeASecretAndAThresholdMustBeValid() {
        assertThatThrownBy(() -> check("slack", Map.of("url", "http://h/T0K3N")))
                .hasMessageContaining("requires the setting 'secret-url'")
                .hasMessageNotContaining("T0K3N");
        assertThatThrownBy(() ->
                        check("slack", Map.of("secret-url", "ops/mail", "min-rejected", "101%")))
                .hasMessageStartingWith("RNK-NOTIFY-004");
        assertThatCode(() ->
                        check("slack", Map.of("secret-url", "ops/mail", "min-rejected", "0.5%")))
                .doesNotThrowAnyException();
    }

    private void check(String channel, Map<String, String> settings) {
        channels.check(new Receiver("ops", channel, new TreeMap<>(settings), List.of(), List.of()));
    }
}
