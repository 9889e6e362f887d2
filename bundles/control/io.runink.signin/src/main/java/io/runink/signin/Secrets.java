package io.runink.signin;

import io.runink.support.Sha256;
import java.security.SecureRandom;
import java.util.Base64;

/** Generates random secrets, and the digests under which they are stored. */
final class Secrets {

    /** 256 bits, which cannot be guessed. */
    private static final int BYTES = 32;

    private static final SecureRandom RANDOM = new SecureRandom();

    private Secrets() {}

    /** Returns a new secret of 43 characters that are safe in URLs and cookies. */
    static String next() {
        byte[] bytes = new byte[BYTES];
        RANDOM.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Returns the digest to store in place of a secret. */
    static String digest(String secret) {
        return Sha256.hex(secret);
    }
}
