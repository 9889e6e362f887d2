package io.runink.slice.host;

import io.runink.spi.exchange.EdgeSocket;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** A file descriptor that the agent opened and passed to the slice. */
public interface Grant {

    /** Returns a stream for reading. Call at most once. */
    InputStream input() throws IOException;

    /** Returns a stream for writing. Call at most once. */
    OutputStream output() throws IOException;

    /** Returns the channel to another slice. Call at most once. */
    default EdgeSocket socket() throws IOException {
        throw new IOException("the descriptor is not a message channel");
    }

    /** Reads and consumes the single pending message. Call at most once. */
    default byte[] message() throws IOException {
        throw new IOException("no message is pending on the descriptor");
    }

    /** Sends a request to the agent and waits for its response. Thread-safe. */
    default byte[] request() throws IOException {
        throw new IOException("the descriptor does not accept requests");
    }

    /** Returns random access to the file. Call at most once. */
    default Scratch scratch() throws IOException {
        throw new IOException("the descriptor is not scratch space");
    }

    /** Blocks until all written data is durable. */
    void force() throws IOException;

    /** Shuts down both directions, so that blocked calls at either end fail immediately. */
    void cancel();

    /** Closes the descriptor, whether or not it was used. */
    void close();
}
