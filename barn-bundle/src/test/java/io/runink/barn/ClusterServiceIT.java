package io.runink.barn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.command.KernelInfo;
import io.runink.api.command.ServiceLookup;
import io.runink.barn.cluster.Membership;
import io.runink.barn.cluster.Membership.Stage;
import io.runink.barn.state.State;
import io.runink.barn.state.testing.Samples;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.service.component.ComponentContext;

@Timeout(value = 2, unit = TimeUnit.MINUTES)
final class ClusterServiceIT {

    @TempDir Path home;

    /** The nodes, as separate kernels would hold them; the last one is open. */
    private final List<BarnNode> nodes = new ArrayList<>();

    private ClusterService service(boolean server) {
        KernelInfo kernel = new KernelInfo(home, home, server, Instant.EPOCH, "test");
        ComponentContext context =
                (ComponentContext)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {ComponentContext.class},
                                (proxy, method, arguments) -> {
                                    if (method.getName().equals("disableComponent")) {
                                        nodes.getLast().released();
                                    }
                                    return null;
                                });
        ServiceLookup nothing =
                new ServiceLookup() {
                    @Override
                    public <T> Optional<T> await(Class<T> type, Duration timeout) {
                        return Optional.empty();
                    }
                };
        BarnNode node = new BarnNode(kernel, Samples.POLICIES, nothing, context);
        nodes.add(node);
        return new ClusterService(node, kernel);
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (BarnNode node : nodes) {
            node.stop();
        }
    }

    @Test
    void aHomeBecomesTheFirstNodeOnceAndKeepsWhatItHad() throws Exception {
        ClusterService alone = service(false);
        assertThat(alone.status().state()).isEqualTo("ready");
        nodes.getLast().barn().submit(Samples.herd("farm"));
        assertThatThrownBy(() -> alone.join(home.resolve("invitation"), "n2", "127.0.0.1:7412"))
                .hasMessageStartingWith("RNK-BARN-033");
        nodes.getLast().stop();

        String address = TestCluster.free().text();
        service(false).found("n1", address);

        ClusterService first = service(false);
        while (first.status().state().equals("waiting")) {
            Thread.sleep(20);
        }
        assertThat(nodes.getLast().barn().image().herds()).containsKey("farm");
        assertThatThrownBy(() -> first.found("n1", address)).hasMessageStartingWith("RNK-BARN-033");
    }

    @Test
    void filesAreLeftAloneWhileAServerHasThem() throws Exception {
        Path backup = home.resolve("barn.backup");
        ClusterService server = service(true);
        assertThat(server.status().state()).isEqualTo("ready");
        server.backup(backup);

        assertThatThrownBy(() -> server.restore(backup)).hasMessageStartingWith("RNK-BARN-034");
        assertThatThrownBy(() -> server.backup(backup)).hasMessageStartingWith("RNK-BARN-035");
        assertThatThrownBy(() -> server.restore(home.resolve("none")))
                .hasMessageStartingWith("RNK-BARN-035");
    }

    @Test
    void aStandaloneHomeHasNoErasureStore() {
        ClusterService alone = service(false);
        KernelInfo kernel = new KernelInfo(home, home, false, Instant.EPOCH, "test");
        ServiceLookup none =
                new ServiceLookup() {
                    @Override
                    public <T> Optional<T> await(Class<T> type, Duration timeout) {
                        return Optional.empty();
                    }
                };
        BarnNode node = nodes.getLast();
        var storage =
                new StorageService(
                        kernel, none, node, alone, new ReplicaService(kernel, node, none));

        assertThat(storage.copies()).isEmpty();
        assertThatThrownBy(() -> storage.lost(false)).hasMessageStartingWith("RNK-BARN-064");
    }

    @Test
    void withoutACertificateTheHomeStaysAlone() {
        ClusterService alone = service(false);

        assertThatThrownBy(() -> alone.found("n1", "999.1.1.1:7411"))
                .hasMessageStartingWith("RNK-BARN-031");
        assertThat(home.resolve("barn").resolve("node.json")).doesNotExist();
    }

    /** The node's log lists the members, and the node is not among them. */
    @Test
    void aNodeThatWasRemovedIsToldSo() throws Exception {
        service(false);
        Path folder = TestCluster.of(home, State.EMPTY, 1).folder(1);
        try (RaftBarn barn = RaftBarn.open(folder, Samples.POLICIES)) {
            barn.submit(Samples.herd("farm"));
        }
        Membership member = Membership.read(folder).orElseThrow();
        Membership.of(Stage.MEMBER, member.cluster(), "n2", member.address(), List.of(), null)
                .write(folder);

        assertThatThrownBy(() -> RaftBarn.open(folder, Samples.POLICIES))
                .hasMessageStartingWith("RNK-BARN-032");
    }
}
