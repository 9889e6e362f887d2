package io.runink.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;

/** Pipelines and difficult input for testing runs that an engine splits into parts. */
final class EnginePipelines {

    static final int ROWS = 5_000;

    static final String CONTRACT =
            """
            import io.runink.api.*;
            import io.runink.api.contract.Action;

            @Contract(id = "order", version = "1.0.0")
            @RowCount(min = 4000)
            record Order(
                    @Required @Unique long id,
                    @Required @AtLeast("0") @OnViolation(Action.WARN) int amount,
                    @Budget(maxPercent = 10) @Length(max = 20) String note) {}

            @Contract(id = "number", version = "1.0.0")
            record Number(@Required long id) {}

            @Contract(id = "drawn", version = "1.0.0")
            record Drawn(@Required @Unique long number) {
                /** The same for each tenth row, and for no other twice. */
                @Step("Draw")
                static Drawn draw(Number it) {
                    return new Drawn(it.id() % 10 == 0 ? 0 : System.nanoTime());
                }

                /** Takes the process along that it runs in. */
                @Step("Halt")
                static Drawn halt(Number it) {
                    Runtime.getRuntime().halt(1);
                    return new Drawn(it.id());
                }
            }
            """;

    static final String SCENARIOS =
            """
            @contract("Order.java")
            Feature: orders

            Scenario: from-csv
              @source("csv://in/orders.csv", contract="Order", name="orders")
              @step("derive", double="amount * 2")
              @step("filter", "amount != 7")
              @sink("csv://out/orders.csv", name="out")
              @dlq("json://out/rejected.json")

            Scenario: drawn
              @source("csv://in/orders.csv", contract="Number", name="orders")
              @step("Draw")
              @sink("csv://out/drawn.csv", name="out")
              @dlq("json://out/rejected.json")

            Scenario: halted
              @source("csv://in/orders.csv", contract="Number", name="orders")
              @step("Halt")
              @sink("csv://out/drawn.csv", name="out")
              @dlq("json://out/rejected.json")

            Scenario: from-json
              @source("json://in/*.json", contract="Order", name="orders")
              @step("aggregate", number="count()", first="min(id)")
              @sink("json://out/total.json", name="out")
              @dlq("json://out/rejected.json")
            """;

    private EnginePipelines() {}

    /** Writes them to a workspace, whose herd grants the engine 'parts'. */
    static Runi in(Runi runi) throws IOException {
        Path folder = runi.folder();
        Files.writeString(folder.resolve("Order.java"), CONTRACT);
        Files.writeString(folder.resolve("orders.dsl"), SCENARIOS);
        grant(runi, "parts");
        Files.createDirectory(folder.resolve("in"));
        return runi;
    }

    /** Applies the herd with the grants of these engines. */
    static void grant(Runi runi, String... engines) throws IOException {
        TestHerd.named("engines", runi).grant("engines", engines).apply();
    }

    /** Applies the herd with slices in threads; see {@link TestHerd#inThreads}. */
    static void inThreads(Runi runi) throws IOException {
        TestHerd.named("engines", runi).grant("engines", "parts").inThreads().apply();
    }

    /** Writes near and distant duplicate keys, multi-line notes and malformed rows. */
    static void csv(Runi runi) throws IOException {
        Random random = new Random(7);
        StringBuilder rows = new StringBuilder("id,amount,note\n");
        for (int i = 0; i < ROWS; i++) {
            int id = random.nextInt(50) == 0 ? random.nextInt(i + 1) : i;
            String note =
                    switch (random.nextInt(40)) {
                        case 0 -> "\"two\nlines\"";
                        case 1 -> "\"" + "\n".repeat(30) + "\"";
                        case 2 -> "an open \"quote";
                        case 3 -> "";
                        default -> "plain";
                    };
            rows.append(random.nextInt(90) == 0 ? "x" : id)
                    .append(',')
                    .append(random.nextInt(-1, 100))
                    .append(',')
                    .append(note)
                    .append(random.nextInt(200) == 0 ? ",more\n" : "\n");
        }
        Files.writeString(runi.folder().resolve("in/orders.csv"), rows);
    }

    /** Sets the JVM options of an engine's client process, which inherits none from a slice. */
    static void clientOptions(Path home, String options) throws IOException {
        Path conf = Files.createDirectories(home.resolve("conf"));
        Files.writeString(conf.resolve("runink-jvm.options"), options);
    }
}
