package io.runink.retention.catalog;

import io.runink.api.run.RunRecord;
import io.runink.service.run.RunKind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;

/**
 * Brings the index of a month up to date. Appended lines are added. Any other change, whether by
 * retention, an erasure or an operator, starts a new generation.
 */
final class MonthUpdate {

    private final HistoryFiles history;
    private final Map<String, Month.Source> files;
    private final Map<RunKind, Integer> kinds = new LinkedHashMap<>();
    private final List<Block> blocks;

    /** The IDs of the day that is being read. Earlier versions recorded some runs repeatedly. */
    private final Set<Long> seen = new HashSet<>();

    private String day = "";
    private long offset;

    private MonthUpdate(HistoryFiles history, Month month) {
        this.history = history;
        this.files = new HashMap<>(month.files());
        this.blocks = new ArrayList<>(month.blocks());
        month.kinds().forEach(it -> kinds.put(it, kinds.size()));
    }

    /** Returns the index of the files that are present. */
    static Month of(
            HistoryFiles history, Month month, SortedMap<String, HistoryFiles.Stamp> present) {
        MonthUpdate update = new MonthUpdate(history, month);
        boolean extended = present.keySet().containsAll(month.files().keySet());
        for (var file : present.entrySet()) {
            extended = extended && update.extend(file.getKey(), file.getValue());
        }
        return extended
                ? new Month(
                        month.name(),
                        month.generation(),
                        month.saved(),
                        Map.copyOf(update.files),
                        List.copyOf(update.kinds.keySet()),
                        List.copyOf(update.blocks))
                : of(history, Month.empty(month.name()), present);
    }

    /** Adds the new lines of a file. Returns false if its earlier lines have changed. */
    private boolean extend(String file, HistoryFiles.Stamp stamp) {
        Month.Source known = files.get(file);
        if (known != null && known.stamp().equals(stamp)) {
            return true;
        }
        try (InputStream in = history.open(file)) {
            offset = known == null ? 0 : known.bytes();
            CRC32C checksum = HistoryFiles.checksum(in, offset);
            if (known != null && checksum.getValue() != known.checksum()) {
                return false;
            }
            begin(HistoryFiles.day(file));
            Set<Long> damaged = new HashSet<>(known == null ? Set.of() : known.damaged());
            List<Block.Entry> entries = new ArrayList<>();
            if (!blocks.isEmpty() && blocks.getLast().file().equals(file)) {
                blocks.removeLast().entries().forEach(entries::add);
            }
            HistoryFiles.lines(
                    in,
                    line -> {
                        add(file, line, entries, damaged);
                        checksum.update(line);
                        offset += line.length;
                    });
            entries.stream()
                    .gather(Gatherers.windowFixed(Block.RUNS_MAX))
                    .map(Block::of)
                    .forEach(blocks::add);
            files.put(
                    file,
                    new Month.Source(stamp, offset, checksum.getValue(), Set.copyOf(damaged)));
            return true;
        } catch (IOException e) {
            throw history.unreadable(e);
        }
    }

    private void begin(String next) {
        if (!next.equals(day)) {
            day = next;
            seen.clear();
            blocks.stream()
                    .filter(it -> it.file().startsWith(next))
                    .forEach(it -> LongStream.of(it.ids()).forEach(seen::add));
        }
    }

    private void add(String file, byte[] line, List<Block.Entry> entries, Set<Long> damaged) {
        RunRecord run = HistoryFiles.parse(line).orElse(null);
        if (run == null) {
            damaged.add(Block.hash(HistoryFiles.id(new String(line, StandardCharsets.UTF_8))));
        } else if (seen.add(Block.hash(run.run()))) {
            int kind = kinds.computeIfAbsent(RunKind.of(run), _ -> kinds.size());
            entries.add(
                    new Block.Entry(
                            file,
                            Block.hash(run.run()),
                            Block.nanos(run.started()),
                            Block.hash(run.partition()),
                            offset,
                            line.length,
                            kind));
        }
    }
}
