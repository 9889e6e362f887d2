package io.runink.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Principal;
import io.runink.json.Json;
import io.runink.servicekit.forward.CommandStream;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RemoteCommandsTest {

    private WebFixture bench;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        Files.createDirectory(folder.resolve("run"));
        bench = new WebFixture(folder, "/");
    }

    @AfterAll
    void stop() {
        bench.close();
    }

    @BeforeEach
    void reset() {
        bench.executed.clear();
        bench.beforeOutput = _ -> {};
    }

    private HttpResponse<String> run(String words) {
        return bench.post(
                "/api/v1/commands",
                Json.text(Map.of("arguments", List.of(words.split(" ", -1)))),
                "Authorization",
                "Bearer eve",
                "Content-Type",
                "application/json");
    }

    private HttpResponse<String> withFile(String user, int bytes, String... words) {
        Map<String, Object> file = Map.of("name", "a.yaml", "content", new byte[bytes]);
        String body = Json.text(Map.of("arguments", List.of(words), "file", file));
        return bench.post("/api/v1/commands", body, "Authorization", "Bearer " + user);
    }

    @Test
    void onlyACallerWhoMayUploadCanSendALargeRequest() {
        assertThat(withFile("nobody", 1 << 20, "policy", "apply", "a.yaml").statusCode())
                .isEqualTo(413);
        assertThat(withFile("eve", 1 << 20, "policy", "apply", "a.yaml").statusCode())
                .isEqualTo(200);
    }

    @Test
    void aFileIsAcceptedOnlyByACommandThatTakesOne() {
        assertThat(withFile("eve", 1, "contract", "drift", "a.yaml").body())
                .contains("RNK-WEB-014");
        assertThat(withFile("eve", 1, "contract", "export", "--format=sql", "a.yaml").statusCode())
                .isEqualTo(200);
        assertThat(bench.received.getLast()).hasFileName("a.yaml");
    }

    @Test
    void theResponseHasTheOutputAndTheExitStatus() {
        bench.next = new WebFixture.CommandResult(1, "a\nß");
        HttpResponse<String> response = run("runs list --since 2027-01-01 --limit=3");
        assertThat(response.body()).isEqualTo("{\"out\":\"a\\nß\"}\n{\"exit\":1}\n");
        assertThat(bench.executed.getFirst().arguments())
                .containsExactly("runs", "list", "--since", "2027-01-01", "--limit=3");
        assertThat(bench.executed.getFirst().caller()).isEqualTo(Principal.user("eve"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "runs rows 7f -n 5 --json",
                "runs artifacts 7f",
                "runs artifacts 7f compiled.sql",
                "contract show payment",
                "run --dag sha256:0000000000000000000000000000000000000000000000000000000000000000",
                "contract history -- --as=bob",
                "quarantine fix 7f --rows 1-5 --set price=9",
                "run --env-herd=shop --set country=FR",
                "why 7f --output orders --row 3",
                "apply --back --json --herd=shop --project=shop --accept=mask:a --accept=mask:b",
                "engine add big spark://there:7077 --staging /shared",
            })
    void anAllowedCommandIsExecuted(String words) {
        assertThat(run(words).statusCode()).isEqualTo(200);
        assertThat(bench.executed).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "barn backup /tmp/x",
                "runs list --as bob",
                "runs list --as=bob",
                "run --dag dags/x.jar",
                "run --plugin x.jar --dag sha256:0",
                "explain --scenario /etc/passwd",
                "explain --svg x.svg --dag sha256:0",
                "receivers put x command path=/bin/sh",
                "receivers put x webhook ca=/etc/passwd",
                "policy apply /etc/passwd",
                "herd list more",
                "why /home/orders.csv:42",
                "deployments show orders.csv:42",
                "quarantine fix out/rejected.json",
                "quarantine replay 7f --file=corrected.jsonl",
                "quarantine replay 7f --file=<{corrections}",
                "runs receipt 7f --verify=receipt.json",
                "engine add big spark://there:7077 --staging /shared --spark-home /tmp",
            })
    void anyOtherCommandIsRejected(String words) {
        HttpResponse<String> response = run(words);
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("RNK-WEB-014");
        assertThat(bench.executed).isEmpty();
    }

    /** Loses the response within its third line, while the command is still running. */
    private int reconnectAs(String user, StringBuilder out) throws Exception {
        Semaphore lost = new Semaphore(0);
        bench.next = new WebFixture.CommandResult(3, "c");
        bench.beforeOutput =
                it -> {
                    it.started().accept("workflow 'w1'");
                    it.out().print("a");
                    it.out().print("b");
                    lost.acquireUninterruptibly();
                };
        HttpRequest.Builder request =
                HttpRequest.newBuilder(bench.url("/api/v1/commands"))
                        .header("Authorization", "Bearer " + user)
                        .POST(
                                HttpRequest.BodyPublishers.ofString(
                                        "{\"arguments\": [\"runs\", \"list\"]}"));
        try (HttpClient client = HttpClient.newHttpClient()) {
            CommandStream stream =
                    new CommandStream(
                            client,
                            request,
                            text -> {
                                out.append(text);
                                lost.release(text.equals("b") ? 1 : 0);
                            },
                            _ -> {});
            byte[] start;
            try (InputStream response =
                    client.send(
                                    request.setHeader("Authorization", "Bearer eve").build(),
                                    HttpResponse.BodyHandlers.ofInputStream())
                            .body()) {
                start =
                        response.readNBytes(
                                "{\"started\":\"workflow 'w1'\"}\n{\"out\":\"a\"}\n{\"ou".length());
            }
            return stream.relay(new ByteArrayInputStream(start));
        } finally {
            lost.release();
        }
    }

    @Test
    void aClientThatReconnectsReceivesEachLineOnce() throws Exception {
        StringBuilder out = new StringBuilder();

        assertThat(reconnectAs("eve", out)).isEqualTo(3);
        assertThat(out).hasToString("abc");
        assertThat(bench.executed).hasSize(1);
    }

    @Test
    void anotherUserCannotReconnectAndTheErrorNamesTheWork() {
        StringBuilder out = new StringBuilder();

        assertThatThrownBy(() -> reconnectAs("nobody", out))
                .hasMessageContainingAll(
                        "RNK-CLI-040", "workflow 'w1' is unknown", "runi workflows list");
        assertThat(out).hasToString("a");
        assertThat(bench.executed).hasSize(1);
    }
}
