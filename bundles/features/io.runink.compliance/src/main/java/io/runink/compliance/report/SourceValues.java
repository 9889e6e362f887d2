package io.runink.compliance.report;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.Node;
import io.runink.api.error.RuninkException;
import io.runink.api.flow.ColumnLayout;
import io.runink.api.lineage.DatasetName;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.compliance.dependency.DatasetServices;
import io.runink.compliance.file.PersonalValues;
import io.runink.compliance.pipeline.AbsentColumns;
import io.runink.compliance.pipeline.EarlierRuns;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.RunInputs;
import io.runink.compliance.pipeline.SourceFormat;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.service.preview.RowScan;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.home.FileKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Salted digests of the personal values that runs have read, and could have leaked. */
final class SourceValues {

    /** Limits the rows that are sampled from each source. */
    private static final long ROWS_MAX = 10_000;

    @SuppressWarnings("InlineFormatString")
    private static final String DIGEST =
            """
            if (!Set.of(%s).contains(fold(column)) || value.length() < %d) return null;
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            String salt = Arguments.ALL.getFirst();
            byte[] sum = digest.digest((salt + value).getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(sum, 0, 16) + " " + column;
            """;

    /**
     * Files with personal columns.
     *
     * @param current whether a pipeline's latest run read them, so that they must be readable
     */
    private record PersonalFiles(
            PipelineRun by, Node.Source source, String files, boolean current) {

        SourceFormat format() {
            return new SourceFormat(by, source);
        }
    }

    private final ServiceContext context;
    private final DatasetServices datasets;
    private final PersonalValues values = PersonalValues.none();
    private final Set<String> compared = new TreeSet<>();

    /** The sources of personal data whose values have not been read, with the reasons. */
    private final Map<String, String> scope = new HashMap<>();

    /** By URI and by the part of the files. Each reader may mark other columns. */
    private final Map<String, Map<String, List<PersonalFiles>>> readable = new LinkedHashMap<>();

    private final Map<String, String> unsearched = new TreeMap<>();

    /** Reads the sources of all versions of the pipelines, and of their unfinished runs. */
    SourceValues(
            ServiceContext context, DatasetServices datasets, VisiblePipelines all, String herd) {
        this.context = context;
        this.datasets = datasets;
        all.list().forEach(it -> add(it, true));
        // The values of a file that was deleted since are unknown, like those of deleted rows.
        for (PipelineRun by : all.earlier()) {
            by.sources()
                    .filter(it -> exists(by.dataset(context, it)))
                    .forEach(it -> add(by, it, false));
        }
        all.others().stream()
                .filter(it -> it.selectable() && exists(it.by().dataset(context, it.node())))
                .forEach(it -> add(it.by(), it.node(), false));
        addUnfinished(herd);

        readable.forEach((uri, parts) -> {
            if (parts.values().stream().filter(it -> !read(uri, it)).toList().isEmpty()) {
                scope.remove(uri);
            }
        });
        new AbsentColumns(context, datasets)
                .in(all.list(), _ -> true)
                .forEach(unsearched::putIfAbsent);
        // A source without a header line may read one as a row.
        all.identifiers().forEach(values::remove);
        scope.forEach(unsearched::putIfAbsent);
    }

    PersonalValues values() {
        return values;
    }

    /** Returns the URIs of the datasets whose values were requested. */
    List<String> sources() {
        return readable.keySet().stream().sorted().toList();
    }

    /** Returns the names of the columns that have a searchable value. */
    List<String> compared() {
        return List.copyOf(compared);
    }

    /** Returns the sources and runs whose values are not all known, with the reasons. */
    Map<String, String> unsearched() {
        return unsearched;
    }

    /** Runs that did not complete have no outputs, but their logs may contain values. */
    private void addUnfinished(String herd) {
        Set<List<Object>> seen = new HashSet<>();
        for (RunRecord run : new PastRuns(context).latestOfEach()) {
            if (run.status() == RunStatus.COMPLETED
                    || run.status() == RunStatus.PENDING
                    || !(herd.isEmpty() || run.herd().equals(herd))
                    || !seen.add(List.of(PastRuns.version(run), run.partition()))) {
                continue;
            }
            Dag dag = PipelineRun.storedDag(context.kernel(), context.compiler(), run);
            if (dag != null) {
                add(new PipelineRun(run, dag, List.of()), false);
            } else if (Files.exists(
                    FileKind.LOGS.in(context.kernel().home()).resolve("runs").resolve(run.run()))) {
                unsearched.put("run " + run.run(), "it has a log, but its DAG is unavailable");
            }
        }
    }

    private void add(PipelineRun by, boolean current) {
        by.sources().forEach(it -> add(by, it, current));
    }

    private void add(PipelineRun by, Node.Source source, boolean current) {
        DatasetName dataset = by.dataset(context, source);
        if (PipelineRun.personal(by.contract(source)).isEmpty()) {
            if (!EarlierRuns.personal(by.contract(source)) && RunInputs.hasPersons(by, source)) {
                unsearched.put(dataset.uri(), "a step produces its personal values");
            }
        } else if (!dataset.local()) {
            scope.put(dataset.uri(), "its values are in an external system");
        } else {
            add(dataset.uri(), new PersonalFiles(by, source, dataset.name(), current));
            EarlierRuns.otherPartitions(context, by, source)
                    .ifPresent(it ->
                            add(
                                    "file://" + it,
                                    new PersonalFiles(by, source, it.toString(), false)));
        }
    }

    private void add(String uri, PersonalFiles files) {
        scope.put(uri, "only the values of its first " + ROWS_MAX + " rows were compared");
        readable.computeIfAbsent(uri, _ -> new LinkedHashMap<>())
                .computeIfAbsent(SourceFormat.part(files.source), _ -> new ArrayList<>())
                .add(files);
    }

    /** Adds the values of files, and returns whether all rows were read. */
    private boolean read(String uri, List<PersonalFiles> readers) {
        String columns =
                PersonalValues.literals(readers.stream().flatMap(it -> it.format().personal()));
        Set<ColumnLayout> layouts = new HashSet<>();
        boolean complete = true;
        for (PersonalFiles it : readers) {
            if (layouts.add(ColumnLayout.of(it.source))) {
                complete &= read(uri, it, columns, !it.current && layouts.size() > 1);
            }
        }
        return complete;
    }

    /**
     * Reads files in one layout.
     *
     * @param superseded whether another layout was read, so that this one need not fit anymore
     */
    private boolean read(String uri, PersonalFiles it, String columns, boolean superseded) {
        RowScan.Scan scan =
                new RowScan.Scan(
                        it.by.run().herd(),
                        context.workspace().root(),
                        it.by.scheme(it.source) + "://" + it.files,
                        ROWS_MAX,
                        "return false;",
                        DIGEST.formatted(columns, PersonalValues.LENGTH_MIN),
                        it.format().options(),
                        true,
                        List.of(values.salt()));
        try {
            RowScan.Findings found = datasets.scan().get().scan(context.caller(), scan);
            found.values().stream()
                    .map(line -> line.split(" ", 2))
                    .forEach(parts -> {
                        values.columns().put(parts[0], parts[1]);
                        compared.add(parts[1]);
                    });
            return found.complete();
        } catch (RuninkException e) {
            String code = e.problems().getFirst().code();
            if (it.current && !SourceFormat.headerChanged(code)) {
                throw e;
            }
            if (SourceFormat.partRemoved(it.by, it.source, code)
                    || (superseded && SourceFormat.headerChanged(code))) {
                return true;
            }
            // Only the code is reported: the message may quote a file.
            unsearched.put(uri, "reading it failed with " + code);
            return false;
        }
    }

    private static boolean exists(DatasetName dataset) {
        return !dataset.local() || !DatasetFiles.of(Path.of(dataset.name())).isEmpty();
    }
}
