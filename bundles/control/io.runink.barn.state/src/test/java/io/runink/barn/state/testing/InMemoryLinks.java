package io.runink.barn.state.testing;

import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeResponder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Connects the voting nodes n1 to n3, of which n1 leads, and the worker n4. */
public final class InMemoryLinks {

    private static final List<String> NODES = List.of("n1", "n2", "n3", "n4");

    private final Map<String, List<NodeResponder>> running = new ConcurrentHashMap<>();

    /** Makes a node reachable. */
    public void start(String node, List<NodeResponder> responders) {
        running.put(node, responders);
    }

    /** Makes nodes unreachable. */
    public void stop(String... nodes) {
        List.of(nodes).forEach(running::remove);
    }

    /** Returns a node's link to the others. */
    public NodeLink of(String self) {
        return new NodeLink() {
            @Override
            public boolean leads() {
                return self.equals("n1");
            }

            @Override
            public Optional<String> leader() {
                return Optional.of("n1");
            }

            @Override
            public List<String> others() {
                return NODES.stream().filter(it -> !it.equals(self)).toList();
            }

            @Override
            public List<String> voters() {
                return NODES.subList(0, 3);
            }

            @Override
            public CompletableFuture<byte[]> ask(String node, String topic, byte[] question) {
                try {
                    return CompletableFuture.completedFuture(
                            running.getOrDefault(node, List.of()).stream()
                                    .filter(it -> it.topic().equals(topic))
                                    .findFirst()
                                    .orElseThrow(() -> new IOException("connection refused"))
                                    .answer(self, question.clone()));
                } catch (IOException | RuntimeException e) {
                    return CompletableFuture.failedFuture(new IOException(e.getMessage()));
                }
            }
        };
    }
}
