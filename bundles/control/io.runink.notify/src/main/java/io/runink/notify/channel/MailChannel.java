package io.runink.notify.channel;

import io.runink.api.error.TrustStoreHint;
import io.runink.api.notice.ChannelDescriptor;
import io.runink.api.notice.ChannelDescriptor.Setting;
import io.runink.api.secret.TlsTrust;
import io.runink.spi.notice.ChannelSettings;
import io.runink.spi.notice.Message;
import io.runink.spi.notice.NoticeChannel;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/** Sends alerts as plain-text email over SMTP. */
@Component
public final class MailChannel implements NoticeChannel {

    private static final String MILLIS = "30000";

    private static final String ADDRESS = "[^\\s,@<>]+@[^\\s,@<>]+";

    private static final ChannelDescriptor DESCRIPTOR =
            new ChannelDescriptor(
                    "mail",
                    "sends email over SMTP",
                    List.of(
                            Setting.required(
                                    "to",
                                    ADDRESS + "(," + ADDRESS + ")*",
                                    "comma-separated addresses"),
                            Setting.required("from", ADDRESS, "the sender's address"),
                            Setting.required(
                                    "host",
                                    "[A-Za-z0-9.-]+(:[0-9]{1,5})?",
                                    "mail server, with its port if it is not the default"),
                            Setting.optional(
                                    "tls",
                                    "starttls",
                                    "starttls|tls|off",
                                    "starttls (port 587), tls (465) or off (25)"),
                            Setting.optional("user", "", "\\S+", "login user name"),
                            Setting.secret("password", "HERD/NAME of the user's password"),
                            Setting.optional(
                                    "ca",
                                    "",
                                    "/\\S+",
                                    "PEM file of certificates to trust instead of the JDK's")));

    /** Called by Declarative Services. */
    @Activate
    public MailChannel() {}

    @Override
    public ChannelDescriptor descriptor() {
        return DESCRIPTOR;
    }

    @Override
    public Optional<String> contradiction(ChannelSettings settings) {
        if (settings.text("user").isEmpty() != settings.text("password").isEmpty()) {
            return Optional.of("'user' and 'password' must be specified together");
        }
        return settings.text("tls").equals("off") && !settings.text("user").isEmpty()
                ? Optional.of("with 'tls=off', the password would be sent unencrypted")
                : Optional.empty();
    }

    @Override
    public void send(Message message, ChannelSettings settings) throws IOException {
        String user = settings.text("user");
        byte[] password = settings.secret("password");
        try {
            Session session = Session.getInstance(properties(settings));
            MimeMessage mail = mail(message, settings, session);
            try (Transport transport = session.getTransport("smtp")) {
                if (user.isEmpty()) {
                    transport.connect();
                } else {
                    transport.connect(user, new String(password, StandardCharsets.UTF_8));
                }
                transport.sendMessage(mail, mail.getAllRecipients());
            }
        } catch (MessagingException e) {
            throw new IOException(reason(e) + TrustStoreHint.of(e), e);
        } finally {
            Arrays.fill(password, (byte) 0);
        }
    }

    /** Includes the nested exception, because the outer message is often uninformative. */
    private static String reason(MessagingException failure) {
        Exception next = failure.getNextException();
        String text = String.valueOf(failure.getMessage()).strip();
        return next == null || next.getMessage() == null
                ? text
                : text + " (" + next.getMessage().strip() + ")";
    }

    private static Properties properties(ChannelSettings settings) throws IOException {
        String tls = settings.text("tls");
        String[] host = settings.text("host").split(":", 2);
        String port =
                switch (tls) {
                    case "tls" -> "465";
                    case "off" -> "25";
                    default -> "587";
                };
        Properties properties = new Properties();
        properties.put("mail.smtp.host", host[0]);
        properties.put("mail.smtp.port", host.length > 1 ? host[1] : port);
        properties.put("mail.smtp.connectiontimeout", MILLIS);
        properties.put("mail.smtp.timeout", MILLIS);
        properties.put("mail.smtp.writetimeout", MILLIS);
        properties.put("mail.smtp.auth", Boolean.toString(!settings.text("user").isEmpty()));
        properties.put("mail.smtp.ssl.enable", Boolean.toString(tls.equals("tls")));
        properties.put("mail.smtp.starttls.enable", Boolean.toString(tls.equals("starttls")));
        // Otherwise a man in the middle could strip STARTTLS.
        properties.put("mail.smtp.starttls.required", Boolean.toString(tls.equals("starttls")));
        properties.put("mail.smtp.ssl.checkserveridentity", "true");
        properties.put(
                "mail.smtp.ssl.socketFactory",
                TlsTrust.ofFile(settings.text("ca")).getSocketFactory());
        return properties;
    }

    private static MimeMessage mail(Message message, ChannelSettings settings, Session session)
            throws MessagingException {
        MimeMessage mail = new IdentifiedMail(session, message.id());
        mail.setFrom(new InternetAddress(settings.text("from")));
        mail.setRecipients(
                jakarta.mail.Message.RecipientType.TO, InternetAddress.parse(settings.text("to")));
        mail.setSubject(message.subject(), StandardCharsets.UTF_8.name());
        mail.setText(message.text(), StandardCharsets.UTF_8.name());
        mail.setSentDate(Date.from(message.notice().at()));
        // Suppress automatic replies such as out-of-office messages (RFC 3834).
        mail.setHeader("Auto-Submitted", "auto-generated");
        mail.saveChanges();
        return mail;
    }

    /** An email whose Message-ID derives from the alert, so that clients can detect duplicates. */
    private static final class IdentifiedMail extends MimeMessage {

        private final String id;

        IdentifiedMail(Session session, String id) {
            super(session);
            this.id = id;
        }

        @Override
        protected void updateMessageID() throws MessagingException {
            setHeader("Message-ID", "<" + id + ".runink>");
        }
    }
}
