package io.runink.connector.sqlite;

import io.runink.spi.connector.Catalogue;
import io.runink.spi.connector.SourceContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Lists the tables of a file, or the columns of the table that the option names. */
final class SqliteCatalog {

    /** The root page of the schema table. */
    private static final long SCHEMA = 1;

    private SqliteCatalog() {}

    static List<Map<String, String>> load(SourceContext context) throws IOException {
        String wanted = context.option("table").orElse("");
        DatabaseFile file = DatabaseFile.of(context.input());
        List<Map<String, String>> tables = new ArrayList<>();
        Map<String, TableDefinition> definitions = new HashMap<>();
        for (TableCursor schema = new TableCursor(file, SCHEMA); schema.next(); ) {
            List<Value> row = Value.row(schema.values(), file.encoding());
            if (row.size() >= 5
                    && row.get(0) instanceof Value.Text(String type)
                    && row.get(1) instanceof Value.Text(String name)
                    && row.get(3) instanceof Value.Whole(long root)
                    && row.get(4) instanceof Value.Text(String sql)
                    && List.of("table", "view").contains(type)
                    && !name.startsWith("sqlite_")) {
                if (name.equalsIgnoreCase(wanted) && kind(type, root, sql).equals("table")) {
                    TableDefinition table = TableDefinition.parse(sql);
                    return table.columns().stream().map(it -> describe(it, table)).toList();
                }
                if (root != 0) {
                    definitions.put(name, TableDefinition.parse(sql));
                }
                tables.add(
                        new HashMap<>(
                                Map.of(
                                        Catalogue.NAME,
                                        name,
                                        Catalogue.KIND,
                                        kind(type, root, sql))));
            }
        }
        for (Map<String, String> it : tables) {
            TableDefinition table = definitions.get(it.get(Catalogue.NAME));
            if (table != null) {
                it.put(
                        Catalogue.REFERENCES,
                        Catalogue.Reference.json(references(table, definitions)));
            }
        }
        return List.copyOf(tables);
    }

    /** SQLite accepts a foreign key to a table that does not exist. It is omitted. */
    static List<Catalogue.Reference> references(
            TableDefinition child, Map<String, TableDefinition> all) {
        List<Catalogue.Reference> references = new ArrayList<>();
        for (TableDefinition.ForeignKey key : child.foreignKeys()) {
            all.forEach((name, parent) -> {
                List<String> referenced =
                        key.referenced().isEmpty() ? parent.primaryKey() : key.referenced();
                if (name.equalsIgnoreCase(key.table())
                        && referenced.size() == key.columns().size()) {
                    for (int i = 0; i < referenced.size(); i++) {
                        references.add(
                                new Catalogue.Reference(
                                        spelled(child, key.columns().get(i)),
                                        name,
                                        spelled(parent, referenced.get(i)),
                                        true));
                    }
                }
            });
        }
        return references;
    }

    /** A constraint can spell a name in another case than the column's definition. */
    private static String spelled(TableDefinition table, String column) {
        return table.columns().stream()
                .map(TableDefinition.Column::name)
                .filter(column::equalsIgnoreCase)
                .findFirst()
                .orElse(column);
    }

    /** The rules are SQLite's for the affinity of a column, which values need not follow. */
    private static Map<String, String> describe(
            TableDefinition.Column column, TableDefinition table) {
        String declared = column.type().toUpperCase(Locale.ROOT);
        String real = declared.matches(".*(REAL|FLOA|DOUB).*") ? "float64" : "string";
        return Map.of(
                Catalogue.NAME,
                column.name(),
                Catalogue.TYPE,
                declared.contains("INT") ? "int64" : real,
                Catalogue.NATIVE_TYPE,
                declared,
                Catalogue.KEY_POSITION,
                Integer.toString(
                        table.primaryKey().indexOf(column.name().toLowerCase(Locale.ROOT)) + 1));
    }

    /** Only an ordinary table can be read. */
    private static String kind(String type, long root, String sql) {
        if (type.equals("view")) {
            return type;
        }
        if (root == 0) {
            return "virtual table";
        }
        return TableDefinition.parse(sql).byId() ? type : "table without row ids";
    }
}
