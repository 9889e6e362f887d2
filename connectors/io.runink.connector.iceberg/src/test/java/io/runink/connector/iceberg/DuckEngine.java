package io.runink.connector.iceberg;

import io.runink.connector.s3.ObjectStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.types.Types.NestedField;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/** A second engine for the same tables: DuckDB for data files, Iceberg's library for metadata. */
final class DuckEngine {

    /** Shared, because starting a database takes longer than most queries. */
    private static final DuckDBConnection DATABASE = open();

    private DuckEngine() {}

    private static DuckDBConnection open() {
        try {
            return (DuckDBConnection) DriverManager.getConnection("jdbc:duckdb:");
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Runs statements and returns the rows of the last one as strings. */
    static List<List<@Nullable String>> query(String... statements) {
        try (Connection connection = DATABASE.duplicate();
                Statement statement = connection.createStatement()) {
            for (int i = 0; i < statements.length - 1; i++) {
                statement.execute(statements[i]);
            }
            List<List<@Nullable String>> rows = new ArrayList<>();
            try (ResultSet found = statement.executeQuery(statements[statements.length - 1])) {
                int columns = found.getMetaData().getColumnCount();
                while (found.next()) {
                    List<@Nullable String> row = new ArrayList<>();
                    for (int i = 1; i <= columns; i++) {
                        row.add(found.getString(i));
                    }
                    rows.add(row);
                }
            }
            return rows;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Writes a query's rows to a file with the table's field IDs. */
    static DataFile write(Table table, String select) {
        String numbers =
                table.schema().columns().stream()
                        .map((NestedField it) -> "\"" + it.name() + "\": " + it.fieldId())
                        .collect(Collectors.joining(", ", "{", "}"));
        return write(table, select, ", FIELD_IDS " + numbers);
    }

    /** Writes a file with additional DuckDB options. */
    static DataFile write(Table table, String select, String options) {
        try {
            Path file = Files.createTempFile("duck", ".parquet");
            List<List<@Nullable String>> count =
                    query(
                            "COPY (%s) TO '%s' (FORMAT parquet%s)".formatted(select, file, options),
                            "SELECT count(*) FROM read_parquet('" + file + "')");
            byte[] bytes = Files.readAllBytes(file);
            Files.delete(file);
            String location = table.location() + "/data/" + UUID.randomUUID() + ".parquet";
            ObjectStore.shared().put(StoreFiles.key(location), bytes);
            return DataFiles.builder(table.spec())
                    .withPath(location)
                    .withFormat(FileFormat.PARQUET)
                    .withFileSizeInBytes(bytes.length)
                    .withRecordCount(Long.parseLong(String.valueOf(count.getFirst().getFirst())))
                    .build();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a snapshot's data files; empty if there is no snapshot. */
    static List<DataFile> files(Table table, @Nullable Snapshot snapshot) {
        return tasks(table, snapshot).stream().map(FileScanTask::file).toList();
    }

    /** Returns a snapshot's data files with their delete files. */
    static List<FileScanTask> tasks(Table table, @Nullable Snapshot snapshot) {
        if (snapshot == null) {
            return List.of();
        }
        try (CloseableIterable<FileScanTask> planned =
                table.newScan().useSnapshot(snapshot.snapshotId()).planFiles()) {
            List<FileScanTask> files = new ArrayList<>();
            planned.forEach(files::add);
            return List.copyOf(files);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Queries a table's current rows.
     *
     * @param select a query with {@code FILES} for the table, or {@code NAME} for its first file
     */
    static List<List<@Nullable String>> read(Table table, String select) {
        List<FileScanTask> files = tasks(table, table.currentSnapshot());
        if (files.isEmpty()) {
            return List.of();
        }
        List<Path> copies = new ArrayList<>();
        try {
            String all =
                    files.stream()
                            .map(it -> rows(it, copies))
                            .collect(Collectors.joining(" UNION ALL BY NAME ", "(", ")"));
            return query(
                    select.replace("NAME", "'" + copies.getFirst() + "'").replace("FILES", all));
        } finally {
            copies.forEach(it -> it.toFile().delete());
        }
    }

    private static String rows(FileScanTask file, List<Path> copies) {
        String rows =
                "SELECT * FROM read_parquet('%s', filename = true, file_row_number = true)"
                        .formatted(copy(file.file().location(), copies));
        return file.deletes().isEmpty()
                ? rows
                : rows
                        + file.deletes().stream()
                                .map(it -> "'" + copy(it.location(), copies) + "'")
                                .collect(
                                        Collectors.joining(
                                                ", ",
                                                " WHERE file_row_number NOT IN (SELECT pos FROM"
                                                        + " read_parquet([",
                                                "]) WHERE file_path = '"
                                                        + file.file().location()
                                                        + "')"));
    }

    private static Path copy(String location, List<Path> copies) {
        try {
            Path copy = Files.createTempFile("duck", ".parquet");
            copies.add(copy);
            return Files.write(copy, ObjectStore.shared().get(StoreFiles.key(location)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
