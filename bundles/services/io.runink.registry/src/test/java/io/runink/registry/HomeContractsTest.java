package io.runink.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.service.herd.HerdService;
import io.runink.service.workspace.HomeContracts;
import io.runink.servicekit.testing.RegistryFixture;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HomeContractsTest {

    @TempDir Path root;

    @Test
    void aHerdsRecordedVersionsAreReadFromFiles() throws IOException {
        RegistryFixture bench = new RegistryFixture(root);
        HomeContracts stored = bench.services.need(HomeContracts.class);
        HerdService.HerdName herd = new HerdService.HerdName(RegistryFixture.HERD);
        assertThat(stored.read(bench.caller(), herd).versions()).isEmpty();
        Contract person = RegistryFixture.person("1.0.0");

        bench.register(RegistryFixture.dag(person, false));

        assertThat(stored.read(bench.caller(), herd).versions()).contains(person);
        assertThat(stored.read(bench.caller(), new HerdService.HerdName("other")).versions())
                .isEmpty();
    }
}
