package io.runink.cli.remote;

import io.runink.api.error.PlainText;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.json.Json;
import io.runink.service.ServiceError;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Signs in to a server with the device flow (RFC 8628), so the browser can be anywhere. */
@Command(
        name = "login",
        description = {
            "Sign in to a server, using a browser on any device.",
            "",
            "The session is stored in your configuration directory, readable only by you, and"
                    + " expires after 12 hours."
        },
        footerHeading = "%nExample:%n",
        footer = "  runi login https://runink.example.com")
public final class LoginCommand implements Callable<Integer> {

    private static final int PENDING = 202;

    /** The increase of the polling interval after {@code slow_down} (RFC 8628, section 3.5). */
    private static final Duration SLOW_DOWN = Duration.ofSeconds(5);

    /** The server's response to the start of a sign-in. */
    private record Begun(
            String code,
            String userCode,
            String verificationUri,
            String verificationUriComplete,
            long expiresIn,
            long interval) {}

    /** The server's response to a completed sign-in. */
    private record SignedIn(String session, String name, Instant ends) {}

    @Mixin StandardOptions standard = new StandardOptions();

    @Parameters(
            paramLabel = "URL",
            arity = "0..1",
            description = "URL of the server's console (default: that of the current context).")
    String url = "";

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Name for the server (default: its host name).")
    String name = "";

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            description = "PEM certificates to trust instead of the JDK's.")
    String ca = "";

    private final Session session;

    public LoginCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws InterruptedException {
        Path file = Contexts.file(session.environment());
        if (url.isEmpty()) {
            Contexts known = Contexts.read(file);
            Contexts.Context current = known.server(known.current());
            url = current.url();
            ca = ca.isEmpty() ? current.ca() : ca;
            name = name.isEmpty() ? known.current() : name;
        }
        String trusted = ca.isEmpty() ? "" : session.folders().file(ca).toString();
        try (RemoteServer server = new RemoteServer(url, trusted)) {
            SignedIn signedIn = signIn(server);
            String called = name.isEmpty() ? server.address().getHost() : name;
            Contexts.read(file)
                    .with(
                            called,
                            new Contexts.Context(
                                    server.address().toString(),
                                    signedIn.name(),
                                    signedIn.ends(),
                                    signedIn.session(),
                                    trusted))
                    .write(file);
            return session.answer(
                    Map.of(
                            "server", called,
                            "url", server.address(),
                            "user", signedIn.name(),
                            "ends", signedIn.ends()),
                    "You are signed in to %s as %s, until %s."
                            .formatted(called, signedIn.name(), signedIn.ends()));
        }
    }

    private SignedIn signIn(RemoteServer server) throws InterruptedException {
        Begun begun = Json.read(server.post("sign-in/device", Map.of()).body(), Begun.class);
        // The user needs this prompt now; the result is only printed at the end.
        Console console = session.console();
        console.err()
                .println(
                        PlainText.line(
                                "Open %s and enter the code %s"
                                        .formatted(begun.verificationUri(), begun.userCode())));
        if (!begun.verificationUriComplete().isEmpty()) {
            console.err().println(PlainText.line("or open " + begun.verificationUriComplete()));
        }
        console.flush();
        Duration pause = Duration.ofSeconds(Math.max(1, begun.interval()));
        Instant end = Instant.now().plusSeconds(begun.expiresIn());
        while (Instant.now().isBefore(end)) {
            Thread.sleep(pause);
            HttpResponse<byte[]> answer =
                    server.post("sign-in/device", Map.of("code", begun.code()));
            if (answer.statusCode() != PENDING) {
                return Json.read(answer.body(), SignedIn.class);
            }
            pause = nextInterval(pause, answer.body());
        }
        throw ServiceError.SERVER_REFUSED.exception(
                "the code was not entered in time", "run the command again");
    }

    /** Returns the polling interval after a response that the sign-in is still pending. */
    static Duration nextInterval(Duration interval, byte[] response) {
        Object slowDown = Json.read(response, Map.class).get("slowDown");
        return slowDown instanceof Boolean slower && slower ? interval.plus(SLOW_DOWN) : interval;
    }
}
