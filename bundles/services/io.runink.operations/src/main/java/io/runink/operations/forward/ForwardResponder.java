package io.runink.operations.forward;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Facts;
import io.runink.api.node.NodeResponder;
import io.runink.api.secret.Sealer;
import io.runink.json.Json;
import io.runink.service.cluster.ClusterAdmin;
import io.runink.servicekit.Services;
import io.runink.servicekit.forward.ForwardingService;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Executes the calls that trusted workers forward. Restricted workers cannot reach it. */
@Component(service = NodeResponder.class)
public final class ForwardResponder implements NodeResponder {

    /** Well below the request timeout between nodes. */
    private static final Duration POLL = Duration.ofMillis(500);

    /** A result is dropped if its worker is silent for this long. A running call continues. */
    private static final long SILENCE_MINUTES = 5;

    private record Key(String worker, String id) {}

    private record Open(Execution execution, AtomicBoolean heard) {}

    private final Services services;
    private final Supplier<Sealer> sealer;
    private final Supplier<Barn> platformBarn;
    private final Supplier<ClusterAdmin> admin;
    private final Function<String, ForwardingService> receivers;
    private final Map<Key, Open> calls = new ConcurrentHashMap<>();

    @Activate
    public ForwardResponder(@Reference Services services) {
        this.services = services;
        this.sealer = services.lazy(Sealer.class);
        this.platformBarn = services.lazy(Barn.class);
        this.admin = services.lazy(ClusterAdmin.class);
        this.receivers =
                services.lazy(ForwardingService.class, (it, name) -> it.handler(name).isPresent());
    }

    @Override
    public String topic() {
        return Message.TOPIC;
    }

    @Override
    public byte[] answer(byte[] question) throws IOException {
        throw new IOException("the sender is not authenticated");
    }

    @Override
    public byte[] answer(String sender, byte[] question) throws IOException {
        Message message = Json.read(question, Message.class);
        Key key = new Key(sender, message.id());
        return switch (message.step()) {
            case OPEN -> open(sender).getBytes(StandardCharsets.UTF_8);
            case START -> {
                execution(key).start(Objects.requireNonNull(message.call()));
                yield new byte[0];
            }
            case POLL -> Json.bytes(status(key));
            case OUTCOME -> execution(key).outcome(message.offset());
            case FILE -> execution(key).file(message.offset());
            case CLOSE -> {
                close(key);
                yield new byte[0];
            }
        };
    }

    private String open(String worker) throws IOException {
        // Without a server, this process may exit in the middle of the call.
        if (!services.kernel().server()) {
            throw new IOException("its server is not running");
        }
        // The read is linearizable, in case this node has not yet applied the restriction.
        BarnImage image = platformBarn.get().image();
        if (Facts.restricts(worker, image)) {
            throw new IOException("worker '" + worker + "' is restricted");
        }
        // As with a local command, a voting node creates the cluster's first key when it needs one.
        boolean first =
                image.governance().vaults().isEmpty()
                        && Facts.under(Sealer.SIGNING_KEYS, image).isEmpty();
        if (!first && !sealer.get().ready()) {
            throw new IOException("it has no master key");
        }
        Key key = new Key(worker, UUID.randomUUID().toString());
        calls.put(
                key, new Open(new Execution(services, admin, receivers), new AtomicBoolean(true)));
        expire(key);
        return key.id();
    }

    private Execution execution(Key key) throws IOException {
        Open open = calls.get(key);
        if (open == null) {
            throw new IOException("it has restarted, or has dropped the call");
        }
        open.heard().set(true);
        return open.execution();
    }

    private Message.Status status(Key key) throws IOException {
        try {
            return calls.containsKey(key)
                    ? execution(key).await(POLL)
                    : new Message.Status(Message.State.UNKNOWN, "");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    private void expire(Key key) {
        Open open = calls.get(key);
        if (open != null && (open.heard().getAndSet(false) || open.execution().isRunning())) {
            CompletableFuture.delayedExecutor(SILENCE_MINUTES, TimeUnit.MINUTES)
                    .execute(() -> expire(key));
        } else {
            close(key);
        }
    }

    private void close(Key key) {
        Optional.ofNullable(calls.remove(key)).ifPresent(it -> it.execution().close());
    }
}
