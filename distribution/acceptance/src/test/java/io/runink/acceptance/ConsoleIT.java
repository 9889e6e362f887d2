package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the console in a real browser against the distribution's server. */
final class ConsoleIT {

    private static final String CONTRACT =
            """
            import io.runink.api.*;
            import io.runink.api.contract.Action;

            interface Positions {
                @Contract(id = "position", version = "1.0.0", owner = "risk")
                @RowCount(min = 5)
                @OnViolation(value = Action.HOLD_PUBLISH, of = RowCount.class)
                record Position(@Required String account, @OneOf({"rates", "fx"}) String desk) {}

                @Contract(id = "price", version = "1.0.0", owner = "risk")
                record Price(@Required long id, @GreaterThan("0") double price) {}
            }
            """;

    private static final String SCENARIO =
            """
            Feature: Positions

            @herd("lake")
            @contract("contracts/Positions.java")
            Scenario: Daily positions
              @source("csv://desks/*.csv", contract="Position")
              @sink("json://out/positions.json")
              @dlq("json://out/refused.json")

              Given the positions of all desks

            @herd("lake")
            @contract("contracts/Positions.java")
            Scenario: Positions by day
              @source("csv://in/{day}.csv", contract="Position")
              @sink("json://out/{day}.json")
              @dlq("json://refused/{day}.json")

              Given the positions of one day

            @herd("lake")
            @contract("contracts/Positions.java")
            Scenario: Prices
              @source("csv://prices.csv", contract="Price")
              @sink("csv://out/prices/", mode="append")
              @dlq("json://refused/prices.json")

              Given the prices of today
            """;

    /** Strings that a page could interpret as markup, or a spreadsheet as a formula. */
    private static final String ROWS =
            """
            account,desk
            <img src=x>,fx
            "=HYPERLINK(""x"")",rates
            "<b onclick=""alert(1)"">bold</b>",credit
            """;

    /** Allows users of the provider to publish a run. */
    private static final String POLICY =
            """
            herd = "lake"
            [[permit]]
            who  = ["alice@example.com"]
            what = ["operator"]
            """;

    @TempDir Path root;

    private Runi runi = new Runi(Path.of("unset"));

    @AfterEach
    void stop() {
        runi.run("server", "stop");
    }

    @Test
    void peopleFindWhatWaitsForThemLookAtItsRowsAndPublishIt() throws Exception {
        runi = new Runi(Files.createDirectory(root.resolve("lake")));
        Browser browser = Browser.require();
        String address = "127.0.0.1:" + Ports.free();
        String outside = "http://127.0.0.1:" + Ports.free() + "/x/";
        runi.run("server", "start", "--http", address, "--public-url", outside).exits(0);
        runi.run("herd", "init", "lake", "--empty").exits(0);
        // WarehouseIT covers the console with processes.
        TestHerd.inThreads(runi, "herd/lake.herd");
        runi.write("contracts/Positions.java", CONTRACT);
        runi.write("features/positions.dsl", SCENARIO);
        runi.write("desks/positions.csv", ROWS);
        runi.write("desks/<img src=x>\n.txt", "");
        runi.write("prices.csv", "id,price\n1,5\n2,-7\n3,x\n");

        compile("Daily positions", "dag.jar");
        compile("Positions by day", "day.jar");
        compile("Prices", "prices.jar");
        runi.run("deploy --dag day.jar --name by-day --partition day --every day".split(" "))
                .exits(0);
        runi.write("inbox/late-prices.csv", "id,price\n4,6\n");
        String inbox =
                "deploy --dag prices.jar --name inbox --input source=csv://inbox/*.csv"
                        + " --on-file csv://inbox/*.csv --settled 1h"
                        + " --on-dataset json://upstream.json";
        runi.run(inbox.split(" ")).exits(0);
        String held = started("dag.jar", 1);
        String refused = started("prices.jar", 0);
        try (SignInProvider provider = new SignInProvider(Browser.CHECKOUT, outside)) {
            trust(provider, outside);
            browser.run(
                    "test/journeys.mjs",
                    Map.of(),
                    outside,
                    "http://" + address,
                    // It expires after a minute.
                    runi.run("open", "--print").exits(0).out().strip(),
                    held,
                    refused);
        }
        assertThat(runi.folder().resolve("out/positions.json")).exists();
    }

    private void trust(SignInProvider provider, String outside) throws IOException {
        runi.given("client-secret-of-tests")
                .run("secrets", "put", "sign-in", "--herd", "lake")
                .exits(0);
        runi.write("lake.policy", POLICY);
        runi.run("policy", "apply", "lake.policy").exits(0);
        runi.write(
                "access/sign-in.toml",
                """
                public-url = "%s"
                issuer = "%s"
                client = "runink-web"
                client-secret = "lake/sign-in"
                """
                        .formatted(outside, provider.issuer()));
    }

    private String started(String dag, int exit) {
        return runi.run("run", "--dag", dag, "--json").exits(exit).json().path("run").asText();
    }

    private void compile(String scenario, String dag) {
        String file = "features/positions.dsl";
        runi.run("compile", "--scenario", file, "--name", scenario, "--out", dag).exits(0);
    }
}
