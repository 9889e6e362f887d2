package io.runink.operations.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.Facts;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.NodeLink;
import io.runink.service.gateway.RequestKeys.Earlier;
import io.runink.service.gateway.RequestKeys.Keyed;
import io.runink.servicekit.Services;
import io.runink.servicekit.testing.FakeReplica;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClusterRequestKeysTest {

    private static final Keyed REQUEST = new Keyed(Principal.OWNER, "key-1", "start alice");

    private final Map<String, ClusterRequestKeys> nodes = new HashMap<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private ServiceBench bench;

    private final class Link implements NodeLink {
        @Override
        public boolean leads() {
            return true;
        }

        @Override
        public Optional<String> leader() {
            return Optional.empty();
        }

        @Override
        public List<String> others() {
            return List.copyOf(nodes.keySet());
        }

        @Override
        public CompletableFuture<byte[]> ask(String node, String topic, byte[] question) {
            ClusterRequestKeys keys = nodes.get(node);
            return keys == null
                    ? CompletableFuture.failedFuture(new IOException("down"))
                    : CompletableFuture.completedFuture(keys.answer(question));
        }
    }

    @BeforeEach
    void open(@TempDir Path root) throws IOException {
        bench = new ServiceBench(root);
        bench.replica = new FakeReplica();
        bench.services.add(NodeLink.class, this, Link::new);
    }

    private ClusterRequestKeys on(String node) {
        bench.barn.node = node;
        return nodes.computeIfAbsent(node, _ -> newKeys(bench.services.provider()));
    }

    @Test
    void anotherNodeGetsTheFirstResponseAndNeverRepeatsTheChange() {
        assertThat(on("n1").reserve(REQUEST)).isEmpty();
        assertThatThrownBy(() -> on("n2").reserve(REQUEST)).hasMessageContaining("RNK-CLI-072");

        on("n1").succeeded(REQUEST, "run of alice");
        assertThat(on("n2").reserve(REQUEST)).contains(new Earlier("start alice", "run of alice"));
        assertThat(bench.barn.commands.toString()).doesNotContain("alice", "key-1");

        nodes.remove("n1");
        assertThatThrownBy(() -> on("n2").reserve(REQUEST)).hasMessageContaining("RNK-CLI-072");
        now = now.plus(Duration.ofDays(1));
        assertThat(on("n2").reserve(REQUEST)).isEmpty();
    }

    @Test
    void aFailedRequestCanBeRetriedWithoutItsNode() {
        assertThat(on("n1").reserve(REQUEST)).isEmpty();
        on("n1").failed(REQUEST);
        nodes.remove("n1");

        assertThat(on("n2").reserve(REQUEST)).isEmpty();
    }

    @Test
    void keysAreLimitedAndExpire() {
        for (int i = 0; i < ClusterRequestKeys.KEYS_PER_CALLER + 5; i++) {
            now = now.plusSeconds(1);
            assertThat(on("n1").reserve(new Keyed(Principal.OWNER, "k" + i, ""))).isEmpty();
        }
        assertThat(Facts.under("request-keys/", bench.barn.image()))
                .hasSize(ClusterRequestKeys.KEYS_PER_CALLER);
        assertThat(on("n2").reserve(new Keyed(Principal.OWNER, "k0", ""))).isEmpty();

        now = now.plus(Duration.ofDays(1));
        assertThat(on("n1").reserve(REQUEST)).isEmpty();
        assertThat(Facts.under("request-keys/", bench.barn.image())).hasSize(1);
    }

    private ClusterRequestKeys newKeys(Services services) {
        return new ClusterRequestKeys(
                services.lazy(HomeReplica.class),
                services.lazy(Barn.class),
                services.lazy(NodeLink.class),
                () -> now);
    }
}
