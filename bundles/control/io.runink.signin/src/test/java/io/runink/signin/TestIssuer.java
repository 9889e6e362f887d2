package io.runink.signin;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.runink.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** An issuer on loopback that signs arbitrary claims and can rotate its keys. */
final class TestIssuer implements AutoCloseable {

    private final HttpServer server;
    private ECKey key = newKey();

    /** The error with which the token endpoint responds. */
    volatile String tokenError = "authorization_pending";

    /** The ID token with which the token endpoint responds instead, unless it is empty. */
    volatile String idToken = "";

    volatile String userInfo = "{}";

    /** The body of the latest token request, followed by its authorization header if it had one. */
    volatile String tokenRequest = "";

    TestIssuer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    String path = exchange.getRequestURI().getPath();
                    String answer =
                            switch (path) {
                                case "/keys" -> new JWKSet(key.toPublicJWK()).toString();
                                case "/token" -> tokens(exchange);
                                case "/userinfo" -> userInfo;
                                default -> metadata();
                            };
                    byte[] body = answer.getBytes(StandardCharsets.UTF_8);
                    exchange.getResponseHeaders().add("content-type", "application/json");
                    exchange.sendResponseHeaders(
                            path.equals("/token") && idToken.isEmpty() ? 400 : 200, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        server.start();
    }

    private String tokens(HttpExchange exchange) throws IOException {
        tokenRequest =
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)
                        + Objects.toString(
                                exchange.getRequestHeaders().getFirst("authorization"), "");
        return Json.text(
                idToken.isEmpty()
                        ? Map.of("error", tokenError)
                        : Map.of(
                                "token_type", "Bearer",
                                "access_token", "a",
                                "refresh_token", "r",
                                "id_token", idToken));
    }

    private static ECKey newKey() {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID(UUID.randomUUID().toString()).generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    String name() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private String metadata() {
        return """
        {"issuer": "%1$s", "jwks_uri": "%1$s/keys", "userinfo_endpoint": "%1$s/userinfo",
         "authorization_endpoint": "%1$s/auth", "token_endpoint": "%1$s/token",
         "response_types_supported": ["code"], "subject_types_supported": ["public"],
         "id_token_signing_alg_values_supported": ["ES256"]}
        """
                .formatted(name());
    }

    void rotateKeys() {
        key = newKey();
    }

    /** Returns a token for Runink that is valid for five minutes; a null value removes a claim. */
    String token(Instant now, Map<String, ?> claims) {
        return token(now, "at+jwt", claims);
    }

    String token(Instant now, String type, Map<String, ?> claims) {
        JWTClaimsSet.Builder all =
                new JWTClaimsSet.Builder()
                        .issuer(name())
                        .audience("runink")
                        .issueTime(Date.from(now))
                        .expirationTime(Date.from(now.plusSeconds(300)));
        claims.forEach(all::claim);
        try {
            SignedJWT token =
                    new SignedJWT(
                            new JWSHeader.Builder(JWSAlgorithm.ES256)
                                    .keyID(key.getKeyID())
                                    .type(new JOSEObjectType(type))
                                    .build(),
                            all.build());
            token.sign(new ECDSASigner(key));
            return token.serialize();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
