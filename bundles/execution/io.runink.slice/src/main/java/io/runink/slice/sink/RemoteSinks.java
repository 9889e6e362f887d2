package io.runink.slice.sink;

import io.runink.api.contract.Contract;
import io.runink.slice.pipeline.Stage;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.TwoPhaseWriter.OtherSink;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * The sinks of a run in external systems. A connector can make one depend on another, as a child
 * table depends on its parent: the other is then prepared and committed first.
 */
public final class RemoteSinks {

    private final Map<String, String> uris;

    /** The sinks of this slice that have received all of their rows, by node. */
    private final Map<String, RemoteSink> complete = new ConcurrentHashMap<>();

    /** The incomplete sinks that a sink has asked for, by node. */
    private final Map<String, Set<String>> awaited = new ConcurrentHashMap<>();

    private final Map<String, RemoteSink> own = new HashMap<>();
    private final Map<String, Optional<GroupedSinks>> groups = new HashMap<>();
    private final List<String> schemes;
    private final boolean early;

    /**
     * Creates the sinks of a run.
     *
     * @param uris the URIs by node, including the sinks of other slices
     * @param nodes the nodes of this slice
     * @param early whether to prepare a sink as soon as its rows end, which frees its connection
     *     and buffers for the next table
     */
    public RemoteSinks(Map<String, String> uris, Set<String> nodes, boolean early) {
        this.uris = new LinkedHashMap<>(uris);
        this.schemes =
                nodes.stream()
                        .filter(uris::containsKey)
                        .map(uris::get)
                        .map(it -> it.split(":", 2)[0])
                        .toList();
        this.early = early;
    }

    /** Creates a sink of this slice, in its connector's group if there is one. */
    public RemoteSink open(String node, Connector connector, SinkContext context) {
        Optional<GroupedSinks> group =
                groups.computeIfAbsent(
                        connector.scheme(),
                        it -> GroupedSinks.of(connector, Collections.frequency(schemes, it)));
        return new RemoteSink(node, connector, context, group.orElse(null));
    }

    /**
     * Registers a sink of this slice and tells it about the run's other sinks.
     *
     * @param stage the stage that writes to the sink
     * @param upstreams the number of edges into the sink
     * @return the stage to use instead
     */
    public Stage add(RemoteSink sink, Contract contract, Stage stage, int upstreams) {
        own.put(sink.node(), sink);
        sink.describe(
                contract,
                uris.entrySet().stream()
                        .filter(it -> !it.getKey().equals(sink.node()))
                        .map(it -> other(sink, it.getKey(), it.getValue()))
                        .toList());
        return new Stage() {
            private int ended;

            @Override
            public void accept(VectorSchemaRoot batch) throws IOException {
                stage.accept(batch);
            }

            @Override
            public void end() throws IOException {
                stage.end();
                if (++ended == upstreams) {
                    complete.put(sink.node(), sink);
                    if (early) {
                        prepareReady(sink);
                    }
                }
            }
        };
    }

    /** Prepares a sink that has ended, and those that waited for it. */
    private synchronized void prepareReady(RemoteSink ended) {
        if (!awaited.containsKey(ended.node())) {
            ended.prepared();
        }
        awaited.forEach((node, others) -> {
            RemoteSink waiting = complete.get(node);
            if (waiting != null && complete.keySet().containsAll(others)) {
                awaited.remove(node);
                waiting.prepared();
            }
        });
    }

    private OtherSink other(RemoteSink caller, String node, String uri) {
        return new OtherSink() {
            @Override
            public String uri() {
                return uri;
            }

            @Override
            public Optional<String> prepared() {
                RemoteSink other = complete.get(node);
                if (other == null && own.containsKey(node)) {
                    awaited.computeIfAbsent(caller.node(), _ -> ConcurrentHashMap.newKeySet())
                            .add(node);
                }
                return other == null ? Optional.empty() : prepare(other, caller);
            }

            @Override
            public boolean unchanged() {
                RemoteSink other = complete.get(node);
                return other != null && other.unchanged();
            }

            @Override
            public boolean together() {
                return caller.sharesGroup(own.get(node));
            }
        };
    }

    /** Uses one lock for all sinks, so that two that depend on each other cannot deadlock. */
    private synchronized Optional<String> prepare(RemoteSink other, RemoteSink caller) {
        if (other.preparing() || other.unchanged()) {
            return Optional.empty();
        }
        String prepared = other.prepared();
        caller.commitAfter(other);
        return Optional.of(prepared);
    }
}
