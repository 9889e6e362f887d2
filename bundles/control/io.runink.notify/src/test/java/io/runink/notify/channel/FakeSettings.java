package io.runink.notify.channel;

import io.runink.api.notice.ChannelDescriptor;
import io.runink.api.notice.Notice;
import io.runink.spi.notice.ChannelSettings;
import io.runink.spi.notice.Message;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;

/** Test settings in which the value of each secret is its name. */
record FakeSettings(ChannelDescriptor channel, Map<String, String> values)
        implements ChannelSettings {

    /** Returns an alert whose text attempts an injection. */
    static Message message() {
        Notice notice =
                new Notice(
                        "failed/r1",
                        Notice.Kind.FAILED,
                        "farm",
                        "settle",
                        "r1",
                        "RNK-X-001: '<b>$(id)</b>'; ü",
                        Instant.parse("2027-03-28T04:00:00Z"),
                        "n1");
        return new Message("failed/r1@b1", "Runink: settle failed", notice.text(), notice);
    }

    @Override
    public String text(String name) {
        String standard =
                channel.settings().stream()
                        .filter(it -> it.name().equals(name))
                        .map(it -> Objects.requireNonNullElse(it.standard(), ""))
                        .findFirst()
                        .orElseThrow();
        return values.getOrDefault(name, standard);
    }

    @Override
    public byte[] secret(String name) {
        return text(name).getBytes(StandardCharsets.UTF_8);
    }
}
