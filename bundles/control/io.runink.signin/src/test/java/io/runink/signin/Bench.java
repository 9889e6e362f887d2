package io.runink.signin;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.access.AuthorizerComponent;
import io.runink.api.access.Policy;
import io.runink.api.barn.BarnCommand;
import io.runink.api.secret.Sealer;
import io.runink.api.web.WebAnswer;
import io.runink.api.web.WebRequest;
import io.runink.barn.state.testing.InMemoryBarn;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A server's sign-in service with an in-memory Barn and a clock that tests advance. */
final class Bench implements InstantSource {

    /** Binds a value to its location like the vault's sealer, whose own tests cover encryption. */
    static final Sealer SEALER =
            new Sealer() {
                @Override
                public String seal(String place, byte[] value) {
                    return place.hashCode() + "." + Base64.getEncoder().encodeToString(value);
                }

                @Override
                public byte[] unseal(String place, String sealed) {
                    if (!sealed.startsWith(place.hashCode() + ".")) {
                        throw SignInError.BAD_TOKEN.exception("sealed elsewhere", "none");
                    }
                    return Base64.getDecoder().decode(sealed.substring(sealed.indexOf('.') + 1));
                }
            };

    /** The console URL as seen by browsers. */
    static final String HOME = "http://127.0.0.1:7400/x/";

    final InMemoryBarn barn = new InMemoryBarn(new AuthorizerComponent());
    final Path file;
    private Duration ahead = Duration.ZERO;
    SignInService service;

    /** Creates a bench without a provider. */
    Bench(Path folder) {
        file = folder.resolve("sign-in.toml");
        service = node();
    }

    /** Another node of the cluster, or this one after a restart. */
    SignInService node() {
        return new SignInService(
                file,
                barn,
                SEALER,
                name ->
                        switch (name) {
                            case "farm/sign-in" -> "client-secret-of-tests";
                            default -> throw new IllegalArgumentException(name);
                        },
                this);
    }

    /** Configures a provider, with additional lines of settings. */
    Bench provider(String issuer, String... lines) throws IOException {
        Files.writeString(
                file,
                """
                public-url = "%s"
                issuer = "%s"
                client = "runink-web"
                """
                                .formatted(HOME, issuer)
                        + String.join("\n", lines));
        return this;
    }

    /** Adds a policy that refers to groups. */
    void policyFor(String... groups) {
        List<String> who = List.of(groups).stream().map("group:"::concat).toList();
        barn.submit(
                new BarnCommand.PutPolicy(
                        new Policy(
                                Policy.ALL,
                                new TreeMap<>(),
                                List.of(new Policy.Rule(true, who, List.of("viewer"), "")))));
    }

    void later(Duration by) {
        ahead = ahead.plus(by);
    }

    @Override
    public Instant instant() {
        return Instant.now().plus(ahead);
    }

    static Map<String, String> query(String text) {
        Map<String, String> query = new HashMap<>();
        for (String pair : text.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            query.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
        return query;
    }

    /** Returns the cookies that a response sets. */
    static Map<String, String> cookies(WebAnswer answer) {
        Map<String, String> cookies = new HashMap<>();
        for (String cookie : answer.cookies()) {
            String pair = cookie.substring(0, cookie.indexOf(';'));
            cookies.put(
                    pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
        }
        return cookies;
    }

    /** Signs in a user who requested a page; returns the final response to the browser. */
    WebAnswer signIn(Person person, String to) throws Exception {
        WebAnswer begun = service.answer(get("/sign-in", Map.of("to", to), Map.of()));
        assertThat(begun.text()).isEmpty();
        URI back = person.follow(URI.create(begun.location()));
        assertThat(back.toString()).startsWith(HOME + "sign-in/callback?");
        // Another node may finish the sign-in that this one started.
        return node().answer(get("/sign-in/callback", query(back.getRawQuery()), cookies(begun)));
    }

    static WebRequest get(String path, Map<String, String> query, Map<String, String> cookies) {
        return new WebRequest(
                "GET", path, query, Map.of("host", "127.0.0.1:7400"), cookies, Map.of());
    }

    static WebRequest post(String path, Map<String, String> form) {
        return new WebRequest("POST", path, Map.of(), Map.of(), Map.of(), form);
    }

    /** Returns a request as a program or {@code runi} would send it. */
    static WebRequest bearing(String token) {
        return new WebRequest(
                "GET",
                "/api/v1/runs",
                Map.of(),
                Map.of("host", "runink.example.com", "authorization", "Bearer " + token),
                Map.of(),
                Map.of());
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
