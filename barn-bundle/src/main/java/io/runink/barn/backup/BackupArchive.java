package io.runink.barn.backup;

import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.secret.Sealer;
import io.runink.barn.replica.ReplicaError;
import io.runink.barn.state.decision.BarnError;
import io.runink.json.Json;
import io.runink.support.Sha256;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** The entries of a backup, decrypted if necessary. */
final class BackupArchive implements Closeable {
    private final Path file;
    private final ZipFile zip;
    private final @Nullable Encryption encryption;

    /** Opens an archive. Without a sealer, it rejects an encrypted one. */
    BackupArchive(Path file, @Nullable Sealer sealer) throws IOException {
        this.file = file;
        this.zip = new ZipFile(file.toFile());
        try {
            this.encryption = Manifest.encrypted(version()) ? unlock(sealer) : null;
        } catch (IOException | RuntimeException e) {
            zip.close();
            throw e;
        }
    }

    private int version() throws IOException {
        record Envelope(int v) {}
        byte[] bytes = all(stored(Manifest.NAME));
        if (!Sha256.hex(bytes).equals(zip.getComment())) {
            throw damaged(file, "its manifest does not match its SHA-256");
        }
        int version = Json.read(bytes, Envelope.class).v();
        if (version > Manifest.NEWEST_VERSION) {
            throw BarnError.NEWER_FORMAT.exception(
                    "backup '" + file + "' has a newer format",
                    "use the version of Runink that wrote it, or a newer one");
        }
        return version;
    }

    private Encryption unlock(@Nullable Sealer sealer) throws IOException {
        byte[] key = all(stored(Encryption.KEY));
        // ZipFile ignores checksums, and a damaged key must not be taken for a wrong master key.
        CRC32 checksum = new CRC32();
        checksum.update(key);
        if (checksum.getValue() != zip.getEntry(Encryption.KEY).getCrc()) {
            throw damaged(file, "its key does not match its checksum");
        }
        Problem locked =
                ReplicaError.BACKUP_SEALED.problem(
                        "backup '"
                                + file
                                + "' is encrypted, and cannot be read without its master key",
                        "install the master key that was in use when the backup was written"
                                + (sealer == null ? ", and omit --without-keys" : ""));
        if (sealer == null) {
            throw new RuninkException(locked);
        }
        try {
            return Encryption.open(new String(key, StandardCharsets.UTF_8), sealer);
        } catch (RuninkException e) {
            throw new RuninkException(locked, e);
        }
    }

    Manifest manifest() throws IOException {
        return Json.read(bytes(Manifest.NAME), Manifest.class);
    }

    byte[] bytes(String name) throws IOException {
        return all(open(name));
    }

    InputStream open(String name) throws IOException {
        return encryption == null
                ? stored(name)
                : encryption.decrypt(name, stored(Encryption.stored(name)));
    }

    private InputStream stored(String name) throws IOException {
        ZipEntry entry = zip.getEntry(name);
        if (entry == null) {
            throw damaged(file, "'" + name + "' is missing");
        }
        return zip.getInputStream(entry);
    }

    private static byte[] all(InputStream in) throws IOException {
        try (in) {
            return in.readAllBytes();
        }
    }

    static RuninkException damaged(Path file, String reason) {
        return ReplicaError.BACKUP_DAMAGED.exception(
                "backup '" + file + "' is damaged: " + reason,
                "nothing was changed; use another backup");
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
