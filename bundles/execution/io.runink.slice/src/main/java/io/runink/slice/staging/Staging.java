package io.runink.slice.staging;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;

/** The intermediate files of a run on an engine. Each file is written once. Thread-safe. */
public interface Staging extends Closeable {

    /** Creates a file, which is complete when its stream is closed. */
    OutputStream create(Path file) throws IOException;

    /** Opens a file. The stream can skip to an offset without reading. */
    InputStream open(Path file) throws IOException;

    /** Reads a range that lies within a file. */
    byte[] read(Path file, long from, int length) throws IOException;

    long size(Path file) throws IOException;

    void delete(Path file) throws IOException;

    /** Removes a directory with its content, if it exists. */
    void clear(Path directory) throws IOException;

    /** Returns the name under which a runner reads a file of records. */
    String routed(String file);

    /** Checks that a file is in a directory, since tasks may be less trusted than the node. */
    default Path within(Path directory, String name) throws IOException {
        Path file = Path.of(name);
        if (!directory.equals(file.normalize().getParent())
                || !directory.equals(file.getParent())) {
            throw new IOException("a task referred to a file that does not belong to this run");
        }
        return file;
    }
}
