package io.runink.notify.channel;

import io.runink.api.notice.ChannelDescriptor;
import io.runink.api.notice.ChannelDescriptor.Setting;
import io.runink.spi.notice.ChannelSettings;
import io.runink.spi.notice.Message;
import io.runink.spi.notice.NoticeChannel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/** Posts alerts as JSON, signed according to Standard Webhooks 1.0.0. */
@Component
public final class WebhookChannel implements NoticeChannel {

    /** The specification's prefix for Base64 keys. Any other string is used as the raw key. */
    private static final String PREFIX = "whsec_";

    private static final ChannelDescriptor DESCRIPTOR =
            new ChannelDescriptor(
                    "webhook",
                    "posts JSON to a URL",
                    List.of(
                            Setting.optional(
                                    "url", "", HttpPost.URL, "a URL without a user or password"),
                            Setting.secret(
                                    "secret-url", "HERD/NAME of a secret that contains the URL"),
                            Setting.secret("key", "HERD/NAME of the HMAC-SHA256 signing key"),
                            HttpPost.CA));

    private final InstantSource clock;

    /** Called by Declarative Services. */
    @Activate
    public WebhookChannel() {
        this(InstantSource.system());
    }

    WebhookChannel(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public ChannelDescriptor descriptor() {
        return DESCRIPTOR;
    }

    @Override
    public Optional<String> contradiction(ChannelSettings settings) {
        return settings.text("url").isEmpty() == settings.text("secret-url").isEmpty()
                ? Optional.of("specify exactly one of 'url' and 'secret-url'")
                : Optional.empty();
    }

    @Override
    public void send(Message message, ChannelSettings settings) throws IOException {
        byte[] body = AlertPayload.json(message);
        String time = Long.toString(clock.instant().getEpochSecond());
        Map<String, String> headers =
                new HashMap<>(Map.of("webhook-id", message.id(), "webhook-timestamp", time));
        byte[] key = settings.secret("key");
        if (key.length > 0) {
            headers.put("webhook-signature", "v1," + signature(key, message.id(), time, body));
        }
        String url = settings.text("url");
        HttpPost.send(url.isEmpty() ? HttpPost.secretUrl(settings) : url, body, headers, settings);
    }

    private static String signature(byte[] secret, String id, String time, byte[] body)
            throws IOException {
        byte[] key = key(secret);
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            ByteArrayOutputStream signed = new ByteArrayOutputStream();
            signed.writeBytes((id + "." + time + ".").getBytes(StandardCharsets.UTF_8));
            signed.writeBytes(body);
            return Base64.getEncoder().encodeToString(mac.doFinal(signed.toByteArray()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HmacSHA256 is not available in this JDK", e);
        } finally {
            Arrays.fill(key, (byte) 0);
            Arrays.fill(secret, (byte) 0);
        }
    }

    private static byte[] key(byte[] secret) throws IOException {
        String text = new String(secret, StandardCharsets.ISO_8859_1);
        if (!text.startsWith(PREFIX)) {
            return secret.clone();
        }
        try {
            return Base64.getDecoder().decode(text.substring(PREFIX.length()));
        } catch (IllegalArgumentException e) {
            throw new IOException("the key starts with '" + PREFIX + "' but is not valid Base64");
        }
    }
}
