package io.runink.retention.catalog;

import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunRecord;
import io.runink.service.run.RunCatalog;
import io.runink.service.run.RunFilter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Selects runs by scanning the columns of the index.
 *
 * @param unrecorded the Barn's runs that the months lack
 * @param records reads the record of an entry, unless retention has deleted it
 */
record IndexSnapshot(
        HistoryFiles history,
        List<Month> months,
        List<RunRecord> unrecorded,
        Function<Block.Entry, Stream<RunRecord>> records)
        implements RunCatalog.Snapshot {

    /** A run may start shortly after its ID, and thus its day, was generated. */
    private static final Duration OPENING = Duration.ofMinutes(1);

    private record Match(long start, Supplier<Stream<RunRecord>> run) {}

    /** A filter, applied to one block. */
    private record Scan(Block block, boolean[] kinds, long since, long until, long partition) {
        boolean matches(int i) {
            return kinds[block.kinds()[i]]
                    && (since <= block.earliest() || since <= block.starts()[i])
                    && (until >= block.latest() || until >= block.starts()[i])
                    && (partition == 0 || partition == block.partitions()[i]);
        }

        int count() {
            int count = 0;
            for (int i = 0; i < block.size(); i++) {
                count += matches(i) ? 1 : 0;
            }
            return count;
        }
    }

    @Override
    public int count(RunFilter filter) {
        return scans(filter).stream().mapToInt(Scan::count).sum()
                + Math.toIntExact(unrecorded.stream().filter(filter::matches).count());
    }

    @Override
    public Stream<RunRecord> select(RunFilter filter) {
        return matches(filter)
                .flatMap(tied ->
                        tied.stream()
                                .flatMap(it -> it.run().get())
                                .sorted(RunCatalog.NEWEST_FIRST));
    }

    @Override
    public Stream<Instant> starts(RunFilter filter) {
        return matches(filter).flatMap(List::stream).map(it -> Instant.EPOCH.plusNanos(it.start()));
    }

    /** Returns the matches, newest first, in lists of those that started at the same time. */
    private Stream<List<Match>> matches(RunFilter filter) {
        List<Scan> scans = scans(filter);
        scans.sort(Comparator.comparingLong(it -> it.block().latest()));
        TreeMap<Long, List<Match>> found = new TreeMap<>();
        unrecorded.stream()
                .filter(filter::matches)
                .forEach(it ->
                        add(new Match(Block.nanos(it.started()), () -> Stream.of(it)), found));
        return Stream.iterate(next(scans, found), it -> !it.isEmpty(), _ -> next(scans, found));
    }

    /** Scans a block only when it may have the newest of the remaining runs. */
    private List<Match> next(List<Scan> scans, TreeMap<Long, List<Match>> found) {
        while (!scans.isEmpty()
                && (found.isEmpty() || scans.getLast().block().latest() >= found.lastKey())) {
            Scan scan = scans.removeLast();
            IntStream.range(0, scan.block().size())
                    .filter(scan::matches)
                    .mapToObj(scan.block()::entry)
                    .forEach(it -> add(new Match(it.start(), () -> records.apply(it)), found));
        }
        return found.isEmpty() ? List.of() : found.pollLastEntry().getValue();
    }

    private static void add(Match match, Map<Long, List<Match>> found) {
        found.computeIfAbsent(match.start(), _ -> new ArrayList<>()).add(match);
    }

    private List<Scan> scans(RunFilter filter) {
        long since = Block.nanos(filter.since());
        long until = Block.nanos(filter.until());
        long partition = Block.hash(filter.partition());
        requireIntact(Instant.EPOCH.plusNanos(since), Instant.EPOCH.plusNanos(until));
        List<Scan> scans = new ArrayList<>();
        for (Month month : months) {
            boolean[] kinds = new boolean[month.kinds().size()];
            boolean any = false;
            for (int i = 0; i < kinds.length; i++) {
                kinds[i] = filter.kinds().test(month.kinds().get(i));
                any |= kinds[i];
            }
            for (Block block : month.blocks()) {
                if (any && block.latest() >= since && block.earliest() <= until) {
                    scans.add(new Scan(block, kinds, since, until, partition));
                }
            }
        }
        return scans;
    }

    private void requireIntact(Instant since, Instant until) {
        String first = HistoryFiles.DAY.format(since.minus(OPENING));
        String last = HistoryFiles.DAY.format(until);
        List<Problem> damage =
                months.stream()
                        .flatMap(it -> it.damaged(_ -> true))
                        .filter(it ->
                                it.compareTo(first) >= 0
                                        && HistoryFiles.day(it).compareTo(last) <= 0)
                        .map(history::damaged)
                        .toList();
        if (!damage.isEmpty()) {
            throw new RuninkException(damage);
        }
    }
}
