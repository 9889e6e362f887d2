package io.runink.servicekit.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Principal;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.RemoteUri;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugin;
import io.runink.service.CallListener;
import io.runink.service.Caller;
import io.runink.service.Workspace;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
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
        for (Path path :
                List.of(file, trades, trades.resolve("*.csv"), workspace.resolve("out/t*/*.csv"))) {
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

    @ParameterizedTest
    @CsvSource({
        "python://sources/orders.py:rows, orders",
        "python://shop.py:customers, shop_customers",
        "singer://tap-shop/public-orders, public-orders"
    })
    void aProgramIsNamedAfterItsRows(String uri, String name, @TempDir Path root)
            throws IOException {
        ServiceBench bench = withPrograms(root);

        assertThat(ResolvedDataset.inspected(uri, Map.of(), bench.context()).name())
                .isEqualTo(name);
    }

    @Test
    void theFileOfAProgramIsFoundFromASubdirectory(@TempDir Path root) throws IOException {
        ServiceBench bench = withPrograms(root);
        Path workspace = bench.caller().workspace().root();
        Path sources = Files.createDirectories(workspace.resolve("sources"));
        Files.createFile(sources.resolve("a.py"));
        Workspace inside = new Workspace(workspace, sources, true);
        Caller caller = new Caller(Principal.OWNER, inside, "", CallListener.NONE);
        ServiceContext context = new ServiceContext(bench.services.provider(), caller);

        for (String uri : List.of("python://a.py:rows", "python://sources/a.py:rows")) {
            assertThat(ResolvedDataset.inspected(uri, Map.of(), context))
                    .hasToString("python://sources/a.py:rows");
        }
    }

    @ParameterizedTest
    @CsvSource({"python://a.py:rows", "singer://tap/items", "SINGER://tap/items"})
    void onlyALocalCallerCanInspectAProgram(String uri, @TempDir Path root) throws IOException {
        ServiceBench bench = withPrograms(root);
        Caller remote = new Caller(Principal.OWNER, Workspace.remote(root), "", CallListener.NONE);

        for (Caller caller : List.of(remote, remote.at(root))) {
            ServiceContext context = new ServiceContext(bench.services.provider(), caller);
            assertThatThrownBy(() -> ResolvedDataset.inspected(uri, Map.of(), context))
                    .hasMessageContaining("a remote caller cannot specify a program");
        }
        assertThatThrownBy(() -> ResolvedDataset.of(uri, Map.of(), bench.context()))
                .hasMessageContaining("is a program");
    }

    private static ServiceBench withPrograms(Path root) throws IOException {
        List<ConnectorDescriptor> connectors =
                Stream.of("python", "singer")
                        .map(it ->
                                new ConnectorDescriptor(
                                        it,
                                        List.of("source"),
                                        "acme",
                                        List.of(),
                                        List.of(),
                                        List.of(),
                                        "program",
                                        0,
                                        new ConnectorDescriptor.Description("", "", "")))
                        .toList();
        ServiceBench bench = new ServiceBench(root);
        bench.plugins.others.add(
                new Plugin("acme", "1.0.0", "ab".repeat(32), Path.of("/a"), connectors, List.of()));
        return bench;
    }
}
