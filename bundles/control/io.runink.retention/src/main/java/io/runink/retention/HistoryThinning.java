package io.runink.retention;

import io.runink.api.error.Problem;
import io.runink.api.node.HomeReplica;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.retention.Owners.Owner;
import io.runink.retention.catalog.HistoryFiles;
import io.runink.retention.catalog.IndexedCatalog;
import io.runink.retention.catalog.Repetitions;
import io.runink.service.history.EndedRun;
import io.runink.service.history.RunGroup;
import io.runink.service.history.WrittenDatasets;
import io.runink.service.preview.BucketQueues;
import io.runink.service.run.RunDefinition;
import io.runink.service.run.RunKind;
import io.runink.service.run.RunPurpose;
import io.runink.support.AtomicFiles;
import io.runink.support.run.KeyTracking;
import io.runink.support.run.RunAttributes;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shrinks the history at the expense of the deployments that exceed their share of it.
 *
 * <p>Replays, erasures and dataset states conclude from the history that no other run has written
 * to a dataset. A record is therefore thinned out only if an earlier and a later one of its day
 * show the same work with the same outcome. Its span stays, because states also depend on when it
 * ran.
 */
record HistoryThinning(HomeFiles files, IndexedCatalog catalog, HomeReplica replica) {

    /** A deployment that runs at most hourly is not busy. Nor is a day that has been thinned. */
    private static final int QUIET_RUNS_PER_DAY = 24;

    /** Two numbers of 19 digits, with their commas. */
    private static final long SPAN_BYTES = 40;

    private record Candidate(
            String run, Instant ended, List<RunRecord.Span> spans, IndexedCatalog.Line line) {}

    /**
     * Thins the oldest days until no owner exceeds its share.
     *
     * @param changeable the names of the files that may be rewritten
     */
    void apply(RetentionLimits limits, Set<String> changeable) {
        Collection<IndexedCatalog.Day> days = catalog.days().values();
        Map<Owner, Long> sizes =
                new HashMap<>(
                        days.stream()
                                .flatMap(IndexedCatalog.Day::lines)
                                .collect(
                                        Collectors.groupingBy(
                                                it -> Owner.of(it.kind()),
                                                Collectors.summingLong(
                                                        IndexedCatalog.Line::bytes))));
        long share = limits.fairShare(sizes.values().stream().mapToLong(it -> it));
        for (IndexedCatalog.Day day : days) {
            if (Thread.currentThread().isInterrupted()) {
                return;
            }
            List<List<Candidate>> series =
                    day
                            .lines()
                            .collect(Collectors.groupingBy(it -> Owner.of(it.kind())))
                            .entrySet()
                            .stream()
                            .filter(it ->
                                    it.getValue().size() > QUIET_RUNS_PER_DAY
                                            && sizes.getOrDefault(it.getKey(), 0L) > share)
                            .flatMap(it -> series(it.getValue(), changeable))
                            .toList();
            thin(series)
                    .forEach(it ->
                            sizes.merge(
                                    Owner.of(it.line().kind()),
                                    SPAN_BYTES - it.line().bytes(),
                                    Long::sum));
        }
    }

    /** Groups the runs that have the same work and outcome, in the order in which they ended. */
    private Stream<List<Candidate>> series(
            List<IndexedCatalog.Line> lines, Set<String> changeable) {
        Map<List<Object>, List<Candidate>> byWork = new HashMap<>();
        for (IndexedCatalog.Line line : lines) {
            List<RunRecord> runs =
                    changeable.contains(line.file()) ? line.run().get().toList() : List.of();
            if (!runs.isEmpty() && isRemovable(runs.getFirst())) {
                RunRecord run = runs.getFirst();
                RunReport report = Objects.requireNonNull(run.report());
                List<RunRecord.Span> spans =
                        runs.stream()
                                .map(it -> EndedRun.of(it, report))
                                .map(it -> new RunRecord.Span(it.from(), it.until()))
                                .toList();
                byWork.computeIfAbsent(work(run, report), _ -> new ArrayList<>())
                        .add(
                                new Candidate(
                                        run.run(), EndedRun.of(run, report).until(), spans, line));
            }
        }
        byWork.values().forEach(it -> it.sort(Comparator.comparing(Candidate::ended)));
        return byWork.values().stream().filter(it -> it.size() > 2);
    }

    /**
     * Returns the removed runs. Their spans are stored first, because a day can have several files.
     */
    private List<Candidate> thin(List<List<Candidate>> series) {
        List<Candidate> removed = new ArrayList<>();
        Map<String, List<RunRecord.Span>> spans = new HashMap<>();
        for (List<Candidate> same : series) {
            List<Candidate> middle = same.subList(1, same.size() - 1);
            removed.addAll(middle);
            spans.put(
                    same.getFirst().run(),
                    middle.stream().flatMap(it -> it.spans().stream()).toList());
        }
        edit(
                series.stream().map(List::getFirst).toList(),
                (run, line) -> Repetitions.add(line, spans.getOrDefault(run, List.of())));
        edit(removed, (_, _) -> new byte[0]);
        return removed;
    }

    /** Rejected rows can be repaired and erased only with the record of their run. */
    boolean isRemovable(RunRecord run) {
        Path quarantine = files.folder(RetainedDirectory.QUARANTINE);
        RunOrigin origin = run.origin();
        // Without a span, a run that has no outputs counts as an audit.
        return run.report() != null
                && (run.span() != null || !WrittenDatasets.of(run).isEmpty())
                && origin != null
                && RunPurpose.parent(run) == null
                && !RunAttributes.of(origin).goesBack()
                && !(RunKind.of(run).rejectedRows() && BucketQueues.directory(run).isPresent())
                && Stream.of(".jsonl", KeyTracking.EXTENSION)
                        .allMatch(it -> Files.notExists(quarantine.resolve(run.run() + it)));
    }

    /** Returns a key that the runs with the same work and outcome share. */
    private static List<Object> work(RunRecord run, RunReport report) {
        return List.of(
                RunKind.of(run),
                RunDefinition.of(run),
                RunAttributes.of(run.origin()),
                run.publications().isEmpty(),
                report.outputs().stream()
                        .map(it -> List.of(it.name(), it.rows() > 0, RunGroup.changesRows(it)))
                        .toList(),
                report.warnings().stream().map(Problem::message).toList(),
                report.problems().stream().map(Problem::code).toList());
    }

    /** Removes runs from one file, without a trace. */
    void remove(String name, Set<String> ids) {
        edit(List.of(name), ids, (_, _) -> new byte[0]);
    }

    private void edit(List<Candidate> runs, BiFunction<String, byte[], byte[]> edit) {
        Set<String> ids = runs.stream().map(Candidate::run).collect(Collectors.toSet());
        edit(runs.stream().map(it -> it.line().file()).distinct().toList(), ids, edit);
    }

    private void edit(
            List<String> names, Set<String> ids, BiFunction<String, byte[], byte[]> edit) {
        UnaryOperator<byte[]> lines =
                line -> {
                    String id = HistoryFiles.id(new String(line, StandardCharsets.UTF_8));
                    return ids.contains(id) ? edit.apply(id, line) : line;
                };
        for (String name : names) {
            Path file = files.folder(RetainedDirectory.HISTORY).resolve(name);
            replica.change(List.of(file), () -> rewrite(file, lines));
        }
    }

    private static Path rewrite(Path file, UnaryOperator<byte[]> lines) {
        Path temporary = file.resolveSibling("." + file.getFileName() + ".tmp");
        try (InputStream in = Files.newInputStream(file);
                FileOutputStream target = new FileOutputStream(temporary.toFile());
                FileChannel directory = FileChannel.open(file.resolveSibling(""))) {
            PrintStream out = new PrintStream(new BufferedOutputStream(target));
            HistoryFiles.lines(in, it -> out.writeBytes(lines.apply(it)));
            if (out.checkError()) {
                throw new IOException("'" + temporary + "' cannot be written");
            }
            // The age of a file determines when it expires.
            Files.setLastModifiedTime(temporary, Files.getLastModifiedTime(file));
            target.getFD().sync();
            if (Files.size(temporary) == 0) {
                Files.delete(file);
            } else {
                AtomicFiles.rename(temporary, file);
            }
            directory.force(true);
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            boolean _ = temporary.toFile().delete();
        }
    }
}
