package io.runink.ledger;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;

/** The private key that belongs to a {@link VerifyingKey}. */
public final class SigningKey {

    private final PrivateKey key;
    private final VerifyingKey verifier;

    private SigningKey(PrivateKey key, VerifyingKey verifier) {
        this.key = key;
        this.verifier = verifier;
    }

    /** Generates a new key. */
    public static SigningKey create(String name) {
        try {
            KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
            byte[] encoded = pair.getPublic().getEncoded();
            byte[] bytes = Arrays.copyOfRange(encoded, VerifyingKey.X509.length, encoded.length);
            return new SigningKey(pair.getPrivate(), new VerifyingKey(name, bytes));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Ed25519 is not available in this JDK", e);
        }
    }

    /**
     * Parses the output of {@link #text}.
     *
     * @throws IllegalArgumentException if the text is not a valid signing key
     */
    public static SigningKey parse(String text) {
        String[] lines = text.split("\n", 3);
        if (lines.length < 2) {
            throw new IllegalArgumentException("invalid signing key");
        }
        try {
            PrivateKey key =
                    KeyFactory.getInstance("Ed25519")
                            .generatePrivate(
                                    new PKCS8EncodedKeySpec(Base64.getDecoder().decode(lines[1])));
            return new SigningKey(key, VerifyingKey.parse(lines[0]));
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("invalid signing key", e);
        }
    }

    /** Returns the public and private keys, one per line. The result must be kept secret. */
    public String text() {
        return verifier + "\n" + Base64.getEncoder().encodeToString(key.getEncoded()) + "\n";
    }

    /** Returns the public key. */
    public VerifyingKey verifier() {
        return verifier;
    }

    byte[] sign(byte[] text) {
        try {
            Signature signature = Signature.getInstance("Ed25519");
            signature.initSign(key);
            signature.update(text);
            return signature.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the key cannot be used for signing", e);
        }
    }
}
