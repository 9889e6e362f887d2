package io.runink.service.history;

import io.runink.api.dag.DatasetUri;
import io.runink.api.lineage.DatasetName;
import io.runink.api.run.RunRecord;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Names the datasets in the report of a run. */
public final class WrittenDatasets {

    private WrittenDatasets() {}

    /** Returns the datasets that a run's sinks wrote; empty for a dry run. */
    public static List<DatasetName> of(RunRecord run) {
        return Optional.ofNullable(run.report()).stream()
                .flatMap(it -> it.outputs().stream())
                .flatMap(it -> dataset(it.uri()))
                .toList();
    }

    /** Returns the dataset of an output in a report, unless its rows were discarded. */
    public static Stream<DatasetName> dataset(String uri) {
        return (uri.startsWith("file:")
                        ? Stream.of(DatasetName.of(Path.of(URI.create(uri))))
                        : DatasetName.of(uri).stream())
                .filter(it -> !it.equals(DatasetName.of(DatasetUri.DISCARD)));
    }
}
