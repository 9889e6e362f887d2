package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the portable jar, and verifies that it loads no class that calls Linux. */
final class PortableClientIT {

    @TempDir static Path cache;
    @TempDir Path temporary;

    private Runi client;

    @BeforeEach
    void createWorkspace() throws IOException {
        String version = Files.readString(Runi.distribution().resolve("VERSION")).strip();
        Path jar =
                Path.of(
                        System.getProperty("runink.checkout"),
                        "distribution/client/target/runink-client-" + version + "-portable.jar");
        Path options = Files.writeString(temporary.resolve("options"), Runi.JAVA_OPTIONS);
        client =
                new Runi(Files.createDirectory(temporary.resolve("a laptop")))
                        .with("XDG_CACHE_HOME", cache.resolve("a cache").toString())
                        .program(
                                System.getProperty("java.home") + "/bin/java",
                                "@" + options,
                                // On Linux, root gives new files to the owner of their directory.
                                "-Dos.name=FreeBSD",
                                // As on Windows.
                                "-Dline.separator=\r\n",
                                "-Xlog:class+load:file=" + temporary.resolve("classes"),
                                "-jar",
                                jar.toString());
        client.write(
                "contracts/Row.java",
                """
                import io.runink.api.Contract;

                @Contract(id = "row", version = "1.0.0")
                record Row(String id) {}
                """);
        client.write("golden/count/in/rows.csv", "id\na\n");
        client.write(
                "features/count.dsl",
                """
                @herd("vineyard")
                @contract("contracts/Row.java")
                @golden("golden/count")
                @every(day, at="06:00", in="UTC")
                Scenario: Count
                  @source("csv://herds/vineyard/in/*.csv", contract="Row")
                  @step("sql", "SELECT count(*) AS n FROM input")
                  @sink("csv://herds/vineyard/count.csv")
                  @dlq("json://herds/vineyard/rejected.json")
                """);
    }

    private Runi.Result run(String... arguments) throws IOException {
        Runi.Result result = client.run(arguments);
        assertThat(Files.readAllLines(temporary.resolve("classes")))
                .filteredOn(it ->
                        it.matches(
                                ".* io\\.runink\\.(posix\\.(Posix|Libc)|client\\.PortableClient) .*"))
                .singleElement()
                .asString()
                .contains("PortableClient");
        assertThat(client.home()).doesNotExist();
        return result;
    }

    @Test
    void checkCompilesAndReportsTestsAsSkipped() throws IOException {
        run("fmt", "features/count.dsl").exits(0);
        assertThat(run("check").exits(0).out())
                .contains("skipped test: the portable client executes no runs")
                .containsPattern("compile +1 +0 +0");
    }

    @Test
    void commandsThatNeedAHomeAreRejected() throws IOException {
        client.write("environments/dev.toml", "herd = \"vineyard\"\n");

        assertThat(run("plugin", "remove", "csv").exits(4).err()).contains("RNK-CLI-099");
        assertThat(run("apply", "--env", "dev").exits(4).err()).contains("RNK-CLI-099");
    }

    @Test
    void itPlansWhatTheLinuxCommandPlansAndAppliesIt() throws Exception {
        try (LeasedServer server = LeasedServer.governed();
                TokenIssuer issuer = new TokenIssuer()) {
            permit(server.workspace(), issuer);
            String url = server.url();
            String token = issuer.token("ci");
            client.with("RUNINK_TOKEN", token)
                    .write(
                            "environments/prod.toml",
                            "herd = \"vineyard\"\nserver = \"" + url + "\"\n");
            JsonNode expected =
                    new Runi(client.folder())
                            .with("RUNINK_TOKEN", token)
                            .run("plan", "--env", "prod", "--json")
                            .exits(0)
                            .json();

            JsonNode plan =
                    run("plan", "--env", "prod", "--json", "--out", "plan.json").exits(0).json();
            assertThat(plan.required("bundle")).isEqualTo(expected.required("bundle"));
            run("apply", "plan.json").exits(0);
            assertThat(run("deployments", "list", "--server", url).exits(0).out())
                    .contains("count");
        }
    }

    private static void permit(Runi server, TokenIssuer issuer) throws IOException {
        server.write("access/sign-in.toml", issuer.settings());
        server.write("vineyard.herd", "id = \"vineyard\"\n[policy]\nisolation = \"sandbox\"\n");
        server.write(
                "vineyard.policy",
                """
                herd = "vineyard"
                [[permit]]
                who = ["client:ci"]
                what = ["engineer", "herd.write"]
                """);
        server.run("herd", "apply", "vineyard.herd").exits(0);
        server.run("policy", "apply", "vineyard.policy").exits(0);
    }
}
