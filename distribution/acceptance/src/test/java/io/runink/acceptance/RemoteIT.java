package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests remote access by programs and by users of the CLI. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RemoteIT {

    /** Copies a file within a folder. */
    private static String scenario(String folder) {
        return """
        @herd("farm")
        Scenario: Copy
          @source("csv://%1$s/in.csv", contract="Row")
          @sink("csv://%1$s/out.csv")
        """
                .formatted(folder);
    }

    private LeasedServer leased;
    private Runi server = new Runi(Path.of("unset"));
    private Runi elsewhere = new Runi(Path.of("unset"));
    private TokenIssuer issuer;
    private String url = "";

    @BeforeAll
    void serve(@TempDir Path temporary) throws Exception {
        issuer = new TokenIssuer();
        leased = LeasedServer.governed();
        server = leased.workspace();
        write(server, "access/sign-in.toml", issuer.settings());
        write(server, "farm.herd", "id = \"farm\"\n[policy]\nisolation = \"process\"\n");
        write(server, "farm.policy", policy("farm", "engineer"));
        server.run("herd", "apply", "farm.herd").exits(0);
        server.run("policy", "apply", "farm.policy").exits(0);
        url = leased.url();
        elsewhere =
                new Runi(Files.createDirectory(temporary.resolve("elsewhere")))
                        .with("RUNINK_TOKEN", issuer.token("nightly"));
        write(
                elsewhere,
                "Row.java",
                """
                import io.runink.api.Contract;

                @Contract(id = "row", version = "1.0.0")
                record Row(String id) {}
                """);
    }

    @AfterAll
    void stop() {
        leased.close();
        issuer.close();
    }

    private static void write(Runi runi, String name, String text) throws IOException {
        Path file = runi.folder().resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private static String policy(String herd, String role) {
        return "herd = \"%s\"\n[[permit]]\nwho = [\"client:nightly\"]\nwhat = [\"%s\"]\n"
                .formatted(herd, role);
    }

    private String compiled(String folder) throws IOException {
        write(elsewhere, "copy.dsl", scenario(folder));
        SharedServer.in(elsewhere.folder())
                .run(
                        "compile",
                        "--scenario",
                        "copy.dsl",
                        "--contract",
                        "Row.java",
                        "--out",
                        "c.jar")
                .exits(0);
        return "c.jar";
    }

    /** Returns a client whose requests a running kernel sends, so that each need not boot one. */
    private Runi warmClient() throws GeneralSecurityException {
        return SharedServer.in(elsewhere.folder()).with("RUNINK_TOKEN", issuer.token("nightly"));
    }

    @Test
    void aCommandAnswersElsewhereAsItDoesThere() throws GeneralSecurityException {
        for (List<String> command :
                List.of(
                        List.of("herd", "list"),
                        List.of("whoami", "--json"),
                        List.of("runs", "show", "7f"),
                        List.of("herd", "show", "dairy", "--json"))) {
            String[] words = command.toArray(String[]::new);
            String[] there = Trade.concat(new String[] {"--as", "client:nightly"}, words);
            Runi.Result answer =
                    warmClient().run(Trade.concat(new String[] {"--server", url}, words));
            assertThat(answer).as("%s", command).isEqualTo(server.run(there));
        }

        Runi.Result backup = elsewhere.run("barn", "backup", "b", "--json", "--server", url);
        assertThat(backup.exits(2).codes()).containsExactly("RNK-WEB-014");
        assertThat(
                        warmClient()
                                .run("runs", "log", "7f", "--as", "eve", "--server", url)
                                .exits(2)
                                .err())
                .startsWith("RNK-WEB-014");
    }

    @Test
    void aProgramElsewhereSendsItsDataAndItsPipelineAndFetchesTheReport() throws Exception {
        write(elsewhere, "in.csv", "id\na\nb\n");
        String dag = compiled("herds/farm");
        elsewhere
                .run(
                        "server",
                        "put",
                        "--herd",
                        "farm",
                        "--name",
                        "in.csv",
                        "in.csv",
                        "--server",
                        url)
                .exits(0);
        Runi.Result run = elsewhere.run("run", "--dag", dag, "--json", "--server", url).exits(0);
        assertThat(run.json().at("/rows/written").asLong()).isEqualTo(2);
        assertThat(server.folder().resolve("herds/farm/out.csv")).hasContent("id\na\nb");
        assertThat(elsewhere.folder().resolve(".runink")).doesNotExist();

        String digest = run.json().path("dag").asText();
        HttpResponse<String> deployed =
                put(
                        "deployments/copy",
                        HttpRequest.BodyPublishers.ofString(
                                "{\"dag\": \"%s\", \"on-hook\": \"come\"}".formatted(digest)));
        assertThat(deployed.statusCode()).as(deployed.body()).isEqualTo(200);
        Path data = elsewhere.folder().resolve("in.csv");
        HttpResponse<String> other =
                put(
                        "herds/farm/files/in%2Fmore.csv?digest=" + digest,
                        HttpRequest.BodyPublishers.ofFile(data));
        assertThat(other.statusCode()).as(other.body()).isEqualTo(400);
        assertThat(put("herds/farm/files/in%2Fmore.csv", HttpRequest.BodyPublishers.ofFile(data)))
                .satisfies(it -> assertThat(it.body()).contains("herds/farm/in/more.csv"));
    }

    private HttpResponse<String> put(String path, HttpRequest.BodyPublisher body) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                    HttpRequest.newBuilder(URI.create(url).resolve("api/v1/" + path))
                            .header("Authorization", "Bearer " + issuer.token("nightly"))
                            .header("Content-Type", "application/json")
                            .PUT(body)
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    @Test
    void nothingFromElsewhereNamesFilesBeyondTheFolderOfItsHerd() throws Exception {
        Runi client = warmClient();
        for (String folder : List.of("herds/farm/../..", "herds/dairy", "/etc", "data")) {
            String dag = compiled(folder);
            assertThat(client.run("run", "--dag", dag, "--server", url).exits(4).err())
                    .contains("RNK-CLI-017", "expected a path under 'herds/farm'");
        }
        write(elsewhere, "in.csv", "id\n");
        for (String name : List.of("a/../../b", "/x.csv", "../x.csv", ".x")) {
            client.run("server", "put", "--herd=farm", "--name", name, "in.csv", "--server", url)
                    .exits(2);
        }
    }

    @Test
    void aPolicyGoesWithItsCommand() throws Exception {
        write(elsewhere, "farm.policy", policy("farm", "administrator"));
        assertThat(
                        warmClient()
                                .run("policy", "apply", "farm.policy", "--server", url)
                                .exits(4)
                                .err())
                .contains("may not 'policy.write' in herd 'farm'");
    }
}
