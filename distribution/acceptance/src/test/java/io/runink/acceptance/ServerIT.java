package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Tests a long-running kernel with commands, the console and Prometheus scrapes. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ServerIT {

    private static final String FILES = "io.runink.connector.file";

    private static final String HERD = "served";

    @TempDir static Path temporary;

    private static LeasedServer server;
    private static Runi runi;

    @BeforeAll
    static void prepare() throws IOException {
        server = LeasedServer.acquire();
        runi =
                Trade.workspace(
                        server.in(Files.createDirectory(temporary.resolve("workspace"))), HERD);
        Trade.compile(runi).exits(0);
        Trade.synth(runi, "--rows", "5000").exits(0);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private long batches() {
        JsonNode run =
                runi.run(
                                "run",
                                "--dag",
                                Trade.DAG,
                                "--isolation",
                                FiveCommandsTest.level(),
                                "--json")
                        .exits(0)
                        .json();
        return run.at("/steps/0/batches").asLong();
    }

    /** Any order passes, but the other tests are faster before the restart. */
    @Order(Order.DEFAULT + 1)
    @Test
    void aSettingOfTheConsoleIsUsedByTheNextRunAndSurvivesARestart() throws Exception {
        assertThat(runi.run("server", "status").exits(0).out()).contains("is running on");
        long before = batches();
        runi.run("shell", "-c", "runink:config-set " + FILES + " batch-rows 100").exits(0);
        assertThat(runi.run("shell", "-c", "runink:config-list").exits(0).out())
                .contains("batch-rows")
                .contains("100");
        assertThat(batches()).isEqualTo(50).isGreaterThan(before);
        assertThat(runi.run("shell", "-c", "runink:runs").exits(0).out())
                .containsPattern(HERD + ".* completed|completed .*" + HERD);
        assertThat(runi.run("shell", "-c", "runink:plugins").exits(0).out()).contains(FILES);
        assertThat(runi.run("shell", "-c", "runink:herds").exits(0).out()).contains(HERD);
        server.restart();
        assertThat(batches()).isEqualTo(50);
    }

    @Test
    void metricsAreScrapedWhileAServerRuns() throws Exception {
        batches();
        String url = Files.readString(runi.home().resolve("run/metrics.url")).strip();
        assertThat(url).startsWith("http://127.0.0.1:");
        String text =
                HttpClient.newHttpClient()
                        .send(
                                HttpRequest.newBuilder(URI.create(url)).build(),
                                HttpResponse.BodyHandlers.ofString())
                        .body();
        assertThat(text).contains("runink_").contains(HERD);
    }

    @Test
    void aJarThatIsDroppedIntoTheFolderIsInstalledOrRefusedWithItsReason() throws Exception {
        runi.run("plugin", "remove", "unique").exits(0);
        Path plugins = runi.home().resolve("plugins");
        Files.copy(
                Runi.distribution().resolve("lib/plugins/io.runink.contract.key.jar"),
                plugins.resolve("dropped.jar"));
        Files.writeString(plugins.resolve("junk.jar"), "no jar");

        Path reason = plugins.resolve("junk.jar.refused.txt");
        Waits.await().until(() -> Files.exists(reason) && taken(plugins));

        assertThat(reason).content().startsWith("RNK-PLUGIN-002: plugin");
        assertThat(runi.run("plugin", "list").exits(0).out())
                .containsPattern("io.runink.contract.key +[^ ]+ +installed");
    }

    private static boolean taken(Path plugins) {
        return !Files.exists(plugins.resolve("dropped.jar"));
    }

    @Test
    void aRemovedPluginIsMissedByNameAndComesBack() {
        runi.run("plugin", "remove", "io.runink.contract.value").exits(0);
        Runi.Result missing = Trade.compile(runi).exits(3);
        assertThat(missing.out()).contains("runi plugin install io.runink.contract.value");
        Runi.Result refused = runi.run("run", "--dag", Trade.DAG).exits(3);
        assertThat(refused.err())
                .contains(
                        "RNK-PLAN-002: rules of kind '",
                        "require a check",
                        "'runi plugin install ");
        runi.run("plugin", "install", "io.runink.contract.value").exits(0);
        Trade.compile(runi).exits(0);
    }
}
