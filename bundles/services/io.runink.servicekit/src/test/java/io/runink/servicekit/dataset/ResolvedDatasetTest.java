package io.runink.servicekit.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.RemoteUri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ResolvedDatasetTest {

    private static ResolvedDataset.InSystem address(String uri) {
        return new ResolvedDataset.InSystem(RemoteUri.parse(uri, 5432).orElseThrow(), uri);
    }

    @ParameterizedTest
    @CsvSource({
        "store://db/shop/public.orders, orders",
        "store://db/shop/orders, orders",
        "store://db/shop/, shop",
        "store://db, db",
        "store://db/shop/public.\"Price.List\", Price.List",
    })
    void theNameIsTheLastSegment(String uri, String name) {
        assertThat(address(uri).name()).isEqualTo(name);
    }

    @Test
    void aPatternIsNamedAfterItsDirectory() {
        DatasetUri uri = new DatasetUri("csv", Path.of("/data/daily/day=*/*.csv"));

        assertThat(new ResolvedDataset.InFile(uri).name()).isEqualTo("daily");
    }

    @Test
    void aScenarioCanReferToAFileByItsFolder(@TempDir Path workspace) throws IOException {
        Path trades = Files.createDirectories(workspace.resolve("out/trades"));
        Path file = Files.writeString(trades.resolve("20260101-000000-00000.csv"), "id");
        String scenario = "@sink(\"csv://out/trades/\", mode=\"append\")";
        for (Path path : List.of(file, trades, trades.resolve("*.csv"))) {
            ResolvedDataset.InFile address =
                    new ResolvedDataset.InFile(new DatasetUri("csv", path));
            assertThat(address.mayBeReferencedBy(scenario)).isTrue();
            assertThat(address.mayBeReferencedBy("- all (sink: csv://out/trades)")).isTrue();
            assertThat(address.mayBeReferencedBy("@sink(\"csv://out/other.csv\")")).isFalse();
            assertThat(address.overlaps(new DatasetUri("csv", trades))).isTrue();
            assertThat(address.overlaps(new DatasetUri("csv", workspace))).isFalse();
        }
    }

    @Test
    void differentUrisCanOverlap() {
        ResolvedDataset.InSystem orders = address("store://db/shop/orders");
        assertThat(orders.overlaps(address("store://db:5432/shop/public.orders"))).isTrue();
        assertThat(orders.overlaps(address("store://db/shop"))).isTrue();
        assertThat(orders.overlaps(address("store://db/shop/customers"))).isFalse();
        assertThat(orders.overlaps(address("store://other/shop/orders"))).isFalse();
    }
}
