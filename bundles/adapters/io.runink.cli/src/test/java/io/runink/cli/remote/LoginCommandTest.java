package io.runink.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.runink.cli.CliFixture;
import io.runink.cli.command.Session;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code runi login} and {@code runi context} against a server on loopback. */
final class LoginCommandTest {

    private static final String BEGUN =
            """
            {"code": "device-code", "userCode": "ABCD-EFGH", "verificationUri": "https://login/d",
             "verificationUriComplete": "", "expiresIn": 60, "interval": 1}
            """;

    private static final String SIGNED_IN =
            """
            {"session": "secret-canary", "name": "alice@example.com",
             "ends": "2099-01-01T00:00:00Z"}
            """;

    @TempDir Path root;
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private CliFixture bench;

    @BeforeEach
    void serve() throws IOException {
        bench = new CliFixture(root);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/x/sign-in/",
                exchange -> {
                    String body =
                            new String(
                                    exchange.getRequestBody().readAllBytes(),
                                    StandardCharsets.UTF_8);
                    String cookie = exchange.getRequestHeaders().getFirst("cookie");
                    asked.add(exchange.getRequestURI().getPath() + " " + body + " " + cookie);
                    byte[] answer =
                            (body.isEmpty() ? BEGUN : SIGNED_IN).getBytes(StandardCharsets.UTF_8);
                    exchange.sendResponseHeaders(200, answer.length);
                    exchange.getResponseBody().write(answer);
                    exchange.close();
                });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/x";
    }

    private CliFixture.Result run(Function<Session, Object> command, String... arguments) {
        return bench.run(
                it ->
                        command.apply(
                                new Session(
                                        it.services(),
                                        it.console(),
                                        it.folders(),
                                        it.who(),
                                        it.in(),
                                        it.access(),
                                        Map.of("XDG_CONFIG_HOME", root.toString()))),
                false,
                List.of(arguments));
    }

    @Test
    void keepsTheSessionForItsOwnerAloneUntilTheySignOut() throws IOException {
        CliFixture.Result login = run(LoginCommand::new, url(), "--name", "work");

        assertThat(login.err()).contains("Open https://login/d and enter the code ABCD-EFGH");
        assertThat(login.out())
                .isEqualTo(
                        "You are signed in to work as alice@example.com,"
                                + " until 2099-01-01T00:00:00Z.\n");
        Path file = root.resolve("runink/contexts.json");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(run(ContextCommand::new, "list").out())
                .contains("*", "work", "alice@example.com")
                .doesNotContain("canary");

        assertThat(run(ContextCommand::new, "use", "work").out())
                .isEqualTo("'runi login' now defaults to work.\n");
        assertThat(run(LoginCommand::new).out()).startsWith("You are signed in to work as alice");

        assertThat(run(ContextCommand::new, "remove", "work").out())
                .isEqualTo("You are signed out of work.\n");

        assertThat(asked.getLast()).startsWith("/x/sign-in/out ").endsWith("runink=secret-canary");
        assertThat(Files.readString(file)).doesNotContain("canary");
    }

    @Test
    void saysWhatIsWrongWithAServer() {
        assertThat(run(LoginCommand::new, "http://runink.example.com").err())
                .startsWith("RNK-CLI-002");
        assertThat(run(LoginCommand::new, url().replace("/x", "/y")).err())
                .startsWith("RNK-CLI-041");
        server.stop(0);
        assertThat(run(LoginCommand::new, url()).err()).startsWith("RNK-CLI-040");
        assertThat(run(ContextCommand::new, "use", "work").err()).startsWith("RNK-CLI-042");
    }

    @Test
    void theIntervalGrowsByFiveSecondsWhenTheProviderAsksToSlowDown() {
        byte[] slower = "{\"pending\":true,\"slowDown\":true}".getBytes(StandardCharsets.UTF_8);
        byte[] pending = "{\"pending\":true}".getBytes(StandardCharsets.UTF_8);

        assertThat(LoginCommand.nextInterval(Duration.ofSeconds(1), slower)).hasSeconds(6);
        assertThat(LoginCommand.nextInterval(Duration.ofSeconds(6), pending)).hasSeconds(6);
    }
}
