package io.runink.isolation;

import io.runink.api.error.PlainText;
import io.runink.api.error.RuninkException;
import io.runink.posix.OpenMode;
import io.runink.posix.Posix;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.UnaryOperator;

/**
 * Copies a limited amount of a slice's output to the slice log, since a slice with direct access to
 * the file could fill the disk. The head is logged immediately and the tail when the claim ends;
 * everything in between is discarded.
 */
final class SliceOutput {

    /** The size of the head, and of the tail, which usually contains the cause of a failure. */
    static final int KEPT_CHARS = 16 * 1024;

    /** The size at which the log is rotated. Only one previous log is retained. */
    static final long LOG_BYTES_MAX = 16L << 20;

    /** A process that left its slice's process group may hold the other end open forever. */
    private static final long END_MILLIS = 1000;

    private static final long STACK_BYTES = 256 * 1024;

    private final Path log;
    private final String slice;
    private final int writeEnd;
    private final int readEnd;
    private final FileInputStream input;
    private final ByteBuffer bytes = ByteBuffer.allocate(KEPT_CHARS / 2);
    private final CharsetDecoder decoder =
            StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);
    private final Thread reader;

    /** The tail of the output read so far. */
    private final StringBuilder last = new StringBuilder();

    private long length;
    private boolean ended;
    private volatile UnaryOperator<String> filter = UnaryOperator.identity();

    private SliceOutput(Path log, String slice, int[] ends) {
        this.log = log;
        this.slice = slice;
        this.readEnd = ends[0];
        this.input = new FileInputStream(Posix.adopt(readEnd));
        this.writeEnd = ends[1];
        // A platform thread: reading from a file descriptor would pin a virtual thread's carrier.
        this.reader =
                Thread.ofPlatform()
                        .daemon()
                        .name("output-" + slice)
                        .stackSize(STACK_BYTES)
                        .unstarted(this::copy);
    }

    /**
     * Starts copying.
     *
     * @throws RuninkException if the log cannot be written
     */
    static SliceOutput into(Path log, String slice) {
        rotate(log);
        // Fail before the slice starts if the log is not writable.
        Posix.close(Posix.open(log, OpenMode.APPEND));
        SliceOutput output = new SliceOutput(log, slice, Posix.streamPair());
        output.reader.start();
        return output;
    }

    /** Returns the descriptor for the slice's output, which the caller must close. */
    int writeEnd() {
        return writeEnd;
    }

    /** See {@link io.runink.spi.isolation.SliceProcess#filterOutput}. */
    void filter(UnaryOperator<String> filter) {
        this.filter = filter;
    }

    /** Waits briefly until all output has been written to the log. */
    void awaitEnd() {
        try {
            reader.join(END_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the last characters of the output so far. */
    synchronized String end(int chars) {
        return last.substring(Math.max(0, last.length() - chars));
    }

    /** Logs what a frozen slice has printed, so that its next claim starts with empty limits. */
    synchronized void flush() {
        boolean open = !ended;
        while (open && Posix.awaitReadable(readEnd, 0)) {
            open = read();
        }
        finish();
        last.setLength(0);
        filter = UnaryOperator.identity();
    }

    private void copy() {
        try (input) {
            boolean open = true;
            while (open) {
                // Wait without the lock, and read only what a flush has left.
                Posix.awaitReadable(readEnd, Integer.MAX_VALUE);
                synchronized (this) {
                    open = !Posix.awaitReadable(readEnd, 0) || read();
                    ended = !open;
                }
            }
        } catch (IOException e) {
            // The descriptor is released even if closing it fails.
        }
        finish();
    }

    /** Copies pending bytes, and returns false at the end of the output. */
    private boolean read() {
        try {
            int count = input.read(bytes.array(), bytes.position(), bytes.remaining());
            if (count < 0) {
                return false;
            }
            // The bytes of an incomplete character stay in the buffer.
            CharBuffer text = CharBuffer.allocate(bytes.capacity());
            decoder.decode(bytes.position(bytes.position() + count).flip(), text, false);
            bytes.compact();
            if (text.flip().hasRemaining()) {
                add(filter.apply(text.toString()));
            }
            return true;
        } catch (IOException e) {
            // The peer broke the socket; keep what was read.
            return false;
        }
    }

    /** Logs the tail. */
    private synchronized void finish() {
        add(filter.apply(""));
        long more = length - KEPT_CHARS;
        if (more > KEPT_CHARS) {
            long out = more - KEPT_CHARS;
            append("\n... " + out + " characters of " + slice + " omitted ...\n");
        }
        append(end(Math.clamp(more, 0, KEPT_CHARS)));
        length = 0;
    }

    private void add(String text) {
        append(text.substring(0, Math.clamp(KEPT_CHARS - length, 0, text.length())));
        keep(text);
    }

    private synchronized void keep(String text) {
        last.append(text);
        last.delete(0, Math.max(0, last.length() - KEPT_CHARS));
        length += text.length();
    }

    private void append(String text) {
        if (text.isEmpty()) {
            return;
        }
        rotate(log);
        byte[] bytes = PlainText.lines(text).getBytes(StandardCharsets.UTF_8);
        try (FileOutputStream out =
                new FileOutputStream(Posix.adopt(Posix.open(log, OpenMode.APPEND)))) {
            out.write(bytes);
        } catch (IOException | RuninkException e) {
            // Keep reading even if the disk is full, or the slice would block on its output.
        }
    }

    /** Rotates the log under a class lock, because all slices of an agent share it. */
    private static void rotate(Path log) {
        synchronized (SliceOutput.class) {
            try {
                if (Files.exists(log) && Files.size(log) >= LOG_BYTES_MAX) {
                    String name = log.getFileName().toString().replaceFirst("(\\.log)?$", ".1$1");
                    Files.move(log, log.resolveSibling(name), StandardCopyOption.REPLACE_EXISTING);
                }
            } catch (IOException e) {
                // The log keeps growing until the next attempt.
            }
        }
    }
}
