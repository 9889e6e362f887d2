package io.runink.quarantine.queue;

import io.runink.api.command.KernelInfo;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.service.history.EndedRun;
import io.runink.service.history.WrittenDatasets;
import io.runink.service.quarantine.QuarantineService;
import io.runink.service.run.RunCatalog;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.context.StoredRuns;
import io.runink.support.home.FileKind;
import io.runink.support.run.KeyTracking;
import io.runink.support.run.RunAttributes;
import java.lang.ref.SoftReference;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Indexes the quarantine directory for all herds, so that a run need not read the files and records
 * of all earlier ones. Thread-safe.
 */
public final class QueueIndex {
    private static final String QUEUE = ".jsonl";

    private final Set<String> indexed = new HashSet<>();
    private final NavigableMap<String, Queue> queues = new TreeMap<>();
    private final Supplier<RunCatalog> catalog;

    public QueueIndex(Supplier<RunCatalog> catalog) {
        this.catalog = catalog;
    }

    /** The retained queue of a completed run, and what later runs have found out about its rows. */
    public static final class Queue {
        private final String id;
        private final String herd;
        private final String scenario;
        private final long rows;
        private final List<Successor> successors = new CopyOnWriteArrayList<>();
        private final Set<RunDefinition> correcting = ConcurrentHashMap.newKeySet();
        private final Map<Boolean, Selection> selections = new ConcurrentHashMap<>();
        private final Set<Long> changed = ConcurrentHashMap.newKeySet();
        private volatile SoftReference<RunRecord> record;

        /** Replaced instead of changed, so that readers need no lock. */
        private volatile BitSet superseded = new BitSet();

        private Queue(RunRecord run, long rows) {
            this.id = run.run();
            this.herd = run.herd();
            this.scenario = run.scenario();
            this.rows = rows;
            this.record = new SoftReference<>(run);
        }

        public String id() {
            return id;
        }

        /** Returns whether later runs have read the keys of all its rows. */
        public boolean superseded() {
            return superseded.cardinality() == rows;
        }

        public boolean superseded(long row) {
            return superseded.get(Math.toIntExact(row));
        }

        private void add(Successor successor) {
            BitSet all = (BitSet) superseded.clone();
            all.or(successor.rows());
            successors.add(successor);
            superseded = all;
        }

        /**
         * Returns the latest selections of corrected (true) and open (false) rows, to be updated.
         */
        public Map<Boolean, Selection> selections() {
            return selections;
        }

        /** Returns whether a corrected row has since changed in its source. */
        public boolean changed(long row) {
            return changed.contains(row);
        }

        /** Returns its run; empty if that has left the history. */
        public Optional<RunRecord> run(ServiceContext context) {
            Optional<RunRecord> run =
                    Optional.ofNullable(record.get()).or(() -> new StoredRuns(context).find(id));
            run.ifPresent(it -> record = new SoftReference<>(it));
            return run;
        }
    }

    /**
     * A run that has read the key of an open row.
     *
     * @param loaded null if it may have rejected all such rows again
     */
    record Successor(String run, BitSet rows, QuarantineService.@Nullable Reload loaded) {}

    /** The rows that a run followed. A run with the same conditions need not parse the others. */
    public record Selection(List<Object> conditions, BitSet rows) {}

    /** Adds the files of runs that have ended, forgets expired ones, and returns this index. */
    public synchronized QueueIndex update(ServiceContext context) {
        // The image is read first, because the files of a run are complete before it ends.
        Map<String, RunRecord> recent = context.platformBarn().image().runs();
        // A file that is indexed before the queues that it refers to would have no effect.
        if (!context.files().isCurrent(FileKind.QUARANTINE)) {
            return this;
        }
        String[] listed =
                DeadLetterQueue.folder(context.kernel())
                        .toFile()
                        .list((_, name) ->
                                !name.startsWith(".")
                                        && (name.endsWith(QUEUE)
                                                || name.endsWith(KeyTracking.EXTENSION)));
        Set<String> names = listed == null ? Set.of() : Set.copyOf(List.of(listed));
        indexed.retainAll(names);
        queues.keySet().removeIf(it -> !names.contains(it + QUEUE));
        // Queues come first, because the other files refer to them.
        for (String extension : List.of(QUEUE, KeyTracking.EXTENSION)) {
            Map<Boolean, List<String>> ids =
                    names.stream()
                            .filter(it -> it.endsWith(extension) && !indexed.contains(it))
                            .map(it -> it.replace(extension, ""))
                            .collect(Collectors.partitioningBy(recent::containsKey));
            Stream.concat(
                            catalog.get().recorded(ids.getOrDefault(false, List.of())),
                            ids.getOrDefault(true, List.of()).stream()
                                    .flatMap(it -> Stream.ofNullable(recent.get(it))))
                    .filter(it -> it.status().ended())
                    .forEach(it -> add(context.kernel(), it, extension));
        }
        return this;
    }

    private void add(KernelInfo kernel, RunRecord run, String extension) {
        RunReport report = run.report();
        if (!indexed.add(run.run() + extension)
                || report == null
                || run.status() != RunStatus.COMPLETED
                || RunDefinition.of(run).isEmpty()
                || WrittenDatasets.of(run).isEmpty()) {
            return;
        }
        long rejected = report.rows().quarantined();
        if (extension.equals(QUEUE)) {
            queues.put(run.run(), new Queue(run, rejected));
            return;
        }
        RereadRows found = RereadRows.of(kernel, run.run());
        found.changed().forEach((id, rows) -> queue(id).ifPresent(it -> it.changed.addAll(rows)));
        for (String id : found.corrected().keySet()) {
            queue(id).ifPresent(it -> RunDefinition.of(run).ifPresent(it.correcting::add));
        }
        // A row that was rejected again must stay open in one of the two queues.
        if (rejected == 0 || queues.containsKey(run.run())) {
            boolean loaded =
                    found.superseded().values().stream().mapToLong(Set::size).sum() > rejected;
            QuarantineService.Reload reload =
                    loaded
                            ? new QuarantineService.Reload(
                                    EndedRun.of(run, report).until(), rewinds(run))
                            : null;
            found.superseded()
                    .forEach((id, rows) ->
                            queue(id)
                                    .ifPresent(it ->
                                            it.add(new Successor(run.run(), bits(rows), reload))));
        }
    }

    private static boolean rewinds(RunRecord run) {
        return RunAttributes.of(run.origin()).goesBack();
    }

    /** Converts row numbers. */
    public static BitSet bits(Collection<Long> rows) {
        BitSet bits = new BitSet();
        rows.forEach(it -> bits.set(Math.toIntExact(it)));
        return bits;
    }

    public synchronized Optional<Queue> queue(String run) {
        return Optional.ofNullable(queues.get(run));
    }

    /** Returns the queues of a scenario, newest first. */
    public synchronized List<Queue> ofScenario(String herd, String scenario) {
        return queues.descendingMap().values().stream()
                .filter(it -> it.herd.equals(herd) && it.scenario.equals(scenario))
                .toList();
    }

    List<Successor> successors(String run) {
        return queue(run).map(it -> it.successors).orElse(List.of());
    }

    /** Returns the superseded rows of a run. The caller must not change them. */
    BitSet superseded(String run) {
        return queue(run).map(it -> it.superseded).orElseGet(BitSet::new);
    }

    /** Returns the definitions of the runs that have applied the corrections of a run's rows. */
    Set<RunDefinition> correcting(String run) {
        return queue(run).map(it -> it.correcting).orElse(Set.of());
    }
}
