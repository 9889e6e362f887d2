package io.runink.signin;

import io.runink.api.secret.Sealer;
import io.runink.json.Json;
import org.jspecify.annotations.Nullable;

/**
 * The provider's tokens for a session. They are stored on the server, not in the browser.
 *
 * @param refresh the refresh token, used to confirm the user's identity; may be empty
 * @param idToken the ID token, which identifies the user at logout; may be empty
 * @param device whether they were issued to the {@code device-client}; null in sessions of earlier
 *     versions
 */
record Tokens(String refresh, String idToken, @Nullable Boolean device) {

    /** Maximum length. Longer tokens, which list many groups, would bloat the Barn and URLs. */
    private static final int ID_TOKEN_MAX = 4096;

    static final Tokens NONE = new Tokens("", "", false);

    Tokens {
        idToken = idToken.length() > ID_TOKEN_MAX ? "" : idToken;
    }

    String sealed(Sealer sealer, String session) {
        return sealer.seal("session/" + session, Json.bytes(this));
    }

    static Tokens unsealed(Sealer sealer, String session, String sealed) {
        return sealed.isEmpty()
                ? NONE
                : Json.read(sealer.unseal("session/" + session, sealed), Tokens.class);
    }
}
