package io.runink.compliance.pipeline;

import io.runink.api.command.KernelInfo;
import io.runink.api.error.RuninkException;
import io.runink.api.flow.DatasetLabel.Copies;
import io.runink.api.lineage.DatasetName;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.scheme.Schemes;
import io.runink.api.task.TaskPart;
import io.runink.service.run.RunFilter;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.context.ServiceStore;
import io.runink.servicekit.context.StoredRuns;
import io.runink.servicekit.history.PartCopies;
import io.runink.servicekit.history.ReportedParts;
import io.runink.support.home.FileKind;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tables that the parts of tasks may have written, in any run. Lineage is not sufficient: it
 * lacks unfinished runs and those of lost nodes.
 */
public final class PartOutputs {

    /**
     * A table, with the pipeline that last wrote it.
     *
     * @param blind whether a part wrote it without reporting any input
     */
    public record Table(DatasetName name, String herd, String pipeline, boolean blind) {}

    private final Schemes schemes;
    private final PartCopies copies;
    private final Map<String, Table> tables = new TreeMap<>();
    private final Map<String, Boolean> replaced = new HashMap<>();
    private final Map<String, String> unknown = new TreeMap<>();

    /** The latest run without a record that read each dataset. Its herd is unknown. */
    private final Map<String, String> unrecorded = new TreeMap<>();

    /** The datasets that the parts of each pipeline have read, including its checks. */
    private final Map<String, Set<String>> inputs = new HashMap<>();

    PartOutputs(Schemes schemes) {
        this.schemes = schemes;
        this.copies = new PartCopies(schemes);
    }

    /**
     * Reads the parts of the runs that the caller may see.
     *
     * @param herd empty for all
     * @param latest see {@link PastRuns#latestOfEach}
     * @param partial the runs that have lineage although they did not complete
     */
    static PartOutputs of(
            ServiceContext context, String herd, List<RunRecord> latest, List<RunRecord> partial) {
        context.files().require(FileKind.LINEAGE);
        PartOutputs all = new PartOutputs(context.plugins().schemes());
        Set<String> stored = PartCopies.stored(context.kernel());
        Predicate<RunRecord> selected = it -> herd.isEmpty() || it.herd().equals(herd);
        List<RunRecord> recorded = new StoredRuns(context).find(stored).toList();
        List<RunRecord> runs =
                recorded.stream()
                        .filter(selected)
                        .filter(new PastRuns(context).visible(RunFilter.ALL)::matches)
                        .sorted(PartCopies.OLDEST_FIRST)
                        .toList();
        runs.forEach(it -> all.read(context.kernel(), it));
        Set<String> others = new TreeSet<>(stored);
        recorded.forEach(it -> others.remove(it.run()));
        others.forEach(it -> all.readUnrecorded(context.kernel(), it));

        // Retention spares the last parts of a pipeline, which show that its task reports some.
        Set<String> reporting =
                runs.stream().map(PartOutputs::pipeline).collect(Collectors.toSet());
        Set<List<Object>> described =
                runs.stream()
                        .filter(it -> it.status() == RunStatus.COMPLETED)
                        .map(PartOutputs::work)
                        .collect(Collectors.toSet());
        Stream.concat(
                        partial.stream().filter(selected),
                        latest.stream()
                                .filter(it ->
                                        reporting.contains(pipeline(it))
                                                && mayHaveWritten(context.files(), it)))
                .filter(it -> !stored.contains(it.run()) && !described.contains(work(it)))
                .forEach(it -> all.lacks(it, "have expired, or have not been received"));
        return all;
    }

    /** A task that failed before it reported any part has lineage without outputs. */
    private static boolean mayHaveWritten(ServiceStore store, RunRecord run) {
        RunStatus status = run.status();
        if (run.span() == null && (status == RunStatus.PENDING || status == RunStatus.CANCELLED)) {
            return false;
        }
        return status == RunStatus.COMPLETED
                || !status.ended()
                || Files.notExists(store.path(FileKind.LINEAGE, run.run() + ".jsonl"));
    }

    private static List<Object> work(RunRecord run) {
        return List.of(PastRuns.version(run), run.partition());
    }

    /** Returns {@code HERD/PIPELINE}. */
    public static String pipeline(RunRecord run) {
        return run.herd() + "/" + run.scenario();
    }

    private void lacks(RunRecord run, String why) {
        unknown.putIfAbsent(pipeline(run), "the parts of run '" + run.run() + "' " + why);
    }

    private void read(KernelInfo kernel, RunRecord run) {
        try {
            List<TaskPart> parts = ReportedParts.of(kernel, run.run());
            copies.add(run, parts);
            Set<String> read = inputs.computeIfAbsent(pipeline(run), _ -> new HashSet<>());
            parts.forEach(part -> read.addAll(part.inputs()));
            parts.forEach(part -> part.written().ifPresent(it -> add(run, part, it.uri())));
            if (parts.stream().anyMatch(PartCopies::erased)) {
                lacks(run, "have names that an erasure has overwritten");
            }
        } catch (RuninkException e) {
            lacks(run, "cannot be read");
        }
    }

    private void add(RunRecord run, TaskPart part, String uri) {
        Table before = tables.get(uri);
        boolean blind = part.inputs().isEmpty() || (before != null && before.blind());
        DatasetName name = DatasetName.of(uri).orElse(new DatasetName("", uri));
        tables.put(uri, new Table(name, run.herd(), run.scenario(), blind));
        replaced.put(
                DatasetOverlap.identity(uri, schemes), part.written().orElseThrow().replaced());
    }

    private void readUnrecorded(KernelInfo kernel, String run) {
        ReportedParts.of(kernel, run).stream()
                .filter(part -> part.written().isPresent())
                .forEach(part -> part.inputs().forEach(it -> unrecorded.put(it, run)));
    }

    public Copies copies() {
        return copies.copies();
    }

    Map<String, Table> tables() {
        return tables;
    }

    /** Returns whether the latest part that has written a table has replaced it. */
    public boolean replaces(String uri) {
        return replaced.getOrDefault(DatasetOverlap.identity(uri, schemes), false);
    }

    /** Returns the table that has a URI from {@link #copies}. */
    public Table table(String uri) {
        return Objects.requireNonNull(tables.get(uri));
    }

    /** Returns why some tables of a pipeline are unknown, by {@code HERD/PIPELINE}. */
    public Map<String, String> unknown() {
        return unknown;
    }

    /**
     * Returns the {@linkplain #pipeline pipelines} whose parts may have read any of the datasets.
     */
    public Set<String> readers(Set<String> uris) {
        Set<String> found = new TreeSet<>(uris.isEmpty() ? Set.of() : unknown.keySet());
        inputs.forEach((pipeline, read) -> {
            if (read.stream()
                    .anyMatch(input ->
                            uris.stream().anyMatch(it -> Copies.mayBe(input, it, schemes)))) {
                found.add(pipeline);
            }
        });
        return found;
    }

    /**
     * Returns the URIs of the tables that may derive from datasets. Columns are ignored, because a
     * key or the mere presence of a row can describe a person.
     */
    public Set<String> derivedFrom(Set<String> uris) {
        Set<String> servers =
                uris.stream()
                        .flatMap(it -> DatasetName.of(it).stream())
                        .map(DatasetName::namespace)
                        .collect(Collectors.toSet());
        Set<String> found = new TreeSet<>();
        // Like a task, a part without inputs can read anything on the server that it writes to.
        tables.keySet().stream()
                .filter(it -> table(it).blind() && servers.contains(table(it).name().namespace()))
                .forEach(found::add);
        Deque<String> open = new ArrayDeque<>(uris);
        open.addAll(found);
        while (!open.isEmpty()) {
            copies().readers(open.pop()).filter(found::add).forEach(open::add);
        }
        return found;
    }

    /** Returns the gaps that have no known table, given the URIs of the personal data. */
    public Map<String, String> gaps(Set<String> uris) {
        Map<String, String> gaps = new TreeMap<>();
        unknown.forEach((pipeline, why) -> gaps.put("the tables of '" + pipeline + "'", why));
        unrecorded.forEach((input, run) -> {
            if (uris.stream().anyMatch(it -> Copies.mayBe(input, it, schemes))) {
                gaps.put(
                        "the tables of run " + run,
                        "its task read personal data, and its record has expired");
            }
        });
        return gaps;
    }
}
