package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.connector.s3.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** CSV in partitions of an object store becomes Parquet there, in isolated slices. */
final class ObjectStoreIT {

    private static final String CONTRACT =
            """
            import io.runink.api.*;
            import java.time.LocalDate;
            @Contract(id = "sale", version = "1.0.0")
            record Sale(@Required long id, LocalDate day) {}
            """;

    private static final String SCENARIO =
            """
            @contract("contracts/Sale.java")
            Feature: sales
            Scenario: sales
              @source("s3://lake/sales/day=*/*.csv.gz", contract="Sale", name="in", since="modified", STORE)
              @sink("s3://lake/report/", mode="append", format="parquet", name="out", STORE)
              @dlq("json://out/rejected.json")
            """;

    @TempDir Path temporary;

    private final ObjectStore store = ObjectStore.shared();
    private final String endpoint = "127.0.0.1:" + store.port();
    private TestHerd herd;
    private Runi runi;

    @BeforeEach
    void prepare() throws IOException {
        herd =
                TestHerd.in(Files.createDirectory(temporary.resolve("workspace")))
                        .grant("hosts", endpoint)
                        .apply();
        runi = herd.runi();
        herd.secret("lake", ObjectStore.SECRET + "\n");
        runi.write("contracts/Sale.java", CONTRACT);
        runi.write(
                "sales.dsl",
                SCENARIO.replace(
                        "STORE",
                        "endpoint=\""
                                + endpoint
                                + "\", tls=\"off\", user=\""
                                + ObjectStore.USER
                                + "\", secrets=[\"lake\"]"));
    }

    private JsonNode sales() {
        return herd.complete("sales.dsl");
    }

    private Runi.Result look(String command, String... address) {
        return herd.run(
                Trade.concat(
                        address,
                        command,
                        "--option",
                        "endpoint=" + endpoint,
                        "--option",
                        "tls=off",
                        "--user",
                        ObjectStore.USER,
                        "--secret",
                        "lake",
                        "--json"));
    }

    @Test
    void eachRunReadsNewFilesAndAddsOne() throws IOException {
        store.put("sales/day=2026-01-01/a.csv.gz", CompressedFiles.gzip("id\n1\n2\nx\n"));
        store.put("sales/day=2026-01-02/a.csv.gz", CompressedFiles.gzip("id\n3\n"));

        JsonNode first = sales();
        assertThat(first.at("/rows/written").asLong()).isEqualTo(3);
        assertThat(first.at("/rows/quarantined").asLong()).isEqualTo(1);
        assertThat(sales().at("/rows/read").asLong()).isZero();
        store.put("sales/day=2026-01-01/late.csv.gz", CompressedFiles.gzip("id\n4\n"));
        assertThat(sales().at("/rows/read").asLong()).isEqualTo(1);

        assertThat(store.uploads("report/")).isEmpty();
        assertThat(store.keys("report/")).filteredOn(it -> it.endsWith(".parquet")).hasSize(3);
        String rows = look("head", "s3://lake/report/*.parquet").exits(0).out();
        assertThat(rows).contains("2026-01-01", "2026-01-02").contains("\"4\"");
        assertThat(look("discover", "s3://lake/sales/**").exits(0).json().at("/datasets"))
                .hasSize(3);
        assertThat(look("doctor", "--connect", "s3://lake/").exits(0).json().at("/connected"))
                .isNotNull();
    }
}
