package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.runink.connector.kafka.KafkaServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Governed orders from topic to topic, through Kafka's unmodified clients in isolated slices. */
final class KafkaIT {

    private static final String CONTRACT =
            """
            import io.runink.api.*;
            import java.math.BigDecimal;

            @Contract(id = "order", version = "1.0.0")
            record Order(
                    @Required Long id,
                    @Decimal(precision = 18, scale = 2) @GreaterThan("0") BigDecimal total) {}
            """;

    private static final String SCENARIO =
            """
            @contract("contracts/Order.java")
            Feature: Orders

            Scenario: Orders
              @source("SERVER/orders", contract="Order", tls="off")
              @sink("SERVER/checked", key="id", compression="zstd", tls="off")
              @dlq("json://out/refused.json")
            """;

    private final KafkaServer server = KafkaServer.shared();

    @TempDir Path temporary;

    private TestHerd herd;
    private Runi runi;

    @BeforeEach
    void prepare() throws IOException {
        herd =
                TestHerd.in(Files.createDirectory(temporary.resolve("workspace")))
                        .grant("hosts", "127.0.0.1:" + server.port())
                        .apply();
        runi = herd.runi();
    }

    @Test
    void eachRunTakesWhatCameSinceTheLast() throws Exception {
        server.create("orders", 2);
        server.create("checked", 2);
        runi.write("contracts/Order.java", CONTRACT);
        runi.write(
                "features/orders.dsl",
                SCENARIO.replace("SERVER", server.address("").replaceFirst("/$", "")));
        server.send("orders", "{\"id\":1,\"total\":9.50}", "{\"id\":2,\"total\":0}", "{\"id\":");
        JsonNode first = run();
        assertThat(first.at("/rows/written").asLong()).isEqualTo(1);
        assertThat(first.at("/rows/quarantined").asLong()).isEqualTo(2);
        server.send("orders", "{\"id\":3,\"total\":1}");
        assertThat(run().at("/rows/written").asLong()).isEqualTo(1);
        assertThat(run().at("/rows/written").asLong()).isZero();
        assertThat(server.values("checked"))
                .containsExactlyInAnyOrder(
                        "{\"id\":1,\"total\":9.50}", "{\"id\":3,\"total\":1.00}");
        assertThat(server.admin().listTopics().names().get())
                .filteredOn(it -> it.contains("checked"))
                .containsExactlyInAnyOrder("checked", "__runink.checked.commits");
    }

    private JsonNode run() {
        return herd.complete("features/orders.dsl");
    }

    /** Avro loads services itself, which a module must declare. */
    @Test
    void valuesOfAvroAreReadByTheirRegistry() throws Exception {
        HttpServer registry =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        registry.createContext(
                "/schemas/ids/1",
                exchange -> {
                    byte[] schema =
                            """
                            {"schema": "{\\"type\\": \\"record\\", \\"name\\": \\"Order\\", \\"fields\\": [\
                            {\\"name\\": \\"id\\", \\"type\\": \\"long\\"}, {\\"name\\": \\"total\\", \\"type\\":\
                             {\\"type\\": \\"bytes\\", \\"logicalType\\": \\"decimal\\", \\"precision\\": 9,\
                             \\"scale\\": 2}}]}"}\
                            """
                                    .getBytes(StandardCharsets.UTF_8);
                    exchange.sendResponseHeaders(200, schema.length);
                    exchange.getResponseBody().write(schema);
                    exchange.close();
                });
        registry.start();
        try {
            String host = "127.0.0.1:" + registry.getAddress().getPort();
            herd.grant("hosts", "127.0.0.1:" + server.port(), host).apply();
            server.create("packed", 1);
            // The schema ID, an id of 7, and 2 bytes that encode 9.50.
            server.send("packed", 0, null, new byte[] {0, 0, 0, 0, 1, 14, 4, 3, (byte) 0xB6});
            runi.write("contracts/Order.java", CONTRACT);
            runi.write(
                    "features/packed.dsl",
                    SCENARIO.replaceFirst("@sink.*", "@sink(\"json://out/orders.json\")")
                            .replace(
                                    "SERVER/orders\"",
                                    server.address("packed")
                                            + "\", format=\"avro\", registry=\"http://"
                                            + host
                                            + "\", hosts=[\""
                                            + host
                                            + "\"]"));
            herd.run("run", "--scenario", "features/packed.dsl", "--json").exits(0);
            assertThat(runi.folder().resolve("out/orders.json"))
                    .content()
                    .isEqualTo("{\"id\":7,\"total\":9.50}\n");
        } finally {
            registry.stop(0);
        }
    }

    /** Compression codecs unpack native libraries, which a slice must allow. */
    @Test
    void aTopicThatNobodyDescribedBecomesAPipeline() throws Exception {
        for (String codec : List.of("gzip", "snappy", "lz4", "zstd")) {
            String topic = "packed-" + codec;
            server.create(topic, 1, "compression.type=" + codec);
            server.send(topic, "{\"id\":1,\"paid\":1.5}", "{\"id\":2,\"tags\":[\"a\"]}");
            assertThat(
                            herd.run("head", server.address(topic), "--option", "tls=off")
                                    .exits(0)
                                    .out())
                    .as(codec)
                    .contains("1.5");
        }
        String address = server.address("packed-zstd");
        assertThat(
                        herd.run("discover", address, "--option", "tls=off", "--contract")
                                .exits(0)
                                .out())
                .contains("sampled its first rows")
                .contains("@source(");
        assertThat(runi.folder().resolve("contracts/PackedZstd.java"))
                .content()
                .contains("Long id", "List<String> tags");
    }
}
