package io.runink.control.node;

import io.runink.api.node.NodeLink;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A link whose other node, n2, by default never responds. */
final class FakeLink implements NodeLink {

    boolean leads = true;

    CompletableFuture<byte[]> response = CompletableFuture.failedFuture(new IOException("cut off"));

    @Override
    public boolean leads() {
        return leads;
    }

    @Override
    public Optional<String> leader() {
        return Optional.of("n2");
    }

    @Override
    public List<String> others() {
        return List.of("n2");
    }

    @Override
    public CompletableFuture<byte[]> ask(String node, String topic, byte[] question) {
        return response;
    }
}
