package io.runink.signin;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.TokenRevocationRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationRequest;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationResponse;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationSuccessResponse;
import com.nimbusds.oauth2.sdk.device.DeviceCode;
import com.nimbusds.oauth2.sdk.device.DeviceCodeGrant;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.AccessToken;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.LogoutRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.UserInfoResponse;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import io.runink.api.error.PlainText;
import io.runink.api.error.RuninkException;
import java.net.URI;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The OpenID Connect provider that users sign in with. This server is its client.
 *
 * @param asDevice whether this server acts as the {@code device-client}, which has no secret
 */
record Provider(
        SignInSettings settings,
        Issuer issuer,
        Supplier<String> secret,
        InstantSource clock,
        boolean asDevice) {

    /** Returns the provider as the device flow uses it. */
    Provider forDevices() {
        return new Provider(settings, issuer, secret, clock, !settings.deviceClient().isEmpty());
    }

    /** Returns the provider as the client to which a session's tokens were issued. */
    Provider forSession(Tokens tokens) {
        return Boolean.TRUE.equals(tokens.device()) ? forDevices() : this;
    }

    /**
     * The provider's assertions about a signed-in user.
     *
     * @param claims the ID token's claims, supplemented from the UserInfo endpoint
     * @param refresh the refresh token, or empty
     * @param idToken the ID token as received
     */
    record Proof(Map<String, Object> claims, String refresh, String idToken) {

        String text(String claim) {
            return claims.get(claim) instanceof String text ? text : "";
        }
    }

    /** Returns the authorization URL to which the browser is sent. */
    URI page(String state, String nonce, String verifier) {
        return new AuthenticationRequest.Builder(
                        ResponseType.CODE, scope(), client(), settings.page("callback"))
                .endpointURI(issuer.metadata().getAuthorizationEndpointURI())
                .state(new State(state))
                .nonce(new Nonce(nonce))
                .codeChallenge(new CodeVerifier(verifier), CodeChallengeMethod.S256)
                .build()
                .toURI();
    }

    /** Exchanges an authorization code for tokens. */
    Proof redeem(String code, String nonce, String verifier) {
        return proof(
                new AuthorizationCodeGrant(
                        new AuthorizationCode(code),
                        settings.page("callback"),
                        new CodeVerifier(verifier)),
                nonce,
                null);
    }

    /** Uses the refresh token to confirm a user's identity. */
    Proof renew(Tokens tokens) {
        return proof(new RefreshTokenGrant(new RefreshToken(tokens.refresh())), null, tokens);
    }

    /** Starts the device authorization flow (RFC 8628). */
    DeviceAuthorizationSuccessResponse device() {
        URI endpoint = issuer.metadata().getDeviceAuthorizationEndpointURI();
        if (endpoint == null) {
            throw refused("it does not support the device flow (RFC 8628)");
        }
        ClientAuthentication authentication = authentication();
        DeviceAuthorizationRequest request =
                (authentication == null
                                ? new DeviceAuthorizationRequest.Builder(client())
                                : new DeviceAuthorizationRequest.Builder(authentication))
                        .endpointURI(endpoint)
                        .scope(scope())
                        .build();
        try {
            DeviceAuthorizationResponse answer =
                    DeviceAuthorizationResponse.parse(issuer.send(request.toHTTPRequest()));
            if (!answer.indicatesSuccess()) {
                throw refused(answer.toErrorResponse().getErrorObject());
            }
            return answer.toSuccessResponse();
        } catch (ParseException e) {
            throw refused("its response cannot be parsed");
        }
    }

    /**
     * The result of polling the device flow.
     *
     * @param proof null until the user has signed in on the other device
     * @param slowDown whether the provider requires a longer interval (RFC 8628, section 3.5)
     */
    record Poll(@Nullable Proof proof, boolean slowDown) {}

    Poll device(String code) {
        TokenResponse answer = answer(new DeviceCodeGrant(new DeviceCode(code)));
        if (answer.indicatesSuccess()) {
            return new Poll(proof(answer, null, null), false);
        }
        ErrorObject error = answer.toErrorResponse().getErrorObject();
        String reason = error == null ? "" : String.valueOf(error.getCode());
        if (reason.equals("authorization_pending") || reason.equals("slow_down")) {
            return new Poll(null, reason.equals("slow_down"));
        }
        throw refused(error);
    }

    private Proof proof(AuthorizationGrant grant, @Nullable String nonce, @Nullable Tokens before) {
        TokenResponse answer = answer(grant);
        if (!answer.indicatesSuccess()) {
            throw refused(answer.toErrorResponse().getErrorObject());
        }
        return proof(answer, nonce, before);
    }

    private TokenResponse answer(AuthorizationGrant grant) {
        URI endpoint = issuer.metadata().getTokenEndpointURI();
        ClientAuthentication authentication = authentication();
        TokenRequest request =
                (authentication == null
                                ? new TokenRequest.Builder(endpoint, client(), grant)
                                : new TokenRequest.Builder(endpoint, authentication, grant))
                        .build();
        HTTPResponse response = issuer.send(request.toHTTPRequest());
        if (response.getStatusCode() >= HTTPResponse.SC_SERVER_ERROR) {
            throw SignInError.PROVIDER_AWAY.exception(
                    "'%s' responded with status %d"
                            .formatted(issuer.name(), response.getStatusCode()),
                    "try again");
        }
        try {
            return OIDCTokenResponseParser.parse(response);
        } catch (ParseException e) {
            throw refused("its response cannot be parsed");
        }
    }

    private Proof proof(TokenResponse answer, @Nullable String nonce, @Nullable Tokens before) {
        // A refresh response may omit the ID token.
        OIDCTokens tokens =
                answer instanceof OIDCTokenResponse oidc
                        ? oidc.getOIDCTokens()
                        : answer.toSuccessResponse().getTokens().toOIDCTokens();
        String idToken = tokens.getIDTokenString();
        if (idToken == null && before == null) {
            throw refused("it did not return an ID token");
        }
        Map<String, Object> claims = new HashMap<>();
        if (idToken != null) {
            claims.putAll(idToken(idToken, nonce).getClaims());
        }
        if (!claims.containsKey(settings.nameClaim())
                || !claims.containsKey(settings.groupsClaim())
                // Okta reports this only in UserInfo.
                || (settings.nameClaim().equals("email") && Claims.verification(claims) == null)) {
            userInfo(tokens.getAccessToken(), claims);
        }
        RefreshToken refresh = tokens.getRefreshToken();
        return new Proof(
                claims,
                refresh != null ? refresh.getValue() : before == null ? "" : before.refresh(),
                idToken != null ? idToken : before == null ? "" : before.idToken());
    }

    private JWTClaimsSet idToken(String token, @Nullable String nonce) {
        JWTClaimsSet claims = issuer.signed(parsed(token));
        Claims.check(claims, issuer.name(), List.of(client().getValue()), clock.instant());
        if (nonce != null && !nonce.equals(claims.getClaim("nonce"))) {
            throw SignInError.BAD_TOKEN.exception(
                    "the ID token belongs to another sign-in attempt", "sign in again");
        }
        return claims;
    }

    static SignedJWT parsed(String token) {
        try {
            return SignedJWT.parse(token);
        } catch (java.text.ParseException e) {
            // Omit the cause, which would contain part of the token.
            throw SignInError.BAD_TOKEN.exception(
                    "the token is not a signed JWT", "send an access token issued by the provider");
        }
    }

    /** Adds claims from the UserInfo endpoint, since many providers omit them from the ID token. */
    private void userInfo(AccessToken access, Map<String, Object> claims) {
        URI endpoint = issuer.metadata().getUserInfoEndpointURI();
        if (endpoint == null) {
            return;
        }
        try {
            UserInfoResponse answer =
                    UserInfoResponse.parse(
                            issuer.send(new UserInfoRequest(endpoint, access).toHTTPRequest()));
            if (!answer.indicatesSuccess()) {
                return;
            }
            if (answer.toSuccessResponse().getUserInfo() == null) {
                return;
            }
            Map<String, Object> said = answer.toSuccessResponse().getUserInfo().toJSONObject();
            if (!Objects.equals(said.get("sub"), claims.getOrDefault("sub", said.get("sub")))) {
                throw refused("its ID token and its user information identify different users");
            }
            if (!Objects.equals(
                    said.get("email"), claims.getOrDefault("email", said.get("email")))) {
                // The verification of another address does not apply to the ID token's.
                said.keySet().removeAll(List.of("email_verified", "xms_edov"));
            }
            said.forEach(claims::putIfAbsent);
        } catch (ParseException e) {
            throw refused("its user information response cannot be parsed");
        }
    }

    /** Returns the provider's logout URL, which redirects back here, or empty if it has none. */
    Optional<URI> logout(Tokens tokens) {
        URI endpoint = issuer.metadata().getEndSessionEndpointURI();
        return Optional.ofNullable(endpoint)
                .map(it ->
                        new LogoutRequest(
                                        it,
                                        tokens.idToken().isEmpty()
                                                ? null
                                                : parsed(tokens.idToken()),
                                        null,
                                        client(),
                                        settings.publicUrl(),
                                        null,
                                        null)
                                .toURI());
    }

    /**
     * Revokes the refresh token. If the provider does not respond, the token expires eventually.
     */
    void revoke(Tokens tokens) {
        OIDCProviderMetadata metadata = issuer.metadata();
        URI endpoint = metadata.getRevocationEndpointURI();
        if (endpoint == null || tokens.refresh().isEmpty()) {
            return;
        }
        RefreshToken token = new RefreshToken(tokens.refresh());
        ClientAuthentication authentication = authentication();
        issuer.send(
                (authentication == null
                                ? new TokenRevocationRequest(endpoint, client(), token)
                                : new TokenRevocationRequest(endpoint, authentication, token))
                        .toHTTPRequest());
    }

    private ClientID client() {
        return new ClientID(asDevice ? settings.deviceClient() : settings.client());
    }

    private Scope scope() {
        return new Scope(settings.scopes().toArray(String[]::new));
    }

    /** Returns a client authentication that the provider supports, or null without a secret. */
    private @Nullable ClientAuthentication authentication() {
        if (asDevice || settings.secret().isEmpty()) {
            return null;
        }
        List<ClientAuthenticationMethod> known = issuer.metadata().getTokenEndpointAuthMethods();
        Secret value = new Secret(secret.get());
        return known == null || known.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
                ? new ClientSecretBasic(client(), value)
                : new ClientSecretPost(client(), value);
    }

    private RuninkException refused(@Nullable ErrorObject error) {
        return refused(
                error == null
                        ? "it gave no reason"
                        : error.getCode()
                                + (error.getDescription() == null
                                        ? ""
                                        : ": " + error.getDescription()));
    }

    /** Returns the error for a sign-in that the provider rejected. */
    RuninkException refused(String reason) {
        return SignInError.REFUSED_BY_PROVIDER.exception(
                "sign-in at '%s' failed: %s".formatted(issuer.name(), PlainText.line(reason)),
                "sign in again; if the problem persists, check the client's configuration at the"
                        + " provider");
    }
}
