package io.runink.connector.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.runink.api.contract.Contract;
import io.runink.api.error.Problem;
import io.runink.connector.file.JsonConnector;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.secret.Secrets;
import io.runink.tck.ConnectorSuite;
import io.runink.tck.StepSuite;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A paged source either reads every page once or fails. */
final class PagingTest {

    private static final Contract ROW = StepSuite.contract("id string");

    /** The argument of {@link #service} for a request without a number. */
    private static final int NONE = -1;

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<Problem> warnings = new ArrayList<>();
    private final Map<String, String> headers = new HashMap<>();
    private HttpServer server;

    /**
     * Maps the number at the end of the query to a status, or to JSON in single quotes, in which
     * {@code <ab>} stands for an array of the rows a and b.
     */
    private IntFunction<String> service = _ -> "404";

    @BeforeEach
    void listen() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            String uri = exchange.getRequestURI().toString();
            requests.add(uri);
            String number = uri.replaceFirst(".*\\D", "");
            String response = service.apply(number.isEmpty() ? NONE : Integer.parseInt(number));
            headers.forEach(exchange.getResponseHeaders()::add);
            // Avoids a delayed acknowledgment of 40 ms for each response.
            exchange.getResponseHeaders().add("Connection", "close");
            if (response.matches("\\d+")) {
                exchange.sendResponseHeaders(Integer.parseInt(response), -1);
                return;
            }
            exchange.sendResponseHeaders(200, 0);
            OutputStream body = exchange.getResponseBody();
            try (OutputStream out =
                    headers.containsKey("Content-Encoding") ? new GZIPOutputStream(body) : body) {
                out.write(json(response).getBytes(UTF_8));
            }
        }
    }

    private static String json(String response) {
        return response.replaceAll("(\\w)(?=\\w*>)", "{'id':'$1'},")
                .replaceAll(",?>", "]")
                .replace('<', '[')
                .replace('\'', '"');
    }

    /** The ids that a source reads, joined. Options are given as {@code name=value}. */
    private String read(String query, String... settings) throws IOException {
        Map<String, List<String>> options = new HashMap<>(Map.of("tls", List.of("off")));
        for (String setting : settings) {
            int equals = setting.indexOf('=');
            options.put(setting.substring(0, equals), List.of(setting.substring(equals + 1)));
        }
        SourceContext context =
                new SourceContext(
                        "https://127.0.0.1:" + server.getAddress().getPort() + "/api/lots" + query,
                        InputStream.nullInputStream(),
                        ROW,
                        Map.of(),
                        Secrets.NONE,
                        Network.NONE,
                        options,
                        new WarningColumns(SourceColumns.of(ROW), warnings),
                        "",
                        new HttpConnectorTest.Format(new JsonConnector(), options));
        try (SourceReader reader = new HttpConnector().source(context)) {
            return ConnectorSuite.readAll(reader, ROW, 3).rows().stream()
                    .map(it -> String.valueOf(it.values().getFirst()))
                    .collect(Collectors.joining());
        }
    }

    /** Serves pages from a first number on; the last response repeats for all greater numbers. */
    private void pages(int first, String... responses) {
        service = it -> responses[Math.clamp(it - first, 0, responses.length - 1)];
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void pagesAreReadOnceWhicheverNumberIsFirst(int first) throws IOException {
        pages(first, "<ab>", "<cd>", "<e>", "<>");
        assertThat(read("", "next=page")).isEqualTo("abcde");
        requests.clear();
        assertThat(read("?page=" + first, "next=page")).isEqualTo("abcde");
        assertThat(requests).hasSize(4);
        pages(first, "<a>", "404");
        assertThat(read("", "next=page")).isEqualTo("a");
    }

    @Test
    void aServiceThatTreatsPageZeroAsPageOneIsReadOnce() throws IOException {
        pages(1, "<ab>", "<c>", "<>");
        assertThat(read("?page=0", "next=page")).isEqualTo("abc");
    }

    @ParameterizedTest
    @CsvSource({"1, abcde", "1, ab", "1, a", "0, abbcd"})
    void offsetsAreReadOnceWhicheverNumberIsFirst(int first, String all) throws IOException {
        service =
                it -> {
                    int from = Math.clamp(it - first, 0, all.length());
                    return "<" + all.substring(from, Math.min(from + 2, all.length())) + ">";
                };
        assertThat(read("", "next=offset")).isEqualTo(all);
        assertThat(read("?offset=0", "next=offset")).isEqualTo(all);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'data':null,'code':500",
                "'data':null,'success':false",
                "'data':null,'status':'error'",
                "'data':null,'message':'too many requests'",
                "'data':<>,'errors':[{'reason':'timeout'}]",
                "'data':<>,'error_code':429"
            })
    void aFailureWithStatus200IsNotTheEnd(String members) {
        pages(1, "{'data':<ab>,'cursor':'c2'}", "{" + members + "}");
        for (String next : List.of("next=page", "next=cursor")) {
            assertThatThrownBy(() -> read("", next, "rows=data"))
                    .hasMessageStartingWith("RNK-HTTP-009")
                    .hasMessageContaining("does not report success");
        }
    }

    @Test
    void aFirstPageThatChangesBetweenRequestsIsNotReadTwice() throws IOException {
        service =
                it ->
                        it == NONE
                                ? "<ab>"
                                : it == 0 ? "400" : it == 1 ? "<aB>" : it == 2 ? "<c>" : "<>";
        assertThat(read("", "next=page")).isEqualTo("abc");
        service = it -> it == NONE ? "<ab>" : it == 0 ? "<aB>" : "<cd>";
        assertThatThrownBy(() -> read("", "next=page"))
                .hasMessageStartingWith("RNK-HTTP-009")
                .hasMessageContaining("page=0 or page=1");
    }

    @Test
    void anOffsetAdvancesByTheRowsOfEachPage() throws IOException {
        service =
                it ->
                        "{'all':<"
                                + "abcde".substring(Math.max(it, 0)).replaceAll("(..).*", "$1")
                                + ">}";
        assertThat(read("", "next=offset", "parameter=skip", "rows=all")).isEqualTo("abcde");
        assertThat(requests)
                .containsExactly(
                        "/api/lots", "/api/lots?skip=2", "/api/lots?skip=4", "/api/lots?skip=5");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "404",
                "204",
                "{}",
                "{'data':null}",
                "{'data':null,'code':0,'msg':'OK','success':true,'errors':[ ]}",
                "{'data':<>,'message':'no results','error':false,'errors':{}}",
                "{'data':<>,'levels':{'error':3}}",
                "{'data':<>}",
                "{'data':<c>,'took':7}",
                "{'data':<ab>}"
            })
    void countedPagesEndInEachCommonWay(String afterLast) throws IOException {
        pages(1, "{'data':<ab>}", "{'data':<c>}", afterLast);
        assertThat(read("", "next=page", "rows=data")).isEqualTo("abc");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'error':'busy'}",
                "{'data':null,'errors':[1]}",
                "{'data':<>,'has_more':true}",
                "{'data':[",
                "busy"
            })
    void aCountedPageThatIsNotUnderstoodIsNotTheEnd(String response) {
        pages(1, "{'data':<ab>}", response);
        assertThatThrownBy(() -> read("", "next=page", "rows=data"))
                .hasMessageStartingWith("RNK-HTTP-009");
    }

    @Test
    void status404IsNotTheEndInAGapOrDuringAnOutage() {
        pages(1, "<ab>", "404", "<ef>", "404");
        assertThatThrownBy(() -> read("", "next=page")).hasMessageStartingWith("RNK-HTTP-006");
        requests.clear();
        service = _ -> requests.size() == 1 ? "<ab>" : "404";
        assertThatThrownBy(() -> read("", "next=page")).hasMessageStartingWith("RNK-HTTP-005");
    }

    @Test
    void pagesWithEqualRowsAreAllRead() throws IOException {
        pages(1, "<a>", "<b>", "<b>", "<c>", "<>");
        assertThat(read("", "next=page")).isEqualTo("abbc");
    }

    @Test
    void aServiceThatIgnoresThePageParameterFailsTheRun() throws IOException {
        service = _ -> requests.size() < 50 ? "<ab>" : "410";
        assertThatThrownBy(() -> read("", "next=page")).hasMessageStartingWith("RNK-HTTP-008");
        pages(1, "{'data':<ab>,'hasMore':false}");
        assertThat(read("", "next=page", "rows=data")).isEqualTo("ab");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            delimiter = '|',
            textBlock =
                    """
                    @odata.nextLink | '@odata.nextLink':'?skip=2'          | /api/lots?skip=2
                    meta.a.b        | 'meta':{'a':{},'a.b':2}              | /api/lots?cursor=2
                    links.1.href    | 'links':[{},{'href':'lots/2'}]       | /api/lots/2
                    next            | 'next':'lots?page=2'                 | /api/lots?page=2
                    next            | 'next':'/api/lots/2'                 | /api/lots/2
                    next            | 'next':'/pages/2'                    | /pages/2
                    next            | 'next':'/w+2'                        | /api/lots?cursor=%2Fw%2B2
                    cursor          | 'cursor':'/w2'                       | /api/lots?cursor=%2Fw2
                    """)
    void aReferenceInTheBodyIsFollowed(String path, String member, String request)
            throws IOException {
        pages(1, "{'data':<ab>," + member + "}", "{'data':<c>}");
        assertThat(read("", "next=" + path, "rows=data")).isEqualTo("abc");
        assertThat(requests).containsExactly("/api/lots", request);
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'next':{'href':'?p=2'}",
                "'next':true",
                "'next':null,'has_more':true",
                "'meta':{'next_cursor':'c2'}",
                "'nextPageToken':'c2'"
            })
    void aPathThatMissesTheReferenceFailsTheRun(String member) {
        pages(1, "{'data':<ab>," + member + "}");
        assertThatThrownBy(() -> read("", "next=next", "rows=data"))
                .hasMessageStartingWith("RNK-HTTP-009");
        assertThatThrownBy(() -> read("", "next=link", "rows=data"))
                .hasMessageStartingWith("RNK-HTTP-009");
    }

    @Test
    void aSinglePageWithoutTheKeyIsReadWithAWarning() throws IOException {
        pages(1, "{'data':<ab>,'next':null}");
        assertThat(read("", "next=next.href", "rows=data")).isEqualTo("ab");
        assertThat(warnings).isEmpty();
        assertThat(read("", "next=after", "rows=data")).isEqualTo("ab");
        assertThat(warnings).extracting(Problem::code).containsExactly("RNK-HTTP-015");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "204",
                "{'data':<>,'cursor':'c3'}",
                "{'data':null,'cursor':'c4','has_more':false}"
            })
    void anEmptyPageEndsTheSourceUnlessItHasANewCursor(String last) throws IOException {
        pages(
                0,
                "{'data':<ab>,'cursor':'c1'}",
                "{'data':<>,'cursor':'c2'}",
                "{'data':<c>,'cursor':'c3'}",
                last);
        assertThat(read("", "next=cursor", "rows=data")).isEqualTo("abc");
        assertThat(requests).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"<>", "<ab>"})
    void newCursorsWithoutNewRowsFailTheRun(String rows) {
        service = it -> it > 2_000 ? "410" : "{'data':" + rows + ",'cursor':'c" + (it + 2) + "'}";
        assertThatThrownBy(() -> read("", "next=cursor", "rows=data"))
                .hasMessageStartingWith("RNK-HTTP-008");
    }

    private void link(String header) {
        service =
                it -> {
                    headers.put(
                            "Link",
                            it == NONE ? header : "<?page=1>; rel=prev; title=\"rel=next\"");
                    return it == NONE ? "<ab>" : "<c>";
                };
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<?page=2>; rel=next",
                "<lots?page=2>; REL=\"Next\"",
                "<?page=2>; title=\"a, \\\"b\\\"; c\"; rel=\"last next\"",
                "<?page=9>; rel=\"next-archive\", <?page=2>;rel=\"next\""
            })
    void eachFormOfTheLinkHeaderIsFollowed(String header) throws IOException {
        link(header);
        assertThat(read("", "next=link")).isEqualTo("abc");
        assertThat(requests).containsExactly("/api/lots", "/api/lots?page=2");
    }

    @Test
    void aMalformedLinkHeaderIsNotTheEnd() {
        link("?page=2; rel=next");
        assertThatThrownBy(() -> read("", "next=link")).hasMessageStartingWith("RNK-HTTP-009");
    }

    @Test
    void compressedPagesAreRead() throws IOException {
        headers.put("Content-Encoding", "gzip");
        pages(1, "<ab>", "<c>", "<>");
        assertThat(read("", "next=page")).isEqualTo("abc");
    }
}
