package io.runink.kernel.ipc;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.runink.api.error.RuninkException;
import io.runink.kernel.bridge.FrameworkBridge;
import io.runink.kernel.error.KernelError;
import io.runink.kernel.home.CrashLog;
import io.runink.kernel.home.Home;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Serves requests of other processes of the same user over the home's Unix socket. */
public final class KernelServer implements AutoCloseable {

    /** Executes requests; implemented by {@code FelixKernel.call}. */
    public interface Executor {
        int call(String bridge, Map<String, Object> call);
    }

    /** Each connection uses one or two threads; users and scripts need far fewer. */
    static final int CONNECTIONS_MAX = 64;

    /** How long running commands may take to drain after a stop. */
    private static final long DRAIN_SECONDS_MAX = 10;

    /** The time in which all commands that waited for this kernel to start will connect. */
    private static final Duration NEW = Duration.ofSeconds(1);

    private static final int INPUT_BYTES = 64 * 1024;

    private final Home home;
    private final ServerSocketChannel channel;
    private final Executor executor;
    private final Supplier<String> status;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final Predicate<Request> serves;
    private final ActiveCommands attendance = new ActiveCommands();
    private final long began = System.nanoTime();
    private final Set<Thread> handlers = ConcurrentHashMap.newKeySet();
    private final Thread acceptor;

    /**
     * Starts listening.
     *
     * @param status the supplier of the kernel's JSON status
     * @param serves the test for whether this kernel may execute a command; after rejecting one,
     *     the kernel exits once it is idle
     */
    public KernelServer(
            Home home, Executor executor, Supplier<String> status, Predicate<Request> serves) {
        this.home = home;
        this.executor = executor;
        this.status = status;
        this.serves = serves;
        this.channel = KernelSocket.listen(home);
        this.acceptor = Thread.ofPlatform().name("runink-socket").daemon().start(this::accept);
    }

    /**
     * Waits until a client or {@link #stop} requests a shutdown.
     *
     * @return whether that happened within the timeout
     */
    public boolean await(Duration atMost) throws InterruptedException {
        return stopping.await(atMost.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Makes {@link #await} return. */
    public void stop() {
        stopping.countDown();
    }

    /** Stops accepting commands, and stops after the last one has finished. */
    public void retire() {
        if (attendance.close()) {
            stop();
        }
    }

    /** Returns how long the server has been idle. */
    public Duration idle() {
        return attendance.idle();
    }

    private void accept() {
        while (channel.isOpen()) {
            SocketChannel client;
            try {
                client = channel.accept();
            } catch (IOException e) {
                // Closed, or out of descriptors, in which case a later attempt may succeed.
                continue;
            }
            Thread.ofPlatform()
                    .name("runink-client")
                    .daemon()
                    .start(() -> {
                        handlers.add(Thread.currentThread());
                        try (FrameChannel frames = new FrameChannel(client)) {
                            serve(client, frames);
                        } finally {
                            handlers.remove(Thread.currentThread());
                        }
                    });
        }
    }

    private void serve(SocketChannel client, FrameChannel frames) {
        PrintStream err = new FrameOutputStream(frames, FrameChannel.Kind.ERROR).printer();
        int exit;
        try {
            FrameChannel.Frame frame = frames.receive();
            if (frame == null || frame.kind() != FrameChannel.Kind.REQUEST) {
                return;
            }
            Request request = Request.decode(frame.payload());
            if (request.kind() != Request.Kind.STATUS) {
                KernelSocket.admit(client, home);
            }
            boolean command =
                    request.kind() == Request.Kind.COMMAND || request.kind() == Request.Kind.SHELL;
            if (command && !(serves.test(request) && attendance.enter())) {
                // Not accepted, so the client tries another kernel.
                letNewcomersIn();
                retire();
                return;
            }
            try {
                frames.send(FrameChannel.Kind.TAKEN, new byte[0]);
                exit = answer(request, frames, err);
            } finally {
                if (command && attendance.leave()) {
                    stop();
                }
            }
        } catch (RuninkException e) {
            e.problems().forEach(it -> err.println(it.text()));
            exit = e.exit().code();
        } catch (IOException e) {
            err.println(
                    KernelError.SERVER_LOST
                            .problem(
                                    "the server cannot read the request (" + Home.reason(e) + ")",
                                    "run 'runi server restart', so that client and server have"
                                            + " the same version")
                            .text());
            exit = KernelError.SERVER_LOST.exit().code();
        } catch (RuntimeException | LinkageError e) {
            err.println(CrashLog.write(home, e).text());
            exit = KernelError.UNEXPECTED.exit().code();
        }
        err.flush();
        try {
            frames.exit(exit);
        } catch (IOException e) {
            // The client has disconnected.
        }
    }

    /** Delays retirement, or commands of two builds would each start a kernel for one use. */
    private void letNewcomersIn() {
        try {
            boolean _ = stopping.await(NEW.toNanos() - (System.nanoTime() - began), NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private int answer(Request request, FrameChannel frames, PrintStream err) throws IOException {
        return switch (request.kind()) {
            case STATUS -> {
                frames.send(
                        FrameChannel.Kind.OUTPUT, status.get().getBytes(StandardCharsets.UTF_8));
                yield 0;
            }
            case STOP -> {
                stop();
                yield 0;
            }
            case RETIRE -> {
                if (!serves.test(request)) {
                    retire();
                }
                yield 0;
            }
            case COMMAND, SHELL -> {
                if (handlers.size() > CONNECTIONS_MAX) {
                    throw KernelError.SERVER_BUSY.exception(
                            "the server is already executing " + CONNECTIONS_MAX + " commands",
                            "wait until some have finished");
                }
                yield execute(request, frames, err);
            }
        };
    }

    private int execute(Request request, FrameChannel frames, PrintStream err) throws IOException {
        PrintStream out = new FrameOutputStream(frames, FrameChannel.Kind.OUTPUT).printer();
        Map<String, Object> call = new HashMap<>();
        call.put(FrameworkBridge.ARGUMENTS, request.arguments());
        call.put(FrameworkBridge.DIRECTORY, request.directory());
        call.put(FrameworkBridge.TERMINAL, request.terminal());
        call.put(FrameworkBridge.TYPED, request.typed());
        call.put(FrameworkBridge.ACCESS, request.access());
        call.put(FrameworkBridge.ENVIRONMENT, request.environment());
        call.put(FrameworkBridge.OUTPUT, out);
        call.put(FrameworkBridge.ERROR, err);
        call.put(FrameworkBridge.STARTED, (Consumer<String>) work -> announce(frames, work));
        Thread worker = Thread.currentThread();
        PipedOutputStream typed = new PipedOutputStream();
        try (InputStream in = new PipedInputStream(typed, INPUT_BYTES)) {
            call.put(FrameworkBridge.INPUT, in);
            Thread.ofPlatform()
                    .name("runink-client-input")
                    .daemon()
                    .start(() -> listen(frames, typed, worker));
            int exit =
                    executor.call(
                            request.kind() == Request.Kind.SHELL
                                    ? FrameworkBridge.SHELL
                                    : FrameworkBridge.COMMAND,
                            call);
            out.flush();
            return exit;
        }
    }

    private static void announce(FrameChannel frames, String work) {
        try {
            frames.send(FrameChannel.Kind.TAKEN, work.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // The client has disconnected.
        }
    }

    /**
     * Forwards standard input. A client that disconnects (Ctrl-C) interrupts the command, unless it
     * detached first.
     */
    private static void listen(FrameChannel frames, PipedOutputStream typed, Thread worker) {
        try (typed) {
            for (FrameChannel.Frame frame = frames.receive();
                    frame != null;
                    frame = frames.receive()) {
                if (frame.kind() == FrameChannel.Kind.LEAVE) {
                    return;
                }
                if (frame.kind() == FrameChannel.Kind.INPUT) {
                    if (frame.payload().length == 0) {
                        typed.close();
                    } else {
                        typed.write(frame.payload());
                        typed.flush();
                    }
                }
            }
            worker.interrupt();
        } catch (IOException e) {
            // The command finished or the client is gone; the worker notices on its next write.
            worker.interrupt();
        }
    }

    /**
     * Stops listening and waits a limited time for running commands. Remaining commands are not
     * interrupted, because that would cancel their runs, which should stay queued across a restart.
     */
    @Override
    public void close() {
        try {
            channel.close();
            Files.deleteIfExists(home.socket());
            acceptor.join(TimeUnit.SECONDS.toMillis(1));
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(DRAIN_SECONDS_MAX);
            for (Thread handler : handlers) {
                long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
                if (left > 0) {
                    boolean _ = handler.join(Duration.ofMillis(left));
                }
            }
        } catch (IOException e) {
            // The next kernel removes the socket.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
