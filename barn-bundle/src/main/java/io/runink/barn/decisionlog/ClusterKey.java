package io.runink.barn.decisionlog;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Fact;
import io.runink.api.barn.Facts;
import io.runink.api.error.RuninkException;
import io.runink.api.node.NodeLink;
import io.runink.api.secret.Sealer;
import io.runink.barn.replica.BarnAccess;
import io.runink.barn.state.decision.BarnError;
import io.runink.ledger.SigningKey;
import io.runink.support.AtomicFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The key that signs a cluster's evidence: the first key of a voting node to be recorded as a fact.
 * Each voting node stores it sealed with its newest master key, which also covers rotations and
 * nodes with different master keys. A voting node without a master key keeps a copy in its home
 * instead, because signing must not create a master key that the other nodes lack.
 */
final class ClusterKey {

    static final String TOPIC = "signing-key";

    /** The file with the former public keys of this home or a restored cluster, one per line. */
    static final String ACCEPTED_FILE = "accepted.keys";

    private static final Logger LOG = LoggerFactory.getLogger(ClusterKey.class);

    /** The fact with the public key. */
    private static final String CURRENT = "signing/key";

    /** The prefix of every public key that may have signed evidence. */
    static final String ACCEPTED = "signing/accepted/";

    /** The prefix of the public keys that were replaced, and must not sign again. */
    private static final String RETIRED = "signing/retired/";

    private final BarnAccess barn;
    private final NodeLink link;
    private final Sealer sealer;
    private final Supplier<SignedDecisionLog> log;
    private final Path ownFile;
    private final Path copyFile;

    /** Survives the replacement of the master key, so that it can be sealed again. */
    private volatile @Nullable SigningKey cached;

    ClusterKey(
            Path folder,
            BarnAccess barn,
            NodeLink link,
            Sealer sealer,
            Supplier<SignedDecisionLog> log) {
        this.barn = barn;
        this.link = link;
        this.sealer = sealer;
        this.log = log;
        this.ownFile = folder.resolve("signing.key");
        this.copyFile = folder.resolve("cluster.key");
    }

    private static @Nullable String current(BarnImage image) {
        return image.governance().facts().get(CURRENT);
    }

    /** Returns all public keys that verify this Barn's evidence. */
    Set<String> accepted(BarnImage image) {
        Set<String> keys = new TreeSet<>(Facts.under(ACCEPTED, image).keySet());
        keys.addAll(local());
        return keys;
    }

    /** Returns the public keys that this home has used or restored. */
    private synchronized List<String> local() {
        Path file = ownFile.resolveSibling(ACCEPTED_FILE);
        try {
            List<String> keys =
                    new ArrayList<>(Files.exists(file) ? Files.readAllLines(file) : List.of());
            SignedDecisionLog.stored(ownFile).ifPresent(it -> keys.add(name(it)));
            return keys;
        } catch (IOException e) {
            throw SignedDecisionLog.unreadable(file);
        }
    }

    private static String name(SigningKey key) {
        return key.verifier().toString();
    }

    /** Returns the key with which a voting node signs. */
    SigningKey key() {
        String wanted = current(barn.get().image());
        if (wanted == null) {
            wanted = adopt(null);
        }
        SigningKey key = obtain(wanted).orElse(null);
        if (key != null) {
            keep(key);
            return key;
        }
        // Every node accepts this signature too, so evidence remains available.
        LOG.warn("no reachable voting node has the cluster's signing key; using this node's key");
        deleteRetired();
        SigningKey own = log.get().key();
        record();
        return own;
    }

    /**
     * Replaces the key of a standalone home. A crash between the two writes loses no public key.
     */
    synchronized void rotateAlone() {
        // Otherwise, a concurrent first signature could create a key that is never recorded.
        SigningKey _ = log.get().key();

        Path file = ownFile.resolveSibling(ACCEPTED_FILE);
        try {
            AtomicFiles.writePrivate(file, bytes(String.join("\n", new TreeSet<>(local()))));
        } catch (IOException e) {
            throw unchanged(file);
        }
        SignedDecisionLog.store(ownFile, log.get().newKey());
    }

    /** Replaces the cluster's key, and all its sealed copies, in one log entry. */
    void rotate(SigningKey used) {
        List<String> masters = sealer.keyIds();
        if (masters.isEmpty()) {
            throw BarnError.LOG_KEY.exception(
                    "this node has no master key with which to store a new signing key",
                    "use a voting node that has one; 'runi doctor' lists them");
        }
        SigningKey key = log.get().newKey();
        BarnImage image = barn.get().image();
        Map<String, @Nullable String> changes = new TreeMap<>();
        Facts.under(Sealer.SIGNING_KEYS, image)
                .keySet()
                .forEach(it -> changes.put(Sealer.SIGNING_KEYS + it, null));
        changes.put(Sealer.SIGNING_KEYS + masters.getFirst(), seal(key));
        changes.put(CURRENT, name(key));
        changes.put(ACCEPTED + name(key), barn.get().node());
        changes.put(
                RETIRED + Objects.requireNonNullElse(current(image), name(used)),
                barn.get().node());
        List<Fact> facts = new ArrayList<>();
        changes.forEach((fact, value) ->
                facts.add(new Fact(fact, image.governance().facts().get(fact), value)));
        barn.get().submit(new BarnCommand.PutFacts(facts));
    }

    private synchronized void deleteRetired() {
        Set<String> retired = Facts.under(RETIRED, barn.local()).keySet();
        for (Path file : retired.isEmpty() ? List.<Path>of() : List.of(ownFile, copyFile)) {
            if (SignedDecisionLog.stored(file).filter(it -> retired.contains(name(it))).isPresent()
                    && !file.toFile().delete()) {
                throw unchanged(file);
            }
        }
    }

    private static RuninkException unchanged(Path file) {
        return BarnError.FILES.exception(
                "'" + file + "' cannot be changed", "check the disk and the owner, then try again");
    }

    private String seal(SigningKey key) {
        return sealer.seal(place(name(key)), bytes(key.text()));
    }

    /** Makes this node's key the cluster's, unless another node was first. Returns the result. */
    private String adopt(@Nullable String replaced) {
        String own = name(log.get().key());
        record();
        String chosen =
                Facts.update(
                        barn.get(), CURRENT, it -> it == null || it.equals(replaced) ? own : it);
        return chosen == null ? own : chosen;
    }

    private Optional<SigningKey> obtain(String wanted) {
        Optional<SigningKey> held = held(wanted);
        if (held.isPresent()) {
            return held;
        }
        boolean allAnswered = true;
        List<String> voters = link.voters();
        for (String voter : link.others().stream().filter(voters::contains).toList()) {
            Optional<byte[]> answer = Requests.ask(link, voter, TOPIC, bytes(wanted));
            allAnswered &= answer.isPresent();
            Optional<SigningKey> key = answer.filter(it -> it.length > 0).map(ClusterKey::parse);
            if (key.isPresent()) {
                return key;
            }
        }
        if (allAnswered && Facts.under(Sealer.SIGNING_KEYS, barn.get().image()).isEmpty()) {
            LOG.warn("the cluster's signing key was lost with its node, and is replaced");
            return held(adopt(wanted));
        }
        return Optional.empty();
    }

    /** Returns a private key if this node has it or can unseal it. */
    private Optional<SigningKey> held(String wanted) {
        return Optional.ofNullable(cached)
                .filter(it -> name(it).equals(wanted))
                .or(() -> SignedDecisionLog.stored(ownFile).filter(it -> name(it).equals(wanted)))
                .or(() -> SignedDecisionLog.stored(copyFile).filter(it -> name(it).equals(wanted)))
                .or(() -> unsealed(wanted));
    }

    private Optional<SigningKey> unsealed(String wanted) {
        Map<String, String> sealed = Facts.under(Sealer.SIGNING_KEYS, barn.local());
        return masterKeys().stream()
                .flatMap(it -> Stream.ofNullable(sealed.get(it)))
                .flatMap(it -> unseal(wanted, it).stream())
                .findFirst();
    }

    private Optional<SigningKey> unseal(String wanted, String sealed) {
        try {
            return Optional.of(parse(sealer.unseal(place(wanted), sealed)))
                    .filter(it -> name(it).equals(wanted));
        } catch (RuninkException e) {
            LOG.debug("a sealed copy is not the signing key", e);
            return Optional.empty();
        }
    }

    /** An invalid master key file must not prevent signing; {@code runi doctor} reports it. */
    private List<String> masterKeys() {
        try {
            return sealer.keyIds();
        } catch (RuninkException e) {
            return List.of();
        }
    }

    /** Ensures that the key survives a restart of this node and the loss of the others. */
    private synchronized void keep(SigningKey key) {
        cached = key;
        List<String> masters = masterKeys();
        if (masters.isEmpty()) {
            if (SignedDecisionLog.stored(copyFile)
                    .filter(it -> name(it).equals(name(key)))
                    .isEmpty()) {
                SignedDecisionLog.store(copyFile, key);
            }
            return;
        }
        String fact = Sealer.SIGNING_KEYS + masters.getFirst();
        String seen = barn.local().governance().facts().get(fact);
        // A node that had not seen a rotation yet may have sealed the former key.
        if (seen == null || unseal(name(key), seen).isEmpty()) {
            try {
                barn.get()
                        .submit(
                                new BarnCommand.PutFacts(
                                        List.of(
                                                new Fact(CURRENT, name(key), name(key)),
                                                new Fact(fact, seen, seal(key)))));
            } catch (RuninkException e) {
                if (!Facts.conflict(e)) {
                    throw e;
                }
            }
        }
    }

    /** Records this home's public keys, so that every node verifies what they signed. */
    private void record() {
        for (String key : local()) {
            if (!barn.local().governance().facts().containsKey(ACCEPTED + key)) {
                String node = barn.get().node();
                Facts.update(barn.get(), ACCEPTED + key, it -> it == null ? node : it);
            }
        }
    }

    /** Brings a voting node up to date. It creates no key: an existing one is preferred. */
    void maintainVoter() {
        record();
        String wanted = current(barn.local());
        if (wanted == null && Files.exists(ownFile)) {
            wanted = adopt(null);
        }
        if (wanted != null) {
            obtain(wanted).ifPresent(this::keep);
        }
        deleteRetired();
    }

    /** Records a worker's former key, then deletes it: all nodes now accept its signatures. */
    void maintainWorker() throws IOException {
        if (!Facts.restrictsWorkers(barn.local())) {
            record();
        }
        String wanted = current(barn.local());
        // A voting node that was just removed may have the only copy of the cluster's key.
        if (SignedDecisionLog.stored(ownFile).filter(it -> !name(it).equals(wanted)).isPresent()) {
            Files.delete(ownFile);
        }
    }

    /** Returns the requested private key to a voting node; nothing if this node lacks it. */
    byte[] answer(String sender, byte[] question) throws IOException {
        if (!link.voters().contains(sender)) {
            throw new IOException("only voting nodes receive the signing key");
        }
        return held(new String(question, StandardCharsets.UTF_8))
                .map(it -> bytes(it.text()))
                .orElse(new byte[0]);
    }

    private static String place(String key) {
        return "signing key " + key;
    }

    private static SigningKey parse(byte[] text) {
        return SigningKey.parse(new String(text, StandardCharsets.UTF_8));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
