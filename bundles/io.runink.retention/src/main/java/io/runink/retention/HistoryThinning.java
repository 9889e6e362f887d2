package io.runink.retention;

import io.runink.api.error.Problem;
import io.runink.api.node.HomeReplica;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.retention.Owners.Owner;
import io.runink.retention.catalog.HistoryFiles;
import io.runink.retention.catalog.IndexedCatalog;
import io.runink.service.preview.BucketQueues;
import io.runink.service.run.RunDefinition;
import io.runink.service.run.RunKind;
import io.runink.service.run.RunPurpose;
import io.runink.servicekit.history.EndedRun;
import io.runink.servicekit.history.RunGroup;
import io.runink.support.AtomicFiles;
import io.runink.support.run.KeyTracking;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shrinks the history at the expense of the deployments that exceed their share of it, before whole
 * days with the runs of all deployments are deleted.
 *
 * <p>Replays, erasures and dataset states conclude from the history that no other run has written
 * to a dataset. A record is therefore removed only if an earlier and a later one of its day show
 * the same work with the same outcome.
 */
record HistoryThinning(HomeFiles files, IndexedCatalog catalog, HomeReplica replica) {

    /** A deployment that runs at most hourly is not busy. Nor is a day that has been thinned. */
    private static final int QUIET_RUNS_PER_DAY = 24;

    private record Candidate(String run, Instant ended, IndexedCatalog.Line line) {}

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
            Map<String, Set<String>> removed = new TreeMap<>();
            for (var owned :
                    day.lines()
                            .filter(it -> changeable.contains(it.file()))
                            .collect(Collectors.groupingBy(it -> Owner.of(it.kind())))
                            .entrySet()) {
                if (owned.getValue().size() > QUIET_RUNS_PER_DAY
                        && sizes.getOrDefault(owned.getKey(), 0L) > share) {
                    for (Candidate it : repetitions(owned.getValue())) {
                        removed.computeIfAbsent(it.line().file(), _ -> new HashSet<>())
                                .add(it.run());
                        sizes.merge(owned.getKey(), (long) -it.line().bytes(), Long::sum);
                    }
                }
            }
            removed.forEach(this::remove);
        }
    }

    private List<Candidate> repetitions(List<IndexedCatalog.Line> lines) {
        Map<List<Object>, List<Candidate>> byWork = new HashMap<>();
        for (IndexedCatalog.Line line : lines) {
            line.run()
                    .get()
                    .filter(this::isRemovable)
                    .forEach(run -> {
                        RunReport report = Objects.requireNonNull(run.report());
                        byWork.computeIfAbsent(work(run, report), _ -> new ArrayList<>())
                                .add(
                                        new Candidate(
                                                run.run(), EndedRun.of(run, report).until(), line));
                    });
        }
        return byWork.values().stream()
                .flatMap(same ->
                        same.stream()
                                .sorted(Comparator.comparing(Candidate::ended))
                                .limit(same.size() - 1L)
                                .skip(1))
                .toList();
    }

    /** Rejected rows can be repaired and erased only with the record of their run. */
    private boolean isRemovable(RunRecord run) {
        Path quarantine = files.folder(RetainedDirectory.QUARANTINE);
        RunOrigin origin = run.origin();
        return run.report() != null
                && origin != null
                && RunPurpose.parent(run) == null
                && !RunGroup.goesBack(origin)
                && !(RunKind.of(run).rejectedRows() && BucketQueues.directory(run).isPresent())
                && Stream.of(".jsonl", KeyTracking.EXTENSION)
                        .allMatch(it -> Files.notExists(quarantine.resolve(run.run() + it)));
    }

    /** Returns a key that the runs with the same work and outcome share. */
    private static List<Object> work(RunRecord run, RunReport report) {
        return List.of(
                RunKind.of(run),
                RunDefinition.of(run),
                Objects.requireNonNull(run.origin()).again(),
                run.publications().isEmpty(),
                report.outputs().stream()
                        .map(it -> List.of(it.name(), it.rows() > 0, RunGroup.changesRows(it)))
                        .toList(),
                report.warnings().stream().map(Problem::message).toList(),
                report.problems().stream().map(Problem::code).toList());
    }

    private void remove(String name, Set<String> runs) {
        Path file = files.folder(RetainedDirectory.HISTORY).resolve(name);
        replica.change(
                List.of(file),
                () -> {
                    try {
                        return rewrite(file, runs);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
    }

    private static Path rewrite(Path file, Set<String> removed) throws IOException {
        // The age of a file determines when it expires.
        FileTime modified = Files.getLastModifiedTime(file);
        ByteArrayOutputStream kept = new ByteArrayOutputStream();
        try (InputStream in = Files.newInputStream(file)) {
            HistoryFiles.lines(
                    in,
                    line -> {
                        if (!removed.contains(
                                HistoryFiles.id(new String(line, StandardCharsets.UTF_8)))) {
                            kept.writeBytes(line);
                        }
                    });
        }
        if (kept.size() == 0) {
            Files.delete(file);
            return file;
        }
        AtomicFiles.write(file, kept.toByteArray());
        return Files.setLastModifiedTime(file, modified);
    }
}
