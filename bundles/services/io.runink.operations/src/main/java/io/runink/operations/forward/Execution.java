package io.runink.operations.forward;

import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.node.NodeLink;
import io.runink.json.Json;
import io.runink.service.CallListener;
import io.runink.service.Caller;
import io.runink.service.ProgressListener;
import io.runink.service.Workspace;
import io.runink.service.cluster.ClusterAdmin;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.InternalRuns;
import io.runink.servicekit.file.TemporaryFolder;
import io.runink.servicekit.forward.ForwardedCall;
import io.runink.servicekit.forward.ForwardingService;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One forwarded call on the voting node. */
final class Execution implements CallListener {
    private static final Logger LOG = LoggerFactory.getLogger(Execution.class);

    private final Services services;
    private final Supplier<ClusterAdmin> admin;
    private final Function<String, ForwardingService> receivers;
    private final List<Problem> warnings = new CopyOnWriteArrayList<>();
    private final CountDownLatch done = new CountDownLatch(1);
    private @Nullable Thread thread;
    private volatile byte[] outcome = new byte[0];
    private volatile @Nullable FileChannel file;
    private volatile boolean closed;
    private volatile String work = "";

    Execution(
            Services services,
            Supplier<ClusterAdmin> admin,
            Function<String, ForwardingService> receivers) {
        this.receivers = receivers;
        this.services = services;
        this.admin = admin;
    }

    synchronized void start(Message.Call call) {
        if (thread == null && !closed) {
            thread =
                    Thread.ofPlatform()
                            .daemon()
                            .name("forwarded-" + call.name())
                            .start(() -> run(call));
        }
    }

    private void run(Message.Call call) {
        try {
            outcome = Json.bytes(Message.Outcome.of(Json.text(execute(call)), List.of(), warnings));
        } catch (RuninkException e) {
            outcome = Json.bytes(Message.Outcome.of("", e.problems(), warnings));
        } catch (IOException | RuntimeException e) {
            LOG.error("a forwarded call failed", e);
        } finally {
            done.countDown();
            if (closed) {
                close();
            }
        }
    }

    private Object execute(Message.Call call) throws IOException {
        Caller caller =
                new Caller(
                        call.who(),
                        Workspace.remote(services.kernel().workspace()),
                        call.access(),
                        this,
                        call.herd());
        return call.name().equals(Message.BACKUP)
                ? backup(caller, Message.parse(call.request(), Message.BackupOptions.class))
                : execute(
                        receivers.apply(call.name()).handler(call.name()).orElseThrow(),
                        caller,
                        call.request());
    }

    private <Q, R> R execute(ForwardedCall.Handler<Q, R> handler, Caller caller, String request) {
        return handler.method().apply(caller, Message.parse(request, handler.call().request()));
    }

    /** The file is deleted as soon as it is open, so that it does not outlast the transfer. */
    private Object backup(Caller caller, Message.BackupOptions options) throws IOException {
        try (TemporaryFolder scratch = InternalRuns.scratch(services.kernel())) {
            Path path = scratch.path().resolve("backup");
            Caller local =
                    new Caller(
                            caller.who(),
                            new Workspace(scratch.path(), scratch.path(), true),
                            "",
                            caller.listener());
            var backup =
                    admin.get()
                            .backup(
                                    local,
                                    new ClusterAdmin.BackupFile(
                                            path, options.partial(), options.encrypt()));
            file = FileChannel.open(path);
            return backup.contents();
        }
    }

    /** Returns the state, after waiting briefly for the call to finish. */
    Message.Status await(Duration timeout) throws InterruptedException {
        if (!done.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            return new Message.Status(Message.State.RUNNING, work);
        }
        return new Message.Status(
                outcome.length == 0 ? Message.State.UNKNOWN : Message.State.DONE, work);
    }

    @Override
    public void warn(List<Problem> problems) {
        warnings.addAll(problems);
    }

    @Override
    public ProgressListener progress() {
        return new ProgressListener() {
            @Override
            public void starting(String name) {
                work = name;
            }
        };
    }

    synchronized boolean isRunning() {
        return thread != null && done.getCount() > 0;
    }

    byte[] outcome(long offset) {
        return Arrays.copyOfRange(
                outcome,
                Math.toIntExact(offset),
                (int) Math.min(outcome.length, offset + NodeLink.BYTES_MAX));
    }

    byte[] file(long offset) throws IOException {
        ByteBuffer part = ByteBuffer.allocate(NodeLink.BYTES_MAX);
        return Arrays.copyOf(
                part.array(), Math.max(0, Objects.requireNonNull(file).read(part, offset)));
    }

    synchronized void close() {
        closed = true;
        if (thread != null && isRunning()) {
            thread.interrupt();
        }
        try (FileChannel _ = file) {
            outcome = new byte[0];
        } catch (IOException e) {
            LOG.debug("a deleted backup could not be closed", e);
        }
    }
}
