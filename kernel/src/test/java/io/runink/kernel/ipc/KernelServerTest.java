package io.runink.kernel.ipc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.kernel.bridge.FrameworkBridge;
import io.runink.kernel.console.Console;
import io.runink.kernel.home.Home;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(30)
final class KernelServerTest {

    @TempDir Path folder;

    private Home home;
    private @Nullable KernelServer server;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @BeforeEach
    void makeHome() {
        home = new Home(folder.resolve(".runink"));
        home.create();
    }

    @AfterEach
    void close() {
        if (server != null) {
            server.close();
        }
    }

    private void serve(KernelServer.Executor executor) {
        serve(executor, _ -> true);
    }

    private void serve(KernelServer.Executor executor, Predicate<Request> serves) {
        server = new KernelServer(home, executor, () -> "{\"running\":true}", serves);
    }

    private OptionalInt execute(Request.Kind kind, String input, String... arguments) {
        Console console =
                new Console(
                        new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8),
                        false,
                        true);
        Request request = new Request(kind, List.of(arguments), folder, false, true);
        return new KernelClient(home).execute(request, console);
    }

    @Test
    void aKernelThatMayNotAnswerTakesNoCommandAndEndsAfterTheLastOne() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch goOn = new CountDownLatch(1);
        serve(
                (_, _) -> {
                    begun.countDown();
                    try {
                        return goOn.await(20, TimeUnit.SECONDS) ? 4 : 1;
                    } catch (InterruptedException e) {
                        return 2;
                    }
                },
                request -> request.arguments().contains("mine"));
        KernelServer kernel = Objects.requireNonNull(server);
        CompletableFuture<OptionalInt> first =
                CompletableFuture.supplyAsync(() -> execute(Request.Kind.COMMAND, "", "mine"));
        assertThat(begun.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(kernel.idle()).isZero();

        assertThat(execute(Request.Kind.COMMAND, "", "other")).isEmpty();
        assertThat(execute(Request.Kind.COMMAND, "", "mine")).isEmpty();

        assertThat(kernel.await(Duration.ZERO)).isFalse();
        goOn.countDown();
        assertThat(first.get(20, TimeUnit.SECONDS)).hasValue(4);
        assertThat(kernel.await(Duration.ofSeconds(20))).isTrue();
    }

    @Test
    void onlyAKernelThatStaysWarmRetires() throws Exception {
        serve((_, _) -> 0);
        new KernelClient(home).retire();
        assertThat(execute(Request.Kind.COMMAND, "")).hasValue(0);
        assertThat(Objects.requireNonNull(server).await(Duration.ZERO)).isFalse();
        server.close();

        serve((_, _) -> 0, request -> !request.distribution().isEmpty());
        new KernelClient(home).retire();
        assertThat(Objects.requireNonNull(server).await(Duration.ofSeconds(20))).isTrue();
    }

    private static PrintStream stream(Map<String, Object> call, String key) {
        return (PrintStream) Objects.requireNonNull(call.get(key));
    }

    @Test
    void executesACommandAndStreamsWhatItSays() {
        serve((bridge, call) -> {
            stream(call, FrameworkBridge.OUTPUT)
                    .print(
                            bridge
                                    + call.get(FrameworkBridge.ARGUMENTS)
                                    + call.get(FrameworkBridge.DIRECTORY));
            stream(call, FrameworkBridge.ERROR).println("é" + call.get(FrameworkBridge.TERMINAL));
            return 3;
        });

        assertThat(execute(Request.Kind.COMMAND, "", "a", "b c")).hasValue(3);
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("command[a, b c]" + folder);
        assertThat(err.toString(StandardCharsets.UTF_8)).isEqualTo("étrue\n");
    }

    @ParameterizedTest
    @EnumSource(names = {"SHELL", "COMMAND"})
    void passesStandardInputOn(Request.Kind kind) {
        serve((bridge, call) -> {
            try {
                byte[] read =
                        ((InputStream) Objects.requireNonNull(call.get(FrameworkBridge.INPUT)))
                                .readAllBytes();
                stream(call, FrameworkBridge.OUTPUT).write(read);
                return 0;
            } catch (IOException e) {
                return 1;
            }
        });

        assertThat(execute(kind, "lb\nexit\n")).hasValue(0);
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("lb\nexit\n");
    }

    @Test
    void saysADefectInASentenceAndKeepsItsTrace() throws IOException {
        serve((bridge, call) -> {
            throw new IllegalStateException("boom");
        });

        assertThat(execute(Request.Kind.COMMAND, "")).hasValue(70);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .startsWith("RNK-KERNEL-001: internal error (IllegalStateException)")
                .doesNotContain("\tat ");
        try (var logs = Files.list(home.logs())) {
            assertThat(logs.map(it -> it.getFileName().toString()))
                    .anyMatch(it -> it.startsWith("crash-"));
        }
    }

    @Test
    void interruptsACommandWhoseClientWent() throws Exception {
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch interrupted = new CountDownLatch(1);
        serve((bridge, call) -> {
            started.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                interrupted.countDown();
            }
            return 0;
        });
        SocketChannel channel = Objects.requireNonNull(KernelSocket.connect(home));
        try (FrameChannel frames = new FrameChannel(channel)) {
            Request request = new Request(Request.Kind.COMMAND, List.of(), folder, false, false);
            frames.send(FrameChannel.Kind.REQUEST, request.encode());
            started.await();
        }

        assertThat(interrupted.await(10, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void aCommandWhoseClientLeavesGoesOn() throws Exception {
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch gone = new CountDownLatch(1);
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        serve((bridge, call) -> {
            started.countDown();
            try {
                // The end of the input shows that the server has seen the client leave.
                int end =
                        ((InputStream) Objects.requireNonNull(call.get(FrameworkBridge.INPUT)))
                                .read();
                gone.await();
                ended.complete(end < 0);
            } catch (InterruptedException | IOException e) {
                ended.complete(false);
            }
            return 0;
        });
        KernelClient client = new KernelClient(home);
        Thread.ofPlatform().daemon().start(() -> execute(client));
        started.await();

        client.leave();
        gone.countDown();

        assertThat(ended.get(10, TimeUnit.SECONDS)).isTrue();
    }

    private void execute(KernelClient client) {
        Request request = new Request(Request.Kind.COMMAND, List.of(), folder, false, false);
        client.execute(
                request,
                new Console(
                        InputStream.nullInputStream(),
                        new PrintStream(out),
                        new PrintStream(err),
                        false,
                        false));
    }

    @Test
    void refusesACommandBeyondThoseItServes() throws Exception {
        CountDownLatch started = new CountDownLatch(KernelServer.CONNECTIONS_MAX);
        CountDownLatch end = new CountDownLatch(1);
        serve((bridge, call) -> {
            started.countDown();
            try {
                end.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return 0;
        });
        List<FrameChannel> clients = new ArrayList<>();
        try {
            Request request = new Request(Request.Kind.COMMAND, List.of(), folder, false, false);
            for (int i = 0; i < KernelServer.CONNECTIONS_MAX; i++) {
                FrameChannel client =
                        new FrameChannel(Objects.requireNonNull(KernelSocket.connect(home)));
                clients.add(client);
                client.send(FrameChannel.Kind.REQUEST, request.encode());
            }
            started.await();
            assertThat(execute(Request.Kind.COMMAND, "").getAsInt()).isNotZero();
            assertThat(err.toString(StandardCharsets.UTF_8)).startsWith("RNK-KERNEL-011: ");
        } finally {
            end.countDown();
            clients.forEach(FrameChannel::close);
        }
    }

    @Test
    void tellsItsStatusAndStopsWhenAsked() throws InterruptedException {
        serve((bridge, call) -> 0);
        KernelClient client = new KernelClient(home);

        assertThat(client.status()).isEqualTo("{\"running\":true}");
        assertThat(client.stop()).isTrue();
        KernelServer stopped = Objects.requireNonNull(server);
        assertThat(stopped.await(Duration.ofSeconds(10))).isTrue();
        stopped.close();
        assertThat(client.serves()).isFalse();
        assertThat(execute(Request.Kind.COMMAND, "")).isEmpty();
    }

    @Test
    void takesTheSocketOfAProcessThatDied() throws IOException {
        Files.createFile(home.socket());
        assertThat(new KernelClient(home).serves()).isFalse();

        serve((bridge, call) -> 0);

        assertThat(new KernelClient(home).serves()).isTrue();
        assertThat(Files.getPosixFilePermissions(home.socket()).toString())
                .doesNotContain("GROUP")
                .doesNotContain("OTHERS");
    }

    @Test
    void refusesASocketPathThatIsTooLong() throws IOException {
        home = new Home(Files.createDirectory(folder.resolve("x".repeat(110))).resolve("h"));
        home.create();

        assertThatThrownBy(() -> serve((bridge, call) -> 0))
                .hasMessageStartingWith("RNK-KERNEL-004: socket path '");
    }

    @Test
    void saysThatItWasLostWhenItEndsInTheMiddle() throws Exception {
        try (var listening = KernelSocket.listen(home)) {
            Thread.ofPlatform()
                    .daemon()
                    .start(() -> {
                        try (FrameChannel frames = new FrameChannel(listening.accept())) {
                            frames.receive();
                            frames.send(FrameChannel.Kind.TAKEN, new byte[0]);
                            frames.send(
                                    FrameChannel.Kind.TAKEN,
                                    "workflow 'w1'".getBytes(StandardCharsets.UTF_8));
                        } catch (IOException e) {
                            throw new IllegalStateException(e);
                        }
                    });

            assertThatThrownBy(() -> execute(Request.Kind.COMMAND, ""))
                    .hasMessageStartingWith("RNK-KERNEL-010: the server exited before")
                    .hasMessageContainingAll("workflow 'w1'", "runi workflows list");
        }
    }
}
