package io.runink.ledger;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Exports all or part of a log as files that {@link Verifier} can check offline: {@code
 * checkpoint}; {@code entries.jsonl}, with one entry per line; {@code proofs}, with one line per
 * entry, only in a partial export; and {@code consistency}, only if an earlier checkpoint is given.
 */
public final class Export {

    public static final String CHECKPOINT = "checkpoint";
    static final String ENTRIES = "entries.jsonl";
    static final String PROOFS = "proofs";
    static final String CONSISTENCY = "consistency";

    /** The entries of a log in order. Each entry is one line of text. */
    public interface Entries {
        /**
         * Reads the first {@code size} entries.
         *
         * @throws IOException if the log has fewer entries
         */
        void read(long size, Reader reader) throws IOException;
    }

    /** A consumer of log entries. */
    public interface Reader {
        /** Accepts the entry at an index. */
        void take(long index, byte[] entry) throws IOException;
    }

    private final Path folder;
    private final Entries entries;

    /**
     * Prepares an export.
     *
     * @param folder the target directory, which is created if necessary
     */
    public Export(Path folder, Entries entries) {
        this.folder = folder;
        this.entries = entries;
    }

    /** Writes all entries and returns their number. */
    public long all(String note, long size) throws IOException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve(CHECKPOINT), note);
        try (BufferedWriter lines = Files.newBufferedWriter(folder.resolve(ENTRIES))) {
            entries.read(size, (_, entry) -> line(lines, entry));
        }
        return size;
    }

    /** Writes the matching entries with their inclusion proofs, and returns their number. */
    public long some(String note, long size, Predicate<byte[]> wanted) throws IOException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve(CHECKPOINT), note);
        Tree tree = tree(size);
        long[] count = {0};
        try (BufferedWriter lines = Files.newBufferedWriter(folder.resolve(ENTRIES));
                BufferedWriter proofs = Files.newBufferedWriter(folder.resolve(PROOFS))) {
            entries.read(
                    size,
                    (index, entry) -> {
                        if (wanted.test(entry)) {
                            count[0]++;
                            line(lines, entry);
                            List<byte[]> proof = tree.inclusion((int) index, tree.size());
                            proofs.write(index + " " + text(proof) + "\n");
                        }
                    });
        }
        return count[0];
    }

    /** Writes the consistency proof for an earlier checkpoint of the same log. */
    public void since(Checkpoint earlier, long size) throws IOException {
        List<byte[]> proof =
                earlier.size() == 0 || earlier.size() > size
                        ? List.of()
                        : tree(size).consistency((int) earlier.size(), (int) size);
        Files.writeString(folder.resolve(CONSISTENCY), text(proof) + "\n");
    }

    private Tree tree(long size) throws IOException {
        Tree tree = new Tree();
        entries.read(size, (_, entry) -> tree.append(entry));
        return tree;
    }

    private static void line(BufferedWriter lines, byte[] entry) throws IOException {
        lines.write(new String(entry, StandardCharsets.UTF_8));
        lines.write('\n');
    }

    private static String text(List<byte[]> hashes) {
        return hashes.stream()
                .map(Base64.getEncoder()::encodeToString)
                .collect(Collectors.joining(" "));
    }
}
