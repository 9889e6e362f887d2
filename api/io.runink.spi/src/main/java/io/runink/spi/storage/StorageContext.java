package io.runink.spi.storage;

import io.runink.api.dag.RemoteUri;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.secret.Secrets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The resources granted to a storage system, for either a source or a sink.
 *
 * @param uri the dataset's absolute URI
 * @param configuration the values of all of the plugin's settings
 * @param secrets the secrets that the scenario specifies
 * @param network access to the hosts that the scenario declares
 * @param options the options that the scenario sets
 */
public record StorageContext(
        RemoteUri uri,
        Map<String, String> configuration,
        Secrets secrets,
        Network network,
        Map<String, List<String>> options) {

    public StorageContext {
        configuration = Map.copyOf(configuration);
        options = Map.copyOf(options);
    }

    /** Returns the resources of a source. */
    public static StorageContext of(SourceContext source) {
        return new StorageContext(
                address(source.uri()),
                source.configuration(),
                source.secrets(),
                source.network(),
                source.options());
    }

    static StorageContext of(SinkContext sink) {
        return new StorageContext(
                address(sink.uri()),
                sink.configuration(),
                sink.secrets(),
                sink.network(),
                sink.options());
    }

    private static RemoteUri address(String uri) {
        return RemoteUri.parse(uri)
                .orElseThrow(() -> new IllegalArgumentException("'" + uri + "' has no host"));
    }

    /** Returns the value of a single-valued option, if the scenario sets it. */
    public Optional<String> option(String name) {
        return Optional.ofNullable(options.get(name)).map(List::getFirst);
    }
}
