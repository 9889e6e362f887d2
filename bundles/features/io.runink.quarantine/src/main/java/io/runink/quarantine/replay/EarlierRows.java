package io.runink.quarantine.replay;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.table.Tables;
import io.runink.quarantine.queue.QuarantineError;
import io.runink.quarantine.queue.QueueIndex;
import io.runink.quarantine.queue.QueueStorage;
import io.runink.quarantine.queue.RejectingRun;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.DatasetUris;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.home.FileKind;
import io.runink.support.run.RunAttributes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Selects the rejected rows that a run looks for in its sources. */
final class EarlierRows {
    /**
     * Limits the files that a run reads before it starts. This is a week of runs every five
     * minutes.
     */
    private static final int QUEUES_MAX = 2_000;

    private static final String WORKER_WITHOUT_KEY = "RNK-SECRET-010";
    private static final String NO_KEY = "RNK-SECRET-001";

    private final ServiceContext context;
    private final QueueStorage storage;
    private final RunRecord run;
    private final Consumer<String> obstacles;
    private final Map<String, Optional<Dag>> dags = new HashMap<>();
    private final Map<Optional<RunDefinition>, Map<String, KeyedSource>> versions = new HashMap<>();

    /**
     * Creates the selection.
     *
     * @param obstacles receives the reasons why rows are omitted
     */
    EarlierRows(
            ServiceContext context,
            QueueStorage storage,
            RunRecord run,
            Consumer<String> obstacles) {
        this.context = context;
        this.storage = storage;
        this.run = run;
        this.obstacles = obstacles;
    }

    Map<String, KeyedSource> sources(RunRecord of) {
        return KeyedQueue.sources(
                context.plugins(),
                of,
                dags.computeIfAbsent(of.dagDigest(), it -> DagStore.ifStored(context, it)));
    }

    /** Returns the corrected rows, and then the open ones. */
    List<KeyedQueue.Row> select(QueueIndex index) {
        RunOrigin origin = run.origin();
        Optional<InternalPurpose> purpose = RunAttributes.of(origin).purpose();
        if (origin == null || purpose.filter(it -> it != InternalPurpose.COMPARISON).isPresent()) {
            return List.of();
        }

        // A replay or a repetition must see the rows as its original run did.
        RowReplay replay = origin.replay();
        if (replay != null) {
            return KeyedQueue.appliedBy(context, storage, replay.run(), sources(run), false);
        }
        if (purpose.isPresent() && !origin.retried().isEmpty()) {
            return KeyedQueue.appliedBy(context, storage, origin.retried(), sources(run), true);
        }
        context.files().require(FileKind.QUARANTINE);
        String scenario =
                purpose.flatMap(_ -> DagStore.ifStored(context, run.dagDigest()))
                        .map(it -> it.labels().get(DagStore.DERIVED_FROM))
                        .orElse(run.scenario());
        List<QueueIndex.Queue> queues = index.update(context).ofScenario(run.herd(), scenario);
        return queues.isEmpty() ? List.of() : select(queues, sources(run));
    }

    private List<KeyedQueue.Row> select(
            List<QueueIndex.Queue> queues, Map<String, KeyedSource> now) {
        BarnImage image = context.barn().image();
        List<KeyedQueue.Row> rows = new ArrayList<>();
        collect(
                queues.stream().filter(it -> !image.settled(run.herd(), it.id()).isEmpty()),
                rows,
                it -> read(it, now, true, image));
        // If all outputs are replaced, LaterRuns supersedes whole queues without a search.
        if (now.values().stream().flatMap(it -> it.sinks().stream()).anyMatch(Tables::keyed)) {
            collect(
                    queues.stream().filter(it -> !it.superseded()),
                    rows,
                    it -> read(it, now, false, image));
        }
        return rows;
    }

    private void collect(
            Stream<QueueIndex.Queue> queues,
            List<KeyedQueue.Row> rows,
            Function<QueueIndex.Queue, List<KeyedQueue.Row>> read) {
        for (QueueIndex.Queue queue : queues.limit(QUEUES_MAX).toList()) {
            try {
                rows.addAll(read.apply(queue));
            } catch (RuninkException e) {
                obstacles.accept(obstacle(e));
            }
            if (rows.size() > KeyedQueue.ROWS_MAX) {
                rows.subList(KeyedQueue.ROWS_MAX, rows.size()).clear();
                obstacles.accept("there are more than " + KeyedQueue.ROWS_MAX);
                return;
            }
        }
    }

    /** Reads either the corrected or the open rows of a queue. */
    private List<KeyedQueue.Row> read(
            QueueIndex.Queue queue,
            Map<String, KeyedSource> now,
            boolean corrected,
            BarnImage image) {
        RunRecord earlier = queue.run(context).orElse(null);
        if (earlier == null
                || !Bindings.of(earlier).parameters().equals(Bindings.of(run).parameters())) {
            return List.of();
        }
        Map<String, KeyedSource> before =
                new HashMap<>(
                        versions.computeIfAbsent(RunDefinition.of(earlier), _ -> sources(earlier)));
        before.values()
                .removeIf(it -> {
                    KeyedSource source = now.get(it.node().name());
                    return source == null
                            || !(corrected
                                    ? sameRows(source, it, earlier)
                                    : supersedes(source, it, earlier));
                });
        String resolutions = image.settled(run.herd(), queue.id());
        List<Object> conditions =
                List.of(run.dagDigest(), Set.copyOf(before.keySet()), resolutions);
        Optional<BitSet> known =
                Optional.ofNullable(queue.selections().get(corrected))
                        .filter(it -> it.conditions().equals(conditions))
                        .map(QueueIndex.Selection::rows);
        if (before.isEmpty() || known.filter(BitSet::isEmpty).isPresent()) {
            return List.of();
        }
        RejectingRun rejecting = RejectingRun.of(context, storage, earlier);
        KeyedQueue keyed =
                new KeyedQueue(rejecting, before, now)
                        .among(row ->
                                (known.isEmpty() || known.get().get(Math.toIntExact(row)))
                                        && (corrected
                                                ? KeyedQueue.inForce(rejecting, queue, row)
                                                : !queue.superseded(row)));
        List<KeyedQueue.Row> rows = corrected ? corrected(keyed, queue.id()) : keyed.open();
        // A replay that is still committing can complete or be abandoned.
        if (rejecting.resolutions().entries().stream()
                .flatMap(it -> Stream.ofNullable(image.runs().get(it.run())))
                .allMatch(it -> it.status().ended())) {
            BitSet numbers = QueueIndex.bits(rows.stream().map(KeyedQueue.Row::number).toList());
            queue.selections().put(corrected, new QueueIndex.Selection(conditions, numbers));
        }
        return rows;
    }

    /** The content of an output must not depend on the node on which its run was placed. */
    private List<KeyedQueue.Row> corrected(KeyedQueue keyed, String rejecting) {
        try {
            return keyed.corrected(_ -> true);
        } catch (RuninkException e) {
            String code = e.problems().getFirst().code();
            boolean keyElsewhere =
                    code.equals(WORKER_WITHOUT_KEY)
                            || (code.equals(NO_KEY) && !context.platformBarn().alone());
            if (keyElsewhere && keyed.replacesReplayedRows()) {
                throw QuarantineError.SEALED_CORRECTIONS.exception(
                        "this node has no master key to decrypt the corrections of run '"
                                + rejecting
                                + "', so a replaced output could lose the corrected rows",
                        "use @affinity to run the scenario on nodes that have the key, or copy the"
                                + " key to this node");
            }
            throw e;
        }
    }

    /** Returns the reason for a warning, or throws an error that must fail the run. */
    static String obstacle(RuninkException error) {
        Problem problem = error.problems().getFirst();
        if (problem.code().equals(QuarantineError.SEALED_CORRECTIONS.code())) {
            throw error;
        }
        return problem.message();
    }

    private boolean sameRows(KeyedSource source, KeyedSource before, RunRecord earlier) {
        return uri(earlier, before.node()).equals(uri(run, source.node()))
                && Objects.equals(
                        before.node().options().get("query"), source.node().options().get("query"));
    }

    /** An earlier partition or another input may have older versions of the keys. */
    private boolean supersedes(KeyedSource source, KeyedSource before, RunRecord earlier) {
        int order = run.partition().compareTo(earlier.partition());
        return (order > 0 || (order == 0 && sameRows(source, before, earlier)))
                && source.overwrites(order == 0)
                && before.overwrites(order == 0)
                && outputs(run, source).containsAll(outputs(earlier, before));
    }

    private List<String> outputs(RunRecord of, KeyedSource source) {
        return source.sinks().stream()
                .map(it -> uris(of).absolute(it.uri(), it.options()))
                .toList();
    }

    private String uri(RunRecord of, Node.Source source) {
        return uris(of).absolute(source.uri(), source.options());
    }

    private DatasetUris uris(RunRecord of) {
        return new DatasetUris(
                context.at(Path.of(Objects.requireNonNull(of.origin()).workspace())));
    }
}
