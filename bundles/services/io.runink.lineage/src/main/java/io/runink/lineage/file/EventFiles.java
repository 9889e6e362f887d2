package io.runink.lineage.file;

import io.runink.api.error.RuninkException;
import io.runink.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Stores events in one JSON Lines file per run and per pipeline. An incomplete last line is
 * truncated before the next append.
 */
public final class EventFiles {

    /** Valid run IDs, restricted so that they are plain file names. */
    private static final Pattern RUN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");

    private static final String ENDING = ".jsonl";

    /** Prefix of pipeline files. It cannot collide with a run ID, which starts with a date. */
    private static final String PIPELINE = "job-";

    /** Enough for most last lines: the size of a run event with about 30 columns. */
    private static final long TAIL_BYTES = 16 * 1024;

    private final Path folder;

    /** Uses a directory, which is created when the first file is written. */
    public EventFiles(Path folder) {
        this.folder = folder;
    }

    /** Returns the ID for a pipeline's file. It is a hash, as names may contain any character. */
    public static String ofPipeline(String herd, String scenario) {
        byte[] name = (herd + "/" + scenario).getBytes(StandardCharsets.UTF_8);
        return PIPELINE + UUID.nameUUIDFromBytes(name);
    }

    /** Whether a file name belongs to a run rather than a pipeline. */
    public static boolean ofRun(String name) {
        return !name.startsWith(PIPELINE);
    }

    /** Returns the path of a run's file. */
    public Path file(String run) {
        if (!RUN.matcher(run).matches()) {
            throw LineageError.BAD_RUN_ID.exception(
                    "run ID '" + run + "' is not a valid file name",
                    "report this as a bug; Runink generates run IDs");
        }
        return folder.resolve(run + ENDING);
    }

    /** Returns the run that a file name belongs to, if any. */
    public static Optional<String> run(String file) {
        return Optional.of(file)
                .filter(it -> it.endsWith(ENDING))
                .map(EventFiles::id)
                .filter(it -> ofRun(it) && RUN.matcher(it).matches());
    }

    private static String id(String file) {
        return file.substring(0, file.length() - ENDING.length());
    }

    /** Returns the IDs of all runs and pipelines that have a file. */
    public Set<String> runs() {
        Set<String> runs = new HashSet<>();
        names(it -> runs.add(id(it)));
        return runs;
    }

    /** Passes on the names of all event files. */
    public void names(Consumer<String> each) {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(folder, it -> it.toString().endsWith(ENDING))) {
            files.forEach(it -> each.accept(String.valueOf(it.getFileName())));
        } catch (NoSuchFileException e) {
            // No run has started yet.
        } catch (DirectoryIteratorException | IOException e) {
            throw notRead(folder, e);
        }
    }

    /** Returns the last complete line, or an empty string. Reads only the end of the file. */
    public String lastLine(String run) {
        Path file = file(run);
        if (!Files.exists(file)) {
            return "";
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            long end = wholeLines(channel) - 1;
            if (end <= 0) {
                return "";
            }
            long size = TAIL_BYTES;
            while (true) {
                long begin = Math.max(0, end - size);
                byte[] tail = read(channel, begin, (int) (end - begin));
                int line = lineBefore(tail);
                if (line > 0 || begin == 0) {
                    return new String(tail, line, tail.length - line, StandardCharsets.UTF_8);
                }
                size *= 4;
            }
        } catch (NoSuchFileException e) {
            return "";
        } catch (IOException e) {
            throw notRead(file, e);
        }
    }

    /**
     * An event.
     *
     * @param end the file offset after its line
     */
    public record Event(byte[] json, long end) {}

    /**
     * Returns the events after an offset in a run's file, or none if the file was deleted. Returns
     * all if the offset is within a line, because another attempt's file has replaced the first.
     */
    public List<Event> after(String run, long offset) {
        Path file = file(run);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            long end = wholeLines(channel);
            if (end <= offset) {
                return List.of();
            }
            long place = offset > 0 && read(channel, offset - 1, 1)[0] == '\n' ? offset : 0;
            byte[] lines = read(channel, place, Math.toIntExact(end - place));
            List<Event> events = new ArrayList<>();
            int begin = 0;
            for (int i = 0; i < lines.length; i++) {
                if (lines[i] == '\n') {
                    events.add(new Event(Arrays.copyOfRange(lines, begin, i), place + i + 1));
                    begin = i + 1;
                }
            }
            return List.copyOf(events);
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw notRead(file, e);
        }
    }

    /** Returns the size of a run's file in bytes, or 0 if it does not exist. */
    public long size(String run) {
        try {
            return Files.size(file(run));
        } catch (IOException e) {
            return 0;
        }
    }

    /** Returns the start of the last line in the bytes, or 0 if it starts before them. */
    private static int lineBefore(byte[] tail) {
        int at = tail.length;
        while (at > 0 && tail[at - 1] != '\n') {
            at--;
        }
        return at;
    }

    private static byte[] read(FileChannel channel, long from, int bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(bytes);
        while (buffer.hasRemaining() && channel.read(buffer, from + buffer.position()) >= 0) {
            // A read may return fewer bytes than requested.
        }
        return buffer.array();
    }

    /** Appends events and syncs them to disk. */
    public void append(String run, List<Map<String, Object>> events) {
        Path file = file(run);
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        for (Map<String, Object> event : events) {
            lines.writeBytes(Json.bytes(event));
            lines.write('\n');
        }
        try {
            Files.createDirectories(folder);
            try (FileChannel channel =
                    FileChannel.open(
                            file,
                            StandardOpenOption.CREATE,
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE)) {
                channel.truncate(wholeLines(channel)).position(channel.size());
                ByteBuffer buffer = ByteBuffer.wrap(lines.toByteArray());
                while (buffer.hasRemaining()) {
                    channel.write(buffer);
                }
                channel.force(true);
            }
        } catch (IOException e) {
            throw notWritten(file, e);
        }
    }

    /** Returns the offset after the last complete line. Any remainder is from a crashed write. */
    private static long wholeLines(FileChannel channel) throws IOException {
        ByteBuffer one = ByteBuffer.allocate(1);
        for (long at = channel.size() - 1; at >= 0; at--) {
            one.clear();
            if (channel.read(one, at) == 1 && one.get(0) == '\n') {
                return at + 1;
            }
        }
        return 0;
    }

    private static RuninkException notRead(Path file, Exception cause) {
        return new RuninkException(
                LineageError.NOT_READ.problem(
                        "lineage in '" + file + "' cannot be read: " + cause.getMessage(),
                        "check that the owner of the home can read it"),
                cause);
    }

    private static RuninkException notWritten(Path file, IOException cause) {
        return new RuninkException(
                LineageError.NOT_WRITTEN.problem(
                        "lineage was not written to '" + file + "': " + cause.getMessage(),
                        "check that the directory is writable and the disk has free space"),
                cause);
    }
}
