package io.runink.slice.staging;

import io.runink.spi.storage.StagedFile;
import io.runink.spi.storage.Storage;
import io.runink.spi.storage.StoredFile;
import io.runink.support.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.function.Consumer;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts staged files, whose rows are unmasked, with a key that exists only during the run.
 * Object versions and the files of late tasks are unreadable afterward. AES-CTR permits range
 * reads, but does not detect changes. A name determines the counter, so it must be written only
 * once.
 */
final class EncryptedStorage implements Storage {

    private static final int BLOCK_BYTES = 16;

    /** The JIT compiler uses AES instructions only in methods that are called often. */
    private static final int CHUNK_BYTES = 1024;

    private final Storage storage;
    private final byte[] key;

    EncryptedStorage(Storage storage, byte[] key) {
        this.storage = storage;
        this.key = key;
    }

    private Cipher cipher(String name, long offset) {
        ByteBuffer counter =
                ByteBuffer.wrap(Sha256.create().digest(name.getBytes(StandardCharsets.UTF_8)));
        // Clearing the top bit prevents a carry when the offset is added.
        counter.putLong(Long.BYTES, (counter.getLong(Long.BYTES) >>> 1) + offset / BLOCK_BYTES);
        try {
            Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
            cipher.init(
                    Cipher.ENCRYPT_MODE,
                    new SecretKeySpec(key, "AES"),
                    new IvParameterSpec(counter.array(), 0, BLOCK_BYTES));
            cipher.update(new byte[(int) (offset % BLOCK_BYTES)]);
            return cipher;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK has no AES", e);
        }
    }

    @Override
    public byte[] read(StoredFile file, long from, int length) throws IOException {
        byte[] bytes = storage.read(file, from, length);
        Cipher cipher = cipher(file.name(), from);
        for (int at = 0; at < length; at += CHUNK_BYTES) {
            byte[] plain = cipher.update(bytes, at, Math.min(CHUNK_BYTES, length - at));
            System.arraycopy(plain, 0, bytes, at, plain.length);
        }
        return bytes;
    }

    @Override
    public StagedFile create(String name) throws IOException {
        StagedFile file = storage.create(name);
        Cipher cipher = cipher(name, 0);
        return new StagedFile() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                for (int at = 0; at < length; at += CHUNK_BYTES) {
                    file.write(
                            cipher.update(bytes, offset + at, Math.min(CHUNK_BYTES, length - at)));
                }
            }

            @Override
            public String prepare() throws IOException {
                return file.prepare();
            }

            @Override
            public void close() throws IOException {
                file.close();
            }
        };
    }

    @Override
    public void list(String prefix, Consumer<StoredFile> found) throws IOException {
        storage.list(prefix, found);
    }

    @Override
    public void delete(String name) throws IOException {
        storage.delete(name);
    }

    @Override
    public void close() throws IOException {
        storage.close();
    }
}
