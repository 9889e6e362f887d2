package io.runink.compliance.pipeline;

import io.runink.api.flow.DatasetKey;
import io.runink.api.flow.DatasetLabel.Copies;
import io.runink.api.scheme.Schemes;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetRecords;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.history.StoredDatasets;
import io.runink.spi.connector.ColumnNames;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the columns of tasks' tables that derive from a subject key. They are never certain,
 * because a task may have computed other values from the key.
 */
public record CopiedKeys(ServiceContext context, VisiblePipelines all) {

    /** Follows the keys of sources, and those that their pipelines have written. */
    public Set<DatasetKey> of(Set<DatasetKey> sources) {
        Set<DatasetKey> found = new HashSet<>();
        if (all.parts().tables().isEmpty()) {
            return found;
        }
        Set<String> contracts =
                sources.stream().map(DatasetKey::contract).collect(Collectors.toSet());
        Set<DatasetKey> keys = new HashSet<>(sources);

        for (PipelineRun by : all.list()) {
            by.keys(context).stream()
                    .filter(it -> contracts.contains(it.contract()))
                    .forEach(keys::add);
        }
        Copies copies = all.parts().copies();
        DatasetRecords records = StoredDatasets.read(context);
        Schemes schemes = context.plugins().schemes();
        for (DatasetKey key : keys) {
            copies.of(key.uri(), key.column())
                    .forEach(it ->
                            found.add(
                                    at(it.uri(), it.assumed() ? key.column() : it.column(), key)));
            // No contract has this column, so a reader without another key gets a warning.
            Dataset.of("", key.uri(), schemes).stream()
                    .flatMap(it -> records.overlapping(it, schemes).stream())
                    .flatMap(it -> records.labels(it).stream())
                    .flatMap(it -> copies.of(key.uri(), it.column()).stream())
                    .forEach(it -> found.add(at(it.uri(), Copies.ANY, key)));
        }
        return found;
    }

    private static DatasetKey at(String table, String column, DatasetKey origin) {
        return new DatasetKey(
                table, "", ColumnNames.fold(column), origin.subjects(), origin.contract(), "");
    }
}
