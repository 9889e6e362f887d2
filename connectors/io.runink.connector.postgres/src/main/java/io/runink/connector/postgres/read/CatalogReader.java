package io.runink.connector.postgres.read;

import io.runink.connector.postgres.server.Columns;
import io.runink.connector.postgres.server.ConnectionFactory;
import io.runink.connector.postgres.server.DatasetUri;
import io.runink.connector.postgres.server.PostgresConfiguration;
import io.runink.connector.postgres.server.Sql;
import io.runink.connector.postgres.server.Transactions;
import io.runink.relational.Column;
import io.runink.relational.Connections;
import io.runink.relational.Login;
import io.runink.relational.SourceOptions;
import io.runink.spi.connector.Catalogue;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.storage.CatalogueRows;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the tables of a database, or the columns of a table or query. */
public final class CatalogReader {

    private CatalogReader() {}

    public static SourceReader open(SourceContext context) {
        DatasetUri address = DatasetUri.parse(context.uri());
        Login login = new ConnectionFactory(address, context.options(), context.secrets());
        return new CatalogueRows(
                context,
                PostgresConfiguration.of(context.configuration()).batchRows(),
                () -> login.call(it -> load(it, context, address)));
    }

    private static List<Map<String, String>> load(
            Connection connection, SourceContext context, DatasetUri address) throws SQLException {
        Transactions.beginSnapshot(connection);
        List<String> described = context.options().get(Catalogue.DESCRIBE);
        if (address.hasTable()) {
            return columns(connection, address, described != null);
        }
        if (described != null) {
            return describe(connection, address, described);
        }
        List<String> query = context.options().get(SourceOptions.QUERY_NAME);
        return query == null
                ? tables(connection)
                : columns(
                        connection,
                        SourceOptions.subquery(Sql.statements(query.getFirst()), address));
    }

    private static List<Map<String, String>> tables(Connection connection) throws SQLException {
        List<Map<String, String>> tables =
                Connections.list(connection, CatalogSql.TABLES, CatalogReader::byLabel);
        Map<String, List<Catalogue.Reference>> references = new HashMap<>();
        for (List<String> it : Connections.rows(connection, CatalogSql.REFERENCES)) {
            references
                    .computeIfAbsent(written(it.get(0), it.get(1)), _ -> new ArrayList<>())
                    .add(
                            new Catalogue.Reference(
                                    it.get(2),
                                    written(it.get(3), it.get(4)),
                                    it.get(5),
                                    it.get(6).equals("t")));
        }
        for (Map<String, String> it : tables) {
            String name =
                    written(
                            String.valueOf(it.remove("schema")),
                            String.valueOf(it.get(Catalogue.NAME)));
            it.put(Catalogue.NAME, name);
            it.put(
                    Catalogue.REFERENCES,
                    Catalogue.Reference.json(references.getOrDefault(name, List.of())));
        }
        return tables;
    }

    private static String written(String schema, String table) {
        return DatasetUri.written(schema) + "." + DatasetUri.written(table);
    }

    private static List<Map<String, String>> describe(
            Connection connection, DatasetUri database, List<String> tables) throws SQLException {
        List<Map<String, String>> rows = new ArrayList<>();
        String prefix = database.toString().replaceFirst("/$", "") + "/";
        for (String table : tables) {
            rows.add(Map.of(Catalogue.NAME, table));
            rows.addAll(columns(connection, DatasetUri.parse(prefix + table), true));
        }
        return rows;
    }

    private static List<Map<String, String>> columns(
            Connection connection, DatasetUri address, boolean probe) throws SQLException {
        Relation relation = Relation.find(connection, address);
        List<Column> columns = new ArrayList<>(Columns.ofTable(connection, relation.sql()));
        List<Map<String, String>> rows =
                Connections.list(
                        connection, CatalogSql.COLUMNS, CatalogReader::byLabel, relation.sql());
        for (int i = 0; i < rows.size(); i++) {
            rows.get(i).putAll(type(connection, columns.get(i)));
        }
        if (!probe) {
            return rows;
        }
        for (int i = rows.size() - 1; i >= 0; i--) {
            if (!"t".equals(rows.get(i).get("readable"))) {
                rows.remove(i);
                columns.remove(i);
            }
        }
        List<String> types = rows.stream().map(it -> it.getOrDefault(Catalogue.TYPE, "")).toList();
        TypeProbe.refine(connection, relation.sql(), columns, types)
                .forEach((column, type) ->
                        rows.get(column)
                                .putAll(Map.of(Catalogue.TYPE, type, Catalogue.LOCAL, "false")));
        return rows;
    }

    /** Describes the columns of a query, for which PostgreSQL reports only names and types. */
    private static List<Map<String, String>> columns(Connection connection, String query)
            throws SQLException {
        List<Map<String, String>> rows = new ArrayList<>();
        for (Column column : Columns.ofQuery(connection, query)) {
            Map<String, String> row = new LinkedHashMap<>(type(connection, column));
            row.put(Catalogue.NAME, column.name());
            row.put(Catalogue.NATIVE_TYPE, column.type());
            rows.add(row);
        }
        return rows;
    }

    /** A {@code money} has 19 digits, and the server's locale decides how many are decimals. */
    private static String money(Connection connection) throws SQLException {
        String scale = Connections.ask(connection, "SELECT scale(0::money::numeric)").orElseThrow();
        return "decimal(19," + scale + ")";
    }

    private static Map<String, String> type(Connection connection, Column column)
            throws SQLException {
        return Map.of(
                Catalogue.TYPE,
                ColumnProjection.of(column) == ColumnProjection.MONEY
                        ? money(connection)
                        : column.contractType(),
                Catalogue.LOCAL,
                Boolean.toString(column.type().equals("timestamp")));
    }

    private static Map<String, String> byLabel(ResultSet found) throws SQLException {
        Map<String, String> row = new LinkedHashMap<>();
        for (int i = 1; i <= found.getMetaData().getColumnCount(); i++) {
            String value = found.getString(i);
            if (value != null) {
                row.put(found.getMetaData().getColumnLabel(i), value);
            }
        }
        return row;
    }
}
