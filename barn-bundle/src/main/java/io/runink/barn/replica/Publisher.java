package io.runink.barn.replica;

import io.runink.api.barn.BarnCommand.PutFacts;
import io.runink.api.barn.Facts;
import io.runink.api.error.RuninkException;
import io.runink.barn.state.decision.BarnError;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Records local changes in the index, after a majority of the voting nodes has their contents. */
final class Publisher {

    /** Files per log entry, which keeps it below 200 KiB. */
    static final int BATCH = 256;

    /** Each retry follows a new segment or epoch, or a change by an earlier attempt. */
    private static final int ATTEMPTS = 8;

    /** A DAG's time is that of its last use. Retention spares those used within the last hour. */
    private static final Duration USE = Duration.ofMinutes(30);

    /** The attempt of a run that owns the files, and may replace any version of them. */
    record Owner(String run, long token) {
        static final Owner NONE = new Owner("", 0);
    }

    private final Path home;
    private final BarnAccess barn;
    private final Blobs blobs;
    private final BlobTransfer transfer;
    private final Mirror mirror;

    Publisher(Path home, BarnAccess barn, Blobs blobs, BlobTransfer transfer, Mirror mirror) {
        this.home = home;
        this.barn = barn;
        this.blobs = blobs;
        this.transfer = transfer;
        this.mirror = mirror;
    }

    /** Returns the files that paths stand for: those that exist, and those that were deleted. */
    Set<String> files(Collection<String> paths) throws IOException {
        Set<String> files = new TreeSet<>();
        FileIndex index = mirror.index();
        for (String path : paths) {
            files.addAll(ReplicatedPaths.existing(home, path));
            if (index.get(path) != null) {
                files.add(path);
            }
            // A stale file is absent because it has not been copied yet.
            index.under(path + "/").keySet().stream()
                    .filter(it -> !mirror.isStale(it))
                    .forEach(files::add);
        }
        return files;
    }

    /** Publishes the local state of files. The caller must hold them in the mirror. */
    void publish(Collection<String> files, Owner owner) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(files);
        for (int from = 0; from < all.size(); from += BATCH) {
            List<String> batch = all.subList(from, Math.min(all.size(), from + BATCH));
            for (int attempt = 1; !attempt(batch, owner, attempt == ATTEMPTS); attempt++) {
                mirror.refresh(barn.get().image());
            }
        }
    }

    /** Returns false if the index changed in the meantime. */
    private boolean attempt(List<String> files, Owner owner, boolean last)
            throws IOException, InterruptedException {
        FileIndex index = mirror.refresh(barn.local());
        Map<String, FileVersion> changed = new TreeMap<>();
        Map<String, FileVersion> written = new TreeMap<>();
        try {
            for (String path : files) {
                FileVersion local = stage(path, index, owner);
                if (local != null) {
                    changed.put(path, local);
                }
            }
            if (changed.isEmpty()) {
                return true;
            }
            written.putAll(changed);
            written.values().removeIf(FileVersion::deleted);
            if (!written.isEmpty()) {
                transfer.replicate(written, index);
            }
        } catch (IOException | RuninkException e) {
            // A new epoch removes the staged blobs, and other nodes then reject them.
            if (last || mirror.refresh(barn.get().image()).epoch() == index.epoch()) {
                throw e;
            }
            return false;
        }
        try {
            barn.get().submit(new PutFacts(index.put(changed), owner.run(), owner.token()));
        } catch (RuninkException e) {
            if (last || !Facts.conflict(e)) {
                throw e;
            }
            return false;
        }
        mirror.published(changed, barn.local());
        for (var file : written.entrySet()) {
            blobs.discard(file.getKey(), file.getValue());
        }
        return true;
    }

    /** Returns the local version of a file, or null if it does not need a new entry. */
    private @Nullable FileVersion stage(String path, FileIndex index, Owner owner)
            throws IOException {
        FileVersion listed = index.get(path);
        Path file = home.resolve(path);
        if (listed != null && listed.isContentOf(file)) {
            mirror.published(Map.of(path, listed), barn.local());
            return null;
        }
        FileVersion local;
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            local = blobs.stage(path, index.epoch());
        } else if (listed == null && owner.equals(Owner.NONE)) {
            return null;
        } else {
            local = FileVersion.deletedAt(System.currentTimeMillis());
        }
        if (listed != null && listed.sha256().equals(local.sha256())) {
            if (FileKind.DAGS.contains(path)
                    && local.modified() > listed.modified() + USE.toMillis()) {
                return local;
            }
            Files.setLastModifiedTime(file, FileTime.fromMillis(listed.modified()));
            blobs.discard(path, local);
            mirror.published(Map.of(path, listed), barn.local());
            return null;
        }
        // Changing an outdated file could restore erased rows, and its absence is not a deletion.
        if (owner.equals(Owner.NONE) && mirror.isStale(path)) {
            blobs.discard(path, local);
            throw BarnError.FACT_CHANGED.exception(
                    "'" + path + "' was changed concurrently on another node",
                    "this change was not applied; try again");
        }
        return local;
    }
}
