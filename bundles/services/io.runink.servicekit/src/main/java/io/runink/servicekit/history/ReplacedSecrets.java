package io.runink.servicekit.history;

import io.runink.api.access.Action;
import io.runink.api.barn.BarnImage;
import io.runink.api.error.RuninkException;
import io.runink.api.log.DecisionLog;
import io.runink.api.secret.SealedSecret;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.Form;
import io.runink.service.access.DecisionEntry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the secrets that were replaced before the home had dataset records. Only the decision log
 * has the times, and it does not show whether the value has changed.
 */
final class ReplacedSecrets {

    private static final Logger LOG = LoggerFactory.getLogger(ReplacedSecrets.class);

    /** A new data key encrypts all secrets of its herd within this time. */
    private static final Duration ROTATION = Duration.ofMinutes(1);

    private final BarnImage image;
    private final Instant recorded;

    /** The time of the last replacement, by herd and name. */
    private final Map<List<String>, Instant> replaced = new HashMap<>();

    private final Set<List<String>> stored = new HashSet<>();

    /** The secrets that a new data key has yet to encrypt, and when that was created. */
    private final Map<List<String>, Instant> rotating = new HashMap<>();

    private final boolean complete;

    ReplacedSecrets(BarnImage image, Supplier<DecisionLog> log) {
        this.image = image;
        this.recorded = DatasetRecords.of(image).since().orElse(Instant.MAX);
        this.complete = image.governance().vaults().isEmpty() || read(log);
    }

    /** Returns the fingerprint for the masks of a run; empty if its secret is still in use. */
    String fingerprint(String herd, String name, Instant started) {
        SealedSecret secret = image.governance().vault(herd).secrets().get(name);
        if (secret == null) {
            return "";
        }
        boolean earlier =
                complete
                        ? started.isBefore(replaced.getOrDefault(List.of(herd, name), Instant.MIN))
                        : secret.version() > 1;
        return earlier ? Form.Mask.EARLIER_SECRET : "";
    }

    /** Counts the later replacements. Runs with equal counts have equal fingerprints. */
    long countAfter(Instant started) {
        return replaced.values().stream().filter(started::isBefore).count();
    }

    /** Returns whether the log has all of its entries. */
    private boolean read(Supplier<DecisionLog> log) {
        String action = Action.SECRET_WRITE.text();
        try {
            DecisionLog all = log.get();
            all.read(
                    all.size(),
                    (_, line) -> {
                        // A long history has millions of entries, so only these are parsed.
                        if (new String(line, StandardCharsets.UTF_8).contains(action)) {
                            add(DecisionEntry.of(line));
                        }
                    });
            return true;
        } catch (IOException | RuninkException e) {
            LOG.warn("the times at which secrets were replaced are unknown: {}", e.getMessage());
            return false;
        }
    }

    private void add(DecisionEntry entry) {
        if (!entry.permitted()
                || !entry.what().equals(Action.SECRET_WRITE.text())
                || !entry.at().isBefore(recorded)) {
            return;
        }
        // The entry of a data key names no secret.
        if (entry.on().isEmpty()) {
            stored.stream()
                    .filter(it -> it.getFirst().equals(entry.herd()))
                    .forEach(it -> rotating.put(it, entry.at()));
            return;
        }
        List<String> key = List.of(entry.herd(), entry.on());
        Instant rotated = rotating.remove(key);
        if (!stored.add(key) && (rotated == null || entry.at().isAfter(rotated.plus(ROTATION)))) {
            replaced.put(key, entry.at());
        }
    }
}
