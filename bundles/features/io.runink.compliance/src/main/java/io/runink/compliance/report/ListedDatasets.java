package io.runink.compliance.report;

import io.runink.api.dag.Node;
import io.runink.api.error.PlainText;
import io.runink.api.lineage.DatasetName;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.dataset.Dataset;
import io.runink.servicekit.context.ServiceContext;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Gives the partitions that a source selects the name under which their writer is listed. */
final class ListedDatasets {

    private final Map<DatasetName, DatasetName> listed = new HashMap<>();
    private final Map<DatasetName, DatasetName> whole = new HashMap<>();

    ListedDatasets(ServiceContext context, VisiblePipelines all) {
        Map<Dataset, DatasetName> written = new LinkedHashMap<>();
        for (PipelineRun by : all.versions()) {
            by.sinks()
                    .forEach(sink ->
                            dataset(context, by, sink)
                                    .ifPresent(it -> {
                                        DatasetName own = by.dataset(context, sink);
                                        written.putIfAbsent(it, own);
                                        whole.put(
                                                own,
                                                DatasetName.of(PlainText.withAsterisks(it.uri()))
                                                        .orElse(own));
                                    }));
        }
        for (PipelineRun by : all.versions()) {
            by.sources()
                    .forEach(source ->
                            dataset(context, by, source)
                                    .flatMap(read ->
                                            written.keySet().stream()
                                                    .filter(read::selects)
                                                    .findFirst())
                                    .ifPresent(it ->
                                            listed.put(
                                                    by.dataset(context, source),
                                                    written.getOrDefault(
                                                            it, by.dataset(context, source)))));
        }
    }

    private static Optional<Dataset> dataset(ServiceContext context, PipelineRun by, Node node) {
        return Dataset.of("", by.allPartitions(context, node), by.schemes(context));
    }

    /** Returns the latest partition of the dataset to which a name belongs, or else the name. */
    DatasetName latest(DatasetName name) {
        return whole.containsKey(name)
                ? name
                : listed.getOrDefault(
                        name,
                        new DatasetName(name.namespace(), PlainText.withAsterisks(name.name())));
    }

    /** Likewise, with an asterisk in place of the partition, as in the catalog. */
    DatasetName whole(DatasetName name) {
        return whole.getOrDefault(latest(name), latest(name));
    }
}
