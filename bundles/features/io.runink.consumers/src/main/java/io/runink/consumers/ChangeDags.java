package io.runink.consumers;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Opens the DAGs that read change logs, and remembers which do not. Thread-safe. */
final class ChangeDags {

    /** Limits the memory of a server that has seen many versions. */
    private static final int CACHED_MAX = 64;

    private final Set<String> ordinary = ConcurrentHashMap.newKeySet();
    private final Map<String, Dag> cached = new ConcurrentHashMap<>();

    /** Returns a DAG; empty if it reads no change log. Throws if it cannot be read. */
    Optional<Dag> open(ServiceContext context, String digest) {
        Dag known = cached.get(digest);
        if (known != null || ordinary.contains(digest)) {
            return Optional.ofNullable(known);
        }
        Dag dag = DagStore.known(context, digest).dag();
        if (dag.nodes(Node.Source.class).allMatch(it -> it.changes().isEmpty())) {
            ordinary.add(digest);
            return Optional.empty();
        }
        if (cached.size() >= CACHED_MAX) {
            cached.keySet().stream().findAny().ifPresent(cached::remove);
        }
        cached.put(digest, dag);
        return Optional.of(dag);
    }
}
