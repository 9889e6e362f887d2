package io.runink.connector.iceberg.schema;

import io.runink.api.error.Problem;
import io.runink.connector.iceberg.table.IcebergError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.mapping.MappedField;
import org.apache.iceberg.mapping.MappingUtil;
import org.apache.iceberg.mapping.NameMappingParser;
import org.apache.iceberg.relocated.com.google.common.collect.Lists;
import org.apache.iceberg.relocated.com.google.common.collect.Multimap;
import org.apache.iceberg.relocated.com.google.common.collect.Multimaps;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.iceberg.util.PropertyUtil;

/**
 * Changes a table's schema together with the properties that name its columns. The library does
 * this only when it commits a schema separately, but a sink commits it with a snapshot.
 */
public final class SchemaChange {

    /** The library's parent ID for top-level columns. */
    private static final int TOP_LEVEL = -1;

    private static final Set<String> COLUMN_PROPERTIES =
            Set.of(
                    TableProperties.METRICS_MODE_COLUMN_CONF_PREFIX,
                    TableProperties.PARQUET_BLOOM_FILTER_COLUMN_ENABLED_PREFIX,
                    TableProperties.PARQUET_BLOOM_FILTER_COLUMN_FPP_PREFIX,
                    TableProperties.PARQUET_BLOOM_FILTER_COLUMN_NDV_PREFIX,
                    TableProperties.PARQUET_COLUMN_STATS_ENABLED_PREFIX);

    private SchemaChange() {}

    /** Returns the metadata with a schema that retains all field IDs of the current one. */
    public static TableMetadata apply(TableMetadata table, Schema after) {
        Schema before = table.schema();
        Map<String, String> renamed = new HashMap<>();
        before.idToName()
                .forEach((id, name) -> {
                    if (!name.equals(after.findColumnName(id))) {
                        renamed.put(name, after.findColumnName(id));
                    }
                });
        Map<String, String> properties =
                new HashMap<>(
                        PropertyUtil.applySchemaChanges(
                                table.properties(), List.of(), renamed, COLUMN_PROPERTIES));
        properties.computeIfPresent(
                TableProperties.DEFAULT_NAME_MAPPING,
                (_, json) -> nameMapping(json, before, after));
        TableMetadata changed = table.updateSchema(after);
        return properties.equals(table.properties())
                ? changed
                : changed.replaceProperties(properties);
    }

    /** Returns a warning if the name mapping of a changed table lacks any of the new names. */
    public static List<Problem> warnings(Schema before, TableMetadata changed, String place) {
        String json = changed.properties().get(TableProperties.DEFAULT_NAME_MAPPING);
        List<String> unmapped =
                changed.schema().idToName().entrySet().stream()
                        .filter(it -> !it.getValue().equals(before.findColumnName(it.getKey())))
                        .filter(it ->
                                json != null
                                        && !maps(json, changed.schema().findField(it.getKey())))
                        .map(Map.Entry::getValue)
                        .sorted()
                        .toList();
        return unmapped.isEmpty()
                ? List.of()
                : List.of(
                        IcebergError.NAME_MAPPING.problem(
                                "the name mapping of "
                                        + place
                                        + " cannot be extended by "
                                        + unmapped,
                                "correct schema.name-mapping.default before importing files"));
    }

    private static boolean maps(String json, NestedField field) {
        try {
            MappedField mapped = NameMappingParser.fromJson(json).find(field.fieldId());
            return mapped != null && mapped.names().contains(field.name());
        } catch (RuntimeException e) {
            return false;
        }
    }

    /** Adds the new names to the mapping by which files without field IDs are read. */
    private static String nameMapping(String json, Schema before, Schema after) {
        Map<Integer, Integer> parents = TypeUtil.indexParents(after.asStruct());
        Map<Integer, NestedField> newNames = new HashMap<>();
        Multimap<Integer, Integer> added =
                Multimaps.newListMultimap(new HashMap<>(), Lists::newArrayList);
        for (NestedField field : new TreeMap<>(TypeUtil.indexById(after.asStruct())).values()) {
            NestedField old = before.findField(field.fieldId());
            if (old == null) {
                added.put(parents.getOrDefault(field.fieldId(), TOP_LEVEL), field.fieldId());
            }
            if (old == null || !old.name().equals(field.name())) {
                newNames.put(field.fieldId(), field);
            }
        }
        try {
            return NameMappingParser.toJson(
                    MappingUtil.update(NameMappingParser.fromJson(json), newNames, added));
        } catch (RuntimeException e) {
            // As in the library, a mapping that it cannot update does not prevent a schema change.
            return json;
        }
    }
}
