package io.runink.barn.state;

import io.runink.api.access.Principal;
import io.runink.json.Json;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * An entry in the decision log. The deciding node serializes it and replaying nodes only hash it,
 * so that nodes of different versions compute the same Merkle tree.
 *
 * @param at the time on the deciding node's clock
 * @param who "owner", "platform", or a user's digest
 * @param what the action
 * @param herd the herd, or {@code *} for none
 * @param on the resource
 * @param permitted whether the action was performed
 * @param why the rule that permitted or denied the action, or the error code of the rejection
 */
public record DecisionLogEntry(
        Instant at,
        String who,
        String what,
        String herd,
        String on,
        boolean permitted,
        String why) {

    /** Half of a SHA-256, which is enough to avoid collisions. */
    private static final int DIGEST_BYTES = 16;

    String text() {
        return Json.text(this);
    }

    /**
     * Returns the name to log. Users get a pseudonym that can be linked to them only with the salt,
     * so that nothing in the log ever has to be erased.
     */
    static String name(Principal who, String salt) {
        return who.kind() == Principal.Kind.OWNER ? who.name() : digest(who.name(), salt);
    }

    public static String digest(String user, String salt) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(Base64.getDecoder().decode(salt), "HmacSHA256"));
            byte[] digest = mac.doFinal(user.getBytes(StandardCharsets.UTF_8));
            return "user:" + HexFormat.of().formatHex(digest, 0, DIGEST_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HMAC-SHA-256 is not available in this JDK", e);
        }
    }
}
