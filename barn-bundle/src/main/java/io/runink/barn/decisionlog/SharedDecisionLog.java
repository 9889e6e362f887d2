package io.runink.barn.decisionlog;

import io.runink.api.barn.Fact;
import io.runink.api.barn.Facts;
import io.runink.api.error.RuninkException;
import io.runink.api.log.DecisionLog;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeResponder;
import io.runink.api.secret.Sealer;
import io.runink.barn.replica.BarnAccess;
import io.runink.barn.state.decision.BarnError;
import io.runink.json.Json;
import io.runink.ledger.Dsse;
import io.runink.ledger.SigningKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The decision log as every node presents it: complete, and signed with the cluster's key. Until
 * facts are enabled, and on a standalone home, it uses only this node's entries and key.
 */
public final class SharedDecisionLog implements DecisionLog {

    private static final String HEAD = "log-head";
    private static final String SIGN = "log-sign";

    private final BarnAccess barn;
    private final NodeLink link;
    private final Supplier<SignedDecisionLog> local;
    private final ClusterKey cluster;
    private final MissingEntries missing;

    /** The restart of the files after which they had no gap. */
    private long checked = -1;

    private interface Handler {
        byte[] answer(String sender, byte[] question) throws IOException;
    }

    private record Responder(String topic, Handler handler) implements NodeResponder {
        @Override
        public boolean servesRestrictedWorkers() {
            return topic.equals(MissingEntries.TOPIC) || topic.equals(HEAD);
        }

        @Override
        public byte[] answer(byte[] question) throws IOException {
            // An unauthenticated sender is not a voting node.
            return answer("", question);
        }

        @Override
        public byte[] answer(String sender, byte[] question) throws IOException {
            return handler.answer(sender, question);
        }
    }

    /**
     * Creates the log without accessing the Barn.
     *
     * @param folder the directory of the entries and keys
     */
    public SharedDecisionLog(
            Path folder,
            BarnAccess barn,
            NodeLink link,
            Sealer sealer,
            Supplier<SignedDecisionLog> local) {
        this.barn = barn;
        this.link = link;
        this.local = local;
        this.cluster = new ClusterKey(folder, barn, link, sealer, local);
        this.missing = new MissingEntries(link);
    }

    /** Returns the handlers for other nodes' requests. */
    public List<NodeResponder> responders() {
        return List.of(
                new Responder(
                        MissingEntries.TOPIC,
                        (_, range) -> MissingEntries.answer(local.get().files(), range)),
                new Responder(ClusterKey.TOPIC, cluster::answer),
                // The head comes from this node's state, so a worker cannot forge a checkpoint.
                new Responder(HEAD, (_, _) -> Json.bytes(local.get().head(key()))),
                new Responder(SIGN, (_, request) -> Json.bytes(signed(request))));
    }

    /** Returns false if a fact changes the signing keys, except by recording a former key. */
    public static boolean permitsWorker(Fact fact) {
        return !fact.key().startsWith("signing/")
                || (fact.key().startsWith(ClusterKey.ACCEPTED) && fact.value() != null);
    }

    private boolean shared() {
        return !barn.get().alone() && Facts.enabled(barn.local());
    }

    private boolean delegates() {
        return shared() && !link.voters().contains(barn.get().node());
    }

    private SigningKey key() {
        if (delegates()) {
            throw noSigner("a worker does not have the cluster's signing key");
        }
        return shared() ? cluster.key() : local.get().key();
    }

    private RuninkException noSigner(String problem) {
        return BarnError.LOG_KEY.exception(
                problem, "run the command on a voting node: " + String.join(", ", link.voters()));
    }

    /** Asks the voting nodes in turn, starting with the leader, which is known to be reachable. */
    private byte[] fromVoter(String topic, byte[] question) {
        Optional<String> leader = link.leader();
        return link.voters().stream()
                .sorted(Comparator.comparing(it -> !leader.equals(Optional.of(it))))
                .flatMap(it -> Requests.ask(link, it, topic, question).stream())
                .findFirst()
                .orElseThrow(() ->
                        noSigner(
                                Facts.restrictsWorkers(barn.local()) && topic.equals(SIGN)
                                        ? "this worker is restricted, so nothing is signed"
                                        : "no voting node signed for this worker"));
    }

    @Override
    public Head head() {
        if (!delegates()) {
            return local.get().head(key());
        }
        Head head = Json.read(fromVoter(HEAD, new byte[0]), Head.class);
        // The voting node may be ahead; after a read, this node has every entry of that head.
        barn.get().image();
        return head;
    }

    @Override
    public long size() {
        return local.get().tree().size();
    }

    @Override
    public List<String> keys() {
        return List.copyOf(cluster.accepted(barn.local()));
    }

    @Override
    public void rotate() {
        if (barn.get().alone()) {
            cluster.rotateAlone();
        } else if (shared()) {
            cluster.rotate(key());
        } else {
            throw BarnError.LOG_KEY.exception(
                    "each node still signs with its own key", "upgrade all nodes first");
        }
    }

    @Override
    public byte[] sign(String type, byte[] message) {
        return signature(type, message).bytes();
    }

    @Override
    public Signature signature(String type, byte[] message) {
        if (!delegates()) {
            return signed(type, message);
        }
        byte[] name = type.getBytes(StandardCharsets.UTF_8);
        int length = Integer.BYTES + name.length + message.length;
        if (length > NodeLink.BYTES_MAX) {
            throw noSigner("a worker cannot have evidence of more than 1 MiB signed");
        }
        ByteBuffer request = ByteBuffer.allocate(length).putInt(name.length).put(name).put(message);
        return Json.read(fromVoter(SIGN, request.array()), Signature.class);
    }

    private Signature signed(byte[] request) {
        int length = ByteBuffer.wrap(request).getInt();
        String type = new String(request, Integer.BYTES, length, StandardCharsets.UTF_8);
        return signed(type, Arrays.copyOfRange(request, Integer.BYTES + length, request.length));
    }

    private Signature signed(String type, byte[] message) {
        SigningKey key = key();
        return new Signature(key.verifier().toString(), Dsse.sign(key, type, message));
    }

    @Override
    public void read(long size, Reader reader) throws IOException {
        SignedDecisionLog log = local.get();
        if (shared()) {
            missing.fetch(log);
        }
        log.read(size, reader);
    }

    @Override
    public String digest(String user) {
        return local.get().digest(user);
    }

    /**
     * Returns the files, by name, with which a standalone home signs like this Barn and verifies
     * its evidence. They include the private key.
     *
     * @throws RuninkException on a worker
     */
    public Map<String, byte[]> standaloneKeys() {
        Map<String, byte[]> files = new TreeMap<>();
        SigningKey key = key();
        files.put("signing.key", key.text().getBytes(StandardCharsets.UTF_8));
        Set<String> accepted = cluster.accepted(barn.local());
        files.put(
                ClusterKey.ACCEPTED_FILE,
                String.join("\n", accepted).getBytes(StandardCharsets.UTF_8));
        return files;
    }

    /** Records, seals and copies keys as necessary. It writes nothing if nothing has changed. */
    public void maintainKeys() throws IOException {
        if (delegates()) {
            cluster.maintainWorker();
        } else if (shared()) {
            cluster.maintainVoter();
        }
    }

    /** Fetches missing entries once after each start or snapshot. Only one thread may call it. */
    public void maintainEntries() throws IOException {
        if (shared()) {
            SignedDecisionLog log = local.get();
            long restarts = log.files().restarts();
            if (restarts != checked) {
                missing.fetch(log);
                checked = restarts;
            }
        }
    }
}
