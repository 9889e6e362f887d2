package io.runink.lineage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.api.contract.Action;
import io.runink.api.dag.Dag;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.Placeholders;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunReport.RuleFigures;
import io.runink.api.run.RunStatus;
import io.runink.json.Json;
import io.runink.lineage.file.EventFiles;
import io.runink.lineage.index.RunIndex;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LineageWriterTest {

    private static final String RUN = "20260101-000000-00001";

    @TempDir Path home;
    private LineageWriter lineage;
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    @BeforeEach
    void open() {
        lineage =
                new LineageWriter(
                        home.resolve("lineage"), "0.1.0", step -> Optional.empty(), () -> now);
    }

    @ParameterizedTest
    @CsvSource({"COMPLETED, COMPLETE", "FAILED, FAIL", "CANCELLED, ABORT"})
    void aRunAndEachStepHaveOneBeginningAndOneEnd(RunStatus status, String end) throws Exception {
        List<JsonNode> events = run(status);

        assertThat(events).hasSize(16);
        Set<String> ids = new HashSet<>();
        events.forEach(event -> ids.add(event.at("/run/runId").asText()));
        assertThat(ids).hasSize(8);
        for (String id : ids) {
            assertThat(
                            events.stream()
                                    .filter(it -> it.at("/run/runId").asText().equals(id))
                                    .map(it -> it.get("eventType").asText()))
                    .containsExactly("START", end);
        }
    }

    @Test
    void aStepNamesItsRunAsParentAndRoot() throws Exception {
        List<JsonNode> events = run(RunStatus.COMPLETED);
        String parent = events.getFirst().at("/run/runId").asText();

        for (JsonNode step : events.subList(1, 8)) {
            assertThat(step.at("/run/facets/parent/run/runId").asText()).isEqualTo(parent);
            assertThat(step.at("/run/facets/parent/root/run/runId").asText()).isEqualTo(parent);
            assertThat(step.at("/run/facets/parent/job/name").asText())
                    .isEqualTo("Weather readings");
            assertThat(step.at("/job/name").asText()).startsWith("Weather readings.");
        }
        assertThat(events.getFirst().at("/run/facets").has("parent")).isFalse();
    }

    @Test
    void theEndRepeatsEveryInputAndOutputWithItsCounts() throws Exception {
        JsonNode end = run(RunStatus.COMPLETED).getLast();

        assertThat(end.at("/inputs/0/namespace").asText()).isEqualTo("file");
        assertThat(end.at("/inputs/0/name").asText()).isEqualTo("/w/raw.csv");
        assertThat(end.at("/inputs/0/inputFacets/inputStatistics/rowCount").asLong()).isEqualTo(10);
        assertThat(end.at("/outputs/0/name").asText()).isEqualTo("/w/out/readings.json");
        JsonNode wrote = end.at("/outputs/0/outputFacets/outputStatistics");
        assertThat(wrote.get("rowCount").asLong()).isEqualTo(7);
        assertThat(wrote.get("size").asLong()).isEqualTo(321);
        assertThat(end.at("/outputs/1/name").asText()).isEqualTo("/w/out/bad.json");
        assertThat(end.at("/outputs/1/outputFacets/outputStatistics/rowCount").asLong())
                .isEqualTo(3);
        assertThat(end.get("schemaURL").asText()).endsWith("#/$defs/RunEvent");
    }

    @Test
    void thePartitionIsATagOfTheRun() throws Exception {
        Dag dag = Placeholders.fill(Samples.dag(), new PartitionKey("2027-03-28"));
        lineage.started(RUN, "farm", dag, Samples.URIS);

        String line =
                Files.readAllLines(home.resolve("lineage").resolve(RUN + ".jsonl")).getFirst();
        JsonNode tag =
                Json.read(line.getBytes(StandardCharsets.UTF_8), JsonNode.class)
                        .at("/run/facets/tags/tags/0");
        assertThat(tag.get("key").asText()).isEqualTo("partition");
        assertThat(tag.get("value").asText()).isEqualTo("2027-03-28");
    }

    @Test
    void rulesAreTestsOfTheRun() throws Exception {
        JsonNode tests = run(RunStatus.COMPLETED).getLast().at("/run/facets/test/tests");

        List<String> lines = new ArrayList<>();
        tests.forEach(it ->
                lines.add(
                        it.get("name").asText()
                                + " "
                                + it.get("status").asText()
                                + " "
                                + it.get("actual").asText()));
        assertThat(lines)
                .containsExactly(
                        "keeper.type pass 0",
                        "label.type pass 0",
                        "payload.type pass 0",
                        "row.syntax fail 1",
                        "station.type fail 2");
    }

    @Test
    void aPipelineIsToldOnceForEachTimeThatItChanged() throws Exception {
        for (Action action : List.of(Action.QUARANTINE, Action.QUARANTINE, Action.FAIL_RUN)) {
            lineage.recorded("farm", Samples.dag(action), Samples.URIS);
        }
        lineage.recorded("farm", Samples.dag(), Map.of("in", "csv:///w/other.csv"));
        lineage.recorded("dairy", Samples.dag(), Samples.URIS);

        Path folder = home.resolve("lineage");
        String file = EventFiles.ofPipeline("farm", "Weather readings") + ".jsonl";
        List<JsonNode> events = lines(folder.resolve(file));
        // The action on a rule violation does not affect lineage.
        assertThat(events).hasSize(2);
        JsonNode event = events.getFirst();
        assertThat(event.has("run")).isFalse();
        assertThat(event.at("/job/namespace").asText()).isEqualTo("farm");
        assertThat(event.at("/job/facets/ownership/owners/0/name").asText())
                .isEqualTo("team:keepers");
        assertThat(event.at("/inputs/0/facets/ownership/owners/0/name").asText())
                .isEqualTo("team:keepers");
        assertThat(event.at("/outputs/0/facets/columnLineage/fields/label").isMissingNode())
                .isFalse();
        assertThat(events.getLast().at("/inputs/0/name").asText()).isEqualTo("/w/other.csv");
        assertThat(folder).isDirectoryContaining("glob:**/job-*.jsonl");
    }

    @Test
    void aSourceSaysHowItsRowsKeptTheContract() throws Exception {
        lineage.ended(
                Samples.dag(),
                Samples.URIS,
                broken(
                        RunStatus.COMPLETED,
                        new RuleFigures("in", "payload.type", "quarantine", 2),
                        new RuleFigures("Check", "station.type", "quarantine", 4)));
        JsonNode rules =
                lines().getLast().at("/inputs/0/inputFacets/dataQualityAssertions/assertions");

        assertThat(rules).hasSize(1);
        assertThat(rules.at("/0/name").asText()).isEqualTo("payload.type");
        assertThat(rules.at("/0/column").asText()).isEqualTo("payload");
        assertThat(rules.at("/0/success").asBoolean()).isFalse();
        assertThat(rules.at("/0/actual").asText()).isEqualTo("2");
    }

    @Test
    void noBrokenRuleIsToldAsPassedWhateverFollowed() throws Exception {
        RunReport report =
                broken(
                        RunStatus.COMPLETED,
                        new RuleFigures("Check", "station.type", "quarantine", 2),
                        new RuleFigures("Check", "keeper.type", "warn", 4),
                        new RuleFigures("in", "payload.type", "observe", 5),
                        new RuleFigures("Label", "label.type", "drop", 6));
        lineage.ended(Samples.dag(), Samples.URIS, report);

        assertThat(tests())
                .containsExactly(
                        "keeper.type fail warn 4",
                        "label.type fail warn 6",
                        "payload.type fail warn 5",
                        "row.syntax fail warn 1",
                        "station.type fail warn 2");
    }

    @Test
    void aRunThatARuleFailsTellsWhichAndClaimsNothingOfTheOthers() throws Exception {
        Dag dag = Samples.dag(Action.FAIL_RUN);
        lineage.ended(
                dag,
                Samples.URIS,
                broken(RunStatus.FAILED, new RuleFigures("Check", "station.type", "fail-run", 1)));

        assertThat(tests()).containsExactly("station.type fail error 1");
    }

    private static RunReport broken(RunStatus status, RuleFigures... rules) {
        RunReport report = Samples.report(status);
        return new RunReport(
                report.run(),
                report.herd(),
                report.status(),
                report.dag(),
                report.isolation(),
                report.rows(),
                report.steps(),
                report.outputs(),
                report.dlq(),
                report.millis(),
                report.problems(),
                List.of(rules),
                List.of());
    }

    private List<String> tests() throws IOException {
        List<String> tests = new ArrayList<>();
        for (JsonNode it : lines().getLast().at("/run/facets/test/tests")) {
            tests.add(
                    Stream.of("name", "status", "severity", "actual")
                            .map(key -> it.get(key).asText())
                            .collect(Collectors.joining(" ")));
        }
        return tests;
    }

    @Test
    void aMaskedColumnIsSaidToBeMasked() throws Exception {
        JsonNode mask =
                run(RunStatus.COMPLETED).stream()
                        .filter(it -> it.at("/job/name").asText().endsWith(".Mask"))
                        .findFirst()
                        .orElseThrow();
        JsonNode fields = mask.at("/outputs/0/facets/columnLineage/fields");

        assertThat(fields.at("/keeper/inputFields/0/transformations/0/masking").asBoolean())
                .isTrue();
        assertThat(fields.at("/keeper/transformationType").asText()).isEqualTo("MASKED");
        assertThat(fields.at("/station/inputFields/0/transformations/0/masking").asBoolean())
                .isFalse();
        assertThat(fields.at("/station/inputFields/0/transformations/0/subtype").asText())
                .isEqualTo("IDENTITY");
    }

    @Test
    void theStepsTogetherAreTheWholePipeline() throws Exception {
        List<JsonNode> ends = run(RunStatus.COMPLETED).subList(8, 15);
        Set<String> written = new HashSet<>();
        Set<String> read = new HashSet<>();
        for (JsonNode end : ends) {
            end.get("outputs").forEach(it -> written.add(it.get("name").asText()));
            end.get("inputs").forEach(it -> read.add(it.get("name").asText()));
        }

        read.removeAll(written);
        assertThat(read).containsExactly("/w/raw.csv");
        assertThat(written)
                .contains(
                        "/w/out/readings.json",
                        "/w/out/bad.json",
                        "Weather readings.Check.rejections");
    }

    @ParameterizedTest
    @CsvSource({"COMPLETED, COMPLETE, 7", "CANCELLED, ABORT, 0"})
    void aHeldRunClaimsNoOutputUntilItIsPublished(RunStatus status, String end, long rows)
            throws Exception {
        lineage.started(RUN, "farm", Samples.dag(), Samples.URIS);
        lineage.held(Samples.dag(), Samples.URIS, Samples.report(RunStatus.HELD));
        JsonNode held = lines().getLast();
        assertThat(held.get("eventType").asText()).isEqualTo("RUNNING");
        assertThat(held.at("/run/facets/test/tests").size()).isEqualTo(5);
        assertThat(held.at("/inputs/0/inputFacets/inputStatistics/rowCount").asLong())
                .isEqualTo(10);
        assertThat(held.at("/outputs/0/name").asText()).isEqualTo("/w/out/readings.json");
        assertThat(held.at("/outputs/0").has("outputFacets")).isFalse();

        lineage.ended(Samples.dag(), Samples.URIS, Samples.report(status));
        JsonNode last = lines().getLast();
        assertThat(last.get("eventType").asText()).isEqualTo(end);
        assertThat(last.at("/outputs/0/outputFacets/outputStatistics/rowCount").asLong())
                .isEqualTo(rows);
        assertThat(lines()).hasSize(17);
    }

    @Test
    void noMessageOfAProblemIsPassedOn() throws Exception {
        List<JsonNode> events = run(RunStatus.FAILED);

        assertThat(events.getLast().at("/run/facets/errorMessage/message").asText())
                .isEqualTo("RNK-SLICE-001 a.dsl:3:1");
        assertThat(Files.readString(file())).doesNotContain("SECRET-ROW-VALUE");
    }

    @Test
    void whatIsToldTwiceIsWrittenOnce() throws Exception {
        run(RunStatus.COMPLETED);
        byte[] once = Files.readAllBytes(file());

        run(RunStatus.COMPLETED);
        lineage.ended(Samples.dag(), Samples.URIS, Samples.report(RunStatus.FAILED));
        assertThat(Files.readAllBytes(file())).isEqualTo(once);
    }

    @Test
    void aRunThatRestartsAfterAFailureIsIndexedWithItsLastEnd() throws Exception {
        RunIndex index = new RunIndex(home.resolve("lineage"));
        run(RunStatus.FAILED);
        assertThat(index.flows(_ -> true, null)).isEmpty();

        now = now.plusSeconds(30);
        run(RunStatus.COMPLETED);

        assertThat(index.flows(_ -> true, null)).isNotEmpty();
    }

    @Test
    void anEndWithoutABeginningGetsOne() throws Exception {
        lineage.ended(Samples.dag(), Samples.URIS, Samples.report(RunStatus.FAILED));

        assertThat(lines()).hasSize(16);
    }

    @Test
    void aHalfWrittenLineIsCut() throws Exception {
        lineage.started(RUN, "farm", Samples.dag(), Samples.URIS);
        Files.writeString(file(), "{\"eventType\":\"COMP", StandardOpenOption.APPEND);

        lineage.ended(Samples.dag(), Samples.URIS, Samples.report(RunStatus.COMPLETED));
        assertThat(lines()).hasSize(16);
    }

    @Test
    void aFolderThatCannotBeWrittenIsSaid() throws Exception {
        Files.writeString(home.resolve("lineage"), "no folder");

        assertThatThrownBy(() -> lineage.started(RUN, "farm", Samples.dag(), Samples.URIS))
                .hasMessageStartingWith("RNK-LINEAGE-001");
    }

    @Test
    void aRunIdThatIsAPathIsRefused() {
        assertThatThrownBy(() -> lineage.started("../x", "farm", Samples.dag(), Samples.URIS))
                .hasMessageStartingWith("RNK-LINEAGE-002");
    }

    private List<JsonNode> run(RunStatus status) throws IOException {
        RunReport report = Samples.report(status);
        lineage.started(RUN, "farm", Samples.dag(), Samples.URIS);
        lineage.ended(Samples.dag(), Samples.URIS, report);
        return lines();
    }

    private Path file() {
        return home.resolve("lineage").resolve(RUN + ".jsonl");
    }

    private List<JsonNode> lines() throws IOException {
        return lines(file());
    }

    private static List<JsonNode> lines(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .map(line -> Json.read(line.getBytes(StandardCharsets.UTF_8), JsonNode.class))
                .toList();
    }
}
