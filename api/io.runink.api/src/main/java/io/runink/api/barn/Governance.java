package io.runink.api.barn;

import io.runink.api.access.PolicyVersion;
import io.runink.api.access.Session;
import io.runink.api.secret.Vault;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The Barn's security state. Immutable.
 *
 * @param vaults the vaults by herd
 * @param policies the policies by herd; the policy {@code *} applies to all herds
 * @param sessions the browser sessions, by the digest of their credential
 * @param facts the cluster's {@link Facts}; hidden from users
 * @param datasets the text of the dataset records; hidden from users
 */
public record Governance(
        SortedMap<String, Vault> vaults,
        SortedMap<String, PolicyVersion> policies,
        SortedMap<String, Session> sessions,
        SortedMap<String, String> facts,
        SortedMap<String, String> datasets) {

    /** The empty state, without secrets or policies. */
    public static final Governance NONE =
            new Governance(new TreeMap<>(Map.of()), new TreeMap<>(Map.of()));

    public Governance {
        vaults = Collections.unmodifiableSortedMap(vaults);
        policies = Collections.unmodifiableSortedMap(policies);
        // Omitted from JSON if empty.
        sessions =
                sessions == null
                        ? Collections.emptySortedMap()
                        : Collections.unmodifiableSortedMap(sessions);
        facts = fixed(facts);
        datasets = fixed(datasets);
    }

    /**
     * An empty map is omitted from JSON. The Barn's own are persistent, and must not be wrapped.
     */
    private static SortedMap<String, String> fixed(SortedMap<String, String> map) {
        if (map == null) {
            return Collections.emptySortedMap();
        }
        return map instanceof TreeMap ? Collections.unmodifiableSortedMap(map) : map;
    }

    /** Creates a state without dataset records. */
    public Governance(
            SortedMap<String, Vault> vaults,
            SortedMap<String, PolicyVersion> policies,
            SortedMap<String, Session> sessions,
            SortedMap<String, String> facts) {
        this(vaults, policies, sessions, facts, new TreeMap<>());
    }

    /** Creates a state without facts. */
    public Governance(
            SortedMap<String, Vault> vaults,
            SortedMap<String, PolicyVersion> policies,
            SortedMap<String, Session> sessions) {
        this(vaults, policies, sessions, new TreeMap<>());
    }

    /** Creates a state without sessions. */
    public Governance(SortedMap<String, Vault> vaults, SortedMap<String, PolicyVersion> policies) {
        this(vaults, policies, Collections.emptySortedMap());
    }

    /** Returns a copy with the given dataset records. */
    public Governance withDatasets(SortedMap<String, String> others) {
        return new Governance(vaults, policies, sessions, facts, others);
    }

    /** Returns a herd's vault, or an empty vault if it has none. */
    public Vault vault(String herd) {
        return vaults.getOrDefault(herd, Vault.EMPTY);
    }
}
