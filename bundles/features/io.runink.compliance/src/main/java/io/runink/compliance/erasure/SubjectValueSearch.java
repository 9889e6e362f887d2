package io.runink.compliance.erasure;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.error.RuninkException;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnLayout;
import io.runink.api.flow.ColumnOrigin;
import io.runink.api.flow.SubjectScope;
import io.runink.compliance.dependency.DatasetServices;
import io.runink.compliance.file.JsonRow;
import io.runink.compliance.file.PersonalValues;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.SourceFormat;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.service.compliance.ComplianceError;
import io.runink.service.preview.RowScan;
import io.runink.service.preview.RowSearch;
import io.runink.servicekit.context.ServiceContext;
import io.runink.spi.connector.ColumnNames;
import io.runink.support.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the values that identify a person in text: those of the person's personal columns that no
 * other person has.
 */
record SubjectValueSearch(
        ServiceContext context, DatasetServices datasets, SubjectKey key, List<PipelineRun> all) {

    /**
     * The arguments of all scans are the salt, the digests of the key with and without folded case,
     * and the digests of the person's values that have been found.
     */
    @SuppressWarnings("InlineFormatString")
    private static final String CHOSEN =
            """
            for (Map.Entry<String, String> it : row.entrySet()) {
                String column = fold(it.getKey());
                if (!Set.of(%s).contains(column)) continue;
                boolean caseless = Set.of(%s).contains(column);
                String value = it.getValue();
                if (caseless) value = value.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
                String text = Arguments.ALL.getFirst() + value;
                MessageDigest digest = MessageDigest.getInstance("SHA-256");
                byte[] sum = digest.digest(text.getBytes(StandardCharsets.UTF_8));
                String key = Arguments.ALL.get(caseless ? 1 : 2);
                if (HexFormat.of().formatHex(sum).equals(key)) return true;
            }
            return false;
            """;

    private static final String DIGEST =
            """
            if (!Set.of(%s).contains(fold(column)) || value.length() < %d) return null;
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            String salt = Arguments.ALL.getFirst();
            byte[] sum = digest.digest((salt + value).getBytes(StandardCharsets.UTF_8));
            String digested = HexFormat.of().formatHex(sum, 0, 16);
            """;

    /** Emits the values in the person's rows. */
    private static final String OWN =
            DIGEST
                    + """
                    return chosen ? digested + " " + column : null;
                    """;

    /** Emits those values that also occur in rows of other persons, once each. */
    private static final String SHARED =
            """
            class Own {
                static final Set<String> ALL =
                        Set.copyOf(Arguments.ALL.subList(3, Arguments.ALL.size()));
                static final Set<String> TOLD =
                        java.util.concurrent.ConcurrentHashMap.newKeySet();
            }
            if (chosen) return null;
            """
                    + DIGEST
                    + """
                    return Own.ALL.contains(digested) && Own.TOLD.add(digested) ? digested : null;
                    """;

    /**
     * Returns the names of the key columns of a node. An equal value in another column is not a
     * match: order 7 is not customer 7.
     *
     * @param node its name; the result is empty if the DAG has no such node
     */
    static Set<String> keyColumns(SubjectKey key, Dag dag, String node) {
        Set<String> names = namedLikeKeys(key, dag, node);
        ColumnLabels labels = ColumnLabels.of(dag);
        List<Node> sides =
                labels.flow().node(node).filter(it -> !(it instanceof Node.Dlq)).stream()
                        .flatMap(it ->
                                Stream.concat(
                                        Stream.of(it), labels.flow().inputs(it).stream().limit(1)))
                        .toList();
        // After a join, a column of the other input may have the name of the key.
        names.removeIf(name -> {
            List<ColumnOrigin> origins =
                    sides.stream().flatMap(it -> labels.origins(it, name).stream()).toList();
            return !origins.isEmpty()
                    && origins.stream().noneMatch(it -> key.matches(labels, it))
                    && sides.stream()
                            .flatMap(it -> key.columns(labels.flow().output(it)).stream())
                            .noneMatch(
                                    it -> name.equals(it.name()) || name.equals(it.sourceName()));
        });
        return names;
    }

    private static Set<String> namedLikeKeys(SubjectKey key, Dag dag, String node) {
        return dag.nodes().stream()
                .filter(it -> it.name().equals(node))
                .flatMap(it ->
                        switch (it) {
                            case Node.Source source -> Stream.of(source.contract());
                            case Node.Step step -> Stream.of(step.input(), step.output());
                            case Node.Sink sink -> Stream.of(sink.contract());
                            case Node.Dlq _ -> dag.contracts().stream().map(Contract::name);
                        })
                .map(dag::contract)
                // An inferred contract has the columns of the contracts that it derives from.
                .flatMap(it ->
                        it.inferred() && !it.referenced()
                                ? dag.contracts().stream()
                                : Stream.of(it))
                .flatMap(it -> key.columns(it).stream())
                .flatMap(it -> Stream.of(it.name(), ColumnNames.sourceName(it)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the key columns of the nodes with that name in all pipelines. */
    Set<String> keyColumns(String node) {
        return all.stream()
                .flatMap(it -> keyColumns(key, it.dag(), node).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Fails if no contract has a column to compare.
     *
     * @param complete whether all pipelines are known; if not, an unknown one may have the column
     */
    void requireColumns(List<PipelineRun> runs, boolean complete) {
        if (!complete
                || Stream.concat(all.stream(), runs.stream())
                        .flatMap(it -> it.dag().contracts().stream())
                        .anyMatch(it -> !key.scope().columns(it).isEmpty())) {
            return;
        }
        throw key.column().isEmpty()
                ? ComplianceError.NO_KEY.exception(
                        "no pipeline that has run uses a contract with a subject key",
                        "add the label 'subject-key', or specify a personal column with --column")
                : ComplianceError.NO_KEY.exception(
                        "no pipeline that has run uses a contract with the personal column '"
                                + key.column()
                                + "'",
                        "list the personal columns with 'runi compliance personal'");
    }

    /** Returns whether a row has the key in one of the columns. */
    boolean has(JsonRow values, Set<String> columns) {
        return columns.stream()
                .anyMatch(it ->
                        key.ignoresCase(it)
                                ? resembles(values, Set.of(it))
                                : text(values, it).equals(key.value()));
    }

    /** Like {@link #has}, but always ignores case. */
    boolean resembles(JsonRow values, Set<String> columns) {
        String folded = RowSearch.foldCase(key.value());
        return columns.stream().anyMatch(it -> RowSearch.foldCase(text(values, it)).equals(folded));
    }

    private static String text(JsonRow values, String column) {
        return values.text(column).strip();
    }

    /** Returns whether a line of JSON has the key in one of the columns. */
    boolean inLine(String text, Set<String> keys) {
        try {
            byte[] line = text.getBytes(StandardCharsets.ISO_8859_1);
            JsonRow row = JsonRow.parse(line);
            return has(row, keys) || has(row.member("record"), keys);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Files, and a pipeline that reads them.
     *
     * @param readers all their sources, since each contract may mark other columns
     */
    private record Read(PipelineRun by, Node.Source source, List<SourceFormat> readers) {

        String names(Function<Contract, Stream<Field>> columns) {
            return PersonalValues.literals(
                    readers.stream().flatMap(it -> it.scanned(columns.apply(it.contract()))));
        }
    }

    /**
     * Returns the digests of the values in files and tables that only this person has. All rows are
     * compared.
     *
     * @param unread receives the tables whose values are missing, with the reasons
     */
    PersonalValues words(VisiblePipelines pipelines, Map<String, String> unread) {
        List<PipelineRun> runs =
                pipelines.versions().stream()
                        .sorted(Comparator.comparing(it -> it.run().started()))
                        .toList();
        SubjectTables tables =
                new SubjectTables(context, datasets, key, runs).including(pipelines.others());
        return words((salt, among) -> {
            Map<String, String> found = new HashMap<>();
            tables.digests(salt, among)
                    .forEach((table, result) -> {
                        if (result.digests() != null) {
                            found.putAll(result.digests());
                        } else {
                            // A slice of an earlier release ignores the request, and reports no
                            // failure.
                            String why =
                                    result.failure().isEmpty()
                                            ? "an older node; upgrade it"
                                            : result.failure();
                            unread.put(
                                    table.dataset().uri(), "reading its values failed with " + why);
                        }
                    });
            return found;
        });
    }

    private PersonalValues words(BiFunction<String, List<String>, Map<String, String>> tables) {
        PersonalValues words = PersonalValues.none();
        words.columns().putAll(tables.apply(words.salt(), List.of()));
        List<Read> read = read();
        for (Read it : read) {
            for (String found : scan(it, words, OWN, List.of())) {
                String[] parts = found.split(" ", 2);
                words.columns().put(parts[0], parts[1]);
            }
        }
        if (!words.columns().isEmpty()) {
            List<String> own = List.copyOf(words.columns().keySet());
            for (Read it : read) {
                scan(it, words, SHARED, own).forEach(words.columns()::remove);
            }
            words.columns().keySet().removeAll(tables.apply(words.salt(), own).keySet());
        }
        return words;
    }

    /** Returns the existing sources with key columns, each once. */
    private List<Read> read() {
        Map<List<Object>, List<SourceFormat>> readers = new HashMap<>();
        Map<List<Object>, Read> read = new LinkedHashMap<>();
        for (PipelineRun by : all) {
            for (Node.Source source : by.sources().toList()) {
                List<Object> place =
                        List.of(
                                by.allPartitions(context, source),
                                SourceFormat.part(source),
                                ColumnLayout.readsByPosition(source));
                List<SourceFormat> its = readers.computeIfAbsent(place, _ -> new ArrayList<>());
                Contract contract = by.contract(source);
                // The latest version comes first, and only its positions describe the file.
                if (!ColumnLayout.readsByPosition(source)
                        || its.stream()
                                .noneMatch(it ->
                                        it.by().samePipeline(by)
                                                && it.contract().id().equals(contract.id()))) {
                    its.add(new SourceFormat(by, source));
                }
                if (!key.columns(contract).isEmpty()
                        && new KeySearch(context, datasets.search(), key).exists(by, source)) {
                    read.putIfAbsent(place, new Read(by, source, its));
                }
            }
        }
        return List.copyOf(read.values());
    }

    private static Stream<String> identifying(SourceFormat it) {
        return Stream.concat(
                it.personal(), it.scanned(SubjectScope.declared(it.contract()).stream()));
    }

    private List<String> scan(Read read, PersonalValues words, String code, List<String> own) {
        PipelineRun by = read.by();
        SourceFormat format = new SourceFormat(by, read.source());
        String chosen =
                CHOSEN.formatted(
                        read.names(it -> key.columns(it).stream()),
                        read.names(it ->
                                key.columns(it).stream()
                                        .filter(column -> key.ignoresCase(column.name()))));
        String columns =
                PersonalValues.literals(
                        read.readers().stream().flatMap(SubjectValueSearch::identifying));
        List<String> arguments = new ArrayList<>();
        arguments.add(words.salt());
        arguments.add(Sha256.hex(words.salt() + RowSearch.foldCase(key.value())));
        arguments.add(Sha256.hex(words.salt() + key.value()));
        arguments.addAll(own);
        RowScan.Scan scan =
                new RowScan.Scan(
                        by.run().herd(),
                        by.workspace(context.workspace()),
                        by.uris(read.source()),
                        Long.MAX_VALUE,
                        chosen,
                        code.formatted(columns, PersonalValues.LENGTH_MIN),
                        format.options(),
                        true,
                        arguments);
        try {
            return datasets.scan().get().scan(context.caller(), scan).values();
        } catch (RuninkException e) {
            String error = e.problems().getFirst().code();
            // The search for the key fails in the same way, and reports the source.
            if (SourceFormat.partRemoved(by, read.source(), error)
                    || SourceFormat.headerChanged(error)) {
                return List.of();
            }
            throw e;
        }
    }
}
