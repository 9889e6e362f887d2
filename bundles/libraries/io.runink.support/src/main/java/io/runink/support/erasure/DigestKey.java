package io.runink.support.erasure;

import io.runink.api.log.DecisionLog;
import io.runink.support.SipHash;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * The key of a herd's digests of erased persons. It is derived from the Barn's state, so it is
 * equal on all nodes, and is not stored with the digests.
 */
public record DigestKey(long first, long second) {

    /** The directory of the digests, relative to the home. */
    public static final String DIRECTORY = "erasures/keys";

    /** A file in the home that exists while a restore may have removed digests. */
    public static final String RESTORING = "unfinished-restore";

    public static final String EXTENSION = ".keys";

    private static final int LONG_DIGITS = 16;

    /** Derives the key of a herd. */
    public static DigestKey of(DecisionLog log, String herd) {
        // Commands show the digests of users and persons, but neither can start with a space.
        String digest = log.digest(" erased keys of " + herd);
        int end = digest.length();
        return new DigestKey(
                HexFormat.fromHexDigitsToLong(digest, end - 2 * LONG_DIGITS, end - LONG_DIGITS),
                HexFormat.fromHexDigitsToLong(digest, end - LONG_DIGITS, end));
    }

    public SipHash hasher() {
        return new SipHash(first, second);
    }

    /** Returns the file of the digests. Those of another herd or Barn have another name. */
    public Path file(Path home) {
        SipHash hasher = hasher();
        hasher.compute(new byte[0], 0, 0);
        return home.resolve(DIRECTORY)
                .resolve(HexFormat.of().toHexDigits(hasher.high()) + EXTENSION);
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return "DigestKey";
    }
}
