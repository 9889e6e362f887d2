package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The settings of a step decide the rows of a run, and are part of its record. */
final class PluginSettingsIT {

    @TempDir static Path folder;
    private static LeasedServer server;
    private static Runi runi;
    private static TestHerd ranch;
    private static TestHerd zoo;

    @BeforeAll
    static void start() throws IOException {
        server = LeasedServer.acquire();
        runi = server.in(folder);
        ranch = TestHerd.named("ranch", runi).inProcesses().apply();
        zoo = TestHerd.named("zoo", runi).inProcesses().apply();
        runi.run("plugin", "install", LimitPlugin.build(folder, 9)).exits(0);
        LimitPlugin.pipeline(runi);
        passTwoRows();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static void passTwoRows() {
        shell("config-set limit rows 2").exits(0);
    }

    private static Runi.Result shell(String command) {
        return runi.run("shell", "-c", "runink:" + command);
    }

    private static int written(TestHerd herd) {
        return herd.complete("limit.dsl").requiredAt("/rows/written").asInt();
    }

    @Test
    void aHerdCanHaveItsOwnValue() {
        assertThat(shell("config-set limit rows 3 --for-herd zoo").exits(0).out())
                .contains("Herd 'zoo' overrides acme.limit rows with 3.");
        assertThat(written(ranch)).isEqualTo(2);
        assertThat(written(zoo)).isEqualTo(3);

        shell("config-unset limit rows --for-herd zoo").exits(0);
        assertThat(written(zoo)).isEqualTo(2);
    }

    @Test
    void anInvalidChangeChangesNothing() {
        String before = shell("config-list").exits(0).out();

        assertThat(shell("config-set limit rows 10").err()).contains("RNK-CONFIG-003");
        assertThat(shell("config-set limit rows x --for-herd zoo").err())
                .contains("RNK-CONFIG-002");
        shell("config-set limit rows 3 --for-herd nowhere").exits(2);
        shell("config-set retention lineage-days 3 --for-herd zoo").exits(2);

        assertThat(shell("config-list").out()).isEqualTo(before);
    }

    @Test
    void aRunIsRecordedAndRepeatedWithItsValues() {
        String run = ranch.complete("limit.dsl").required("run").asText();
        shell("config-set limit rows 4").exits(0);

        try {
            JsonNode receipt = runi.run("runs", "receipt", run).exits(0).json();
            assertThat(Base64.getDecoder().decode(receipt.required("payload").asText()))
                    .asString(StandardCharsets.UTF_8)
                    .contains("\"acme.limit/rows\":\"2\"");
            assertThat(runi.run("runs", "show", run).out()).contains("acme.limit/rows = 2");
            assertThat(runi.run("runs", "repeat", run).exits(0).out()).contains("the same results");
            assertThat(written(ranch)).isEqualTo(4);
        } finally {
            passTwoRows();
        }
    }

    @Test
    void aTrialShowsTheRowsThatAValueWouldRejectAndChangesNothing() {
        assertThat(written(ranch)).isEqualTo(2);

        assertThat(shell("config-try limit rows 1").exits(1).out())
                .contains("rows 2 vs. 1", "- {\"text\":\"two\"}");

        assertThat(folder.resolve("out/words.csv")).content().contains("two");
        shell("config-try limit rows 2").exits(0);
    }

    @Test
    void anUpdateWithNarrowerLimitsDoesNotFallBackToTheDefault() throws IOException {
        runi.run("plugin", "update", LimitPlugin.build(folder, 1)).exits(0);
        Runi.Result refused = ranch.run("run", "--scenario", "limit.dsl");
        runi.run("plugin", "rollback", "limit").exits(0);

        assertThat(refused.exits(3).err()).contains("RNK-CONTROL-043");
        assertThat(written(ranch)).isEqualTo(2);
    }

    @Test
    void theConsoleOperatesAndCompletesDeployments() throws IOException {
        runi.write(
                "daily.dsl", "@herd(\"ranch\")\n" + Files.readString(folder.resolve("limit.dsl")));
        runi.run("deploy", "--scenario", "daily.dsl", "--name", "nightly", "--every", "24h")
                .exits(0);

        assertThat(shell("complete 'deployment-pause n'").out()).contains("nightly");
        shell("deployment-pause nightly").exits(0);
        assertThat(shell("deployments").exits(0).out()).contains("nightly", "paused");
        shell("deployment-remove nightly").exits(0);
        shell("workflows").exits(0);
        shell("alerts").exits(0);
        String node = shell("complete 'node-show '").out().strip();
        assertThat(shell("node-show " + node).exits(0).out()).contains(node);
    }

    @Test
    void theDecisionLogShowsAChangeInTheShell() {
        passTwoRows();

        assertThat(runi.run("log", "list").exits(0).out())
                .containsPattern("owner .*config:acme.limit/rows");
    }

    @Test
    void aFailedCommandEndsAChain() {
        shell("config-set limit rows 10 && config-set limit rows 3").exits(3);

        assertThat(written(ranch)).isEqualTo(2);
    }

    @Test
    void aTrialFindsRejectionsThatChangeNoOutputAndRefusesAStepWithoutRows() throws IOException {
        String limit = "@step(\"limit\")";
        String none = "@step(\"filter\", \"text == 'none'\")";
        String scenario =
                Files.readString(folder.resolve("limit.dsl"))
                        .replaceFirst("@dlq.*", "")
                        .replace("out/", "hidden/");
        runi.write("hidden.dsl", scenario.replace(limit, limit + "\n" + none));
        ranch.complete("hidden.dsl");
        assertThat(shell("config-try limit rows 1").exits(1).out())
                .contains("rejected rows: 2 vs. 3");

        runi.write("hidden.dsl", scenario.replace(limit, none + "\n" + limit));
        ranch.complete("hidden.dsl");
        assertThat(shell("config-try limit rows 1").err()).contains("passes no rows");
    }
}
