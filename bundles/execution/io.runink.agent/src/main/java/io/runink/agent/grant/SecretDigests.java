package io.runink.agent.grant;

import io.runink.support.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.UUID;

/**
 * Identifies the values of the secrets that each slice receives. Values are compared instead of
 * versions, because only the vault has versions. The digests never leave this process.
 */
final class SecretDigests {

    private static final byte[] SALT =
            UUID.randomUUID().toString().getBytes(StandardCharsets.US_ASCII);

    private final Map<String, String> bySlice = new HashMap<>();

    void add(String slice, String name, byte[] value) {
        MessageDigest digest = Sha256.create();
        digest.update(SALT);
        bySlice.merge(
                slice,
                name + "=" + HexFormat.of().formatHex(digest.digest(value)) + " ",
                String::concat);
    }

    /** Returns a string that is equal for two slices only if their secrets are. */
    String of(String slice) {
        return bySlice.getOrDefault(slice, "");
    }
}
