package io.runink.delivery.plan;

import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.flow.AppliedMask;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnOrigin;
import io.runink.api.flow.DatasetLabel;
import io.runink.api.scheme.Schemes;
import io.runink.servicekit.deploy.BoundPipeline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the columns that a pipeline takes for unmasked, although all writers of their source mask
 * them. Contracts that release 1.1 exported do not state their masks.
 *
 * @param all the pipelines that will be deployed
 */
record UnstatedMasks(List<BoundPipeline> all, BoundPipeline reader, Schemes schemes) {

    /**
     * Returns the remedy for each such column, by its name and the dataset that it is written to.
     */
    Map<String, String> remedies() {
        Map<String, String> remedies = new HashMap<>();
        Map<ColumnOrigin, Optional<String>> known = new HashMap<>();
        ColumnLabels labels = ColumnLabels.of(reader.bound());
        for (Node.Sink sink : reader.bound().nodes(Node.Sink.class).toList()) {
            for (Field field : labels.flow().output(sink).fields()) {
                List<Optional<String>> found =
                        labels.origins(sink, field.name()).stream()
                                .filter(ColumnOrigin::exposed)
                                .map(it -> known.computeIfAbsent(it, this::remedy))
                                .toList();
                if (!found.isEmpty() && found.stream().allMatch(Optional::isPresent)) {
                    remedies.put(
                            DeploymentChanges.column(field.name(), reader, sink),
                            found.getFirst().orElseThrow());
                }
            }
        }
        return remedies;
    }

    private Optional<String> remedy(ColumnOrigin origin) {
        if (!(reader.bound().node(origin.node()) instanceof Node.Source source)) {
            return Optional.empty();
        }
        List<String> writers = new ArrayList<>();
        for (BoundPipeline writer : all) {
            for (Node.Sink sink : writer.bound().nodes(Node.Sink.class).toList()) {
                if (reader.readers(writer.uri(sink)).anyMatch(source::equals)) {
                    if (!masks(writer, sink, source, origin.field())) {
                        return Optional.empty();
                    }
                    writers.add(writer.bound().scenario());
                }
            }
        }
        // The compiler adds the port, which a scenario may omit.
        String end =
                ((Node.Source) reader.archive().dag().node(source.name()))
                        .uri()
                        .replaceFirst("^[^/]*//([^/]*:[0-9]+/)?", "");
        return writers.stream()
                .findFirst()
                .map(it ->
                        ("scenario '%s' has already masked the values, so replace the URI and the"
                                        + " contract of source '%s' with ref=\"%s\"")
                                .formatted(it, source.name(), end));
    }

    private boolean masks(BoundPipeline writer, Node.Sink sink, Node.Source source, Field read) {
        ColumnLabels labels = ColumnLabels.of(writer.bound());
        String uri = writer.uri(sink);
        List<String> wanted = DatasetLabel.names(source, uri, read, schemes);
        return labels.flow().output(sink).fields().stream()
                .filter(it -> DatasetLabel.names(sink, uri, it, schemes).containsAll(wanted))
                .anyMatch(it -> AppliedMask.Stored.at(labels, sink, it.name()).isPresent());
    }
}
