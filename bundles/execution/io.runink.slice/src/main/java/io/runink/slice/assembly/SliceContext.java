package io.runink.slice.assembly;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.plan.ErasureWork;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.FileFormats;
import io.runink.api.slice.Claim;
import io.runink.api.slice.SourcePart;
import io.runink.slice.erasure.ErasureSource;
import io.runink.slice.erasure.QueueSource;
import io.runink.slice.host.Grants;
import io.runink.slice.host.NodeSecrets;
import io.runink.slice.part.CopyConnector;
import io.runink.slice.part.SlicePart;
import io.runink.slice.plugin.SlicePlugins;
import io.runink.slice.plugin.SlicePlugins.Provided;
import io.runink.slice.source.PluginFormat;
import io.runink.slice.source.SourceOpener;
import io.runink.slice.task.TaskChannel;
import io.runink.slice.trial.LogWorkSource;
import io.runink.slice.trial.TrialSource;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.ConnectorPlugin;
import io.runink.spi.connector.FileFormat;
import io.runink.spi.connector.NeededConnector;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.StagingFile;
import io.runink.spi.exchange.Exchange;
import io.runink.spi.secret.Secrets;
import io.runink.spi.storage.StorageConnector;
import io.runink.support.run.LogWork;
import io.runink.support.run.TrialOption;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;

/**
 * The inputs from which a slice builds its pipeline.
 *
 * @param grants the descriptors that were sent with the claim
 * @param secrets the secrets of all nodes, available until the pipeline is built; those in {@link
 *     #remoteSecrets} remain available while the slice runs
 * @param allocator the allocator for all batches
 * @param part the part of a source that the slice reads; null if it reads whole sources
 * @param task the channel to the agent; null where no task may be executed
 */
public record SliceContext(
        Claim claim,
        Grants grants,
        Secrets secrets,
        Network network,
        SlicePlugins plugins,
        Exchange exchange,
        BufferAllocator allocator,
        @Nullable SlicePart part,
        @Nullable TaskChannel task) {

    Dag dag() {
        return claim.dag();
    }

    /** Returns the settings of a plugin. */
    Map<String, String> settings(Provided<?> plugin) {
        return claim.configuration().getOrDefault(plugin.plugin(), Map.of());
    }

    /**
     * Creates the context of a file sink.
     *
     * @param output the stream that the sink writes to
     */
    SinkContext sink(Provided<Connector> connector, String node, String uri, OutputStream output) {
        return sink(connector, node, uri, output, StagingFile.NONE);
    }

    /**
     * Creates the context of a sink in an external system.
     *
     * @param staging the file that can store rows until the commit
     */
    SinkContext sink(Provided<Connector> connector, String node, String uri, StagingFile staging) {
        return sink(connector, node, uri, OutputStream.nullOutputStream(), staging);
    }

    private SinkContext sink(
            Provided<Connector> connector,
            String node,
            String uri,
            OutputStream output,
            StagingFile staging) {
        Map<String, List<String>> options =
                switch (dag().node(node)) {
                    case Node.Sink it -> it.options();
                    case Node.Dlq it -> it.connectorOptions();
                    case Node.Source _, Node.Step _ -> Map.of();
                };
        return new SinkContext(
                claim.staging() + "-" + dag().nodes().indexOf(dag().node(node)),
                // Runs that share a queue commit in any order, and must not fence each other.
                claim.issuer() + (dag().node(node) instanceof Node.Dlq ? "-" + claim.run() : ""),
                uri,
                output,
                settings(connector),
                secrets(node),
                network,
                options,
                sinkFormat(connector, uri, options),
                needed(connector, options),
                staging);
    }

    /**
     * Creates the opener for a source's readers.
     *
     * @param several whether the source has several files, in which case readers get no bookmark
     */
    public SourceOpener opener(
            Node.Source node, String uri, SourceColumns columns, boolean several) {
        Provided<Connector> connector = plugins.connector(scheme(uri));
        return new SourceOpener(
                node,
                dag().contract(node.contract()),
                new Provided<>(reader(node, connector.service()), connector.plugin()),
                settings(connector),
                secrets(node.name()),
                network,
                columns,
                several ? "" : claim.bookmarks().getOrDefault(node.name(), ""),
                format(connector, uri, node.options()),
                needed(connector, node.options()));
    }

    /** Returns the connector, or its adapter if the platform has generated the source. */
    private Connector reader(Node.Source node, Connector connector) {
        if (node.options().containsKey(ErasureWork.QUEUE)
                && connector instanceof StorageConnector storage) {
            return new QueueSource(storage);
        }
        if (node.options().containsKey(LogWork.OPTION)) {
            return new LogWorkSource(connector);
        }
        if (node.options().containsKey(TrialOption.NAME)) {
            return new TrialSource(connector);
        }
        return node.options().containsKey(ErasureWork.TABLES)
                ? new ErasureSource(connector, claim.run(), allocator)
                : connector;
    }

    /**
     * Creates the opener for a local copy of one of a source's files.
     *
     * @param uri the URI of the copy, whose scheme is the format
     */
    SourceOpener opener(
            Node.Source node, String uri, SourceColumns columns, SourcePart.Original original) {
        String scheme = scheme(uri);
        return new SourceOpener(
                node,
                dag().contract(node.contract()),
                new Provided<>(
                        new CopyConnector(scheme, original), plugins.connector(scheme).plugin()),
                Map.of(),
                Secrets.NONE,
                Network.NONE,
                columns,
                "",
                format(scheme, node.options()),
                Map.of());
    }

    /** Returns the connectors that the given one depends on, by scheme. */
    Map<String, NeededConnector> needed(
            Provided<Connector> connector, Map<String, List<String>> options) {
        ConnectorPlugin plugin =
                connector.service().getClass().getAnnotation(ConnectorPlugin.class);
        Map<String, NeededConnector> needed = new HashMap<>();
        List<String> needs = plugin == null ? List.of() : List.of(plugin.needs());
        for (String scheme : ConnectorDescriptor.needed(needs, options)) {
            Provided<Connector> found = plugins.connector(scheme);
            needed.put(scheme, new NeededConnector(found.service(), settings(found)));
        }
        return needed;
    }

    private FileFormat sinkFormat(
            Provided<Connector> connector, String uri, Map<String, List<String>> options) {
        ConnectorPlugin plugin =
                connector.service().getClass().getAnnotation(ConnectorPlugin.class);
        return plugin == null || plugin.sinkFormat().isEmpty()
                ? format(connector, uri, options)
                : format(plugin.sinkFormat(), options);
    }

    /** Returns the file format for a storage URI. A directory that is only listed may have none. */
    FileFormat format(Provided<Connector> storage, String uri, Map<String, List<String>> options) {
        Optional<String> scheme =
                address(storage.service()).equals(ConnectorPlugin.STORAGE)
                        ? FileFormats.of(uri, options)
                        : Optional.empty();
        return scheme.isEmpty() ? FileFormat.NONE : format(scheme.get(), options);
    }

    private FileFormat format(String scheme, Map<String, List<String>> options) {
        Provided<Connector> format = plugins.connector(scheme);
        return new PluginFormat(format.service(), settings(format), options);
    }

    /** Returns the secrets that the scenario declares for a node. */
    Secrets secrets(String node) {
        return new NodeSecrets(secrets, dag().authority(node));
    }

    /** Returns the names of the secrets that may be needed to reconnect to external systems. */
    public Set<String> remoteSecrets() {
        return claim.endpoints().stream()
                .filter(it -> RemoteUri.parse(it.uri()).isPresent() || DatasetUri.program(it.uri()))
                .map(endpoint -> endpoint.from().isEmpty() ? endpoint.to() : endpoint.from())
                .flatMap(node -> dag().authority(node).secrets().stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns whether a connector's datasets are in external systems. */
    static boolean remote(Connector connector) {
        return !address(connector).equals(ConnectorPlugin.FILE);
    }

    private static String address(Connector connector) {
        ConnectorPlugin plugin = connector.getClass().getAnnotation(ConnectorPlugin.class);
        return plugin == null ? ConnectorPlugin.FILE : plugin.address();
    }

    /** Returns the scheme of a dataset URI. */
    public static String scheme(String uri) {
        int end = uri.indexOf(':');
        return end < 0 ? uri : uri.substring(0, end);
    }
}
