package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks every route for every role in two herds against a reviewable table: {@code +} allowed,
 * {@code !} denied, {@code -} not found. The first sign is for the herd 'farm', which includes
 * every caller but the neighbor, who administers 'dairy'. Routes come from the server's
 * description, so new ones are included automatically. {@code -Dmatrix.update=true} regenerates the
 * table.
 *
 * <p>A permitted POST request often starts a run. Without {@code -Plong}, it is therefore sent only
 * for the first permitted caller of each herd. Requests that must fail are sent for all callers.
 */
final class RouteAccessIT {

    private static final ObjectMapper JSON = new ObjectMapper();

    private static final Path TABLE = Path.of("src/test/resources/route-access.txt");

    /** The owner is last, because its changes would affect the other callers. */
    private static final List<String> CALLERS =
            List.of(
                    "nobody",
                    "viewer",
                    "auditor",
                    "nightly",
                    "engineer",
                    "operator",
                    "administrator",
                    "neighbour",
                    "owner");

    /** Reads come first and deletions last. */
    private static final List<String> METHODS = List.of("get", "post", "put", "delete");

    private static final boolean COMPLETE = Sample.LONG || Boolean.getBoolean("matrix.update");

    /** A request without its caller. */
    private record Asked(String method, String url, String body) {}

    private record Answered(int status, String body) {}

    @TempDir Path temporary;

    private final List<String> schemaFaults = new ArrayList<>();
    private JsonNode document = json("{}");
    private final HttpClient client = HttpClient.newHttpClient();
    private final Map<String, String[]> credentials = new TreeMap<>();
    private Runi runi = new Runi(Path.of("unset"));
    private URI api = URI.create("unset:/");
    private TokenIssuer issuer;
    private String expected = "";

    @BeforeEach
    void serveTwoHerds() throws Exception {
        issuer = new TokenIssuer();
        runi = new Runi(Files.createDirectory(temporary.resolve("workspace")));
        runi.write("access/sign-in.toml", issuer.settings());
        runi.run("server", "start", "--http", "127.0.0.1:0").exits(0);
        DedicatedServer.keepMoreSlices(runi);
        String url = runi.run("server", "status", "--json").exits(0).json().path("http").asText();
        api = URI.create(url).resolve("api/v1/");
        String link = runi.run("open", "--print").exits(0).out().strip();
        HttpResponse<String> opened =
                client.send(
                        HttpRequest.newBuilder(URI.create(link)).build(),
                        HttpResponse.BodyHandlers.ofString());
        String cookie = opened.headers().firstValue("set-cookie").orElseThrow();
        credentials.put("owner", new String[] {"Cookie", cookie.replaceFirst(";.*", "")});
        for (String caller : CALLERS) {
            String[] token = {"Authorization", "Bearer " + issuer.token(caller)};
            credentials.putIfAbsent(caller, token);
        }
    }

    @AfterEach
    void stop() {
        runi.run("server", "stop");
        issuer.close();
        client.close();
    }

    /** Compiles a herd's pipeline and returns its digest. */
    private String compiled(String herd, String contract) throws IOException {
        runi.write(
                herd + "/Rows.java",
                """
                import io.runink.api.*;
                import io.runink.api.contract.Action;

                interface Rows {
                    @Contract(id = "%s", version = "1.0.0")
                    @Label(name = "subject-key", value = "id")
                    @RowCount(min = 5)
                    @OnViolation(value = Action.HOLD_PUBLISH, of = RowCount.class)
                    record Row(@Required String id) {}
                }
                """
                        .formatted(contract));
        runi.write(
                herd + "/rows.dsl",
                """
                @herd("%1$s")
                Scenario: Rows of %1$s
                  @source("csv://herds/%1$s/in.csv", contract="Row")
                  @sink("json://herds/%1$s/out/{day}.json")
                  @dlq("json://herds/%1$s/refused/{day}.json")
                """
                        .formatted(herd));
        return typed(
                        "compile --json --scenario %1$s/rows.dsl --contract %1$s/Rows.java",
                        "--out %1$s.jar", herd)
                .path("dag")
                .asText();
    }

    private JsonNode typed(String first, String second, String herd) {
        String words = (first + " " + second).formatted(herd);
        Runi.Result result = runi.run(words.split(" ", -1));
        assertThat(result.exit()).as("%s: %s", words, result).isLessThan(2);
        return result.json();
    }

    /** Creates a herd with one resource of each kind, named unlike the other herd's. */
    private HerdFixture herd(String herd, String contract, String deployment, String hook)
            throws IOException {

        runi.write("herds/" + herd + "/in.csv", "id\na\n\"\"\n");
        // ApiIT, WarehouseIT, ComplianceIT and SliceReuseIT cover such runs in processes.
        TestHerd.named(herd, runi).inThreads().apply();
        String dag = compiled(herd, contract);
        String run = run(herd, "2026-01-01");
        String published = run(herd, "2026-01-03");
        runi.run("runs", "publish", published).exits(0);
        typed(
                "deploy --json --partition day --dag %s.jar",
                "--name " + deployment + " --on-hook " + hook, herd);
        String backfill =
                typed(
                                "backfill --json --herd %s --from 2026-01-02 --to 2026-01-02",
                                deployment, herd)
                        .path("id")
                        .asText();
        runi.given("open").run("secrets", "put", "door", "--herd", herd).exits(0);
        // This matches no person, so approving it deletes nothing.
        String erasure =
                typed("compliance erase --json --request --herd %s", "somebody", herd)
                        .path("request")
                        .asText();
        HerdFixture things =
                things(
                        List.of(herd, contract, deployment, hook),
                        List.of(run, published),
                        dag,
                        backfill);
        things.names().put("erasure", erasure);
        things.names().put("workflows/id", failedWorkflow(herd));
        return things;
    }

    /** Runs a workflow whose first source is missing, so that it fails without a run. */
    private String failedWorkflow(String herd) throws IOException {
        runi.write(
                herd + "/flow.dsl",
                """
                @workflow
                @herd("%1$s")
                Feature: Flow

                Scenario: First
                  @source("csv://herds/%1$s/missing.csv", contract="Row")
                  @sink("json://herds/%1$s/first.json")

                Scenario: Second
                  @source("json://herds/%1$s/first.json", contract="Row")
                  @sink("json://herds/%1$s/second.json")
                """
                        .formatted(herd));
        return runi.run(
                        "run",
                        "--json",
                        "--scenario",
                        herd + "/flow.dsl",
                        "--contract",
                        herd + "/Rows.java")
                .exits(5)
                .json()
                .at("/workflow/id")
                .asText();
    }

    /** Starts a run that is held, as it has too few rows. */
    private String run(String herd, String day) {
        return typed("run --dag %s.jar", "--partition " + day + " --json", herd)
                .path("run")
                .asText();
    }

    private HerdFixture things(List<String> names, List<String> runs, String dag, String backfill)
            throws IOException {
        Map<String, String> things = new LinkedHashMap<>();
        things.put("notices/key", "held/" + runs.getFirst());
        things.put("runs/id", runs.getFirst());
        // A held run has no proof and cannot be repaired.
        List.of("origin", "missing", "receipt", "verify", "repeat")
                .forEach(it -> things.put(it + "/id", runs.getLast()));
        things.put("missing/key", "id=1");
        things.put("attest/places", "run records");
        things.put("run", runs.getLast());
        things.put("backfills/id", backfill);
        things.put("workflows/id", "20200101-000000-00003");
        things.put("contracts/id", names.get(1));
        things.put("older", "1.0.0");
        things.put("drift/id", names.get(1));
        things.put("approve/id", names.get(1));
        things.put("name", names.get(2));
        things.put("deployment", names.get(2));
        things.put("hook", names.get(3));
        things.put("dag", dag);
        things.put("digest", dag);
        things.put("receivers/name", "people");
        things.put("receivers/herd", "");
        things.put("config/herd", "");
        things.put("trial/service", "csv");
        things.put("trial/setting", "batch-rows");
        things.put("secrets/name", "door");
        things.put("plugins/name", "io.runink.connector.sftp");
        things.put("policy-explanations/who", "client:viewer");
        things.put("policy-explanations/what", "run.read");
        things.put("herds/name", "more.csv");
        String written = "herds/" + names.get(0) + "/out/2026-01-03.json";
        things.put("lineage/dataset", written);
        things.put("datasets/dataset", "herds/" + names.get(0) + "/in.csv");
        things.put("pipelines/name", "Rows of " + names.get(0));
        things.put("contracts/to", "java");
        // Authorized callers get 'no such run', because real data would take seconds each time.
        things.put("drift/run", "20200101-000000-99999");
        things.put("access/column", "herds/" + names.get(0) + "/out/2026-01-03.json.id");
        things.put("compliance/id", names.get(1));
        things.put("person", "somebody");
        things.put("choice", "again");
        things.put("erasure", "000000000000");
        things.put("join-tokens/id", "000000000000");
        // As filters of the run list, these would match no run.
        things.put("get deployment", "");
        things.put("get partition", "");
        things.put("refresh/dataset", written);
        things.put("put partition", "day");
        things.put("put on-hook", names.get(3));
        things.put("put channel", "webhook");
        things.put("put settings", "url=" + issuer.name());
        things.put("herd", names.get(0));
        byte[] jar = Files.readAllBytes(runi.folder().resolve(names.get(0) + ".jar"));
        return new HerdFixture(
                things,
                Map.of(
                        "dags",
                        new String(jar, StandardCharsets.ISO_8859_1),
                        "plans",
                        """
                        {"project":"empty","herd":"%s","commit":"","members":[],"manual":[],
                         "environment":{"name":"prod","connections":{},"parameters":{}},
                         "files":{},"accepted":[]}
                        """
                                .formatted(names.get(0)),
                        "herds",
                        "id\n",
                        "contracts",
                        HerdFixture.DOCUMENT,
                        "policies",
                        HerdFixture.policy(
                                names.get(0),
                                names.get(0).equals("dairy")
                                        ? List.of("administrator")
                                        : CALLERS.subList(1, 7))));
    }

    @Test
    void whatACallerMayNotSeeIsAnsweredAsWhatDoesNotExist() throws Exception {
        // Without a receiver, manually started runs create no alerts.
        runi.run("receivers", "put", "people", "command", "path=/bin/true").exits(0);
        runi.run("engine", "add", "spare", "local:1", "--staging", "/nowhere").exits(0);
        HerdFixture farm = herd("farm", "crop", "harvest", "reaped");
        HerdFixture dairy = herd("dairy", "cheese", "milking", "full-can");
        HerdFixture none =
                things(
                        List.of("swamp", "turbine", "ballooning", "overbooked"),
                        List.of("20200101-000000-00000", "20200101-000000-00002"),
                        compiled("swamp", "turbine"),
                        "20200101-000000-00001");
        runi.write("farm.policy", Objects.requireNonNull(farm.files().get("policies")));
        runi.write("dairy.policy", Objects.requireNonNull(dairy.files().get("policies")));
        runi.run("policy", "apply", "farm.policy").exits(0);
        runi.run("policy", "apply", "dairy.policy").exits(0);

        document = json(answer("owner", "openapi.json"));
        JsonNode paths = document.path("paths");
        expected = Files.readString(TABLE);
        List<String> lines = new ArrayList<>();
        for (String method : METHODS) {
            paths.properties()
                    .forEach(path -> {
                        JsonNode operation = path.getValue().path(method);
                        // The other paths are health checks, streams and this document.
                        String place = path.getKey().substring(1);
                        if (operation.has("x-action") && !place.equals("slices")) {
                            lines.add(row(method, place, operation, List.of(farm, dairy, none)));
                        }
                    });
        }
        String table = line("", CALLERS) + String.join("", lines);
        if (Boolean.getBoolean("matrix.update")) {
            Files.writeString(TABLE, table);
            expected = table;
        }
        assertThat(schemaFaults).isEmpty();
        assertThat(table.lines().filter(it -> !expected.contains(it + "\n")))
                .as("rows that %s has not, or not so", TABLE)
                .isEmpty();
        assertThat(table).isEqualTo(expected);
        othersSlicesAreUnseen();
    }

    /** Slices change constantly, so they have no row in the table. */
    private void othersSlicesAreUnseen() throws IOException {
        for (String herd : List.of("farm", "dairy")) {
            // Only the processes of a completed run remain in the list.
            TestHerd.named(herd, runi).apply();
            runi.write("herds/" + herd + "/in.csv", "id\na\nb\nc\nd\ne\n");
            run(herd, "2026-01-04");
        }
        assertThat(answer("owner", "slices")).contains("farm", "dairy");
        for (String caller : CALLERS.subList(0, CALLERS.size() - 1)) {
            String other = caller.equals("neighbour") ? "farm" : "dairy";
            assertThat(answer(caller, "slices")).as(caller).doesNotContain(other);
        }
    }

    private String answer(String caller, String path) {
        return send(caller, new Asked("get", path, "")).body();
    }

    private String row(String method, String path, JsonNode operation, List<HerdFixture> herds) {
        List<Asked> asked = herds.stream().map(it -> asked(method, path, operation, it)).toList();
        boolean one = asked.stream().distinct().count() == 1;
        // Request the existing resources only once, because some responses are slow.
        String all = one ? answer("owner", asked.getFirst().url()) : "";
        // The owner's responses, before any change, must match the API description.
        if (method.equals("get")) {
            described(path, operation, asked.getFirst());
        }
        return line(
                method + " " + path,
                CALLERS.stream()
                        .map(caller ->
                                one
                                        ? listed(caller, asked, herds, all)
                                        : found(caller, method + " " + path, asked, herds))
                        .toList());
    }

    private void described(String path, JsonNode operation, Asked asked) {
        JsonNode schema = operation.at("/responses/200/content/application~1json/schema");
        Answered answer = send("owner", asked);
        if (!schema.isMissingNode() && answer.status() == 200) {
            schemaFaults.addAll(
                    new ResponseSchema(document).faults(path, schema, json(answer.body())));
        }
    }

    private static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    /** Returns the herds whose resources appear in responses not specific to one herd. */
    private String listed(String caller, List<Asked> asked, List<HerdFixture> herds, String all) {
        Answered answer = send(caller, asked.getFirst());
        if (answer.status() != 200) {
            return answer.status() == 404 ? "-" : "!";
        }
        if (!all.contains("farm")) {
            return all.contains("people") && !answer.body().contains("people") ? "-" : "+";
        }
        return herds.subList(0, 2).stream()
                .map(it -> Objects.requireNonNull(it.names().get("herd")))
                .map(it -> answer.body().contains(it) ? "+" : "-")
                .collect(Collectors.joining());
    }

    private String found(String caller, String route, List<Asked> asked, List<HerdFixture> herds) {
        StringBuilder found = new StringBuilder();
        Answered absent = anonymous(send(caller, asked.getLast()), herds.getLast());
        for (int i = 0; i < 2; i++) {
            if (omitted(route, caller, i)) {
                found.append('+');
                continue;
            }
            Answered answer = anonymous(send(caller, asked.get(i)), herds.get(i));
            if (asked.get(i).method().equals("delete") && answer.status() == 200) {
                // The next caller needs it too.
                Asked again =
                        route.startsWith("delete secrets/")
                                ? new Asked("put", asked.get(i).url(), "{\"value\":\"open\"}")
                                : new Asked("put", again(herds.get(i)), herds.get(i).deployed());
                assertThat(send("owner", again).status()).isEqualTo(200);
            }
            found.append(answer.equals(absent) ? "-" : answer.status() == 403 ? "!" : "+");
        }
        return found.toString();
    }

    /** Returns whether the table permits a POST request for both this caller and an earlier one. */
    private boolean omitted(String route, String caller, int herd) {
        Matcher row =
                Pattern.compile("(?m)^" + Pattern.quote(route) + "([ +!-]+)$").matcher(expected);
        if (COMPLETE || !route.startsWith("post ") || !row.find()) {
            return false;
        }
        List<Boolean> permitted =
                Stream.of(row.group(1).strip().split(" +", -1))
                        .map(it -> it.startsWith("+", herd))
                        .toList();
        int column = CALLERS.indexOf(caller);
        return permitted.get(column) && permitted.indexOf(true) < column;
    }

    private static String again(HerdFixture things) {
        return "deployments/" + things.names().get("deployment");
    }

    private static Answered anonymous(Answered answer, HerdFixture things) {
        return new Answered(answer.status(), things.anonymous(answer.body()));
    }

    private static Asked asked(String method, String path, JsonNode operation, HerdFixture things) {
        String url = path;
        List<String> query = new ArrayList<>();
        for (JsonNode parameter : operation.path("parameters")) {
            String name = parameter.path("name").asText();
            String value = things.value(method, path, name);
            if (parameter.path("in").asText().equals("path")) {
                assertThat(value).as("a value for {%s} of %s", name, path).isNotEmpty();
                url = url.replace("{" + name + "}", encoded(value));
            } else if (!value.isEmpty()) {
                query.add(name + "=" + encoded(value));
            }
        }
        Map<String, String> body = new TreeMap<>();
        operation
                .at("/requestBody/content/application~1json/schema/properties")
                .fieldNames()
                .forEachRemaining(it -> body.put(it, things.value(method, path, it)));
        body.values().removeIf(String::isEmpty);
        return new Asked(
                method,
                query.isEmpty() ? url : url + "?" + String.join("&", query),
                operation.at("/requestBody/content").has("application/octet-stream")
                        ? things.files().getOrDefault(path.replaceFirst("/.*", ""), "")
                        : JSON.valueToTree(body).toString());
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private Answered send(String caller, Asked asked) {
        HttpRequest.BodyPublisher body =
                asked.method().equals("get")
                        ? HttpRequest.BodyPublishers.noBody()
                        : HttpRequest.BodyPublishers.ofString(
                                asked.body(), StandardCharsets.ISO_8859_1);
        try {
            HttpResponse<String> answer =
                    patiently(
                            HttpRequest.newBuilder(api.resolve(asked.url()))
                                    .method(asked.method().toUpperCase(java.util.Locale.ROOT), body)
                                    .headers(Objects.requireNonNull(credentials.get(caller)))
                                    .header("Content-Type", "application/json")
                                    .build());
            String location = answer.headers().firstValue("location").orElse("");
            if (answer.statusCode() == 202) {
                // Only the permission to start it matters; it need not continue.
                String run = location.substring(location.lastIndexOf('/') + 1);
                send("owner", new Asked("post", "runs/" + run + "/cancel", "{}"));
            }
            assertThat(answer.statusCode()).as("%s %s", asked, answer.body()).isLessThan(500);
            return new Answered(answer.statusCode(), answer.body());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(asked.toString(), e);
        }
    }

    /** Retries when rate-limited, which happens on fast machines. */
    private HttpResponse<String> patiently(HttpRequest request)
            throws IOException, InterruptedException {
        HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
        while (answer.statusCode() == 429) {
            Thread.sleep(1000 * answer.headers().firstValueAsLong("retry-after").orElseThrow());
            answer = client.send(request, HttpResponse.BodyHandlers.ofString());
        }
        return answer;
    }

    private static String line(String first, List<String> cells) {
        return "%-40s".formatted(first)
                + cells.stream()
                        .map("%-15s"::formatted)
                        .collect(Collectors.joining())
                        .stripTrailing()
                + "\n";
    }
}
