package io.runink.secrets;

import io.runink.support.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The master key file, with one 32-byte key in Base64 per line, newest first. It is read on each
 * use, so a new key requires no restart. Older keys must remain until every herd is rotated.
 *
 * @param file the path of the file
 * @param ours whether this is the user's default file, which is created on first use
 * @param guarded whether to check the file's permissions; false for a systemd credential
 */
record MasterKeyFile(Path file, boolean ours, boolean guarded) {

    /** The environment variable that specifies the file, for services and clusters. */
    static final String FILE = "RUNINK_MASTER_KEY_FILE";

    /** The variable for the directory in which systemd puts {@code LoadCredential=} files. */
    private static final String CREDENTIALS = "CREDENTIALS_DIRECTORY";

    private static final String CREDENTIAL = "runink-master-key";

    private static final int KEYS_MAX = 16;

    private static final Set<PosixFilePermission> OWNER =
            PosixFilePermissions.fromString("rw-------");

    /** Locates the file from the environment, or else in the user's configuration directory. */
    static MasterKeyFile of(Map<String, String> environment, Path user) {
        String named = environment.getOrDefault(FILE, "");
        if (!named.isEmpty()) {
            return new MasterKeyFile(Path.of(named), false, true);
        }
        String credentials = environment.getOrDefault(CREDENTIALS, "");
        if (!credentials.isEmpty() && Files.exists(Path.of(credentials, CREDENTIAL))) {
            return new MasterKeyFile(Path.of(credentials, CREDENTIAL), false, false);
        }
        String configuration = environment.getOrDefault("XDG_CONFIG_HOME", "");
        // HOME is only a fallback, so that existing keys are still found.
        Path home =
                Files.isDirectory(user)
                        ? user
                        : Path.of(environment.getOrDefault("HOME", user.toString()));
        Path folder = configuration.isEmpty() ? home.resolve(".config") : Path.of(configuration);
        return new MasterKeyFile(folder.resolve("runink").resolve("master.key"), true, true);
    }

    /** A key and the ID by which wrapped keys refer to it. The ID reveals nothing about the key. */
    record Newest(String id, AeadCipher cipher) {}

    /** Returns the key for new encryptions. Creates the user's default file if it is missing. */
    Newest newest(SecureRandom random) {
        if (ours && !Files.exists(file)) {
            create(random);
        }
        String id = ids().getFirst();
        return new Newest(id, find(id).orElseThrow(this::malformed));
    }

    /** Returns the key with this ID, if the file contains it. */
    Optional<AeadCipher> find(String id) {
        SequencedMap<String, byte[]> keys = read();
        byte[] found = keys.remove(id);
        keys.values().forEach(it -> Arrays.fill(it, (byte) 0));
        return Optional.ofNullable(found).map(AeadCipher::new);
    }

    /** Returns the key IDs, newest first. */
    List<String> ids() {
        SequencedMap<String, byte[]> keys = read();
        keys.values().forEach(it -> Arrays.fill(it, (byte) 0));
        return List.copyOf(keys.keySet());
    }

    /** Returns the key IDs, newest first; empty if the file does not exist. */
    List<String> idsIfPresent() {
        return Files.exists(file) ? ids() : List.of();
    }

    /** Reads the keys by ID, newest first. The result is never empty. */
    private SequencedMap<String, byte[]> read() {
        if (!Files.exists(file)) {
            throw SecretError.NO_MASTER_KEY.exception(
                    "no master key was found in '" + file + "'",
                    ours
                            ? "restore the file from a backup; secrets cannot be decrypted"
                                    + " without it"
                            : "write 32 random bytes to the file in Base64: 'head -c 32"
                                    + " /dev/urandom | base64'");
        }
        SequencedMap<String, byte[]> keys = new LinkedHashMap<>();
        try {
            if (guarded
                    && !EnumSet.copyOf(OWNER).containsAll(Files.getPosixFilePermissions(file))) {
                throw SecretError.OPEN_TO_OTHERS.exception(
                        "the master key in '"
                                + file
                                + "' is readable by users other than its owner",
                        "run 'chmod 600 "
                                + file
                                + "', and rotate the key if it may have been exposed");
            }
            for (String line : Files.readString(file, StandardCharsets.US_ASCII).split("\n", -1)) {
                if (!line.isBlank()) {
                    byte[] key = Base64.getDecoder().decode(line.strip());
                    if (key.length != AeadCipher.KEY_BYTES || keys.size() == KEYS_MAX) {
                        throw malformed();
                    }
                    keys.put(id(key), key);
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            // Omit the cause, whose message could contain key material.
            throw malformed();
        }
        if (keys.isEmpty()) {
            throw malformed();
        }
        return keys;
    }

    private RuntimeException malformed() {
        return SecretError.MALFORMED_KEY.exception(
                "'"
                        + file
                        + "' is not a valid master key file, expected 1 to "
                        + KEYS_MAX
                        + " lines of 32 bytes in Base64",
                "restore the file, or specify another one in " + FILE);
    }

    private void create(SecureRandom random) {
        byte[] key = AeadCipher.newKey(random);
        byte[] line = Base64.getEncoder().encode(key);
        try {
            Path folder =
                    Files.createDirectories(
                            file.resolveSibling(""),
                            PosixFilePermissions.asFileAttribute(
                                    PosixFilePermissions.fromString("rwx------")));
            Path whole =
                    Files.createTempFile(
                            folder, "master", ".new", PosixFilePermissions.asFileAttribute(OWNER));
            try (FileChannel channel = FileChannel.open(whole, StandardOpenOption.WRITE)) {
                channel.write(ByteBuffer.wrap(line));
                // The key must be durable before any data that it encrypts.
                channel.force(true);
                // Linking is atomic: no partial key is visible, and only one process succeeds.
                Files.createLink(file, whole);
            } finally {
                Files.delete(whole);
            }
        } catch (FileAlreadyExistsException e) {
            // Another home of this user created the file first, so use its key.
        } catch (IOException e) {
            throw SecretError.NO_MASTER_KEY.exception(
                    "the master key cannot be stored in '"
                            + file
                            + "' ("
                            + e.getClass().getSimpleName()
                            + ")",
                    "specify a file in " + FILE);
        } finally {
            Arrays.fill(key, (byte) 0);
            Arrays.fill(line, (byte) 0);
        }
    }

    private static String id(byte[] key) {
        MessageDigest digest = Sha256.create();
        digest.update("runink master key".getBytes(StandardCharsets.US_ASCII));
        return HexFormat.of().formatHex(digest.digest(key), 0, 8);
    }
}
