package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.ScenarioReader;
import io.runink.api.scenario.Tag;
import io.runink.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the language server as an editor uses it, on services with fixed results. */
final class LanguageServerTest {

    private static final Pattern HEADER = Pattern.compile("Content-Length: (\\d+)\r\n\r\n");

    @TempDir Path root;

    private static String message(Map<String, Object> content) {
        String json = Json.text(content);
        int length = json.getBytes(StandardCharsets.UTF_8).length;
        return "Content-Length: " + length + "\r\n\r\n" + json;
    }

    private static String request(int id, String method, Object parameters) {
        return message(Map.of("jsonrpc", "2.0", "id", id, "method", method, "params", parameters));
    }

    private static String notice(String method, Object parameters) {
        return message(Map.of("jsonrpc", "2.0", "method", method, "params", parameters));
    }

    private static Map<String, Object> opened(String uri, String text) {
        return Map.of("textDocument", Map.of("uri", uri, "text", text));
    }

    @Test
    void aQueryProblemAppearsInItsFileAndAtItsStep() throws IOException {
        CliFixture bench = new CliFixture(root);
        Path scenario = Files.createDirectory(bench.directory.resolve("features")).resolve("s.dsl");
        Path query = Files.writeString(bench.directory.resolve("q.sql"), "saved");
        String text = "@step(\"sql\", file=\"q.sql\")";
        Files.writeString(scenario, text);
        Location step = new Location("features/s.dsl", 7, 1);
        Tag tag =
                new Tag(
                        "step",
                        List.of(
                                new Tag.Argument("", new Tag.Value.Text("sql"), step),
                                new Tag.Argument("file", new Tag.Value.Text("q.sql"), step)),
                        step);
        ScenarioReader reader =
                (_, _) ->
                        Outcome.done(
                                List.of(new Scenario("F", "S", List.of(tag), List.of(), step)));
        bench.services.add(ScenarioReader.class, this, () -> reader);
        bench.compiler.problems =
                List.of(
                        new Problem(
                                "RNK-COMPILE-060",
                                ErrorType.USER,
                                ExitStatus.BAD_INPUT,
                                new Location("q.sql", 2, 1),
                                "no such column",
                                "correct it"));

        String out =
                bench.given(
                                notice(
                                                "textDocument/didOpen",
                                                opened(query.toUri().toString(), "SELECT\nx"))
                                        + notice(
                                                "textDocument/didOpen",
                                                opened(scenario.toUri().toString(), text)))
                        .run("language-server")
                        .out();

        List<String> answers = List.of(HEADER.split(out));
        assertThat(answers)
                .anyMatch(it ->
                        it.contains("/q.sql")
                                && it.contains("\"line\":1")
                                && it.contains("no such column"))
                .anyMatch(it ->
                        it.contains("/s.dsl")
                                && it.contains("\"line\":6")
                                && it.contains("q.sql:2:1: no such column"));
        assertThat(bench.compiler.requests)
                .isNotEmpty()
                .allMatch(it -> "SELECT\nx".equals(it.unsaved().get("q.sql")));
    }

    @Test
    void aReferenceWithoutASinkIsReportedInAScenarioWithoutQueries() throws IOException {
        CliFixture bench = new CliFixture(root);
        String text = "@source(ref=\"people\")";
        Path scenario = Files.writeString(bench.directory.resolve("s.dsl"), text);
        Location place = new Location("s.dsl", 1, 1);
        Tag tag =
                new Tag(
                        "source",
                        List.of(new Tag.Argument("ref", new Tag.Value.Text("people"), place)),
                        place);
        ScenarioReader reader =
                (_, _) ->
                        Outcome.done(
                                List.of(new Scenario("F", "S", List.of(tag), List.of(), place)));
        bench.services.add(ScenarioReader.class, this, () -> reader);
        bench.compiler.problems =
                List.of(
                        new Problem(
                                "RNK-COMPILE-120",
                                ErrorType.USER,
                                ExitStatus.BAD_INPUT,
                                place,
                                "no such sink",
                                "correct it"));

        String out =
                bench.given(
                                notice(
                                        "textDocument/didOpen",
                                        opened(scenario.toUri().toString(), text)))
                        .run("language-server")
                        .out();

        assertThat(out).contains("RNK-COMPILE-120", "no such sink");
    }

    @Test
    void anEditorIsAnsweredUntilItEnds() throws IOException {
        String uri = "file:///x/Orders.java";
        Map<String, Object> place =
                Map.of(
                        "textDocument",
                        Map.of("uri", uri),
                        "position",
                        Map.of("line", 1, "character", 2));
        CliFixture.Result result =
                new CliFixture(root)
                        .given(
                                request(1, "initialize", Map.of())
                                        + notice("initialized", Map.of())
                                        + notice(
                                                "textDocument/didOpen",
                                                opened(uri, "import io.runink.api.*; // ü\n@Re"))
                                        + request(2, "textDocument/completion", place)
                                        + request(3, "textDocument/hover", place)
                                        + request(4, "unknown/method", Map.of())
                                        + request(5, "shutdown", Map.of())
                                        + notice("exit", Map.of()))
                        .run("language-server");

        assertThat(result.status()).as(result.err()).isZero();
        List<String> answers = List.of(HEADER.split(result.out())).stream().skip(1).toList();
        assertThat(answers).hasSize(6);
        assertThat(answers.getFirst()).contains("\"hoverProvider\":true", "\"id\":1");
        assertThat(answers.get(3)).contains("-32601");
        assertThat(answers.getLast())
                .contains("publishDiagnostics", uri, "\"source\":\"runink\"", "\"severity\":2");
    }

    @Test
    void anEditorThatVanishesEndsTheServer() throws IOException {
        CliFixture.Result result =
                new CliFixture(root)
                        .given(request(1, "initialize", Map.of()))
                        .run("language-server");
        assertThat(result.status()).isEqualTo(1);
    }
}
