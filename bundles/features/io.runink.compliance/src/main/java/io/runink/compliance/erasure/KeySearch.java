package io.runink.compliance.erasure;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.lineage.DatasetName;
import io.runink.api.scheme.FileEncoding;
import io.runink.compliance.file.FilteredFileCopy;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.SourceFormat;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.service.preview.RowSearch;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Searches the key columns of files for a person. Each dataset is searched once for all its
 * partitions, however many runs read it.
 */
final class KeySearch {

    /** A value that matches more rows does not identify one person. */
    static final int ROWS_MAX = 10_000;

    /** The largest supported golden file. */
    private static final int GOLDEN_ROWS_MAX = 100_000;

    private final ServiceContext context;
    private final Supplier<RowSearch> rowSearch;
    private final SubjectKey key;
    private final Map<Query, Result> known = new HashMap<>();

    /**
     * The result for a dataset.
     *
     * @param gaps the reasons why it may have more rows of the person
     */
    record Result(Set<RowSearch.Found> rows, Set<String> gaps) {}

    private record Query(
            String herd,
            Path workspace,
            String uri,
            Map<String, List<String>> options,
            List<Field> keys,
            List<String> files) {}

    KeySearch(ServiceContext context, Supplier<RowSearch> rowSearch, SubjectKey key) {
        this.context = context;
        this.rowSearch = rowSearch;
        this.key = key;
    }

    private RowSearch.SourceState state(PipelineRun by, Node.Source source, String uri) {
        return rowSearch
                .get()
                .state(
                        context.caller(),
                        new RowSearch.Source(by.workspace(context.workspace()), source, uri));
    }

    /** Returns whether a source consists of files. Rows in external systems have no position. */
    boolean canRead(PipelineRun by, Node.Source source) {
        return state(by, source, by.uris(source)).file();
    }

    /**
     * Searches the current files of a source, in all partitions.
     *
     * @param keys the columns to compare
     */
    Result of(PipelineRun by, Node.Source source, List<Field> keys) {
        return find(by, source, by.uris(source), by.contract(source), keys);
    }

    /** Returns whether any file of a source exists. */
    boolean exists(PipelineRun by, Node.Source source) {
        return state(by, source, by.uris(source)).present();
    }

    private Result find(
            PipelineRun by, Node.Source source, String uri, Contract contract, List<Field> keys) {
        boolean present = state(by, source, uri).present();
        return known.computeIfAbsent(
                new Query(
                        by.run().herd(),
                        by.workspace(context.workspace()),
                        uri,
                        source.options(),
                        keys,
                        present ? versions(by, uri) : List.of()),
                _ -> {
                    Result result = new Result(new LinkedHashSet<>(), new LinkedHashSet<>());
                    RowSearch.Source files =
                            new RowSearch.Source(by.workspace(context.workspace()), source, uri);
                    for (Field column : present ? keys : List.<Field>of()) {
                        RowSearch.Search search =
                                new RowSearch.Search(
                                        by.run().herd(),
                                        files,
                                        contract,
                                        column,
                                        key.value(),
                                        ROWS_MAX);
                        try {
                            add(
                                    rowSearch.get().find(context.caller(), search),
                                    source,
                                    column,
                                    result);
                        } catch (RuninkException e) {
                            result.gaps().add(failure(e, column));
                        }
                    }
                    return result;
                });
    }

    /** Identifies the current content of a dataset's files. A result is reused until it changes. */
    private List<String> versions(PipelineRun by, String uri) {
        return DatasetUri.parse(uri).stream()
                .flatMap(it ->
                        DatasetFiles.of(it.resolve(by.workspace(context.workspace())).path())
                                .stream())
                .map(it -> {
                    try {
                        return it + FilteredFileCopy.identity(it);
                    } catch (IOException e) {
                        throw AtomicFile.unreadable(it.toString(), e);
                    }
                })
                .toList();
    }

    /** Only the code is reported: the message may quote the file. */
    private static String failure(RuninkException e, Field column) {
        Problem problem = e.problems().getFirst();
        if (problem.exit() == ExitStatus.REFUSED) {
            throw e;
        }
        return "the search in column '" + column.name() + "' failed with " + problem.code();
    }

    private void add(RowSearch.Matches matches, Node source, Field column, Result result) {
        matches.exact().forEach(it -> result.rows().add(position(source, it)));
        if (key.ignoresCase(column.name())) {
            matches.otherCase().forEach(it -> result.rows().add(position(source, it)));
        } else if (!matches.otherCase().isEmpty()) {
            result.gaps()
                    .add(
                            "column '%s' differs from the key only in case in %s, first in line %d"
                                    .formatted(
                                            column.name(),
                                            rows(matches.otherCase().size()),
                                            matches.otherCase().getFirst().line()));
        }
        if (matches.malformed() > 0) {
            result.gaps()
                    .add(
                            rows(matches.malformed())
                                    + " could not be parsed; correct or delete malformed rows");
        }
        if (result.rows().size() >= ROWS_MAX) {
            result.gaps().add("it has more than " + ROWS_MAX + " matching rows");
        }
    }

    static String rows(long count) {
        return count + (count == 1 ? " row" : " rows");
    }

    /**
     * Searches the current files of an output.
     *
     * @param keys the columns to compare
     */
    Result written(PipelineRun by, Node.Sink sink, List<Field> keys) {
        String uri = by.uris(sink);
        if (sink.options().containsKey("partition")) {
            // Each partition has a directory.
            uri += "**/*." + by.scheme(sink);
        }
        Node.Source files =
                new Node.Source(
                        sink.name(),
                        uri,
                        sink.contract(),
                        true,
                        new TreeMap<>(DatasetFiles.AS_STORED));
        return find(by, files, uri, by.contract(sink), keys);
    }

    /**
     * Looks for the key in the other personal columns of a run: a value that matches no subject key
     * may be an email address, for example.
     *
     * @return by dataset, the remedy that names the column
     */
    Map<String, String> inOtherColumns(PipelineRun by) {
        Map<String, String> found = new HashMap<>();
        for (Node.Source source : by.sources().toList()) {
            for (Field column : otherColumns(by.contract(source))) {
                if (!of(by, source, List.of(column)).rows().isEmpty()) {
                    found.put(by.dataset(context, source).uri(), specify(column));
                }
            }
        }
        for (Node.Sink sink : by.sinks().toList()) {
            DatasetName dataset = by.dataset(context, sink);
            if (!dataset.local() || !by.changesValues(sink)) {
                continue;
            }
            for (Field column : otherColumns(by.contract(sink))) {
                if (!written(by, sink, List.of(column)).rows().isEmpty()) {
                    found.put(dataset.uri(), specify(column));
                }
            }
        }
        return found;
    }

    private List<Field> otherColumns(Contract contract) {
        return PipelineRun.personal(contract).stream()
                .filter(_ -> !key.excludes(contract))
                .filter(it -> it.type().kind() == DataType.Kind.STRING)
                .filter(it -> !key.columns(contract).contains(it))
                .toList();
    }

    private static String specify(Field column) {
        return "column '%1$s' has the value; specify --column %1$s".formatted(column.name());
    }

    /** See {@link SourceFormat#inPart}. */
    static RowSearch.Found position(Node node, RowSearch.Found row) {
        return new RowSearch.Found(SourceFormat.inPart(node, row.file()), row.line());
    }

    SubjectKey key() {
        return key;
    }

    /**
     * Returns the lines of a golden input that have the key, read as by the source of that name.
     */
    Set<Long> inGolden(Path golden, VisiblePipelines all) {
        Set<Long> lines = new TreeSet<>();
        for (PipelineRun by : all.list()) {
            for (Node.Source source : by.sources().toList()) {
                String uri = by.scheme(source) + "://" + golden;
                Contract contract = by.contract(source);
                if (!golden.endsWith(source.name() + ".csv")
                        || FileEncoding.of(uri) != FileEncoding.CSV) {
                    continue;
                }
                RowSearch.Source file =
                        new RowSearch.Source(context.workspace().root(), source, uri);
                for (Field field : key.columns(contract)) {
                    RowSearch.Matches found =
                            rowSearch
                                    .get()
                                    .find(
                                            context.caller(),
                                            new RowSearch.Search(
                                                    by.run().herd(),
                                                    file,
                                                    contract,
                                                    field,
                                                    key.value(),
                                                    GOLDEN_ROWS_MAX));
                    found.exact().forEach(it -> lines.add(it.line()));
                    if (key.ignoresCase(field.name())) {
                        found.otherCase().forEach(it -> lines.add(it.line()));
                    }
                }
            }
        }
        return lines;
    }
}
