package io.runink.quarantine.replay;

import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunRecord;
import io.runink.api.slice.RepairedColumn;
import io.runink.api.slice.Repairs;
import io.runink.api.slice.RowLookup;
import io.runink.api.slice.SliceMessage;
import io.runink.quarantine.queue.QuarantineError;
import io.runink.quarantine.queue.QueueIndex;
import io.runink.quarantine.queue.QueueStorage;
import io.runink.quarantine.queue.RejectingRun;
import io.runink.quarantine.queue.RereadRows;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.run.KeyTracking;
import io.runink.support.run.KnownRows;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Translates between rejected rows and the messages of the slices that look for their keys. */
public final class KeySearch implements KeyTracking.Search {
    private final ServiceContext context;
    private final RunRecord run;
    private final Consumer<Problem> warnings;
    private final Map<String, List<KeyedQueue.Row>> sought = new HashMap<>();
    private final Map<String, KnownRows> messages = new HashMap<>();

    /** The rows that share one {@link KnownRows.Correction}. */
    private record Group(List<RepairedColumn> compared, SortedMap<String, String> set) {}

    /**
     * See {@link KeyTracking#begin}. A row that is omitted stays open or is rejected again, so no
     * error but {@link QuarantineError#SEALED_CORRECTIONS} fails a regular run.
     */
    public KeySearch(
            ServiceContext context,
            QueueStorage storage,
            QueueIndex index,
            RunRecord run,
            Set<String> local,
            Consumer<Problem> warnings) {
        this.context = context;
        this.run = run;
        this.warnings = warnings;
        SequencedSet<String> obstacles = new LinkedHashSet<>();
        EarlierRows earlier = new EarlierRows(context, storage, run, obstacles::add);
        try {
            for (KeyedQueue.Row row : earlier.select(index)) {
                if (local.contains(row.source())) {
                    sought.computeIfAbsent(row.source(), _ -> new ArrayList<>()).add(row);
                } else {
                    obstacles.add("an engine or another node reads source '" + row.source() + "'");
                }
            }
            sought.values()
                    .forEach(it ->
                            it.sort(Comparator.comparing(KeyedQueue.Row::replayed).reversed()));
            Map<String, KeyedSource> sources = sought.isEmpty() ? Map.of() : earlier.sources(run);
            sought.forEach((name, rows) ->
                    messages.put(name, message(Objects.requireNonNull(sources.get(name)), rows)));
        } catch (RuninkException e) {
            obstacles.add(EarlierRows.obstacle(e));
        } catch (RuntimeException e) {
            // A queue in the home may have been edited. The message could contain its values.
            obstacles.add("their files are not valid (" + e.getClass().getSimpleName() + ")");
        }
        if (!obstacles.isEmpty()) {
            Problem problem =
                    QuarantineError.NOT_FOLLOWED.problem(
                            "the run does not correct or resolve some rows that earlier runs"
                                    + " rejected: "
                                    + obstacles.getFirst(),
                            "replay or discard them; see 'runi quarantine list --open'");
            // A replay would apply its own corrections to other values than its user has seen.
            if (RejectingRun.replay(run) != null) {
                throw new RuninkException(problem);
            }
            warnings.accept(problem);
        }
    }

    private static KnownRows message(KeyedSource source, List<KeyedQueue.Row> rows) {
        List<KnownRows.Row> known = new ArrayList<>();
        Map<Group, List<Integer>> groups = new LinkedHashMap<>();
        for (KeyedQueue.Row row : rows) {
            if (!row.changed().isEmpty()) {
                groups.computeIfAbsent(
                                new Group(List.copyOf(row.values().keySet()), row.set()),
                                _ -> new ArrayList<>())
                        .add(known.size());
            }
            known.add(new KnownRows.Row(row.key(), null, ""));
        }
        List<KnownRows.Correction> corrections = new ArrayList<>();
        groups.forEach((group, indexes) -> {
            List<Repairs.Correction> edits = new ArrayList<>();
            for (int index : indexes) {
                KeyedQueue.Row row = rows.get(index);
                known.set(
                        index,
                        new KnownRows.Row(
                                row.key(),
                                corrections.size(),
                                RowLookup.fingerprint(group.compared(), row.values()::get)));
                if (!row.edits().isEmpty()) {
                    edits.add(new Repairs.Correction("", index, row.edits()));
                }
            }
            long[] lines = indexes.stream().mapToLong(it -> it).toArray();
            Repairs.Rows all = new Repairs.Rows(new TreeMap<>(Map.of("", lines)));
            corrections.add(
                    new KnownRows.Correction(
                            group.compared(), new Repairs.Change(edits, all, group.set())));
        });
        return new KnownRows(source.key(), known, corrections);
    }

    @Override
    public Map<String, KnownRows> rows() {
        return messages;
    }

    @Override
    public void store(List<SliceMessage.Recognized> found) {
        RereadRows result = RereadRows.empty();
        for (SliceMessage.Recognized it : found) {
            List<KeyedQueue.Row> rows = sought.getOrDefault(it.source(), List.of());
            BitSet corrected = BitSet.valueOf(it.corrected());
            for (int index : BitSet.valueOf(it.read()).get(0, rows.size()).stream().toArray()) {
                KeyedQueue.Row row = rows.get(index);
                Map<String, Set<Long>> outcome =
                        row.changed().isEmpty()
                                ? result.superseded()
                                : corrected.get(index) ? result.corrected() : result.changed();
                outcome.computeIfAbsent(row.run(), _ -> new TreeSet<>()).add(row.number());
            }
        }
        if (RunDefinition.of(run).isPresent()) {
            result.write(context.kernel(), run.run());
        }
        if (!result.corrected().isEmpty()) {
            warnings.accept(applied(result));
        }
    }

    private static Problem applied(RereadRows result) {
        Map<String, Set<Long>> corrected = result.corrected();
        int count = result.correctedRows();
        String latest = Collections.max(corrected.keySet());
        return QuarantineError.CORRECTED.problem(
                "%s applied again to rows that %s rejected"
                        .formatted(
                                count == 1 ? "1 correction was" : count + " corrections were",
                                corrected.size() == 1
                                        ? "run '" + latest + "'"
                                        : corrected.size() + " earlier runs"),
                "correct the source if you can; see 'runi quarantine show " + latest + "'");
    }
}
