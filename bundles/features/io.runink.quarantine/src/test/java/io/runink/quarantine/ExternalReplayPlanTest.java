package io.runink.quarantine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.BarnCommand;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.parameter.Parameter;
import io.runink.api.plan.RowReplay;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugin;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.secret.Sealer;
import io.runink.api.slice.RepairedSources;
import io.runink.api.slice.RowLookup;
import io.runink.json.Json;
import io.runink.service.quarantine.QuarantineService;
import io.runink.service.quarantine.QuarantineService.ErasedRows;
import io.runink.service.quarantine.QuarantineService.RepairRequest;
import io.runink.service.quarantine.QuarantineService.ReplayRequest;
import io.runink.service.quarantine.QuarantineService.RowFilter;
import io.runink.service.registry.PipelineSource;
import io.runink.servicekit.testing.Samples;
import io.runink.servicekit.testing.ServiceBench;
import io.runink.support.run.KeyTracking;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run rejected two rows of a table of people, in which {@code email} is personal. */
final class ExternalReplayPlanTest {

    private static final String RUN = "20260103-a";
    private static final String TABLE = "store://db:5000/people";
    private static final String TARGET = "store://db:5000/copy";
    private static final String PERSON = "{\"id\":\"%d\",\"email\":\"***\",\"at\":\"1\"}";
    private static final String FIX_EMAIL = "email = email + '.org'";

    @TempDir Path root;
    private ServiceBench bench;
    private QuarantineService quarantine;
    private Path queue;
    private RunRecord run;
    private List<String> key = List.of("id");
    private String mode = "upsert";
    private String where = "";
    private boolean worker;
    private String source = TABLE;
    private String target = TARGET;
    private final TreeMap<String, List<String>> options = new TreeMap<>();
    private final List<Parameter> parameters = new ArrayList<>();
    private final List<RepairedSources> stored = new ArrayList<>();

    /** Records the repairs that a replay stores. */
    private final class Recorder implements Sealer {
        @Override
        public String seal(String place, byte[] value) {
            stored.add(Json.read(value, RepairedSources.class));
            return new String(value, UTF_8);
        }

        @Override
        public byte[] unseal(String place, String sealed) {
            if (worker) {
                throw new RuninkException(
                        new Problem(
                                "RNK-SECRET-010",
                                ErrorType.USER,
                                ExitStatus.REFUSED,
                                null,
                                "no master key",
                                "use a voting node"));
            }
            return sealed.getBytes(UTF_8);
        }
    }

    @BeforeEach
    void rejectRows() throws IOException {
        bench = new ServiceBench(root);
        bench.store();
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("demo")));
        bench.services.add(Sealer.class, this, Recorder::new);
        bench.compiler.opened = _ -> dag();
        quarantine = bench.services.need(QuarantineService.class);
        Path dags = Files.createDirectories(bench.home.resolve("dags"));
        Files.writeString(dags.resolve("ab".repeat(32) + ".jar"), "a DAG");
        queue = Files.createDirectories(bench.home.resolve("quarantine")).resolve(RUN + ".jsonl");
        Files.writeString(queue, letter(5, PERSON.formatted(5)) + letter(7, PERSON.formatted(7)));
        parameters.add(new Parameter("country", "string", null, "", List.of()));
        run = record(RUN, "DE");
    }

    private static String letter(int line, String record) {
        return """
        {"run":"%s","source":"in","line":%d,"step":"in","record":%s,"violations":[\
        {"rule":"email.pattern","field":"email","expected":"an address","actual":null}]}
        """
                .formatted(RUN, line, record);
    }

    private Dag dag() {
        DataType text = DataType.of(DataType.Kind.STRING);
        List<Field> fields =
                Stream.of("id", "email", "at")
                        .map(it -> new Field(it, it, text, it.equals("email"), null, null))
                        .toList();
        Contract person =
                new Contract(
                        "P",
                        "p",
                        "1.0.0",
                        "",
                        "",
                        fields,
                        List.of(),
                        null,
                        null,
                        null,
                        key,
                        new TreeMap<>());
        TreeMap<String, List<String>> sink = new TreeMap<>(Map.of("mode", List.of(mode)));
        List<Node> nodes =
                new ArrayList<>(List.of(new Node.Source("in", source, "P", true, options)));
        List<Edge> edges = new ArrayList<>(List.of(new Edge("in", "out", Edge.Kind.ROWS, "P")));
        if (!where.isEmpty()) {
            sink.put("where", List.of(where));
            nodes.add(
                    new Node.Sink(
                            "also",
                            TARGET + "2",
                            "P",
                            new TreeMap<>(Map.of("mode", List.of("upsert")))));
            edges.add(new Edge("in", "also", Edge.Kind.ROWS, "P"));
        }
        nodes.add(new Node.Sink("out", target, "P", sink));
        return new Dag(
                        Dag.FORMAT,
                        "people",
                        "demo",
                        new TreeMap<>(),
                        List.of(person),
                        nodes,
                        edges,
                        List.of(),
                        new TreeMap<>())
                .withParameters(parameters);
    }

    /** Records a completed run that started after the others and wrote to the target. */
    private RunRecord record(String id, String country) {
        RunReport report =
                new RunReport(
                        id,
                        "demo",
                        "completed",
                        Samples.DIGEST,
                        "sandbox",
                        new RunReport.Rows(3, 1, 2, 0),
                        List.of(),
                        List.of(
                                new RunReport.Output(
                                        "out", id.equals(RUN) ? TARGET : target, 1, 1, "")),
                        null,
                        1,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(new RunReport.Input("in", TABLE, List.of(), 0, "")),
                        null);
        RunOrigin origin =
                new RunOrigin(
                        "",
                        "",
                        "",
                        bench.directory.toString(),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(),
                        "",
                        null,
                        "",
                        new TreeMap<>(),
                        new TreeMap<>(Map.of("country", country)));
        Instant started =
                Instant.parse("2026-01-03T00:00:00Z").plusSeconds(bench.runs.records.size());
        RunRecord recorded =
                new RunRecord(
                        id,
                        "demo",
                        "people",
                        Samples.DIGEST,
                        List.of(),
                        started,
                        RunStatus.COMPLETED,
                        List.of(),
                        report,
                        origin);
        bench.runs.records.add(recorded);
        return recorded;
    }

    /** Submits a replay, and returns the rows that it looks for. */
    private RowLookup replay(boolean unchanged, String... set) {
        RepairRequest request =
                new RepairRequest(
                        RUN,
                        null,
                        new RowFilter("", ""),
                        List.of(set),
                        List.of(),
                        null,
                        unchanged,
                        false,
                        PipelineSource.of(""));
        quarantine.submitReplay(bench.caller(), new ReplayRequest(request, null));
        return Objects.requireNonNull(
                Objects.requireNonNull(stored.getLast().bySource().get("in")).lookup());
    }

    /** Changes the first row as an erasure does. */
    private void erase() throws IOException {
        Files.writeString(queue, letter(5, "{}") + letter(7, PERSON.formatted(7)));
        quarantine.discardErased(bench.caller(), new ErasedRows(run, new TreeSet<>(List.of(1L))));
    }

    @Test
    void anErasedRowIsNotReadAgain() throws IOException {
        erase();

        RowLookup lookup = replay(false);

        assertThat(lookup.all()).isFalse();
        assertThat(lookup.groups())
                .flatExtracting(RowLookup.Group::rows)
                .extracting(RowLookup.Row::line)
                .containsExactly(7L);
    }

    @Test
    void aRebuildThatCouldRestoreAnErasedRowIsRefused() throws IOException {
        mode = "replace";
        erase();

        assertThatThrownBy(() -> replay(true))
                .hasMessageStartingWith("RNK-QUARANTINE-006")
                .hasMessageContaining("was erased");
        assertThat(bench.runs.requests).isEmpty();
    }

    @Test
    void aPositionDoesNotIdentifyARowWithMaskedValues() {
        key = List.of("email");

        assertThatThrownBy(() -> replay(false))
                .hasMessageStartingWith("RNK-QUARANTINE-006")
                .hasMessageContaining("add --unchanged")
                .hasMessageContaining("'runi run --set country=DE'");
        assertThat(replay(true).groups())
                .singleElement()
                .matches(it -> it.match().unique() && !it.match().positional());
    }

    @Test
    void anOffsetIdentifiesARowOfATopicThatLaterRunsDoNotReadAgain() {
        ConnectorDescriptor kafka =
                new ConnectorDescriptor(
                        "kafka",
                        List.of("source"),
                        "k",
                        List.of(),
                        List.of(),
                        List.of(),
                        ConnectorDescriptor.HOST,
                        9092);
        bench.plugins.others.add(
                new Plugin("k", "1.0.0", "00", Path.of("/k.jar"), List.of(kafka), List.of()));
        source = "kafka://broker:9092/people";
        mode = "append";
        record("20260103-b", "DE");

        assertThat(replay(false).groups())
                .singleElement()
                .matches(it -> it.match().positional() && !it.match().unique());
    }

    @Test
    void aRebuildWithoutCorrectionsNeedsNoKey() {
        key = List.of();
        mode = "replace";

        assertThat(replay(false).required()).isFalse();
    }

    @Test
    void aCorrectionOfAMaskedColumnDoesNotOverwriteALaterRun() {
        record("20260103-b", "DE");

        assertThatThrownBy(() -> replay(false, FIX_EMAIL))
                .hasMessageStartingWith("RNK-QUARANTINE-011");
        assertThat(replay(false, "at = '2'").groups()).hasSize(1);
        options.put("since", List.of("at"));
        assertThat(replay(false, FIX_EMAIL).groups()).hasSize(1);
    }

    @Test
    void aLaterRunWithOtherValuesMayHaveAppendedTheRows() {
        mode = "append";
        record("20260103-b", "FR");
        assertThatThrownBy(() -> replay(false)).hasMessageContaining("read source 'in' again");

        options.put("since", List.of("at"));
        assertThat(replay(false).groups()).hasSize(1);

        options.put("query", List.of("SELECT * FROM people WHERE country >= {country}"));
        assertThatThrownBy(() -> replay(false)).hasMessageContaining("read source 'in' again");
    }

    @Test
    void theRecordedValuesAreCheckedAgainstANewerPipeline() {
        parameters.set(0, new Parameter("country", "integer", null, "", List.of()));
        assertThatThrownBy(() -> replay(false)).hasMessageStartingWith("RNK-PARAMETER-007");

        parameters.set(0, new Parameter("region", "string", null, "", List.of()));
        assertThatThrownBy(() -> replay(false))
                .hasMessageStartingWith("RNK-PARAMETER-006")
                .hasMessageNotContaining("--set");
    }

    @Test
    void laterWritesAreFoundUnderTheDefaultOfANewParameter() {
        target = TARGET + "_eu";
        record("20260103-b", "FR");
        target = TARGET + "_{region}";
        parameters.add(new Parameter("region", "string", "eu", "", List.of()));

        assertThatThrownBy(() -> replay(false)).hasMessageStartingWith("RNK-QUARANTINE-011");
    }

    @Test
    void aSinkIsOmittedOnlyIfALaterRunHasCertainlyReplacedItsRows() {
        mode = "replace";
        where = "country = 'DE'";
        target = "store://elsewhere:5000/copy";
        record("20260103-b", "DE");
        target = TARGET;
        assertThatThrownBy(() -> replay(false)).hasMessageStartingWith("RNK-QUARANTINE-011");

        record("20260103-c", "DE");
        assertThat(replay(false).all()).isFalse();
    }

    /** Completes a replay that corrects both rows, and returns the next run. */
    private RunRecord runAfterCorrection() {
        replay(false, "at = '2'");
        RowReplay replay = Objects.requireNonNull(bench.runs.requests.getLast().replay());
        RunOrigin origin =
                new RunOrigin(
                        "",
                        "",
                        "",
                        bench.directory.toString(),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(),
                        "",
                        replay);
        bench.runs.past.add(run);
        String id = "20260103-b";
        bench.runs.records.add(
                new RunRecord(
                        id,
                        "demo",
                        "people",
                        Samples.DIGEST,
                        List.of(),
                        run.started().plusSeconds(1),
                        RunStatus.COMPLETED,
                        List.of(),
                        run.report(),
                        origin));
        bench.barn.submit(new BarnCommand.DiscardRows("demo", RUN, "", replay.settledBy(id)));
        return record("20260103-c", "DE");
    }

    @Test
    void aWorkerWithoutTheKeyFailsOnlyIfAnOutputWouldLoseCorrectedRows() {
        RunRecord next = runAfterCorrection();
        KeyTracking tracking = (KeyTracking) quarantine;
        List<Problem> warnings = new ArrayList<>();
        assertThat(tracking.begin(next, Set.of("in"), warnings::add).rows()).containsKey("in");

        worker = true;
        tracking.begin(next, Set.of("in"), warnings::add);
        assertThat(warnings).extracting(Problem::code).containsExactly("RNK-QUARANTINE-016");

        mode = "replace";
        assertThatThrownBy(() -> tracking.begin(next, Set.of("in"), warnings::add))
                .hasMessageStartingWith("RNK-QUARANTINE-019");
    }
}
