package io.runink.agent.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.api.error.PlainText;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends the lines of one step to those of earlier attempts. It retains the first segment and the
 * latest, so that both the beginning and the end can be read at any time, also after a crash.
 */
final class StepLog {

    private static final Logger LOG = LoggerFactory.getLogger(StepLog.class);

    static final int SEGMENT_BYTES = 1 << 20;

    /** With the first segment, these hold at least 100,000 lines of 120 bytes. */
    private static final int LATEST_SEGMENTS = 16;

    private final Path directory;
    private final String node;
    private final String step;
    private final String key;

    /** Null until the files have been read, and after a failed write. */
    private @Nullable Segment current;

    private long lines;
    private long bytes;
    private long lost;

    StepLog(Path directory, String node, String step) {
        this.node = node;
        this.directory = directory;
        this.step = PlainText.line(step);
        this.key = Segment.key(step);
    }

    /** Stores clean lines. If that fails, they are counted, so that the program can continue. */
    synchronized void append(List<String> added) {
        String prefix = Instant.now() + "\t" + step + "\t";
        int written = 0;
        try {
            while (written < added.size()) {
                Segment segment = segment();
                List<String> part = new ArrayList<>();
                if (lost > 0) {
                    part.add(prefix + "... " + lost + " lines could not be stored ...");
                }
                int next = written;
                for (long size = bytes; next < added.size() && size < SEGMENT_BYTES; next++) {
                    part.add(prefix + added.get(next));
                    size += part.getLast().getBytes(UTF_8).length + 1;
                }
                write(segment, part);
                written = next;
                lost = 0;
            }
        } catch (IOException e) {
            if (lost == 0) {
                LOG.warn("output of step '{}' cannot be stored in '{}'", step, directory, e);
            }
            lost += added.size() - written;
            current = null;
        }
    }

    private void write(Segment segment, List<String> part) throws IOException {
        byte[] text = (String.join("\n", part) + "\n").getBytes(UTF_8);
        // Unlike a channel, this also works in an interrupted thread.
        try (RandomAccessFile file = new RandomAccessFile(segment.file().toFile(), "rw")) {
            // Removes a partial line that a crash has left.
            file.setLength(bytes);
            file.seek(bytes);
            file.write(text);
        }
        bytes += text.length;
        lines += part.size();
    }

    /** Returns the segment for the next line. */
    private Segment segment() throws IOException {
        Segment segment = current;
        // The slice that commits a sink writes to the same files.
        if (segment == null || segment.file().toFile().length() != bytes) {
            Files.createDirectories(directory);
            List<Segment> stored = stored();
            segment = stored.isEmpty() ? new Segment(directory, node, key, 0) : stored.getLast();
            bytes = segment.content().length;
            lines = segment.first() + segment.lines().size();
        }
        if (bytes >= SEGMENT_BYTES) {
            List<Segment> full = stored().stream().filter(it -> it.first() > 0).toList();
            for (int i = 0; i <= full.size() - LATEST_SEGMENTS; i++) {
                Files.deleteIfExists(full.get(i).file());
            }
            segment = new Segment(directory, node, key, lines);
            bytes = 0;
        }
        current = segment;
        return segment;
    }

    private List<Segment> stored() throws IOException {
        return Segment.in(directory).stream()
                .filter(it -> it.key().equals(key) && it.node().equals(node))
                .toList();
    }
}
