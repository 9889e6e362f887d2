package io.runink.signin;

import io.runink.api.error.RuninkException;
import io.runink.api.secret.Sealer;
import io.runink.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * One sign-in attempt. It is stored encrypted in its own cookie, so that several tabs can sign in
 * concurrently and any node can complete an attempt that another node started.
 *
 * @param nonce the nonce that the ID token must contain
 * @param verifier the PKCE code verifier (RFC 7636)
 * @param to the relative URL to open after sign-in
 * @param began the start time
 */
record Attempt(String nonce, String verifier, String to, Instant began) {

    static final Duration LIFE = Duration.ofMinutes(10);

    /** Maximum link length, which keeps the cookie below the 4,096 bytes that browsers store. */
    private static final int LINK_MAX = 1500;

    /** Prefix of the cookie name, followed by the first characters of the state parameter. */
    private static final String COOKIE = "runink-attempt-";

    private static final int STATE_IN_NAME = 8;

    /**
     * Starts an attempt that returns to a console page, or to the start page for any other link.
     */
    static Attempt to(String link, Instant now) {
        return new Attempt(Secrets.next(), Secrets.next(), relative(link), now);
    }

    /** Restricts a link to the console, so that callers cannot redirect to other sites. */
    static String relative(String link) {
        String path = link.startsWith("./") ? link.substring(2) : link.replaceFirst("^/", "");
        boolean ours =
                path.length() <= LINK_MAX
                        && path.chars().allMatch(it -> it > ' ' && it < 0x7f && it != '\\')
                        && !path.startsWith("/")
                        && !path.replaceFirst("[?#].*", "").contains(":")
                        && !path.replaceFirst("[?#].*", "").contains("..");
        return ours ? "./" + path : "./";
    }

    /** Returns the name of the cookie for a state parameter. */
    static String cookie(String state) {
        return COOKIE
                + state.substring(0, Math.min(STATE_IN_NAME, state.length()))
                        .replaceAll("[^A-Za-z0-9]", "_");
    }

    String sealed(Sealer sealer, String state) {
        return sealer.seal("sign-in/" + state, Json.bytes(this));
    }

    /** Restores the attempt from the cookie of a returning browser. */
    static Attempt unsealed(Sealer sealer, String state, Map<String, String> cookies, Instant now) {
        String sealed = cookies.getOrDefault(cookie(state), "");
        if (!sealed.isEmpty()) {
            try {
                Attempt attempt =
                        Json.read(sealer.unseal("sign-in/" + state, sealed), Attempt.class);
                if (attempt.began().plus(LIFE).isAfter(now)) {
                    return attempt;
                }
            } catch (RuninkException e) {
                // A cookie that is forged or from another attempt is treated as missing.
            }
        }
        throw SignInError.UNKNOWN_ATTEMPT.exception(
                "no sign-in was started from this browser in the last ten minutes",
                "open the console again");
    }
}
