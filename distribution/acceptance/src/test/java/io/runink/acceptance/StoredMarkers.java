package io.runink.acceptance;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipInputStream;

/** Finds markers in files, file names and tables, without using any code of the product. */
final class StoredMarkers {

    /** The suffix of a place that is the name of a file, rather than its content. */
    static final String NAME = " (name)";

    /** Signed evidence is Base64-encoded JSON, which starts with these characters. */
    private static final Pattern ENCODED =
            Pattern.compile("eyJ[A-Za-z0-9+/](?:[A-Za-z0-9+/]{4})++");

    /** By the content of a file. Most files are unchanged since the previous search. */
    private static final Map<String, List<String>> PARQUET_ROWS = new HashMap<>();

    private final Pattern marker;
    private final SortedMap<String, Set<String>> byPlace = new TreeMap<>();

    /** Markers must consist of letters and digits, so that no escaping changes them. */
    StoredMarkers(Pattern marker) {
        this.marker = marker;
    }

    SortedMap<String, Set<String>> byPlace() {
        return byPlace;
    }

    void searchText(String place, String text) {
        marker.matcher(text)
                .results()
                .forEach(
                        it -> byPlace.computeIfAbsent(place, _ -> new TreeSet<>()).add(it.group()));
        if (text.contains("eyJ")) {
            ENCODED.matcher(text)
                    .results()
                    .forEach(it -> searchBytes(place, Base64.getDecoder().decode(it.group())));
        }
    }

    private void searchBytes(String place, byte[] bytes) {
        searchText(place, new String(bytes, StandardCharsets.ISO_8859_1));
    }

    /** Searches the files below a directory that were modified after a time. */
    void searchFiles(Path root, Instant since) throws IOException, SQLException {
        // Unlike Files.walk, this tolerates the files that the server removes meanwhile.
        for (File file : Objects.requireNonNullElse(root.toFile().listFiles(), new File[0])) {
            searchText(file + NAME, file.getName());
            if (file.isDirectory()) {
                searchFiles(file.toPath(), since);
            } else if (file.isFile() && file.lastModified() >= since.toEpochMilli()) {
                try {
                    searchFile(file.toString());
                } catch (NoSuchFileException e) {
                    // A removed file has no markers.
                }
            }
        }
    }

    private static List<String> parquetRows(String path) throws SQLException {
        List<String> texts = new ArrayList<>();
        try (Connection duckdb = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duckdb.createStatement();
                ResultSet rows =
                        statement.executeQuery(
                                "SELECT t::text FROM read_parquet('"
                                        + path
                                        + "', hive_partitioning = false) t")) {
            while (rows.next()) {
                texts.add(rows.getString(1));
            }
        }
        return texts;
    }

    private void searchFile(String path) throws IOException, SQLException {
        byte[] bytes = Files.readAllBytes(Path.of(path));
        searchBytes(path, bytes);
        if (path.endsWith(".parquet")) {
            String content = new String(bytes, StandardCharsets.ISO_8859_1);
            List<String> rows = PARQUET_ROWS.get(content);
            if (rows == null) {
                rows = parquetRows(path);
                PARQUET_ROWS.put(content, rows);
            }
            rows.forEach(it -> searchText(path, it));
        } else if (path.endsWith(".jar")) {
            try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
                while (zip.getNextEntry() != null) {
                    searchBytes(path, zip.readAllBytes());
                }
            }
        }
    }
}
