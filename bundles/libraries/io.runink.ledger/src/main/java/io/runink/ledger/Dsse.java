package io.runink.ledger;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Signatures for the Dead Simple Signing Envelope (DSSE), version 1. The signed bytes start with
 * the format's name, so a message signature is never valid for a {@link Checkpoint}, even though
 * both use the same key.
 */
public final class Dsse {

    private Dsse() {}

    /** Signs a payload of the given type. */
    public static byte[] sign(SigningKey key, String type, byte[] payload) {
        return key.sign(encoded(type, payload));
    }

    /** Whether the key signed this payload with this type. */
    public static boolean signed(VerifyingKey key, String type, byte[] payload, byte[] signature) {
        return key.verifies(encoded(type, payload), signature);
    }

    /**
     * Returns the pre-authentication encoding: the type and payload, each prefixed by its length.
     */
    private static byte[] encoded(String type, byte[] payload) {
        byte[] name = type.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream encoded = new ByteArrayOutputStream();
        encoded.writeBytes(text("DSSEv1 " + name.length + " "));
        encoded.writeBytes(name);
        encoded.writeBytes(text(" " + payload.length + " "));
        encoded.writeBytes(payload);
        return encoded.toByteArray();
    }

    private static byte[] text(String ascii) {
        return ascii.getBytes(StandardCharsets.US_ASCII);
    }
}
