package io.runink.barn.identity;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Fact;
import io.runink.api.barn.Facts;
import io.runink.barn.cluster.Roster;
import io.runink.barn.decisionlog.SharedDecisionLog;
import io.runink.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The facts that list a cluster's nodes and join tokens. Their keys contain the cluster ID, so a
 * cluster that is created from a backup trusts nothing that the former cluster trusted.
 */
record IdentityFacts(UUID cluster, BarnImage image) {

    private static final String ROOT = "identity/";
    private static final String ENFORCED = "roster/enforced";
    private static final String NODES = "roster/node/";
    private static final String TOKENS = "token/";

    /**
     * The permissions of a join token.
     *
     * @param reusable true only for the invitation file
     * @param node the last node that joined with it, or empty
     */
    record Grant(boolean votes, Instant expires, boolean reusable, boolean revoked, String node) {

        Grant {
            Objects.requireNonNull(expires);
            Objects.requireNonNull(node);
        }

        /** Returns {@code revoked}, {@code used}, {@code expired} or {@code valid}. */
        String state(Instant now) {
            if (revoked) {
                return "revoked";
            }
            if (!reusable && !node.isEmpty()) {
                return "used";
            }
            return now.isBefore(expires) ? "valid" : "expired";
        }
    }

    private String key(String rest) {
        return ROOT + cluster + "/" + rest;
    }

    /** Returns the unparsed roster, which is cheap to compare. */
    SortedMap<String, String> rosterFacts() {
        return Facts.under(key("roster/"), image);
    }

    Roster roster() {
        List<Roster.Node> nodes =
                Facts.under(key(NODES), image).values().stream()
                        .map(it -> parse(it, Roster.Node.class))
                        .toList();
        return new Roster(cluster, image.revision(), value(key(ENFORCED)) != null, nodes);
    }

    /** Returns the tokens by fingerprint. */
    SortedMap<String, Grant> grants() {
        SortedMap<String, Grant> grants = new TreeMap<>();
        Facts.under(key(TOKENS), image).forEach((id, it) -> grants.put(id, parse(it, Grant.class)));
        return grants;
    }

    Fact node(String name, Roster.@Nullable Node node) {
        return put(key(NODES + name), node == null ? null : Json.text(node));
    }

    Fact grant(String fingerprint, @Nullable Grant grant) {
        return put(key(TOKENS + fingerprint), grant == null ? null : Json.text(grant));
    }

    Fact restricted(boolean restricted) {
        return put(Facts.RESTRICTED_WORKERS, restricted ? key(NODES) : null);
    }

    Fact enforced(boolean enforced) {
        return put(key(ENFORCED), enforced ? "true" : null);
    }

    /** Returns the changes that delete the facts of former clusters. */
    List<Fact> withoutFormer() {
        return Facts.under(ROOT, image).keySet().stream()
                .map(it -> ROOT + it)
                .filter(it -> !it.startsWith(key("")))
                .map(it -> put(it, null))
                .toList();
    }

    /** Whether a worker may send a command: it must not make any node a voter, or remove one. */
    boolean permitsWorker(BarnCommand command) {
        return !(command instanceof BarnCommand.PutFacts put)
                || put.facts().stream().allMatch(this::permitsWorker);
    }

    private boolean permitsWorker(Fact fact) {
        if (!fact.key().startsWith(ROOT)) {
            return SharedDecisionLog.permitsWorker(fact);
        }
        if (fact.key().startsWith(key(TOKENS))) {
            return fact.value() == null || !parse(fact.value(), Grant.class).votes();
        }
        // A worker may resend its registration after enforcement has begun, which changes nothing.
        return fact.seen() == null && value(fact.key()) != null;
    }

    private Fact put(String key, @Nullable String value) {
        return new Fact(key, value(key), value);
    }

    private @Nullable String value(String key) {
        return image.governance().facts().get(key);
    }

    private static <T> T parse(String json, Class<T> type) {
        return Json.read(json.getBytes(StandardCharsets.UTF_8), type);
    }
}
