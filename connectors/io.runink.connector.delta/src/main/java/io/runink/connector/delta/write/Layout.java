package io.runink.connector.delta.write;

import io.delta.kernel.Snapshot;
import io.delta.kernel.data.ArrayValue;
import io.delta.kernel.data.Row;
import io.delta.kernel.defaults.internal.json.JsonUtils;
import io.delta.kernel.internal.data.GenericRow;
import io.delta.kernel.internal.types.DataTypeJsonSerDe;
import io.delta.kernel.internal.util.VectorUtils;
import io.delta.kernel.types.ArrayType;
import io.delta.kernel.types.StringType;
import io.delta.kernel.types.StructType;
import io.runink.connector.delta.table.DeltaError;
import io.runink.connector.delta.table.DeltaTable;
import io.runink.connector.delta.table.Snapshots;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The definition of the table for which a run's files were written.
 *
 * @param id the ID of the table; empty if the run creates it
 * @param partitions the names of the partition columns
 */
record Layout(String id, StructType schema, List<String> partitions) {

    /** The form in which a manifest stores it. */
    private static final StructType STORED =
            new StructType()
                    .add("id", StringType.STRING)
                    .add("schema", StringType.STRING)
                    .add("partitions", new ArrayType(StringType.STRING, false));

    static Layout of(Snapshot snapshot) {
        return new Layout(
                Snapshots.tableId(snapshot),
                snapshot.getSchema(),
                snapshot.getPartitionColumnNames());
    }

    static Layout parse(String json) {
        Row row = JsonUtils.rowFromJson(json, STORED);
        return new Layout(
                row.getString(0),
                DataTypeJsonSerDe.deserializeStructType(row.getString(1)),
                VectorUtils.toJavaList(row.getArray(2)));
    }

    String toJson() {
        ArrayValue names = VectorUtils.buildArrayValue(partitions, StringType.STRING);
        return JsonUtils.rowToJson(
                new GenericRow(STORED, Map.of(0, id, 1, schema.toJson(), 2, names)));
    }

    boolean creates() {
        return id.isEmpty();
    }

    /** Fails unless the files can be committed to the latest version of a table, if it exists. */
    void require(DeltaTable table, Optional<Snapshot> latest, boolean replaces) {
        latest.ifPresent(it -> WriterFeatures.require(table, it, replaces));
        if (!latest.map(this::matches).orElse(creates())) {
            throw DeltaError.TABLE_CHANGED.exception(
                    table.place()
                            + " was dropped, replaced or altered after this run wrote its rows",
                    "run again");
        }
    }

    /** Returns whether the files fit a table. Another run may have created the same one. */
    boolean matches(Snapshot snapshot) {
        Layout found = of(snapshot);
        return (creates() || id.equals(found.id))
                && schema.equals(found.schema)
                && partitions.equals(found.partitions);
    }
}
