package io.runink.operations.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.service.run.RunService.ColumnOrigin;
import io.runink.service.run.RunService.OutputLineage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses events as {@code io.runink.lineage} writes them, without the unused properties. */
final class ColumnOriginsTest {

    private static final String URI = "file:///data/in%201.csv";

    @TempDir Path home;

    /** Returns the event of a step with one column. */
    private static String event(String node, String namespace, String name, String... inputs) {
        return ("{\"eventType\":\"START\",\"job\":{\"name\":\"S.%s\"},\"outputs\":[{\"name\":\"S.%s"
                        + ".rejections\",\"namespace\":\"inmemory://farm\"},{\"facets\":{\"columnLineage\":"
                        + "{\"fields\":{\"a\":{\"inputFields\":[%s]}}}},\"name\":\"%s\","
                        + "\"namespace\":\"%s\"}]}")
                .formatted(node, node, String.join(",", inputs), name, namespace);
    }

    private static String input(String namespace, String name, String how, boolean masking) {
        return ("{\"field\":\"a\",\"name\":\"%s\",\"namespace\":\"%s\",\"transformations\":[{"
                        + "\"description\":\"%s\",\"masking\":%b,\"subtype\":\"%s\"}]}")
                .formatted(
                        name,
                        namespace,
                        how,
                        masking,
                        how.equals("passed on") ? "IDENTITY" : "TRANSFORMATION");
    }

    private static String between(String node, String how, boolean masking) {
        return input("inmemory://farm", "S." + node, how, masking);
    }

    private List<ColumnOrigin> origins(String... steps) throws IOException {
        String flow = "inmemory://farm";
        List<String> events = new ArrayList<>();
        events.add("{\"eventType\":\"START\",\"job\":{\"name\":\"S\"},\"outputs\":[]}");
        events.add(event("in", flow, "S.in", input("file", "/data/in 1.csv", "passed on", false)));
        events.addAll(List.of(steps));
        events.add("{\"eventType\":\"COMPLETE\"}");
        Files.createDirectories(home.resolve("lineage"));
        Files.write(home.resolve("lineage/r1.jsonl"), events);
        List<OutputLineage> outputs = ColumnOrigins.of(home, "r1");
        assertThat(outputs).hasSize(1);
        assertThat(outputs.getFirst().name()).isEqualTo("out");
        assertThat(outputs.getFirst().uri()).isEqualTo("file:///out.csv");
        return Objects.requireNonNull(outputs.getFirst().columns().get("a"));
    }

    @Test
    void aColumnRemainsMaskedAndReportsItsLastChange() throws IOException {
        List<ColumnOrigin> origins =
                origins(
                        event("m", "inmemory://farm", "S.m", between("in", "masked", true)),
                        event("out", "file", "/out.csv", between("m", "passed on", false)));
        assertThat(origins).containsExactly(new ColumnOrigin("in", URI, "a", true, "masked"));
    }

    @Test
    void aColumnWithAnUnmaskedPathIsNotMasked() throws IOException {
        List<ColumnOrigin> origins =
                origins(
                        event("m", "inmemory://farm", "S.m", between("in", "masked", true)),
                        event(
                                "out",
                                "file",
                                "/out.csv",
                                between("m", "passed on", false),
                                between("in", "passed on", false)));
        assertThat(origins).containsExactly(new ColumnOrigin("in", URI, "a", false, "passed on"));
    }

    @Test
    void missingLineageIsReported() {
        assertThatThrownBy(() -> ColumnOrigins.of(home, "r2"))
                .hasMessageContaining("RNK-RECEIPT-005");
    }
}
