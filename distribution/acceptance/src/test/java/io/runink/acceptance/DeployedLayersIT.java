package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the three chained pipelines from docs/guides/scheduling.md. */
final class DeployedLayersIT {

    private static final Duration SETTLED = Duration.ofSeconds(2);

    /**
     * The target is ten seconds from a complete file to the last layer, of which the runs take six
     * on an idle machine. On a busy machine the runs may take longer, but the gaps must not.
     */
    private static final Duration BETWEEN_MAX = Duration.ofSeconds(4);

    private static final int TRIALS_MAX = 4;

    @TempDir Path root;
    private LeasedServer server;
    private Runi runi;

    @BeforeEach
    void prepare() throws IOException {
        server = LeasedServer.acquire();
        runi = server.in(Files.createDirectory(root.resolve("shop")));
        runi.run("herd", "init", "layers", "--example", "medallion").exits(0);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void aFileThatIsDroppedReachesTheLastLayer() throws Exception {
        Path shop = runi.folder();
        for (String command : printed()) {
            runi.run(command.substring("runi ".length()).strip().split(" +")).exits(0);
        }

        Files.createDirectory(shop.resolve("inbox"));
        // Other processes can only lengthen the gaps, so the shortest of several trials counts.
        Duration gaps = drop(1);
        for (int trial = 2; trial <= TRIALS_MAX && gaps.compareTo(BETWEEN_MAX) >= 0; trial++) {
            gaps = drop(trial);
        }
        assertThat(gaps).isLessThan(BETWEEN_MAX);

        // The last layer must not start the first.
        String loop = "deploy --dag dags/bronze.jar --name bronze --json --on-dataset ";
        assertThat(runi.run((loop + "csv://lake/gold/daily_sales.csv").split(" ")).exits(3).codes())
                .containsExactly("RNK-CONTROL-028");
    }

    /** Replaces the file in the inbox, checks the last layer, and returns the time outside runs. */
    private Duration drop(int trial) throws IOException {
        Path shop = runi.folder();
        Path gold = shop.resolve("lake/gold/daily_sales.csv");
        Files.deleteIfExists(gold);
        Files.deleteIfExists(shop.resolve("inbox/" + (trial - 1) + ".csv"));
        Files.copy(shop.resolve("data/orders.csv"), shop.resolve("inbox/" + trial + ".csv"));
        long dropped = System.nanoTime();
        Waits.await().until(() -> Files.exists(gold));
        Duration taken = Duration.ofNanos(System.nanoTime() - dropped).minus(SETTLED);

        assertThat(Files.readAllLines(gold))
                .contains("DE,2026-03-02T00:00:00Z,2026-03-03T00:00:00Z,1019.40,2");
        runi.endedRuns("--herd=layers");
        return taken.minus(spentInRuns(trial));
    }

    /** The commands of the section, without quotes that only a shell needs. */
    private static List<String> printed() throws IOException {
        Path page =
                Path.of(System.getProperty("runink.checkout")).resolve("docs/guides/scheduling.md");
        String text = Files.readString(page);
        String section = text.substring(text.indexOf("### Three layers"));
        String block = section.split("```", 3)[1];
        return block.replace("\\\n", " ")
                .replace("\"", "")
                .lines()
                .filter(it -> it.startsWith("runi "))
                .toList();
    }

    private Duration spentInRuns(int trial) {
        long millis = 0;
        for (String name : List.of("bronze", "silver", "gold")) {
            JsonNode shown = runi.run("deployments", "show", name, "--json").exits(0).json();
            assertThat(shown.path("latest")).as(name).hasSize(trial);
            String run = shown.path("latest").path(0).path("detail").asText();
            millis +=
                    runi.run("runs", "show", run, "--json")
                            .exits(0)
                            .json()
                            .path("report")
                            .path("millis")
                            .asLong();
        }
        return Duration.ofMillis(millis);
    }
}
