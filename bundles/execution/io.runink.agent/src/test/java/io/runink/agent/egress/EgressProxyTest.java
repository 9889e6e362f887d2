package io.runink.agent.egress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.runink.api.error.Problem;
import io.runink.posix.Posix;
import io.runink.posix.Received;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which hosts a slice can reach through the proxy. The test starts all servers. */
final class EgressProxyTest {

    private final EgressProxy egress = new EgressProxy();
    private ServerSocket server;
    private String host;

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(0, 4, InetAddress.getLoopbackAddress());
        host = "127.0.0.1:" + server.getLocalPort();
    }

    @AfterEach
    void close() throws IOException {
        egress.close();
        server.close();
    }

    private static Received ask(int socket, String question) {
        Posix.send(socket, question.getBytes(UTF_8), List.of(), 5_000);
        return Posix.receive(socket, 4096).orElseThrow();
    }

    @Test
    void aGrantedHostIsReachedBothWaysAndToItsEnd() throws IOException {
        int socket = egress.open("s", List.of(host));
        int stream = ask(socket, host).descriptors().getFirst();
        byte[] much = new byte[1 << 20];
        try (Socket there = server.accept();
                FileInputStream in = new FileInputStream(Posix.adopt(stream))) {
            Thread writer =
                    Thread.ofPlatform()
                            .start(() -> {
                                try {
                                    new FileOutputStream(Posix.adopt(stream)).write(much);
                                } catch (IOException e) {
                                    // Less data arrives in that case, and the test fails.
                                }
                            });
            assertThat(there.getInputStream().readNBytes(much.length)).hasSize(much.length);
            there.getOutputStream().write("bye".getBytes(UTF_8));
            there.shutdownOutput();
            assertThat(in.readAllBytes()).isEqualTo("bye".getBytes(UTF_8));
            assertThat(writer.isAlive()).isFalse();
        }
        Posix.close(socket);
        assertThat(egress.problems()).isEmpty();
    }

    @Test
    void theStreamIsNoSocketOfTheHostsNetwork() throws IOException {
        int socket = egress.open("s", List.of(host));
        int stream = ask(socket, host).descriptors().getFirst();
        // A Unix socket cannot connect elsewhere; /proc/net/unix lists its inode.
        String inode =
                Files.readSymbolicLink(Path.of("/proc/self/fd/" + stream))
                        .toString()
                        .replaceAll("\\D", "");
        assertThat(Files.readString(Path.of("/proc/net/unix"))).contains(" " + inode);
        Posix.close(stream);
        Posix.close(socket);
    }

    @Test
    void whatIsNotGrantedIsRefusedAndRecordedOnce() throws IOException {
        int socket = egress.open("s", List.of(host));
        String other;
        try (ServerSocket running = new ServerSocket(0, 4, InetAddress.getLoopbackAddress())) {
            other = "127.0.0.1:" + running.getLocalPort();
            for (String question : List.of(other, other, host + "\n")) {
                Received answer = ask(socket, question);
                assertThat(answer.descriptors()).isEmpty();
                assertThat(new String(answer.message(), UTF_8)).contains("is not declared");
            }
        }
        Posix.close(socket);
        assertThat(egress.problems())
                .extracting(Problem::code, Problem::message)
                .containsExactly(
                        tuple(
                                "RNK-AGENT-018",
                                "slice 's' tried to connect to '"
                                        + other
                                        + "', which is not among the declared hosts: "
                                        + host),
                        tuple(
                                "RNK-AGENT-018",
                                "slice 's' tried to connect to '"
                                        + host
                                        + "?', which is not among the declared hosts: "
                                        + host));
    }

    @Test
    void aHostThatDoesNotAnswerIsSaidToBeSo() throws IOException {
        int socket = egress.open("s", List.of(host));
        server.close();
        Received answer = ask(socket, host);
        assertThat(answer.descriptors()).isEmpty();
        assertThat(new String(answer.message(), UTF_8)).contains("cannot be reached");
        Posix.close(socket);
    }

    @Test
    void aSliceThatSendsTooMuchIsCutOff() {
        int socket = egress.open("s", List.of(host));
        Posix.send(socket, new byte[10_000], List.of(), 5_000);
        assertThat(Posix.receive(socket, 4096)).isEmpty();
        Posix.close(socket);
    }

    @Test
    void connectionsEndWithTheRun() throws IOException {
        int socket = egress.open("s", List.of(host));
        int stream = ask(socket, host).descriptors().getFirst();
        try (Socket there = server.accept();
                FileInputStream in = new FileInputStream(Posix.adopt(stream))) {
            egress.close();
            assertThat(in.read()).isEqualTo(-1);
            assertThat(there.getInputStream().read()).isEqualTo(-1);
        }
        assertThat(Posix.receive(socket, 4096)).isEmpty();
        Posix.close(socket);
    }
}
