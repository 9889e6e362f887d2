package io.runink.ledger;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;

/**
 * An Ed25519 public key for C2SP signed notes.
 *
 * @param name the signer's name, without spaces or '+'
 * @param bytes the key's 32 bytes
 */
public record VerifyingKey(String name, byte[] bytes) {

    /** The C2SP algorithm identifier for Ed25519. */
    private static final byte ED25519 = 1;

    private static final int KEY_BYTES = 32;
    private static final int ID_BYTES = 4;

    /** The X.509 prefix of an Ed25519 key (RFC 8410). */
    static final byte[] X509 = HexFormat.of().parseHex("302a300506032b6570032100");

    /**
     * Parses {@code name+id+key}.
     *
     * @throws IllegalArgumentException if the text is not a valid key
     */
    public static VerifyingKey parse(String text) {
        String[] parts = text.strip().split("\\+", 3);
        byte[] typed = parts.length == 3 ? Base64.getDecoder().decode(parts[2]) : new byte[0];
        if (typed.length != 1 + KEY_BYTES || typed[0] != ED25519) {
            throw new IllegalArgumentException("not an Ed25519 key in signed note format");
        }
        VerifyingKey key = new VerifyingKey(parts[0], Arrays.copyOfRange(typed, 1, typed.length));
        if (!key.toString().equals(text.strip())) {
            throw new IllegalArgumentException("the key ID does not match the key");
        }
        return key;
    }

    private byte[] typed() {
        byte[] typed = new byte[1 + bytes.length];
        typed[0] = ED25519;
        System.arraycopy(bytes, 0, typed, 1, bytes.length);
        return typed;
    }

    private byte[] id() {
        MessageDigest digest = Merkle.sha256();
        digest.update((name + "\n").getBytes(StandardCharsets.UTF_8));
        return Arrays.copyOf(digest.digest(typed()), ID_BYTES);
    }

    /** Returns {@code name+id+key}, the form that verifiers need. */
    @Override
    public String toString() {
        return name
                + "+"
                + HexFormat.of().formatHex(id())
                + "+"
                + Base64.getEncoder().encodeToString(typed());
    }

    /** Formats the signature line of a note. */
    static String line(VerifyingKey key, byte[] signature) {
        byte[] named = Arrays.copyOf(key.id(), ID_BYTES + signature.length);
        System.arraycopy(signature, 0, named, ID_BYTES, signature.length);
        return "\u2014 " + key.name() + " " + Base64.getEncoder().encodeToString(named) + "\n";
    }

    /** Whether a line of a note is this key's signature of the text. */
    boolean signed(byte[] text, String line) {
        String start = "\u2014 " + name + " ";
        if (!line.startsWith(start)) {
            return false;
        }
        try {
            byte[] named = Base64.getDecoder().decode(line.substring(start.length()));
            if (named.length <= ID_BYTES || !Arrays.equals(id(), Arrays.copyOf(named, ID_BYTES))) {
                return false;
            }
            return verifies(text, Arrays.copyOfRange(named, ID_BYTES, named.length));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Whether these bytes are this key's signature of the text. */
    boolean verifies(byte[] text, byte[] signed) {
        try {
            byte[] encoded = Arrays.copyOf(X509, X509.length + KEY_BYTES);
            System.arraycopy(bytes, 0, encoded, X509.length, KEY_BYTES);
            Signature signature = Signature.getInstance("Ed25519");
            signature.initVerify(
                    KeyFactory.getInstance("Ed25519")
                            .generatePublic(new X509EncodedKeySpec(encoded)));
            signature.update(text);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
