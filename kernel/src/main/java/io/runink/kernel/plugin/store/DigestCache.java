package io.runink.kernel.plugin.store;

import io.runink.kernel.plugin.manifest.PluginJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Caches the SHA-256 of jars until a file changes. The JVM of a short command has no SHA-256
 * intrinsic, and spent a fifth of its startup hashing the catalog's 31 MB.
 *
 * <p>Like Git's index, it considers a file unchanged while its ctime, inode and size are the same.
 * Only the file system can set the ctime.
 */
final class DigestCache {

    /** The state of a file, and its digest in that state. */
    private record Entry(String state, String sha256) {}

    private final LineFile file;
    private final Map<Path, Entry> before;
    private final Map<Path, Entry> entries = new TreeMap<>();
    private boolean changed;

    DigestCache(Path file) {
        this.file = new LineFile(file, "SHA-256, state and name of each jar");
        this.before =
                this.file.read().stream()
                        .collect(
                                Collectors.toMap(
                                        words -> Path.of(words[2]),
                                        words -> new Entry(words[1], words[0]),
                                        (first, _) -> first,
                                        HashMap::new));
    }

    /** Returns the digests that {@code bin/prepare} has recorded for a catalog. Never save them. */
    static DigestCache ofCatalogue(Path catalogue) {
        return new DigestCache(catalogue.resolveSibling("plugin-digests.txt"));
    }

    /** Returns the stored digest of a jar, or null if the jar is unknown or has changed. */
    @Nullable String recorded(Path jar) {
        Entry known = before.get(jar);
        try {
            return known != null && known.state().equals(state(jar)) ? known.sha256() : null;
        } catch (IOException e) {
            return null;
        }
    }

    /** Returns the hex SHA-256 of a jar. */
    synchronized String digest(Path jar) throws IOException {
        String state = state(jar);
        Entry known = entries.getOrDefault(jar, before.get(jar));
        if (known == null || !known.state().equals(state)) {
            known = new Entry(state, PluginJar.digest(jar));
            changed = true;
        }
        entries.put(jar, known);
        return known.sha256();
    }

    /** Records the digest of a jar that was hashed before it was renamed. */
    synchronized void put(Path jar, String sha256) throws IOException {
        entries.put(jar, new Entry(state(jar), sha256));
        changed = true;
    }

    /** Saves the entries that were used, for the next start, and drops the rest. */
    synchronized void save() {
        if (changed) {
            file.write(
                    entries.entrySet().stream()
                            .map(it ->
                                    it.getValue().sha256()
                                            + " "
                                            + it.getValue().state()
                                            + " "
                                            + it.getKey()));
            changed = false;
        }
    }

    /** Windows has no ctime or inode. Only the client runs there, and its home is always new. */
    static Map<String, Object> attributes(Path jar) throws IOException {
        boolean unix = jar.getFileSystem().supportedFileAttributeViews().contains("unix");
        return Files.readAttributes(jar, unix ? "unix:ctime,ino,size" : "size");
    }

    private static String state(Path jar) throws IOException {
        Map<String, Object> now = attributes(jar);
        return now.get("ctime") + "," + now.get("ino") + "," + now.get("size");
    }
}
