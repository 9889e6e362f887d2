package io.runink.relational.table;

import static io.runink.relational.table.TableOptions.VALID_FROM;
import static io.runink.relational.table.TableOptions.VALID_TO;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
import io.runink.api.contract.Field;
import io.runink.api.error.ErrorCode;
import io.runink.relational.SinkOptions.Mode;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.SourceColumns;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The table that a contract and the options of a sink call for. All names are spelled as in the
 * table.
 *
 * @param columns the contract's columns, in order
 * @param key the option {@code key}, or else the contract's key; may be empty
 */
public record TableShape(List<TableColumn> columns, List<String> key, TableOptions options) {

    /**
     * Derives the shape. A column that the table lacks is named as in the source.
     *
     * @param existing the names of the table's columns; empty if the table does not exist
     * @param invalid the connector's code for an invalid option
     */
    public static TableShape of(
            Contract contract, TableOptions given, List<String> existing, ErrorCode invalid) {
        List<Field> fields = contract.fields();
        List<String> names = names(fields, existing);
        ColumnNames finder = new ColumnNames(fields);
        TableOptions options =
                given.renamed(it -> {
                    if (finder.find(it) == SourceColumns.NONE) {
                        throw invalid.exception(
                                "an option of the sink names '%s', which the contract lacks"
                                        .formatted(it),
                                "specify one of the columns " + names);
                    }
                    return names.get(finder.find(it));
                });
        List<String> key =
                options.key().isEmpty()
                        ? contract.key().stream().map(it -> names.get(finder.find(it))).toList()
                        : options.key();
        List<TableColumn> columns = new ArrayList<>();
        for (int i = 0; i < fields.size(); i++) {
            Field field = fields.get(i);
            boolean required = key.contains(names.get(i)) || contract.required(field.name());
            columns.add(
                    new TableColumn(
                            names.get(i),
                            field.type(),
                            required,
                            Optional.ofNullable(field.was()).stream().toList()));
        }
        TableShape shape = new TableShape(columns, key, options);
        shape.check(invalid);
        return shape;
    }

    /** Returns a shape without meaningful types, for a sink that does not change its table. */
    public static TableShape named(List<String> names, List<String> key, TableOptions options) {
        DataType any = DataType.of(Kind.STRING);
        return new TableShape(
                names.stream().map(it -> new TableColumn(it, any, false, List.of())).toList(),
                key,
                options);
    }

    private static List<String> names(List<Field> fields, List<String> existing) {
        String[] names = fields.stream().map(ColumnNames::sourceName).toArray(String[]::new);
        int[] matched = new ColumnNames(fields).match(existing).columns();
        for (int i = 0; i < matched.length; i++) {
            if (matched[i] != SourceColumns.NONE) {
                names[matched[i]] = existing.get(i);
            }
        }
        for (int i = 0; i < names.length; i++) {
            if (existing.contains(fields.get(i).name())
                    && !Arrays.asList(names).contains(fields.get(i).name())) {
                names[i] = fields.get(i).name();
            }
        }
        return List.of(names);
    }

    private void check(ErrorCode invalid) {
        for (TableColumn column : columns) {
            String folded = ColumnNames.fold(column.name());
            if (managed().stream().anyMatch(it -> ColumnNames.fold(it.name()).equals(folded))) {
                throw invalid.exception(
                        "the contract has the column '%s', which the sink maintains itself"
                                .formatted(column.name()),
                        "rename or remove the column in a step");
            }
            if (options.at().filter(column.name()::equals).isPresent()
                    && column.type().kind() != Kind.TIMESTAMP
                    && column.type().kind() != Kind.DATE) {
                throw invalid.exception(
                        "option 'at' names '%s' of type '%s'"
                                .formatted(column.name(), column.type()),
                        "specify a timestamp or date column");
            }
        }
    }

    /** Returns the names of the contract's columns. */
    public List<String> names() {
        return columns.stream().map(TableColumn::name).toList();
    }

    /** Returns the columns that the sink maintains: the period of a version, or the flag. */
    public List<TableColumn> managed() {
        DataType time = DataType.of(Kind.TIMESTAMP);
        return options.mode() == Mode.HISTORY
                ? List.of(
                        new TableColumn(VALID_FROM, time, true, List.of()),
                        new TableColumn(VALID_TO, time, false, List.of()))
                : options.deleted().stream()
                        .map(it -> new TableColumn(it, DataType.of(Kind.BOOLEAN), false, List.of()))
                        .toList();
    }

    /** Returns the contract's columns, followed by the managed ones. */
    public List<TableColumn> all() {
        return Stream.concat(columns.stream(), managed().stream()).toList();
    }

    /** Returns the key that identifies rows, or an empty list if the mode needs none. */
    public List<String> identity() {
        return options.keyed() ? key : List.of();
    }

    /** Returns the primary key of a new table. */
    public List<String> primaryKey() {
        return options.mode() == Mode.HISTORY && !key.isEmpty()
                ? Stream.concat(key.stream(), Stream.of(VALID_FROM)).toList()
                : key;
    }

    /**
     * Returns a copy whose key is the table's primary key, unless the option specifies one. Merge
     * and history prefer the contract's key, by which they learn of rejected rows.
     */
    public TableShape keyedBy(List<String> primary) {
        List<String> own =
                primary.stream()
                        .filter(it -> options.mode() != Mode.HISTORY || !it.equals(VALID_FROM))
                        .toList();
        return (options.followsDeletes() ? key : options.key()).isEmpty() && !own.isEmpty()
                ? new TableShape(columns, own, options)
                : this;
    }
}
