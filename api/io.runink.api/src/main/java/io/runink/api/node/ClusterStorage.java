package io.runink.api.node;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Administers the files of the {@link HomeReplica}, and backs them up together with the Barn. */
public interface ClusterStorage {

    /**
     * The copies on one node.
     *
     * @param state {@code current}, {@code copying}, {@code importing} the files that predate
     *     replication, or {@code silent}
     * @param missing the number of files that it lacks; all of them if it is silent
     */
    record NodeCopies(String node, String state, int missing) {}

    /**
     * The state of the replicated files.
     *
     * @param underReplicated the files that neither a majority of the voting nodes nor the object
     *     store has
     * @param unavailable those of them that no responding node has
     * @param store the URI of the object store, or empty
     */
    record FileCopies(
            int files,
            long bytes,
            int underReplicated,
            int unavailable,
            String store,
            List<NodeCopies> nodes) {
        public FileCopies {
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * An S3-compatible store for the contents of replicated files.
     *
     * @param uri {@code s3://HOST[:PORT]/BUCKET[/PREFIX]}
     * @param secret the credentials in the vault, as {@code HERD/NAME}; empty for unsigned requests
     * @param options options of the {@code s3} connector, such as {@code user} and {@code region}
     */
    record ObjectStore(String uri, String secret, SortedMap<String, String> options) {
        public ObjectStore {
            options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
        }
    }

    /**
     * The contents of a backup.
     *
     * @param decisions the number of entries of the decision log
     * @param missing what a complete backup would also contain
     */
    record BackupContents(
            long revision,
            int files,
            long bytes,
            long decisions,
            List<String> missing,
            boolean encrypted) {

        /** Describes a backup that is not encrypted. */
        public BackupContents(
                long revision, int files, long bytes, long decisions, List<String> missing) {
            this(revision, files, bytes, decisions, missing, false);
        }

        public BackupContents {
            missing = List.copyOf(missing);
        }
    }

    /** Asks every node for its copies. Empty unless files are replicated. */
    Optional<FileCopies> copies();

    /** Throws if a node responds and has files that no other voting node has. */
    void requireCopiesWithout(String node);

    /**
     * Returns the files that neither a responding node nor the object store has.
     *
     * @param forget whether to record them as deleted, which requires every node to respond
     */
    List<String> lost(boolean forget);

    /**
     * Stores files in an object store from now on, and uploads the existing ones in the background.
     *
     * @return the URI of the directory that was created for this cluster
     */
    String useStore(ObjectStore store);

    /** Stops using the object store, and deletes this cluster's objects. */
    void leaveStore();

    /**
     * Writes a backup to a new file.
     *
     * @param partial whether to write it even if something is missing
     */
    BackupContents backup(Path file, boolean partial);

    /** Like {@link #backup}, but no entry can be read without the master key. */
    default BackupContents encryptedBackup(Path file, boolean partial) {
        throw new UnsupportedOperationException("this storage cannot encrypt backups");
    }

    /** Checks every checksum of a backup, its decision log, and that its keys can be decrypted. */
    BackupContents verify(Path file);

    /**
     * Replaces the Barn and the files of this home with a backup. The kernel must exit afterward.
     *
     * @param withoutKeys whether to omit the signing keys, which require the master key
     * @return the location of the old files
     */
    Path restore(Path file, boolean withoutKeys);
}
