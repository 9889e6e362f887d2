package io.runink.retention.catalog;

import io.runink.json.Json;
import io.runink.support.home.IndexFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the indexes and summaries of months. A failure to do so only makes the next start slower.
 */
final class IndexDirectory {

    private static final Logger LOG = LoggerFactory.getLogger(IndexDirectory.class);

    private final Path folder;

    IndexDirectory(Path history) {
        this.folder = history.resolve(IndexFile.DIRECTORY);
    }

    synchronized <T> Optional<T> read(String month, String name, Class<T> type) {
        try {
            return file(month, name).read().map(it -> Json.read(it, type));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns whether the value was stored. */
    synchronized boolean write(String month, String name, Object value) {
        try {
            file(month, name).write(Json.bytes(value));
            return true;
        } catch (IOException e) {
            LOG.warn("cannot save the index of runs: {}", e.toString());
            return false;
        }
    }

    /** Deletes the files of months, so that nothing outlasts the records that it came from. */
    synchronized void delete(Predicate<String> months) {
        File[] files =
                folder.toFile().listFiles((_, name) -> months.test(HistoryFiles.month(name)));
        Stream.ofNullable(files).flatMap(Stream::of).forEach(IndexDirectory::delete);
    }

    synchronized void delete(String month, String name) {
        delete(file(month, name).path().toFile());
    }

    private static void delete(File file) {
        if (!file.delete() && file.exists()) {
            LOG.warn("cannot delete the outdated index '{}'", file);
        }
    }

    private IndexFile file(String month, String name) {
        return new IndexFile(folder.resolve(month + "." + name + ".jsonl"));
    }
}
