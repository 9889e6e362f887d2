package io.runink.quarantine.queue;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.TaskNode;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.run.Runs;
import io.runink.api.table.Tables;
import io.runink.dataset.WriteEffect;
import io.runink.service.history.EndedRun;
import io.runink.service.history.RunGroup;
import io.runink.service.quarantine.QuarantineService.RowState;
import io.runink.service.run.RunCatalog;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.history.PlainRuns;
import io.runink.servicekit.history.RunGroups;
import java.nio.file.Files;
import java.time.Instant;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the run that supersedes rejected rows. That run has loaded each row, has found it removed,
 * or has it in its own queue, so a row that every run rejects is open only once.
 */
public final class LaterRuns {
    private final ServiceContext context;
    private final QueueIndex queues;
    private final RunCatalog catalog;
    private final RunGroups history;
    private final Map<List<String>, List<Completed>> known;
    private final Map<List<String>, List<RunDefinition>> versions;
    private final Map<RunDefinition, Optional<Dag>> dags = new HashMap<>();

    private record Completed(RunDefinition definition, EndedRun run) {
        static Optional<Completed> of(RunRecord run) {
            RunReport report = run.report();
            return report == null || run.status() != RunStatus.COMPLETED
                    ? Optional.empty()
                    : RunDefinition.of(run).map(it -> new Completed(it, EndedRun.of(run, report)));
        }
    }

    /** Considers the runs in the Barn, and the last run of each definition in the history. */
    public LaterRuns(
            ServiceContext context, QueueIndex queues, Runs platformRuns, RunCatalog catalog) {
        this.context = context;
        this.queues = queues;
        List<RunRecord> recent = platformRuns.list();
        this.catalog = catalog;
        this.history = RunGroups.of(catalog.summarize(RunGroups.ALL, recent).values());
        this.known =
                Stream.concat(
                                last(history.irregular()),
                                recent.stream().flatMap(it -> Completed.of(it).stream()))
                        .collect(Collectors.groupingBy(it -> it.definition().pipelinePartition()));
        this.versions =
                history.plain().keySet().stream()
                        .collect(Collectors.groupingBy(RunDefinition::pipelinePartition));
    }

    private static Stream<Completed> last(List<RunGroup> groups) {
        return groups.stream()
                .flatMap(group ->
                        Stream.ofNullable(group.completed())
                                .map(it -> new Completed(group.definition(), it)));
    }

    /** Returns the runs of the same partition that began after a run, newest first. */
    private Stream<Completed> after(Completed earlier) {
        RunDefinition definition = earlier.definition();
        Instant end = earlier.run().until();
        List<RunGroup> plain =
                PartitionKey.parse(definition.partition()).stream()
                        .flatMap(key -> plainAfter(definition, key, PlainRuns.nanos(end)))
                        .toList();
        return Stream.concat(
                        known.getOrDefault(definition.pipelinePartition(), List.of()).stream(),
                        last(new RunGroups.Details().addTo(plain, catalog::recorded)))
                .filter(it -> !it.definition().replay() && it.run().from().isAfter(end))
                .sorted(Comparator.comparing(Completed::run, EndedRun.BY_END.reversed()));
    }

    private Stream<RunGroup> plainAfter(RunDefinition run, PartitionKey key, long end) {
        int partition = PlainRuns.number(key);
        RunGroups.Filter later =
                (runs, it) ->
                        runs.partition(it) == partition
                                && runs.from(it) > end
                                && runs.layout().unit() == key.unit();
        return versions.getOrDefault(run.version().pipelinePartition(), List.of()).stream()
                .flatMap(it -> history.outlines(it, later));
    }

    /**
     * The runs that supersede the open rows of one run.
     *
     * @param all the run that has read the whole source again; null for none
     * @param byRow the runs that have read single keys
     * @param rows the rows that have those keys
     * @param correcting the runs that have applied corrections
     */
    record Successors(
            @Nullable String all,
            List<QueueIndex.Successor> byRow,
            BitSet rows,
            Set<RunDefinition> correcting) {
        /** Returns why a row is superseded; empty if it is not. */
        Optional<String> reason(long row) {
            return byRow.stream()
                    .filter(it -> it.rows().get(Math.toIntExact(row)))
                    .findFirst()
                    .map(it -> "run " + it.run() + " read its key again")
                    .or(() ->
                            Optional.ofNullable(all)
                                    .map(it -> "run " + it + " read the source again"));
        }

        /** Returns the state of a row that is neither replayed nor discarded. */
        RowState state(long row) {
            return all != null || rows.get(Math.toIntExact(row))
                    ? RowState.SUPERSEDED
                    : RowState.OPEN;
        }

        /** Returns whether all rows of a queue of this size have the same {@link #state}. */
        boolean uniform(long size) {
            return all != null || rows.isEmpty() || rows.cardinality() == size;
        }
    }

    Successors of(RunRecord run) {
        return new Successors(
                superseding(run).orElse(null),
                queues.successors(run.run()),
                queues.superseded(run.run()),
                queues.correcting(run.run()));
    }

    private Optional<String> superseding(RunRecord run) {
        Completed earlier =
                Completed.of(run).filter(it -> !it.run().inputs().isEmpty()).orElse(null);
        if (earlier == null) {
            return Optional.empty();
        }
        // Runs with one definition and the same data have the same result, and there can be many.
        Set<List<Object>> tried = new HashSet<>();
        return after(earlier)
                .filter(it ->
                        tried.add(
                                List.of(
                                        it.definition(),
                                        it.run().inputs().equals(earlier.run().inputs()))))
                .filter(it -> sameDatasets(it, earlier) && rereads(it, earlier))
                .map(it -> it.run().run())
                .findFirst();
    }

    private boolean sameDatasets(Completed later, Completed earlier) {
        return later.definition()
                        .bindings()
                        .parameters()
                        .equals(earlier.definition().bindings().parameters())
                && later.run().outputs().values().containsAll(earlier.run().outputs().values())
                && later.run().inputs().keySet().containsAll(earlier.run().inputs().keySet())
                && (later.run().rejected() == 0
                        || Files.exists(
                                DeadLetterQueue.stored(context.kernel(), later.run().run())));
    }

    private boolean rereads(Completed later, Completed earlier) {
        Dag dag =
                dags.computeIfAbsent(
                                later.definition(),
                                it ->
                                        DagStore.ifStored(context, it.dag())
                                                .map(it.bindings()::effective))
                        .orElse(null);
        if (dag == null) {
            return false;
        }
        List<Node.Sink> sinks = dag.nodes(Node.Sink.class).toList();
        boolean sameCode = later.definition().dag().equals(earlier.definition().dag());
        Predicate<Node.Sink> replaced =
                it -> replaces(it) && (sameCode || Tables.replacedPart(it).isEmpty());
        boolean rebuilt = sinks.stream().allMatch(replaced);
        boolean mirrored = sinks.stream().allMatch(replaced.or(Tables::followsDeletes));
        for (Node.Source source : dag.nodes(Node.Source.class).toList()) {
            EndedRun.Read before = earlier.run().inputs().get(source.name());
            EndedRun.Read now = later.run().inputs().get(source.name());
            // Otherwise, a file or a staging table may hold the next batch instead of the same
            // rows.
            if (before != null
                    && !(now != null
                            && before.uri().equals(now.uri())
                            && (rebuilt
                                    || (now.sha256().isEmpty()
                                            ? mirrored && wholeTable(source)
                                            : now.equals(before))))) {
                return false;
            }
        }
        return sinks.stream().allMatch(replaced.or(Tables::keyed));
    }

    private boolean replaces(Node.Sink sink) {
        return WriteEffect.of(sink, context.plugins()).replaces();
    }

    private boolean wholeTable(Node.Source source) {
        return source.changes().isEmpty()
                && Collections.disjoint(
                        source.options().keySet(),
                        Set.of("query", "take", "where", ConnectorDescriptor.SINCE, TaskNode.NAME))
                && connector(source.uri()).filter(ConnectorDescriptor::remote).stream()
                        .flatMap(it -> it.options("source").stream())
                        .anyMatch(it -> it.name().equals("query"));
    }

    private Optional<ConnectorDescriptor> connector(String uri) {
        return DatasetUri.parse(uri)
                .flatMap(it -> context.plugins().descriptor(it.scheme(), "source"));
    }
}
