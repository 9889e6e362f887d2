package io.runink.acceptance;

import static org.apache.iceberg.types.Types.NestedField.optional;
import static org.apache.iceberg.types.Types.NestedField.required;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.connector.iceberg.CatalogServer;
import io.runink.connector.s3.ObjectStore;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests catalog tables from slices that have only the herd's grants. */
final class IcebergIT {

    private static final String CONTRACT =
            """
            import io.runink.api.*;
            import java.time.LocalDate;
            @Contract(id = "sale", version = "1.0.0")
            record Sale(@Required long id, LocalDate day) {}
            """;

    private static final Schema SALE =
            new Schema(
                    required(1, "id", Types.LongType.get()),
                    optional(2, "day", Types.DateType.get()));

    @TempDir Path temporary;

    private final CatalogServer catalogue = CatalogServer.shared();
    private final String store = "127.0.0.1:" + ObjectStore.shared().port();
    private final String address =
            catalogue.address(
                    "sales."
                            + catalogue.create(
                                    SALE,
                                    PartitionSpec.builderFor(SALE).month("day").build(),
                                    Map.of()));
    private TestHerd herd;
    private Runi runi;

    @BeforeEach
    void prepare() throws IOException {
        herd =
                TestHerd.in(Files.createDirectory(temporary.resolve("workspace")))
                        .grant("hosts", URI.create(address).getAuthority(), store)
                        .apply();
        runi = herd.runi();
        runi.write("contracts/Sale.java", CONTRACT);
        String options = "tls=\"off\", store=\"%s\", hosts=[\"%s\"]".formatted(store, store);
        scenario(
                "write",
                "@source(\"csv://in.csv\", contract=\"Sale\", name=\"in\")",
                "@sink(\"%s\", mode=\"upsert\", key=\"id\", name=\"out\", %s)"
                        .formatted(address, options));
        scenario(
                "read",
                "@source(\"%s\", contract=\"Sale\", name=\"in\", %s)".formatted(address, options),
                "@sink(\"csv://out.csv\", name=\"out\")");
    }

    private void scenario(String name, String source, String sink) throws IOException {
        runi.write(
                name + ".dsl",
                """
                @contract("contracts/Sale.java")
                Feature: sales
                Scenario: %s
                  %s
                  %s
                  @dlq("json://rejected.json")
                """
                        .formatted(name, source, sink));
    }

    private JsonNode run(String scenario) {
        return herd.complete(scenario + ".dsl");
    }

    private Runi.Result look(String command, String where) {
        return herd.run(
                command, where, "--option", "tls=off", "--option", "store=" + store, "--json");
    }

    private void sales(String version, String columns, String rows) throws IOException {
        runi.write(
                "contracts/Sale.java",
                """
                import io.runink.api.*;
                @Contract(id = "sale", version = "%s")
                record Sale(%s) {}
                """
                        .formatted(version, columns));
        runi.write("in.csv", rows);
    }

    @Test
    void aMergeCreatesAndEvolvesItsTableAndHoldsLargeDeletions() throws IOException {
        String table = catalogue.address("replica.sales");
        String options = "tls=\"off\", store=\"%s\", hosts=[\"%s\"]".formatted(store, store);
        scenario(
                "write",
                "@source(\"csv://in.csv\", contract=\"Sale\", name=\"in\")",
                "@sink(\"%s\", mode=\"merge\", schema=\"evolve\", key=\"id\", name=\"out\", %s)"
                        .formatted(table, options));
        scenario(
                "read",
                "@source(\"%s\", contract=\"Sale\", name=\"in\", %s)".formatted(table, options),
                "@sink(\"csv://out.csv\", name=\"out\")");
        sales("1.0.0", "@Required int id, Integer n", "id,n\n1,1\n2,2\n3,3\n4,4\n5,5\n");
        run("write");
        sales("1.1.0", "@Required long id, Integer n, String note", "id,n,note\n1,x,\n2,7,a\n");

        JsonNode held = herd.run("run", "--scenario", "write.dsl", "--json").json();

        assertThat(held.path("status").asText()).as("%s", held).isEqualTo("held");
        String id = held.path("run").asText();
        runi.run("runs", "publish", id).exits(0);
        assertThat(runi.run("runs", "show", id).exits(0).out()).containsPattern("out +0 +1 +0 +3");
        run("read");
        assertThat(Files.readAllLines(runi.folder().resolve("out.csv")))
                .containsExactlyInAnyOrder("id,n,note", "1,1,", "2,7,a");
    }

    @Test
    void eachRunIsASnapshotThatOthersRead() throws IOException {
        runi.write("in.csv", "id,day\n1,2026-01-31\n2,2026-02-01\n");
        run("write");
        runi.write("in.csv", "id,day\n2,2026-03-01\n3,\n");
        run("write");

        assertThat(run("read").at("/rows/written").asLong()).isEqualTo(3);
        assertThat(Files.readAllLines(runi.folder().resolve("out.csv")))
                .containsExactlyInAnyOrder("id,day", "1,2026-01-31", "2,2026-03-01", "3,");
        assertThat(look("discover", catalogue.address("")).exits(0).out())
                .contains(address.substring(address.lastIndexOf('/') + 1));
    }
}
