package io.runink.connector.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.error.Problem;
import io.runink.api.parameter.BoundValue;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.secret.Secrets;
import io.runink.spi.task.Task;
import io.runink.spi.task.TaskContext;
import io.runink.spi.task.TaskResult;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The {@code http} task, with one new instance for each call, as in a slice. */
final class HttpTaskTest {

    private static final String DROP = "drop";
    private static final String CUT = "cut";
    private static final String UNTIL = "until=state == 'done'";

    /** Each is a status, a header and a body, separated by bars. */
    private final Queue<String> responses = new ConcurrentLinkedQueue<>();

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<Headers> headers = new CopyOnWriteArrayList<>();
    private final HttpServer server = start();
    private final HttpServer other = start();
    private final List<String> hosts = new ArrayList<>(List.of(host(server)));
    private List<String> secrets = List.of("api");
    private Contract contract = contract("", "status");
    private final List<String> output = new ArrayList<>();
    private final List<Problem> warnings = new ArrayList<>();
    private String secretPrefix = "value-of-";
    private String state = "";
    private Instant until = Instant.EPOCH;

    HttpTaskTest() throws IOException {}

    private HttpServer start() throws IOException {
        HttpServer started =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        started.createContext("/", this::respond);
        started.start();
        return started;
    }

    @AfterEach
    void stop() {
        server.stop(0);
        other.stop(0);
    }

    private static String host(HttpServer of) {
        return "127.0.0.1:" + of.getAddress().getPort();
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            requests.add(
                    (exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + body)
                            .strip());
            headers.add(exchange.getRequestHeaders());
            String[] parts = responses.remove().split("\\|", -1);
            if (parts[0].equals(DROP)) {
                return;
            }
            if (parts[0].equals(CUT)) {
                exchange.sendResponseHeaders(200, 100);
                exchange.getResponseBody().write('{');
                exchange.getResponseBody().flush();
                return;
            }
            if (!parts[1].isEmpty()) {
                String[] header = parts[1].split(": ", 2);
                exchange.getResponseHeaders().add(header[0], header[1]);
            }
            byte[] content = parts[2].replace('\'', '"').getBytes(UTF_8);
            exchange.sendResponseHeaders(
                    Integer.parseInt(parts[0]), content.length == 0 ? -1 : content.length);
            exchange.getResponseBody().write(content);
        }
    }

    private static Contract contract(String javaClass, String... columns) {
        List<Field> fields =
                Stream.of(columns)
                        .map(it -> new Field(it, it, DataType.parse("string"), false, null, null))
                        .toList();
        return new Contract(
                "Result", "result", "1.0.0", "", javaClass, fields, List.of(), null, null, null);
    }

    private Network.Connection connect(String host) throws IOException {
        if (!hosts.contains(host)) {
            throw new IOException("not declared");
        }
        return new Network.Connection() {
            @Override
            public InputStream input() {
                return InputStream.nullInputStream();
            }

            @Override
            public OutputStream output() {
                return OutputStream.nullOutputStream();
            }

            @Override
            public void close() {}
        };
    }

    private Task task(String target, String... options) throws IOException {
        Map<String, List<String>> all = new HashMap<>();
        all.put("tls", List.of("off"));
        all.put(
                BoundValue.OPTION,
                List.of(
                        new BoundValue("name", "string", "a\"&<{secret:api}").option(),
                        new BoundValue("lines", "string", "a\r\nB: c").option(),
                        new BoundValue("least", "integer", "2").option()));
        for (String option : options) {
            String[] pair = option.split("=", 2);
            all.computeIfAbsent(pair[0], _ -> new ArrayList<>()).add(pair[1]);
        }
        Secrets values =
                new Secrets() {
                    @Override
                    public byte[] open(String name) {
                        return (secretPrefix + name).getBytes(UTF_8);
                    }

                    @Override
                    public List<String> names() {
                        return secrets;
                    }
                };
        SourceContext source =
                new SourceContext(
                        "https://" + host(server) + "/jobs",
                        InputStream.nullInputStream(),
                        contract,
                        Map.of(),
                        values,
                        this::connect,
                        all,
                        new WarningColumns(SourceColumns.of(contract), warnings));
        return new HttpConnector()
                .task(new TaskContext("http", target, "run-1", state, source, output::add));
    }

    /** Makes one call, and retains its state as the platform does. */
    private String call(String target, String... options) throws IOException {
        try (Task task = task(target, options)) {
            return switch (task.run()) {
                case TaskResult.Done it -> it.rows().toString();
                case TaskResult.Failed it -> (it.changed() ? "changed " : "") + it.problem();
                case TaskResult.Wait it -> {
                    state = it.state();
                    until = it.until();
                    yield "wait";
                }
            };
        }
    }

    private String post(String response, String... options) throws IOException {
        responses.add(response);
        return call("post", options);
    }

    @Test
    void parametersAndSecretsAreEscapedForTheirPlace() throws IOException {
        secrets = List.of("api", "second");
        String body =
                "body={\"a\": {name}, \"b\": \"x {name} {other}\", \"c\": {least}, \"d\": {secret:second}}";
        assertThat(post("201||", body, "headers=X-Key: k {secret:second}")).isEqualTo("[[201]]");
        assertThat(requests.getFirst())
                .isEqualTo(
                        "POST /jobs {\"a\": \"a\\\"&<{secret:api}\", \"b\": \"x a\\\"&<{secret:api} {other}\", \"c\": 2, \"d\": \"value-of-second\"}");
        assertThat(
                        Stream.of("Authorization", "X-Key", "Idempotency-Key", "Content-Type")
                                .map(headers.getFirst()::getFirst))
                .containsExactly(
                        "Bearer value-of-api", "k value-of-second", "run-1", "application/json");
        secrets = List.of();
        responses.addAll(List.of("200||", "200||"));
        call("put", "body=a={name}", "headers=content-type: application/x-www-form-urlencoded");
        call("url", "method=report", "body=<a>{name}</a>", "headers=Content-Type: text/xml");
        assertThat(requests)
                .endsWith(
                        "PUT /jobs a=a%22%26%3C%7Bsecret%3Aapi%7D",
                        "REPORT /jobs <a>a&quot;&amp;&lt;{secret:api}</a>");
    }

    @Test
    void invalidOptionsAreRejectedBeforeAnyRequest() {
        for (String option :
                List.of(
                        "headers=A: {secret:api}{lines}",
                        "headers=Host: a",
                        "headers=none",
                        "body={\"a\": }",
                        "body=[{unknown}]",
                        "body=[{secret:other}]",
                        "until=state ==",
                        "method=GET")) {
            assertThatThrownBy(() -> task("post", option), option)
                    .hasMessageStartingWith("RNK-HTTP-001")
                    .hasMessageNotContaining("value-of");
        }
        assertThat(requests).isEmpty();
    }

    @Test
    void aRequestThatMayHaveBeenReceivedIsNotRepeated() throws IOException {
        for (String response : List.of(DROP, "503|Retry-After: 1|", "302|Location: /next|")) {
            assertThatThrownBy(() -> post(response)).hasMessageStartingWith("RNK-HTTP-017");
        }
        assertThat(post("422||{'name': 'Ada'}")).startsWith("RNK-HTTP-016").doesNotContain("Ada");
        assertThat(post("429||")).startsWith("RNK-HTTP-006");
        assertThat(post("307|Location: http://" + host(other) + "/|")).startsWith("RNK-HTTP-007");
        assertThat(requests).hasSize(6).containsOnly("POST /jobs");
        hosts.clear();
        assertThat(call("post")).startsWith("RNK-HTTP-002");
    }

    @Test
    void anIdempotentRequestIsRepeatedLaterWithTheSameKey() throws IOException {
        Instant before = Instant.now();
        assertThat(post(DROP, "idempotent=true")).isEqualTo("wait");
        assertThat(post("503|Retry-After: 7200|", "idempotent=true")).isEqualTo("wait");
        assertThat(until).isAfterOrEqualTo(before.plusSeconds(7200));
        responses.add("308|Location: /new|");
        assertThat(post("200||", "idempotent=true")).isEqualTo("[[200]]");
        assertThat(requests.getLast()).isEqualTo("POST /new");
        assertThat(headers)
                .hasSize(4)
                .allMatch(it -> "run-1".equals(it.getFirst("Idempotency-Key")));
    }

    @Test
    void theJobIsStoredBeforeItIsPolledAndFailedPollsDoNotRepeatTheRequest() throws IOException {
        String[] options = {
            "poll='/jobs/' + string(job.id) + '?key=' + key", UNTIL, "fail=error.code > {least}"
        };
        assertThat(post("200||{'job': {'id': 7}, 'key': 'value-of-api'}", options))
                .isEqualTo("wait");
        assertThat(requests).hasSize(1);
        assertThat(state).contains("/jobs/7").doesNotContain("value-of");
        try (Task task = task("post", options)) {
            assertThat(task.safety()).isEqualTo(Task.Safety.NO_EFFECT);
        }
        for (String response :
                List.of(
                        CUT,
                        "404||",
                        "500||",
                        "429||",
                        "200||<html>",
                        "200||{'state': 'running', 'error': null}")) {
            assertThat(post(response, options)).as(response).isEqualTo("wait");
        }
        assertThat(post("401||", options)).startsWith("RNK-HTTP-004");
        assertThat(post("200||{'state': 3}", options)).startsWith("RNK-HTTP-018");
        assertThat(post("200||{'error': {'code': 3}}", options)).startsWith("changed RNK-HTTP-019");
        assertThat(post("200||{'state': 'done'}", options)).isEqualTo("[[200]]");
        assertThat(requests.subList(1, requests.size()))
                .containsOnly("GET /jobs/7?key=value-of-api");
        assertThat(headers.getLast().getFirst("Authorization")).isEqualTo("Bearer value-of-api");
        state = "9" + state.substring(1);
        assertThat(post("500||", options)).startsWith("RNK-HTTP-006: the job's URI on");
    }

    @Test
    void pollingALocationEndsWithAStatusOtherThanAccepted() throws IOException {
        assertThat(post("202||", "poll=Location")).startsWith("changed RNK-HTTP-018");
        assertThat(post("202|Location: jobs/1|", "poll=Location")).isEqualTo("wait");
        Instant before = Instant.now();
        assertThat(post("202|Retry-After: 1|", "poll=Location", "every=PT1H")).isEqualTo("wait");
        assertThat(until).isAfterOrEqualTo(before.plusSeconds(3600));
        responses.add("303|Location: /result|");
        assertThat(post("200||", "poll=Location")).isEqualTo("[[200]]");
        assertThat(requests).endsWith("GET /jobs/1", "GET /result");
    }

    @Test
    void aResponseWithoutTheUriToPollSucceedsOnlyIfUntilHolds() throws IOException {
        assertThat(post("201||{'status_url': '/1'}", "poll=statusUrl"))
                .startsWith("changed RNK-HTTP-018");
        assertThat(post("200||", "poll=Location")).startsWith("changed RNK-HTTP-018");
        assertThat(post("200||", "poll=Location", "until=http.status == 200")).isEqualTo("[[200]]");
        assertThat(post("200||", "poll=Location", "fail=true")).contains("RNK-HTTP-019", "new run");
    }

    @Test
    void seeOtherAcknowledgesAChangeButNotARead() throws IOException {
        String login = "303|Location: http://" + host(other) + "/login|";
        responses.add(login);
        assertThat(call("get")).startsWith("RNK-HTTP-007");
        assertThat(post(login)).isEqualTo("[[303]]");
        assertThat(post("303|Location: /jobs/1|", UNTIL)).isEqualTo("wait");
        assertThat(post(login, UNTIL)).startsWith("RNK-HTTP-007");
    }

    @Test
    void aRowThatContainsASecretIsNeitherAlteredNorReturned() throws IOException {
        contract = contract("Result", "detail");
        assertThat(post("200||{'detail': 'value-of-apiary'}"))
                .startsWith("changed RNK-HTTP-018")
                .contains("column 'detail'")
                .doesNotContain("value-of");
        assertThat(post("200||{'detail': 'a', 'key': 'value-of-api'}")).isEqualTo("[[a]]");
    }

    @Test
    void echoedCredentialsAreConcealedInTheirEncodedForms() throws IOException {
        secretPrefix = "a/\\";
        String basic = Base64.getEncoder().encodeToString("ada:a/\\api".getBytes(UTF_8));
        assertThat(post("401||" + basic + " a/\\\\api a\\/\\\\api", "user=ada"))
                .startsWith("RNK-HTTP-004");
        assertThat(output).containsExactly("status 401 {credential} {secret:api} {secret:api}");
    }

    @Test
    void anotherOriginIsPolledOnlyIfDeclaredAndWithoutCredentials() throws IOException {
        String there = "202|Location: http://" + host(other) + "/status";
        String[] options = {UNTIL, "headers=X-Tenant: a"};
        assertThat(post(there + "?key=value-of-api|", options)).startsWith("changed RNK-HTTP-018");
        assertThat(post(there + "|", options)).isEqualTo("wait");
        assertThat(call("post", options)).startsWith("RNK-HTTP-007").contains("hosts=");
        assertThat(requests).hasSize(2);
        hosts.add(host(other));
        assertThat(post("200||{'state': 'done'}", options)).isEqualTo("[[200]]");
        assertThat(headers.getLast()).doesNotContainKeys("Authorization", "X-tenant");
    }

    @Test
    void aGetWaitsForItsOwnResponseAndAContractSelectsItsRows() throws IOException {
        contract = contract("Result", "region_id", "detail");
        responses.add("200||{}");
        responses.add(
                "200||{'state': 'done', 'data': {'items': [{'regionId': 1.50, 'x': [1], 'detail': {'a': ['b']}}, {}]}}");
        assertThat(call("get", UNTIL, "rows=data.items")).isEqualTo("wait");
        assertThat(call("get", UNTIL, "rows=data.items"))
                .isEqualTo("[[1.50, {\"a\":[\"b\"]}], [null, null]]");
        assertThat(post("200||{'detail': 'a'}")).isEqualTo("[[null, a]]");
        assertThat(post("200||{'detail': 'a'}", "rows=other")).startsWith("changed RNK-HTTP-018");
    }

    @Test
    void everyJsonValueOfAResponseIsRead() throws IOException {
        contract = contract("Result", "id");

        assertThat(post("200||{'id': 1}\n{'id': 2}\n[{'id': 3}]\n")).isEqualTo("[[1], [2], [3]]");
        assertThat(post("200||{'data': [{'id': 1}], 'n': 1}\n{'data': {'id': 2}}", "rows=data"))
                .isEqualTo("[[1], [2]]");
        assertThat(post("200||{'data': [{'id': 1}, {'id': 2}, {'id': 3}]}", "rows=data.1"))
                .isEqualTo("[[2]]");
        assertThat(post("200||[]")).isEqualTo("[]");
        assertThat(warnings).isEmpty();
        assertThat(post("200||{'id': 1}\n{'id'")).startsWith("changed RNK-HTTP-018");
        assertThat(post("200||{'data': []} error", "rows=data")).startsWith("changed RNK-HTTP-018");
    }

    @Test
    void aResultThatMayLackRowsCausesAWarning() throws IOException {
        contract = contract("Result", "id");

        assertThat(post("200|Link: </jobs?page=1>; rel=prev|[{'id': 1}]")).isEqualTo("[[1]]");
        assertThat(post("200|Link: </jobs?page=2>; rel=next|[{'id': 1}]")).isEqualTo("[[1]]");
        assertThat(post("200||{'data': [{'id': 1}]}")).isEqualTo("[[null]]");
        assertThat(post("200||{'data': {'id': 1}}\n{'error': 1}", "rows=data")).isEqualTo("[[1]]");

        assertThat(warnings)
                .extracting(Problem::code)
                .containsExactly("RNK-HTTP-015", "RNK-HTTP-018", "RNK-HTTP-018");
    }
}
