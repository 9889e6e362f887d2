package io.runink.compliance.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.DatasetName;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.compliance.ComplianceFixture;
import io.runink.compliance.pipeline.PersonalColumn;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.service.provenance.RowTracking.TrackedRow;
import io.runink.servicekit.context.ServiceContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reports and erasure plans for a partitioned pipeline whose table retains earlier rows. */
final class RetainingOutputsTest {

    private static final String RUN = "20260102-060000-abcde";
    private static final String OTHER = "20260103-060000-abcde";
    private static final String TABLE = "store://db:5000/visits";
    private static final String COMMAND = "runi run --dag sha256:00 --partition 2026-01-02";
    private static final SubjectKey ADA = SubjectKey.of("ada", "", List.of());
    private static final Node.Sink FILE = new Node.Sink("file", "csv://{day}.out.csv", "Visit");

    @TempDir Path root;
    private ComplianceFixture bench;
    private ServiceContext context;
    private final List<DataFlow> flows = new ArrayList<>();
    private final Map<String, String> inputs = new TreeMap<>();
    private final Map<String, String> outputs = new TreeMap<>();

    @BeforeEach
    void start() throws IOException {
        bench = new ComplianceFixture(root);
        bench.store();
        context = bench.context();
    }

    private static Node.Sink table(String mode) {
        return new Node.Sink("table", TABLE, "Visit", new TreeMap<>(Map.of("mode", List.of(mode))));
    }

    private DatasetName file(String name) {
        return DatasetName.of(bench.directory.resolve(name));
    }

    private void flow(String run, String input, DatasetName to, String masked) {
        TreeMap<String, List<DataFlow.Origin>> columns = new TreeMap<>();
        for (String it : List.of("member", "email")) {
            columns.put(it, List.of(new DataFlow.Origin(0, it, masked.contains(it), "copied")));
        }
        flows.add(
                new DataFlow("inn", "Load", run, Instant.EPOCH, to, List.of(file(input)), columns));
    }

    private void appended(String run, String input, String masked) {
        flow(run, input, DatasetName.of(TABLE).orElseThrow(), masked);
    }

    /** Returns a run that masks visits and writes them to the sinks. */
    private PipelineRun run(Node.Sink... sinks) {
        DataType text = DataType.of(DataType.Kind.STRING);
        Contract visit =
                new Contract(
                        "Visit",
                        "visit",
                        "1.0.0",
                        "",
                        "Visit",
                        List.of(
                                new Field("member", "member", text, false, null, null),
                                new Field("email", "email", text, true, null, null)),
                        List.of(),
                        null,
                        null,
                        null,
                        List.of(),
                        new TreeMap<>(Map.of("subject-key", "member")));
        List<Node> nodes = new ArrayList<>();
        nodes.add(new Node.Source("visits", "csv://{day}.csv", "Visit", true));
        nodes.add(
                new Node.Step(
                        "mask",
                        new Node.Work.Plug("mask", new TreeMap<>()),
                        "Visit",
                        "Visit",
                        false));
        List<Edge> edges = new ArrayList<>();
        edges.add(new Edge("visits", "mask", Edge.Kind.ROWS, "Visit"));
        for (Node.Sink sink : sinks) {
            nodes.add(sink);
            edges.add(new Edge("mask", sink.name(), Edge.Kind.ROWS, "Visit"));
        }
        RunOrigin origin =
                new RunOrigin(
                        "",
                        "2026-01-02",
                        "",
                        bench.directory.toString(),
                        new TreeMap<>(inputs),
                        new TreeMap<>(outputs),
                        null,
                        new TreeMap<>(),
                        "",
                        null);
        return new PipelineRun(
                new RunRecord(
                        RUN,
                        "inn",
                        "Load",
                        "sha256:00",
                        List.of(),
                        Instant.EPOCH,
                        RunStatus.COMPLETED,
                        List.of(),
                        null,
                        origin),
                new Dag(
                        Dag.FORMAT,
                        "Load",
                        "inn",
                        new TreeMap<>(),
                        List.of(visit),
                        nodes,
                        edges,
                        List.of(),
                        new TreeMap<>()),
                flows);
    }

    private static VisiblePipelines only(PipelineRun by) {
        return new VisiblePipelines(List.of(by), List.of(), List.of());
    }

    /** Returns the steps for a row that a run wrote to one of its sinks. */
    private List<String> steps(PipelineRun by, String name) throws IOException {
        Node sink = by.dag().node(name);
        DatasetName dataset = by.dataset(context, sink);
        Path file = dataset.local() ? Files.writeString(Path.of(dataset.name()), "") : null;
        SubjectLocations locations = new SubjectLocations(context, only(by));
        locations.written(
                by, sink, List.of(new TrackedRow(name, file, 0, 0, "", false, List.of())));
        return bench.planner().steps(ADA, locations.all(), Map.of(), _ -> Set.of());
    }

    @Test
    void aRebuildWritesNothingToATableThatRetainsRows() throws IOException {
        for (String mode : List.of("append", "upsert", "add")) {
            assertThat(steps(run(table(mode), FILE), "file"))
                    .containsExactly(COMMAND + " --output table=store:///dev/null");
        }
        assertThat(steps(run(table("replace"), FILE), "file")).containsExactly(COMMAND);
    }

    @Test
    void aRebuildDoesNotOverwriteTheOutputOfALaterRun() throws IOException {
        flow(OTHER, "2026-01-03.csv", file("latest.csv"), "email");
        Node.Sink latest = new Node.Sink("latest", "csv://latest.csv", "Visit");

        assertThat(steps(run(latest, FILE), "file"))
                .containsExactly(COMMAND + " --output latest=csv:///dev/null");
    }

    @Test
    void aRebuildUsesTheDatasetsOfTheOriginalRun() throws IOException {
        inputs.put("visits", "csv://my visits.csv");
        outputs.put("file", "csv://other.csv");

        assertThat(steps(run(FILE), "file"))
                .containsExactly(
                        COMMAND
                                + " --input visits='csv://my visits.csv'"
                                + " --output file=csv://other.csv");
    }

    @Test
    void rowsOfATableAreDeletedByConditionAndNotByCountOrRerun() throws IOException {
        for (String mode : List.of("append", "upsert")) {
            assertThat(steps(run(table(mode)), "table"))
                    .containsExactly(
                            "delete all rows of this person from " + TABLE + " where member = KEY");
        }
    }

    @Test
    void aMaskedKeyYieldsNoCondition() throws IOException {
        appended(RUN, "2026-01-02.csv", "member");

        assertThat(steps(run(table("append")), "table"))
                .containsExactly("delete all rows of this person from " + TABLE);
    }

    @Test
    void aTableToWhichNoRowWasTracedHasAConditionAndAStep() {
        VisiblePipelines all = only(run(table("upsert")));

        SubjectRows rows = subjectRows(all).find();

        assertThat(rows.datasets()).isEmpty();
        SearchOutcome outcome = rows.outcome(List.of());
        assertThat(outcome.unsearched().get(TABLE)).endsWith("where member = KEY");
        assertThat(bench.planner().steps(ADA, rows.datasets(), outcome.conditions(), _ -> Set.of()))
                .containsExactly(
                        "delete all rows of this person from " + TABLE + " where member = KEY");
    }

    @Test
    void aColumnThatSeveralPartitionsAppendMaskedIsListedOnce() {
        appended(OTHER, "2026-01-01.csv", "email");
        appended(OTHER, "2026-01-03.csv", "email");
        // A newer version may have superseded the flow of the run's own partition.
        assertThat(PersonalColumn.of(context, run(table("append"))))
                .filteredOn(it -> !it.source())
                .extracting(PersonalColumn::column, PersonalColumn::masked)
                .containsExactly(tuple("email", true));

        appended(RUN, "2026-01-02.csv", "email");
        assertThat(PersonalColumn.of(context, run(table("append"))))
                .filteredOn(it -> !it.source())
                .extracting(PersonalColumn::masked, PersonalColumn::of)
                .containsExactly(tuple(true, file("2026-01-02.csv").uri() + " email"));
    }

    private SubjectRows subjectRows(VisiblePipelines all) {
        KeySearch search = new KeySearch(context, bench.datasets().search(), ADA);
        return new SubjectRows(
                context, bench.datasets(), bench.queues(), search, "", all, List.of());
    }
}
