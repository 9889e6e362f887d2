package io.runink.compliance.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.herd.Environment;
import io.runink.api.herd.Herd;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.DatasetName;
import io.runink.api.origin.InputFile;
import io.runink.api.origin.OriginChunks;
import io.runink.api.origin.OriginEncoder;
import io.runink.api.origin.RowIndex;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.compliance.ComplianceFixture;
import io.runink.compliance.pipeline.EarlierRuns;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.RunInputs;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.compliance.proof.Searches;
import io.runink.service.preview.RowSearch;
import io.runink.service.provenance.RowTracking.TrackedRow;
import io.runink.servicekit.context.ServiceContext;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every gap of a search must be reported. Acceptance tests cover the matches. */
final class SubjectRowsTest {

    private static final String RUN = "20260101-060000-abcde";
    private static final SubjectKey ADA = SubjectKey.of("ada", "", List.of());

    @TempDir Path root;
    private ComplianceFixture bench;
    private ServiceContext context;

    @BeforeEach
    void start() throws IOException {
        bench = new ComplianceFixture(root);
        context = bench.context();
    }

    /** Returns a run that copied rows of guests. */
    private static PipelineRun copied(String uri, long rows) {
        Field id = new Field("id", "id", DataType.of(DataType.Kind.STRING), false, null, null);
        Contract guest =
                new Contract(
                        "Guest",
                        "guest",
                        "1.0.0",
                        "",
                        "Guest",
                        List.of(id),
                        List.of(),
                        null,
                        null,
                        null,
                        List.of(),
                        new TreeMap<>(Map.of("subject-key", "id")));
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "Keep",
                        "inn",
                        new TreeMap<>(),
                        List.of(guest),
                        List.of(
                                new Node.Source("guests", "csv://in.csv", "Guest", true),
                                new Node.Sink("kept", uri, "Guest")),
                        List.of(),
                        List.of(),
                        new TreeMap<>());
        RunReport report =
                new RunReport(
                        RUN,
                        "inn",
                        "completed",
                        "sha256:00",
                        "none",
                        new RunReport.Rows(rows, rows, 0, 0),
                        List.of(),
                        List.of(new RunReport.Output("kept", "file:///out", rows, 1, "00")),
                        null,
                        1,
                        List.of());
        RunRecord run =
                new RunRecord(
                        RUN,
                        "inn",
                        "Keep",
                        "sha256:00",
                        List.of(),
                        Instant.EPOCH,
                        RunStatus.COMPLETED,
                        List.of(),
                        report);
        return new PipelineRun(run, dag, List.of());
    }

    private static VisiblePipelines all(List<PipelineRun> last) {
        return new VisiblePipelines(last, List.of(), List.of());
    }

    /** Writes the row index of the sink. */
    private void index(int rows, InputFile... inputs) throws IOException {
        Path slice = root.resolve("slice");
        try (OutputStream output = Files.newOutputStream(slice)) {
            OriginEncoder encoder = new OriginChunks(output).encoder(1);
            for (int row = 0; row < rows; row++) {
                encoder.add(0, row);
            }
            encoder.finish();
        }
        try (FileChannel written = FileChannel.open(slice)) {
            RowIndex.write(context.kernel().home(), RUN, List.of(inputs), List.of(written));
        }
    }

    private static InputFile file(String source, Path file) throws IOException {
        return new InputFile(
                source,
                file.toString(),
                Files.size(file),
                Instant.ofEpochMilli(Files.getLastModifiedTime(file).toMillis()));
    }

    @Test
    void aDeletedSourceIsReportedAsChanged() throws IOException {
        Path source = Files.writeString(bench.directory.resolve("in.csv"), "id\nada\n");
        RowSearch.Found row = new RowSearch.Found(file("", source), 2);
        index(1, file("guests", source));
        List<PipelineRun> all = List.of(copied("csv://out.csv", 1));
        assertThat(inputs(all, List.of()).changed(all.getFirst())).isEmpty();

        Files.delete(source);
        assertThat(inputs(all, List.of()).changed(all.getFirst())).contains(List.of(source));
        // An earlier erasure request has recorded the positions of the rows.
        assertThat(inputs(all, List.of(row)).changed(all.getFirst())).isEmpty();

        // A scan of the missing file would fail, so none is started.
        assertThat(
                        new SubjectValueSearch(context, bench.datasets(), ADA, all)
                                .words(all(all), new TreeMap<>())
                                .columns())
                .isEmpty();
        assertThat(bench.scans).isEmpty();
    }

    @Test
    void rowsAfterTheEndOfARowIndexAreNotTraced() throws IOException {
        index(2);
        Node.Sink sink = new Node.Sink("kept", "csv://out.csv", "Guest");
        RunInputs inputs = inputs(List.of(), List.of());
        assertThat(inputs.followsAll(copied("csv://out.csv", 2), sink)).isTrue();
        assertThat(inputs.followsAll(copied("csv://out.csv", 3), sink)).isFalse();
    }

    /** Returns the number of locations that remain for a row that a run wrote. */
    private int locations(PipelineRun by, boolean last, Path file) {
        SubjectLocations locations =
                new SubjectLocations(context, all(last ? List.of(by) : List.of()));
        locations.written(
                by,
                by.dag().node("kept"),
                List.of(new TrackedRow("kept", file, 0, 2, "00", false, List.of())));
        return locations.all().size();
    }

    @Test
    void aFileHasRowsOfTheRunThatWroteItLast() throws IOException {
        Path file = Files.writeString(bench.directory.resolve("out.csv"), "id\nada\n");
        PipelineRun replaced = copied("csv://out.csv", 1);
        DataFlow flow =
                new DataFlow(
                        "inn",
                        "Keep",
                        RUN,
                        Instant.EPOCH,
                        DatasetName.of(file),
                        List.of(),
                        new TreeMap<>());
        PipelineRun latest = new PipelineRun(replaced.run(), replaced.dag(), List.of(flow));
        assertThat(locations(replaced, true, file)).isOne();
        assertThat(locations(latest, false, file)).isOne();
        // A later run may have written the same content.
        assertThat(locations(replaced, false, file)).isZero();

        Files.delete(file);
        assertThat(locations(replaced, true, file)).isZero();
        assertThat(locations(latest, false, file)).isZero();
    }

    @Test
    void unsearchableOutputsOfEarlierRunsAreReported() throws IOException {
        bench.store();
        List<PipelineRun> table = List.of(copied("store://db:5000/guests", 1));
        KeySearch search = new KeySearch(context, bench.datasets().search(), ADA);
        assertThat(
                        new SubjectRows(
                                        context,
                                        bench.datasets(),
                                        bench.queues(),
                                        search,
                                        "",
                                        all(table),
                                        List.of())
                                .find()
                                .outcome(List.of())
                                .unsearched())
                .containsOnlyKeys("store://db:5000/guests", Searches.RUN_RECORDS);

        Path day = bench.directory.resolve("out/2026-01-01.csv");
        Files.createDirectories(day.resolveSibling(""));
        Files.writeString(day, "id\nada\n");
        List<PipelineRun> days = List.of(copied("csv://out/{day}.csv", 1));
        assertThat(EarlierRuns.of(context, all(days)).unrecorded())
                .containsOnlyKeys(DatasetName.of(day).uri());
    }

    @Test
    void twoRunsOfOneDagYieldOneStepInTheirEnvironment() {
        List<SubjectLocations.Location> outputs =
                Stream.of("a.csv", "b.csv")
                        .map(it ->
                                new SubjectLocations.Location(
                                        DatasetName.of(root.resolve(it)),
                                        "",
                                        copied("csv://" + it, 1),
                                        null,
                                        false,
                                        true,
                                        1,
                                        List.of(2L),
                                        Set.of(),
                                        Set.of(),
                                        "",
                                        List.of()))
                        .toList();

        assertThat(bench.planner().steps(ADA, outputs, Map.of(), _ -> Set.of()))
                .containsExactly("runi run --dag sha256:00");

        bench.barn.submit(
                new BarnCommand.PutHerd(
                        Herd.named("inn")
                                .in(new Environment("prod", new TreeMap<>(), new TreeMap<>()))));

        assertThat(bench.planner().steps(ADA, outputs, Map.of(), _ -> Set.of()))
                .containsExactly("runi run --dag sha256:00 --env prod");
    }

    private RunInputs inputs(List<PipelineRun> all, List<RowSearch.Found> before) {
        return RunInputs.of(context, bench.datasets().erasures(), all, before);
    }
}
