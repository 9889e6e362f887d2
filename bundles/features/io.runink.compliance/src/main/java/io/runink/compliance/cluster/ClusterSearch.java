package io.runink.compliance.cluster;

import io.runink.api.lineage.DatasetName;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.NodeLink;
import io.runink.compliance.cluster.ErasureResponder.Erased;
import io.runink.compliance.cluster.ErasureResponder.Request;
import io.runink.compliance.cluster.ErasureResponder.Response;
import io.runink.json.Json;
import io.runink.service.provenance.Erasure;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Extends the search for a person to the other nodes of a cluster, or reports where it cannot. */
public final class ClusterSearch {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterSearch.class);

    /** A node reads all of its rejected rows before it responds. */
    private static final long RESPONSE_SECONDS_MAX = 60;

    /** Paths have at most 4 KiB, so a request stays below {@link NodeLink#BYTES_MAX}. */
    private static final int FILES_PER_REQUEST = 200;

    private static final String NODE = "node ";

    private static final String REPLICATED = "replicated files";

    private static final Request LIST = new Request(true, List.of(), List.of());

    /** The local node's records of runs. */
    public interface LocalRuns {

        /** Returns whether it has a record of the run, regardless of policies. */
        boolean recorded(String run);

        /** Returns whether the run is part of the search. */
        boolean included(String run);

        /** Fetches the files of the run from other nodes. */
        void fetch(String run);

        /** The names of the corrections that replays of the run stored. */
        List<String> repairs(String run);
    }

    /**
     * The places that a search on this node does not cover, each with the reason.
     *
     * @param nodes nodes that are unresponsive or outdated, which may include this one
     * @param files files that only another node sees
     */
    public record Gaps(Map<String, String> nodes, Map<String, String> files) {
        public Gaps() {
            this(new TreeMap<>(), new TreeMap<>());
        }

        /**
         * Returns what no attempt of an erasure has reached. An attempt that did not list a file
         * has seen it, unless a node did not respond or replicated files were missing.
         *
         * @param earlier what the previous attempt had not reached; empty for the first
         */
        public Set<String> unreached(List<Erasure.Left> earlier) {
            Set<String> before =
                    earlier.stream().map(Erasure.Left::dataset).collect(Collectors.toSet());
            Set<String> open = new TreeSet<>(files.keySet());
            if (!before.isEmpty()
                    && !before.contains(REPLICATED)
                    && before.stream().noneMatch(it -> it.startsWith(NODE))) {
                open.retainAll(before);
            }
            open.addAll(nodes.keySet());
            return open;
        }
    }

    private final NodeLink link;
    private final ErasureResponder local;
    private final Path folder;
    private final Gaps gaps;
    private final Set<String> failed = new HashSet<>();

    /**
     * Prepares the requests.
     *
     * @param gaps receives what was not searched
     */
    public ClusterSearch(NodeLink link, Path home, Gaps gaps) {
        this.link = link;
        this.local = new ErasureResponder(home);
        this.folder = FileKind.QUARANTINE.in(home);
        this.gaps = gaps;
    }

    /** Reports the nodes whose replicated files are outdated, or that have unpublished queues. */
    public void confirm(HomeReplica replica, LocalRuns runs) throws IOException {
        Map<String, Response> nodes = list();
        replica.confirm().stream()
                .filter(it -> !failed.contains(it))
                .forEach(it ->
                        skip(
                                it,
                                "it has not applied all changes, and may still have"
                                        + " the rows; see 'runi barn status'"));
        // The paths are omitted: they can name runs that the caller may not see.
        int missing = replica.sync().size();
        if (missing > 0) {
            gaps.nodes()
                    .put(
                            REPLICATED,
                            "this node lacks " + missing + " of them; see 'runi barn status'");
        }
        reportUnknown(nodes, runs, Set.copyOf(ErasureResponder.runs(folder)));
    }

    private Map<String, Response> list() {
        Map<String, Response> nodes = new TreeMap<>();
        link.others().forEach(node -> ask(node, LIST).ifPresent(it -> nodes.put(node, it)));
        return nodes;
    }

    private void reportUnknown(Map<String, Response> nodes, LocalRuns runs, Set<String> own) {
        nodes.forEach((node, response) -> {
            Set<String> queues = response.queues().keySet();
            if (!queues.stream().filter(runs::included).allMatch(own::contains)) {
                skip(node, "its rejected rows could not be fetched; try again");
            } else if (!(response.oldest().isEmpty() || runs.recorded(response.oldest()))
                    || !queues.stream().allMatch(runs::recorded)) {
                skip(node, "it has runs that this node has no record of; run the command there");
            }
        });
    }

    /**
     * Synchronizes the local dead-letter queues with all other copies, while they are not
     * replicated: fetches missing queues, and blanks in each copy the rows that an erasure has
     * blanked in any other.
     */
    public void synchronize(LocalRuns runs) throws IOException {
        Map<String, Response> nodes = list();
        nodes.values()
                .forEach(it ->
                        it.queues().keySet().stream().filter(runs::included).forEach(runs::fetch));
        Map<String, List<Long>> own = local.respond(LIST).queues();
        reportUnknown(nodes, runs, own.keySet());
        for (String run : own.keySet().stream().filter(runs::included).toList()) {
            Set<Long> rows = new TreeSet<>(own.getOrDefault(run, List.of()));
            nodes.values().forEach(it -> rows.addAll(it.queues().getOrDefault(run, List.of())));
            if (rows.isEmpty()) {
                continue;
            }
            Erased erased = new Erased(run, List.copyOf(rows), runs.repairs(run));
            Request erase = new Request(false, List.of(erased), List.of());
            if (isStale(own, erased)) {
                local.respond(erase);
            }
            nodes.forEach((node, response) -> {
                if (isStale(response.queues(), erased)) {
                    var _ = ask(node, erase);
                }
            });
        }
    }

    private static boolean isStale(Map<String, List<Long>> queues, Erased erased) {
        List<Long> blank = queues.get(erased.run());
        return blank != null && blank.size() < erased.rows().size();
    }

    /** Reports the files of which another node has a version that this node does not see. */
    public void compare(List<String> files) throws IOException {
        for (int from = 0; from < files.size(); from += FILES_PER_REQUEST) {
            int to = Math.min(files.size(), from + FILES_PER_REQUEST);
            Request request = new Request(false, List.of(), files.subList(from, to));
            Map<String, String> own = local.respond(request).files();
            Map<String, Set<String>> holders = new TreeMap<>();
            for (String node : link.others()) {
                ask(node, request)
                        .map(Response::files)
                        .orElse(Map.of())
                        .forEach((file, state) -> {
                            if (!state.equals(own.get(file))) {
                                holders.computeIfAbsent(file, _ -> new TreeSet<>()).add(node);
                            }
                        });
            }
            holders.forEach((file, nodes) ->
                    gaps.files()
                            .put(
                                    DatasetName.of(Path.of(file)).uri(),
                                    "this node cannot access the file on node '"
                                            + String.join("' or '", nodes)
                                            + "'; run the command there"));
        }
    }

    private Optional<Response> ask(String node, Request request) {
        if (failed.contains(node)) {
            return Optional.empty();
        }
        try {
            return Optional.of(Json.read(send(node, Json.bytes(request)), Response.class));
        } catch (ExecutionException | TimeoutException | IllegalArgumentException e) {
            LOG.warn("node '{}' did not respond to a search for a person: {}", node, e.toString());
            skip(node, "it did not respond, and may have rejected rows; start or upgrade it");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            skip(node, "the search was interrupted");
        }
        failed.add(node);
        return Optional.empty();
    }

    /** Tries twice, because a pause of either node can break the connection. */
    private byte[] send(String node, byte[] request)
            throws ExecutionException, TimeoutException, InterruptedException {
        return link.ask(node, ErasureResponder.TOPIC, request)
                .exceptionallyComposeAsync(
                        _ -> link.ask(node, ErasureResponder.TOPIC, request),
                        Thread::startVirtualThread)
                .get(RESPONSE_SECONDS_MAX, TimeUnit.SECONDS);
    }

    private void skip(String node, String why) {
        gaps.nodes().put(NODE + node, why);
    }
}
