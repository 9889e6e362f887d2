package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests network access by third-party libraries in real slices. */
final class LibraryNetworkIT {

    private static final String MODULE =
            """
            module acme.web {
                requires io.runink.spi;
                requires java.net.http;
                provides io.runink.spi.connector.Connector with acme.web.Lines;
            }
            """;

    /** A connector whose input lines each name a connection method and a host to greet. */
    private static final String CONNECTOR =
            """
            package acme.web;

            import static java.nio.charset.StandardCharsets.UTF_8;

            import io.runink.spi.connector.*;
            import java.io.*;
            import java.net.*;
            import java.net.http.*;
            import java.nio.ByteBuffer;
            import java.nio.channels.*;

            public final class Lines implements Connector {
                @Override public String scheme() { return "web"; }

                @Override public SourceReader source(SourceContext context) {
                    return new SourceReader() {
                        @Override public int batchRows() { return 16; }

                        @Override public boolean read(RowBatch batch) throws IOException {
                            byte[] lines = context.input().readAllBytes();
                            long number = 0;
                            for (String line : new String(lines, UTF_8).split("\\n")) {
                                String said = line + ": " + greet(line.split(" "));
                                byte[] text = said.getBytes(UTF_8);
                                batch.begin(++number);
                                batch.set(0, text, 0, text.length);
                                batch.end();
                            }
                            return false;
                        }

                        @Override public long bytesRead() { return 0; }

                        @Override public void close() {}
                    };
                }

                private static String text(InputStream from) throws IOException {
                    return new String(from.readAllBytes(), UTF_8);
                }

                private static String greet(String[] line) {
                    URI uri = URI.create("http://" + line[1] + "/");
                    String request = "GET / HTTP/1.0\\r\\nHost: " + line[1] + "\\r\\n\\r\\n";
                    byte[] bytes = request.getBytes(UTF_8);
                    try {
                        String answer = switch (line[0]) {
                            case "socket" -> {
                                try (Socket to = new Socket(uri.getHost(), uri.getPort())) {
                                    to.getOutputStream().write(bytes);
                                    yield text(to.getInputStream());
                                }
                            }
                            case "channel" -> {
                                var host = new InetSocketAddress(uri.getHost(), uri.getPort());
                                try (SocketChannel to = SocketChannel.open(host)) {
                                    to.write(ByteBuffer.wrap(bytes));
                                    yield text(Channels.newInputStream(to));
                                }
                            }
                            case "name" -> InetAddress.getByName(uri.getHost()).toString();
                            default -> HttpClient.newHttpClient()
                                    .send(
                                            HttpRequest.newBuilder(uri).build(),
                                            HttpResponse.BodyHandlers.ofString())
                                    .body();
                        };
                        return answer.substring(answer.lastIndexOf('\\n') + 1);
                    } catch (IOException | UnresolvedAddressException e) {
                        return e.toString();
                    } catch (InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                }
            }
            """;

    @TempDir Path temporary;

    private static LeasedServer node;

    private Runi runi;
    private HttpServer granted;
    private HttpServer other;

    @BeforeAll
    static void start(@TempDir Path root) throws IOException {
        node = LeasedServer.acquire();
        Runi runi = node.in(Files.createDirectory(root.resolve("installer")));
        Path connector = TestPluginCompiler.connector(root, "web", "1.0.0", MODULE, CONNECTOR);
        runi.run("plugin", "install", connector.toString()).exits(0);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void prepare() throws IOException {
        runi = node.in(Files.createDirectory(temporary.resolve("workspace")));
        granted = server(Runi.root() ? lowPort() : 0, "granted");
        other = server(0, "other");
        runi.write(
                "Lines.java",
                """
                import io.runink.api.Contract;

                class Lines {
                    @Contract(id = "line", version = "1.0.0", owner = "me")
                    record Line(String text) {}
                }
                """);
    }

    @AfterEach
    void close() {
        granted.stop(0);
        other.stop(0);
    }

    private static HttpServer server(int port, String body) throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 8);
        server.createContext(
                "/",
                exchange -> {
                    byte[] text = body.getBytes(StandardCharsets.UTF_8);
                    exchange.sendResponseHeaders(200, text.length);
                    exchange.getResponseBody().write(text);
                    exchange.close();
                });
        server.start();
        return server;
    }

    /** A free port below 1024, as most services have. */
    private static int lowPort() throws IOException {
        for (int port = 1023; port > 900; port--) {
            try (ServerSocket free = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return free.getLocalPort();
            } catch (BindException e) {
                // The port is in use.
            }
        }
        throw new IOException("no free port below 1024");
    }

    private Runi.Result run(String level, List<String> hosts, String... lines) throws IOException {
        compile(level, hosts, lines);
        return runi.run("run", "--dag", "web.jar", "--isolation", level, "--json").exits(0);
    }

    private void compile(String level, List<String> hosts, String... lines) throws IOException {
        String quoted = "[\"" + String.join("\", \"", hosts) + "\"]";
        runi.write("lines.txt", String.join("\n", lines));
        runi.write(
                "libraries.herd",
                "id = \"libraries\"\n[policy]\nisolation = \"LEVEL\"\n[grants]\nhosts = HOSTS\n"
                        .replace("LEVEL", level)
                        .replace("HOSTS", quoted));
        runi.write(
                "web.dsl",
                """
                Feature: Web
                @contract("Lines.java")
                @herd("libraries")
                @timeout(60s)
                Scenario: Greet hosts
                  @source("web://lines.txt", contract="Line", hosts=HOSTS)
                  @sink("json://out/said.json")
                """
                        .replace("HOSTS", quoted));
        runi.run("herd", "apply", "libraries.herd").exits(0);
        runi.run("compile", "--scenario", "web.dsl", "--out", "web.jar").exits(0);
    }

    private List<String> said() throws IOException {
        return Files.readAllLines(runi.folder().resolve("out/said.json"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"full", "sandbox"})
    void librariesReachWhatIsGrantedAndNothingElse(String level) throws IOException {
        assumeTrue(Runi.root() || level.equals("sandbox"), "level full needs root");
        int port = granted.getAddress().getPort();
        int another = other.getAddress().getPort();
        String host = "db.example.org:" + port;

        JsonNode report =
                run(
                                level,
                                List.of(host, "localhost:" + another),
                                "http " + host,
                                "socket " + host,
                                "channel " + host,
                                "socket localhost:" + another,
                                "socket 127.0.0.1:" + another,
                                "socket db.example.org:" + another,
                                "socket 127.0.0.1:" + port,
                                // Only the first lookup reports the reason, because the JDK caches
                                // the name.
                                "name other.example.org:" + port,
                                "http other.example.org:" + port)
                        .json();

        assertThat(said())
                .satisfiesExactly(
                        it -> assertThat(it).contains("http " + host + ": granted"),
                        it -> assertThat(it).contains("socket " + host + ": granted"),
                        it -> assertThat(it).contains("channel " + host + ": granted"),
                        // The machine's own loopback, of which one port is granted.
                        it -> assertThat(it).contains(": other"),
                        it -> assertThat(it).contains(": other"),
                        it -> assertThat(it).contains("ConnectException"),
                        it -> assertThat(it).contains("ConnectException"),
                        it ->
                                assertThat(it)
                                        .contains(
                                                "UnknownHostException",
                                                "'other.example.org' is not declared"),
                        it -> assertThat(it).contains("ConnectException"));
        assertThat(report.path("warnings").findValuesAsText("code"))
                .isEqualTo(List.of("RNK-AGENT-018"));
    }

    @Test
    void whereNothingRestrictsLibrariesExplainSaysSo() throws IOException {
        String restricts = "hosts=[…] is not enforced for libraries";
        compile("process", List.of("db.example.org:5432"), "");
        assertThat(runi.run("explain", "--dag", "web.jar").exits(0).out()).contains(restricts);
        compile("sandbox", List.of("db.example.org:5432"), "");
        assertThat(runi.run("explain", "--dag", "web.jar").exits(0).out())
                .doesNotContain(restricts);
    }

    @Test
    void aHostThatRefusesIsAFailedConnectionAndTheReportSaysWhy() throws IOException {
        other.stop(0);
        String host = "localhost:" + other.getAddress().getPort();

        JsonNode report =
                run(FiveCommandsTest.level(), List.of(host), "http " + host, "socket " + host)
                        .json();

        assertThat(said()).hasSize(2).allMatch(it -> it.contains("Exception"));
        assertThat(report.path("warnings").findValuesAsText("message"))
                .singleElement()
                .asString()
                .contains("could not reach '" + host + "'", "refused");
    }
}
