package io.runink.kernel.ipc;

import io.runink.api.error.RuninkException;
import io.runink.kernel.console.Console;
import io.runink.kernel.console.SecretInput;
import io.runink.kernel.error.KernelError;
import io.runink.kernel.home.Home;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Sends requests to a home's running kernel. */
public final class KernelClient {

    private static final int INPUT_BYTES = 8 * 1024;

    private final Home home;

    /** The channel of the command that is being executed. */
    private volatile @Nullable FrameChannel executing;

    private volatile boolean muted;

    public KernelClient(Home home) {
        this.home = home;
    }

    /** Returns whether a server responds. A warm kernel does not count. */
    public boolean serves() {
        return server() != null;
    }

    /** Returns the server's status as JSON; null if no server responds. */
    public @Nullable String server() {
        String status = status();
        return isWarm(status) ? null : status;
    }

    /** Returns the kernel's status as JSON; null if no kernel responds. */
    public @Nullable String status() {
        try {
            SocketChannel channel = KernelSocket.connect(home);
            if (channel == null) {
                return null;
            }
            try (FrameChannel frames = new FrameChannel(channel)) {
                frames.send(FrameChannel.Kind.REQUEST, plain(Request.Kind.STATUS).encode());
                for (FrameChannel.Frame frame = frames.receive();
                        frame != null;
                        frame = frames.receive()) {
                    if (frame.kind() == FrameChannel.Kind.OUTPUT) {
                        return new String(frame.payload(), StandardCharsets.UTF_8);
                    }
                }
                return null;
            }
        } catch (IOException e) {
            return null;
        }
    }

    /**
     * Requests that the kernel stop, and returns whether one was running.
     *
     * @throws io.runink.api.error.RuninkException if this user may not stop it
     */
    public boolean stop() {
        try {
            SocketChannel channel = KernelSocket.connect(home);
            if (channel == null) {
                return false;
            }
            try (FrameChannel frames = new FrameChannel(channel)) {
                frames.send(FrameChannel.Kind.REQUEST, plain(Request.Kind.STOP).encode());
                int refused = KernelError.SERVER_OF_ROOT.exit().code();
                for (FrameChannel.Frame frame = frames.receive();
                        frame != null;
                        frame = frames.receive()) {
                    if (frame.kind() == FrameChannel.Kind.EXIT
                            && ByteBuffer.wrap(frame.payload()).getInt() == refused) {
                        throw KernelSocket.ofRoot(home, System.getProperty("user.name"));
                    }
                }
                return true;
            }
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns whether a status belongs to a warm kernel. */
    public static boolean isWarm(@Nullable String status) {
        return status != null && status.contains("\"warm\":true");
    }

    /** Makes a warm kernel exit once it is idle. Has no effect on a server. */
    public void retire() {
        try {
            SocketChannel channel = KernelSocket.connect(home);
            if (channel != null) {
                try (FrameChannel frames = new FrameChannel(channel)) {
                    frames.send(FrameChannel.Kind.REQUEST, plain(Request.Kind.RETIRE).encode());
                    while (frames.receive() != null) {
                        // Wait until the kernel has processed the request.
                    }
                }
            }
        } catch (IOException e) {
            // The kernel has exited.
        }
    }

    private Request plain(Request.Kind kind) {
        return new Request(kind, java.util.List.of(), home.path(), false, false);
    }

    /**
     * Executes a request in the running kernel.
     *
     * @return the exit status; empty if no kernel accepted the request
     * @throws io.runink.api.error.RuninkException if the kernel exited during the request
     */
    public OptionalInt execute(Request request, Console console) {
        boolean taken = false;
        String work = "";
        SocketChannel channel = KernelSocket.connect(home);
        if (channel == null) {
            return OptionalInt.empty();
        }
        try (FrameChannel frames = new FrameChannel(channel)) {
            frames.send(FrameChannel.Kind.REQUEST, request.encode());
            executing = frames;
            if (request.kind() == Request.Kind.SHELL || SecretInput.goesOn(request.arguments())) {
                Thread.ofPlatform()
                        .name("runink-input")
                        .daemon()
                        .start(() -> passOn(console.in(), frames));
            } else {
                passOn(console.in(), frames);
                if (console.in().markSupported()) {
                    // Rewind the buffered input, in case the request goes to another kernel.
                    console.in().reset();
                }
            }
            for (FrameChannel.Frame frame = frames.receive();
                    frame != null;
                    frame = frames.receive()) {
                taken = true;
                switch (frame.kind()) {
                    case OUTPUT -> {
                        console.out().write(frame.payload(), 0, frame.payload().length);
                        console.out().flush();
                    }
                    case ERROR -> {
                        if (!muted) {
                            console.err().write(frame.payload(), 0, frame.payload().length);
                            console.err().flush();
                        }
                    }
                    case EXIT -> {
                        return OptionalInt.of(ByteBuffer.wrap(frame.payload()).getInt());
                    }
                    case TAKEN -> work = new String(frame.payload(), StandardCharsets.UTF_8);
                    case REQUEST, INPUT, LEAVE ->
                            throw new IOException("unexpected frame of kind " + frame.kind());
                }
            }
        } catch (IOException e) {
            if (!taken) {
                return OptionalInt.empty();
            }
        }
        if (!taken) {
            return OptionalInt.empty();
        }
        throw lost(home, work);
    }

    /** Returns the error for a kernel that exited during a command. The work may be empty. */
    public static RuninkException lost(Home home, String work) {
        return KernelError.SERVER_LOST.exception(
                "the server exited before the command finished"
                        + (work.isEmpty() ? "" : ", and " + work + " may still complete"),
                "see '"
                        + home.logs().resolve("server.log")
                        + "', and check 'runi "
                        + (work.startsWith("workflow")
                                ? "workflows"
                                : work.startsWith("backfill") ? "backfill" : "runs")
                        + " list' before trying again");
    }

    /** Suppresses progress output, which would overwrite a prompt. */
    public void mute() {
        muted = true;
    }

    /** Detaches from the current command, so that it continues after this process exits. */
    public void leave() {
        FrameChannel frames = executing;
        try {
            if (frames != null) {
                frames.send(FrameChannel.Kind.LEAVE, new byte[0]);
            }
        } catch (IOException e) {
            // The command has finished.
        }
    }

    private static void passOn(InputStream in, FrameChannel frames) {
        byte[] buffer = new byte[INPUT_BYTES];
        try {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                if (count > 0) {
                    frames.send(FrameChannel.Kind.INPUT, buffer, 0, count);
                }
            }
            frames.send(FrameChannel.Kind.INPUT, new byte[0]);
        } catch (IOException e) {
            // The session is over.
        }
    }
}
