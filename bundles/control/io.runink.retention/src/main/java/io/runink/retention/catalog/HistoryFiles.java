package io.runink.retention.catalog;

import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunRecord;
import io.runink.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Reads the history directory, which has one record per line. The name of a file begins with the
 * day on which its runs were created, and so do their IDs.
 */
public record HistoryFiles(Path folder) {

    public static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("yyyyMMdd", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final int DAY_CHARS = 8;
    private static final int MONTH_CHARS = 6;
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final Pattern DATED = Pattern.compile("\\d{8}-");

    /** Matches a run ID in a line. Quotes inside strings are escaped, so only a key can match. */
    private static final Pattern RUN = Pattern.compile("\"run\":\"([^\"]+)\"");

    /** The size and modification time of a file. One of them changes whenever its content does. */
    record Stamp(long bytes, Instant modified) {}

    /** Returns the day with which a file name or an ID begins. */
    public static String day(String name) {
        return name.substring(0, Math.min(DAY_CHARS, name.length()));
    }

    /** Returns the day under which a run is stored. */
    public static String day(RunRecord run) {
        return isDated(run.run()) ? day(run.run()) : DAY.format(run.started());
    }

    static boolean isDated(String id) {
        return DATED.matcher(id).lookingAt();
    }

    static String month(String name) {
        return name.substring(0, Math.min(MONTH_CHARS, name.length()));
    }

    /** Keys are sorted, so the record's ID follows nested ones, such as that of a replayed run. */
    public static String id(String line) {
        return RUN.matcher(line)
                .results()
                .reduce((_, last) -> last)
                .map(it -> it.group(1))
                .orElse("");
    }

    /** Lists the files whose names pass a test. */
    SortedMap<String, Stamp> list(Predicate<String> names) {
        SortedMap<String, Stamp> files = new TreeMap<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(folder)) {
            for (Path file : all) {
                String name = String.valueOf(file.getFileName());
                if (name.endsWith(".jsonl") && !name.startsWith(".") && names.test(name)) {
                    stamp(file).ifPresent(it -> files.put(name, it));
                }
            }
        } catch (NoSuchFileException e) {
            // No run has finished yet.
        } catch (IOException | DirectoryIteratorException e) {
            throw unreadable(e);
        }
        return files;
    }

    private static Optional<Stamp> stamp(Path file) throws IOException {
        try {
            BasicFileAttributes about = Files.readAttributes(file, BasicFileAttributes.class);
            return Optional.of(new Stamp(about.size(), about.lastModifiedTime().toInstant()));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** Opens a file. One that retention has just deleted is empty. */
    InputStream open(String name) throws IOException {
        try {
            return Files.newInputStream(folder.resolve(name));
        } catch (NoSuchFileException e) {
            return InputStream.nullInputStream();
        }
    }

    /** Reads the complete lines of a file, with their terminators. */
    void lines(String name, Consumer<byte[]> each) {
        try (InputStream in = open(name)) {
            lines(in, each);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** A last line without a terminator is still being written, or is from a crash. */
    public static void lines(InputStream in, Consumer<byte[]> each) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int size = in.read(buffer); size >= 0; size = in.read(buffer)) {
            int from = 0;
            for (int i = 0; i < size; i++) {
                if (buffer[i] == '\n') {
                    line.write(buffer, from, i + 1 - from);
                    each.accept(line.toByteArray());
                    line.reset();
                    from = i + 1;
                }
            }
            line.write(buffer, from, size - from);
        }
    }

    /** Reads the first bytes of a stream, and returns their checksum. */
    static CRC32C checksum(InputStream in, long bytes) throws IOException {
        CRC32C checksum = new CRC32C();
        byte[] buffer = new byte[BUFFER_BYTES];
        for (long left = bytes; left > 0; left -= buffer.length) {
            checksum.update(
                    buffer, 0, in.readNBytes(buffer, 0, (int) Math.min(left, buffer.length)));
        }
        return checksum;
    }

    /**
     * Reads a record, followed by its {@link Repetitions}; empty if its file has been rewritten or
     * deleted since it was indexed.
     */
    Optional<Stream<RunRecord>> read(Block.Entry entry) {
        try (InputStream in = open(entry.file())) {
            in.skipNBytes(entry.offset());
            byte[] line = in.readNBytes(entry.length());
            return parse(line)
                    .filter(it -> Block.hash(it.run()) == entry.id())
                    .map(it ->
                            Stream.concat(
                                    Stream.of(it), Repetitions.of(line).stream().map(it::during)));
        } catch (EOFException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    static Optional<RunRecord> parse(byte[] line) {
        try {
            return Optional.of(Json.read(line, RunRecord.class));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    RuninkException unreadable(Exception cause) {
        return new RuninkException(problem(cause.toString()), cause);
    }

    Problem damaged(String file) {
        return problem("'" + file + "' has a line that is not a run record");
    }

    private Problem problem(String reason) {
        return RetentionError.NOT_READ.problem(
                "the run history in '" + folder + "' cannot be read: " + reason,
                "check that the home's owner can read it, and restore or remove any modified file");
    }
}
