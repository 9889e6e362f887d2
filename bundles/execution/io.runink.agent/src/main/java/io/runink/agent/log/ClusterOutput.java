package io.runink.agent.log;

import io.runink.agent.log.StoredOutput.Numbered;
import io.runink.agent.log.StoredOutput.Part;
import io.runink.agent.log.StoredOutput.Query;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Facts;
import io.runink.api.command.KernelInfo;
import io.runink.api.log.RunOutputs;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.NodeLink;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.json.Json;
import io.runink.support.home.HomeStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges the output that nodes have written for a run. The output of a finished run is read from
 * the replica. Otherwise, every node is asked, because the Barn does not record where earlier
 * attempts ran. Positions are the same in both cases, so a follower gets each line once.
 */
@Component(service = RunOutputs.class)
public final class ClusterOutput implements RunOutputs {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterOutput.class);

    private static final long RESPONSE_SECONDS_MAX = 3;

    /** One step's position on one node: {@code KEY.LINES.NODE}. */
    private static final Pattern POSITION = Pattern.compile("([0-9a-f]{8})\\.([0-9]{1,18})\\.(.+)");

    /** Stands for the writer of files from before replication. It is not a valid node name. */
    private static final String UNNAMED = "_";

    private final Path home;
    private final String self;
    private final HomeReplica replica;
    private final Predicate<String> finished;

    /** Selects the nodes whose responses about a run count. */
    private final BiFunction<String, List<String>, List<String>> trusted;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable NodeLink link;

    @Activate
    public ClusterOutput(
            @Reference KernelInfo kernel, @Reference Barn barn, @Reference HomeReplica replica) {
        this(
                kernel.home(),
                barn.node(),
                null,
                replica,
                run -> {
                    RunRecord known = barn.image().runs().get(run);
                    return known == null
                            || known.status().ended()
                            || known.status() == RunStatus.HELD;
                },
                (run, nodes) -> {
                    BarnImage image = barn.image();
                    return nodes.stream().filter(it -> Facts.speaksFor(it, run, image)).toList();
                });
    }

    ClusterOutput(
            Path home,
            String self,
            @Nullable NodeLink link,
            HomeReplica replica,
            Predicate<String> finished,
            BiFunction<String, List<String>, List<String>> trusted) {
        this.trusted = trusted;
        this.home = home;
        this.self = self;
        this.link = link;
        this.replica = replica;
        this.finished = finished;
    }

    @Override
    public Page read(String run, String step, String after, int tail) {
        Map<String, Map<String, Long>> positions = parse(after);
        Function<String, Query> query = node -> new Query(run, step, of(positions, node), tail);
        Map<String, CompletableFuture<Part>> parts = new TreeMap<>();
        Set<String> unreachable = new ConcurrentSkipListSet<>();
        // A home has the output of other nodes only if its files are named by their writer.
        boolean named = !HomeStore.of(replica).writer(self).isEmpty();
        if (named) {
            for (String writer : writers(run, unreachable)) {
                String node = writer.isEmpty() ? UNNAMED : writer;
                parts.put(node, stored(writer, query.apply(node)));
            }
        } else {
            parts.put(self, stored("", query.apply(self)));
        }
        NodeLink nodes = link;
        if (nodes != null && !(named && finished.test(run))) {
            for (String node : trusted.apply(run, nodes.others())) {
                CompletableFuture<Part> copy = parts.get(node);
                parts.put(
                        node,
                        ask(nodes, node, query.apply(node))
                                .exceptionallyCompose(e -> {
                                    unreachable.add(node);
                                    return copy == null ? CompletableFuture.failedFuture(e) : copy;
                                }));
            }
        }
        return merge(parts, positions, unreachable, tail);
    }

    private Set<String> writers(String run, Set<String> unreachable) {
        try {
            return Segment.in(Segment.directory(home, run)).stream()
                    .map(Segment::node)
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            LOG.debug("the output on this node cannot be read", e);
            unreachable.add(self);
            return Set.of();
        }
    }

    private static Page merge(
            Map<String, CompletableFuture<Part>> parts,
            Map<String, Map<String, Long>> positions,
            Set<String> unreachable,
            int tail) {
        List<List<OutputLine>> found = new ArrayList<>();
        boolean more = false;
        for (Map.Entry<String, CompletableFuture<Part>> it : parts.entrySet()) {
            String node = it.getKey();
            try {
                Part part = it.getValue().get();
                of(positions, node).putAll(part.skipped());
                part.lines().forEach(line -> of(positions, node).put(line.key(), line.number()));
                found.add(part.lines().stream().map(Numbered::line).toList());
                more |= part.more();
            } catch (ExecutionException e) {
                LOG.debug("the output on node '{}' cannot be read", node, e);
                unreachable.add(node);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                unreachable.add(node);
            }
        }
        List<OutputLine> all = StoredOutput.merge(found, it -> it);
        return new Page(
                all.subList(tail > 0 ? Math.max(0, all.size() - tail) : 0, all.size()),
                text(positions),
                more,
                List.copyOf(unreachable));
    }

    private static CompletableFuture<Part> ask(NodeLink nodes, String node, Query query) {
        return nodes.ask(node, OutputResponder.TOPIC, Json.bytes(query))
                .thenApply(it -> Json.read(it, Part.class))
                .orTimeout(RESPONSE_SECONDS_MAX, TimeUnit.SECONDS);
    }

    private CompletableFuture<Part> stored(String writer, Query query) {
        try {
            return CompletableFuture.completedFuture(StoredOutput.read(home, writer, query));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static Map<String, Long> of(Map<String, Map<String, Long>> positions, String node) {
        return positions.computeIfAbsent(node, _ -> new TreeMap<>());
    }

    private static Map<String, Map<String, Long>> parse(String after) {
        Map<String, Map<String, Long>> positions = new TreeMap<>();
        for (String text : after.isEmpty() ? new String[0] : after.split(",", -1)) {
            Matcher position = POSITION.matcher(text);
            if (!position.matches()) {
                throw new IllegalArgumentException("malformed position");
            }
            of(positions, position.group(3))
                    .put(position.group(1), Long.parseLong(position.group(2)));
        }
        return positions;
    }

    private static String text(Map<String, Map<String, Long>> positions) {
        return positions.entrySet().stream()
                .flatMap(node ->
                        node.getValue().entrySet().stream()
                                .map(it -> it.getKey() + "." + it.getValue() + "." + node.getKey()))
                .collect(Collectors.joining(","));
    }
}
