package io.runink.compile.lowering;

import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.TaskNode;
import io.runink.api.error.Location;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.FormatOption;
import io.runink.api.plugin.Plugins;
import io.runink.api.scenario.Tag;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.scenario.CompilerInputs;
import io.runink.support.task.WorkspaceFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Resolves sources and sinks using their connectors' declarations. Adds the port to external URIs
 * and inlines the files that options refer to, so that the DAG is self-contained.
 */
public final class DatasetBinder {

    private final Plugins plugins;
    private final Path workspace;
    private final Problems problems;

    public DatasetBinder(Plugins plugins, Path workspace, Problems problems) {
        this.plugins = plugins;
        this.workspace = workspace;
        this.problems = problems;
    }

    /** Returns the node with its URI and options resolved. */
    public LoweredNode bind(LoweredNode placed) {
        Tag tag = placed.vertex().tag();
        return switch (placed.node()) {
            case Node.Source it -> {
                Optional<ConnectorDescriptor> connector = connector(it.uri(), "source");
                Node bound =
                        new Node.Source(
                                it.name(),
                                address(it.uri(), it.options(), connector),
                                it.contract(),
                                it.enforced(),
                                options(it.options(), connector, "source", tag));
                yield new LoweredNode(bound, placed.vertex(), placed.inflows());
            }
            case Node.Sink it -> {
                Optional<ConnectorDescriptor> connector = connector(it.uri(), "sink");
                Node bound =
                        new Node.Sink(
                                it.name(),
                                address(it.uri(), it.options(), connector),
                                it.contract(),
                                options(it.options(), connector, "sink", tag));
                yield new LoweredNode(bound, placed.vertex(), placed.inflows());
            }
            case Node.Step _, Node.Dlq _ -> placed;
        };
    }

    private Optional<ConnectorDescriptor> connector(String uri, String direction) {
        return DatasetUri.parse(uri).flatMap(it -> plugins.descriptor(it.scheme(), direction));
    }

    private static String address(
            String uri,
            Map<String, List<String>> options,
            Optional<ConnectorDescriptor> connector) {
        return connector.flatMap(it -> it.remote(uri, options)).map(Object::toString).orElse(uri);
    }

    private SortedMap<String, List<String>> options(
            SortedMap<String, List<String>> options,
            Optional<ConnectorDescriptor> connector,
            String direction,
            Tag tag) {
        if (options.containsKey(TaskNode.NAME)) {
            // The files of a task were inlined with its tag.
            return options;
        }
        SortedMap<String, List<String>> bound = new TreeMap<>(options);
        connector.stream()
                .flatMap(it -> it.options(direction).stream())
                .filter(it -> it.type() == FormatOption.Type.FILE && options.containsKey(it.name()))
                .forEach(it ->
                        bound.computeIfPresent(
                                it.name(),
                                (name, files) ->
                                        files.stream()
                                                .map(file -> content(file, name, tag))
                                                .toList()));
        return bound;
    }

    private String content(String file, String option, Tag tag) {
        return switch (CompilerInputs.file(workspace, file)) {
            case WorkspaceFile.Content it -> new String(it.bytes(), StandardCharsets.UTF_8);
            case WorkspaceFile.Refused it -> {
                Location place = tag.argument(option).map(Tag.Argument::place).orElse(tag.place());
                problems.add(
                        CompileError.FORMAT_OPTION,
                        place,
                        "'" + file + "' " + it.what(),
                        it.remedy());
                yield "";
            }
        };
    }
}
