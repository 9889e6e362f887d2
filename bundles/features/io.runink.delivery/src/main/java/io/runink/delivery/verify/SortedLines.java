package io.runink.delivery.verify;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;

/** An external merge sort of lines. The sort of slices needs Arrow, which the kernel lacks. */
final class SortedLines {

    /** Receives lines. */
    interface Receiver {
        void accept(String line) throws IOException;
    }

    /** The kernel's heap is shared by all commands. */
    static final long BUFFER_CHARS = 4 << 20;

    /** The approximate memory of a string without its characters. */
    private static final int LINE_OVERHEAD = 48;

    private static final int OPEN_FILES_MAX = 64;

    private record Head(String line, BufferedReader rest) {}

    private final Path directory;
    private final long bufferChars;
    private final List<String> buffer = new ArrayList<>();
    private final Deque<Path> files = new ArrayDeque<>();
    private long chars;

    SortedLines(Path directory, long bufferChars) {
        this.directory = directory;
        this.bufferChars = bufferChars;
    }

    void add(String line) throws IOException {
        buffer.add(line);
        chars += line.length() + LINE_OVERHEAD;
        if (chars > bufferChars) {
            spill();
        }
    }

    /** Passes all lines on in ascending order, and removes them. */
    void drain(Receiver receiver) throws IOException {
        if (files.isEmpty()) {
            drainBuffer(receiver);
            return;
        }
        spill();
        while (files.size() > OPEN_FILES_MAX) {
            try (BufferedWriter out = create()) {
                merge(OPEN_FILES_MAX, it -> out.append(it).append('\n'));
            }
        }
        merge(files.size(), receiver);
    }

    private void drainBuffer(Receiver receiver) throws IOException {
        buffer.sort(null);
        for (String line : buffer) {
            receiver.accept(line);
        }
        buffer.clear();
        chars = 0;
    }

    private void spill() throws IOException {
        try (BufferedWriter out = create()) {
            drainBuffer(it -> out.append(it).append('\n'));
        }
    }

    private BufferedWriter create() throws IOException {
        files.addLast(Files.createTempFile(directory, "sorted", ""));
        return Files.newBufferedWriter(files.getLast());
    }

    private void merge(int count, Receiver receiver) throws IOException {
        PriorityQueue<Head> heads = new PriorityQueue<>(Comparator.comparing(Head::line));
        List<BufferedReader> readers = new ArrayList<>();
        try {
            while (readers.size() < count) {
                Path file = files.removeFirst();
                readers.add(Files.newBufferedReader(file));
                Files.delete(file);
                advance(readers.getLast(), heads);
            }
            for (Head head = heads.poll(); head != null; head = heads.poll()) {
                receiver.accept(head.line());
                advance(head.rest(), heads);
            }
        } finally {
            for (BufferedReader reader : readers) {
                reader.close();
            }
        }
    }

    private static void advance(BufferedReader reader, PriorityQueue<Head> heads)
            throws IOException {
        String line = reader.readLine();
        if (line != null) {
            heads.add(new Head(line, reader));
        }
    }
}
