package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a scheduled pipeline across a server kill. */
final class DeploymentIT {

    @TempDir Path temporary;

    private Runi runi;

    @BeforeEach
    void prepare() throws Exception {
        Path folder = Files.createDirectory(temporary.resolve("workspace"));
        Runi shared = Trade.workspace(SharedServer.in(folder));
        Trade.compile(shared).exits(0);
        Trade.synth(shared, "--rows", "100").exits(0);
        runi = InitializedHome.copyFor(new Runi(folder));
    }

    @AfterEach
    void stop() {
        runi.run("server", "stop");
    }

    @Test
    void whatNobodyStartsNeedsAScheduleAndAServer() {
        assertThat(runi.run("run", "--dag", Trade.DAG, "--detach", "--json").exits(4).codes())
                .containsExactly("RNK-CONTROL-016");
        assertThat(
                        runi.run("deploy", "--dag", Trade.DAG, "--name", "trades", "--json")
                                .exits(2)
                                .codes())
                .containsExactly("RNK-CONTROL-018");
    }

    @Test
    void callsAndScheduledTimesStartOneRunEach() throws Exception {
        aCallIsKeptUntilAServerStartsItsOneRun();
        Files.delete(runi.folder().resolve("out/validated_trades.json"));
        runi.run("deployments", "remove", "trades").exits(0);
        eachMomentHasOneRunThoughTheServerIsKilled();
    }

    private void eachMomentHasOneRunThoughTheServerIsKilled() throws Exception {
        // A machine that is too busy to deploy within five seconds waits a minute longer.
        long second = (Instant.now().getEpochSecond() + 5) % 60;
        runi.run(
                        "deploy",
                        "--dag",
                        Trade.DAG,
                        "--name",
                        dueAt(second),
                        "--every",
                        "1m",
                        "--spread",
                        "1m")
                .exits(0);
        assertThat(awaited()).isEqualTo("completed");

        long server = runi.run("server", "status", "--json").exits(0).json().get("pid").asLong();
        ProcessHandle process = ProcessHandle.of(server).orElseThrow();
        process.destroyForcibly();
        process.onExit().get(1, TimeUnit.MINUTES);
        runi.run("server", "start").exits(0);
        // The next minute may have come meanwhile.
        assertThat(
                        runs("--trigger=schedule").findValuesAsText("started").stream()
                                .map(it -> (Instant.parse(it).getEpochSecond() - second) / 60))
                .isNotEmpty()
                .doesNotHaveDuplicates();
        assertThat(runi.folder().resolve("out/validated_trades.json")).isNotEmptyFile();
    }

    private void aCallIsKeptUntilAServerStartsItsOneRun() throws Exception {
        // A warm kernel is not a server, so it starts no run.
        runi.warm();
        runi.run("deploy", "--dag", Trade.DAG, "--name", "trades", "--on-hook", "loaded").exits(0);
        runi.run("fire", "loaded", "--key", "monday").exits(0);
        runi.run("fire", "loaded", "--key", "monday").exits(0);
        runi.run("server", "start").exits(0);
        assertThat(awaited()).isEqualTo("completed");

        JsonNode again = runi.run("fire", "loaded", "--key", "monday", "--json").exits(0).json();

        assertThat(runs().findValuesAsText("user")).containsExactly("the owner");
        assertThat(again.path("deployments").path("trades").path("run").asText())
                .isEqualTo(runs().path(0).path("run").asText());
    }

    /** Returns a name that a spread of one minute delays to a given second. The hash is stable. */
    static String dueAt(long second) {
        for (int i = 0; i < 10_000; i++) {
            CRC32 hash = new CRC32();
            hash.update(("my-data-herd/trades" + i).getBytes(StandardCharsets.UTF_8));
            if (hash.getValue() % 60 == second) {
                return "trades" + i;
            }
        }
        throw new AssertionError("no name is due at second " + second);
    }

    private JsonNode runs(String... options) {
        return runi.run(Trade.concat(options, "runs", "list", "--json"))
                .exits(0)
                .json()
                .path("runs");
    }

    /** Returns the outcome of the first run, which starts within a minute. */
    private String awaited() throws InterruptedException {
        // This is cheaper to poll than the run list.
        Path output = runi.folder().resolve("out/validated_trades.json");
        for (int i = 0; i < 1_000 && Files.notExists(output); i++) {
            TimeUnit.MILLISECONDS.sleep(100);
        }
        for (int i = 0; i < 200; i++) {
            String status = runs().path(0).path("status").asText();
            if (status.equals("completed") || status.equals("failed")) {
                return status;
            }
            TimeUnit.MILLISECONDS.sleep(500);
        }
        return "none";
    }
}
