package io.runink.provenance.row;

import io.runink.api.command.KernelInfo;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.origin.RowIndex;
import io.runink.api.origin.RowOrigin;
import io.runink.api.origin.RowPart;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.service.Caller;
import io.runink.service.preview.BucketQueues;
import io.runink.service.preview.RowSearch;
import io.runink.service.provenance.RowProvenance.SourceRow;
import io.runink.support.home.FileKind;
import io.runink.support.run.PersonalDirectories;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Looks rows up in the row index and dead-letter queue of a run.
 *
 * @param scope the nodes to consider
 */
record RecordedRows(
        Caller caller, KernelInfo kernel, String barn, RunRecord run, Dag dag, Set<String> scope) {

    /** Returns the recorded outcome of each row of a source. */
    Map<RowSearch.Found, SourceRowOutcome> fates(Node.Source source, List<RowSearch.Found> found)
            throws IOException {
        RowIndex index = RowIndex.read(kernel.home(), run.run()).orElse(null);
        RunRows rows =
                index == null
                        ? new RunRows(Map.of(), Map.of())
                        : RunRows.of(dag, source, found, run.run(), index, barn, queue());
        Map<RowOrigin, List<SourceRowOutcome.Place>> written =
                index == null ? Map.of() : written(index, Set.copyOf(rows.origins().values()));
        PersonalDirectories personal = PersonalDirectories.of(dag, barn);
        Map<RowSearch.Found, SourceRowOutcome> fates = new LinkedHashMap<>();
        for (RowSearch.Found row : found) {
            RowOrigin origin = rows.origins().get(row);
            SourceRow from =
                    SourceRows.of(
                            source,
                            personal.hidden(caller.workspace().shown(Path.of(row.file().path()))),
                            row.line(),
                            index != null && origin == null);
            RejectedRow rejected = rows.rejected(row);
            fates.put(
                    row,
                    new SourceRowOutcome(
                            run.run(),
                            from,
                            origin == null ? List.of() : written.getOrDefault(origin, List.of()),
                            rejected != null && scope.contains(rejected.letter().step())
                                    ? rejected
                                    : null,
                            List.of()));
        }
        return fates;
    }

    /** Includes a queue in a bucket. Erasures do not need this, because they search the bucket. */
    RecordedRows withQueue(Supplier<BucketQueues> buckets) {
        if (run.status() == RunStatus.COMPLETED && BucketQueues.directory(run).isPresent()) {
            Path _ = buckets.get().retain(caller, run);
        }
        return this;
    }

    /** Prefers the copy in the home, because the next run replaces the scenario's file. */
    private @Nullable Path queue() {
        Path stored = FileKind.QUARANTINE.in(kernel.home()).resolve(run.run() + ".jsonl");
        if (Files.isRegularFile(stored)) {
            return stored;
        }
        RunReport report = run.report();
        RunReport.DlqFigures queue = report == null ? null : report.dlq();
        return queue == null || !queue.uri().startsWith("file:")
                ? null
                : Path.of(URI.create(queue.uri()));
    }

    /** Returns the output locations of rows by origin. */
    private Map<RowOrigin, List<SourceRowOutcome.Place>> written(
            RowIndex index, Set<RowOrigin> rows) throws IOException {
        RunReport report = run.report();
        Map<RowOrigin, List<SourceRowOutcome.Place>> places = new HashMap<>();
        for (RunReport.Output output :
                report == null ? List.<RunReport.Output>of() : report.outputs()) {
            if (scope.contains(output.name())) {
                int sink = dag.nodes().indexOf(dag.node(output.name()));
                Map<RowOrigin, List<Long>> found = index.rows(sink, rows);
                Set<Long> all =
                        found.values().stream()
                                .flatMap(List::stream)
                                .collect(Collectors.toCollection(TreeSet::new));
                Map<Long, SourceRowOutcome.Place> written = places(output, index, sink, all);
                found.forEach((origin, numbers) ->
                        numbers.forEach(it ->
                                places.computeIfAbsent(origin, same -> new ArrayList<>())
                                        .add(Objects.requireNonNull(written.get(it)))));
            }
        }
        return places;
    }

    /**
     * Locates rows by their numbers in an output. Each file is read at most twice, regardless of
     * the number of rows: for its digest, and to find the lines.
     */
    private Map<Long, SourceRowOutcome.Place> places(
            RunReport.Output output, RowIndex index, int sink, Set<Long> rows) throws IOException {
        Map<Long, SourceRowOutcome.Place> places = new HashMap<>();
        List<OutputFile> files = rows.isEmpty() ? List.of() : OutputFile.of(run, output);
        Map<Long, RowPart> parts =
                files.isEmpty() || files.getFirst().part() == 0
                        ? Map.of()
                        : index.parts(sink, rows);
        for (OutputFile file : files) {
            Map<Long, Long> inFile = new TreeMap<>();
            for (long row : rows) {
                RowPart part = parts.get(row);
                if (part == null ? file.part() == 0 : part.file() == file.part()) {
                    inFile.put(row, part == null ? row : part.row());
                }
            }
            if (!inFile.isEmpty()) {
                Map<Long, Long> lines =
                        file.unchanged()
                                ? OutputFormat.of(dag, run, output.name())
                                        .lines(file.path(), Set.copyOf(inFile.values()))
                                : Map.of();
                String shown = caller.workspace().shown(file.path());
                inFile.forEach((row, number) ->
                        places.put(
                                row,
                                new SourceRowOutcome.Place(
                                        output.name(),
                                        file,
                                        shown,
                                        lines.getOrDefault(number, 0L),
                                        number + 1)));
            }
        }
        for (long row : rows) {
            places.computeIfAbsent(
                    row,
                    it -> new SourceRowOutcome.Place(output.name(), null, output.uri(), 0, it + 1));
        }
        return places;
    }
}
