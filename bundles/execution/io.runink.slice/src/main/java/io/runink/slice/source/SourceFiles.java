package io.runink.slice.source;

import io.runink.posix.Posix;
import io.runink.posix.Received;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Iterates over the files of a source. */
public interface SourceFiles {

    /**
     * An open file.
     *
     * @param uri its URI, for messages
     * @param input its content, positioned at the start
     */
    record Opened(String uri, InputStream input) {}

    /** Returns the next file, or empty after the last. */
    Optional<Opened> next() throws IOException;

    /** Returns whether there may be several files, in which case readers do not use bookmarks. */
    default boolean several() {
        return true;
    }

    /** Returns the files of a source that has exactly one. */
    static SourceFiles one(String uri, InputStream input) {
        return new SourceFiles() {
            private boolean taken;

            @Override
            public boolean several() {
                return false;
            }

            @Override
            public Optional<Opened> next() {
                if (taken) {
                    return Optional.empty();
                }
                taken = true;
                return Optional.of(new Opened(uri, input));
            }
        };
    }

    /**
     * Returns the files that the agent sends over a socket.
     *
     * @param scheme the source's scheme
     * @param socket the socket on which the descriptors arrive
     */
    static SourceFiles several(String scheme, int socket) {
        return () -> {
            // The limit exceeds the longest path that Linux allows.
            Received file =
                    Posix.receive(socket, PATH_BYTES_MAX)
                            .orElseThrow(
                                    () -> new IOException("the connection to the agent is closed"));
            String said = new String(file.message(), StandardCharsets.UTF_8);
            if (!file.descriptors().isEmpty()) {
                InputStream input = new FileInputStream(Posix.adopt(file.descriptors().getFirst()));
                return Optional.of(new Opened(scheme + "://" + said, input));
            }
            if (!said.equals(".")) {
                throw new IOException(said);
            }
            return Optional.empty();
        };
    }

    /** The size limit of a message that contains a file's path or an error. */
    int PATH_BYTES_MAX = 8192;
}
