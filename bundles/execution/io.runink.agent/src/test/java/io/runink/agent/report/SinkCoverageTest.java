package io.runink.agent.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.parameter.Parameter;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.scheme.Schemes;
import io.runink.api.slice.SliceMessage.Committed;
import io.runink.barn.state.FormatVersion;
import io.runink.barn.state.testing.Samples;
import io.runink.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class SinkCoverageTest {

    private static final String TABLE = "table://db:5000/t";
    private static final Assignment RUN =
            Samples.assignment("r1").resolved(new TreeMap<>(Map.of("out", TABLE)), "/w");

    private static Dag dag(String source, String sink) {
        return dag(source, sink, Map.of("mode", List.of("merge")));
    }

    private static Dag dag(String source, String sink, Map<String, List<String>> options) {
        Field id = new Field("id", "id", DataType.of(DataType.Kind.INT64), false, null, null);
        return new Dag(
                        Dag.PROGRAMS,
                        "s",
                        "",
                        new TreeMap<>(),
                        List.of(
                                new Contract(
                                        "C",
                                        "c",
                                        "1.0.0",
                                        "",
                                        "",
                                        List.of(id),
                                        List.of(),
                                        null,
                                        null,
                                        null)),
                        List.of(
                                new Node.Source("in", source, "C", true),
                                new Node.Sink("out", sink, "C", new TreeMap<>(options))),
                        List.of(new Edge("in", "out", Edge.Kind.ROWS, "C")),
                        List.of(),
                        new TreeMap<>())
                .withParameters(List.of(new Parameter("region", "string", null, "", List.of())));
    }

    private static void assertPartial(SinkCoverage coverage, String reason) {
        assertThat(coverage.complete()).isEmpty();
        assertThat(coverage.warnings())
                .singleElement()
                .satisfies(it -> assertThat(it.text()).contains("RNK-AGENT-040", reason));
    }

    @Test
    void aSinkThatExpectsNoDeletionsHasNoWarning() {
        Map<String, List<String>> options =
                Map.of("mode", List.of("history"), "most-deleted", List.of("0"));
        Dag dag = dag("csv://in.csv", TABLE, options);

        assertThat(SinkCoverage.of(RUN, dag, Set.of("in", "out"), Map.of(), Schemes.RELEASED))
                .isEqualTo(new SinkCoverage(Set.of(), List.of()));
    }

    @Test
    void aFullReadIsComplete() {
        assertThat(
                        SinkCoverage.of(
                                RUN,
                                dag("csv://in.csv", TABLE),
                                Set.of(),
                                Map.of(),
                                Schemes.RELEASED))
                .isEqualTo(new SinkCoverage(Set.of("out"), List.of()));
    }

    @Test
    void replaysPartitionsIncrementalSourcesAndTopicsDeleteNothing() {
        Dag dag = dag("csv://in.csv", TABLE);
        RowReplay replay = new RowReplay("h", "r0", "00", false, "", "");

        assertPartial(
                SinkCoverage.of(RUN.replaying(replay), dag, Set.of(), Map.of(), Schemes.RELEASED),
                "replay");
        assertPartial(
                SinkCoverage.of(
                        RUN.partitioned("2026-01-01"), dag, Set.of(), Map.of(), Schemes.RELEASED),
                "partition");
        assertPartial(
                SinkCoverage.of(RUN, dag, Set.of("in", "out"), Map.of(), Schemes.RELEASED),
                "incremental");
        assertPartial(
                SinkCoverage.of(
                        RUN, dag("kafka://k:9092/t", TABLE), Set.of(), Map.of(), Schemes.RELEASED),
                "topic");
    }

    @Test
    void rowsThatDependOnAParameterAreCompleteOnlyForTheirOwnTable() {
        Assignment run =
                RUN.binding(
                        new Assignment.Bound(
                                new TreeMap<>(),
                                new TreeMap<>(Map.of("region", "eu")),
                                new TreeMap<>()));
        String source = "csv://in/{region}.csv";

        assertPartial(
                SinkCoverage.of(run, dag(source, TABLE), Set.of(), Map.of(), Schemes.RELEASED),
                "parameter 'region'");
        assertThat(
                        SinkCoverage.of(
                                        run,
                                        dag(source, TABLE + "_{region}"),
                                        Set.of(),
                                        Map.of(),
                                        Schemes.RELEASED)
                                .complete())
                .containsExactly("out");
    }

    @Test
    void aReplacedSinkIsSharedByAllValuesOfAParameter() {
        Assignment run =
                RUN.binding(
                        new Assignment.Bound(
                                new TreeMap<>(),
                                new TreeMap<>(Map.of("region", "eu")),
                                new TreeMap<>(Map.of("out", TABLE))));
        Dag dag = dag("csv://in/{region}.csv", TABLE + "_{region}");

        assertPartial(
                SinkCoverage.of(run, dag, Set.of(), Map.of(), Schemes.RELEASED),
                "the scenario uses parameter 'region', but the sink's URI does not");
    }

    @Test
    void onlyReportsWithCountsNeedFormatEight() {
        RunReport plain = Samples.report("r1", RunStatus.COMPLETED);
        RunReport counted =
                CommittedChanges.add(
                        plain,
                        List.of(new Committed(Map.of("out", new RunReport.Changes(1, 1, 1, 2)))));

        assertThat(new String(Json.bytes(plain), StandardCharsets.UTF_8)).doesNotContain("changes");
        assertThat(Json.read(Json.bytes(counted), RunReport.class))
                .isEqualTo(counted)
                .isNotEqualTo(plain);
        assertThat(FormatVersion.of(new BarnCommand.EndRun("r1", RunStatus.COMPLETED, plain)))
                .isEqualTo(FormatVersion.FIRST);
        assertThat(FormatVersion.of(new BarnCommand.EndRun("r1", RunStatus.COMPLETED, counted)))
                .isEqualTo(FormatVersion.EIGHTH);
    }

    @Test
    void onlyReportsWithReusedSlicesNeedFormatTen() {
        for (Integer earlier : Arrays.asList(null, 3)) {
            var step =
                    new RunReport.StepFigures(
                            "a", "a", 1, 1, "full", 0, 0, 0, 0, 0, 0, 0, 0, List.of(), earlier);
            var report =
                    new RunReport(
                            "r1",
                            "h",
                            "completed",
                            "d",
                            "full",
                            RunReport.Rows.NONE,
                            List.of(step),
                            List.of(),
                            null,
                            0,
                            List.of());

            assertThat(Json.text(report).contains("earlierClaims")).isEqualTo(earlier != null);
            assertThat(Json.read(Json.bytes(report), RunReport.class)).isEqualTo(report);
            assertThat(FormatVersion.of(new BarnCommand.EndRun("r1", RunStatus.COMPLETED, report)))
                    .isEqualTo(earlier == null ? FormatVersion.FIRST : FormatVersion.TENTH);
        }
    }

    @Test
    void differingRowsBecomeAWarning() {
        RunReport report =
                CommittedChanges.add(
                        Samples.report("r1", RunStatus.COMPLETED),
                        List.of(
                                new Committed(
                                        Map.of("out", new RunReport.Changes(0, 3, 0, 0, 2L)))));
        assertThat(report.warnings())
                .singleElement()
                .asString()
                .contains("RNK-AGENT-052", "in 2 rows");
        assertThat(new String(Json.bytes(report), StandardCharsets.UTF_8))
                .doesNotContain("differing");
    }
}
