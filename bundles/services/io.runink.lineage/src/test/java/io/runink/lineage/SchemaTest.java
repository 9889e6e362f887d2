package io.runink.lineage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.Placeholders;
import io.runink.api.run.RunStatus;
import io.runink.json.Json;
import io.runink.lineage.delivery.EventParts;
import io.runink.lineage.file.EventFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Validates every event and facet against the OpenLineage schemas, read in place. */
final class SchemaTest {

    private static final Path SPEC =
            Path.of(System.getProperty("runink.checkout", "."))
                    .resolve("../shared/data/openlineage/spec")
                    .normalize();

    private final Map<String, String> schemas = new HashMap<>();
    private SchemaRegistry registry;

    SchemaTest() {
        registry = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
    }

    @BeforeEach
    void load() throws IOException {
        assumeTrue(Files.isDirectory(SPEC), () -> "skipped: no OpenLineage schemas in " + SPEC);
        try (Stream<Path> files = Files.walk(SPEC)) {
            for (Path file : files.filter(it -> it.toString().endsWith(".json")).toList()) {
                String text = Files.readString(file);
                JsonNode id = json(text).path("$id");
                if (!id.isMissingNode()) {
                    schemas.put(id.asText(), text);
                }
            }
        }
        registry =
                SchemaRegistry.withDefaultDialect(
                        SpecificationVersion.DRAFT_2020_12,
                        builder ->
                                builder.schemas(schemas)
                                        .schemaRegistryConfig(
                                                SchemaRegistryConfig.builder()
                                                        .formatAssertionsEnabled(true)
                                                        .build()));
    }

    @ParameterizedTest
    @EnumSource(names = {"COMPLETED", "FAILED", "CANCELLED"})
    void everyEventAndFacetIsValid(RunStatus status, @TempDir Path home) throws IOException {
        LineageWriter lineage =
                new LineageWriter(home, "0.1.0", step -> Optional.empty(), InstantSource.system());
        Dag dag = Placeholders.fill(Samples.dag(), PartitionKey.SAMPLE);
        lineage.started("r1", "farm", dag, Samples.URIS);
        lineage.ended(
                dag,
                Samples.URIS,
                Json.read(
                        Json.text(Samples.report(status))
                                .replace("20260101-000000-00001", "r1")
                                .getBytes(StandardCharsets.UTF_8),
                        io.runink.api.run.RunReport.class));

        int facets = 0;
        List<String> lines = Files.readAllLines(home.resolve("r1.jsonl"));
        assertThat(lines).hasSize(16);
        for (String line : lines) {
            JsonNode event = json(line);
            assertValid(event.get("schemaURL").asText(), event);
            facets += validFacets(event);
        }
        assertThat(facets).isGreaterThan(60);
    }

    @Test
    void theEventWithPartsIsValid(@TempDir Path home) throws IOException {
        JsonNode event = PartLineageTest.end(home, RunStatus.FAILED);

        assertValid(event.get("schemaURL").asText(), event);
        assertThat(validFacets(event)).isGreaterThan(20);
    }

    @Test
    void theEventOfAPipelineIsValidToo(@TempDir Path home) throws IOException {
        new LineageWriter(home, "0.1.0", step -> Optional.empty(), InstantSource.system())
                .recorded("farm", Samples.dag(), Samples.URIS);

        String name = EventFiles.ofPipeline("farm", Samples.dag().scenario());
        List<String> lines = Files.readAllLines(home.resolve(name + ".jsonl"));
        assertThat(lines).hasSize(1);
        JsonNode event = json(lines.getFirst());
        assertThat(event.get("schemaURL").asText()).endsWith("/JobEvent");
        assertValid(event.get("schemaURL").asText(), event);
        assertThat(validFacets(event)).isGreaterThan(8);
    }

    /** Returns an event with twelve inputs and twelve outputs, each derived from two inputs. */
    private static JsonNode large() {
        List<Node> nodes = new ArrayList<>();
        List<Edge> edges = new ArrayList<>();
        Map<String, String> uris = new HashMap<>();
        for (int i = 0; i < 12; i++) {
            nodes.add(new Node.Source("in" + i, "csv://in" + i, "Row", true));
            uris.put("in" + i, "csv:///w/in" + i);
        }
        for (int i = 0; i < 12; i++) {
            nodes.add(new Node.Sink("out" + i, "csv://out" + i, "Row"));
            uris.put("out" + i, "csv:///w/out" + i);
            edges.add(new Edge("in" + i, "out" + i, Edge.Kind.ROWS, "Row"));
            edges.add(new Edge("in" + (i + 1) % 12, "out" + i, Edge.Kind.ROWS, "Row"));
        }
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "Large",
                        "farm",
                        new TreeMap<>(),
                        List.of(Samples.contract("Row", "a", "b")),
                        nodes,
                        edges,
                        List.of(),
                        new TreeMap<>());
        return json(
                Json.text(
                        new RunEventsBuilder(
                                        "1",
                                        "r1",
                                        "farm",
                                        dag,
                                        uris,
                                        step -> Optional.empty(),
                                        Instant.EPOCH)
                                .started()
                                .getFirst()));
    }

    private static Set<String> links(JsonNode event) {
        Set<String> links = new TreeSet<>();
        for (JsonNode output : event.get("outputs")) {
            for (JsonNode input : output.at("/facets/lineage/inputs")) {
                links.add(input.get("name").asText() + " > " + output.get("name").asText());
            }
        }
        return links;
    }

    @Test
    void partsOfALargeEventAreValidAndLoseNothing() {
        JsonNode whole = large();
        Set<String> links = new TreeSet<>();
        List<byte[]> parts = EventParts.of(Json.bytes(whole));
        assertThat(parts).hasSizeBetween(2, 4);
        for (byte[] part : parts) {
            JsonNode event = Json.read(part, JsonNode.class);
            assertValid(event.get("schemaURL").asText(), event);
            assertThat(validFacets(event)).isGreaterThan(10);
            assertThat(event.get("inputs").size() * event.get("outputs").size())
                    .isLessThanOrEqualTo(EventParts.LINKS_MAX);
            links.addAll(links(event));
        }
        assertThat(links).hasSize(24).isEqualTo(links(whole));
        assertThat(EventParts.of(parts.getFirst())).containsExactly(parts.getFirst());
    }

    @Test
    void theValidatorFindsWhatIsMissing() {
        ObjectNode event = (ObjectNode) json("{\"eventTime\":\"yesterday\",\"producer\":\"p\"}");

        assertThat(errors(Facets.CORE + "#/$defs/RunEvent", event)).hasSizeGreaterThan(3);
    }

    /** Validates every node that specifies a schema, at any depth. */
    private int validFacets(JsonNode node) {
        int count = 0;
        if (node.isObject() && node.has("_schemaURL")) {
            assertValid(node.get("_schemaURL").asText(), node);
            count++;
        }
        for (JsonNode child : node) {
            count += validFacets(child);
        }
        return count;
    }

    private void assertValid(String schema, JsonNode node) {
        assertThat(schemas).containsKey(schema.substring(0, schema.indexOf('#')));
        assertThat(errors(schema, node)).as("%s%n%s", schema, node).isEmpty();
    }

    private List<String> errors(String location, JsonNode node) {
        Schema schema = registry.getSchema(SchemaLocation.of(location));
        List<String> errors = new ArrayList<>();
        schema.validate(node).forEach(error -> errors.add(error.toString()));
        return errors;
    }

    private static JsonNode json(String text) {
        return Json.read(text.getBytes(StandardCharsets.UTF_8), JsonNode.class);
    }
}
