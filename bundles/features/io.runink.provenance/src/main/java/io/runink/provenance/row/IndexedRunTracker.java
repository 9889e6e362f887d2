package io.runink.provenance.row;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.origin.InputFile;
import io.runink.api.origin.RowIndex;
import io.runink.api.plugin.Plugin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.service.preview.RowSearch;
import io.runink.service.provenance.ErasureLog;
import io.runink.service.provenance.LostRows;
import io.runink.service.provenance.RowTracking.RunTracker;
import io.runink.service.provenance.RowTracking.TrackedRow;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Locates rows of a source in the outputs of a run, as far as its row index covers them. */
public record IndexedRunTracker(
        ServiceContext context, Supplier<ErasureLog> erasures, RunRecord run, Dag dag)
        implements RunTracker {

    @Override
    public List<TrackedRow> of(Node.Source source, Collection<RowSearch.Found> found)
            throws IOException {
        RecordedRows recorded =
                new RecordedRows(
                        context.caller(),
                        context.kernel(),
                        context.barn().id(),
                        run,
                        dag,
                        dag.nodes().stream().map(Node::name).collect(Collectors.toSet()));
        Set<String> read =
                RowIndex.read(context.kernel().home(), run.run())
                        .map(it ->
                                it.inputs(source.name()).stream()
                                        .map(InputFile::path)
                                        .collect(Collectors.toSet()))
                        .orElse(Set.of());
        List<RowSearch.Found> inRun =
                found.stream().filter(it -> read.contains(it.file().path())).toList();
        if (inRun.isEmpty()) {
            return List.of();
        }
        List<TrackedRow> written = new ArrayList<>();
        Map<List<String>, List<SourceRowOutcome.Place>> files = new LinkedHashMap<>();
        for (SourceRowOutcome fate : recorded.fates(source, inRun).values()) {
            for (SourceRowOutcome.Place place : fate.written()) {
                // Group by file, so that each is read once for all of its rows.
                files.computeIfAbsent(
                                List.of(place.output(), place.file()), same -> new ArrayList<>())
                        .add(place);
            }
            // The queue retains only the position of an erased row.
            if (fate.rejected() != null
                    && !(fate.rejected().letter().record().value() instanceof Map<?, ?> values
                            && values.isEmpty())) {
                written.add(new TrackedRow("", null, -1, 0, "", false, List.of()));
            }
        }
        for (List<SourceRowOutcome.Place> places : files.values()) {
            String output = places.getFirst().output();
            boolean mixed =
                    RowPath.mixes(dag, source.name(), output, context.plugins().installed());
            OutputFile file = places.getFirst().written();
            for (TrackedRow it : file == null ? external(places) : written(file, places)) {
                written.add(it.withMixed(mixed));
            }
        }
        return List.copyOf(written);
    }

    private static List<TrackedRow> external(List<SourceRowOutcome.Place> places) {
        return places.stream()
                .map(it -> new TrackedRow(it.output(), null, it.row() - 1, 0, "", false, List.of()))
                .toList();
    }

    private List<TrackedRow> written(OutputFile file, List<SourceRowOutcome.Place> places)
            throws IOException {
        Path path = file.path();
        if (!Files.isRegularFile(path)) {
            return places.stream()
                    .map(it ->
                            new TrackedRow(
                                    it.output(), path, it.row() - 1, 0, "", false, List.of()))
                    .toList();
        }
        if (places.getFirst().line() == 0) {
            return afterChange(file, places);
        }
        BasicFileAttributes now = Files.readAttributes(path, BasicFileAttributes.class);
        return places.stream()
                .map(it ->
                        new TrackedRow(
                                it.output(),
                                path,
                                it.row() - 1,
                                it.line(),
                                file.sha256(),
                                false,
                                List.of(
                                        seen(
                                                path,
                                                now.size(),
                                                now.lastModifiedTime().toMillis(),
                                                it.line()))))
                .toList();
    }

    /** Locates rows in a file that an erasure or something else has changed. */
    private List<TrackedRow> afterChange(OutputFile file, List<SourceRowOutcome.Place> places)
            throws IOException {
        Path path = file.path();
        String output = places.getFirst().output();
        Optional<LostRows> erased = erasures.get().lost(path, file.sha256());
        if (erased.isEmpty()) {
            return places.stream()
                    .map(it -> new TrackedRow(output, path, it.row() - 1, 0, "", false, List.of()))
                    .toList();
        }
        LostRows lost = erased.get();
        Map<Long, Long> numbers = new LinkedHashMap<>();
        places.forEach(it -> numbers.put(it.row() - 1, lost.now(it.row() - 1)));
        Map<Long, Long> lines =
                OutputFormat.of(dag, run, output)
                        .lines(
                                path,
                                numbers.values().stream()
                                        .filter(it -> it >= 0)
                                        .collect(Collectors.toSet()));
        List<TrackedRow> written = new ArrayList<>();
        numbers.forEach((row, number) -> {
            long line = lines.getOrDefault(number, 0L);
            written.add(
                    new TrackedRow(
                            output,
                            path,
                            number,
                            line,
                            lost.removals().getLast().after().sha256(),
                            false,
                            lost.places(row, line).stream()
                                    .map(it ->
                                            seen(
                                                    path,
                                                    it.state().bytes(),
                                                    it.state().changed(),
                                                    it.line()))
                                    .toList()));
        });
        return List.copyOf(written);
    }

    /** Returns the files of an output that exist, changed or not. */
    private List<OutputFile> existingFiles(String output) {
        RunReport report = run.report();
        return report == null
                ? List.of()
                : report.outputs().stream()
                        .filter(it -> it.name().equals(output))
                        .flatMap(it -> OutputFile.of(run, it).stream())
                        .filter(it -> Files.isRegularFile(it.path()))
                        .toList();
    }

    @Override
    public int present(String output) {
        return existingFiles(output).size();
    }

    @Override
    public List<Path> files(String output) throws IOException {
        List<Path> files = new ArrayList<>();
        for (OutputFile file : existingFiles(output)) {
            if (file.unchanged() || erasures.get().lost(file.path(), file.sha256()).isPresent()) {
                files.add(file.path());
            }
        }
        return files;
    }

    @Override
    public List<TrackedRow> in(Path file, String output, Collection<RowSearch.Found> found)
            throws IOException {
        String sha256 = Sha256.hex(file);
        Map<Long, Long> rows =
                OutputFormat.of(dag, run, output)
                        .rows(
                                file,
                                found.stream()
                                        .map(RowSearch.Found::line)
                                        .collect(Collectors.toSet()));
        BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
        Collection<Plugin> plugins = context.plugins().installed();
        boolean mixed =
                dag.nodes(Node.Source.class)
                        .anyMatch(it -> RowPath.mixes(dag, it.name(), output, plugins));
        List<TrackedRow> written = new ArrayList<>();
        for (RowSearch.Found row : found) {
            Long number = rows.get(row.line());
            if (number != null
                    && row.file().bytes() == now.size()
                    && row.file().changed().toEpochMilli() == now.lastModifiedTime().toMillis()) {
                written.add(
                        new TrackedRow(
                                output, file, number, row.line(), sha256, mixed, List.of(row)));
            }
        }
        return written;
    }

    private static RowSearch.Found seen(Path file, long bytes, long changed, long line) {
        return new RowSearch.Found(
                new InputFile("", file.toString(), bytes, Instant.ofEpochMilli(changed)), line);
    }
}
