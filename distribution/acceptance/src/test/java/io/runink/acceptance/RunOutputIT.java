package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows a run whose program and step function print a secret, and whose program then fails. */
final class RunOutputIT {

    private static final String SECRET = "p@ss/" + Canary.VALUE + "\"1";

    /** The function assembles the secret, which would otherwise be in the DAG's jar. */
    private static final String CONTRACT =
            """
            import io.runink.api.*;
            import java.io.*;

            class Items {
                @Contract(id = "item", version = "1.0.0", owner = "sales")
                record Item(@Required String id) {}

                @Step("Talk")
                static Item talk(Item item) {
                    String secret = new StringBuilder("1\\"yranacqz/ss@p").reverse().toString();
                    System.out.println("function " + secret);
                    new PrintStream(new FileOutputStream(FileDescriptor.err), true)
                            .println("native " + secret);
                    return item;
                }
            }
            """;

    /** At level process, it runs in the workspace, and so sees the file 'go'. */
    private static final String SCRIPT =
            """
            printf 'plain %s\\n' "$TOKEN" > /dev/stderr
            printf '\\033[31mcolored\\033[0m %s\\n' "$(printf %s "$TOKEN" | base64)" >&2
            echo "url $TOKEN" | sed 's/@/%40/; s,/,%2F,; s/"/%22/' >&2
            until [ -e go ]; do sleep 0.1; done
            printf 'giving up on %s' "$TOKEN" >&2
            exit 3
            """;

    private static final String SCENARIO =
            """
            @contract("Items.java")
            @herd("press")
            Scenario: Items
              @source("csv://items.csv", contract="Item", name="items")
              @step("Talk", name="talk")
              @step("command", run=["sh", "scripts/print.sh"], name="print", contract="Item",
                    secrets=["token"], env=["TOKEN={secret:token}"])
              @sink("csv://out.csv")
            """;

    @TempDir Path temporary;

    private LeasedServer server;
    private Runi runi;
    private TokenIssuer issuer;

    @BeforeEach
    void serve() throws Exception {
        issuer = new TokenIssuer();
        server = LeasedServer.governed();
        runi = server.workspace();
        runi.write("access/sign-in.toml", issuer.settings());
        runi.write("Items.java", CONTRACT);
        runi.write("scripts/print.sh", SCRIPT);
        runi.write("items.dsl", SCENARIO);
        runi.write("items.csv", "id\na\n");
        runi.write(
                "press.herd",
                """
                id = "press"
                [policy]
                isolation = "process"
                [grants]
                commands = ["sh"]
                """);
        runi.write(
                "press.policy",
                """
                herd = "press"
                [[permit]]
                who = ["client:reader"]
                what = ["viewer", "run.output"]
                [[permit]]
                who = ["eve"]
                what = ["engineer"]
                """);

        runi.run("herd", "apply", "press.herd").exits(0);
        runi.run("policy", "apply", "press.policy").exits(0);
        runi.given(SECRET).run("secrets", "put", "token", "--herd", "press").exits(0);
    }

    @AfterEach
    void stop() {
        server.close();
        issuer.close();
    }

    @Test
    void outputIsLiveAndHasNoSecret() throws Exception {
        String run = runi.run("run", "--scenario", "items.dsl", "--detach").exits(0).out().strip();
        String url = server.url();
        Runi remote =
                new Runi(Files.createDirectory(temporary.resolve("elsewhere")))
                        .with("RUNINK_TOKEN", issuer.token("reader"));
        Process follower = remote.start("runs", "logs", run, "--follow", "--server", url);
        try {
            Waits.await().until(() -> remote.said(follower).contains("talk | function ***"));
            Waits.await().until(() -> remote.said(follower).contains("print | url ***"));
            Waits.await()
                    .until(() ->
                            runi.run("runs", "show", run)
                                    .out()
                                    .matches("(?s).*ROWS/S.* talk +1 .*"));
            runi.write("go", "");

            assertThat(Canary.clean("follow", remote.result(follower)).exits(0).out())
                    .containsSubsequence(
                            "print | plain ***\n",
                            "print | colored ***\n",
                            "print | giving up on ***\n");
        } finally {
            follower.destroy();
        }
        assertThat(runi.run("runs", "logs", run, "--step", "talk").exits(0).out()).hasLineCount(1);
        assertThat(runi.run("runs", "show", run).out())
                .endsWith("print | giving up on ***\n")
                .doesNotContain("talk | ");
        assertThat(runi.run("runs", "show", run, "--as", "eve").exits(0).out())
                .doesNotContain("giving up");
        assertThat(runi.run("runs", "logs", run, "--as", "eve").err()).contains("'run.output'");
        assertThat(Canary.clean("run", runi.run("run", "--scenario", "items.dsl")).err())
                .containsSubsequence("RNK-AGENT-011", "print | giving up on ***");
        assertThat(runi.folder().resolve(".runink/logs/slices.log"))
                .content()
                .contains("native ***");
        assertThat(Canary.holding(runi.folder())).isEmpty();
    }
}
