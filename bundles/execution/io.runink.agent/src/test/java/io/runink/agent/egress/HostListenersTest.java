package io.runink.agent.egress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.dag.Dag;
import io.runink.api.error.Problem;
import io.runink.api.plan.Resources;
import io.runink.api.plan.SlicePlan;
import io.runink.api.slice.Claim;
import io.runink.api.slice.Endpoint;
import io.runink.posix.Posix;
import io.runink.posix.StreamSockets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests which hosts a slice's libraries reach through its listeners. The test starts all servers.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class HostListenersTest {

    /** The address on which a slice would listen for its first host. */
    private static final byte[] OF_SLICE = {127, 0, 0, 2};

    private final EgressProxy egress = new EgressProxy();
    private final List<Integer> descriptors = new ArrayList<>();
    private ServerSocket server;
    private String host;

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(0, 64, InetAddress.getLoopbackAddress());
        host = "127.0.0.1:" + server.getLocalPort();
    }

    @AfterEach
    void close() throws IOException {
        egress.close();
        server.close();
        descriptors.forEach(Posix::close);
    }

    private int open(String... hosts) {
        int socket = egress.open("s", List.of(hosts));
        descriptors.add(socket);
        return socket;
    }

    /** Passes a listener for a host, as a slice does at its claim. */
    private static String pass(int socket, String host) {
        int listener = StreamSockets.listen(OF_SLICE, EgressProxy.port(host));
        try {
            Posix.send(socket, host.getBytes(UTF_8), List.of(listener), 5_000);
        } finally {
            Posix.close(listener);
        }
        return new String(Posix.receive(socket, 4096).orElseThrow().message(), UTF_8);
    }

    private static Socket connect(String host) throws IOException {
        Socket socket = new Socket();
        socket.connect(
                new InetSocketAddress(InetAddress.getByAddress(OF_SLICE), EgressProxy.port(host)),
                5_000);
        socket.setSoTimeout(20_000);
        return socket;
    }

    @Test
    void eachDirectionIsRelayedToItsOwnEnd() throws IOException {
        assertThat(pass(open(host), host)).isEqualTo("listening");
        try (Socket library = connect(host);
                Socket there = server.accept()) {
            there.getOutputStream().write("hello".getBytes(UTF_8));
            there.shutdownOutput();
            assertThat(library.getInputStream().readAllBytes()).asString().isEqualTo("hello");
            // The server still reads.
            library.getOutputStream().write("and you".getBytes(UTF_8));
            library.shutdownOutput();
            assertThat(there.getInputStream().readAllBytes()).asString().isEqualTo("and you");
        }
        assertThat(egress.problems()).isEmpty();
    }

    @Test
    void aConnectionThatBreaksIsNoEndOfAStream() throws IOException {
        pass(open(host), host);
        try (Socket library = connect(host)) {
            try (Socket there = server.accept()) {
                there.getOutputStream().write("half a".getBytes(UTF_8));
                assertThat(library.getInputStream().readNBytes(6)).asString().isEqualTo("half a");
                there.setSoLinger(true, 0);
            }
            assertThatThrownBy(() -> library.getInputStream().read())
                    .isInstanceOf(SocketException.class);
        }
    }

    @Test
    void manyThreadsConnectAtATime() throws Exception {
        pass(open(host), host);
        Thread.ofPlatform().daemon().start(this::echo);
        try (ExecutorService threads = Executors.newFixedThreadPool(32)) {
            List<Future<String>> answers = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                String text = "message " + i;
                answers.add(
                        threads.submit(() -> {
                            try (Socket library = connect(host)) {
                                library.getOutputStream().write(text.getBytes(UTF_8));
                                library.shutdownOutput();
                                return new String(library.getInputStream().readAllBytes(), UTF_8);
                            }
                        }));
            }
            for (int i = 0; i < answers.size(); i++) {
                assertThat(answers.get(i).get()).isEqualTo("message " + i);
            }
        }
        assertThat(egress.problems()).isEmpty();
    }

    private void echo() {
        try {
            while (true) {
                try (Socket client = server.accept()) {
                    client.getInputStream().transferTo(client.getOutputStream());
                }
            }
        } catch (IOException e) {
            // The test closed it.
        }
    }

    @Test
    void aHostThatRefusesResetsTheConnectionAndIsReportedOnce() throws IOException {
        pass(open(host), host);
        server.close();
        for (int i = 0; i < 3; i++) {
            try (Socket library = connect(host)) {
                assertThatThrownBy(() -> library.getInputStream().read())
                        .isInstanceOf(SocketException.class);
            } catch (SocketException e) {
                // The connection was reset before connect returned.
                assertThat(e).hasMessageContaining("reset");
            }
        }
        assertThat(egress.problems())
                .singleElement()
                .satisfies(it -> assertThat(it.code()).isEqualTo("RNK-AGENT-027"))
                .extracting(Problem::message)
                .asString()
                .startsWith("slice 's' could not reach '" + host + "': ");
    }

    @Test
    void aHostThatHangsHoldsUpNoOther() throws IOException {
        try (ServerSocket stuck = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket first = new Socket();
                Socket second = new Socket()) {
            // With a full backlog, the kernel accepts no further connections.
            first.connect(stuck.getLocalSocketAddress());
            second.connect(stuck.getLocalSocketAddress());
            String hanging = "127.0.0.1:" + stuck.getLocalPort();
            int socket = open(hanging, host);
            pass(socket, hanging);
            pass(socket, host);
            try (Socket waits = connect(hanging);
                    Socket library = connect(host);
                    Socket there = server.accept()) {
                long begun = System.nanoTime();
                there.getOutputStream().write(1);
                assertThat(library.getInputStream().read()).isEqualTo(1);
                assertThat(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun)).isZero();
                waits.setSoTimeout(100);
                assertThatThrownBy(() -> waits.getInputStream().read())
                        .isInstanceOf(java.net.SocketTimeoutException.class);
            }
        }
    }

    @Test
    void onlyAListenerForAGrantedHostIsTakenAndOnlyOne() throws IOException {
        int socket = open(host);
        assertThat(pass(socket, "127.0.0.1:1024")).contains("is not declared");

        int[] ends = Posix.streamPair();
        Posix.send(socket, host.getBytes(UTF_8), List.of(ends[0]), 5_000);
        assertThat(Posix.receive(socket, 4096).orElseThrow().message())
                .asString()
                .contains("expected one listening stream socket");
        descriptors.addAll(List.of(ends[0], ends[1]));

        assertThat(pass(socket, host)).isEqualTo("listening");
        Posix.send(socket, host.getBytes(UTF_8), List.of(socket), 5_000);
        assertThat(Posix.receive(socket, 4096).orElseThrow().message())
                .asString()
                .contains("socket per host");
    }

    @Test
    void listenersEndWithTheRun() throws IOException, InterruptedException {
        pass(open(host), host);
        egress.close();
        for (int i = 0; i < 100; i++) {
            try (Socket _ = connect(host)) {
                Thread.sleep(20);
            } catch (SocketException e) {
                assertThat(e).hasMessageContaining("refused");
                return;
            }
        }
        throw new AssertionError("still listening");
    }

    /** Begins a claim whose connections belong to its process, and returns its request socket. */
    private int retain(EgressProxy run, RetainedRelays relays) {
        int socket = run.open("s", List.of(host));
        descriptors.add(socket);
        SlicePlan plan = new SlicePlan("s", List.of("n"), Resources.STANDARD, List.of(), "");
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "s",
                        "",
                        new TreeMap<>(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        new TreeMap<>());
        Endpoint network = new Endpoint(Endpoint.Role.OWN_NETWORK, "", host, "", 0);
        Claim claim = new Claim("r", "h", 1, plan, dag, List.of(network), Map.of());
        assertThat(run.retain(claim, relays).endpoints())
                .extracting(Endpoint::from)
                .containsExactly(Endpoint.RETAINED);
        assertThat(pass(socket, host)).isEqualTo("listening");
        return socket;
    }

    private static void assertRelayed(Socket from, Socket to) throws IOException {
        from.getOutputStream().write(7);
        assertThat(to.getInputStream().read()).isEqualTo(7);
    }

    @Test
    void aRetainedConnectionOutlivesItsRunAndEndsWithItsSlice() throws IOException {
        RetainedRelays relays = new RetainedRelays();
        int socket = retain(egress, relays);
        try (Socket client = connect(host);
                Socket there = server.accept();
                EgressProxy next = new EgressProxy()) {
            assertRelayed(client, there);
            Set<String> held = relays.names();
            relays.keep(held);
            egress.close();

            assertRelayed(there, client);
            assertThat(Posix.receive(socket, 4096)).as("no new connections").isEmpty();

            retain(next, relays);
            try (Socket other = connect(host);
                    Socket unused = server.accept()) {
                assertRelayed(other, unused);
                relays.keep(held);
                assertThat(unused.getInputStream().read()).isEqualTo(-1);
            }
            assertRelayed(client, there);
            assertThat(relays.intact()).isTrue();
            assertThat(relays.count()).isOne();

            relays.close();
            assertThat(there.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void theLossOfARetainedConnectionIsNoticed() throws IOException {
        try (RetainedRelays relays = new RetainedRelays()) {
            retain(egress, relays);
            try (Socket client = connect(host);
                    Socket there = server.accept()) {
                assertRelayed(client, there);
                relays.keep(relays.names());

                there.shutdownOutput();

                assertThat(client.getInputStream().read()).isEqualTo(-1);
                assertThat(relays.intact()).isFalse();
            }
        }
    }
}
