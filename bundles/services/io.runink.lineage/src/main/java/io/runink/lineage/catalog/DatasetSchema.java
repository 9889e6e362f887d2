package io.runink.lineage.catalog;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.flow.ColumnMarks;
import io.runink.service.catalog.PipelineCatalog.DatasetColumn;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The contract and columns that a source or sink declares.
 *
 * @param contract its ID; null if it is inferred
 */
record DatasetSchema(@Nullable String contract, List<DatasetColumn> columns) {

    static DatasetSchema of(Dag dag, String contractName) {
        Contract contract = dag.contract(contractName);
        return new DatasetSchema(
                contract.inferred() ? null : contract.id(),
                contract.fields().stream()
                        .map(it ->
                                new DatasetColumn(
                                        it.name(), ColumnMarks.personal(it, dag.contracts())))
                        .toList());
    }

    /** Returns the first declared contract, and the columns of all schemas. */
    static DatasetSchema merge(List<DatasetSchema> schemas) {
        Map<String, DatasetColumn> columns = new LinkedHashMap<>();
        for (DatasetSchema schema : schemas) {
            schema.columns.forEach(
                    it -> columns.merge(it.name(), it, (a, b) -> a.personal() ? a : b));
        }
        return new DatasetSchema(
                schemas.stream()
                        .map(DatasetSchema::contract)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null),
                List.copyOf(columns.values()));
    }
}
