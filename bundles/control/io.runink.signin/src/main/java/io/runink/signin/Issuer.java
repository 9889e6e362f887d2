package io.runink.signin;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import com.nimbusds.oauth2.sdk.GeneralException;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import io.runink.api.error.RuninkException;
import io.runink.api.error.TrustStoreHint;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * A token issuer with its metadata and keys. Both are cached, so that requests continue to work
 * while the issuer is unavailable.
 */
final class Issuer {

    private static final int CONNECT_MILLIS = 5_000;
    private static final int READ_MILLIS = 10_000;

    /** Maximum size of a key set. Large sets have a few dozen keys with their certificates. */
    private static final int KEYS_BYTES_MAX = 512 * 1024;

    /** How long cached keys remain valid while the issuer is unavailable. */
    private static final Duration OUTAGE = Duration.ofHours(4);

    /** How long the metadata is cached. */
    private static final Duration METADATA = Duration.ofHours(1);

    private static final Set<JWSAlgorithm> ALGORITHMS = algorithms();

    private final String name;
    private final SSLSocketFactory tls;
    private final InstantSource clock;
    private final ReentrantLock lock = new ReentrantLock();

    private record Known(
            OIDCProviderMetadata metadata,
            DefaultJWTProcessor<SecurityContext> signatures,
            Instant at) {}

    private volatile @Nullable Known known;

    Issuer(String name, SSLSocketFactory tls, InstantSource clock) {
        this.name = name;
        this.tls = tls;
        this.clock = clock;
    }

    /** Returns the asymmetric algorithms. A shared secret would allow clients to sign tokens. */
    private static Set<JWSAlgorithm> algorithms() {
        Set<JWSAlgorithm> all = new LinkedHashSet<>(JWSAlgorithm.Family.RSA);
        all.addAll(JWSAlgorithm.Family.EC);
        return all;
    }

    String name() {
        return name;
    }

    OIDCProviderMetadata metadata() {
        return known().metadata();
    }

    private Known known() {
        Known before = known;
        if (fresh(before)) {
            return Objects.requireNonNull(before);
        }
        lock.lock();
        try {
            // Another thread may have refreshed the metadata while this one waited.
            Known now = known;
            if (!fresh(now)) {
                now = asked(now);
                known = now;
            }
            return Objects.requireNonNull(now);
        } finally {
            lock.unlock();
        }
    }

    private boolean fresh(@Nullable Known what) {
        return what != null && what.at().plus(METADATA).isAfter(clock.instant());
    }

    private Known asked(@Nullable Known before) {
        try {
            OIDCProviderMetadata metadata =
                    OIDCProviderMetadata.resolve(
                            new com.nimbusds.oauth2.sdk.id.Issuer(name), this::configure);
            return new Known(
                    metadata,
                    before != null
                                    && before.metadata()
                                            .getJWKSetURI()
                                            .equals(metadata.getJWKSetURI())
                            ? before.signatures()
                            : signatures(metadata),
                    clock.instant());
        } catch (GeneralException | IOException e) {
            if (before != null) {
                // Keep using the cached metadata, and retry in an hour.
                return new Known(before.metadata(), before.signatures(), clock.instant());
            }
            throw away(e);
        }
    }

    private DefaultJWTProcessor<SecurityContext> signatures(OIDCProviderMetadata metadata)
            throws IOException {
        JWKSource<SecurityContext> keys =
                JWKSourceBuilder.create(
                                metadata.getJWKSetURI().toURL(),
                                new DefaultResourceRetriever(
                                        CONNECT_MILLIS, READ_MILLIS, KEYS_BYTES_MAX, true, tls))
                        .retrying(true)
                        .outageTolerant(OUTAGE.toMillis())
                        .build();
        DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
        processor.setJWSKeySelector(new JWSVerificationKeySelector<>(ALGORITHMS, keys));
        processor.setJWSTypeVerifier(
                new DefaultJOSEObjectTypeVerifier<>(
                        JOSEObjectType.JWT,
                        new JOSEObjectType("at+jwt"),
                        new JOSEObjectType("logout+jwt"),
                        null));
        // The Claims class validates claims instead, because its errors include a remedy.
        processor.setJWTClaimsSetVerifier((claims, context) -> {});
        return processor;
    }

    private void configure(HTTPRequest request) {
        request.setConnectTimeout(CONNECT_MILLIS);
        request.setReadTimeout(READ_MILLIS);
        request.setSSLSocketFactory(tls);
        // A redirect could send a secret to a third party.
        request.setFollowRedirects(false);
    }

    /** Sends a request to the issuer. */
    HTTPResponse send(HTTPRequest request) {
        configure(request);
        try {
            return request.send();
        } catch (IOException e) {
            throw away(e);
        }
    }

    /** Verifies that the issuer signed a token, and returns its claims. */
    JWTClaimsSet signed(SignedJWT token) {
        try {
            return known().signatures().process(token, null);
        } catch (BadJOSEException | RateLimitReachedException e) {
            // The rate limit is reached when an unknown key has been looked up too often.
            throw SignInError.BAD_TOKEN.exception(
                    "the token is not signed by any key of '%s'".formatted(name),
                    "get a new token; run 'runi doctor --sign-in' to check that the keys can be"
                            + " fetched");
        } catch (JOSEException e) {
            throw away(e);
        }
    }

    /** Reports only the exception's type, because its message may contain part of a token. */
    private RuninkException away(Exception e) {
        return SignInError.PROVIDER_AWAY.exception(
                "'%s' does not respond as an OpenID provider (%s)"
                        .formatted(name, e.getClass().getSimpleName()),
                "try again; if the problem persists, run 'runi doctor --sign-in' on the server"
                        + TrustStoreHint.of(e));
    }
}
