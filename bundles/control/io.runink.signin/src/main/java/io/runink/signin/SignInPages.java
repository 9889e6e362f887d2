package io.runink.signin;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationSuccessResponse;
import io.runink.api.access.Principal;
import io.runink.api.access.Session;
import io.runink.api.error.RuninkException;
import io.runink.api.secret.Sealer;
import io.runink.api.web.SignIn;
import io.runink.api.web.WebAnswer;
import io.runink.api.web.WebRequest;
import io.runink.json.Json;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Handles requests from browsers and {@code runi login} under {@link SignIn#PATH}. */
record SignInPages(Sessions sessions, OwnerLinks links, Sealer sealer, InstantSource clock) {

    /** The cookie that contains the session secret. */
    static final String COOKIE = "runink";

    private static final int FOUND = 302;
    private static final int SEE_OTHER = 303;

    /**
     * The event that marks a logout token (OpenID Connect Back-Channel Logout 1.0, section 2.4).
     */
    private static final String LOGOUT = "http://schemas.openid.net/event/backchannel-logout";

    /** The device flow details that {@code runi login} displays while it waits. */
    private record DeviceCode(
            String code,
            String userCode,
            String verificationUri,
            String verificationUriComplete,
            long expiresIn,
            long interval) {}

    /**
     * Handles a request.
     *
     * @param provider the provider, or null if none is configured
     */
    WebAnswer answer(WebRequest request, @Nullable Provider provider) {
        String page = request.path().substring(SignIn.PATH.length()).replaceFirst("^/", "");
        return switch (request.method() + " " + page) {
            case "GET " -> begin(request, needed(provider));
            case "GET callback" -> comeBack(request, needed(provider));
            case "GET owner" -> owner(request);
            case "GET out", "POST out" -> out(request, provider);
            case "POST back-channel" -> backChannel(request, needed(provider));
            case "POST device" -> device(request, needed(provider).forDevices());
            default ->
                    throw SignInError.UNKNOWN_PAGE.exception(
                            "sign-in page '%s' does not exist".formatted(page),
                            "open the console instead");
        };
    }

    private static Provider needed(@Nullable Provider provider) {
        if (provider == null) {
            throw SignInError.NO_PROVIDER.exception(
                    "this server has no identity provider configured",
                    "the owner can sign in with 'runi open' on the server's machine; for other"
                            + " users, configure access/sign-in.toml");
        }
        return provider;
    }

    private WebAnswer begin(WebRequest request, Provider provider) {
        String state = Secrets.next();
        Attempt attempt = Attempt.to(request.query().getOrDefault("to", ""), clock.instant());
        URI page = provider.page(state, attempt.nonce(), attempt.verifier());
        return new WebAnswer(
                FOUND,
                page.toString(),
                List.of(
                        cookie(
                                Attempt.cookie(state),
                                attempt.sealed(sealer, state),
                                Attempt.LIFE.toSeconds(),
                                provider)),
                "");
    }

    private WebAnswer comeBack(WebRequest request, Provider provider) {
        Map<String, String> query = request.query();
        String state = query.getOrDefault("state", "");
        Attempt attempt = Attempt.unsealed(sealer, state, request.cookies(), clock.instant());
        // RFC 9207: check the issuer to prevent mix-up attacks.
        String issuer = query.getOrDefault("iss", "");
        if (issuer.isEmpty()
                ? provider.issuer().metadata().supportsAuthorizationResponseIssuerParam()
                : !issuer.equals(provider.issuer().name())) {
            throw SignInError.OTHER_ISSUER.exception(
                    "the response came from issuer '%s', expected '%s'"
                            .formatted(issuer, provider.issuer().name()),
                    "open the console again");
        }
        String code = query.getOrDefault("code", "");
        if (code.isEmpty()) {
            throw provider.refused(
                    query.getOrDefault("error", "it did not return an authorization code")
                            + Optional.ofNullable(query.get("error_description"))
                                    .map(": "::concat)
                                    .orElse(""));
        }
        String secret =
                sessions.begin(
                        provider, provider.redeem(code, attempt.nonce(), attempt.verifier()));
        return new WebAnswer(
                FOUND,
                attempt.to(),
                List.of(
                        cookie(COOKIE, secret, Sessions.LIFE.toSeconds(), provider),
                        cookie(Attempt.cookie(state), "", 0, provider)),
                "");
    }

    private WebAnswer owner(WebRequest request) {
        refuseFromAfar(request);
        links.redeem(request.query().getOrDefault("key", ""));
        return new WebAnswer(
                FOUND,
                Attempt.relative(request.query().getOrDefault("to", "")),
                List.of(cookie(COOKIE, sessions.begin(), Sessions.LIFE.toSeconds(), null)),
                "");
    }

    /** Requires a loopback host name, because the owner's session has unrestricted access. */
    static void refuseFromAfar(WebRequest request) {
        String host = request.headers().getOrDefault("host", "");
        if (!Loopback.host(host)) {
            throw SignInError.NOT_LOCAL.exception(
                    "the owner's link was opened at '%s', expected 127.0.0.1 or localhost"
                            .formatted(host),
                    "open the link on the server's machine; from other machines, sign in through"
                            + " the provider");
        }
    }

    private WebAnswer out(WebRequest request, @Nullable Provider provider) {
        String from = request.headers().getOrDefault("sec-fetch-site", "none");
        if (!from.equals("same-origin") && !from.equals("none")) {
            throw SignInError.OTHER_SITE.exception(
                    "the sign-out request came from another site", "sign out in the console");
        }
        String secret = request.cookies().getOrDefault(COOKIE, "");
        String next = "./";
        Optional<Session> session = sessions.find(secret);
        if (session.isPresent()) {
            sessions.end(secret);
            next = signedOut(secret, session.get(), provider).map(URI::toString).orElse(next);
        }
        return new WebAnswer(SEE_OTHER, next, List.of(cookie(COOKIE, "", 0, provider)), "");
    }

    /** Also signs out at the provider, which would otherwise sign the user straight back in. */
    private Optional<URI> signedOut(String secret, Session session, @Nullable Provider provider) {
        if (provider == null || session.who().kind() == Principal.Kind.OWNER) {
            return Optional.empty();
        }
        try {
            Tokens tokens = sessions.tokens(secret, session);
            Provider client = provider.forSession(tokens);
            client.revoke(tokens);
            return client.logout(tokens);
        } catch (RuninkException e) {
            // The local session has ended regardless.
            return Optional.empty();
        }
    }

    private WebAnswer backChannel(WebRequest request, Provider provider) {
        JWTClaimsSet claims =
                provider.issuer()
                        .signed(Provider.parsed(request.form().getOrDefault("logout_token", "")));
        Claims.check(
                claims, provider.issuer().name(), provider.settings().clients(), clock.instant());
        boolean logout =
                claims.getClaim("events") instanceof Map<?, ?> events && events.containsKey(LOGOUT);
        String session = claims.getClaim("sid") instanceof String sid ? sid : "";
        String subject = claims.getSubject() == null ? "" : claims.getSubject();
        if (!logout || claims.getClaim("nonce") != null || (session + subject).isEmpty()) {
            throw SignInError.BAD_TOKEN.exception(
                    "the token is not a logout token",
                    "send a logout token as specified by Back-Channel Logout 1.0");
        }
        sessions.end(it ->
                it.issuer().equals(provider.issuer().name())
                        && (session.isEmpty()
                                ? it.subject().equals(subject)
                                : it.providerSession().equals(session)));
        return new WebAnswer(200, "", List.of(), "");
    }

    /** Starts the device flow, or polls for its completion. */
    private WebAnswer device(WebRequest request, Provider provider) {
        String code = request.form().getOrDefault("code", "");
        if (code.isEmpty()) {
            DeviceAuthorizationSuccessResponse begun = provider.device();
            URI complete = begun.getVerificationURIComplete();
            return json(
                    200,
                    new DeviceCode(
                            sealer.seal(
                                    "device",
                                    begun.getDeviceCode()
                                            .getValue()
                                            .getBytes(StandardCharsets.UTF_8)),
                            begun.getUserCode().getValue(),
                            begun.getVerificationURI().toString(),
                            complete == null ? "" : complete.toString(),
                            begun.getLifetime(),
                            begun.getInterval()));
        }
        Provider.Poll poll =
                provider.device(new String(sealer.unseal("device", code), StandardCharsets.UTF_8));
        Provider.Proof proof = poll.proof();
        if (proof == null) {
            return json(202, Map.of("pending", true, "slowDown", poll.slowDown()));
        }
        String secret = sessions.begin(provider, proof);
        Session session = sessions.find(secret).orElseThrow(Sessions::unknown);
        Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("session", secret);
        answer.put("name", session.who().name());
        answer.put("ends", session.ends());
        return json(200, answer);
    }

    private static WebAnswer json(int status, Object document) {
        return new WebAnswer(status, "", new ArrayList<>(), Json.text(document));
    }

    /** Uses {@code Lax}, so that links from email or from the provider arrive signed in. */
    private static String cookie(
            String name, String value, long seconds, @Nullable Provider provider) {
        return "%s=%s; Max-Age=%d; HttpOnly; SameSite=Lax%s"
                .formatted(
                        name,
                        value,
                        seconds,
                        provider == null ? "" : provider.settings().secureCookie());
    }
}
