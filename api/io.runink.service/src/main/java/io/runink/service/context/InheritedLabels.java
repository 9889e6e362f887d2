package io.runink.service.context;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.flow.ColumnFlow;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.DatasetLabel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Applies the labels of datasets to the sources that read them. */
public final class InheritedLabels {

    private InheritedLabels() {}

    /**
     * Returns the labels of a pipeline's columns, including those that it inherits.
     *
     * @param uris the absolute URIs of its sources, by node
     */
    public static ColumnLabels of(
            ColumnFlow flow, Map<String, String> uris, Collection<DatasetLabel> known) {
        Map<String, Map<String, Field>> inherited = new HashMap<>();
        List<DatasetLabel> distinct = known.stream().distinct().toList();
        for (Node node : flow.nodes()) {
            String uri = uris.get(node.name());
            if (node instanceof Node.Source source
                    && uri != null
                    && DatasetLabel.identified(node, uri)) {
                Map<String, Field> columns = columns(source, flow.output(node), uri, distinct);
                if (!columns.isEmpty()) {
                    inherited.put(node.name(), columns);
                }
            }
        }
        return new ColumnLabels(flow, inherited);
    }

    private static Map<String, Field> columns(
            Node.Source source, Contract contract, String uri, Collection<DatasetLabel> known) {
        Map<String, Field> columns = new HashMap<>();
        Map<String, Boolean> overlapping = new HashMap<>();
        Map<String, List<Field>> readers = DatasetLabel.readers(contract);
        for (DatasetLabel label : known) {
            for (Field field : readers.getOrDefault(label.column(), List.of())) {
                // The overlap is tested last, because that may list directories.
                if (label.binds(source, contract)
                        && !label.applyTo(field).equals(field)
                        && overlapping.computeIfAbsent(label.uri(), it -> overlap(uri, it))) {
                    Field before = columns.getOrDefault(field.name(), field);
                    columns.put(field.name(), label.applyTo(before));
                }
            }
        }
        return columns;
    }

    /** Returns whether two absolute URIs, which may be directories or patterns, share any data. */
    static boolean overlap(String one, String other) {
        Optional<RemoteUri> first = RemoteUri.parse(one);
        Optional<RemoteUri> second = RemoteUri.parse(other);
        if (first.isPresent() && second.isPresent()) {
            return first.get().endpoint().equals(second.get().endpoint())
                    && nested(remote(first.get()), remote(second.get()));
        }
        Path path = DatasetUri.parse(one).map(DatasetUri::path).orElse(null);
        Path another = DatasetUri.parse(other).map(DatasetUri::path).orElse(null);
        if (first.isPresent() || second.isPresent() || path == null || another == null) {
            return false;
        }
        return nested(path, another) || !Collections.disjoint(files(path), files(another));
    }

    /** A table's URI may omit the default schema of PostgreSQL or SQL Server. */
    private static Path remote(RemoteUri uri) {
        return Path.of("/", uri.name().replaceFirst("/(public|dbo)\\.", "/"));
    }

    private static boolean nested(Path one, Path other) {
        return one.startsWith(other)
                || other.startsWith(one)
                || DatasetFiles.means(one, other)
                || DatasetFiles.means(other, one);
    }

    private static Set<Path> files(Path path) {
        return DatasetFiles.of(path).stream()
                .map(InheritedLabels::real)
                .collect(Collectors.toSet());
    }

    private static Path real(Path file) {
        try {
            return file.toRealPath();
        } catch (IOException _) {
            // A file that has just been removed is compared by its name.
            return file;
        }
    }
}
