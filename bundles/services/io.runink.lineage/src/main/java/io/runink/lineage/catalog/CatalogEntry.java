package io.runink.lineage.catalog;

import io.runink.api.lineage.DatasetName;
import io.runink.dataset.DatasetId;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetRecords;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One dataset of the catalog. It has several records if pipelines use several sheets or tables of a
 * file, or read its partitions by a pattern.
 *
 * @param name its name in lineage
 * @param uses those of the next runs first
 */
record CatalogEntry(String herd, DatasetName name, List<Use> uses) {

    Set<DatasetId> ids() {
        return uses.stream().map(it -> it.dataset().id()).collect(Collectors.toSet());
    }

    List<DatasetRecord> in(DatasetRecords records) {
        return ids().stream().sorted().flatMap(it -> records.find(it).stream()).toList();
    }

    Stream<Use> writers() {
        return uses.stream().filter(Use::writes);
    }

    /** Returns its absolute URIs as pipelines spell them. */
    Stream<String> locations() {
        return uses.stream().map(Use::location).distinct();
    }

    /** Returns its names in lineage. */
    Stream<DatasetName> names() {
        return locations().flatMap(it -> DatasetName.of(it).stream()).distinct();
    }
}
