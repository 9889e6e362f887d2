package io.runink.agent.depot;

import io.runink.agent.error.AgentError;
import io.runink.api.error.RuninkException;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeSecret;
import io.runink.api.secret.Sealer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches file secrets from the node where a run was submitted. That node seals each secret for
 * this node only, and it remains sealed here until it is passed to a slice.
 */
public final class SecretFetcher {

    /** The topic of requests to the node that has the file. */
    public static final String TOPIC = "secret";

    private static final Logger LOG = LoggerFactory.getLogger(SecretFetcher.class);

    private static final long ANSWER_SECONDS_MAX = 5;

    private final String node;
    private final Supplier<@Nullable NodeLink> link;
    private final Supplier<@Nullable Sealer> sealer;
    private final RetryingFetcher copies = new RetryingFetcher();
    private final Map<NodeSecret, String> sealed = new ConcurrentHashMap<>();

    /**
     * Creates an empty cache.
     *
     * @param node the name of this node
     * @param link the link to the other nodes; supplies null while unavailable
     * @param sealer the sealer that decrypts the secrets; supplies null while unavailable
     */
    public SecretFetcher(
            String node, Supplier<@Nullable NodeLink> link, Supplier<@Nullable Sealer> sealer) {
        this.node = node;
        this.link = link;
        this.sealer = sealer;
    }

    /** Returns whether a secret is present; if not, starts fetching it. */
    public boolean has(NodeSecret secret) {
        if (secret.node().equals(node) || sealed.containsKey(secret)) {
            return true;
        }
        copies.begin(secret.storage(), () -> bring(secret));
        return false;
    }

    /** Returns whether this node has a master key, without which it cannot use sealed copies. */
    boolean canUnseal() {
        Sealer opener = sealer.get();
        return opener != null && opener.ready();
    }

    /**
     * Returns the value of a secret that a run needs from another node; empty if the run needs no
     * such secret. The caller must wipe the value.
     *
     * @param storages the storages that the run requires
     * @throws RuninkException if the other node does not provide the secret
     */
    public Optional<byte[]> open(Collection<String> storages, String herd, String name) {
        return storages.stream()
                .flatMap(it -> NodeSecret.parse(it).stream())
                .filter(it -> it.herd().equals(herd) && it.name().equals(name))
                .filter(it -> !it.node().equals(node))
                .findFirst()
                .map(this::open);
    }

    private byte[] open(NodeSecret secret) {
        Sealer opener = sealer.get();
        if (opener == null || !(sealed.containsKey(secret) || bring(secret))) {
            throw AgentError.SECRET_AWAY.exception(
                    "secret '"
                            + secret.name()
                            + "' of herd '"
                            + secret.herd()
                            + "' is stored in a file on node '"
                            + secret.node()
                            + "', which did not provide it",
                    "start that node, or store the secret in the vault with 'runi secrets put'");
        }
        return opener.unseal(secret.place(node), sealed.getOrDefault(secret, ""));
    }

    /** Returns whether a cached secret is outdated. Runs that still need it use its own node. */
    private static boolean earlier(NodeSecret known, NodeSecret now) {
        return !known.equals(now)
                && known.equals(
                        new NodeSecret(now.node(), now.herd(), now.name(), known.version()));
    }

    private boolean bring(NodeSecret secret) {
        NodeLink nodes = link.get();
        Sealer opener = sealer.get();
        if (nodes == null || opener == null || !opener.ready()) {
            return false;
        }
        byte[] question = (node + " " + secret.storage()).getBytes(StandardCharsets.UTF_8);
        try {
            byte[] answer =
                    nodes.ask(secret.node(), TOPIC, question)
                            .get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
            String value = new String(answer, StandardCharsets.UTF_8);
            // A node with a different master key must not accept the run.
            Arrays.fill(opener.unseal(secret.place(node), value), (byte) 0);
            sealed.keySet().removeIf(it -> earlier(it, secret));
            sealed.put(secret, value);
            return true;
        } catch (ExecutionException | TimeoutException | RuninkException e) {
            LOG.debug("node '{}' did not provide the secret", secret.node(), e);
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
