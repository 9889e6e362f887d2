package io.runink.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Action;
import io.runink.api.access.Authorizer;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.api.barn.BarnCluster;
import io.runink.api.barn.BarnCommand;
import io.runink.api.herd.Herd;
import io.runink.service.Caller;
import io.runink.service.gateway.Gateway;
import io.runink.service.gateway.Gateway.UploadPermission;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DefaultGatewayTest {

    private ServiceBench bench;

    @BeforeEach
    void create(@TempDir Path root) throws IOException {
        bench = new ServiceBench(root);
    }

    /** Returns a gateway whose cluster supports only {@code status()}. */
    private Gateway gateway(String state, @Nullable String leader) {
        BarnCluster.Status status =
                new BarnCluster.Status("a", state, null, leader, 1, 1, 1, List.of());
        Object cluster =
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {BarnCluster.class},
                        (_, _, _) -> status);
        return new DefaultGateway(bench.services.provider(), bench.barn, (BarnCluster) cluster);
    }

    @Test
    void isReadyOnlyWithAnOpenBarnAndALeader() {
        assertThat(gateway("ready", "b").ready()).isTrue();
        assertThat(gateway("ready", null).ready()).isFalse();
        assertThat(gateway("waiting", "b").ready()).isFalse();
    }

    @Test
    void onlyTheDenialOfAnUploadIsRecorded() {
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("farm")));
        Authorizer farmOnly = (request, _) -> new Verdict(request.herd().equals("farm"), "", "");
        bench.services.add(Authorizer.class, this, () -> farmOnly);
        Gateway gateway = gateway("ready", "a");
        Caller eve = bench.caller().as(Principal.user("eve"));
        UploadPermission other = new UploadPermission(Action.RUN_START, "dairy");

        gateway.authorizeUpload(eve, new UploadPermission(Action.RUN_START, ""));
        assertThat(gateway.mayUpload(eve, other)).isFalse();
        assertThatThrownBy(() -> gateway.authorizeUpload(eve, other))
                .hasMessageContaining("RNK-CLI-017");

        assertThat(bench.barn.commands)
                .filteredOn(BarnCommand.RecordDecision.class::isInstance)
                .hasSize(1);
    }
}
