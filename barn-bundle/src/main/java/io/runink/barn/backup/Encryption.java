package io.runink.barn.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.subtle.AesGcmHkdfStreaming;
import io.runink.api.secret.Sealer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipException;

/**
 * Encrypts the entries of one backup with Tink's streaming AES-GCM, under a random key. An entry's
 * name is authenticated, so entries cannot be exchanged.
 */
final class Encryption {
    /** The entry with the key, which is sealed with the master key. */
    static final String KEY = "key";

    private static final String PLACE = BackupWriter.place(KEY);
    private static final int KEY_BYTES = 32;

    /** That of Tink's template AES256_GCM_HKDF_4KB. Most entries are small. */
    private static final int SEGMENT_BYTES = 4096;

    private final AesGcmHkdfStreaming cipher;
    private final String sealedKey;

    private Encryption(byte[] key, String sealedKey) {
        this.sealedKey = sealedKey;
        try {
            cipher = new AesGcmHkdfStreaming(key, "HmacSha256", KEY_BYTES, SEGMENT_BYTES, 0);
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }

    static Encryption create(Sealer sealer) {
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return new Encryption(key, sealer.seal(PLACE, key));
    }

    static Encryption open(String sealedKey, Sealer sealer) {
        return new Encryption(sealer.unseal(PLACE, sealedKey), sealedKey);
    }

    String sealedKey() {
        return sealedKey;
    }

    /** Returns the name of an encrypted entry in the archive. */
    static String stored(String name) {
        return name + ".enc";
    }

    /** Compresses first, because encrypted bytes cannot be compressed. */
    OutputStream encrypt(String name, OutputStream out) throws IOException {
        try {
            return new DeflaterOutputStream(
                    cipher.newEncryptingStream(out, name.getBytes(UTF_8)),
                    new Deflater(Deflater.BEST_SPEED),
                    SEGMENT_BYTES) {
                @Override
                public void close() throws IOException {
                    try {
                        super.close();
                    } finally {
                        def.end();
                    }
                }
            };
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    /** Reading throws a {@link ZipException} if the entry was changed. */
    InputStream decrypt(String name, InputStream in) throws IOException {
        try {
            return new InflaterInputStream(cipher.newDecryptingStream(in, name.getBytes(UTF_8))) {
                @Override
                protected void fill() throws IOException {
                    try {
                        super.fill();
                    } catch (IOException e) {
                        throw (ZipException)
                                new ZipException("'" + name + "' cannot be decrypted").initCause(e);
                    }
                }
            };
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    private static IllegalStateException unavailable(GeneralSecurityException cause) {
        return new IllegalStateException("AES-GCM is not available in this JDK", cause);
    }
}
