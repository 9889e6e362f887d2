package io.runink.connector.delta.write;

import io.delta.kernel.Snapshot;
import io.delta.kernel.internal.util.ColumnMapping;
import io.delta.kernel.internal.util.ColumnMapping.ColumnMappingMode;
import io.runink.connector.delta.table.ColumnTypes;
import io.runink.connector.delta.table.DeltaTable;
import io.runink.connector.delta.table.Snapshots;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Rejects a table that imposes a rule on writers which the sink does not enforce. */
final class WriterFeatures {

    /** Features that the sink or Kernel honors, or whose use is rejected separately. */
    private static final Set<String> KNOWN =
            Set.of(
                    "appendOnly",
                    "changeDataFeed",
                    "checkConstraints",
                    "columnMapping",
                    "deletionVectors",
                    "domainMetadata",
                    "generatedColumns",
                    "identityColumns",
                    "inCommitTimestamp",
                    "invariants",
                    "timestampNtz",
                    "v2Checkpoint",
                    "vacuumProtocolCheck",
                    "variantType");

    /** The features that a column uses, by the prefix of a key in its metadata. */
    private static final Map<String, String> OF_COLUMNS =
            Map.of(
                    "delta.invariants",
                    "invariants",
                    "delta.generationExpression",
                    "generatedColumns",
                    "delta.identity.",
                    "identityColumns",
                    "__CHAR_VARCHAR_TYPE_STRING",
                    "char or varchar lengths");

    private WriterFeatures() {}

    /** Fails with the names of all such features. Replacing rows is subject to more of them. */
    static void require(DeltaTable table, Snapshot snapshot, boolean replaces) {
        Set<String> used = new TreeSet<>(Snapshots.protocol(snapshot).getWriterFeatures());
        used.removeAll(KNOWN);
        Map<String, String> properties = snapshot.getTableProperties();
        if (properties.keySet().stream()
                .anyMatch(it -> it.toLowerCase(Locale.ROOT).startsWith("delta.constraints."))) {
            used.add("checkConstraints");
        }
        if (ColumnMapping.getColumnMappingMode(properties) != ColumnMappingMode.NONE) {
            used.add("columnMapping");
        }
        if (replaces && Boolean.parseBoolean(properties.get("delta.appendOnly"))) {
            used.add("appendOnly");
        }
        if (replaces && Boolean.parseBoolean(properties.get("delta.enableChangeDataFeed"))) {
            used.add("changeDataFeed");
        }
        snapshot.getSchema().fields().stream()
                .flatMap(ColumnTypes::parts)
                .flatMap(it -> it.getMetadata().getEntries().keySet().stream())
                .forEach(key ->
                        OF_COLUMNS.forEach((prefix, feature) -> {
                            if (key.startsWith(prefix)) {
                                used.add(feature);
                            }
                        }));
        if (!used.isEmpty()) {
            throw table.unsupported(used);
        }
        // Kernel makes its own checks, such as of the protocol version, when a transaction starts.
        var _ = table.update(snapshot);
    }
}
