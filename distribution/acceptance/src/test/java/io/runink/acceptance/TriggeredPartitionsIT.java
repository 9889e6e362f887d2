package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows partitions through files, triggers and schedules. Unit tests cover the mapping. */
final class TriggeredPartitionsIT {

    @TempDir Path root;
    private LeasedServer server;
    private Runi runi;
    private String herd;

    @BeforeEach
    void prepare() throws IOException {
        server = LeasedServer.acquire();
        runi = server.in(root);
        herd = "p" + Long.toString(System.nanoTime(), Character.MAX_RADIX);
        run("herd init " + herd);
        runi.write(
                "contracts/Hit.java",
                """
                import io.runink.api.Contract;

                @Contract(id = "hit", version = "1.0.0")
                record Hit(String at) {}
                """);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void aFileRunsItsPartitionThroughAChainThatWaitsForAnInput() throws IOException {
        deploy(
                "rates",
                """
                @on(hook="rates")
                Scenario: Rates
                  @source("csv://rates.csv", contract="Hit")
                  @sink("json://out/rates.json")
                """);
        deploy(
                "load",
                """
                @on(file="csv://in/*.csv", settled=0s)
                @runs(partition="day")
                Scenario: Load
                  @source("csv://in/{day}.csv", contract="Hit")
                  @sink("json://out/raw/{day}.json")
                """);
        assertThat(
                        deploy(
                                "mart",
                                """
                                @on(dataset="json://out/raw/")
                                @runs(partition="day")
                                Scenario: Mart
                                  @source("json://out/raw/{day-1}.json", contract="Hit", name="raw")
                                  @source("json://out/rates.json", contract="Hit", name="rates")
                                  @step("sql", from=["raw", "rates"], query="from raw union all from rates")
                                  @sink("csv://out/mart/{day}.csv")
                                """))
                .doesNotContain("RNK-");
        runi.write("rates.csv", "at\nrate\n");
        runi.write("in/2026-01-05.csv", "at\nfive\n");
        Waits.await()
                .until(() -> run("why mart").contains("Partition 2026-01-06 of mart waits for"));

        run("fire rates --key one --herd " + herd);
        Path mart = root.resolve("out/mart/2026-01-06.csv");
        Waits.await().until(() -> Files.exists(mart));
        assertThat(mart).content().contains("five", "rate");
        assertThat(root.resolve("out/mart").toFile().list()).hasSize(1);
    }

    @Test
    void anOffsetSkipsTheHourThatTheClocksSkipAndALaterReaderIsRefreshed() throws IOException {
        runi.write("hits.csv", "at\n2026-03-29T01\n2026-03-29T03\n");
        deploy(
                "hits",
                """
                @on(hook="hits", in="Europe/Berlin")
                @runs(partition="hour")
                Scenario: Hits
                  @source("csv://hits.csv", contract="Hit")
                  @step("filter", "at == '{hour-1}'")
                  @sink("csv://out/hits/{hour-1}.csv")
                """);
        run("deployments run hits --partition 2026-03-29T03 --herd " + herd);
        Path hour = root.resolve("out/hits/2026-03-29T01.csv");
        Waits.await().until(() -> Files.exists(hour));
        assertThat(hour).content().contains("2026-03-29T01");

        assertThat(
                        deploy(
                                "daily",
                                """
                                @on(dataset="csv://out/hits/")
                                @runs(partition="day")
                                Scenario: Daily
                                  @source("csv://out/hits/{day}T*.csv", contract="Hit")
                                  @sink("csv://out/daily/{day}.csv")
                                """))
                .contains("RNK-CONTROL-047");
        run("refresh --herd " + herd);
        assertThat(root.resolve("out/daily/2026-03-29.csv")).content().contains("2026-03-29T01");
    }

    /** Returns what the command printed. */
    private String deploy(String name, String scenario) throws IOException {
        runi.write(
                "features/" + name + ".dsl",
                "@herd(\"%s\")\n@contract(\"contracts/Hit.java\")\nFeature: Hits\n\n%s"
                        .formatted(herd, scenario));
        return run("deploy --scenario features/" + name + ".dsl --name " + name);
    }

    private String run(String command) {
        Runi.Result result = runi.run(command.split(" ", -1)).exits(0);
        return result.out() + result.err();
    }
}
