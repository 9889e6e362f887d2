package io.runink.compliance.erasure;

import io.runink.api.access.Action;
import io.runink.api.error.RuninkException;
import io.runink.api.lineage.DatasetName;
import io.runink.api.origin.InputFile;
import io.runink.api.origin.RowIndex;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.compliance.cluster.ClusterSearch;
import io.runink.compliance.cluster.ErasureResponder;
import io.runink.compliance.cluster.ErasureStore;
import io.runink.compliance.dependency.QueueServices;
import io.runink.compliance.file.CorrectionsFile;
import io.runink.compliance.file.ErasedCorrections;
import io.runink.compliance.file.ErasedCorrections.Position;
import io.runink.compliance.file.JsonRow;
import io.runink.compliance.file.RowRedactor;
import io.runink.compliance.pipeline.EarlierRuns;
import io.runink.compliance.pipeline.LegalHolds;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.RunInputs;
import io.runink.compliance.pipeline.RunKeys;
import io.runink.compliance.pipeline.SourceFormat;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.compliance.proof.Searches;
import io.runink.service.preview.RowSearch;
import io.runink.service.provenance.Erasure;
import io.runink.service.quarantine.QuarantineService;
import io.runink.service.run.RunCatalog;
import io.runink.service.run.RunFilter;
import io.runink.service.run.RunPurpose;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.home.FileKind;
import io.runink.support.run.PersonalDirectories;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Searches dead-letter queues for a person, and removes the values and corrections of the matching
 * rows. The rows are resolved, so that no replay restores them.
 *
 * @param positions of the person's rows in the inputs of runs
 */
record RejectedRows(
        ServiceContext context,
        QueueServices queues,
        SubjectValueSearch search,
        Set<RowSearch.Found> positions,
        RunKeys inherited,
        LegalHolds legalHolds) {

    private static final String ENDING = ".jsonl";

    /** The largest page that the quarantine service returns. */
    private static final int PAGE_ROWS = 10_000;

    RejectedRows(
            ServiceContext context,
            QueueServices queues,
            SubjectValueSearch search,
            Set<RowSearch.Found> positions,
            VisiblePipelines all) {
        this(
                context,
                queues,
                search,
                positions,
                all.keys(context),
                new LegalHolds(context, all.list()));
    }

    /** Erases the rows in the queues of a herd, and adds the buckets that fail to a list. */
    List<Erasure.Deleted> run(String herd, List<Erasure.Left> failed) throws IOException {
        List<Erasure.Deleted> deleted = new BucketRows(this, herd).erase(failed);
        Path folder = FileKind.QUARANTINE.in(context.kernel().home());
        PastRuns runs = new PastRuns(context);
        for (String id : ErasureResponder.runs(folder)) {
            Path file = folder.resolve(id + ENDING);
            RunRecord run =
                    runs.find(id)
                            .filter(it -> it.run().equals(id) && it.herd().equals(herd))
                            .orElse(null);
            if (run != null) {
                erase(run, file, deleted);
            }
        }
        return deleted;
    }

    private void erase(RunRecord run, Path file, List<Erasure.Deleted> deleted) throws IOException {
        Predicate<JsonRow> wanted = wanted(run);
        // Corrections go first: once the rows are blank, a repeated erasure cannot match them.
        Set<Position> found = new HashSet<>();
        List<Long> earlier =
                RowRedactor.scan(
                                file,
                                row -> {
                                    if (wanted.test(row)) {
                                        found.add(Position.of(row));
                                    }
                                })
                        .orElse(null);
        RowRedactor.Blank blank =
                new RowRedactor.Blank(new TreeSet<>(earlier == null ? List.of() : earlier), 0);
        if (earlier != null && !found.isEmpty()) {
            ErasedCorrections erased = new RejectedKeys(search, inherited, run).corrections(found);
            corrections(repairs(replays(new PastRuns(context)), run.run()), erased, deleted);
            blank =
                    new ErasureStore(context.replica())
                            .change(file, () -> RowRedactor.blank(file, wanted));
        }
        deleted.add(new Erasure.Deleted("rejected", file.toString(), blank.fresh()));
        Path written = queue(run);
        if (written != null && Files.isRegularFile(written)) {
            int fresh =
                    RowRedactor.blank(
                                    written,
                                    row -> run.run().equals(row.text("run")) && wanted.test(row))
                            .fresh();
            deleted.add(new Erasure.Deleted("rejected", written.toString(), fresh));
        }
        if (!blank.rows().isEmpty()) {
            queues.quarantine()
                    .get()
                    .discardErased(
                            context.caller(), new QuarantineService.ErasedRows(run, blank.rows()));
        }
    }

    private static @Nullable Path queue(RunRecord run) {
        RunReport report = run.report();
        RunReport.DlqFigures queue = report == null ? null : report.dlq();
        return queue == null || !queue.uri().startsWith("file:")
                ? null
                : Path.of(URI.create(queue.uri()));
    }

    /** Deletes the corrections of some rows, which may contain personal values. */
    private void corrections(
            List<RowReplay> replays, ErasedCorrections erased, List<Erasure.Deleted> deleted)
            throws IOException {
        for (RowReplay replay : replays) {
            Path file = stored(replay.repairs());
            CorrectionsFile all = new CorrectionsFile(file, replay.run(), queues.sealer());
            if (all.has(erased)
                    && new ErasureStore(context.replica()).change(file, () -> all.erase(erased))) {
                deleted.add(new Erasure.Deleted("corrections", file.toString(), 1));
            }
        }
    }

    private Path stored(String repairs) {
        return FileKind.QUARANTINE.in(context.kernel().home()).resolve(repairs + ".repairs");
    }

    /** Deletes the corrections that a node has imported after it had missed an erasure. */
    private void missedCorrections(HerdRuns runs) throws IOException {
        List<RunRecord> replays = replays(new PastRuns(context));
        for (Erasure erasure : queues.erasures().get().all()) {
            Instant end = Objects.requireNonNullElse(erasure.finished(), Instant.MIN);
            List<RunRecord> earlier =
                    replays.stream().filter(it -> it.started().isBefore(end)).toList();
            for (Erasure.Deleted it : erasure.deleted()) {
                String run = it.file().replaceFirst(".*/quarantine/(.+)\\.jsonl", "$1");
                List<RowReplay> missed = repairs(earlier, run);
                missed.removeIf(replay -> Files.notExists(stored(replay.repairs())));
                // A worker cannot tell the corrections of other persons from those to delete.
                if (!missed.isEmpty() && runs.included(run) && queues.sealer().get().ready()) {
                    corrections(missed, ofBlankRows(run), new ArrayList<>());
                }
            }
        }
    }

    /** The person is no longer known, so any assignment to those rows may have their values. */
    private ErasedCorrections ofBlankRows(String run) throws IOException {
        Path queue = FileKind.QUARANTINE.in(context.kernel().home()).resolve(run + ENDING);
        List<JsonRow> blank = Files.exists(queue) ? RowRedactor.blanked(queue) : List.of();
        return new ErasedCorrections(
                blank.stream().map(Position::of).collect(Collectors.toSet()),
                (_, _) -> false,
                (_, _) -> true);
    }

    /** Includes the history, because corrections outlast the Barn's record of their replay. */
    private static List<RunRecord> replays(PastRuns pastRuns) {
        return pastRuns.select(
                        RunFilter.ALL.where(it ->
                                it.purpose() == RunPurpose.REPLAY
                                        || it.purpose() == RunPurpose.TRIAL))
                .filter(it -> it.origin() != null && it.origin().replay() != null)
                .toList();
    }

    /** Includes replays of replays, because each one stores a copy of the earlier corrections. */
    private static List<RowReplay> repairs(List<RunRecord> all, String run) {
        List<RowReplay> repairs = new ArrayList<>();
        List<String> replayed = new ArrayList<>(List.of(run));
        for (int i = 0; i < replayed.size(); i++) {
            for (RunRecord it : all) {
                RowReplay replay = it.origin() == null ? null : it.origin().replay();
                if (replay != null
                        && replay.run().equals(replayed.get(i))
                        && !replayed.contains(it.run())) {
                    repairs.add(replay);
                    replayed.add(it.run());
                }
            }
        }
        return repairs;
    }

    /** The runs of a herd, or of all herds that the caller may read if it is empty. */
    record HerdRuns(
            ServiceContext context,
            Supplier<RunCatalog> catalog,
            String herd,
            Map<String, RunRecord> records)
            implements ClusterSearch.LocalRuns {

        /** Not limited by policies, which would make the run of another herd look unrecorded. */
        @Nullable RunRecord find(String id) {
            return records.computeIfAbsent(
                    id, _ -> catalog.get().recorded(Set.of(id)).findFirst().orElse(null));
        }

        @Override
        public boolean recorded(String id) {
            return find(id) != null;
        }

        @Override
        public boolean included(String id) {
            RunRecord run = find(id);
            return run != null
                    && (herd.isEmpty() || run.herd().equals(herd))
                    && context.may(Action.RUN_READ, run.herd());
        }

        @Override
        public void fetch(String id) {
            context.runs().bring(id);
        }

        @Override
        public List<String> repairs(String id) {
            return RejectedRows.repairs(context.runs().list(), id).stream()
                    .map(RowReplay::repairs)
                    .toList();
        }
    }

    HerdRuns runs(String herd) {
        return new HerdRuns(
                context,
                queues.catalog(),
                herd,
                new HashMap<>(context.platformBarn().image().runs()));
    }

    /**
     * Reports what other nodes have that a search on this node does not cover. Queues that are not
     * replicated are brought into agreement first.
     *
     * @param searched the runs whose inputs and outputs are searched
     */
    void queryOtherNodes(String herd, List<PipelineRun> searched, ClusterSearch.Gaps gaps)
            throws IOException {
        if (context.platformBarn().alone()) {
            return;
        }
        Path home = context.kernel().home();
        ClusterSearch nodes = new ClusterSearch(queues.link().get(), home, gaps);
        HerdRuns runs = runs(herd);
        new ErasureStore(context.replica()).gather(nodes, runs, () -> missedCorrections(runs));
        Set<String> files = new TreeSet<>();
        for (PipelineRun by : searched) {
            RowIndex.read(home, by.run().run())
                    .ifPresent(it -> it.inputs().forEach(file -> files.add(file.path())));
            by.run().publications().stream()
                    .filter(it -> !it.remote())
                    .forEach(it -> files.add(it.target()));
        }
        ErasureResponder.runs(FileKind.QUARANTINE.in(home)).stream()
                .filter(runs::included)
                .flatMap(it -> Stream.ofNullable(runs.find(it)))
                .flatMap(it -> Stream.ofNullable(queue(it)))
                .forEach(it -> files.add(it.toString()));
        nodes.compare(List.copyOf(files));
    }

    /**
     * Searches the rejected rows of all runs. They outlast the outputs of their run, and cannot be
     * followed from a source that has changed.
     */
    void find(
            String herd, List<PipelineRun> searched, SubjectLocations locations, Searches searches)
            throws IOException {
        Path folder = FileKind.QUARANTINE.in(context.kernel().home());
        Map<String, Path> files = new TreeMap<>();
        for (PipelineRun by : searched) {
            Path written = queue(by.run());
            if (written != null && Files.isRegularFile(written) && EarlierRuns.personal(by.dag())) {
                files.put(by.run().run(), written);
            }
        }
        ErasureResponder.runs(folder).forEach(it -> files.put(it, folder.resolve(it + ENDING)));
        new BucketRows(this, herd).find(locations, searches);
        HerdRuns runs = runs(herd);
        for (Map.Entry<String, Path> queue : files.entrySet()) {
            RunRecord run = runs.find(queue.getKey());
            String dataset = DatasetName.of(queue.getValue()).uri();
            if (run == null) {
                searches.doubted(dataset, "the record of its run has expired; delete the file");
            } else if (runs.included(run.run())) {
                find(run, queue.getValue(), locations)
                        .ifPresent(it -> searches.doubted(dataset, it));
            }
        }
    }

    /** Returns the reason why the queue may have more rows of the person, if there is one. */
    Optional<String> find(RunRecord run, Path file, SubjectLocations locations) throws IOException {
        RejectedKeys keys = new RejectedKeys(search, inherited, run);
        Predicate<JsonRow> wanted = wanted(run, keys);
        int[] found = {0};
        int[] doubtful = {0};
        int[] anonymous = {0};
        Predicate<JsonRow> unattributed = unattributed(run, keys);
        // The empty text sorts first, so one row without a hold makes the queue erasable.
        SortedSet<String> holds = new TreeSet<>();
        Optional<List<Long>> parsed =
                RowRedactor.scan(
                        file,
                        row -> {
                            if (!run.run().equals(row.text("run"))) {
                                return;
                            }
                            if (wanted.test(row)) {
                                found[0]++;
                                holds.add(hold(keys, row));
                            } else if (keys.mayHave(row)) {
                                doubtful[0]++;
                            } else if (unattributed.test(row)) {
                                anonymous[0]++;
                            }
                        });
        if (found[0] > 0) {
            PipelineRun by = keys.by().orElse(null);
            if (by == null) {
                return Optional.of(
                        "it contains the person's rows, and the DAG of its run has expired");
            }
            locations.queued(by, found[0], holds.first());
        }
        if (parsed.isEmpty()) {
            return Optional.of("only rejected rows in JSON are searched");
        }
        if (doubtful[0] == 0 && anonymous[0] > 0) {
            return Optional.of(
                    ("the key is masked or absent in %s; run 'runi quarantine discard %s"
                                    + " --reason erasure', and 'runi quarantine withdraw %2$s' if"
                                    + " corrections of them apply, then approve an erasure, which"
                                    + " blanks them")
                            .formatted(KeySearch.rows(anonymous[0]), run.run()));
        }
        return doubtful[0] == 0
                ? Optional.empty()
                : Optional.of(
                        "the key occurs in another case or in malformed or computed text in "
                                + KeySearch.rows(doubtful[0]));
    }

    /**
     * Matches the rows to blank, unless they are held: the person's, by their key or their position
     * in the input, and those that may be the person's and that are no longer needed.
     */
    Predicate<JsonRow> wanted(RunRecord run) throws IOException {
        RejectedKeys keys = new RejectedKeys(search, inherited, run);
        Map<String, Set<Position>> settled = new HashMap<>();
        Predicate<JsonRow> unneeded =
                it -> settled.computeIfAbsent(run.run(), this::settled).contains(Position.of(it));
        return wanted(run, keys)
                .or(unattributed(run, keys).and(unneeded))
                .and(it -> hold(keys, it).isEmpty());
    }

    /**
     * Matches the rows whose person neither a key nor a position identifies. A position does so
     * while its file is unchanged, or if an erasure has noted the person's rows in that version.
     */
    private Predicate<JsonRow> unattributed(RunRecord run, RejectedKeys keys) throws IOException {
        List<InputFile> inputs = inputs(run);
        PipelineRun by = keys.by().orElse(null);
        Set<Path> changed =
                by == null
                        ? Set.of()
                        : Set.copyOf(
                                RunInputs.of(context, queues.erasures(), List.of(), positions)
                                        .changed(by)
                                        .orElse(List.of()));
        return row ->
                keys.hidden(row)
                        && (by == null
                                || inputs.stream()
                                        .noneMatch(it ->
                                                it.source().equals(row.text("source"))
                                                        && named(it, row.text("file"))
                                                        && !changed.contains(Path.of(it.path()))));
    }

    /** Returns the rows that were discarded, or replayed without a correction that applies. */
    private Set<Position> settled(String run) {
        Map<Position, Boolean> settled = new HashMap<>();
        var all = new QuarantineService.RowFilter("", "");
        for (String next = "0"; next != null; ) {
            var query =
                    new QuarantineService.RejectedRowsQuery(
                            run, all, false, PAGE_ROWS, Long.parseLong(next));
            QuarantineService.QuarantinePage page;
            try {
                page = queues.quarantine().get().rows(context.caller(), query);
            } catch (RuninkException _) {
                // The rows remain, and the search that ends the erasure reports them.
                return Set.of();
            }
            for (QuarantineService.QuarantinedRow it : page.rows()) {
                settled.merge(
                        new Position(it.letter().source(), it.letter().file(), it.letter().line()),
                        it.state() == QuarantineService.RowState.DISCARDED
                                || (it.state() == QuarantineService.RowState.REPLAYED
                                        && !it.lasting()),
                        Boolean::logicalAnd);
            }
            next = page.next();
        }
        settled.values().removeIf(it -> !it);
        return settled.keySet();
    }

    private List<InputFile> inputs(RunRecord run) throws IOException {
        return RowIndex.read(context.kernel().home(), run.run())
                .map(RowIndex::inputs)
                .orElse(List.of());
    }

    private String hold(RejectedKeys keys, JsonRow row) {
        return keys.by().map(it -> legalHolds.ofRejected(it, row.text("source"))).orElse("");
    }

    private Predicate<JsonRow> wanted(RunRecord run, RejectedKeys keys) throws IOException {
        List<InputFile> inputs = inputs(run);
        return row ->
                keys.has(row)
                        || inputs.stream()
                                .filter(it -> it.source().equals(row.text("source")))
                                .filter(it -> named(it, row.text("file")))
                                .anyMatch(it -> at(it, part(keys, it), row));
    }

    private boolean named(InputFile file, String text) {
        return text.isEmpty() || PersonalDirectories.means(text, file.path(), context.barn().id());
    }

    private static String part(RejectedKeys keys, InputFile file) {
        return keys.by().map(it -> SourceFormat.part(it.dag().node(file.source()))).orElse("");
    }

    private boolean at(InputFile file, String part, JsonRow row) {
        return positions.stream()
                .anyMatch(it ->
                        row.has("line", it.line())
                                && it.file().source().equals(part)
                                && it.file().path().equals(file.path())
                                && it.file().bytes() == file.bytes()
                                && it.file().changed().equals(file.changed()));
    }
}
