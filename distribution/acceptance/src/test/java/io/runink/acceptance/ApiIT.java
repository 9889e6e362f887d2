package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests the API of a real server, including the examples in its documentation. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ApiIT {

    private static final String SHOP =
            """
            import io.runink.api.*;
            @Contract(id = "sale", version = "1.0.0")
            record Sale(@Required long id, @GreaterThan("0") double price, @Pii String buyer) {}
            """;

    private static final String SALES =
            """
            @herd("api")
            @contract("Sale.java")
            Feature: sales
            Scenario: sales
              @source("csv://sales.csv", contract="Sale")
              @sink("csv://out/sales/", name="sold", mode="append", reveal="buyer")
              @dlq("json://out/unsold.json")
            """;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient client = HttpClient.newHttpClient();
    private LeasedServer server;
    private Runi runi;
    private URI api = URI.create("unset:/");
    private String cookie = "";

    @BeforeAll
    void start() throws Exception {
        server = LeasedServer.acquire();
        runi = Trade.workspace(server.workspace(), "api");
        Trade.compile(runi).exits(0);
        Trade.synth(runi, "--rows", "100").exits(0);
        runi.run("run", "--dag", Trade.DAG, "--isolation", FiveCommandsTest.level()).exits(0);
        URI link = URI.create(runi.run("open", "--print").exits(0).out().strip());
        api = link.resolve("../api/v1/");
        HttpResponse<String> opened =
                client.send(
                        HttpRequest.newBuilder(link).build(), HttpResponse.BodyHandlers.ofString());
        cookie = opened.headers().firstValue("set-cookie").orElseThrow().replaceFirst(";.*", "");
    }

    /**
     * Calls the API and validates the response against its description.
     *
     * @param path the path relative to the API, with parameters in braces: {@code runs/{7f}/why}
     * @param body the request body, or null for a GET
     */
    private JsonNode ask(int status, String path, @Nullable Map<String, ?> body) throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(api.resolve(path.replaceAll("[{}]", "")))
                        .headers("Cookie", cookie, "Content-Type", "application/json");
        HttpResponse<String> answer =
                client.send(
                        body == null
                                ? request.build()
                                : request.POST(
                                                HttpRequest.BodyPublishers.ofString(
                                                        JSON.writeValueAsString(body)))
                                        .build(),
                        HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).as("%s: %s", path, answer.body()).isEqualTo(status);
        JsonNode document = JSON.readTree(answer.body());
        if (status < 300 && !path.equals("openapi.json")) {
            String place = path.replaceAll("\\?.*", "").replaceAll("\\{[^}]*}", "{}");
            JsonNode description = ask(200, "openapi.json", null);
            description
                    .path("paths")
                    .properties()
                    .forEach(it -> {
                        if (it.getKey().replaceAll("\\{[^}]*}", "{}").equals("/" + place)) {
                            JsonNode schema =
                                    it.getValue()
                                            .path(body == null ? "get" : "post")
                                            .path("responses")
                                            .path(String.valueOf(status))
                                            .at("/content/application~1json/schema");
                            assertThat(schema.isObject()).isTrue();
                            assertThat(
                                            new ResponseSchema(description)
                                                    .faults(path, schema, document))
                                    .isEmpty();
                        }
                    });
        }
        return document;
    }

    /** A run of a shop that rejects three of four sales. */
    private String sales() throws IOException {
        Files.writeString(runi.folder().resolve("Sale.java"), SHOP);
        Files.writeString(runi.folder().resolve("sales.dsl"), SALES);
        Files.writeString(
                runi.folder().resolve("sales.csv"),
                "id,price,buyer\n1,5,ann\n2,-7,bob\n3,x,cid\n4,-1,dot\n");
        return runi.run("run", "--scenario", "sales.dsl", "--json")
                .exits(0)
                .json()
                .path("run")
                .asText();
    }

    @AfterAll
    void stop() {
        client.close();
        server.close();
    }

    /** The example of a language in docs/reference/api.md. */
    private static String example(String language) throws IOException {
        Path page = Path.of(System.getProperty("runink.checkout")).resolve("docs/reference/api.md");
        Matcher block =
                Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                        .matcher(Files.readString(page));
        assertThat(block.find()).isTrue();
        return block.group(1);
    }

    private String executed(List<String> program) throws IOException, InterruptedException {
        Path out = Files.createTempFile(runi.folder(), "out", ".txt");
        ProcessBuilder builder = new ProcessBuilder(program).directory(runi.folder().toFile());
        Path bin = Path.of(System.getProperty("runink.distribution")).resolve("bin");
        builder.environment().merge("PATH", bin.toString(), (path, first) -> first + ":" + path);
        builder.environment().put("CI", "true");
        builder.redirectErrorStream(true).redirectOutput(out.toFile());
        Process process = builder.start();
        assertThat(process.waitFor(120, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).describedAs(Files.readString(out)).isZero();
        return Files.readString(out);
    }

    @Test
    void theLinesOfCurlStartARunAndFetchItsReport() throws Exception {
        JsonNode run = new ObjectMapper().readTree(executed(List.of("sh", "-euc", example("sh"))));
        assertThat(run.get("status").asText()).isEqualTo("completed");
        assertThat(run.at("/report/rows/read").asLong()).isEqualTo(100);
    }

    @Test
    void theProgramInPythonDoesTheSame() throws Exception {
        assertThat(executed(List.of("python3", "-c", example("python")))).contains("'read': 100");
    }

    @Test
    void aGeneratedTypeScriptClientSubmitsFollowsAndListsRuns() throws Exception {
        Path console =
                Path.of(System.getProperty("runink.checkout"))
                        .resolve("bundles/adapters/io.runink.web/src/main/console");
        Path modules = console.resolve("node_modules");
        assumeTrue(
                Boolean.getBoolean("runink.browser") || Files.exists(modules),
                "built without -Pweb");
        // Node finds the client's libraries in a parent folder of the compiled file.
        Path out = modules.resolve(".cache/client");
        executed(
                List.of(
                        "node",
                        modules + "/typescript/bin/tsc",
                        "--project",
                        console + "/test/tsconfig.client.json",
                        "--outDir",
                        out.toString()));
        Files.writeString(out.resolve("package.json"), "{\"type\": \"module\"}");
        String dag =
                ask(200, "runs?herd=api", null)
                        .at("/runs")
                        .valueStream()
                        .toList()
                        .getLast()
                        .path("dag")
                        .asText();

        assertThat(executed(List.of("node", out + "/test/client.js", api.toString(), cookie, dag)))
                .contains("completed: 100 rows read");
    }

    @Test
    void aStartSaysWhyItOffersNoConsole(@TempDir Path folder) throws IOException {
        assertThat(runi.run("server", "start", "--http", "127.0.0.1:1").exits(2).err())
                .contains("RNK-KERNEL-017", "runi server restart --http=127.0.0.1:1");
        String taken = URI.create(server.url()).getAuthority();
        Runi other = new Runi(Files.createDirectory(folder.resolve("other")));
        try {
            assertThat(other.run("server", "start", "--http", taken).exits(5).err())
                    .contains("RNK-KERNEL-018", "RNK-WEB-001");
        } finally {
            other.run("server", "stop").exits(0);
        }
    }

    @Test
    void rejectedRowsAreCountedTriedSentAgainAndDiscarded() throws Exception {
        String run = sales();
        String queue = "quarantine/{" + run + "}";
        JsonNode groups = ask(200, "quarantine/groups?by=rule&herd=api&pipeline=sales", null);
        assertThat(groups.path("groups").findValuesAsText("name"))
                .contains("price.greater-than", "price.type");
        JsonNode second = ask(200, queue + "?rows=2", null).path("rows");
        assertThat(second).hasSize(1);
        assertThat(second.at("/0/record/price").asText()).isEqualTo("x");

        // Repairs by an expression, and by resubmitting returned rows with one value corrected.
        Map<String, ?> negated =
                Map.of("rule", "price.greater-than", "set", List.of("price = price * -1.0"));
        assertThat(ask(200, queue + "/fix", negated).path("pass").asInt()).isEqualTo(2);
        Map<String, ?> revealing = Map.of("set", "id = buyer");
        assertThat(ask(403, queue + "/fix", revealing).path("code").asText())
                .isEqualTo("RNK-QUARANTINE-013");
        ((ObjectNode) second.at("/0/record")).put("price", "9");
        Map<String, ?> corrected = Map.of("corrections", second.path(0).toString());
        assertThat(ask(200, queue + "/fix", corrected).path("pass").asInt()).isOne();
        assertThat(ask(200, queue + "?open=true", null).path("rows")).hasSize(3);

        JsonNode replay = ask(202, queue + "/replay", corrected);
        assertThat(replay.path("parent").asText()).isEqualTo(run);
        String next = "runs/{" + replay.path("run").asText() + "}";
        JsonNode ended = ask(200, next + "?wait=60s", null);
        assertThat(ended.at("/report/rows/written").asInt()).isOne();
        JsonNode settled = ask(200, queue + "?rows=2", null).at("/rows/0");
        assertThat(settled.path("replayedBy")).isEqualTo(replay.path("run"));

        Map<String, ?> discard = Map.of("rows", "1,3", "reason", "a test");
        assertThat(ask(200, queue + "/discard", discard).path("discarded").asInt()).isEqualTo(2);
        assertThat(ask(409, queue + "/discard", discard).path("code").asText())
                .isEqualTo("RNK-QUARANTINE-001");
        ask(400, queue + "/discard", Map.of("rows", "1"));
        ask(400, "quarantine/{out%2Funsold.json}/fix", Map.of());
    }

    @Test
    void aRunProvesWhatItWroteAndWhereItsRowsCameFrom() throws Exception {
        String run = "runs/{" + sales() + "}";
        String payload = ask(200, run + "/receipt", null).path("payload").asText();
        JsonNode statement = JSON.readTree(Base64.getDecoder().decode(payload));
        assertThat(statement.at("/predicate/rows/quarantined").asInt()).isEqualTo(3);
        JsonNode missing = ask(200, run + "/missing", Map.of("key", "id=999"));
        assertThat(missing.path("verdict").asText()).isEqualTo("absent");
        assertThat(ask(200, run + "/verify", null).path("outputs").findValuesAsText("state"))
                .containsExactly("same", "same");
        assertThat(ask(200, run + "/repeat", Map.of()).path("same").asBoolean()).isTrue();

        JsonNode output = ask(200, run + "/lineage", null).at("/outputs/0");
        assertThat(output.path("name").asText()).isEqualTo("sold");
        assertThat(output.at("/columns/buyer/0/column").asText()).isEqualTo("buyer");
        assertThat(output.at("/columns/buyer/0/uri").asText()).endsWith("/sales.csv");

        JsonNode written = ask(200, run + "/origin?output=sold&row=1", null);
        assertThat(written.path("verdict").asText()).isEqualTo("written");
        assertThat(written.at("/from/file").asText()).isEqualTo("sales.csv");
        assertThat(written.at("/from/line").asInt()).isEqualTo(2);
        JsonNode rejected = ask(200, run + "/origin?output=dlq&row=2", null);
        assertThat(rejected.at("/from/line").asInt()).isEqualTo(4);
        assertThat(rejected.path("record").toString()).contains("\"x\"").doesNotContain("cid");

        ask(400, run + "/origin?output=sold", null);
        ask(400, run + "/origin?output=sales.csv&row=1", null);
        ask(404, run + "/origin?output=sold&row=2", null);
        // Its dead-letter queue now belongs to the next run, and reports that.
        sales();
        assertThat(ask(409, run + "/origin?output=dlq&row=2", null).path("code").asText())
                .isEqualTo("RNK-WHY-002");
    }
}
