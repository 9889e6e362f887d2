package io.runink.barn.replica;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.runink.support.AtomicFiles;
import io.runink.support.home.FileKind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;

/**
 * Reconciles a file from before replication with the version that another node has imported.
 * Erasures may have changed either copy or both, and none of them must be undone.
 */
record ImportMerge(Path home, Blobs blobs, BlobTransfer transfer) {

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** Erasure removes the values of a rejected row, and retains its line. */
    private static final String BLANK = "\"record\":{}";

    /**
     * Returns whether the local file, which this method may rewrite, replaces the listed version.
     */
    boolean reconcile(String path, FileVersion listed, String store) throws IOException {
        Path file = home.resolve(path);
        if (FileKind.PROFILES.contains(path)) {
            // An erasure rewrites a profile.
            return file.toFile().lastModified() > listed.modified();
        }
        boolean rows = FileKind.QUARANTINE.contains(path);
        if (!path.endsWith(".jsonl") || !(rows || FileKind.LINEAGE.contains(path))) {
            return false;
        }
        if (!transfer.fetch(path, listed, store, PATIENCE, new HashSet<>())) {
            throw Mirror.notCurrent(path);
        }
        Path other = blobs.of(path, listed);
        if (Files.mismatch(file, other) < 0) {
            return false;
        }
        if (rows) {
            mergeRows(file, other);
        } else {
            AtomicFiles.write(file, mergeText(Files.readAllBytes(other), Files.readAllBytes(file)));
        }
        return true;
    }

    private void mergeRows(Path file, Path other) throws IOException {
        Path merged = blobs.temporary();
        try (BufferedReader own = Files.newBufferedReader(file, ISO_8859_1);
                BufferedReader listed = Files.newBufferedReader(other, ISO_8859_1);
                Writer out = Files.newBufferedWriter(merged, ISO_8859_1)) {
            for (String row = listed.readLine(); row != null; row = listed.readLine()) {
                String local = own.readLine();
                out.append(local != null && isErased(local, row) ? local : row).append('\n');
            }
        }
        Blobs.move(merged, file);
    }

    private static boolean isErased(String row, String other) {
        return row.contains(BLANK) && (!other.contains(BLANK) || row.length() < other.length());
    }

    /** Lineage only grows, and erasure overwrites words in place with asterisks. */
    private static byte[] mergeText(byte[] listed, byte[] own) {
        byte[] longer = own.length > listed.length ? own : listed;
        byte[] merged = longer.clone();
        for (int i = 0; i < Math.min(own.length, listed.length); i++) {
            if (own[i] == '*' || listed[i] == '*') {
                merged[i] = '*';
            } else if (own[i] != listed[i]) {
                // They are not copies of one file, so their positions do not correspond.
                return longer;
            }
        }
        return merged;
    }
}
