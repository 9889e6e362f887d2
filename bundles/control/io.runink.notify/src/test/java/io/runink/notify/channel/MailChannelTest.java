package io.runink.notify.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.subethamail.smtp.auth.EasyAuthenticationHandlerFactory;
import org.subethamail.smtp.auth.LoginFailedException;
import org.subethamail.smtp.helper.SimpleMessageListener;
import org.subethamail.smtp.server.SMTPServer;

/** Uses real local mail servers. */
final class MailChannelTest {

    @TempDir static Path folder;

    private static final List<MimeMessage> MAILS = new CopyOnWriteArrayList<>();
    private static final MailChannel CHANNEL = new MailChannel();
    private static LoopbackTls tls;
    private static SMTPServer strict;
    private static SMTPServer open;

    /** Stores the received messages. */
    private static final class Inbox implements SimpleMessageListener {
        @Override
        public boolean accept(String from, String recipient) {
            return !recipient.startsWith("nobody");
        }

        @Override
        public void deliver(String from, String recipient, InputStream data) throws IOException {
            try {
                MAILS.add(new MimeMessage(Session.getInstance(new Properties()), data));
            } catch (jakarta.mail.MessagingException e) {
                throw new IOException(e);
            }
        }
    }

    @BeforeAll
    static void start() throws Exception {
        tls = LoopbackTls.in(folder);
        strict =
                SMTPServer.port(0)
                        .bindAddress(InetAddress.getLoopbackAddress())
                        .simpleMessageListener(new Inbox())
                        .startTlsSocketFactory(tls.context())
                        .requireTLS()
                        .requireAuth()
                        .authenticationHandlerFactory(
                                new EasyAuthenticationHandlerFactory((user, password, context) -> {
                                    if (!user.equals("runink") || !password.equals("ops/mail")) {
                                        throw new LoginFailedException();
                                    }
                                }))
                        .build();
        open =
                SMTPServer.port(0)
                        .bindAddress(InetAddress.getLoopbackAddress())
                        .simpleMessageListener(new Inbox())
                        .build();
        strict.start();
        open.start();
    }

    @AfterAll
    static void stop() {
        strict.stop();
        open.stop();
    }

    @Test
    void sendsPlainTextByStartTlsWithALogin() throws Exception {
        MAILS.clear();
        FakeSettings settings = settings(strict, Map.of());

        CHANNEL.send(FakeSettings.message(), settings);
        CHANNEL.send(FakeSettings.message(), settings);

        assertThat(MAILS).hasSize(2);
        MimeMessage mail = MAILS.getFirst();
        assertThat(mail.getSubject()).isEqualTo("Runink: settle failed");
        assertThat(mail.getContentType()).startsWith("text/plain");
        assertThat(mail.getContent().toString().strip()).isEqualTo("RNK-X-001: '<b>$(id)</b>'; ü");
        assertThat(mail.getMessageID())
                .isEqualTo("<failed/r1@b1.runink>")
                .isEqualTo(MAILS.getLast().getMessageID());
        assertThat(mail.getHeader("Auto-Submitted")).containsExactly("auto-generated");
    }

    @Test
    void aPasswordIsSentToTheRightServerOnly() {
        FakeSettings wrong = settings(strict, Map.of("password", "ops/other"));
        assertThatThrownBy(() -> CHANNEL.send(FakeSettings.message(), wrong))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("535")
                .hasMessageNotContaining("ops/other");
        FakeSettings unknown = settings(strict, Map.of("ca", ""));
        assertThatThrownBy(() -> CHANNEL.send(FakeSettings.message(), unknown))
                .hasMessageContaining("TLS");
        FakeSettings clear = settings(open, Map.of());
        assertThatThrownBy(() -> CHANNEL.send(FakeSettings.message(), clear))
                .hasMessageContaining("STARTTLS");
        assertThat(CHANNEL.contradiction(settings(open, Map.of("tls", "off")))).isPresent();
        assertThat(CHANNEL.contradiction(settings(open, Map.of("user", "")))).isPresent();
    }

    @Test
    void sendsInClearWhereTheOperatorSaysSo() throws Exception {
        MAILS.clear();
        Map<String, String> clear = Map.of("tls", "off", "user", "", "password", "", "ca", "");

        CHANNEL.send(FakeSettings.message(), settings(open, clear));
        assertThat(MAILS).hasSize(1);

        Map<String, String> unknown = new HashMap<>(clear);
        unknown.put("to", "ops@example.org,nobody@example.org");
        assertThatThrownBy(() ->
                        CHANNEL.send(FakeSettings.message(), settings(open, Map.copyOf(unknown))))
                .isInstanceOf(IOException.class);
        assertThat(MAILS).hasSize(1);
    }

    private static FakeSettings settings(SMTPServer server, Map<String, String> others) {
        Map<String, String> values =
                new HashMap<>(
                        Map.of(
                                "host", "localhost:" + server.getPortAllocated(),
                                "to", "ops@example.org",
                                "from", "runink@example.org",
                                "user", "runink",
                                "password", "ops/mail",
                                "ca", tls.certificate().toString()));
        values.putAll(others);
        return new FakeSettings(CHANNEL.descriptor(), Map.copyOf(values));
    }
}
