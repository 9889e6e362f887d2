package io.runink.secrets;

import io.runink.api.error.RuninkException;
import io.runink.api.secret.Sealer;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.util.List;
import javax.crypto.AEADBadTagException;

/**
 * Encrypts directly with a master key. The values live for only hours, which does not justify
 * storing and rotating a separate data key.
 */
record MasterKeySealer(MasterKeyFile masterKeys, SecureRandom random) implements Sealer {

    /** Separates the master key ID from the ciphertext. Neither contains this character. */
    private static final char SEPARATOR = '.';

    @Override
    public boolean ready() {
        return Files.exists(masterKeys.file());
    }

    @Override
    public List<String> keyIds() {
        return masterKeys.idsIfPresent();
    }

    @Override
    public String seal(String place, byte[] value) {
        MasterKeyFile.Newest master = masterKeys.newest(random);
        try (AeadCipher key = master.cipher()) {
            return master.id() + SEPARATOR + key.seal(associatedData(place), value, random);
        }
    }

    @Override
    public byte[] unseal(String place, String sealed) {
        int end = Math.max(0, sealed.indexOf(SEPARATOR));
        try (AeadCipher key =
                masterKeys.find(sealed.substring(0, end)).orElseThrow(() -> damaged(place))) {
            return key.open(associatedData(place), sealed.substring(end + 1));
        } catch (AEADBadTagException e) {
            throw damaged(place);
        }
    }

    /** Returns associated data whose prefix differs from that of secrets and data keys. */
    private static String associatedData(String place) {
        return "sealed/" + place;
    }

    private static RuninkException damaged(String place) {
        return SecretError.UNSEALABLE.exception(
                "the value sealed as '"
                        + place
                        + "' cannot be decrypted with this node's master keys",
                "use the same master keys on every voting node; signed-in users must sign"
                        + " in again");
    }
}
