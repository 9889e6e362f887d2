package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests files that were not prepared for Runink. */
final class OwnFileIT {

    @TempDir Path folder;

    @Test
    void theTutorialWorksAsItIsWritten() throws Exception {
        try {
            followTutorial(new Runi(folder).warm(), Runi.distribution());
        } finally {
            new Runi(folder).run("server", "stop");
        }
    }

    /** Follows the first part of the tutorial, with a wrapper around each shell. */
    static void followTutorial(Runi runi, Path installation, String... wrapper) throws Exception {
        Map<String, String> environment = new HashMap<>(runi.environment());
        String path = environment.getOrDefault("PATH", System.getenv("PATH"));
        environment.put("PATH", installation.resolve("bin") + ":" + path);
        Path rejected = runi.folder().resolve("out/sales-refused.json");
        new ManualPage("getting-started/tutorial.md", runi.folder(), environment, wrapper)
                .follow(commands -> {
                    if (commands.startsWith("runi run ")) {
                        assertThat(rejected).content().doesNotContain("cid@example.com");
                    }
                });
        assertThat(Files.readAllLines(runi.folder().resolve("out/sales.csv"))).hasSize(5);
    }

    private void write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private void pack(String name, String text) throws IOException {
        write(name, "");
        try (OutputStream file = Files.newOutputStream(folder.resolve(name));
                GZIPOutputStream gzip = new GZIPOutputStream(file)) {
            gzip.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    @Test
    void aSourceMayHaveManyFilesEachWithItsOwnColumns() throws IOException {
        write(
                "Sale.java",
                """
                import io.runink.api.*;
                import java.math.BigDecimal;
                @Contract(id = "monthly-sale", version = "1.0.0")
                record Sale(@Required Integer id, @Name("Amount (EUR)")
                        @Decimal(precision = 9, scale = 2) BigDecimal amount) {}
                """);
        write(
                "sales.dsl",
                """
                @contract("Sale.java")
                Scenario: Sales
                  @source("csv://data/*.csv*", contract="Sale", decimal=",")
                  @sink("json://out/sales.json")
                  @dlq("json://out/refused.json")
                """);
        write("data/2026-01.csv", "id;Amount (EUR)\n1;1,50\n2;x\n");
        pack("data/2026-02.csv.gz", "amount (eur)\tID\tnote\n2,50\t3\tfree\n");
        write("data/.2026-03.csv", "id;Amount (EUR)\n9;9,00\n");

        JsonNode run =
                SharedServer.in(folder)
                        .run("run", "--scenario", "sales.dsl", "--json")
                        .exits(0)
                        .json();

        assertThat(run.path("warnings").toString())
                .contains("has 'note', which the contract does not declare");
        assertThat(Files.readAllLines(folder.resolve("out/sales.json")))
                .isEqualTo(List.of("{\"id\":1,\"amount\":1.50}", "{\"id\":3,\"amount\":2.50}"));
        assertThat(folder.resolve("out/refused.json"))
                .content()
                .contains("\"file\":\"2026-01.csv\",\"line\":3");
    }

    @Test
    void aQuerySaysWhichRowsItsAnswerLacks() throws IOException {
        // Column types are inferred from the first 100,000 rows.
        write("late.csv", "id\n" + "1\n".repeat(100_000) + "x\n");

        Runi.Result query =
                SharedServer.in(folder).run("query", "SELECT count(id) AS n FROM late", "late.csv");

        assertThat(query.exits(0).out().replaceAll("\\D", "")).contains("100000");
        assertThat(query.err()).contains("RNK-CLI-026", "1 row");
    }
}
