package io.runink.connector.iceberg.write;

import io.runink.connector.iceberg.compare.ColumnRoles;
import io.runink.connector.iceberg.schema.SchemaChange;
import io.runink.connector.iceberg.schema.TableSchemas;
import io.runink.connector.iceberg.table.IcebergError;
import io.runink.connector.iceberg.table.RestCatalogClient;
import io.runink.relational.SinkOptions.Mode;
import io.runink.relational.table.TableColumn;
import io.runink.relational.table.TableOptions;
import io.runink.relational.table.TableShape;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.BaseTransaction;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.types.Types.NestedField;

/**
 * The table that a run's files were written for. Files contain field IDs, so the commit cannot plan
 * the schema again.
 *
 * @param base identifies the schema that was evolved; empty if the run creates the table
 * @param location the table's location
 * @param schema the schema after the commit
 * @param where the partition to replace, as the text of a value for each field ID
 */
record LoadPlan(
        String base,
        String location,
        Schema schema,
        ColumnRoles roles,
        Map<Integer, String> where) {

    /** Plans a run, and fails if the table cannot be used for it. */
    static LoadPlan of(PinnedTable table, TableShape shape, String place) {
        Schema schema = table.current().schema();
        TableOptions options = shape.options();
        List<String> key = options.keyed() ? shape.key() : List.of();
        ColumnRoles roles =
                new ColumnRoles(
                        ids(schema, shape.names()),
                        options.keyed() ? key(schema, key, place) : List.of(),
                        ids(schema, options.tracked(shape.names(), key)),
                        ids(schema, options.at().stream().toList()),
                        ids(schema, shape.managed().stream().map(TableColumn::name).toList()));
        if (!roles.written().containsAll(roles.key())) {
            throw IcebergError.OPTION.exception(
                    "the sink's contract lacks a column of the key " + key + " of " + place,
                    "add the column to the contract");
        }
        if (options.followsDeletes()) {
            TableSchemas.requireCopies(schema.columns(), place);
        }
        TableMetadata base = table.base();
        return new LoadPlan(
                base == null ? "" : version(base),
                table.current().location(),
                schema,
                roles,
                RowFilter.literals(schema, shape));
    }

    /** Plans a run that uses none of the options that {@link TableOptions#counted} tests. */
    static LoadPlan of(BaseTable table, TableOptions options, String place) {
        Schema schema = table.schema();
        List<String> names =
                options.key().isEmpty()
                        ? List.copyOf(schema.identifierFieldNames())
                        : options.key();
        List<Integer> key = options.mode() == Mode.UPSERT ? key(schema, names, place) : List.of();
        return new LoadPlan(
                version(table.operations().current()),
                table.location(),
                schema,
                new ColumnRoles(key, key, List.of(), List.of(), List.of()),
                Map.of());
    }

    private static List<Integer> key(Schema schema, List<String> names, String place) {
        if (names.isEmpty()) {
            throw IcebergError.OPTION.exception(
                    place + " has no identifier columns, and 'key' is not specified",
                    "specify the columns that identify a row with key=[\"…\"]");
        }
        for (String name : names) {
            NestedField column = schema.asStruct().field(name);
            if (column == null || !column.type().isPrimitiveType()) {
                throw IcebergError.OPTION.exception(
                        "'key' contains '" + name + "', expected columns of " + place,
                        "specify columns of primitive types, spelled as in the table");
            }
        }
        return ids(schema, names);
    }

    private static List<Integer> ids(Schema schema, List<String> names) {
        return names.stream().map(it -> schema.asStruct().field(it).fieldId()).toList();
    }

    private static String version(TableMetadata table) {
        return table.uuid() + "/" + table.currentSchemaId() + "/" + table.lastColumnId();
    }

    /** Starts to create a table. */
    static PinnedTable staged(BaseTransaction created) {
        return new PinnedTable(created.underlyingOps(), null, created.currentMetadata());
    }

    /** Loads the table. It may be missing only if the run creates it. */
    Optional<BaseTable> find(RestCatalogClient catalogue) {
        return base.isEmpty() ? catalogue.find() : Optional.of(catalogue.table());
    }

    /** Returns the table with the planned schema, which is not committed yet. */
    PinnedTable apply(RestCatalogClient catalogue, Optional<BaseTable> found, String place) {
        PinnedTable table =
                found.map(PinnedTable::of)
                        .orElseGet(() -> staged(catalogue.stage(schema, location)));
        TableMetadata now = table.current();
        if (version(now).equals(base) && !now.schema().sameSchema(schema)) {
            return table.with(SchemaChange.apply(now, schema));
        }
        if (!accepts(now.schema())) {
            throw IcebergError.COMMIT_OUTDATED.exception(
                    "the schema of " + place + " has changed since the run was prepared",
                    "discard this run, and run the scenario again");
        }
        return table;
    }

    /** Returns whether a schema has the planned columns, and requires no other values. */
    private boolean accepts(Schema other) {
        for (NestedField planned : schema.columns()) {
            NestedField column = other.findField(planned.fieldId());
            if (column == null
                    || !column.name().equals(planned.name())
                    || !column.type().equals(planned.type())) {
                return false;
            }
        }
        return other.columns().stream()
                .filter(NestedField::isRequired)
                .map(it -> schema.findField(it.fieldId()))
                .allMatch(it -> it != null && it.isRequired());
    }
}
