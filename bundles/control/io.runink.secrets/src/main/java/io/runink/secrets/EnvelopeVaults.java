package io.runink.secrets;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.error.RuninkException;
import io.runink.api.secret.DataKey;
import io.runink.api.secret.SealedSecret;
import io.runink.api.secret.SecretProvider;
import io.runink.api.secret.SecretStore;
import io.runink.api.secret.Vault;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import javax.crypto.AEADBadTagException;

/**
 * Envelope encryption on top of the Barn. A master key outside the Barn wraps a data key for each
 * herd, which encrypts the herd's secrets. Only ciphertext is submitted.
 */
final class EnvelopeVaults implements SecretProvider, SecretStore {

    /** Maximum attempts on write conflicts. More consecutive conflicts indicate another problem. */
    private static final int ATTEMPTS = 16;

    /** Suffix of a marker secret. Permission to write the marker permits reading the secret. */
    private static final String OPENED = ".opened";

    private final Barn barn;
    private final MasterKeyFile masterKeys;
    private final SecureRandom random;

    EnvelopeVaults(Barn barn, MasterKeyFile masterKeys, SecureRandom random) {
        this.barn = barn;
        this.masterKeys = masterKeys;
        this.random = random;
    }

    @Override
    public Optional<byte[]> open(String herd, String name) {
        Vault vault = vault(herd);
        SealedSecret secret = vault.secrets().get(name);
        if (secret == null) {
            return Optional.empty();
        }
        try (AeadCipher key = dataKey(herd, vault, secret.key())) {
            return Optional.of(open(key, herd, name, secret));
        }
    }

    @Override
    public int put(Principal who, String herd, String name, byte[] value) {
        if (!SecretProvider.validName(name)) {
            throw SecretError.BAD_NAME.exception(
                    "invalid secret name '"
                            + name
                            + "', expected 1 to 63 characters from a-z, 0-9, '.', '_' and '-',"
                            + " starting with a letter or digit",
                    "choose another name");
        }
        if (value.length == 0 || value.length > VALUE_BYTES_MAX) {
            throw SecretError.BAD_VALUE.exception(
                    "the value has '" + value.length + "' bytes, expected 1 to " + VALUE_BYTES_MAX,
                    "pass the value on standard input");
        }
        Barn asked = barn.as(who);
        return retryOnConflict(
                herd,
                () -> {
                    Vault vault = vault(herd);
                    if (vault.keys().isEmpty()) {
                        vault = withNewDataKey(asked, herd, vault);
                    }
                    SealedSecret now = vault.secrets().get(name);
                    int version = now == null ? 1 : now.version() + 1;
                    seal(asked, herd, name, version, vault, value);
                    return version;
                });
    }

    @Override
    public byte[] openFor(Principal who, String herd, String name) {
        if (!vault(herd).secrets().containsKey(name)) {
            throw unknown(herd, name);
        }
        // Write the marker first, so that no secret is read without a decision log entry.
        byte[] when = Instant.now().toString().getBytes(StandardCharsets.UTF_8);
        put(who, herd, name + OPENED, when);
        return open(herd, name).orElseThrow(() -> unknown(herd, name));
    }

    private static RuninkException unknown(String herd, String name) {
        return SecretError.UNKNOWN.exception(
                "herd '" + herd + "' has no secret '" + name + "' in its vault",
                "see 'runi secrets list', or create the secret with 'runi secrets put "
                        + name
                        + "'");
    }

    @Override
    public int rotate(Principal who, String herd) {
        Barn asked = barn.as(who);
        int newest = retryOnConflict(herd, () -> withNewDataKey(asked, herd, vault(herd)).newest());
        int sealed = 0;
        for (String name : vault(herd).secrets().keySet()) {
            sealed += retryOnConflict(herd, () -> reencrypted(asked, herd, name, newest)) ? 1 : 0;
        }
        return sealed;
    }

    private boolean reencrypted(Barn asked, String herd, String name, int newest) {
        Vault vault = vault(herd);
        SealedSecret secret = vault.secrets().get(name);
        if (secret == null || secret.key() >= newest) {
            return false;
        }
        byte[] value;
        try (AeadCipher key = dataKey(herd, vault, secret.key())) {
            value = open(key, herd, name, secret);
        }
        try {
            seal(asked, herd, name, secret.version(), vault, value);
            return true;
        } finally {
            Arrays.fill(value, (byte) 0);
        }
    }

    /** Retries a read-modify-write of the vault after a concurrent write (optimistic locking). */
    private <T> T retryOnConflict(String herd, Supplier<T> work) {
        for (int attempt = 1; ; attempt++) {
            Vault before = vault(herd);
            try {
                return work.get();
            } catch (RuninkException e) {
                if (attempt == ATTEMPTS || vault(herd).equals(before)) {
                    throw e;
                }
            }
        }
    }

    private Vault vault(String herd) {
        return barn.image().governance().vault(herd);
    }

    /** Adds the next data key and returns the updated vault. */
    private Vault withNewDataKey(Barn asked, String herd, Vault vault) {
        int number = vault.newest() + 1;
        MasterKeyFile.Newest master = masterKeys.newest(random);
        byte[] key = AeadCipher.newKey(random);
        try (AeadCipher wrapping = master.cipher()) {
            String wrapped = wrapping.seal(associatedData(herd, number), key, random);
            asked.submit(
                    new BarnCommand.PutDataKey(herd, number, new DataKey(master.id(), wrapped)));
        } finally {
            Arrays.fill(key, (byte) 0);
        }
        return vault(herd);
    }

    private void seal(
            Barn asked, String herd, String name, int version, Vault vault, byte[] value) {
        int newest = vault.newest();
        try (AeadCipher key = dataKey(herd, vault, newest)) {
            String sealed = key.seal(associatedData(herd, name, version), value, random);
            asked.submit(
                    new BarnCommand.PutSecret(
                            herd, name, new SealedSecret(version, newest, sealed)));
        }
    }

    private AeadCipher dataKey(String herd, Vault vault, int number) {
        DataKey key = vault.keys().get(number);
        if (key == null) {
            throw damaged("data key '" + number + "' of herd '" + herd + "' is missing");
        }
        AeadCipher master =
                masterKeys
                        .find(key.master())
                        .orElseThrow(() ->
                                SecretError.WRONG_MASTER_KEY.exception(
                                        "the secrets of herd '"
                                                + herd
                                                + "' are encrypted with master key '"
                                                + key.master()
                                                + "', but '"
                                                + masterKeys.file()
                                                + "' contains "
                                                + masterKeys.ids(),
                                        "add that key as the last line of the file, or specify"
                                                + " its file in "
                                                + MasterKeyFile.FILE));
        try (master) {
            return new AeadCipher(master.open(associatedData(herd, number), key.wrapped()));
        } catch (AEADBadTagException e) {
            throw damaged("data key '" + number + "' of herd '" + herd + "' cannot be decrypted");
        }
    }

    private static byte[] open(AeadCipher key, String herd, String name, SealedSecret secret) {
        try {
            return key.open(associatedData(herd, name, secret.version()), secret.sealed());
        } catch (AEADBadTagException e) {
            throw damaged("secret '" + name + "' of herd '" + herd + "' cannot be decrypted");
        }
    }

    private static RuninkException damaged(String what) {
        return SecretError.DAMAGED.exception(
                what + ": the stored data differs from what the vault wrote",
                "store the secret again, and find out who changed the Barn's files");
    }

    /**
     * Returns the associated data of a key or secret. It is unambiguous, as names have no slash.
     */
    private static String associatedData(String herd, int key) {
        return "key/" + herd + "/" + key;
    }

    private static String associatedData(String herd, String name, int version) {
        return "secret/" + herd + "/" + name + "/" + version;
    }
}
