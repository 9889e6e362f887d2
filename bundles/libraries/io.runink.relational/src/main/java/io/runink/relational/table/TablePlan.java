package io.runink.relational.table;

import io.runink.api.contract.Contract;
import io.runink.api.error.ErrorCode;
import io.runink.api.error.RuninkException;
import io.runink.relational.Column;
import io.runink.relational.SinkOptions.Mode;
import io.runink.relational.SqlError;
import io.runink.relational.TableUri;
import io.runink.relational.table.SchemaPlan.Existing;
import io.runink.relational.table.SchemaPlan.Fit;
import io.runink.relational.table.TableOptions.SchemaPolicy;
import io.runink.relational.table.TargetTable.Trait;
import io.runink.relational.table.TargetTable.UniqueKey;
import io.runink.spi.contract.TypedColumns;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * A table as it is now, the shape that a sink needs, and the changes between them. Planning has no
 * side effects: a run changes only its staging table until the commit.
 */
public record TablePlan(TargetTable table, TableShape shape, SchemaPlan schema) {
    /** The rules by which a database stores the columns of a contract. */
    public interface ColumnRules {
        /** Returns the table's name for each column, or the contract's if the table lacks it. */
        List<String> names(TargetTable table, Contract contract);

        /** Returns the SQL type for a new column, which may be part of a key. */
        String sqlType(Field field, boolean key);

        /** Returns whether a column stores all values of a field unchanged. */
        boolean stores(Field field, Column column);
    }

    /** Derives the shape. A sink that counts its changes must then call {@link #compare}. */
    public static TablePlan of(
            TargetTable table,
            Schema rows,
            Contract contract,
            TableOptions options,
            ColumnRules rules) {
        List<String> names = rules.names(table, contract);
        if (table.exists() && !options.counted()) {
            new TablePlan(table, TableShape.named(names, List.of(), options)).require(rows, rules);
            List<String> key = options.keyed() ? table.key(options.key()) : List.of();
            return new TablePlan(table, TableShape.named(names, key, options));
        }
        ErrorCode invalid = table.address().code(SqlError.OPTION);
        TableShape shape =
                options.counted()
                        ? TableShape.of(contract, options, table.names(), invalid)
                        : TableShape.named(names, options.key(), options).keyedBy(contract.key());
        TablePlan draft = new TablePlan(table, shape);
        if (!table.exists() && options.schema() == SchemaPolicy.CHECK) {
            throw draft.missing(rows, rules);
        }
        if (options.schema() == SchemaPolicy.CHECK || shape.key().isEmpty()) {
            SchemaPlan renames = draft.compare((_, _) -> false, (_, _) -> true).schema();
            shape = shape.keyedBy(table.primary().stream().map(renames::after).toList());
        }
        if (options.keyed() && shape.key().isEmpty()) {
            throw table.address().errors().noPrimaryKey();
        }
        return new TablePlan(table, shape);
    }

    public TablePlan(TargetTable table, TableShape shape) {
        this(table, shape, SchemaPlan.NONE);
    }

    /**
     * Plans the changes of an existing table. The caller must reject the conflicts.
     *
     * @param widens whether a column can be changed to a needed one, which stores more values
     * @param fits whether a column stores the values of a needed one
     */
    public TablePlan compare(
            BiPredicate<TableColumn, Column> widens, BiPredicate<TableColumn, Column> fits) {
        if (!table.exists()) {
            return this;
        }
        List<Existing> existing = table.names().stream().map(this::existing).toList();
        List<List<String>> keys = table.keys().stream().map(UniqueKey::columns).toList();
        boolean evolve = shape.options().schema() == SchemaPolicy.EVOLVE;
        BiFunction<TableColumn, String, Fit> fit =
                (needed, name) -> {
                    if (evolve && widens.test(needed, table.column(name))) {
                        return Fit.WIDEN;
                    }
                    return fits.test(needed, table.column(name)) ? Fit.FITS : Fit.INCOMPATIBLE;
                };
        return new TablePlan(table, shape, SchemaPlan.of(shape, existing, keys, fit));
    }

    private Existing existing(String name) {
        boolean defaulted = table.has(name, Trait.DEFAULTED) || table.has(name, Trait.COMPUTED);
        return new Existing(name, table.has(name, Trait.NOT_NULL), defaulted);
    }

    /** Returns whether the commit creates or changes the table. */
    public boolean alters() {
        return !table.exists() || !schema.changes().isEmpty();
    }

    /** Reports a change that the sink may not make. */
    public RuninkException conflict(String problem, String action) {
        return SqlError.SCHEMA_CONFLICT.at(
                table.address(),
                "%s does not match the contract and the options: " + problem,
                "write to another table, or " + action);
    }

    /** Returns the fields of the rows and of the managed columns, by their names in the table. */
    public Map<String, Field> fields(Schema rows) {
        Map<String, Field> fields = new LinkedHashMap<>();
        shape.names().forEach(it -> fields.put(it, rows.getFields().get(fields.size())));
        shape.managed().forEach(it -> fields.put(it.name(), TypedColumns.field("", it.type())));
        return fields;
    }

    private RuninkException missing(Schema rows, ColumnRules rules) {
        TableUri address = table.address();
        boolean unknown = shape.key().isEmpty() && shape.options().keyed();
        List<String> key = unknown ? List.of("KEY") : shape.primaryKey();
        StringJoiner create = new StringJoiner(", ", "CREATE TABLE " + address.sql() + " (", ")");
        fields(rows).forEach((name, field) -> create.add(definition(name, field, rules)));
        if (!key.isEmpty()) {
            create.add("PRIMARY KEY (" + address.names(key) + ")");
        }
        return SqlError.TABLE_MISSING.at(
                address,
                "%s does not exist; create it with the output of 'runi contract export --format"
                        + " sql', with schema=\"create\" if the sink has it, or with this statement"
                        + (unknown ? ", replacing KEY with the columns that identify a row" : ""),
                create.toString());
    }

    private String definition(String name, Field field, ColumnRules rules) {
        return table.address().name(name) + " " + rules.sqlType(field, shape.key().contains(name));
    }

    /** Fails unless the table, without any changes, can store rows of this schema exactly. */
    public void require(Schema rows, ColumnRules rules) {
        TableUri address = table.address();
        Map<String, Field> fields = fields(rows);
        Map<String, Field> missing = new LinkedHashMap<>(fields);
        missing.keySet().removeAll(table.columns().keySet());
        if (!missing.isEmpty()) {
            StringJoiner remedy = new StringJoiner("; ");
            String add = "ALTER TABLE " + address.sql() + " ADD ";
            missing.forEach((name, field) -> remedy.add(add + definition(name, field, rules)));
            throw address.errors().columnsMissing(List.copyOf(missing.keySet()), remedy.toString());
        }
        List<String> needed =
                table.names().stream()
                        .filter(it -> !fields.containsKey(it))
                        .filter(it -> existing(it).required() && !existing(it).defaulted())
                        .toList();
        if (!needed.isEmpty()) {
            throw SqlError.COLUMN_MISSING.at(
                    address,
                    "%s requires values for " + needed + ", which the contract lacks",
                    "add them to the contract, or give the columns a DEFAULT");
        }
        requireWritable();
        for (Map.Entry<String, Field> it : fields.entrySet()) {
            Column column = table.column(it.getKey());
            if (!rules.stores(it.getValue(), column)) {
                String type = rules.sqlType(it.getValue(), false);
                throw address.errors().typeUnfit(it.getKey(), column.described(), type);
            }
        }
    }

    /** Rejects computed columns, and the keys of a history that do not include the period. */
    public void requireWritable() {
        TableUri address = table.address();
        List<String> written = shape.names().stream().map(schema::before).toList();
        for (String name : written) {
            if (table.has(name, Trait.COMPUTED)) {
                throw SqlError.TYPE_UNFIT.at(
                        address,
                        "in %s, column '" + name + "' is computed by the database",
                        "remove it from the contract, because it cannot be written");
            }
        }
        List<UniqueKey> unversioned = table.keysWithin(written);
        if (shape.options().mode() == Mode.HISTORY && !unversioned.isEmpty()) {
            String key = unversioned.getFirst().name();
            throw SqlError.HISTORY_KEY.at(
                    address,
                    "in %s, the unique key '" + key + "' does not allow several versions of a row",
                    "drop it, or add valid_from to it");
        }
    }
}
