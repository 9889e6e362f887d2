package io.runink.signin;

import java.net.URI;
import java.util.List;

/**
 * The settings in {@code access/sign-in.toml}.
 *
 * @param publicUrl the URL at which browsers reach the console, with a trailing slash
 * @param issuer the provider's issuer, exactly as in its metadata
 * @param client this server's client ID at the provider
 * @param secret the client secret as {@code HERD/NAME}; empty for a client without one
 * @param deviceClient the ID of a client without a secret for the device flow; may be empty
 * @param nameClaim the claim that contains the user's name
 * @param groupsClaim the claim that lists the user's groups
 * @param scopes the scopes to request, including {@code openid}
 * @param ca a PEM file of certificates to trust; empty to use the JDK's
 * @param audiences the audiences of which an access token must have one
 * @param otherIssuers further names under which the provider issues access tokens
 * @param workloads the issuers that authenticate only programs
 */
record SignInSettings(
        URI publicUrl,
        String issuer,
        String client,
        String secret,
        String deviceClient,
        String nameClaim,
        String groupsClaim,
        List<String> scopes,
        String ca,
        List<String> audiences,
        List<String> otherIssuers,
        List<Workload> workloads) {

    /** The default audience. Tokens issued for other applications are rejected. */
    static final String AUDIENCE = "runink";

    /**
     * An issuer of tokens for jobs, such as a CI service.
     *
     * @param name the prefix of its job names, so that names from two issuers never collide
     * @param claim the claim that identifies a job
     * @param audiences the audiences of which a token must have one
     */
    record Workload(String name, String issuer, String claim, List<String> audiences) {}

    SignInSettings {
        scopes = List.copyOf(scopes);
        audiences = List.copyOf(audiences);
        otherIssuers = List.copyOf(otherIssuers);
        workloads = List.copyOf(workloads);
    }

    /** Returns the IDs of this server's clients. */
    List<String> clients() {
        return deviceClient.isEmpty() ? List.of(client) : List.of(client, deviceClient);
    }

    /** Returns the public URL of a sign-in page, as it must be registered with the provider. */
    URI page(String path) {
        return publicUrl.resolve("sign-in/" + path);
    }

    /** Returns the cookie attribute that prevents unencrypted transmission, if HTTPS is used. */
    String secureCookie() {
        return "https".equals(publicUrl.getScheme()) ? "; Secure" : "";
    }
}
