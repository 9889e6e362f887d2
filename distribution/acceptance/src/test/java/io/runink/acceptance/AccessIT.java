package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests policies and the decision log through the CLI. */
final class AccessIT {

    private static final String POLICY =
            """
            herd = "orchard"

            [[permit]]
            who = ["alice@example.com"]
            what = ["engineer"]

            [[expect]]
            who = "alice@example.com"
            what = "run.start"
            decision = "permit"
            """;

    @TempDir Path temporary;

    private LeasedServer server;
    private Runi runi = new Runi(Path.of("unset"));

    @BeforeEach
    void serveTwoHerds() throws IOException {
        server = LeasedServer.governed();
        runi = server.in(Files.createDirectory(temporary.resolve("workspace")));
        for (String herd : List.of("orchard", "creamery")) {
            Files.writeString(runi.folder().resolve(herd + ".herd"), "id = \"" + herd + "\"\n");
            runi.run("herd", "apply", herd + ".herd").exits(0);
        }
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void aUserSeesAndDoesWhatAPolicyPermitsAndTheLogProvesIt() throws Exception {
        String alice = "alice@example.com";
        Files.writeString(runi.folder().resolve("orchard.policy"), POLICY);
        assertThat(runi.run("herd", "list", "--json", "--as", alice).exits(0).json().at("/herds"))
                .isEmpty();
        runi.run("policy", "test", "orchard.policy").exits(0);
        runi.run("policy", "apply", "orchard.policy").exits(0);
        assertThat(runi.run("herd", "list", "--as", alice).exits(0).out())
                .contains("orchard")
                .doesNotContain("creamery");
        Runi.Result refused = runi.run("herd", "apply", "orchard.herd", "--json", "--as", alice);
        assertThat(refused.exits(4).codes()).containsExactly("RNK-BARN-016");

        String key =
                runi.run("log", "export", "--out", "export", "--json")
                        .exits(0)
                        .json()
                        .path("key")
                        .asText();
        Path entries = runi.folder().resolve("export/entries.jsonl");
        assertThat(entries).content().doesNotContain(alice);
        // The log also has the denials of earlier classes.
        assertThat(Files.readAllLines(entries))
                .anySatisfy(it ->
                        assertThat(it).contains("\"permitted\":false", "orchard", "herd.write"));
        assertThat(verified(key)).isZero();
        Files.writeString(
                entries,
                Files.readString(entries).replace("\"permitted\":false", "\"permitted\":true"));
        assertThat(verified(key)).isEqualTo(1);
        runi.run("log", "verify", "export").exits(1);
    }

    /** Verifies with only the library, as an auditor would. */
    private int verified(String key) throws IOException, InterruptedException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-cp",
                        Runi.distribution().resolve("lib/bundles/io.runink.ledger.jar").toString(),
                        "io.runink.ledger.Verifier",
                        "export",
                        key)
                .directory(runi.folder().toFile())
                .redirectErrorStream(true)
                .redirectOutput(temporary.resolve("verified").toFile())
                .start()
                .waitFor();
    }

    @Test
    void exportsVerifyAcrossARotationOfTheSigningKey() throws Exception {
        String former =
                runi.run("log", "export", "--out", "before", "--json")
                        .exits(0)
                        .json()
                        .path("key")
                        .asText();
        runi.run("log", "keys", "--rotate", "--as", "alice@example.com").exits(4);
        JsonNode keys = runi.run("log", "keys", "--rotate", "--json").exits(0).json();
        assertThat(keys.path("former")).extracting(JsonNode::asText).containsExactly(former);
        runi.run("log", "verify", "before").exits(0);
        runi.run("log", "export", "--out", "export", "--since", "before/checkpoint").exits(0);
        assertThat(verified(keys.path("current").asText())).isZero();
        assertThat(verified(former)).isEqualTo(1);
        String both = keys.path("current").asText() + "," + former;
        runi.run("log", "verify", "export", "--since", "before/checkpoint", "--key", both).exits(0);
        assertThat(runi.run("log", "list").out()).contains("signing-key:rotate");
    }

    @Test
    void theKernelSendsOnlySecretsThatTheAuthorMayChange() throws IOException {
        runi.write(
                "all.policy",
                """
                herd = "*"

                [[permit]]
                who = ["bob"]
                what = ["node.write"]

                [[permit]]
                who = ["bob"]
                what = ["secret.write"]
                when = "herd == 'orchard' && on == 'hook'"
                """);
        runi.run("policy", "apply", "all.policy").exits(0);
        for (String secret : List.of("hook", "database")) {
            runi.given("open").run("secrets", "put", secret, "--herd", "orchard").exits(0);
        }
        String receiver = "receivers put team openlineage url=http://127.0.0.1:1 token=";
        for (String command : List.of(receiver, "barn store s3://127.0.0.1:1/lake --secret=")) {
            for (String secret : List.of("orchard/database", "orchard/absent", "creamery/hook")) {
                assertThat(runi.run((command + secret + " --as bob").split(" ", -1)).exits(4).err())
                        .contains("may not 'secret.write'");
            }
        }
        runi.run((receiver + "orchard/hook --as bob").split(" ", -1)).exits(0);
    }
}
