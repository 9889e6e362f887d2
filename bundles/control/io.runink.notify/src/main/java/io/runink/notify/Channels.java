package io.runink.notify;

import io.runink.api.error.EditDistance;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.notice.ChannelDescriptor;
import io.runink.api.notice.ChannelDescriptor.Setting;
import io.runink.api.notice.Receiver;
import io.runink.spi.notice.ChannelSettings;
import io.runink.spi.notice.DeliveryException;
import io.runink.spi.notice.Message;
import io.runink.spi.notice.NoticeChannel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Validates receivers against the available channels, and sends messages through them.
 *
 * @param all the supplier of the currently registered channels
 * @param vault the lookup of secrets by herd and name
 */
record Channels(
        Supplier<Collection<NoticeChannel>> all,
        BiFunction<String, String, Optional<byte[]>> vault) {

    List<ChannelDescriptor> descriptors() {
        return all.get().stream()
                .map(Channels::descriptor)
                .sorted(Comparator.comparing(ChannelDescriptor::name))
                .toList();
    }

    /** Returns a channel's descriptor with the setting that all receivers of alerts have. */
    private static ChannelDescriptor descriptor(NoticeChannel channel) {
        ChannelDescriptor own = channel.descriptor();
        List<Setting> settings = new ArrayList<>(own.settings());
        if (!own.name().equals(Receiver.CATALOG)) {
            settings.add(Receiver.MIN_REJECTED);
        }
        return new ChannelDescriptor(own.name(), own.description(), settings);
    }

    /** Validates a receiver, and reports all of its problems at once. */
    void check(Receiver receiver) {
        NoticeChannel channel = channel(receiver);
        List<Setting> known = descriptor(channel).settings();
        List<String> names = known.stream().map(Setting::name).toList();
        List<Problem> problems = new ArrayList<>();
        for (String name : receiver.settings().keySet()) {
            if (!names.contains(name)) {
                problems.add(
                        NotifyError.UNKNOWN_SETTING.problem(
                                "channel '%s' has no setting '%s', expected one of %s"
                                        .formatted(
                                                receiver.channel(), name, String.join(", ", names)),
                                EditDistance.nearest(name, names)
                                        .map(near -> "did you mean '" + near + "'?")
                                        .orElse("see 'runi receivers channels'")));
            }
        }
        known.forEach(it -> problem(receiver, it).ifPresent(problems::add));
        if (problems.isEmpty()) {
            channel.contradiction(new Settings(channel.descriptor(), receiver))
                    .map(it ->
                            NotifyError.BAD_SETTING.problem(
                                    "receiver '" + receiver.name() + "': " + it,
                                    "see 'runi receivers channels'"))
                    .ifPresent(problems::add);
        }
        if (!problems.isEmpty()) {
            throw new RuninkException(problems);
        }
    }

    private Optional<Problem> problem(Receiver receiver, Setting setting) {
        String value = receiver.settings().get(setting.name());
        if (value == null) {
            return setting.standard() != null
                    ? Optional.empty()
                    : Optional.of(
                            NotifyError.MISSING_SETTING.problem(
                                    "receiver '%s' requires the setting '%s': %s"
                                            .formatted(
                                                    receiver.name(),
                                                    setting.name(),
                                                    setting.description()),
                                    "add '" + setting.name() + "=…'"));
        }
        if (!setting.form().matcher(value).matches()) {
            // Do not echo the value: the user may have given the secret instead of its name.
            String shown = setting.secret() ? "is not of the form HERD/NAME" : "is '" + value + "'";
            return Optional.of(
                    NotifyError.BAD_SETTING.problem(
                            "setting '%s' %s, expected %s"
                                    .formatted(setting.name(), shown, setting.description()),
                            setting.secret()
                                    ? "store the value with 'runi secrets put', and specify the"
                                            + " secret's name"
                                    : "correct the value"));
        }
        return setting.secret() && vault(value).isEmpty()
                ? Optional.of(missing(value))
                : Optional.empty();
    }

    private static Problem missing(String secret) {
        return NotifyError.NO_SECRET.problem(
                "secret '" + secret + "' does not exist",
                "run 'runi secrets put %s --herd %s'"
                        .formatted(
                                secret.substring(secret.indexOf('/') + 1),
                                secret.substring(0, secret.indexOf('/'))));
    }

    private Optional<byte[]> vault(String secret) {
        int slash = secret.indexOf('/');
        return vault.apply(secret.substring(0, slash), secret.substring(slash + 1));
    }

    /**
     * Sends a message once, without retrying.
     *
     * @throws RuninkException if the message is not accepted, with the channel's failure as cause
     */
    void send(Message message, Receiver receiver) {
        NoticeChannel channel = channel(receiver);
        try {
            channel.send(message, new Settings(channel.descriptor(), receiver));
        } catch (RuninkException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            // A bug in a third-party channel must not block the other channels.
            String reason =
                    Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName());
            boolean permanent = e instanceof DeliveryException it && it.retryAfter().isEmpty();
            throw new RuninkException(
                    NotifyError.NOT_DELIVERED.problem(
                            "delivery to receiver '%s' failed: %s"
                                    .formatted(receiver.name(), reason),
                            "fix the receiver or its settings"
                                    + (permanent ? "" : "; the delivery will be retried")),
                    e);
        }
    }

    private NoticeChannel channel(Receiver receiver) {
        List<String> names = descriptors().stream().map(ChannelDescriptor::name).toList();
        return all.get().stream()
                .filter(it -> it.descriptor().name().equals(receiver.channel()))
                .findFirst()
                .orElseThrow(() ->
                        NotifyError.UNKNOWN_CHANNEL.exception(
                                "unknown channel '%s', expected one of %s"
                                        .formatted(receiver.channel(), String.join(", ", names)),
                                EditDistance.nearest(receiver.channel(), names)
                                        .map(near -> "did you mean '" + near + "'?")
                                        .orElse("see 'runi receivers channels'")));
    }

    /** The settings of one receiver. */
    private final class Settings implements ChannelSettings {

        private final ChannelDescriptor channel;
        private final Receiver receiver;

        Settings(ChannelDescriptor channel, Receiver receiver) {
            this.channel = channel;
            this.receiver = receiver;
        }

        @Override
        public String text(String name) {
            Setting setting =
                    channel.settings().stream()
                            .filter(it -> it.name().equals(name))
                            .findFirst()
                            .orElseThrow();
            return receiver.settings()
                    .getOrDefault(name, Objects.requireNonNullElse(setting.standard(), ""));
        }

        @Override
        public byte[] secret(String name) {
            String secret = text(name);
            return secret.isEmpty()
                    ? new byte[0]
                    : vault(secret).orElseThrow(() -> new RuninkException(missing(secret)));
        }
    }
}
