package io.runink.tck;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A proxy between a connector and its external system, which simulates network failures and killed
 * processes. It listens only on loopback.
 */
final class Relay implements AutoCloseable {

    private static final int NEVER = -1;
    private static final int PLACES_MAX = 12;

    /** Long enough for a server to end a session with an open transaction. */
    private static final long NOTICED_MILLIS_MAX = 10_000;

    private static final int BUFFER_BYTES = 64 * 1024;

    private final String host;
    private final int port;
    private final ServerSocket listener;
    private final Set<Link> links = new HashSet<>();
    private final AtomicInteger replies = new AtomicInteger();
    private final AtomicInteger passed = new AtomicInteger();
    private volatile int lost = NEVER;
    private volatile int struck = NEVER;
    private volatile Runnable strike = () -> {};

    Relay(String host, int port) throws IOException {
        this.host = host;
        this.port = port;
        InetAddress address = InetAddress.getByName(host);
        // Reuse a loopback host name, so that the system's certificate remains valid.
        listener =
                new ServerSocket(
                        0,
                        0,
                        address.isLoopbackAddress() ? address : InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
    }

    /** Returns the port for connectors to connect to. */
    int port() {
        return listener.getLocalPort();
    }

    /** Returns the number of connections still open after waiting for them to close. */
    int openAfter(long millis) throws InterruptedException {
        return openAfter(millis, _ -> true);
    }

    private int openAfter(long millis, Predicate<Link> counted) throws InterruptedException {
        long end = System.nanoTime() + millis * 1_000_000;
        synchronized (links) {
            long left = millis;
            while (links.stream().anyMatch(counted) && left > 0) {
                links.wait(left);
                left = (end - System.nanoTime()) / 1_000_000;
            }
            return (int) links.stream().filter(counted).count();
        }
    }

    /**
     * Cuts all connections, and waits until the system has completed or rolled back their requests.
     * New connections are accepted throughout, because clients with background threads reconnect
     * immediately.
     */
    void cut() throws InterruptedException {
        severAll();
        int open = openAfter(NOTICED_MILLIS_MAX, it -> it.severed);
        Claims.require(
                open == 0, "the external system still has " + open + " severed connections open");
    }

    private void severAll() {
        links().forEach(Link::sever);
    }

    private List<Link> links() {
        synchronized (links) {
            return List.copyOf(links);
        }
    }

    /**
     * Cuts all connections instead of forwarding a response, after the system has acted.
     *
     * @param reply the response to drop, counted from now and starting at 1
     */
    void lose(int reply) {
        replies.set(0);
        lost = reply;
    }

    /**
     * Runs an action before a chunk of a request or response is forwarded.
     *
     * @param part the chunk, counted from now and starting at 1
     */
    void strike(int part, Runnable act) {
        passed.set(0);
        strike = act;
        struck = part;
    }

    /** Returns the number of request and response chunks since {@link #strike}. */
    int passed() {
        return passed.get();
    }

    /** Stops dropping responses, resets their count, and cuts all connections. */
    void mend() throws InterruptedException {
        lose(NEVER);
        cut();
    }

    /**
     * Returns the responses to drop in turn: the last one, and evenly spaced earlier ones.
     *
     * @throws AssertionError if there were no responses since {@link #mend}
     */
    List<Integer> places() {
        int count = replies.get();
        Claims.require(
                count > 0,
                "the connector does not connect to the URI that it is given, 'SCHEME://"
                        + host
                        + ":"
                        + port()
                        + "/…'");
        int places = Math.min(count, PLACES_MAX);
        return IntStream.rangeClosed(1, places).mapToObj(it -> count * it / places).toList();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                try {
                    Link link = new Link(client, new Socket(host, port));
                    synchronized (links) {
                        links.add(link);
                    }
                    Thread.ofVirtual().start(() -> link.pass(client, link.server, false));
                    Thread.ofVirtual().start(() -> link.pass(link.server, client, true));
                } catch (IOException e) {
                    // Pass the connection failure on to the connector.
                    client.close();
                }
            } catch (IOException e) {
                // Either the listener was closed, or a client left before it was accepted.
            }
        }
    }

    private final class Link {
        private final Socket client;
        private final Socket server;
        private final AtomicInteger ended = new AtomicInteger();
        private volatile boolean severed;

        Link(Socket client, Socket server) {
            this.client = client;
            this.server = server;
        }

        void pass(Socket from, Socket to, boolean reply) {
            byte[] buffer = new byte[BUFFER_BYTES];
            try {
                // Otherwise a message in two chunks waits 40 ms for a delayed acknowledgment.
                from.setTcpNoDelay(true);
                int count = from.getInputStream().read(buffer);
                while (count >= 0) {
                    if (passed.incrementAndGet() == struck) {
                        strike.run();
                    }
                    if (reply && replies.incrementAndGet() == lost) {
                        severAll();
                    }
                    forward(buffer, count, to);
                    count = from.getInputStream().read(buffer);
                }
                to.shutdownOutput();
            } catch (IOException e) {
                sever();
            }
            if (ended.incrementAndGet() == 2) {
                close();
            }
        }

        /** Forwards bytes, or discards them if the connection has been cut. */
        private void forward(byte[] bytes, int count, Socket to) {
            if (!severed) {
                try {
                    to.getOutputStream().write(bytes, 0, count);
                } catch (IOException e) {
                    sever();
                }
            }
        }

        /** Cuts the link: the client sees a failure, and the server sees a normal close. */
        void sever() {
            severed = true;
            try {
                client.close();
                server.shutdownOutput();
            } catch (IOException e) {
                // The connection was already closed.
            }
        }

        void close() {
            try (client;
                    server) {
                severed = true;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            synchronized (links) {
                links.remove(this);
                links.notifyAll();
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        links().forEach(Link::close);
    }
}
