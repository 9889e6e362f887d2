package io.runink.connector.duckdb;

import io.runink.api.error.RuninkException;
import io.runink.api.plugin.ConfigKey;
import io.runink.duckdb.DuckDatabase;
import io.runink.duckdb.PreparedQuery;
import io.runink.duckdb.TextRows;
import io.runink.spi.connector.Catalogue;
import io.runink.spi.connector.SourceContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Lists the tables of a file, or the columns of the table that the option names. */
final class DuckdbCatalog {

    private static final String NAME =
            "if(table_schema = 'main', table_name, table_schema || '.' || table_name)";

    private static final String TABLES =
            """
            SELECT %s AS name, if(table_type = 'VIEW', 'view', 'table') AS kind
            FROM information_schema.tables WHERE table_catalog = current_database() ORDER BY 1
            """
                    .formatted(NAME);

    private static final String COLUMNS =
            """
            SELECT column_name AS name, data_type AS "native-type",
                (SELECT max(list_position(constraint_column_names, c.column_name))::VARCHAR
                FROM duckdb_constraints() k WHERE constraint_type = 'PRIMARY KEY'
                    AND (database_name, schema_name, k.table_name)
                        = (table_catalog, table_schema, c.table_name)) AS "%s"
            FROM information_schema.columns c
            WHERE table_catalog = current_database() AND lower(%s) = lower('%%s')
            ORDER BY ordinal_position
            """
                    .formatted(Catalogue.KEY_POSITION, NAME);

    /** A foreign key cannot refer to another schema, and can spell its names in another case. */
    private static final String REFERENCES =
            """
            SELECT if(k.schema_name = 'main', '', k.schema_name || '.') AS prefix, k.table_name,
                c.column_name AS child, p.table_name AS referenced_table, p.column_name AS parent
            FROM (SELECT *, unnest(constraint_column_names) AS child,
                    unnest(referenced_column_names) AS parent
                FROM duckdb_constraints() WHERE constraint_type = 'FOREIGN KEY') k
            JOIN duckdb_columns() c ON c.table_oid = k.table_oid
                AND lower(c.column_name) = lower(k.child)
            JOIN duckdb_columns() p ON p.schema_oid = k.schema_oid
                AND lower(p.table_name) = lower(k.referenced_table)
                AND lower(p.column_name) = lower(k.parent)
            WHERE k.database_name = current_database()
            ORDER BY k.constraint_index, c.column_index
            """;

    private DuckdbCatalog() {}

    static List<Map<String, String>> load(SourceContext context) throws IOException {
        String table = context.option("table").orElse("");
        try (CopiedFile file = CopiedFile.of(context.input(), context.uri());
                DuckDatabase database = open(file, context)) {
            if (table.isEmpty()) {
                return tables(database);
            }
            List<Map<String, String>> columns =
                    rows(database, COLUMNS.formatted(table.replace("'", "''")));
            for (Map<String, String> column : columns) {
                String declared = column.getOrDefault(Catalogue.NATIVE_TYPE, "");
                boolean local = declared.matches("TIMESTAMP(_M?S)?");
                column.put(Catalogue.TYPE, local ? "timestamp" : contractType(declared));
                column.put(Catalogue.LOCAL, Boolean.toString(local));
            }
            return columns;
        }
    }

    private static List<Map<String, String>> tables(DuckDatabase database) {
        Map<String, List<Catalogue.Reference>> references = new HashMap<>();
        for (Map<String, String> it : rows(database, REFERENCES)) {
            String prefix = it.getOrDefault("prefix", "");
            references
                    .computeIfAbsent(prefix + it.get("table_name"), _ -> new ArrayList<>())
                    .add(
                            new Catalogue.Reference(
                                    it.getOrDefault("child", ""),
                                    prefix + it.get("referenced_table"),
                                    it.getOrDefault("parent", ""),
                                    true));
        }
        List<Map<String, String>> tables = rows(database, TABLES);
        for (Map<String, String> it : tables) {
            it.put(
                    Catalogue.REFERENCES,
                    Catalogue.Reference.json(
                            references.getOrDefault(it.get(Catalogue.NAME), List.of())));
        }
        return tables;
    }

    private static DuckDatabase open(CopiedFile file, SourceContext context) {
        long mib = ConfigKey.parse(DuckdbConnector.MEMORY).value(context.configuration());
        try {
            return DuckDatabase.read(file.path(), mib << 20);
        } catch (RuninkException e) {
            throw new RuninkException(
                    DuckdbFileError.UNREADABLE.problem(
                            "DuckDB cannot read the file: it is not a database of a supported"
                                    + " version",
                            "open it with your DuckDB, and export the table to Parquet"),
                    e);
        }
    }

    private static String contractType(String declared) {
        return switch (declared) {
            case "BOOLEAN", "DATE", "TIME" -> declared.toLowerCase(Locale.ROOT);
            case "TINYINT" -> "int8";
            case "SMALLINT", "UTINYINT" -> "int16";
            case "INTEGER", "USMALLINT" -> "int32";
            case "BIGINT", "UINTEGER" -> "int64";
            case "UBIGINT" -> "decimal(20,0)";
            // This is the type of every sum. Its rare values with 39 digits are rejected.
            case "HUGEINT", "UHUGEINT" -> "decimal(38,0)";
            case "FLOAT" -> "float32";
            case "DOUBLE" -> "float64";
            case "TIMESTAMP WITH TIME ZONE" -> "timestamp";
            case "BLOB" -> "bytes";
            default ->
                    declared.matches("DECIMAL\\(\\d+,\\d+\\)")
                            ? declared.toLowerCase(Locale.ROOT)
                            : "string";
        };
    }

    private static List<Map<String, String>> rows(DuckDatabase database, String select) {
        List<Map<String, String>> rows = new ArrayList<>();
        try (PreparedQuery query = database.select(select);
                TextRows found = query.texts()) {
            while (found.next()) {
                Map<String, String> row = new HashMap<>();
                for (int i = 0; i < query.names().size(); i++) {
                    byte[] text = found.text(i);
                    if (text != null) {
                        row.put(query.names().get(i), new String(text, StandardCharsets.UTF_8));
                    }
                }
                rows.add(row);
            }
        }
        return rows;
    }
}
