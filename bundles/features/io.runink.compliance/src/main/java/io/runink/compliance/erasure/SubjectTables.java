package io.runink.compliance.erasure;

import io.runink.api.barn.BarnCommand;
import io.runink.api.contract.DataType;
import io.runink.api.dag.Authority;
import io.runink.api.dag.Node;
import io.runink.api.dag.TaskNode;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.lineage.DatasetName;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.plan.ErasureWork;
import io.runink.api.plan.ErasureWork.Result;
import io.runink.api.run.Bindings;
import io.runink.api.scheme.Schemes;
import io.runink.compliance.cluster.ErasureLock;
import io.runink.compliance.dependency.DatasetServices;
import io.runink.compliance.file.PersonalValues;
import io.runink.compliance.pipeline.KeyColumns;
import io.runink.compliance.pipeline.LegalHolds;
import io.runink.compliance.pipeline.OtherSource;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.compliance.table.KeyForms;
import io.runink.compliance.table.TableColumns;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetRecords;
import io.runink.service.preview.RowRemoval;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.history.DatasetChangeLog;
import io.runink.servicekit.history.StoredDatasets;
import io.runink.spi.connector.ColumnNames;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts a person's rows in the tables that pipelines read and write, and deletes them from those
 * that they write. One slice handles all tables that have the same login.
 */
final class SubjectTables {

    /**
     * A table, with the latest run that used it.
     *
     * @param node a sink, or a source if the rows are only counted
     * @param keys the key columns of that run
     * @param complete whether these find all rows of the person
     * @param held the reason for a legal hold; empty for none
     * @param gap why it is not complete, and the remedy; empty if no particular reason is known
     */
    record Table(
            DatasetName dataset,
            PipelineRun by,
            Node node,
            List<ErasureWork.Key> keys,
            boolean complete,
            String held,
            TableColumns columns,
            String gap) {

        Table(
                DatasetName dataset,
                PipelineRun by,
                Node node,
                List<ErasureWork.Key> keys,
                boolean complete,
                String held) {
            this(dataset, by, node, keys, complete, held, TableColumns.NONE, "");
        }

        /**
         * Combines two uses. Only the later keys count: an earlier one may have been a mistake that
         * would select the rows of other persons. Old rows still have the earlier masks.
         */
        private Table and(Table later, String hold) {
            List<ErasureWork.Key> merged = new ArrayList<>();
            for (ErasureWork.Key it : later.keys) {
                merged.add(
                        it.plus(
                                keys.stream()
                                        .filter(old -> same(old, it))
                                        .filter(_ ->
                                                it.column().type().kind() == DataType.Kind.STRING)
                                        .flatMap(old -> old.forms().stream())
                                        .toList()));
            }
            boolean kept =
                    keys.stream().allMatch(old -> merged.stream().anyMatch(it -> same(old, it)));
            return new Table(
                    dataset,
                    later.by,
                    later.node,
                    merged,
                    complete && later.complete && kept,
                    hold,
                    later.columns,
                    later.gap.isEmpty() ? gap : later.gap);
        }

        /** Combines the uses by two pipelines, each of which may declare a legal hold. */
        private Table andOther(Table later) {
            String hold = held.isEmpty() ? later.held : held;
            return later.keys.isEmpty() ? with(false, hold) : and(later, hold).reading(columns);
        }

        private Set<String> keyNames() {
            return keys.stream()
                    .map(it -> ColumnNames.sourceName(it.column()))
                    .collect(Collectors.toSet());
        }

        private Table with(boolean covered, String hold) {
            return new Table(dataset, by, node, keys, covered, hold, columns, gap);
        }

        private Table reading(TableColumns more) {
            return new Table(dataset, by, node, keys, complete, held, columns.plus(more), gap);
        }

        private static boolean same(ErasureWork.Key old, ErasureWork.Key now) {
            String name = ColumnNames.fold(ColumnNames.sourceName(old.column()));
            return Stream.concat(
                            Stream.of(ColumnNames.sourceName(now.column())),
                            Stream.ofNullable(now.column().was()))
                    .anyMatch(it -> ColumnNames.fold(it).equals(name));
        }
    }

    /** The reading or writing of a table by one pipeline, in all of its versions. */
    private record Use(Place place, String herd, String pipeline, boolean writes) {}

    /** Tables of one name are searched separately if their logins or warehouses may differ. */
    private record Place(DatasetName dataset, String table, String catalog) {}

    /** Tables that one slice may reach. A connection grants its hosts only for its own tables. */
    private record Login(String herd, String scheme, String connection, Authority authority) {}

    private final ServiceContext context;
    private final DatasetServices datasets;
    private final SubjectKey key;
    private final List<PipelineRun> runs;
    private final DatasetRecords records;
    private final KeyForms forms;
    private final List<OtherSource> others = new ArrayList<>();

    /**
     * Creates the search.
     *
     * @param runs oldest first
     */
    SubjectTables(
            ServiceContext context,
            DatasetServices datasets,
            SubjectKey key,
            List<PipelineRun> runs) {
        this.context = context;
        this.datasets = datasets;
        this.key = key;
        this.runs = runs;
        this.records = StoredDatasets.read(context);
        DatasetChangeLog log = new DatasetChangeLog(context);
        this.forms =
                new KeyForms(
                        records, (herd, name) -> log.fingerprint(datasets.masks(), herd, name));
    }

    /** Adds the source tables that only earlier runs have selected. */
    SubjectTables including(List<OtherSource> sources) {
        sources.stream().filter(OtherSource::selectable).forEach(others::add);
        return this;
    }

    /**
     * Searches the tables whose connectors support it.
     *
     * @param delete whether to delete the rows first, except in sources and under a legal hold
     */
    Map<Table, Result> run(boolean delete) {
        return run(tables(), it -> work(it, delete, null));
    }

    /**
     * Digests the personal values of the tables whose connectors can search.
     *
     * @param among see {@link ErasureWork.Values#among}
     */
    Map<Table, Result> digests(String salt, List<String> among) {
        return run(
                tables().stream().filter(it -> !it.columns().values().isEmpty()).toList(),
                it ->
                        work(
                                it,
                                false,
                                new ErasureWork.Values(
                                        salt,
                                        it.columns().values(),
                                        PersonalValues.LENGTH_MIN,
                                        among)));
    }

    private Map<Table, Result> run(Collection<Table> all, Function<Table, ErasureWork.Table> task) {
        Map<Login, List<Table>> logins =
                all.stream()
                        .filter(it -> !it.keys().isEmpty())
                        .collect(
                                Collectors.groupingBy(
                                        SubjectTables::login,
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        Map<Table, Result> results = new LinkedHashMap<>();
        logins.forEach((login, tables) -> results.putAll(run(login, tables, task)));
        results.values().removeIf(it -> !it.supported());
        return results;
    }

    private static Login login(Table table) {
        PipelineRun by = table.by();
        return new Login(
                by.run().herd(),
                by.scheme(table.node()),
                Bindings.connection(by.dag(), table.node()),
                by.dag().authority(table.node().name()));
    }

    /** Returns the tables of all pipelines. */
    Collection<Table> tables() {
        Map<Use, Table> uses = uses();
        Map<Place, Table> read = new LinkedHashMap<>();
        Map<Place, Table> written = new LinkedHashMap<>();
        Map<String, Set<String>> latestKeys = new HashMap<>();
        Set<List<Object>> sources = new HashSet<>();
        uses.forEach((use, table) -> {
            (use.writes() ? written : read).merge(use.place(), table, Table::andOther);
            if (!use.writes()) {
                sources.add(List.of(use.place().table(), use.herd(), use.pipeline()));
            } else if (!table.keys().isEmpty()) {
                latestKeys.put(use.place().table(), table.keyNames());
            }
        });
        for (Use use : uses.keySet()) {
            String table = use.place().table();
            // A pipeline that writes back to its source has not created the rows there.
            if (use.writes() && sources.contains(List.of(table, use.herd(), use.pipeline()))) {
                written.keySet().removeIf(it -> it.table().equals(table));
            }
        }
        // Two places may be one table, for which only the latest keys are known to be right.
        written.values()
                .removeIf(it ->
                        !it.keys().isEmpty()
                                && !it.keyNames().equals(latestKeys.get(identity(it))));
        Map<Place, Table> all = new LinkedHashMap<>(written);
        read.forEach(all::putIfAbsent);
        // The search of one table says nothing about another of the same name.
        Set<DatasetName> omitted =
                uses.keySet().stream()
                        .map(Use::place)
                        .filter(it -> !all.containsKey(it) || all.get(it).keys().isEmpty())
                        .map(Place::dataset)
                        .collect(Collectors.toSet());
        return all.values().stream()
                .map(it -> omitted.contains(it.dataset()) ? it.with(false, it.held()) : it)
                .toList();
    }

    /** Lineage has a name for each spelling of a table. */
    private String identity(Table table) {
        return DatasetOverlap.identity(
                table.by().absolute(context, table.node()), table.by().schemes(context));
    }

    /** Returns the uses of tables, least recent first. */
    private Map<Use, Table> uses() {
        Map<Use, Table> uses = new LinkedHashMap<>();
        LegalHolds holds = new LegalHolds(context, runs);
        List<Map.Entry<PipelineRun, Node>> ends = new ArrayList<>();
        others.forEach(it -> ends.add(Map.entry(it.by(), it.node())));
        runs.forEach(by -> by.ends().forEach(it -> ends.add(Map.entry(by, it))));
        for (Map.Entry<PipelineRun, Node> end : ends) {
            PipelineRun by = end.getKey();
            Node node = end.getValue();
            if (isTable(by, node)) {
                boolean sink = node instanceof Node.Sink;
                Table table = table(by, node, holds);
                Place place =
                        new Place(
                                table.dataset(),
                                identity(table),
                                DatasetOverlap.catalog(
                                        node, by.absolute(context, node), by.schemes(context)));
                Use use = new Use(place, by.run().herd(), by.run().scenario(), sink);
                Table before = uses.remove(use);
                if (before == null) {
                    uses.put(use, table);
                } else if (before.by().run().run().equals(by.run().run())) {
                    uses.put(use, before.andOther(table));
                } else {
                    uses.put(use, before.and(table, table.held()));
                }
            }
        }
        return uses;
    }

    private boolean isTable(PipelineRun by, Node node) {
        boolean source = node instanceof Node.Source;
        boolean query =
                node instanceof Node.Source it
                        && (it.options().containsKey("query") || TaskNode.of(it).isPresent());
        DatasetName dataset = by.dataset(context, node);
        // Discarded output has no namespace.
        return !query
                && !dataset.local()
                && !dataset.namespace().isEmpty()
                && context.plugins()
                        .descriptor(by.scheme(node), source ? "source" : "sink")
                        .filter(it -> it.remote() && !it.storage())
                        .isPresent();
    }

    private Table table(PipelineRun by, Node node, LegalHolds holds) {
        Schemes schemes = by.schemes(context);
        List<DatasetRecord> stored =
                Dataset.of(by.run().herd(), by.allPartitions(context, node), schemes)
                        .map(it -> records.overlapping(it, schemes))
                        .orElse(List.of());
        KeyColumns declared = KeyColumns.of(context.plugins(), key, by, node);
        KeyForms.Found found = forms.of(by.run().herd(), stored, declared.keys());
        TableColumns columns = TableColumns.of(context.plugins(), key, by, node, declared.keys());
        String gap = found.gap().isEmpty() ? columns.gap() : found.gap();
        if (node instanceof Node.Source
                && declared.keys().stream().anyMatch(it -> !it.forms().isEmpty())
                && stored.stream().allMatch(it -> it.layers().isEmpty())) {
            gap =
                    "only its contract states the mask of its key, so the secret is unknown;"
                            + " search it yourself";
        }
        DatasetName dataset = by.dataset(context, node);
        return new Table(
                dataset,
                by,
                node,
                found.keys(),
                declared.complete()
                        && gap.isEmpty()
                        && (node instanceof Node.Source || by.hasOneDataset(context, node)),
                holds.reason(by, node, dataset),
                columns,
                gap);
    }

    private Map<Table, Result> run(
            Login login, List<Table> tables, Function<Table, ErasureWork.Table> task) {
        String secret = HeldKey.name(ErasureRequests.newId());
        ErasureWork work = new ErasureWork(secret, tables.stream().map(task).toList());
        Map<Table, Result> results = new LinkedHashMap<>();
        try {
            List<Result> found = run(new RowRemoval.Tables(login.herd(), login.authority(), work));
            tables.forEach(it -> results.put(it, found.get(results.size())));
        } catch (RuninkException e) {
            Problem problem = e.problems().getFirst();
            String text = problem.code() + " " + problem.message() + "; " + problem.remedy();
            tables.forEach(it -> results.put(it, Result.failed(0, text)));
        }
        return results;
    }

    /** The key reaches the slice through the vault, because a DAG is stored unencrypted. */
    private List<Result> run(RowRemoval.Tables tables) {
        String secret = tables.work().secret();
        // A request removes keys that belong to no erasure, since a crash may have left them.
        synchronized (ErasureLock.LOCAL) {
            byte[] value = key.value().getBytes(StandardCharsets.UTF_8);
            try {
                datasets.secrets().get().put(context.who(), tables.herd(), secret, value);
            } finally {
                Arrays.fill(value, (byte) 0);
            }
            try {
                return datasets.removal().get().erase(context.caller(), tables);
            } finally {
                context.barn().submit(new BarnCommand.RemoveSecret(tables.herd(), secret));
            }
        }
    }

    private ErasureWork.Table work(
            Table table, boolean delete, ErasureWork.@Nullable Values values) {
        Node node = table.node();
        return new ErasureWork.Table(
                table.by().absolute(context, node),
                node instanceof Node.Sink sink ? sink.options() : ((Node.Source) node).options(),
                table.by().dag().authority(node.name()).secrets(),
                table.keys(),
                delete && node instanceof Node.Sink && table.held().isEmpty(),
                table.columns().versions(),
                values);
    }
}
