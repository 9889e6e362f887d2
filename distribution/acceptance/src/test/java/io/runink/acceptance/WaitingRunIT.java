package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that following a waiting run's remedy starts the run. */
final class WaitingRunIT {

    private static final Pattern QUOTA =
            Pattern.compile("with a quota of (\\d+) slices, (\\d+) cores, (\\d+) MiB");

    @TempDir Path folder;

    private void herd(Runi runi, String slices, String cores, String mebibytes) throws IOException {
        Files.writeString(
                folder.resolve("narrow.herd"),
                """
                id = "narrow"
                [policy]
                isolation = "process"
                [quota]
                slices = %s
                cpu = %s
                memory = "%s MiB"
                """
                        .formatted(slices, cores, mebibytes));
        runi.run("herd", "apply", "narrow.herd").exits(0);
    }

    private static String start(Runi runi) {
        return runi.run("run", "--dag", "items.jar", "--detach").exits(0).out().strip();
    }

    private static void await(Runi runi, String run, String status) {
        Waits.await()
                .until(
                        () ->
                                runi.run("runs", "show", run, "--json")
                                        .exits(0)
                                        .json()
                                        .path("status")
                                        .asText(),
                        status::equals);
    }

    @Test
    void aQuotaIsRaisedToWhatWhySaysAndTheRunStarts() throws Exception {
        Runi runi = SharedServer.in(folder);
        Path gate = folder.toRealPath().resolve("gate");
        Files.writeString(folder.resolve("items.csv"), "id\n1\n");
        Files.writeString(
                folder.resolve("Items.java"),
                """
                import io.runink.api.*;

                final class Items {
                    @Contract(id = "item", version = "1.0.0", owner = "sales")
                    record Item(@Required String id) {}

                    @Step("Await")
                    static Item await(Item item) throws InterruptedException {
                        while (!java.nio.file.Files.exists(java.nio.file.Path.of("%s"))) {
                            Thread.sleep(50);
                        }
                        return item;
                    }
                }
                """
                        .formatted(gate));
        Files.writeString(
                folder.resolve("items.dsl"),
                """
                @herd("narrow")
                @contract("Items.java")
                Scenario: Items
                  @source("csv://items.csv", contract="Item")
                  @step("Await")
                  @sink("csv://out/items.csv")
                """);
        herd(runi, "3", "6", "768");
        runi.run("compile", "--scenario", "items.dsl", "--out", "items.jar").exits(0);
        String first = start(runi);
        String second;
        try {
            await(runi, first, "running");
            second = start(runi);

            JsonNode why = runi.run("why", second, "--json").exits(0).json();

            assertThat(why.path("cause").asText()).isEqualTo("quota");
            assertThat(why.path("reason").asText()).startsWith("herd 'narrow' is using 3 slices");
            Matcher quota = QUOTA.matcher(why.path("change").asText());
            assertThat(quota.find()).as("%s", why).isTrue();
            herd(runi, quota.group(1), quota.group(2), quota.group(3));
            await(runi, second, "running");

        } finally {
            // Otherwise, the runs would occupy the shared server.
            Files.createFile(gate);
        }
        await(runi, first, "completed");
        await(runi, second, "completed");
    }
}
