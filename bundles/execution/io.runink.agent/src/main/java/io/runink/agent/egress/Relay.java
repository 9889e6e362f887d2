package io.runink.agent.egress;

import io.runink.posix.Posix;
import io.runink.posix.StreamSockets;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Relays bytes between a connection and a slice. The slice never gets the connected socket itself:
 * it could disconnect it and connect to another host, or listen, in the network namespace of this
 * machine.
 */
final class Relay {

    private static final Logger LOG = LoggerFactory.getLogger(Relay.class);

    private static final int BUFFER_BYTES = 64 * 1024;

    private final Socket host;
    private final int slice;
    private final FileDescriptor adopted;
    private final String name;
    private volatile boolean open = true;

    /**
     * Creates a relay that takes ownership of both sockets.
     *
     * @param slice a stream socket whose other end belongs to the slice
     * @param name the socket by which the release check recognizes it; see {@link #nameOf}
     */
    Relay(Socket host, int slice, String name) {
        this.name = name;
        this.host = host;
        this.slice = slice;
        this.adopted = Posix.adopt(slice);
    }

    /** Returns a socket's name in {@code /proc}; empty, which matches none, if it is unknown. */
    static String nameOf(int socket) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/fd/" + socket)).toString();
        } catch (IOException e) {
            LOG.debug("a socket cannot be identified", e);
            return "";
        }
    }

    String name() {
        return name;
    }

    /** Returns whether the host can still send. */
    boolean open() {
        return open;
    }

    /** Relays until both directions have ended. */
    void run() {
        Thread out = Thread.ofPlatform().daemon().name("egress-out").start(this::out);
        in();
        try {
            out.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        close();
    }

    /** Copies from the slice to the host. */
    private void out() {
        try {
            pass(new FileInputStream(adopted), host.getOutputStream());
            host.shutdownOutput();
        } catch (IOException e) {
            broken(e);
        }
    }

    /** Copies from the host to the slice. */
    private void in() {
        try {
            pass(host.getInputStream(), new FileOutputStream(adopted));
            open = false;
            StreamSockets.endOutput(slice);
        } catch (IOException e) {
            broken(e);
        }
    }

    private static void pass(InputStream from, OutputStream to) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
            to.write(buffer, 0, count);
        }
    }

    /** Unblocks both sides with a reset, so that clients do not mistake it for end of stream. */
    private synchronized void broken(IOException reason) {
        LOG.debug("a slice's connection failed", reason);
        if (adopted.valid()) {
            StreamSockets.resetAtClose(slice);
        }
        closeHost();
    }

    /** Shuts down both sides to unblock them. Bytes already relayed can still be read. */
    synchronized void end() {
        if (adopted.valid()) {
            Posix.shutdown(slice);
        }
        closeHost();
    }

    private void closeHost() {
        open = false;
        try {
            host.close();
        } catch (IOException e) {
            LOG.debug("a connection cannot be closed", e);
        }
    }

    private synchronized void close() {
        closeHost();
        try {
            new FileInputStream(adopted).close();
        } catch (IOException e) {
            LOG.debug("a stream to a slice cannot be closed", e);
        }
    }
}
