package io.runink.lineage.delivery;

import io.runink.api.notice.Receiver;
import io.runink.lineage.file.LineageError;
import io.runink.spi.notice.ChannelSettings;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The settings of a catalog.
 *
 * @param vault the lookup of secrets by herd and name
 */
record VaultSettings(Receiver receiver, BiFunction<String, String, Optional<byte[]>> vault)
        implements ChannelSettings {

    @Override
    public String text(String name) {
        String standard =
                CatalogueChannel.DESCRIPTOR.settings().stream()
                        .filter(it -> it.name().equals(name))
                        .map(it -> Objects.requireNonNullElse(it.standard(), ""))
                        .findFirst()
                        .orElseThrow();
        return receiver.settings().getOrDefault(name, standard);
    }

    @Override
    public byte[] secret(String name) {
        String secret = text(name);
        if (secret.isEmpty()) {
            return new byte[0];
        }
        int slash = secret.indexOf('/');
        return vault.apply(secret.substring(0, slash), secret.substring(slash + 1))
                .orElseThrow(() ->
                        LineageError.NO_SECRET.exception(
                                "secret '" + secret + "' does not exist",
                                "run 'runi secrets put "
                                        + secret.substring(slash + 1)
                                        + " --herd "
                                        + secret.substring(0, slash)
                                        + "'"));
    }
}
