package io.runink.scaffold;

import io.runink.api.contract.Contract;
import io.runink.api.error.RuninkException;
import io.runink.api.secret.SecretStore;
import io.runink.servicekit.context.ServiceContext;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Provides the secret with which generated pipelines pseudonymize strings. */
public final class PseudonymSecret {

    /** All generated pipelines of a herd use the same secret, so their outputs can be joined. */
    public static final String NAME = "pseudonyms";

    /** The key length of HMAC-SHA-256. */
    private static final int BYTES = 32;

    private static final SecureRandom RANDOM = new SecureRandom();

    private PseudonymSecret() {}

    /** Creates the secret if a contract needs it and the herd lacks it, and returns a notice. */
    public static Optional<String> provide(
            ServiceContext context,
            Supplier<SecretStore> secretStore,
            String named,
            List<Contract> contracts) {
        String herd = context.herd(named);
        if (contracts.stream()
                        .flatMap(it -> it.fields().stream())
                        .noneMatch(it -> NAME.equals(it.maskKey()))
                || context.platformBarn()
                        .image()
                        .governance()
                        .vault(herd)
                        .secrets()
                        .containsKey(NAME)) {
            return Optional.empty();
        }
        byte[] value = new byte[BYTES];
        RANDOM.nextBytes(value);
        try {
            secretStore.get().put(context.who(), herd, NAME, value);
            return Optional.of(
                    "Created the secret '%s' in herd '%s'. Replacing it changes all pseudonyms."
                            .formatted(NAME, herd));
        } catch (RuninkException e) {
            return Optional.of(
                    "The secret was not created (%s). Store a random value: 'runi secrets put %s'."
                            .formatted(e.problems().getFirst().code(), NAME));
        } finally {
            Arrays.fill(value, (byte) 0);
        }
    }
}
