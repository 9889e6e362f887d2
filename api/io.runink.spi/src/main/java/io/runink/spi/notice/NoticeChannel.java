package io.runink.spi.notice;

import io.runink.api.notice.ChannelDescriptor;
import java.io.IOException;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * A delivery channel for alerts, registered as an OSGi service by a bundle in {@code lib/bundles}.
 * Unlike pipeline plugins, it runs in the kernel, because it must also report runs that never
 * started.
 */
@ConsumerType
public interface NoticeChannel {

    /** Returns the channel's name and settings, against which receivers are validated. */
    ChannelDescriptor descriptor();

    /** Describes a conflict between individually valid settings; empty if there is none. */
    default Optional<String> contradiction(ChannelSettings settings) {
        return Optional.empty();
    }

    /**
     * Delivers a message and returns when it has been accepted. Must finish within one minute, and
     * may be called concurrently for different receivers.
     *
     * @throws IOException if the message was not accepted; it is retried later with the same ID,
     *     unless a {@link DeliveryException} says otherwise. The exception must give the reason and
     *     must not contain secrets
     */
    void send(Message message, ChannelSettings settings) throws IOException;
}
