package io.runink.agent.egress;

import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.posix.Posix;
import io.runink.posix.Received;
import io.runink.posix.StreamSockets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The proxy's end of one slice's socket, its listeners, and its connections. */
final class HostAccess {

    private static final Logger LOG = LoggerFactory.getLogger(HostAccess.class);

    /** The maximum length of a host name with its port. */
    private static final int HOST_BYTES_MAX = 300;

    private static final int CONNECT_MILLIS_MAX = 10_000;

    private static final int ANSWER_MILLIS_MAX = 5_000;

    /** The maximum number of concurrent connections. */
    private static final int CONNECTIONS_MAX = 64;

    private final int socket;
    private final List<String> hosts;
    private final boolean outlivesSocket;
    private final HostProblems problems;
    private final Map<String, Integer> listeners = new HashMap<>();
    private final Set<Relay> relays = new HashSet<>();
    private @Nullable RetainedRelays owner;
    private int connections;
    private boolean closed;
    private boolean gone;

    HostAccess(String slice, int socket, List<String> hosts, boolean outlivesSocket) {
        this.outlivesSocket = outlivesSocket;
        this.socket = socket;
        this.hosts = List.copyOf(hosts);
        this.problems = new HostProblems(slice, this.hosts);
    }

    List<String> hosts() {
        return hosts;
    }

    List<Problem> problems() {
        return problems.all();
    }

    /** Gives all further relays to the slice's process, so that they do not end with the claim. */
    synchronized void retain(RetainedRelays process) {
        owner = process;
    }

    /** Serves requests until the slice exits. */
    void serve() {
        try {
            Optional<Received> asked = Posix.receive(socket, HOST_BYTES_MAX);
            while (asked.isPresent()) {
                String host = new String(asked.get().message(), StandardCharsets.UTF_8);
                handle(host, asked.get().descriptors());
                asked = Posix.receive(socket, HOST_BYTES_MAX);
            }
        } catch (RuninkException e) {
            // Disconnect a slice that sent an invalid host name or does not read responses.
            LOG.warn(
                    "slice '{}' lost its outbound network access: {}",
                    problems.slice(),
                    e.getMessage());
        } finally {
            if (!outlivesSocket) {
                close();
            }
            synchronized (this) {
                // The descriptor number may be reused after this.
                gone = true;
                Posix.close(socket);
            }
        }
    }

    private void handle(String host, List<Integer> descriptors) {
        boolean granted = hosts.contains(host);
        if (granted && descriptors.size() == 1 && listen(host, descriptors.getFirst())) {
            reply("listening", List.of());
            return;
        }
        descriptors.forEach(Posix::close);
        if (!granted) {
            problems.refused(host);
            reply(
                    "'" + host + "' is not declared, expected one of " + String.join(", ", hosts),
                    List.of());
        } else if (descriptors.isEmpty()) {
            connect(host);
        } else {
            reply("expected one listening stream socket per host", List.of());
        }
    }

    private void reply(String answer, List<Integer> descriptors) {
        Posix.send(socket, answer.getBytes(StandardCharsets.UTF_8), descriptors, ANSWER_MILLIS_MAX);
    }

    private void connect(String host) {
        if (!begin()) {
            reply(full(), List.of());
            return;
        }
        Socket connected;
        try {
            connected = dial(host);
        } catch (IOException e) {
            end(null);
            reply("'" + host + "' cannot be reached: " + e.getMessage(), List.of());
            return;
        }
        int[] ends = Posix.streamPair();
        Relay relay = new Relay(connected, ends[0], Relay.nameOf(ends[1]));
        Thread.ofPlatform().daemon().name("egress-in").start(() -> relay(relay));
        try {
            reply("connected", List.of(ends[1]));
        } finally {
            Posix.close(ends[1]);
        }
    }

    private static Socket dial(String host) throws IOException {
        Socket socket = new Socket();
        try {
            // Resolve the name each time, because a database may have failed over.
            socket.connect(
                    new InetSocketAddress(EgressProxy.name(host), EgressProxy.port(host)),
                    CONNECT_MILLIS_MAX);
            socket.setTcpNoDelay(true);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Starts accepting connections; false if the socket is not listening or the host has one. */
    private synchronized boolean listen(String host, int listener) {
        if (closed || listeners.containsKey(host) || !StreamSockets.isListening(listener)) {
            return false;
        }
        listeners.put(host, listener);
        Thread.ofPlatform().daemon().name("egress-accept").start(() -> accept(host, listener));
        return true;
    }

    private void accept(String host, int listener) {
        try {
            OptionalInt accepted = StreamSockets.accept(listener);
            while (accepted.isPresent()) {
                int stream = accepted.getAsInt();
                // Use a separate thread, so that an unresponsive host blocks no other connection.
                Thread.ofPlatform().daemon().name("egress-in").start(() -> connect(host, stream));
                accepted = StreamSockets.accept(listener);
            }
        } catch (RuninkException e) {
            problems.unreachable(host, String.valueOf(e.getMessage()));
        } finally {
            synchronized (this) {
                listeners.remove(host);
                Posix.close(listener);
            }
        }
    }

    /** Relays an accepted connection. On failure it is reset, so that clients see an error. */
    private void connect(String host, int stream) {
        if (!begin()) {
            problems.unreachable(host, full());
            reset(stream);
            return;
        }
        Socket connected;
        try {
            connected = dial(host);
        } catch (IOException e) {
            end(null);
            problems.unreachable(host, String.valueOf(e.getMessage()));
            reset(stream);
            return;
        }
        relay(new Relay(connected, stream, Relay.nameOf(stream)));
    }

    private static void reset(int stream) {
        StreamSockets.resetAtClose(stream);
        Posix.close(stream);
    }

    private void relay(Relay relay) {
        synchronized (this) {
            if (closed) {
                relay.end();
            } else if (owner != null) {
                owner.add(relay);
            } else {
                relays.add(relay);
            }
        }
        relay.run();
        end(relay);
    }

    private static String full() {
        return "the limit of " + CONNECTIONS_MAX + " connections has been reached";
    }

    private synchronized boolean begin() {
        if (connections == CONNECTIONS_MAX) {
            return false;
        }
        connections++;
        return true;
    }

    private synchronized void end(@Nullable Relay relay) {
        connections--;
        relays.remove(relay);
        if (owner != null && relay != null) {
            owner.remove(relay);
        }
    }

    synchronized void close() {
        closed = true;
        if (!gone) {
            // Wakes the thread that waits for a request, which closes the socket.
            Posix.shutdown(socket);
        }
        listeners.values().forEach(Posix::shutdown);
        relays.forEach(Relay::end);
    }
}
