package io.runink.barn.state.output;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.Governance;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.scheme.Schemes;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.DatasetUpdate;
import io.runink.dataset.DatasetWrite;
import io.runink.dataset.Periods;
import io.runink.dataset.RecordEditor;
import io.runink.support.run.RunAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.pcollections.TreePMap;

/**
 * Keeps the dataset records in step with runs, in the same entry of the log. A run's layers are
 * added when it commits, and only its completion removes earlier ones. Has no effects.
 */
public final class DatasetChanges {

    /** Followed by a run that is held or committing. The value is its update. */
    private static final String PENDING = "run/";

    private final BarnImage image;
    private final Instant now;
    private final Schemes schemes;
    private final RecordEditor editor;
    private final SortedMap<String, String> pending = new TreeMap<>();
    private final List<String> removed = new ArrayList<>();

    /** The outputs of a run that this command holds. */
    private List<RunRecord.Publication> staged = List.of();

    private DatasetChanges(BarnImage image, Instant now, Schemes schemes) {
        this.schemes = schemes;
        this.image = image;
        this.now = now;
        this.editor = new RecordEditor(image);
    }

    /**
     * Returns the records of an accepted command, after the changes of datasets that they imply.
     */
    public static List<BarnRecord> addedTo(
            List<BarnRecord> records,
            BarnCommand command,
            BarnImage image,
            Instant now,
            Schemes schemes) {
        DatasetChanges changes = new DatasetChanges(image, now, schemes);
        switch (command) {
            case BarnCommand.RecordDatasets it -> changes.apply(it);
            case BarnCommand.CommitRun it -> changes.keep(it.run(), it.datasets());
            case BarnCommand.HoldRun it -> changes.keep(it.run(), it.datasets());
            default -> {}
        }
        records.forEach(changes::follow);
        SortedMap<String, String> entries = changes.editor.entries();
        entries.putAll(changes.pending);
        if (entries.isEmpty() && changes.removed.isEmpty()) {
            return records;
        }
        List<BarnRecord> all = new ArrayList<>(records);
        all.addFirst(new BarnRecord.DatasetsPut(entries, changes.removed));
        return all;
    }

    /** Returns whether a string is a valid update that a run in a herd may send. */
    public static boolean concernsOnly(String herd, String update) {
        try {
            Predicate<Dataset> own = it -> it.id().herd().equals(herd);
            return switch (DatasetUpdate.parse(update)) {
                case DatasetUpdate.Contents _ -> true;
                case DatasetUpdate.Begin it ->
                        it.reads().stream().map(DatasetUpdate.Read::dataset).allMatch(own)
                                && it.writes().stream().map(DatasetWrite::dataset).allMatch(own);
                case DatasetUpdate.End it ->
                        it.writes().stream().map(DatasetWrite::dataset).allMatch(own);
                default -> false;
            };
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    public static Governance replay(Governance governance, BarnRecord.DatasetsPut put) {
        return governance.withDatasets(
                TreePMap.fromSortedMap(governance.datasets())
                        .plusAll(put.entries())
                        .minusAll(put.removed()));
    }

    /** Returns the entries of a restored backup, which lack the erasures that followed it. */
    public static SortedMap<String, String> restored(SortedMap<String, String> entries) {
        return TreePMap.fromSortedMap(entries).minus(DatasetRecords.ERASURES);
    }

    private void keep(String run, String update) {
        if (!update.isEmpty() && DatasetUpdate.parse(update) instanceof DatasetUpdate.Begin) {
            pending.put(PENDING + run, update);
        }
    }

    private void follow(BarnRecord record) {
        switch (record) {
            case BarnRecord.RunOpened _ -> start();
            case BarnRecord.RunHeld it -> staged = it.publications();
            case BarnRecord.RunCommitting it -> committed(it.run(), it.publications());
            case BarnRecord.RunReleased it -> released(it);
            case BarnRecord.RunEnded it -> ended(it);
            default -> {}
        }
    }

    private void start() {
        editor.start(now);
        // The Barn always retains its latest runs, so a home without any has nothing to import.
        if (image.runs().isEmpty()) {
            editor.imported(now);
            editor.erasuresImported();
        }
    }

    private Optional<DatasetUpdate.Begin> pending(String run) {
        return Optional.ofNullable(
                        pending.getOrDefault(
                                PENDING + run, image.governance().datasets().get(PENDING + run)))
                .map(DatasetUpdate::parse)
                .map(DatasetUpdate.Begin.class::cast);
    }

    private void released(BarnRecord.RunReleased release) {
        RunRecord run = image.runs().get(release.run());
        if (run != null && release.publish()) {
            committed(run.run(), staged.isEmpty() ? run.publications() : staged);
        } else if (run != null
                && run.status() == RunStatus.HELD
                && pending(run.run()).isPresent()) {
            // Nothing of a discarded run has been visible.
            removed.add(PENDING + run.run());
        }
    }

    private void committed(String run, List<RunRecord.Publication> outputs) {
        pending(run).ifPresentOrElse(it -> begin(it, run), () -> beginUnknown(run, outputs));
    }

    /** A run that an earlier release has held has not described its outputs. */
    private void beginUnknown(String id, List<RunRecord.Publication> outputs) {
        RunRecord run = image.runs().get(id);
        if (run == null || RunAttributes.of(run.origin()).internal()) {
            return;
        }
        outputs.stream()
                .map(it -> it.remote() ? it.target() : "file://" + it.target())
                .flatMap(it -> Dataset.of(run.herd(), it, schemes).stream())
                .forEach(it ->
                        editor.begin(
                                DatasetWrite.unknown(it, Periods.ALL, run.scenario(), ""),
                                from(id)));
    }

    private void begin(DatasetUpdate.Begin update, String run) {
        update.reads().forEach(editor::read);
        update.writes().forEach(it -> editor.begin(it, from(run)));
    }

    private void ended(BarnRecord.RunEnded ended) {
        String run = ended.run();
        DatasetUpdate.Begin update = pending(run).orElse(null);
        if (update == null) {
            return;
        }
        removed.add(PENDING + run);
        for (DatasetWrite write : update.writes()) {
            if (ended.status() == RunStatus.COMPLETED) {
                // No other run can publish to the same outputs during a commit.
                editor.complete(write, from(run), now, Instant.MAX);
                editor.replaceInOtherHerds(write);
                if (write.changesRows(ended.report())) {
                    editor.change(write, change(write, run));
                }
                if (update.losing().contains(write.node())) {
                    editor.change(
                            write,
                            new DatasetChange(
                                    DatasetChange.Cause.LOST_CHANGE,
                                    write.periods(),
                                    from(run),
                                    now,
                                    run,
                                    owner(run)));
                }
                logReread(write, run);
            } else {
                // A commit can be abandoned halfway.
                editor.change(write, change(write, run));
            }
        }
    }

    private void apply(BarnCommand.RecordDatasets command) {
        String run = command.run();
        editor.start(now);
        switch (DatasetUpdate.parse(command.update())) {
            case DatasetUpdate.Contents it -> it.contents().forEach(editor::add);
            case DatasetUpdate.Begin it -> begin(it, run);
            case DatasetUpdate.End it -> {
                for (DatasetWrite write : it.writes()) {
                    // Another task may have added rows since this one began.
                    editor.complete(write, from(run), now, from(run));
                    editor.change(write, change(write, run));
                    logReread(write, run);
                }
            }
            case DatasetUpdate.Change it -> {
                DatasetChange change =
                        new DatasetChange(
                                it.cause(), it.periods(), now, now, it.reference(), it.owner());
                it.datasets().forEach(dataset -> editor.change(dataset, change));
            }
            case DatasetUpdate.Secret it -> editor.secret(it);
            case DatasetUpdate.Import it -> it.records().forEach(editor::merge);
            case DatasetUpdate.Imported _ -> editor.imported(now);
            case DatasetUpdate.ErasuresImported _ -> editor.erasuresImported();
        }
    }

    private void logReread(DatasetWrite write, String id) {
        RunRecord run = image.runs().get(id);
        if (run != null && !replays(id) && RunAttributes.of(run.origin()).restarts()) {
            editor.reread(write, from(id), now, id, owner(id));
        }
    }

    private String owner(String id) {
        RunRecord run = image.runs().get(id);
        return run == null ? "" : DatasetChange.owner(run.scenario(), Bindings.of(run));
    }

    private Instant from(String run) {
        return Optional.ofNullable(image.runs().get(run)).map(RunSpans::from).orElse(now);
    }

    private boolean replays(String run) {
        return Optional.ofNullable(image.runs().get(run))
                .map(RunRecord::origin)
                .map(RunOrigin::replay)
                .isPresent();
    }

    private DatasetChange change(DatasetWrite write, String run) {
        return new DatasetChange(
                replays(run) ? DatasetChange.Cause.REPLAY : DatasetChange.Cause.RUN,
                write.periods(),
                from(run),
                now,
                run);
    }
}
