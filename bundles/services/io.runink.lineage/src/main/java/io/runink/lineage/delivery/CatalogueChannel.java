package io.runink.lineage.delivery;

import io.runink.api.notice.ChannelDescriptor;
import io.runink.api.notice.ChannelDescriptor.Setting;
import io.runink.api.notice.Notice;
import io.runink.spi.notice.ChannelSettings;
import io.runink.spi.notice.Message;
import io.runink.spi.notice.NoticeChannel;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.InstantSource;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/**
 * Exposes catalogs as receivers, so that they are configured, tested and listed like any other. A
 * catalog receives only lineage events; alerts are accepted and discarded.
 */
@Component(service = NoticeChannel.class)
public final class CatalogueChannel implements NoticeChannel {

    static final String NAME = "openlineage";

    /** A URL with a host name or IP address, and an optional port and path. */
    private static final String URL =
            "https?://([^\\s/@:?#\\[\\]]+|\\[[0-9a-fA-F:.]+\\])(:[0-9]{1,5})?(/[\\w./~%-]*)?";

    static final ChannelDescriptor DESCRIPTOR =
            new ChannelDescriptor(
                    NAME,
                    "sends the lineage of all runs to a catalog",
                    List.of(
                            Setting.required(
                                    "url",
                                    URL,
                                    "URL that accepts events: http://host/api/v1/lineage"),
                            Setting.secret(
                                    "token", "secret (HERD/NAME) that contains the bearer token"),
                            Setting.optional(
                                    "events",
                                    "all",
                                    "all|runs",
                                    "all, or runs to omit the events of steps"),
                            Setting.optional(
                                    "ca",
                                    "",
                                    "/\\S+",
                                    "PEM file of certificates to trust instead of the JDK's")));

    /** Called by Declarative Services. */
    @Activate
    public CatalogueChannel() {}

    @Override
    public ChannelDescriptor descriptor() {
        return DESCRIPTOR;
    }

    @Override
    public void send(Message message, ChannelSettings settings) throws IOException {
        if (message.notice().kind() != Notice.Kind.TEST) {
            return;
        }
        try (CatalogClient catalogue = new CatalogClient(settings, InstantSource.system())) {
            switch (catalogue.send(CatalogClient.trial(message.notice().at()))) {
                case CatalogClient.Taken _ -> {
                    // The test succeeded.
                }
                case CatalogClient.Refused(String problem) -> throw new IOException(problem);
                case CatalogClient.Later(String problem, _, _) -> throw new IOException(problem);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the server stopped");
        }
    }
}
