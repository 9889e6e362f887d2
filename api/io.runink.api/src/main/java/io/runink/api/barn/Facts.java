package io.runink.api.barn;

import io.runink.api.error.RuninkException;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Small values that all nodes of a cluster share, stored in the Barn by key. The Raft log cannot be
 * erased, so a fact must not contain personal data or an unencrypted secret.
 */
public final class Facts {

    /** The fact that is stored first, once every node of the cluster supports facts. */
    public static final String ENABLED = "enabled";

    /** The fact that restricts workers. Its value is the key prefix of the nodes' identities. */
    public static final String RESTRICTED_WORKERS = "restricted-workers";

    /**
     * Followed by a run, a slash and a node that had a part in it while workers were restricted.
     */
    public static final String PARTS = "attempts/";

    /** A conflict means that another change succeeded, so only heavy contention reaches this. */
    private static final int ATTEMPTS = 20;

    private Facts() {}

    /** Returns whether facts are in use: false if standalone, or while any node is older. */
    public static boolean enabled(BarnImage image) {
        return image.governance().facts().containsKey(ENABLED);
    }

    /** Returns whether workers may only execute the runs that are assigned to them. */
    public static boolean restrictsWorkers(BarnImage image) {
        return image.governance().facts().containsKey(RESTRICTED_WORKERS);
    }

    /** Returns whether a node is a restricted worker. An identity is stored as canonical JSON. */
    public static boolean restricts(String node, BarnImage image) {
        String prefix = image.governance().facts().get(RESTRICTED_WORKERS);
        return prefix != null
                && !image.governance()
                        .facts()
                        .getOrDefault(prefix + node, "")
                        .contains("\"votes\":true");
    }

    /** Returns whether what a node says about a run may be shown as part of that run. */
    public static boolean speaksFor(String node, String run, BarnImage image) {
        return !restricts(node, image)
                || image.governance().facts().containsKey(PARTS + run + "/" + node);
    }

    /** Returns the facts whose keys start with a prefix, by the rest of their keys. */
    public static SortedMap<String, String> under(String prefix, BarnImage image) {
        SortedMap<String, String> found = new TreeMap<>();
        image.governance()
                .facts()
                .subMap(prefix, prefix + Character.MAX_VALUE)
                .forEach((key, value) -> found.put(key.substring(prefix.length()), value));
        return found;
    }

    /**
     * Changes one fact, and repeats the change if another node changed the fact concurrently.
     *
     * @param change the function from the current to the new value; null means absent
     * @return the new value
     */
    public static @Nullable String update(
            Barn barn, String key, Function<@Nullable String, @Nullable String> change) {
        for (int attempt = 1; ; attempt++) {
            String seen = barn.image().governance().facts().get(key);
            String value = change.apply(seen);
            try {
                if (!Objects.equals(seen, value)) {
                    barn.submit(new BarnCommand.PutFacts(List.of(new Fact(key, seen, value))));
                }
                return value;
            } catch (RuninkException e) {
                if (!conflict(e) || attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Returns whether an error means that a fact did not have the expected value. */
    public static boolean conflict(RuninkException error) {
        return error.problems().getFirst().code().equals("RNK-BARN-058");
    }
}
