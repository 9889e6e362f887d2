package io.runink.agent.wire;

import io.runink.api.node.NodeResponder;
import io.runink.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/** Serves other nodes the streams that originate on this node. */
@Component(service = {NodeResponder.class, WireResponder.class})
public final class WireResponder implements NodeResponder {

    static final String TOPIC = "wire";

    /** Well below the 3 s request timeout of Ratis. */
    private static final Duration POLL = Duration.ofMillis(500);

    private record Offered(SendBuffer buffer, Predicate<String> readers) {}

    private final Map<FetchRequest, Offered> streams = new ConcurrentHashMap<>();

    /** Called by Declarative Services. */
    @Activate
    public WireResponder() {}

    @Override
    public boolean servesRestrictedWorkers() {
        return true;
    }

    @Override
    public String topic() {
        return TOPIC;
    }

    @Override
    public byte[] answer(byte[] question) throws IOException {
        throw new IOException("the sender is not authenticated");
    }

    @Override
    public byte[] answer(String sender, byte[] question) throws IOException {
        FetchRequest asked = Json.read(question, FetchRequest.class);
        Offered stream = streams.get(asked.first());
        if (stream == null || !stream.readers().test(sender)) {
            throw new IOException("that node is not executing this attempt");
        }
        return stream.buffer().fetch(asked.offset(), POLL);
    }

    /** Registers a new stream, which only the given nodes may read. */
    SendBuffer offer(FetchRequest stream, Predicate<String> readers) {
        SendBuffer buffer = new SendBuffer();
        streams.put(stream, new Offered(buffer, readers));
        return buffer;
    }

    /** Unregisters and abandons a stream. */
    void withdraw(FetchRequest stream) {
        Optional.ofNullable(streams.remove(stream)).ifPresent(it -> it.buffer().abandon());
    }
}
