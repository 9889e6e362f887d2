package io.runink.tck.shelf;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.api.dag.RemoteUri;
import io.runink.spi.connector.Network;
import io.runink.spi.secret.Secrets;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A client of {@link ShelfServer} that connects on the first request. */
final class ShelfClient implements AutoCloseable {

    private final RemoteUri uri;
    private final Network network;
    private final Secrets secrets;
    private @Nullable Connected connected;

    private record Connected(Network.Connection connection, BufferedReader answers) {}

    ShelfClient(String uri, Network network, Secrets secrets) {
        this.uri = RemoteUri.parse(uri).orElseThrow();
        this.network = network;
        this.secrets = secrets;
    }

    /** Returns the list that the URI specifies. */
    String list() {
        return uri.name();
    }

    /** Sends a request and waits for the response lines. */
    List<String> ask(String... request) throws IOException {
        if (connected == null) {
            connected = connect();
        }
        connected.connection.output().write((String.join(" ", request) + "\n").getBytes(UTF_8));
        return answer(connected.answers);
    }

    private Connected connect() throws IOException {
        Network.Connection connection = network.connect(uri.endpoint());
        byte[] password = secrets.open("shelf-password");
        byte[] verb = "login ".getBytes(UTF_8);
        // One write, so that the relay counts the same chunks in every trial.
        byte[] login =
                ByteBuffer.allocate(verb.length + password.length + 1)
                        .put(verb)
                        .put(password)
                        .put((byte) '\n')
                        .array();
        try {
            connection.output().write(login);
        } finally {
            Arrays.fill(login, (byte) 0);
            Arrays.fill(password, (byte) 0);
        }
        var answers = new BufferedReader(new InputStreamReader(connection.input(), UTF_8));
        Connected made = new Connected(connection, answers);
        connected = made; // so that close() ends it if the login fails
        answer(answers);
        return made;
    }

    private static List<String> answer(BufferedReader answers) throws IOException {
        List<String> lines = new ArrayList<>();
        String line = answers.readLine();
        while (!".".equals(line)) {
            if (line == null) {
                throw new IOException("the server ended the connection");
            }
            lines.add(line);
            line = answers.readLine();
        }
        if (!lines.isEmpty() && lines.getFirst().startsWith("!")) {
            throw new IOException(lines.getFirst());
        }
        return lines;
    }

    @Override
    public void close() throws IOException {
        if (connected != null) {
            connected.connection.close();
        }
    }
}
