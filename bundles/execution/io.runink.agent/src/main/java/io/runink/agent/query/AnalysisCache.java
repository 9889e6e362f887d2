package io.runink.agent.query;

import io.runink.api.dag.QueryAnalyzer.Analysis;
import io.runink.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Stores each analysis in a file that is named after its digest, so that the queries of a workspace
 * never evict each other. An incomplete file is a miss.
 */
record AnalysisCache(Path directory) {

    /** A full cache is emptied. This is many times the number of queries in a large workspace. */
    private static final int FILES_MAX = 4096;

    private record Entry(String digest, Analysis analysis) {}

    Optional<Analysis> get(String digest) {
        try {
            Entry entry = Json.read(Files.readAllBytes(file(digest)), Entry.class);
            return digest.equals(entry.digest()) ? Optional.of(entry.analysis()) : Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    void put(String digest, Analysis analysis) {
        try {
            try (Stream<Path> listed = Files.list(Files.createDirectories(directory))) {
                List<Path> files = listed.toList();
                for (Path file : files.size() < FILES_MAX ? List.<Path>of() : files) {
                    Files.deleteIfExists(file);
                }
            }
            // A new file, so that concurrent writers never interleave their bytes.
            Files.deleteIfExists(file(digest));
            Files.write(
                    file(digest),
                    Json.bytes(new Entry(digest, analysis)),
                    StandardOpenOption.CREATE_NEW);
        } catch (IOException e) {
            // The next compilation repeats the analysis.
        }
    }

    private Path file(String digest) {
        return directory.resolve(digest + ".json");
    }
}
