package io.runink.lineage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.BarnCommand;
import io.runink.api.herd.Herd;
import io.runink.api.lineage.DatasetName;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugin;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.scheme.Schemes;
import io.runink.service.catalog.PipelineCatalog;
import io.runink.service.catalog.PipelineCatalog.CatalogName;
import io.runink.service.catalog.PipelineCatalog.Dataset;
import io.runink.service.lineage.TraceError;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.testing.Samples;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The catalog describes a third party's datasets as it does those of a bundled connector. */
final class RemoteDatasetsTest {

    @TempDir Path root;
    private ServiceBench bench;

    @BeforeEach
    void start() throws IOException {
        bench = new ServiceBench(root);
        new DagStore(bench.home).put(Samples.compiled("demo"));
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("demo")));
    }

    private void install(String scheme, String like, String direction) {
        ConnectorDescriptor connector =
                new ConnectorDescriptor(
                        scheme,
                        List.of(direction),
                        scheme,
                        List.of(),
                        List.of(),
                        List.of(),
                        ConnectorDescriptor.HOST,
                        7,
                        ConnectorDescriptor.Description.NONE,
                        "",
                        List.of(),
                        "",
                        List.of(),
                        false,
                        Schemes.RELEASED.of(like));
        bench.plugins.others.add(new Plugin(scheme, "1", "0", root, List.of(connector), List.of()));
    }

    private void run(String pipeline, Map<String, String> inputs, Map<String, String> outputs) {
        String workspace = bench.directory.toString();
        bench.runs.past.add(
                new RunRecord(
                        "20260101-" + pipeline,
                        "demo",
                        pipeline,
                        Samples.DIGEST,
                        List.of(),
                        Instant.EPOCH,
                        RunStatus.COMPLETED,
                        List.of(),
                        Samples.report("completed", workspace, List.of()),
                        new RunOrigin(
                                "",
                                "",
                                "",
                                workspace,
                                new TreeMap<>(inputs),
                                new TreeMap<>(outputs),
                                null,
                                new TreeMap<>(),
                                "")));
    }

    private Dataset find(String name) {
        return bench.services
                .need(PipelineCatalog.class)
                .dataset(bench.caller(), new CatalogName("", name));
    }

    @ParameterizedTest
    @CsvSource({
        "postgres, shop/mart.orders, mart.orders",
        "mysql, shop/orders, shop.orders",
        "iceberg, lake/raw.orders, raw.orders",
        "delta, lake/eu.orders,",
        "kafka, eu.people.v1,",
        "s3, lake/in/a.csv,"
    })
    void aDatasetHasItsAddressAndOnlyATableHasAShortName(
            String bundled, String path, @Nullable String table) {
        for (String scheme : List.of(bundled, "acme")) {
            install(scheme, bundled, "sink");
            run(scheme, Map.of(), Map.of("orders", scheme + "://h/" + path));
        }

        for (String scheme : List.of(bundled, "acme")) {
            assertThat(find(scheme + "://h/" + path))
                    .extracting(Dataset::address, Dataset::table)
                    .containsExactly(scheme + "://h:7/" + path, table);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "days/{day}.csv, days/2026-03-01.csv, true",
        "days/*.csv, days/old/a.csv, false",
        "days/**.csv, days/old/a.csv, true",
        "days/**/a.csv, days/a.csv, true",
        "days/[ab]?.csv, days/a1.csv, true",
        "a(1)/*.csv, a1/a.csv, false"
    })
    void aFileIsFoundByTheRulesOfPatterns(String pattern, String file, boolean matches) {
        for (String scheme : List.of("s3", "acme")) {
            install(scheme, "s3", "source");
            run(scheme, Map.of("raw", scheme + "://h/lake/" + pattern), Map.of());
        }

        for (String scheme : List.of("s3", "acme")) {
            String uri = scheme + "://h:7/lake/" + file;
            if (matches) {
                assertThat(find(uri)).isEqualTo(find(scheme + "://h/lake/" + pattern));
            } else {
                assertThatThrownBy(() -> find(uri)).hasMessageContaining(TraceError.UNKNOWN.code());
            }
        }
    }

    @Test
    void thePartitionInLineageBelongsToTheDatasetThatIsWritten() {
        install("acme", "s3", "source");
        run("write", Map.of(), Map.of("orders", "acme://h/days/{day}.csv"));
        run("read", Map.of("raw", "acme://h/days/**"), Map.of());
        DatasetName partition = DatasetName.of("acme://h:7/days/2026-03-01.csv").orElseThrow();

        assertThat(find(partition.uri()).address()).isEqualTo("acme://h:7/days/*.csv");
    }
}
