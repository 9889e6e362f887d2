package io.runink.signin;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.runink.api.access.Principal;
import io.runink.api.access.Session;
import io.runink.api.barn.Barn;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.secret.Sealer;
import io.runink.api.web.SignIn;
import io.runink.api.web.SignIn.Check;
import io.runink.api.web.WebAnswer;
import io.runink.api.web.WebRequest;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Authenticates callers and serves the sign-in pages. */
final class SignInService implements SignIn {

    private static final String BEARER = "bearer ";

    private final SignInConfiguration setUp;
    private final RecentAttempts recent;
    private final Sessions sessions;
    private final OwnerLinks links;
    private final SignInPages pages;
    private final InstantSource clock;

    /**
     * Creates the service for one node.
     *
     * @param file the settings file, which may be created or deleted at any time
     * @param secrets the lookup of secret values by {@code HERD/NAME}
     */
    SignInService(
            Path file,
            Barn barn,
            Sealer sealer,
            UnaryOperator<String> secrets,
            InstantSource clock) {
        this.setUp = new SignInConfiguration(file, secrets, clock);
        this.recent = new RecentAttempts(clock);
        this.sessions = new Sessions(barn, sealer, recent, clock);
        this.links = new OwnerLinks(clock);
        this.pages = new SignInPages(sessions, links, sealer, clock);
        this.clock = clock;
    }

    @Override
    public Optional<Principal> caller(WebRequest request) {
        String authorization = request.headers().getOrDefault("authorization", "");
        if (authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            String token = authorization.substring(BEARER.length()).strip();
            // A JWT contains dots, and a session secret does not.
            return Optional.of(token.contains(".") ? program(token) : signedIn(token, request));
        }
        String cookie = request.cookies().getOrDefault(SignInPages.COOKIE, "");
        return cookie.isEmpty() ? Optional.empty() : Optional.of(signedIn(cookie, request));
    }

    private Principal signedIn(String secret, WebRequest request) {
        Session session = sessions.find(secret).orElseThrow(Sessions::unknown);
        if (session.who().kind() == Principal.Kind.OWNER) {
            SignInPages.refuseFromAfar(request);
        }
        return sessions.confirmed(secret, session, setUp.provider());
    }

    private Principal program(String token) {
        try {
            return bearer(token);
        } catch (RuninkException e) {
            recent.refused(e);
            throw e;
        }
    }

    private Principal bearer(String text) {
        SignedJWT token = Provider.parsed(text);
        SignInConfiguration.Issuers issuers = setUp.issuers();
        if (issuers == null) {
            throw SignInError.NO_PROVIDER.exception(
                    "this server has no trusted token issuer",
                    "configure the provider in access/sign-in.toml");
        }
        String issuer = said(token);
        Issuer signer = issuers.others().getOrDefault(issuer, issuers.provider().issuer());
        if (!signer.name().equals(issuer)) {
            throw SignInError.OTHER_ISSUER.exception(
                    "the token was issued by '%s', which is not configured in access/sign-in.toml"
                            .formatted(issuer),
                    "send a token issued by '%s', or add an Entra ID v1 issuer to 'other-issuers'"
                            .formatted(signer.name()));
        }
        JWTClaimsSet claims = signer.signed(token);
        SignInSettings settings = issuers.provider().settings();
        List<SignInSettings.Workload> workloads =
                settings.workloads().stream().filter(it -> it.issuer().equals(issuer)).toList();
        if (!workloads.isEmpty()) {
            SignInSettings.Workload workload =
                    workloads.stream()
                            .filter(it ->
                                    !Collections.disjoint(it.audiences(), claims.getAudience()))
                            .findFirst()
                            .orElse(workloads.getFirst());
            Claims.check(claims, issuer, workload.audiences(), clock.instant());
            return Claims.job(claims.getClaims(), workload);
        }
        Claims.check(claims, issuer, settings.audiences(), clock.instant());
        Object type = Objects.requireNonNullElse(token.getHeader().getType(), "");
        Claims.refuseIdToken(claims, type.toString(), settings.clients());
        return Claims.caller(claims.getClaims(), settings);
    }

    /** Returns the issuer that a token claims, before its signature is verified. */
    private static String said(SignedJWT token) {
        try {
            return Objects.requireNonNullElse(token.getJWTClaimsSet().getIssuer(), "");
        } catch (java.text.ParseException e) {
            throw SignInError.BAD_TOKEN.exception(
                    "the token has no claims", "send an access token issued by the provider");
        }
    }

    @Override
    public WebAnswer answer(WebRequest request) {
        try {
            return pages.answer(request, setUp.provider());
        } catch (RuninkException e) {
            recent.refused(e);
            return new WebAnswer(status(e), "", List.of(), said(e.problems()));
        }
    }

    private static int status(RuninkException e) {
        if (e.problems().getFirst().code().equals(SignInError.UNKNOWN_PAGE.code())) {
            return 404;
        }
        return e.exit() == ExitStatus.REFUSED ? 403 : 503;
    }

    private static String said(List<Problem> problems) {
        return problems.stream().map(Problem::text).collect(Collectors.joining("\n"));
    }

    @Override
    public String ownersLink() {
        return SignIn.PATH + "/owner?key=" + links.next();
    }

    @Override
    public Optional<URI> publicUrl() {
        try {
            return Optional.ofNullable(setUp.provider()).map(it -> it.settings().publicUrl());
        } catch (RuninkException e) {
            // Sign-in attempts and the checks report invalid settings.
            return Optional.empty();
        }
    }

    @Override
    public List<Check> checks() {
        List<Check> facts = new ArrayList<>(new SelfCheck(setUp, sessions.barn(), clock).facts());
        facts.addAll(recent.facts());
        return facts;
    }
}
