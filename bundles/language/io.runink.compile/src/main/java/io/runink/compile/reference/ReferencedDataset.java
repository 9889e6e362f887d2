package io.runink.compile.reference;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.flow.ColumnFlow;
import io.runink.api.parameter.Parameter;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.FormatOption;
import io.runink.api.plugin.Plugins;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.table.Tables;
import io.runink.compile.contract.StoredContract;
import io.runink.compile.contract.StoredContract.Extent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All that a source takes from the sink that it refers to.
 *
 * @param arguments the arguments of the source's tag, unless the tag has its own
 * @param inlined the options that contain the text of a file, instead of its name
 * @param parameters the writer's parameters that the URI contains
 */
record ReferencedDataset(
        String uri,
        Contract contract,
        SortedMap<String, List<String>> arguments,
        SortedMap<String, List<String>> inlined,
        List<Parameter> parameters) {

    /** With these options, a source reads values as sinks write them. */
    private static final Map<String, List<String>> AS_WRITTEN =
            Map.of("zone", List.of("UTC"), "empty", List.of("text"), "non-finite", List.of("keep"));

    /**
     * Describes a dataset; empty if no connector can read it.
     *
     * @param written the URI of the sink, as its scenario spells it
     * @param uri that URI with the reader's placeholders
     * @param log whether the reader receives all changes, instead of the rows
     */
    static Optional<ReferencedDataset> of(
            Dag dag, Node.Sink sink, String written, String uri, boolean log, Plugins plugins) {
        ConnectorDescriptor connector =
                DatasetUri.parse(written)
                        .flatMap(it -> plugins.descriptor(it.scheme(), "source"))
                        .filter(it -> it.sinkFormat().isEmpty())
                        .orElse(null);
        if (connector == null) {
            return Optional.empty();
        }
        List<FormatOption> accepted = new ArrayList<>(connector.sourceOptions());
        connector
                .format("source", written, sink.options())
                .flatMap(it -> plugins.descriptor(it, "source"))
                .ifPresent(it -> accepted.addAll(it.sourceOptions()));
        SortedMap<String, List<String>> arguments = access(dag, sink);
        SortedMap<String, List<String>> inlined = new TreeMap<>();
        for (FormatOption option : accepted) {
            List<String> values =
                    sink.options().getOrDefault(option.name(), AS_WRITTEN.get(option.name()));
            // For a source, 'at' selects an old snapshot.
            if (values != null
                    && !option.name().equals("at")
                    && option.expected(values).isEmpty()) {
                (option.type() == FormatOption.Type.FILE ? inlined : arguments)
                        .put(option.name(), values);
            }
        }
        boolean files = plugins.schemes().of(written).is(DatasetKind.FILES);
        // The files of a partitioned directory are in its subdirectories.
        boolean nested = files && sink.options().containsKey("partition");
        Contract contract =
                new StoredContract(dag, ColumnFlow.of(dag, ColumnFlow.installed(plugins)), sink)
                        .named(
                                name(written),
                                !files,
                                log
                                        ? Extent.CHANGES
                                        : extent(sink, connector, pattern(written, uri)));
        return Optional.of(
                new ReferencedDataset(
                        nested ? uri + "**" : uri,
                        contract,
                        arguments,
                        inlined,
                        dag.parameters().stream()
                                .filter(it -> uri.contains("{" + it.name() + "}"))
                                .toList()));
    }

    /** Returns whether a reference has added wildcards to a URI. */
    static boolean pattern(String written, String uri) {
        return uri.matches(".*[*?].*") && !uri.equals(written);
    }

    /** Returns the sink's secrets and hosts, except the host that its URI implies. */
    private static SortedMap<String, List<String>> access(Dag dag, Node.Sink sink) {
        Authority authority = dag.authority(sink.name());
        String own = RemoteUri.parse(sink.uri()).map(RemoteUri::endpoint).orElse("");
        SortedMap<String, List<String>> arguments = new TreeMap<>();
        arguments.put("secrets", authority.secrets());
        arguments.put(
                "hosts",
                authority.hosts().stream()
                        .filter(it -> Authority.validHost(it) && !it.equals(own))
                        .toList());
        arguments.values().removeIf(List::isEmpty);
        return arguments;
    }

    private static Extent extent(Node.Sink sink, ConnectorDescriptor connector, boolean pattern) {
        if (pattern || !Tables.replacedPart(sink).isEmpty()) {
            return Extent.REPEATED;
        }
        if (Tables.keyed(sink)) {
            return Extent.BY_KEY;
        }
        return connector.replaces(sink.uri(), sink.options().getOrDefault("mode", List.of()))
                ? Extent.ONE_RUN
                : Extent.REPEATED;
    }

    private static String name(String uri) {
        String path = uri.substring(uri.indexOf("://")).replaceAll("[^\\w-]+", ".");
        return Contract.REFERENCED + path.replaceAll("^\\.|\\.$", "");
    }
}
