package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests server backfills with one run per day. */
final class BackfillIT {

    private static final int DAYS = Boolean.getBoolean("runink.long") ? 365 : 5;
    private static final LocalDate FIRST = LocalDate.parse("2025-01-01");

    private static final String CONTRACT =
            """
            import io.runink.api.*;

            class Sales {
                @Contract(id = "sale", version = "1.0.0", owner = "sales")
                record Sale(@Required String id, @Required String day, long amount) {}
            }
            """;

    /** Reads several days and keeps only its own. */
    private static final String DAY =
            """
            @herd("backfills")
            @contract("contracts/Sales.java")
            Feature: Sales
            Scenario: Keep a day
              @source("json://in/{month}/*.json", contract="Sale")
              @step("filter", "day == '{day}'", name="day")
              @sink("json://out/{day}.json", name="kept")
              Given sales
            """;

    private static final String ALL =
            """
            @herd("backfills")
            @contract("contracts/Sales.java")
            Feature: Sales
            Scenario: Keep all
              @source("json://in/**/*.json", contract="Sale")
              @sink("json://all.json")
              Given sales
            """;

    @TempDir Path temporary;

    private LeasedServer server;
    private Runi runi;

    @BeforeEach
    void prepare() throws IOException {
        server = LeasedServer.acquire();
        runi = server.in(Files.createDirectory(temporary.resolve("workspace")));
        TestHerd.named("backfills", runi).apply();
        runi.write("contracts/Sales.java", CONTRACT);
        runi.write("features/day.dsl", DAY);
        runi.write("features/all.dsl", ALL);
        for (int day = 0; day < DAYS; day++) {
            sales(FIRST.plusDays(day));
        }
        runi.run("compile", "--scenario", "features/day.dsl", "--out", "dags/day.jar").exits(0);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void sales(LocalDate day) throws IOException {
        StringBuilder rows = new StringBuilder();
        for (int i = 0; i < 3; i++) {
            rows.append(
                    "{\"id\":\"%s-%d\",\"day\":\"%s\",\"amount\":%d}%n"
                            .formatted(day, i, day, i * 10));
        }
        runi.write("in/" + day.toString().substring(0, 7) + "/" + day + ".json", rows.toString());
    }

    @Test
    void theDaysTogetherEqualOneRunOverAll() throws Exception {
        assertThat(runi.run("run", "--dag", "dags/day.jar", "--json").exits(3).codes())
                .containsExactly("RNK-CONTROL-021");
        runi.run("run", "--dag", "dags/day.jar", "--partition", FIRST.toString()).exits(0);
        assertThat(Files.readAllLines(runi.folder().resolve("out/" + FIRST + ".json"))).hasSize(3);
        deploy("--output", "kept=json://out/same.json").exits(3);
        deploy().exits(0);

        JsonNode tried = backfill("--dry-run");
        assertThat(tried.path("runs")).as("%s", tried).hasSize(DAYS);
        assertThat(runi.run("backfill", "list", "--json").exits(0).json().findValuesAsText("herd"))
                .doesNotContain("backfills");
        String id = backfill().path("id").asText();
        runi.run("backfill", "stop", id).exits(0);
        assertThat(runi.run("why", id).exits(0).out()).contains("it is stopped");
        runi.run("backfill", "resume", id).exits(0);
        JsonNode ended = ended(id);

        assertThat(ended.path("done").asInt()).as("%s", ended).isEqualTo(DAYS);
        assertThat(backfill().path("left").asInt()).as("nothing twice").isZero();
        assertThat(
                        runi.run(
                                        "runs",
                                        "list",
                                        "--herd=backfills",
                                        "--trigger",
                                        "backfill",
                                        "--json")
                                .json()
                                .findValuesAsText("user"))
                .containsOnly("the owner");
        runi.run("run", "--scenario", "features/all.dsl").exits(0);
        List<String> days = new ArrayList<>();
        for (int day = 0; day < DAYS; day++) {
            days.addAll(
                    Files.readAllLines(
                            runi.folder().resolve("out/" + FIRST.plusDays(day) + ".json")));
        }
        assertThat(days)
                .containsExactlyInAnyOrderElementsOf(
                        Files.readAllLines(runi.folder().resolve("all.json")));
    }

    private Runi.Result deploy(String... more) {
        return runi.run(
                Trade.concat(
                        more,
                        "deploy",
                        "--dag",
                        "dags/day.jar",
                        "--name",
                        "sales",
                        "--every",
                        "day",
                        "--partition",
                        "day"));
    }

    private JsonNode backfill(String... more) {
        return runi.run(
                        Trade.concat(
                                more,
                                "backfill",
                                "sales",
                                "--from",
                                FIRST.toString(),
                                "--to",
                                FIRST.plusDays(DAYS - 1).toString(),
                                "--json"))
                .exits(0)
                .json();
    }

    private JsonNode ended(String id) throws InterruptedException {
        JsonNode now = null;
        for (int i = 0; i < 200 + DAYS * 20; i++) {
            now = runi.run("backfill", "show", id, "--json").exits(0).json();
            if (now.path("left").asInt() == 0 && now.path("open").isEmpty()) {
                return now;
            }
            TimeUnit.MILLISECONDS.sleep(500);
        }
        throw new AssertionError("not ended: " + now);
    }
}
