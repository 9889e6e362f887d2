package io.runink.agent.grant;

import io.runink.api.error.RuninkException;
import io.runink.posix.OpenMode;
import io.runink.posix.Posix;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a source the descriptors of its files one at a time over a socket, since a process cannot
 * have thousands open. Each message contains a file's path and descriptor. The last message has no
 * descriptor: it is {@link #END}, or the error if a file could not be opened. The socket's buffer
 * limits the number of open files (back-pressure).
 */
final class InputFeed {

    private static final Logger LOG = LoggerFactory.getLogger(InputFeed.class);

    /** No timeout: the slice may need days to read one file before it accepts the next. */
    private static final int SEND_MILLIS_MAX = Integer.MAX_VALUE;

    /** Marks the end of the files. */
    private static final String END = ".";

    private InputFeed() {}

    /**
     * Starts sending files on a separate thread.
     *
     * @return the socket on which the source receives them, which the caller must close
     */
    static int start(String node, List<Path> files) {
        int[] ends = Posix.datagramPair();
        Thread.ofPlatform().daemon().name("input-" + node).start(() -> feed(node, files, ends[0]));
        return ends[1];
    }

    private static void feed(String node, List<Path> files, int socket) {
        try {
            for (Path file : files) {
                int descriptor;
                try {
                    descriptor = Posix.open(file, OpenMode.READ);
                } catch (RuninkException e) {
                    send(socket, "'" + file + "' can no longer be opened", List.of());
                    return;
                }
                try {
                    send(socket, file.toString(), List.of(descriptor));
                } finally {
                    Posix.close(descriptor);
                }
            }
            send(socket, END, List.of());
        } catch (RuninkException e) {
            LOG.debug("source '{}' no longer accepts files: {}", node, e.getMessage());
        } finally {
            Posix.close(socket);
        }
    }

    private static void send(int socket, String text, List<Integer> descriptors) {
        Posix.send(socket, text.getBytes(StandardCharsets.UTF_8), descriptors, SEND_MILLIS_MAX);
    }

    /**
     * Returns the names by which a dead-letter queue refers to the files of each source: their
     * paths relative to their common directory.
     */
    static SortedMap<String, List<String>> names(SortedMap<String, List<Path>> files) {
        SortedMap<String, List<String>> names = new TreeMap<>();
        files.forEach((node, all) -> {
            Path folder = commonFolder(all);
            names.put(node, all.stream().map(it -> folder.relativize(it).toString()).toList());
        });
        return names;
    }

    /** Returns the innermost directory that contains all of the given absolute paths. */
    static Path commonFolder(List<Path> files) {
        Path folder = files.getFirst();
        while (true) {
            folder = Objects.requireNonNull(folder.getParent(), "every file is below the root");
            Path candidate = folder;
            if (files.stream().allMatch(it -> it.startsWith(candidate))) {
                return folder;
            }
        }
    }
}
