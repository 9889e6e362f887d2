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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * A remote caller never makes the server open a path. The routes and commands come from the
 * server's OpenAPI document, so a new one is covered without a change here.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RemotePathsIT {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern PLACE = Pattern.compile("\\{([a-z.-]+)}");

    /** The folder with the canary files, and one that does not exist. */
    private static final String PRESENT = "present";

    private static final String MISSING = "missing";

    /** The requests rotate among this many administrators, to stay below the rate limit. */
    private static final int ADMINISTRATORS = 64;

    private static final String CONTRACT =
            """
            import io.runink.api.*;

            @Contract(id = "row", version = "1.0.0")
            record Row(@Required String id) {}
            """;

    private record Response(int status, String body) {}

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<String> tokens = new ArrayList<>();
    private final Map<String, String> valid = new HashMap<>();
    private LeasedServer server;
    private Runi runi = new Runi(Path.of("unset"));
    private URI api = URI.create("unset:/");
    private Path outside = Path.of("unset");
    private TokenIssuer issuer;
    private FileOpenDetector opened;
    private int requests;

    @BeforeAll
    void serve(@TempDir Path temporary) throws Exception {
        issuer = new TokenIssuer();
        server = LeasedServer.governed();
        runi = server.workspace();
        runi.write("access/sign-in.toml", issuer.settings());
        runi.write("Row.java", CONTRACT);
        api = URI.create(server.url()).resolve("api/v1/");
        for (String herd : List.of("meadow", "cellar")) {
            TestHerd.named(herd, runi).apply();
        }
        permit("meadow", "engineer", List.of("farmer"));
        List<String> names = IntStream.range(0, ADMINISTRATORS).mapToObj(it -> "a" + it).toList();
        permit("*", "administrator", names);
        for (String name : names) {
            tokens.add(issuer.token(name));
        }
        createResources();
        outside = temporary.resolve(PRESENT);
        List<Path> folders = List.of(outside, runi.folder().resolve("herds/cellar/" + PRESENT));
        for (Path folder : folders) {
            Files.createDirectories(folder);
            Files.writeString(folder.resolve("rows.csv"), "id\na\n");
            Files.writeString(folder.resolve("rows.json"), "{}\n");
            Files.writeString(folder.resolve("Row.java"), CONTRACT);
        }
        opened = new FileOpenDetector(folders);
    }

    /** Valid values for the other parameters, so that a request gets as far as it can. */
    private void createResources() throws IOException {
        runi.write("herds/meadow/in.csv", "id\na\n\"\"\n");
        String dag =
                compile("meadow", "json://lake/meadow/rows.json", "@dlq(\"json://rejected.json\")");
        String run = run("run --json --dag a.jar").json().path("run").asText();
        run("deploy --dag a.jar --name copy --on-hook call");
        run("deployments pause copy");
        valid.putAll(Map.of("dag", dag, "digest", dag, "run", run, "runs/id", run, "id", "row"));
        valid.putAll(
                Map.of("herd", "meadow", "name", "copy", "deployment", "copy", "hook", "call"));
        valid.putAll(Map.of("version", "1.0.0", "older", "1.0.0", "format", "odcs", "row", "1"));
        valid.putAll(Map.of("channel", "webhook", "settings", "url=" + issuer.name(), "key", "k"));
        valid.putAll(Map.of("engine", "spare", "address", "local:1", "staging", "/nowhere"));
        valid.putAll(Map.of("service", "retention", "setting", "dags-days", "value", "30"));
        valid.put("config/herd", "");
        valid.putAll(
                Map.of("reason", "test", "person", "nobody", "on-hook", "call", "choice", "again"));
    }

    @AfterAll
    void stop() {
        server.close();
        issuer.close();
        client.close();
        opened.close();
    }

    private Runi.Result run(String command) {
        return runi.run(command.split(" ", -1)).exits(0);
    }

    private void permit(String herd, String role, List<String> clients) throws IOException {
        String who =
                clients.stream().collect(Collectors.joining("\", \"client:", "\"client:", "\""));
        runi.write(
                "a.policy",
                "herd = \"%s\"\n[[permit]]\nwho = [%s]\nwhat = [\"%s\"]\n"
                        .formatted(herd, who, role));
        run("policy apply a.policy");
    }

    /** Compiles a scenario to a.jar and returns its digest. */
    private String compile(String herd, String sink, String tag) throws IOException {
        boolean trigger = tag.startsWith("@on");
        runi.write(
                "a.dsl",
                """
                @herd("%1$s")
                %3$s
                Scenario: Copy %5$d
                  @source("csv://herds/%1$s/in.csv", contract="Row")
                  %4$s
                  @sink("%2$s")
                """
                        .formatted(herd, sink, trigger ? tag : "", trigger ? "" : tag, requests++));
        return run("compile --json --scenario a.dsl --contract Row.java --out a.jar")
                .json()
                .path("dag")
                .asText();
    }

    /** The ways in which commands accept a path. */
    private List<String> paths() {
        return List.of(
                outside + "/rows.csv",
                "herds/cellar/" + PRESENT + "/Row.java",
                "csv://" + outside + "/*.csv",
                outside + "/rows.csv:1",
                "ca=" + outside + "/rows.csv",
                // From a folder of the home, where the server may append '.json' to an id.
                "../../../" + PRESENT + "/rows");
    }

    @Test
    void theCanariesDetectWhatTheServerOpensForALocalCaller() {
        assertThat(opened.take()).isEmpty();

        run("contract hash " + outside + "/Row.java");

        assertThat(opened.take()).containsExactly("Row.java");
    }

    @Test
    void noParameterOfARouteOrCommandOpensAPathOrRevealsWhetherItExists() throws IOException {
        JsonNode routes = JSON.readTree(send("GET", "openapi.json", "").body()).path("paths");
        List<String> faults = new ArrayList<>();
        int before = requests;
        for (Map.Entry<String, JsonNode> path : routes.properties()) {
            for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
                String verb = method.getKey().toUpperCase(Locale.ROOT);
                probe(verb, path.getKey().substring(1), method.getValue(), faults);
            }
        }

        assertThat(faults).isEmpty();
        assertThat(requests - before).isGreaterThan(500 * paths().size());
    }

    private void probe(String method, String path, JsonNode operation, List<String> faults) {
        String command = operation.path("x-runi").asText();
        List<String> names =
                new ArrayList<>(
                        PLACE.matcher(command)
                                .results()
                                .map(it -> it.group(1))
                                .distinct()
                                .toList());
        // Flags are omitted: only the value 'true' reaches a command.
        operation.path("parameters").findValuesAsText("name").stream()
                .filter(it -> !names.contains(it) && !command.contains("--" + it + "?"))
                .forEach(names::add);
        operation
                .at("/requestBody/content/application~1json/schema/properties")
                .propertyStream()
                .map(Map.Entry::getKey)
                .filter(it ->
                        operation.has("x-action")
                                && !names.contains(it)
                                && !command.contains("--" + it + "?"))
                .forEach(names::add);
        Map<String, String> values = new TreeMap<>();
        for (String name : names) {
            String qualified = path.replaceFirst("/.*", "") + "/" + name;
            values.put(name, valid.getOrDefault(qualified, valid.getOrDefault(name, "")));
        }
        for (String name : names) {
            String what = method + " " + path + " " + name;
            if (!name.contains(".") && !path.equals("changes")) {
                probe(what, it -> route(method, path, operation, with(values, name, it)), faults);
            }
            if (command.contains("{" + name + "}")) {
                probe(
                        "command of " + what,
                        it -> typed(words(command, with(values, name, it), true)),
                        faults);
            }
        }
        if (!command.isEmpty()) {
            // A command can take more operands than its route has, also in place of an option.
            for (List<String> words :
                    new HashSet<>(
                            List.of(words(command, values, true), words(command, values, false)))) {
                probe(
                        "further operand of " + command,
                        it -> typed(Stream.concat(words.stream(), Stream.of(it)).toList()),
                        faults);
            }
        }
    }

    private void probe(String what, Function<String, Response> request, List<String> faults) {
        for (String path : paths()) {
            Response present = request.apply(path);
            List<String> files = opened.take();
            if (!files.isEmpty()) {
                faults.add(what + " = " + path + " opened " + files);
            }
            // A route calls the same service, so one of the two is enough.
            if (what.contains("command") || what.contains("operand")) {
                String missing = outcome(request.apply(path.replace(PRESENT, MISSING)));
                if (!outcome(present).equals(missing)) {
                    faults.add(what + " = " + path + ": " + outcome(present) + " but " + missing);
                }
            }
        }
    }

    /** The result of a command without what differs between any two requests. */
    private static String outcome(Response response) {
        return response.body().contains("{\"exit\":0}")
                ? "success"
                : response.body()
                        .replace(PRESENT, MISSING)
                        .replaceAll("\"request\":\"[0-9a-f]+\"", "");
    }

    private static Map<String, String> with(Map<String, String> values, String name, String value) {
        Map<String, String> all = new TreeMap<>(values);
        all.put(name, value);
        return all;
    }

    private static String filled(String text, Function<String, String> values) {
        return PLACE.matcher(text)
                .replaceAll(it -> Matcher.quoteReplacement(values.apply(it.group(1))));
    }

    private static List<String> words(String command, Map<String, String> values, boolean options) {
        List<String> words = new ArrayList<>();
        for (String word : command.replaceAll("[<!]", "").split(" ", -1)) {
            String text = filled(word, it -> values.getOrDefault(it, ""));
            boolean omitted = word.contains("={") && (!options || text.endsWith("="));
            if (!omitted && !word.endsWith("?") && !text.isEmpty()) {
                words.add(text);
            }
        }
        return words;
    }

    private Response typed(List<String> words) {
        return send("POST", "commands", JSON.valueToTree(Map.of("arguments", words)).toString());
    }

    private Response route(
            String method, String path, JsonNode operation, Map<String, String> values) {
        Map<String, String> rest = new TreeMap<>(values);
        rest.entrySet()
                .removeIf(it -> it.getValue().isEmpty() || path.contains("{" + it.getKey() + "}"));
        String url = filled(path, it -> encoded(values.getOrDefault(it, "")));
        if (operation.at("/requestBody/content").has("application/json")) {
            return send(method, url, JSON.valueToTree(rest).toString());
        }
        return send(
                method,
                rest.entrySet().stream()
                        .map(it -> it.getKey() + "=" + encoded(it.getValue()))
                        .collect(Collectors.joining("&", url + "?", "")),
                "");
    }

    private static String encoded(String value) {
        return value.isEmpty() ? "none" : URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    private Response send(String method, String url, String body) {
        String token = tokens.get(requests++ % tokens.size());
        return send(token, method, url, HttpRequest.BodyPublishers.ofString(body));
    }

    private Response send(String token, String method, String url, HttpRequest.BodyPublisher body) {
        try {
            HttpResponse<String> response =
                    client.send(
                            HttpRequest.newBuilder(api.resolve(url))
                                    .method(method, body)
                                    .header("Authorization", "Bearer " + token)
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());
            // Such a request would not have reached its command.
            assertThat(response.statusCode()).as(url).isNotIn(401, 429, 503);
            return new Response(response.statusCode(), response.body());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(method + " " + url, e);
        }
    }

    @Test
    void driftStillReadsWhatARunRead() {
        Response response =
                send(
                        "POST",
                        "contracts/row/drift",
                        "{\"herd\": \"meadow\", \"run\": \"" + valid.get("run") + "\"}");

        assertThat(response.status()).as(response.body()).isEqualTo(200);
        assertThat(response.body()).contains("herds/meadow/in.csv");
    }

    @Test
    void aReceiverCannotRunAProgramOfTheServer() {
        Response response =
                send("PUT", "receivers/a", "{\"settings\": [\"command\", \"path=/bin/true\"]}");

        assertThat(response.status()).isEqualTo(403);
        assertThat(response.body()).contains("RNK-CLI-044");
    }

    @Test
    void anUploadedDagHasNoFileTriggerOrCommandFileOutsideItsHerdsFolder() throws Exception {
        runi.write("scripts/a.py", "");
        for (String tag :
                List.of(
                        "@on(file=\"csv://" + outside + "/*.csv\")",
                        "@step(\"command\", run=[\"python3\", \"scripts/a.py\"], contract=\"Row\")")) {
            String dag = compile("meadow", "json://herds/meadow/out.json", tag);
            HttpRequest.BodyPublisher jar =
                    HttpRequest.BodyPublishers.ofFile(runi.folder().resolve("a.jar"));

            assertThat(send(issuer.token("farmer"), "PUT", "dags/" + dag, jar).body())
                    .contains("RNK-CLI-017", "expected a path under 'herds/meadow'");
        }
    }

    @Test
    void subscribingToADatasetRequiresReadingTheRunsOfItsHerd() throws Exception {
        compile("cellar", "json://lake/cellar/milk.json", "");
        String dag =
                compile(
                        "meadow",
                        "json://herds/meadow/out.json",
                        "@on(dataset=\"json://lake/cellar/milk.json\")");

        for (String dataset :
                List.of(
                        "",
                        "json://lake/cellar/milk.json",
                        "json://lake",
                        "json://lake/unknown.json",
                        "json://herds/cellar/a.json")) {
            assertThat(subscribe(dag, dataset).body())
                    .as(dataset)
                    .contains("RNK-CLI-017", "may not subscribe");
        }
        assertThat(subscribe(dag, "json://lake/meadow/rows.json").status()).isEqualTo(200);
        permit("cellar", "viewer", List.of("farmer"));
        assertThat(subscribe(dag, "json://lake/cellar/milk.json").status()).isEqualTo(200);
    }

    /** Deploys with a dataset trigger; an empty dataset leaves the choice to the scenario. */
    private Response subscribe(String dag, String dataset) throws Exception {
        String body = JSON.valueToTree(Map.of("dag", dag, "on-dataset", dataset)).toString();
        return send(
                issuer.token("farmer"),
                "PUT",
                "deployments/follower",
                HttpRequest.BodyPublishers.ofString(body));
    }
}
