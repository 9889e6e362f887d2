package io.runink.barn.backup;

import io.runink.api.node.ClusterStorage.BackupContents;
import io.runink.support.home.FileKind;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The last entry of a backup, which is a ZIP archive. The archive's comment is its SHA-256.
 *
 * @param v the format version
 * @param decisions the number of lines in {@link #DECISIONS}
 * @param missing what a complete backup would also contain
 * @param batched the files in all batches; null if there are none
 */
record Manifest(
        int v,
        long revision,
        long decisions,
        List<Entry> entries,
        List<String> missing,
        @Nullable Batched batched) {

    /** A backup has the lowest version that can express it, so that older builds can read it. */
    static int version(boolean encrypted, boolean batched) {
        return (encrypted ? 2 : 1) + (batched ? 2 : 0);
    }

    /** The readable manifest of an encrypted backup has no field other than the version. */
    static boolean encrypted(int version) {
        return version == version(true, false) || version == version(true, true);
    }

    static final int NEWEST_VERSION = version(true, true);

    static final String NAME = "manifest.json";
    static final String SNAPSHOT = "snapshot";
    static final String DECISIONS = "decisions.jsonl";

    /** Followed by the path of a file in the home. */
    static final String HOME = "home/";

    /** Like {@link #HOME}, for a file that is encrypted with the master key. */
    static final String SEALED = "sealed/";

    static final String LEDGER = "barn/ledger";

    /** Settings may contain secrets, so this directory is sealed. */
    static final String CONFIG = "config";

    /** The directories that only the original cluster can use. */
    static final List<String> OMITTED =
            Stream.concat(
                            Stream.of("replica"),
                            FileKind.with(FileKind.Backup.OMITTED).map(FileKind::replicated))
                    .toList();

    static final List<String> DIRECTORIES =
            Stream.concat(
                            FileKind.with(FileKind.Backup.INCLUDED).map(FileKind::replicated),
                            Stream.of("plugins", "repository", "trust"))
                    .toList();

    /**
     * An entry of the archive.
     *
     * @param modified the modification time in epoch milliseconds, on which retention depends
     */
    record Entry(String name, String sha256, long bytes, long modified) {
        boolean batch() {
            return name.startsWith(FileBatch.PREFIX);
        }
    }

    record Batched(int files, long bytes) {}

    BackupContents contents() {
        Batched more = batched == null ? new Batched(0, 0) : batched;
        return new BackupContents(
                revision,
                more.files() + (int) entries.stream().filter(it -> it.name().contains("/")).count(),
                more.bytes()
                        + entries.stream().filter(it -> !it.batch()).mapToLong(Entry::bytes).sum(),
                decisions,
                missing,
                encrypted(v));
    }
}
