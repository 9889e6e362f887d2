package io.runink.slice.host;

import io.runink.posix.Posix;
import io.runink.posix.Received;
import io.runink.spi.connector.Network;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Connects to hosts through the agent, which responds with a socket or an error message. */
final class GrantedNetwork implements Network {

    /** The maximum length of the agent's error message. */
    private static final int ANSWER_BYTES_MAX = 4096;

    private static final int ASK_MILLIS_MAX = 10_000;

    private final int socket;

    /**
     * Creates the network.
     *
     * @param socket the socket for requests to the agent; remains open until the claim ends
     */
    GrantedNetwork(int socket) {
        this.socket = socket;
    }

    @Override
    public Connection connect(String host) throws IOException {
        Received answer = ask(host, List.of());
        if (answer.descriptors().isEmpty()) {
            throw new IOException(text(answer));
        }
        return new Stream(Posix.adopt(answer.descriptors().getFirst()));
    }

    /**
     * Asks the agent to relay a listener's connections. The caller must still close the listener.
     */
    void relay(String host, int listener) throws IOException {
        ask(host, List.of(listener));
    }

    /** Reports a name that is not a granted host to the agent, and returns its error message. */
    String refusal(String name) throws IOException {
        return text(ask(name, List.of()));
    }

    private synchronized Received ask(String host, List<Integer> descriptors) throws IOException {
        byte[] question = host.getBytes(StandardCharsets.UTF_8);
        Posix.send(socket, question, descriptors, ASK_MILLIS_MAX);
        return Posix.receive(socket, ANSWER_BYTES_MAX)
                .orElseThrow(() -> new IOException("the connection to the agent is closed"));
    }

    private static String text(Received answer) {
        return new String(answer.message(), StandardCharsets.UTF_8);
    }

    private record Stream(FileDescriptor descriptor) implements Connection {

        @Override
        public InputStream input() {
            return new FileInputStream(descriptor);
        }

        @Override
        public OutputStream output() {
            return new FileOutputStream(descriptor);
        }

        @Override
        public void close() throws IOException {
            new FileInputStream(descriptor).close();
        }
    }
}
