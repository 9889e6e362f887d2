package io.runink.agent.depot;

import io.runink.agent.error.AgentError;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Facts;
import io.runink.api.dag.Dag;
import io.runink.api.error.RuninkException;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeSecret;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Assignment;
import io.runink.api.run.QueuedRun;
import io.runink.api.secret.SecretProvider;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens the secrets of runs. A node that lacks the master key requests each secret from a node that
 * can open it, which provides only those that the sender's slices of an assigned run declare.
 *
 * @param link the link to the other nodes; supplies null while unavailable
 * @param stored this node's vault and secret files
 * @param copies the sealed copies of other nodes' secret files
 * @param dags the DAG of an assignment, with its bindings
 */
public record RunSecrets(
        Barn barn,
        Supplier<@Nullable NodeLink> link,
        SecretProvider stored,
        SecretFetcher copies,
        Function<Assignment, Dag> dags) {

    /** The topic of requests, which consist of a run ID, a space and a secret's name. */
    public static final String TOPIC = "run-secret";

    /** The other node may have to fetch the DAG first. */
    private static final long ANSWER_SECONDS_MAX = 15;

    /** Returns the secrets of a run. File secrets come from the node where it was submitted. */
    public SecretProvider of(String run) {
        Collection<String> storages = storages(barn.image(), run);
        return (herd, name) -> {
            try {
                return here(storages, herd, name);
            } catch (RuninkException e) {
                NodeLink nodes = link.get();
                if (nodes == null || !needsKey(e) || !Facts.enabled(barn.image())) {
                    throw e;
                }
                return Optional.of(request(nodes, holders(nodes, storages, name), run, name, e));
            }
        };
    }

    private static Collection<String> storages(BarnImage image, String run) {
        QueuedRun queued = image.automation().queue().get(run);
        return queued == null ? List.of() : queued.storages();
    }

    private Optional<byte[]> here(Collection<String> storages, String herd, String name) {
        return copies.open(storages, herd, name).or(() -> stored.open(herd, name));
    }

    private static boolean needsKey(RuninkException error) {
        String code = error.problems().getFirst().code();
        return code.startsWith("RNK-SECRET-") || code.equals(AgentError.SECRET_AWAY.code());
    }

    /** Returns the nodes to ask, starting with the leader, which is known to be reachable. */
    private Set<String> holders(NodeLink nodes, Collection<String> storages, String name) {
        Set<String> holders = new LinkedHashSet<>();
        nodes.leader().ifPresent(holders::add);
        storages.stream()
                .flatMap(it -> NodeSecret.parse(it).stream())
                .filter(it -> it.name().equals(name))
                .forEach(it -> holders.add(it.node()));
        holders.addAll(nodes.voters());
        holders.remove(barn.node());
        return holders;
    }

    private static byte[] request(
            NodeLink nodes, Set<String> holders, String run, String name, RuninkException local) {
        byte[] question = (run + " " + name).getBytes(StandardCharsets.UTF_8);
        List<String> reasons = new ArrayList<>();
        for (String node : holders) {
            try {
                return nodes.ask(node, TOPIC, question).get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
            } catch (ExecutionException | TimeoutException e) {
                Throwable cause = e.getCause();
                reasons.add(node + ": " + (cause == null ? "no response" : cause.getMessage()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw local;
            }
        }
        if (reasons.isEmpty()) {
            throw local;
        }
        throw AgentError.SECRET_AWAY.exception(
                "this node cannot open secret '%s' (%s), and no other node provided it (%s)"
                        .formatted(
                                name,
                                local.problems().getFirst().code(),
                                String.join("; ", reasons)),
                "check the nodes and their master keys with 'runi doctor'");
    }

    /** Returns whether a run on this node can obtain a secret from another node's file. */
    public boolean available(NodeSecret secret) {
        NodeLink nodes = link.get();
        if (copies.has(secret)) {
            return true;
        }
        BarnImage image = barn.image();
        // Between voting nodes with keys, wait for the sealed copy, which outlives the file's node.
        if (nodes == null
                || (copies.canUnseal()
                        && nodes.voters().contains(secret.node())
                        && !Facts.restricts(barn.node(), image))) {
            return false;
        }
        NodeState holder = image.nodes().get(secret.node());
        return Facts.enabled(image) && holder != null && holder.status() != NodeState.Status.LOST;
    }

    /**
     * Returns a secret's value to another node.
     *
     * @param sender the authenticated name of that node
     */
    public byte[] answer(String sender, byte[] question) throws IOException {
        String[] asked = new String(question, StandardCharsets.UTF_8).split(" ", 2);
        // The read is linearizable, so a node that has lost the run is rejected at once.
        BarnImage image = barn.image();
        Assignment assignment = image.assignments().get(asked[0]);
        if (asked.length < 2 || assignment == null || !assignment.uses(sender)) {
            throw new IOException("the run is not assigned to node '" + sender + "'");
        }
        Dag dag = dags.apply(assignment).at(assignment.uris());
        boolean declared =
                assignment.plan().slices().stream()
                        .filter(it -> assignment.nodeOf(it).equals(sender))
                        .flatMap(it -> it.authorities(dag))
                        .anyMatch(it -> it.secrets().contains(asked[1]));
        if (!declared) {
            throw new IOException("no slice on node '" + sender + "' declares that secret");
        }
        return here(storages(image, asked[0]), assignment.plan().herd(), asked[1])
                .orElseThrow(() -> new IOException("the secret does not exist"));
    }
}
