package io.runink.registry.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.service.registry.DagDescription;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

final class EmbeddedSourcesTest {

    private static byte[] jar(Map<String, String> entries) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(out)) {
            for (Map.Entry<String, String> entry : new TreeMap<>(entries).entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return out.toByteArray();
    }

    @Test
    void theFileWithTheScenarioIsItsSource() throws IOException {
        String text = "Feature: Shop\nScenario: Gold (daily)\n  Given sales\n";
        byte[] jar =
                jar(
                        Map.of(
                                "OSGI-INF/runink/source/Shop.java",
                                "record Gold() {}",
                                "OSGI-INF/runink/source/shop.dsl",
                                text));

        assertThat(EmbeddedSources.of(jar, "Gold (daily)"))
                .isEqualTo(new DagDescription.ScenarioSource("shop.dsl", text));
        assertThat(EmbeddedSources.of(jar, "Gold")).isNull();
    }

    @Test
    void aJarWithoutSourcesHasNone() throws IOException {
        assertThat(EmbeddedSources.of(jar(Map.of("Shop.class", "")), "Gold")).isNull();
    }
}
