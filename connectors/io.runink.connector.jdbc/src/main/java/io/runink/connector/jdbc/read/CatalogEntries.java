package io.runink.connector.jdbc.read;

import io.runink.connector.jdbc.dialect.DialectFeature;
import io.runink.connector.jdbc.dialect.Sql;
import io.runink.connector.jdbc.server.DatasetUri;
import io.runink.connector.jdbc.server.ForeignKey;
import io.runink.connector.jdbc.server.JdbcError;
import io.runink.connector.jdbc.server.ServerFailures;
import io.runink.connector.jdbc.server.TableMetadata;
import io.runink.connector.jdbc.server.TableMetadata.Facts;
import io.runink.relational.Column;
import io.runink.relational.Connections;
import io.runink.relational.FailureKind;
import io.runink.relational.StagingNames;
import io.runink.relational.UnreadTables;
import io.runink.relational.ValueKind;
import io.runink.relational.table.TargetTable.Trait;
import io.runink.spi.connector.Catalogue;
import io.runink.spi.connector.SourceContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Describes tables and columns using the keys of {@link Catalogue}. */
record CatalogEntries(Connection connection, DatasetUri address) {

    private static final Set<ValueKind> TIMES = Set.of(ValueKind.LOCAL, ValueKind.INSTANT);

    /** The types whose length is specified in characters rather than bytes. */
    private static final Set<String> LIMITED =
            Set.of("CHAR", "VARCHAR", "NCHAR", "NVARCHAR", "VARCHAR2", "NVARCHAR2");

    /** Larger lengths mean unlimited: such a column reports about a billion characters. */
    private static final int LENGTH_MAX = 1 << 20;

    private static final Pattern CHOICE = Pattern.compile("'((?:[^']|'')*)'");

    /** Returns all tables and views that are visible to the user. */
    List<Map<String, String>> tables() throws SQLException {
        TableMetadata metadata = TableMetadata.of(connection, address);
        if (!address.dialect().has(DialectFeature.SCHEMAS)) {
            return tables(metadata, rows(Sql.SIZES));
        }
        List<Map<String, String>> tables = new ArrayList<>();
        for (String schema : new TreeSet<>(rows(Sql.SCHEMAS).keySet())) {
            tables.addAll(tables(metadata.in(schema), rows(Sql.SIZES, schema)));
        }
        return tables;
    }

    private List<Map<String, String>> tables(
            TableMetadata metadata, Map<String, List<String>> sizes) throws SQLException {
        Map<String, Map<String, Facts>> columns = metadata.columns("%");
        boolean schemas = address.dialect().has(DialectFeature.SCHEMAS);
        Map<String, List<Catalogue.Reference>> flat = schemas ? Map.of() : references(metadata);
        List<Map<String, String>> tables = new ArrayList<>();
        for (TableMetadata.Table table : metadata.tables()) {
            Map<String, Facts> its = columns.get(table.name());
            if (table.name().toLowerCase(Locale.ROOT).startsWith(StagingNames.PREFIX)
                    || its == null) {
                continue;
            }
            List<String> size = sizes.getOrDefault(table.name(), List.of("", ""));
            Map<String, String> row = new LinkedHashMap<>();
            row.put(Catalogue.NAME, address.written(table.schema(), table.name()));
            row.put(Catalogue.KIND, kind(table));
            row.put(Catalogue.COMMENT, table.comment());
            row.put(Catalogue.ROWS, size.getFirst());
            row.put(Catalogue.BYTES, size.getLast());
            row.put(Catalogue.KEY, String.join(",", metadata.primaryKey(table.name())));
            row.put(Catalogue.SINCE, times(its));
            List<Catalogue.Reference> references =
                    schemas
                            ? references(metadata, table.name())
                            : flat.getOrDefault(table.name(), List.of());
            row.put(Catalogue.REFERENCES, Catalogue.Reference.json(references));
            tables.add(known(row));
        }
        return tables;
    }

    /** Returns the foreign keys of a table in a database that has schemas. */
    private List<Catalogue.Reference> references(TableMetadata metadata, String table)
            throws SQLException {
        boolean exact = !address.dialect().has(DialectFeature.CASELESS);
        List<Catalogue.Reference> all = new ArrayList<>();
        for (TableMetadata.Reference key : metadata.references(table)) {
            String parent = address.written(key.schema(), key.table());
            key.columns()
                    .forEach((column, referenced) ->
                            all.add(new Catalogue.Reference(column, parent, referenced, exact)));
        }
        return all;
    }

    /**
     * Returns the foreign keys of MySQL or MariaDB, by table. Unlike the drivers' metadata, this
     * needs no privilege other than SELECT.
     */
    private Map<String, List<Catalogue.Reference>> references(TableMetadata metadata)
            throws SQLException {
        Map<String, List<Catalogue.Reference>> all = new HashMap<>();
        for (ForeignKey key : ForeignKey.all(connection)) {
            if (!metadata.contains(key.child().database())) {
                continue;
            }
            Set<String> caseless = rows(Sql.CASELESS, key.child().name()).keySet();
            // A table of another database must not pass for one of this database.
            String parent =
                    metadata.contains(key.parent().database())
                            ? key.parent().name()
                            : key.parent().toString();
            for (int i = 0; i < key.columns().size(); i++) {
                String column = key.columns().get(i);
                all.computeIfAbsent(key.child().name(), _ -> new ArrayList<>())
                        .add(
                                new Catalogue.Reference(
                                        column,
                                        parent,
                                        key.referenced().get(i),
                                        !caseless.contains(column)));
            }
        }
        return all;
    }

    /** Any privilege makes a table visible, even one that does not permit a read. */
    private String kind(TableMetadata.Table table) {
        if (table.view()) {
            return "view";
        }
        try {
            String name = address.dialect().name(table.schema(), table.name());
            Connections.run(connection, "SELECT * FROM " + name + " WHERE 1 = 0");
            return "table";
        } catch (SQLException e) {
            boolean denied = ServerFailures.failure(e, address.dialect()) == FailureKind.NO_RIGHT;
            return denied ? Catalogue.UNREADABLE : "table";
        }
    }

    /** Reports the rows that a policy may hide, and the tables that no source reads. */
    void reportUnread(SourceContext context, Set<String> read) throws SQLException {
        String schema = String.valueOf(TableMetadata.of(connection, address).schema());
        if (!rows(Sql.ROW_SECURITY, schema, address.table()).isEmpty()) {
            String problem = "row-level security applies to " + address.place();
            String remedy = "if the user may see all the rows that you need, add complete=true";
            context.columns().incomplete(JdbcError.UNVERIFIED.problem(problem, remedy));
        }
        TableMetadata.of(connection, address)
                .reportUnread(new UnreadTables(context, address), read);
    }

    private String times(Map<String, Facts> columns) {
        return columns.entrySet().stream()
                .filter(it ->
                        TIMES.contains(address.dialect().type(it.getValue().type(), 0).form()))
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(","));
    }

    /** Returns the columns of a relation. For a query, only names and types are known. */
    List<Map<String, String>> columns(Relation relation) throws SQLException {
        Map<String, Map<String, String>> details = new HashMap<>();
        if (address.hasTable()) {
            details(TableMetadata.of(connection, address), relation, details);
        }
        List<Map<String, String>> rows = new ArrayList<>();
        for (Column column : relation.columns()) {
            Map<String, String> row = new LinkedHashMap<>();
            row.put(Catalogue.NAME, column.name());
            row.put(Catalogue.TYPE, column.contractType());
            row.put(Catalogue.NATIVE_TYPE, nativeType(column));
            row.put(Catalogue.LOCAL, Boolean.toString(column.form() == ValueKind.LOCAL));
            row.putAll(details.getOrDefault(column.name(), Map.of()));
            rows.add(known(row));
        }
        return rows;
    }

    /** Includes the fractional digits of a time if a contract has fewer. */
    private static String nativeType(Column column) {
        boolean time = TIMES.contains(column.form()) || column.form() == ValueKind.TIME;
        return time && column.scale() > RowEncoder.MICROS
                ? column.type().replaceFirst("^(\\w+)(\\(\\d\\))?", "$1(" + column.scale() + ")")
                : column.described();
    }

    private void details(
            TableMetadata metadata, Relation relation, Map<String, Map<String, String>> into)
            throws SQLException {
        String table = address.table();
        Map<String, Facts> facts = metadata.of(table);
        List<String> key = metadata.primaryKey(table);
        Collection<List<String>> unique = metadata.uniqueKeys(table).values();
        Map<String, List<String>> details = rows(Sql.COLUMNS, table);
        for (Column column : relation.columns()) {
            String name = column.name();
            Facts its = facts.get(name);
            if (its == null) {
                continue;
            }
            Map<String, String> row = new LinkedHashMap<>();
            row.put(Catalogue.COMMENT, its.comment());
            row.put(Catalogue.REQUIRED, Boolean.toString(its.traits().contains(Trait.NOT_NULL)));
            row.put(Catalogue.UNIQUE, Boolean.toString(unique.contains(List.of(name))));
            if (key.contains(name)) {
                row.put(Catalogue.KEY_POSITION, Integer.toString(key.indexOf(name) + 1));
            }
            if (LIMITED.contains(its.type().toUpperCase(Locale.ROOT))
                    && column.precision() <= LENGTH_MAX) {
                row.put(Catalogue.LENGTH, Integer.toString(column.precision()));
            }
            String declared = details.containsKey(name) ? details.get(name).get(2) : "";
            if (declared.startsWith("enum(")) {
                row.put(Catalogue.VALUES, array(declared));
            }
            // The drivers report these types as CHAR or BINARY.
            if (declared.matches("(?s)(enum|set)\\(.*|uuid|inet[46]")) {
                String type = declared.replaceFirst("(?s)\\(.*", "");
                row.put(Catalogue.NATIVE_TYPE, type.toUpperCase(Locale.ROOT));
            }
            into.put(name, row);
        }
    }

    /** Converts the members of {@code enum('a','b')} to a JSON array. */
    private static String array(String type) {
        return CHOICE.matcher(type)
                .results()
                .map(it -> it.group(1).replace("''", "'"))
                .map(it -> '"' + it.replace("\\", "\\\\").replace("\"", "\\\"") + '"')
                .collect(Collectors.joining(",", "[", "]"));
    }

    private static Map<String, String> known(Map<String, String> row) {
        row.values().removeIf(String::isEmpty);
        return row;
    }

    /** Returns a statement's rows, keyed by the first column. Empty if the dialect omits it. */
    private Map<String, List<String>> rows(Sql purpose, String... parameters) throws SQLException {
        Map<String, List<String>> rows = new HashMap<>();
        address.rows(connection, purpose, parameters)
                .forEach(it -> rows.put(it.getFirst(), it.subList(1, it.size())));
        return rows;
    }
}
