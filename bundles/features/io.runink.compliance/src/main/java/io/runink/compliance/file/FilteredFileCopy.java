package io.runink.compliance.file;

import io.runink.service.provenance.Removal;
import io.runink.support.AtomicFiles;
import io.runink.support.Sha256;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Rewrites a text file without some of its rows. The copy is staged in the same directory and
 * replaces the file atomically. Values are not parsed, so all other rows keep their bytes.
 *
 * @param quoted whether quotes can enclose line breaks and the first row is a header, as in CSV
 */
public record FilteredFileCopy(Path file, boolean quoted) {

    /** Selects rows. */
    @FunctionalInterface
    public interface RowFilter {
        /**
         * Returns whether a row is selected.
         *
         * @param line its first line, from 1
         * @param text its bytes, decoded as Latin-1
         */
        boolean has(long line, String text);
    }

    @FunctionalInterface
    private interface RowVisitor {
        void visit(Removal.Row row, byte[] bytes) throws IOException;
    }

    /** Visits each row. The header has the number -1. */
    private void read(InputStream input, RowVisitor visitor) throws IOException {
        ByteArrayOutputStream row = new ByteArrayOutputStream();
        long number = quoted ? -1 : 0;
        long first = 1;
        int lines = 1;
        boolean within = false;
        for (int one = input.read(); one >= 0; one = input.read()) {
            row.write(one);
            within ^= quoted && one == '"';
            if (one == '\n' && within) {
                lines++;
            } else if (one == '\n') {
                visitor.visit(new Removal.Row(number, first, lines), row.toByteArray());
                row.reset();
                number++;
                first += lines;
                lines = 1;
            }
        }
        if (row.size() > 0) {
            visitor.visit(new Removal.Row(number, first, lines), row.toByteArray());
        }
    }

    /** Returns the numbers of the selected rows, from 0. */
    public Set<Long> numbers(RowFilter filter) throws IOException {
        Set<Long> numbers = new HashSet<>();
        try (InputStream input = new BufferedInputStream(Files.newInputStream(file))) {
            read(
                    input,
                    (row, bytes) -> {
                        if (row.number() >= 0
                                && filter.has(
                                        row.line(),
                                        new String(bytes, StandardCharsets.ISO_8859_1))) {
                            numbers.add(row.number());
                        }
                    });
        }
        return numbers;
    }

    /** Returns the path of an erasure's staged copy. */
    private Path staged(String erasure) {
        return file.resolveSibling("." + file.getFileName() + "." + erasure + ".erasing");
    }

    /**
     * Stages the copy.
     *
     * @param erasure its ID
     * @param subject the person's digest
     * @param rows the numbers of the rows to omit, from 0, not counting a header
     */
    public Removal stage(String erasure, String subject, Set<Long> rows) throws IOException {
        Path staged = staged(erasure);
        MessageDigest before = Sha256.create();
        MessageDigest after = Sha256.create();
        List<Removal.Row> removed = new ArrayList<>();
        StagedCopy.create(staged);
        try (InputStream input = new BufferedInputStream(Files.newInputStream(file));
                OutputStream output =
                        new BufferedOutputStream(
                                new DigestOutputStream(Files.newOutputStream(staged), after))) {
            read(
                    input,
                    (row, bytes) -> {
                        before.update(bytes);
                        if (rows.contains(row.number())) {
                            removed.add(row);
                        } else {
                            output.write(bytes);
                        }
                    });
        }
        StagedCopy.finish(staged, file);
        return new Removal(
                file.toString(), subject, state(file, before), state(staged, after), removed);
    }

    /**
     * Stages a copy of a file whose format has no lines.
     *
     * @param writer writes the copy to a path, and returns whether it is usable
     */
    public Optional<Removal> stage(
            String erasure, String subject, Set<Long> rows, Predicate<Path> writer)
            throws IOException {
        Path staged = staged(erasure);
        String read = identity(file);
        Removal.State before = state(file, Sha256.hex(file));
        Files.deleteIfExists(staged);
        if (!writer.test(staged) || !read.equals(identity(file))) {
            return Optional.empty();
        }
        StagedCopy.finish(staged, file);
        return Optional.of(
                new Removal(
                        file.toString(),
                        subject,
                        before,
                        state(staged, Sha256.hex(staged)),
                        rows.stream().sorted().map(it -> new Removal.Row(it, it + 1, 1)).toList()));
    }

    /**
     * Replaces the file with the copy, unless the file has changed since it was copied. Idempotent.
     *
     * @return whether the rows have been removed
     */
    public boolean commit(String erasure, Removal removal) throws IOException {
        Path staged = staged(erasure);
        String read = identity(file);
        String now = sha256(file);
        // A run may replace a large file while its digest is being computed.
        if (now.equals(removal.before().sha256())
                && Files.exists(staged)
                && read.equals(identity(file))) {
            AtomicFiles.rename(staged, file);
            return true;
        }
        Files.deleteIfExists(staged);
        return now.equals(removal.after().sha256());
    }

    /** Removes the copy of an erasure. */
    public void discard(String erasure) throws IOException {
        Files.deleteIfExists(staged(erasure));
    }

    /** Returns a token that changes if the file is replaced or modified; empty if it is absent. */
    public static String identity(Path file) throws IOException {
        return Files.isRegularFile(file)
                ? Files.readAttributes(file, "unix:ino,ctime,size").toString()
                : "";
    }

    private static Removal.State state(Path file, MessageDigest digest) throws IOException {
        return state(file, HexFormat.of().formatHex(digest.digest()));
    }

    private static Removal.State state(Path file, String sha256) throws IOException {
        return new Removal.State(
                sha256, Files.size(file), Files.getLastModifiedTime(file).toMillis());
    }

    /** Returns the digest of a file in hexadecimal; empty if it does not exist. */
    public static String sha256(Path file) throws IOException {
        return Files.isRegularFile(file) ? Sha256.hex(file) : "";
    }
}
