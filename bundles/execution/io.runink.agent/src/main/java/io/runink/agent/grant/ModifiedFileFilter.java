package io.runink.agent.grant;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.spi.storage.FileBookmark;
import io.runink.spi.storage.Lag;
import io.runink.spi.storage.StoredFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Implements {@code since="modified"} for local files. The agent selects the files, so it works for
 * every format.
 */
public final class ModifiedFileFilter {

    private final Dag dag;
    private final Map<String, String> from;
    private final Map<String, String> reached = new HashMap<>();
    private final List<Problem> warnings = new ArrayList<>();

    /**
     * Creates the selection for one run.
     *
     * @param from the bookmark of each source; a source without an entry reads all files
     */
    public ModifiedFileFilter(Dag dag, Map<String, String> from) {
        this.dag = dag;
        this.from = from;
    }

    /** Returns the bookmark of each source after the selected files have been read. */
    public Map<String, String> reached() {
        return reached;
    }

    /** Returns warnings about the selected files. */
    public List<Problem> warnings() {
        return warnings;
    }

    void warn(Problem warning) {
        warnings.add(warning);
    }

    /** Returns whether a source reads only new files in this run. */
    boolean selects(String source) {
        return from.containsKey(source) && source(source).readsNewFiles();
    }

    /**
     * Selects the files that are new or have changed.
     *
     * @param path the file, directory or pattern of the source
     * @param files all files that the path matches
     */
    List<Path> select(String source, Path path, List<Path> files) throws IOException {
        if (files.isEmpty() && !DatasetFiles.empty(path)) {
            throw new IOException("the files cannot be listed");
        }
        // Relative names are stable when the directory is moved or the pattern is edited.
        Path folder = path;
        while (!Files.isDirectory(folder)) {
            folder = Objects.requireNonNull(folder.getParent(), "the root is a directory");
        }
        Map<StoredFile, Path> paths = new LinkedHashMap<>();
        for (Path file : files) {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            Instant modified = attributes.lastModifiedTime().toInstant();
            String name = folder.relativize(file).toString();
            String version = attributes.size() + " " + modified;
            paths.put(new StoredFile(name, attributes.size(), modified, version), file);
        }
        List<StoredFile> all = new ArrayList<>(paths.keySet());
        Duration lag =
                Lag.parse(
                        source(source)
                                .options()
                                .getOrDefault("lag", List.of(FileBookmark.DEFAULT_LAG))
                                .getFirst());
        FileBookmark before = FileBookmark.parse(from.getOrDefault(source, ""));
        Instant now = Instant.now();
        List<StoredFile> unread = before.unread(all, now);
        before.repeated(unread).ifPresent(warnings::add);
        reached.put(source, before.next(all, lag, now).toString());
        return unread.stream().map(it -> Objects.requireNonNull(paths.get(it))).toList();
    }

    private Node.Source source(String name) {
        return (Node.Source) dag.node(name);
    }
}
