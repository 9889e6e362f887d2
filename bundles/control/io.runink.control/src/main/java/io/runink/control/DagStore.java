package io.runink.control;

import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.error.RuninkException;
import io.runink.api.node.HomeReplica;
import io.runink.control.error.ControlError;
import io.runink.support.AtomicFiles;
import io.runink.support.Sha256;
import io.runink.support.home.DagFiles;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A content-addressed store of compiled DAGs in the home, from which the agent reads them. The Barn
 * has digests only.
 */
final class DagStore {

    /** The number of DAGs cached in memory, at about 100 KB each. */
    private static final int OPENED_MAX = 200;

    private final Path home;
    private final Path folder;
    private final Clock clock;
    private final HomeReplica replica;

    /** Cached DAGs by digest, least recently used first. */
    private final Map<String, DagArchive> opened =
            new LinkedHashMap<>(16, 0.75f, true) {
                private static final long serialVersionUID = 1;

                @Override
                protected boolean removeEldestEntry(Map.Entry<String, DagArchive> eldest) {
                    return size() > OPENED_MAX;
                }
            };

    DagStore(Path home, Clock clock, HomeReplica replica) {
        this.replica = replica;
        this.home = home;
        this.folder = FileKind.DAGS.in(home);
        this.clock = clock;
    }

    /**
     * Opens a stored DAG. Results are cached, because deployments reuse the same DAGs.
     *
     * @throws RuninkException if the DAG is missing or corrupt
     */
    DagArchive open(String digest, DagCompiler compiler) {
        Path jar = file(digest);
        synchronized (opened) {
            DagArchive known = opened.get(digest);
            if (known == null || !Files.exists(jar)) {
                known = compiler.open(jar.toString(), jar).orThrow();
                opened.put(digest, known);
            }
            return known;
        }
    }

    /** Returns the path of a stored DAG. */
    Path file(String digest) {
        return new DagFiles(home).jar(digest);
    }

    /** Stores a DAG atomically, or touches the existing copy so that retention spares it. */
    void keep(DagArchive archive) {
        boolean _ = keep(archive.jar(), file(archive.digest()), "");
    }

    /**
     * Stores a file that a command needs, so that other nodes can fetch it.
     *
     * @param sha256 the hex digest of the file when its DAG was compiled
     * @return false if the file has changed, is not a regular file, or is in the home, which no
     *     command may read on any node
     */
    boolean keep(Path file, String sha256) {
        Path copy = new DagFiles(home).commandFile(sha256);
        try {
            // An apply stores the copy, and the file need not exist in this workspace.
            boolean usable =
                    Files.exists(file, LinkOption.NOFOLLOW_LINKS)
                            ? Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                                    && !file.toRealPath().startsWith(home.toRealPath())
                            : Files.exists(copy);
            return usable && keep(file, copy, sha256);
        } catch (IOException e) {
            return false;
        }
    }

    private boolean keep(Path original, Path kept, String sha256) {
        boolean stored = store(original, kept, sha256);
        if (stored) {
            replica.publish(List.of(kept));
        }
        return stored;
    }

    private boolean store(Path original, Path kept, String sha256) {
        try {
            if (Files.exists(kept)) {
                Files.setLastModifiedTime(kept, FileTime.from(Instant.now(clock)));
                return true;
            }
            Files.createDirectories(folder);
            Path temporary = Files.createTempFile(folder, ".dag", ".tmp");
            try {
                Files.copy(original, temporary, StandardCopyOption.REPLACE_EXISTING);
                if (!sha256.isEmpty() && !sha256.equals(Sha256.hex(temporary))) {
                    return false;
                }
                AtomicFiles.rename(temporary, kept);
                return true;
            } finally {
                Files.deleteIfExists(temporary);
            }
        } catch (IOException e) {
            throw new RuninkException(
                    ControlError.HOME.problem(
                            "the DAG cannot be stored in '" + folder + "'",
                            "check the home's permissions and free space"),
                    e);
        }
    }
}
