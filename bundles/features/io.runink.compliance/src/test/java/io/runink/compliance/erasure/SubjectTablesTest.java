package io.runink.compliance.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.Masking;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.DatasetName;
import io.runink.api.plan.ErasureWork;
import io.runink.api.plan.ErasureWork.Result;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.compliance.ComplianceFixture;
import io.runink.compliance.pipeline.EarlierRuns;
import io.runink.compliance.pipeline.KeyColumns;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.compliance.proof.Coverage;
import io.runink.compliance.proof.Searches;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.testing.FakePlugins;
import io.runink.servicekit.testing.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rows of a table are deleted only by columns that are known to identify the person. */
final class SubjectTablesTest {

    private static final String TABLE = "store://db:5000/visits";
    private static final SubjectKey ADA = SubjectKey.of("ada", "", List.of());
    private static final Node.Sink SINK =
            new Node.Sink(
                    "table", TABLE, "Written", new TreeMap<>(Map.of("mode", List.of("upsert"))));

    private ComplianceFixture bench;
    private ServiceContext context;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        bench = new ComplianceFixture(root);
        bench.store();
        context = bench.context();
    }

    private static Contract contract(String name, String javaClass, Map<String, String> labels) {
        DataType text = DataType.of(DataType.Kind.STRING);
        return new Contract(
                name,
                "visit",
                "1.0.0",
                "",
                javaClass,
                List.of(
                        new Field("id", "id", text, false, null, null),
                        new Field("room", "room", text, false, null, null)),
                List.of(),
                null,
                null,
                null,
                List.of(),
                new TreeMap<>(labels));
    }

    /** Returns a run with one step, whose table has the column {@code id} from an origin. */
    private static PipelineRun run(
            String step, Map<String, List<String>> parameters, String origin, String how) {
        DataFlow flow =
                new DataFlow(
                        "inn",
                        "Load",
                        "1",
                        Instant.EPOCH,
                        DatasetName.of(TABLE).orElseThrow(),
                        List.of(DatasetName.of(Path.of("/in.csv"))),
                        new TreeMap<>(
                                Map.of(
                                        "id",
                                        List.of(
                                                new DataFlow.Origin(
                                                        0, origin, how.equals("masked"), how)))));
        Node.Work work = new Node.Work.Plug(step, new TreeMap<>(parameters));
        return new PipelineRun(
                new RunRecord(
                        "1",
                        "inn",
                        "Load",
                        "sha256:00",
                        List.of(),
                        Instant.EPOCH,
                        RunStatus.COMPLETED,
                        List.of(),
                        null,
                        null),
                new Dag(
                        Dag.FORMAT,
                        "Load",
                        "inn",
                        new TreeMap<>(),
                        List.of(
                                contract("Visit", "Visit", Map.of("subject-key", "id")),
                                contract("Written", "", Map.of())),
                        List.of(
                                new Node.Source("in", "csv://in.csv", "Visit", true),
                                new Node.Step("step", work, "Visit", "Written", false),
                                SINK),
                        List.of(
                                new Edge("in", "step", Edge.Kind.ROWS, "Visit"),
                                new Edge("step", "table", Edge.Kind.ROWS, "Written")),
                        List.of(),
                        new TreeMap<>()),
                List.of(flow));
    }

    private List<ErasureWork.Key> keys(PipelineRun by) {
        return KeyColumns.of(context.plugins(), ADA, by, SINK).keys();
    }

    private static PipelineRun masked(String parameter, String value) {
        return run(
                "mask",
                Map.of("columns", List.of("id"), parameter, List.of(value)),
                "id",
                "masked");
    }

    @Test
    void aColumnThatOnlyHasTheNameOfTheKeyIsNotCompared() {
        assertThat(keys(run("select", Map.of(), "id", "passed on"))).hasSize(1);
        assertThat(
                        keys(
                                run(
                                        "rename",
                                        Map.of("id", List.of("room"), "room", List.of("room")),
                                        "room",
                                        "passed on")))
                .isEmpty();
        assertThat(keys(run("derive", Map.of("id", List.of("id + 1")), "id", "by derive: id + 1")))
                .isEmpty();
    }

    @Test
    void onlyMasksThatDistinguishPersonsAreCompared() {
        assertThat(keys(masked("key", "names")).getFirst().masks())
                .containsExactly(new ErasureWork.Mask(Masking.PSEUDONYM, "names"));
        assertThat(keys(masked("with", "partial"))).isEmpty();
        assertThat(keys(masked("to", "3"))).isEmpty();
    }

    /** Returns a run that copies a source to a sink, with one contract. */
    private static PipelineRun copy(String id, String source, Node.Sink sink, Contract contract) {
        return copy("inn", id, source, sink, contract);
    }

    private static PipelineRun copy(
            String herd, String id, String source, Node.Sink sink, Contract contract) {
        return new PipelineRun(
                new RunRecord(
                        id,
                        herd,
                        "Load",
                        Samples.DIGEST,
                        List.of(),
                        Instant.EPOCH,
                        RunStatus.COMPLETED,
                        List.of(),
                        null,
                        null),
                new Dag(
                        Dag.FORMAT,
                        "Load",
                        "inn",
                        new TreeMap<>(),
                        List.of(contract),
                        List.of(new Node.Source("in", source, "Written", true), sink),
                        List.of(new Edge("in", "table", Edge.Kind.ROWS, "Written")),
                        List.of(),
                        new TreeMap<>()),
                List.of());
    }

    private static Contract keyed(String column) {
        return contract("Written", "Written", Map.of("subject-key", column));
    }

    /** Returns the table that two versions of a pipeline have written. */
    private SubjectTables.Table table(Contract first, Contract second) {
        List<PipelineRun> runs =
                List.of(
                        copy("1", "csv://in.csv", SINK, first),
                        copy("2", "csv://in.csv", SINK, second));
        return List.copyOf(new SubjectTables(context, bench.datasets(), ADA, runs).tables())
                .getFirst();
    }

    /** The primary key and the subject key are named by their columns; 'room' is personal. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    history | latest | id | room | ''   | id | true
                    history | latest | id | id   | room | id | true
                    history | latest | id | id   | ''   | '' | true
                    upsert  | latest | id | room | ''   | id | true
                    append  | all    | '' | id   | room | id | true
                    append  | all    | '' | id   | ''   | '' | true
                    append  | all    | '' | room | ''   | '' | false
                    append  | ''     | '' | room | ''   | '' | true
                    """)
    void versionsAreRelatedByARowKeyOrTheSearchIsIncomplete(
            String mode,
            String changes,
            String primary,
            String subject,
            String column,
            String related,
            boolean complete) {
        DataType text = DataType.of(DataType.Kind.STRING);
        Contract contract =
                new Contract(
                        "Written",
                        "visit",
                        "1.0.0",
                        "",
                        "Written",
                        List.of(
                                new Field("id", "id", text, false, null, null),
                                new Field("room", "room", text, true, null, null)),
                        List.of(),
                        null,
                        null,
                        null,
                        primary.isEmpty() ? List.of() : List.of(primary),
                        new TreeMap<>(Map.of("subject-key", subject)));
        Node.Source source =
                new Node.Source(
                        "in",
                        "csv://in.csv",
                        "Written",
                        true,
                        new TreeMap<>(Map.of("changes", List.of(changes))));
        Node.Sink sink =
                new Node.Sink(
                        "table", TABLE, "Written", new TreeMap<>(Map.of("mode", List.of(mode))));
        PipelineRun copy = copy("1", "csv://in.csv", sink, contract);
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "Load",
                        "inn",
                        new TreeMap<>(),
                        List.of(contract),
                        List.of(source, sink),
                        copy.dag().edges(),
                        List.of(),
                        new TreeMap<>());
        List<PipelineRun> runs = List.of(new PipelineRun(copy.run(), dag, List.of()));

        SubjectTables.Table table =
                List.copyOf(
                                new SubjectTables(
                                                context,
                                                bench.datasets(),
                                                SubjectKey.of("ada", column, List.of()),
                                                runs)
                                        .tables())
                        .getFirst();

        assertThat(
                        Stream.ofNullable(table.columns().versions())
                                .flatMap(it -> it.key().stream())
                                .map(Field::name)
                                .collect(Collectors.joining()))
                .isEqualTo(related);
        assertThat(table.complete()).isEqualTo(complete);
        assertThat(table.columns().values()).extracting(Field::name).contains("room", subject);
    }

    @Test
    void aKeyOfAnEarlierVersionIsNotComparedAndLeavesTheSearchIncomplete() {
        SubjectTables.Table table = table(keyed("room"), keyed("id"));
        assertThat(table.keys()).extracting(it -> it.column().name()).containsExactly("id");
        assertThat(table.complete()).isFalse();
    }

    @Test
    void aRenamedKeyIsComparedOnlyUnderItsNewName() {
        Contract old = keyed("id");
        Field guest =
                new Field("guest", "guest", DataType.of(DataType.Kind.STRING), false, null, null);
        Contract renamed =
                new Contract(
                        "Written",
                        "visit",
                        "2.0.0",
                        "",
                        "Written",
                        List.of(guest.withNames(null, "id")),
                        List.of(),
                        null,
                        null,
                        null,
                        List.of(),
                        new TreeMap<>(Map.of("subject-key", "guest")));
        SubjectTables.Table table = table(old, renamed);
        assertThat(table.keys()).extracting(it -> it.column().name()).containsExactly("guest");
        assertThat(table.complete()).isTrue();
    }

    @Test
    void onlyTheLatestVersionDeclaresALegalHold() {
        Contract held =
                contract("Written", "Written", Map.of("subject-key", "id", "legal-hold", "tax"));
        assertThat(table(held, keyed("id")).held()).isEmpty();
        assertThat(table(keyed("id"), held).held()).isEqualTo("tax");
    }

    @Test
    void tablesOfOneNameInTwoWarehousesAreBothSearchedUnlessAKeyHasChanged() {
        ConnectorDescriptor store = FakePlugins.STORE.connectors().getFirst();
        ConnectorDescriptor iceberg =
                new ConnectorDescriptor(
                        "iceberg",
                        store.directions(),
                        "iceberg",
                        List.of(),
                        List.of(),
                        List.of(),
                        ConnectorDescriptor.HOST,
                        8181,
                        store.description());
        bench.plugins.others.add(
                new Plugin(
                        "iceberg",
                        "1.0.0",
                        "00",
                        Path.of("/iceberg.jar"),
                        List.of(iceberg),
                        List.of()));
        PipelineRun later = inWarehouse("south", "id");

        assertThat(
                        new SubjectTables(
                                        context,
                                        bench.datasets(),
                                        ADA,
                                        List.of(inWarehouse("north", "id"), later))
                                .tables())
                .extracting(SubjectTables.Table::complete)
                .containsExactly(true, true);
        assertThat(
                        new SubjectTables(
                                        context,
                                        bench.datasets(),
                                        ADA,
                                        List.of(inWarehouse("north", "room"), later))
                                .tables())
                .singleElement()
                .returns(later, SubjectTables.Table::by)
                .returns(false, SubjectTables.Table::complete);
    }

    private static PipelineRun inWarehouse(String warehouse, String key) {
        Node.Sink sink =
                new Node.Sink(
                        "table",
                        "iceberg://lake:8181/inn.visits",
                        "Written",
                        new TreeMap<>(Map.of("warehouse", List.of(warehouse))));
        return copy(warehouse, "csv://in.csv", sink, keyed(key));
    }

    @Test
    void aTableThatAPipelineWritesBackToIsOnlyASource() {
        List<PipelineRun> runs = List.of(copy("1", TABLE, SINK, keyed("id")));
        assertThat(new SubjectTables(context, bench.datasets(), ADA, runs).tables())
                .extracting(it -> it.node().name())
                .containsExactly("in");
    }

    @Test
    void aDeclaredKeyThatAStepComputesIsNotCompared() {
        Map<String, List<String>> assigned = Map.of("id", List.of("id + '0'"));
        assertThat(declared(run("select", Map.of(), "id", "passed on"))).hasSize(1);
        assertThat(declared(run("sql", Map.of(), "id", "by sql"))).isEmpty();
        assertThat(declared(run("derive", assigned, "id", "by derive: id + '0'"))).isEmpty();
    }

    /** Returns the keys of a run whose sink has a contract that declares the key. */
    private List<ErasureWork.Key> declared(PipelineRun by) {
        Dag dag = by.dag();
        List<Contract> contracts = List.of(dag.contract("Visit"), keyed("id"));
        return keys(
                new PipelineRun(
                        by.run(),
                        new Dag(
                                Dag.FORMAT,
                                "Load",
                                "inn",
                                dag.labels(),
                                contracts,
                                dag.nodes(),
                                dag.edges(),
                                List.of(),
                                dag.sources()),
                        by.flows()));
    }

    @Test
    void aTableOfWhichRunsReplaceAPartRetainsRows() {
        Node.Sink part =
                new Node.Sink(
                        "table",
                        TABLE,
                        "Written",
                        new TreeMap<>(
                                Map.of(
                                        "mode",
                                        List.of("replace"),
                                        "where",
                                        List.of("room = '1'"))));
        PipelineRun by = copy("1", "csv://in.csv", part, keyed("id"));
        VisiblePipelines all = new VisiblePipelines(List.of(by), List.of(), List.of());
        assertThat(subjectRows(all).find().outcome(List.of()).unsearched()).containsKey(TABLE);
    }

    @Test
    void aRunOfAnotherHerdThatAppendedToTheSameDirectoryIsNotSearched() throws IOException {
        Path shared = Files.createDirectories(bench.directory.resolve("out"));
        var append = new TreeMap<>(Map.of("mode", List.of("append")));
        Node.Sink sink = new Node.Sink("table", "json://" + shared + "/", "Written", append);
        PipelineRun other = copy("dev", "20260101-060000-a", "csv://in.csv", sink, keyed("id"));
        PipelineRun own = copy("20260102-060000-b", "csv://in.csv", sink, keyed("id"));
        PipelineRun last = copy("20260103-060000-c", "csv://in.csv", sink, keyed("id"));
        for (PipelineRun it : List.of(other, own, last)) {
            bench.runs.records.add(it.run());
            Files.writeString(shared.resolve(it.run().run() + ".json"), "{}\n");
        }

        VisiblePipelines all = new VisiblePipelines(List.of(last), List.of(), List.of());
        EarlierRuns earlier = EarlierRuns.of(context, all);

        assertThat(earlier.runs()).extracting(PipelineRun::run).containsExactly(own.run());
        assertThat(earlier.unrecorded()).isEmpty();
    }

    @Test
    void aFailedSearchIsAlwaysReported() {
        PipelineRun by = copy("1", "csv://in.csv", SINK, keyed("id"));
        VisiblePipelines all = new VisiblePipelines(List.of(by), List.of(), List.of());
        SubjectRows none = subjectRows(all);
        Map<SubjectTables.Table, Result> failed =
                Map.of(table(keyed("id"), keyed("id")), Result.failed(0, "a lock"));
        assertThat(new TableFindings(failed, false).into(none).outcome(List.of()).unsearched())
                .containsEntry(
                        TABLE,
                        "the search failed with a lock: query it for the rows where id = KEY");
    }

    private SearchOutcome found(Result result, boolean complete) {
        PipelineRun by = run("select", Map.of(), "id", "passed on");
        VisiblePipelines all = new VisiblePipelines(List.of(by), List.of(), List.of());
        SubjectTables.Table table =
                new SubjectTables.Table(
                        by.dataset(context, SINK), by, SINK, keys(by), complete, "");
        SubjectRows rows =
                new TableFindings(Map.of(table, result), true).into(subjectRows(all).find());
        rows.searches().examined(Searches.RUN_RECORDS);
        return rows.outcome(List.of());
    }

    @Test
    void aTableIsCertifiedOnlyIfItWasSearchedAndRetainsNothing() {
        Result empty = new Result(true, 1, 0, "", "", "");
        assertThat(found(empty, true).proof().verdict()).isInstanceOf(Coverage.Complete.class);
        assertThat(found(empty, false).unsearched()).containsKey(TABLE);
        assertThat(found(new Result(true, 1, 0, "", "a tag has them", ""), true).unsearched())
                .containsEntry(TABLE, "a tag has them: query it for the rows where id = KEY");
        assertThat(found(Result.failed(0, "a lock"), true).unsearched().get(TABLE))
                .startsWith("the erasure failed with a lock; ");
    }

    private SubjectRows subjectRows(VisiblePipelines all) {
        KeySearch search = new KeySearch(context, bench.datasets().search(), ADA);
        return new SubjectRows(
                context, bench.datasets(), bench.queues(), search, "", all, List.of());
    }
}
