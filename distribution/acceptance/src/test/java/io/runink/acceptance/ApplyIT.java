package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A CI job applies its checkout to a server that has none of its files. */
final class ApplyIT {

    @TempDir Path temporary;

    private Runi server = new Runi(Path.of("unset"));
    private Runi job = new Runi(Path.of("unset"));
    private TokenIssuer issuer;

    @BeforeEach
    void serve() throws Exception {
        issuer = new TokenIssuer();
        server = new Runi(Files.createDirectory(temporary.resolve("server")));
        server.write("access/sign-in.toml", issuer.settings());
        server.write("herds/mill/data/in.csv", "id\na\n");
        server.write(
                "mill.herd",
                """
                id = "mill"
                [policy]
                isolation = "sandbox"
                [grants]
                commands = ["sh"]
                """);
        server.write(
                "mill.policy",
                """
                herd = "mill"
                [[permit]]
                who = ["client:ci"]
                what = ["engineer", "herd.write"]
                """);
        // Only so that its commands do not each start a kernel.
        job = SharedServer.in(Files.createDirectory(temporary.resolve("job")));
        job.with("RUNINK_TOKEN", issuer.token("ci"));
        start();
        server.run("herd", "apply", "mill.herd").exits(0);
        server.run("policy", "apply", "mill.policy").exits(0);
        job.write(
                "contracts/Row.java",
                """
                import io.runink.api.Contract;

                @Contract(id = "applied-row", version = "1.0.0")
                record Row(String id) {}
                """);
        job.write("scripts/copy.sh", "cat\n");
    }

    @AfterEach
    void stop() {
        server.run("server", "stop");

        issuer.close();
    }

    private void start() throws IOException {
        server.run("server", "start", "--http", "127.0.0.1:0").exits(0);
        job.write(
                "environments/prod.toml",
                """
                server = "%s"
                herd = "mill"
                [connections.data]
                address = "herds/mill/data"
                """
                        .formatted(status().path("http").asText()));
    }

    private JsonNode status() {
        return server.run("server", "status", "--json").exits(0).json();
    }

    private void scenarios(String version) throws IOException {
        for (String name : List.of("one", "two")) {
            job.write(
                    "features/" + name + ".dsl",
                    """
                    @contract("contracts/Row.java")
                    @on(hook="%1$s")
                    Scenario: Copy %1$s
                      @source("csv://{data}/in.csv", contract="Row")
                      @step("command", run=["sh", "scripts/copy.sh"], wire="jsonl", contract="Row")
                      @sink("csv://{data}/%1$s-%2$s.csv")
                    """
                            .formatted(name, version));
        }
    }

    private List<String> dags() {
        return server.run("deployments", "list", "--json")
                .exits(0)
                .json()
                .path("deployments")
                .findValuesAsText("dag");
    }

    @Test
    void anApplySurvivesTheDeathOfTheServerAndIsRolledBack() throws Exception {
        scenarios("old");
        assertThat(job.run("apply", "--env", "prod").exits(0).out())
                .contains("created   copy-one", "created   copy-two");
        List<String> old = dags();
        scenarios("new");
        job.run("plan", "--env", "prod", "--out", "plan.json").exits(0);
        assertThat(job.run("apply", "plan.json", "--env", "prod", "--back").exits(2).err())
                .contains("--back");

        killWhileApplying();
        start();
        List<String> survived = dags();
        job.run("apply", "plan.json").exits(0);

        assertThat(dags()).hasSize(2).doesNotContainAnyElementsOf(old);
        assertThat(survived).isIn(old, dags());
        assertThat(job.run("apply", "plan.json").exits(0).out()).contains("already applied");
        assertThat(job.run("apply", "--env", "prod", "--back").exits(0).out())
                .contains("Data was not rolled back");
        assertThat(dags()).isEqualTo(old);
        assertThat(job.run("apply", "plan.json").exits(4).err()).startsWith("RNK-APPLY-001");
        scenarios("other");
        assertThat(job.run("apply", "plan.json").exits(4).err()).startsWith("RNK-APPLY-002");

        String run =
                job.run("deployments", "run", "copy-one", "--env", "prod").exits(0).out().strip();
        server.run("runs", "show", run, "--wait", "60s").exits(0);
        assertThat(server.folder().resolve("herds/mill/data/one-old.csv")).hasContent("id\na");
    }

    /** Kills the server when it begins to store the new DAGs. */
    private void killWhileApplying() throws Exception {
        ProcessHandle process = ProcessHandle.of(status().path("pid").asLong()).orElseThrow();
        Path dags = server.home().resolve("dags");
        try (WatchService watcher = dags.getFileSystem().newWatchService()) {
            dags.register(watcher, StandardWatchEventKinds.ENTRY_CREATE);
            Process apply = job.start("apply", "plan.json");
            assertThat(watcher.poll(60, TimeUnit.SECONDS)).isNotNull();
            process.destroyForcibly();
            process.onExit().get();
            job.result(apply);
        }
    }
}
