package io.runink.acceptance;

import static java.util.stream.Collectors.joining;

import io.runink.acceptance.ModelDataset.Part;
import io.runink.acceptance.ModelDataset.Storage;
import io.runink.acceptance.ModelRows.Row;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the sources of a {@link GeneratedProject} and reads its outputs, without the product. */
final class ProjectStore implements AutoCloseable {

    /** Precedes a row of a history that a later version has replaced. */
    static final String CLOSED = "closed:";

    private static final String UNDEFINED_TABLE = "42P01";

    /** The table that its writers and readers cannot use, because columns have other names. */
    @Nullable ModelDataset broken;

    private final ProjectFiles files;
    private final ModelRows model;
    private final Connection warehouse;
    private final Connection shop;
    private final Map<String, String> written = new HashMap<>();

    ProjectStore(ProjectFiles files, ModelRows model) throws SQLException {
        this.files = files;
        this.model = model;
        warehouse = files.warehouse().connect();
        shop = files.shop().connect();
    }

    void createSources() throws SQLException, IOException {
        List<String> tables = new ArrayList<>();
        for (ModelDataset source : files.project().sources()) {
            if (source.isTable()) {
                tables.add(source.name);
                execute(
                        shop,
                        """
                        CREATE TABLE %1$s (id bigint PRIMARY KEY, person text, email text,
                            phone text, amount bigint NOT NULL, day text, hour text);
                        ALTER TABLE %1$s REPLICA IDENTITY FULL
                        """
                                .formatted(source));
            }
            writeSource(source);
        }
        if (!tables.isEmpty()) {
            execute(
                    shop,
                    "CREATE PUBLICATION %s FOR TABLE %s"
                            .formatted(files.project().id, String.join(", ", tables)));
        }
    }

    /** A sink would create them with the primary key of its contract, which a log cannot have. */
    void createLogs() throws SQLException {
        for (ModelDataset log : files.project().outputs()) {
            if (log.storage == Storage.APPEND) {
                String columns =
                        Stream.of(columns(log).split(",", -1))
                                .map(it -> it + (it.matches("id|amount") ? " bigint" : " text"))
                                .collect(joining(", "));
                execute(warehouse, "CREATE TABLE %s (%s)".formatted(log, columns));
            }
        }
    }

    /** Changes only the rows or files that differ from the model. */
    void writeSource(ModelDataset source) throws SQLException, IOException {
        if (source.isTable()) {
            String values =
                    source.rows.stream()
                            .map(it -> "('" + model.text(it).replace(",", "','") + "')")
                            .collect(joining(","));
            execute(
                    shop,
                    """
                    DELETE FROM %1$s WHERE id NOT IN (%2$s);
                    INSERT INTO %1$s VALUES %3$s ON CONFLICT (id)
                    DO UPDATE SET amount = excluded.amount WHERE %1$s.amount <> excluded.amount
                    """
                            .formatted(
                                    source,
                                    source.rows.stream()
                                            .map(it -> "" + it.id())
                                            .collect(joining(",")),
                                    values));
            return;
        }
        Map<String, String> texts = new TreeMap<>();
        for (Row row : source.rows) {
            String file =
                    source.partitioning == null ? "all" : source.partitioning.enclosing(row.hour());
            texts.merge(file, model.text(row) + "\n", String::concat);
        }
        for (Map.Entry<String, String> it : texts.entrySet()) {
            write(
                    ProjectFiles.directory(source) + "/" + it.getKey() + ".csv",
                    ModelRows.COLUMNS + "\n" + it.getValue());
        }
    }

    /** Writes a file of the workspace, and returns whether it has changed. */
    boolean write(String name, String text) throws IOException {
        if (text.equals(written.put(name, text))) {
            return false;
        }
        Path file = files.folder().resolve(name);
        Files.createDirectories(file.getParent());
        // A file trigger must not see a partial file.
        Path hidden = Files.writeString(file.resolveSibling(".writing"), text);
        Files.move(hidden, file, StandardCopyOption.ATOMIC_MOVE);
        return true;
    }

    /** Breaks a table, or none, after repairing the previous one. */
    void breakTable(@Nullable ModelDataset table) throws SQLException {
        if (broken != null) {
            execute(warehouse, "ALTER TABLE " + broken + " RENAME away TO amount");
            execute(warehouse, "ALTER TABLE " + broken + " RENAME gone TO id");
        }
        if (table != null) {
            execute(warehouse, "ALTER TABLE " + table + " RENAME amount TO away");
            // A reader with 'ref' may only warn of any other column.
            execute(warehouse, "ALTER TABLE " + table + " RENAME id TO gone");
        }
        broken = table;
    }

    /**
     * Deletes what a refresh cannot correct: earlier versions, keys that no longer exist, and the
     * rows that rejected keys have left with a weaker mask.
     */
    void deleteObsoleteRows(ModelDataset table) throws SQLException {
        List<String> rebuilt = model.rebuild(new Part(table, ""));
        List<String> ids = rebuilt.stream().map(ProjectStore::id).toList();
        String obsolete =
                readTable(table).getOrDefault("", List.of()).stream()
                        .filter(it ->
                                table.storage == Storage.APPEND
                                        ? !rebuilt.contains(it)
                                        : !ids.contains(id(it)) || !model.mayRetain(table, it))
                        .collect(joining("', '"));
        execute(
                warehouse,
                "DELETE FROM %s WHERE concat_ws(',', %s) IN ('%s')%s"
                        .formatted(
                                table,
                                columns(table),
                                obsolete,
                                table.storage == Storage.HISTORY
                                        ? " OR valid_to IS NOT NULL"
                                        : ""));
    }

    private static String id(String row) {
        return row.substring(0, row.indexOf(','));
    }

    void empty(ModelDataset table) throws SQLException {
        execute(warehouse, "DELETE FROM " + table);
    }

    private static String columns(ModelDataset table) {
        return table.isTotal() ? "id,amount" : ModelRows.COLUMNS;
    }

    /** Returns the sorted rows of every partition that exists. */
    Map<Part, List<String>> read() throws SQLException, IOException {
        Map<Part, List<String>> parts = new HashMap<>();
        for (ModelDataset output : files.project().outputs()) {
            if (output.isTable()) {
                readTable(output).forEach((key, rows) -> parts.put(new Part(output, key), rows));
                continue;
            }
            File directory = files.folder().resolve(ProjectFiles.directory(output)).toFile();
            for (File file : Objects.requireNonNullElse(directory.listFiles(), new File[0])) {
                if (file.getName().matches("[^.]+\\.csv")) {
                    parts.put(
                            new Part(output, file.getName().replaceFirst("(all)?\\.csv", "")),
                            Files.readString(file.toPath()).lines().skip(1).sorted().toList());
                }
            }
        }
        return parts;
    }

    private Map<String, List<String>> readTable(ModelDataset table) throws SQLException {
        String columns = columns(table);
        String query =
                "SELECT %s || concat_ws(',', %s) FROM %s ORDER BY 1"
                        .formatted(
                                table.storage == Storage.HISTORY
                                        ? "CASE WHEN valid_to IS NULL THEN '' ELSE '%s' END"
                                                .formatted(CLOSED)
                                        : "''",
                                table.equals(broken)
                                        ? columns.replace("amount", "away")
                                                .replaceFirst("^id", "gone")
                                        : columns,
                                table);
        List<String> rows = new ArrayList<>();
        try (Statement statement = warehouse.createStatement();
                ResultSet found = statement.executeQuery(query)) {
            while (found.next()) {
                rows.add(found.getString(1));
            }
        } catch (SQLException e) {
            if (UNDEFINED_TABLE.equals(e.getSQLState())) {
                return Map.of();
            }
            throw e;
        }
        if (table.storage == Storage.APPEND && rows.isEmpty()) {
            // A log exists before its first run.
            return Map.of();
        }
        Partitioning calendar = table.partitioning;
        return calendar == null
                ? Map.of("", rows)
                : rows.stream()
                        .collect(
                                Collectors.groupingBy(it ->
                                        calendar.enclosing(it.substring(it.lastIndexOf(',') + 1))));
    }

    private static void execute(Connection connection, String script) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(script);
        }
    }

    @Override
    public void close() throws SQLException {
        try (warehouse;
                shop) {
            execute(
                    shop,
                    "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE NOT active");
        }
    }
}
