package io.runink.lineage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.DatasetName;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.json.Json;
import io.runink.lineage.index.RunIndex;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunIndexTest {

    private static final Instant START = Instant.parse("2026-12-21T00:00:00Z");
    private static final Predicate<String> ALL = Predicate.not(String::isEmpty);

    @TempDir Path folder;
    private Instant now = START;
    private LineageWriter lineage;

    @BeforeEach
    void open() {
        lineage = new LineageWriter(folder, "1", step -> Optional.empty(), () -> now);
    }

    private final List<RunIndex> opened = new ArrayList<>();

    private RunIndex index() {
        opened.add(new RunIndex(folder));
        return opened.getLast();
    }

    @AfterEach
    void close() {
        opened.forEach(RunIndex::close);
    }

    private void run(String id, String herd, Dag dag, Map<String, String> uris, RunStatus status) {
        RunReport report =
                Json.read(
                        Json.text(Samples.report(status))
                                .replace("20260101-000000-00001", id)
                                .replace("\"farm\"", "\"" + herd + "\"")
                                .getBytes(StandardCharsets.UTF_8),
                        RunReport.class);
        lineage.started(id, herd, dag, uris);
        now = now.plusSeconds(60);
        lineage.ended(dag, uris, report);
    }

    private void run(String id, String from) {
        run(id, "farm", Samples.dag(), reading(from), RunStatus.COMPLETED);
    }

    private static Map<String, String> reading(String from) {
        Map<String, String> uris = new TreeMap<>(Samples.URIS);
        uris.put("in", "csv://" + from);
        return uris;
    }

    /** Returns the inputs of a dataset, each with its run. */
    private static List<String> of(List<DataFlow> flows, String dataset) {
        return flows.stream()
                .filter(it -> it.to().name().equals(dataset))
                .map(it -> it.from().getFirst().name() + " by " + it.run())
                .toList();
    }

    @Test
    void aDatasetIsMadeOfWhatTheLastRunReadThatReplacedIt() {
        run("r1", "/w/monday.csv");
        run("r2", "/w/tuesday.csv");
        run("r3", "farm", Samples.dag(), reading("/w/wrong.csv"), RunStatus.FAILED);

        RunIndex index = index();
        assertThat(of(index.flows(ALL, null), "/w/out/readings.json"))
                .containsExactly("/w/tuesday.csv by r2");
        assertThat(of(index.flows(ALL, START.plusSeconds(90)), "/w/out/readings.json"))
                .containsExactly("/w/monday.csv by r1");
        assertThat(index.flows(ALL, START)).isEmpty();

        DataFlow flow =
                index.flows(ALL, null).stream()
                        .filter(it -> !it.columns().isEmpty())
                        .findFirst()
                        .orElseThrow();
        assertThat(flow.columns().get("label"))
                .containsExactly(new DataFlow.Origin(0, "payload", false, "by label"));
    }

    @Test
    void whatIsAddedToAFolderIsMadeOfAllThatEverWas() {
        Dag dag = Samples.dag();
        Node.Sink adding =
                new Node.Sink(
                        "out",
                        "json://out/",
                        "Labelled",
                        new TreeMap<>(Map.of("mode", List.of("append"))));
        Dag appending =
                new Dag(
                        Dag.FORMAT,
                        dag.scenario(),
                        dag.herd(),
                        dag.labels(),
                        dag.contracts(),
                        dag.nodes().stream()
                                .map(it -> it.name().equals("out") ? adding : it)
                                .toList(),
                        dag.edges(),
                        dag.requirements(),
                        dag.sources());
        for (String run : List.of("r1", "r2", "r3")) {
            Map<String, String> uris =
                    reading(run.equals("r3") ? "/w/r1.csv" : "/w/" + run + ".csv");
            uris.put("out", "json:///w/out/" + run + ".json");
            run(run, "farm", appending, uris, RunStatus.COMPLETED);
        }

        assertThat(of(index().flows(ALL, null), "/w/out"))
                .containsExactlyInAnyOrder("/w/r2.csv by r2", "/w/r1.csv by r3");
    }

    @Test
    void ofAHerdThatMayNotBeSeenNothingIsTold() {
        run("r1", "/w/mine.csv");
        run("r2", "dairy", Samples.dag(), reading("/w/theirs.csv"), RunStatus.COMPLETED);

        RunIndex index = index();
        assertThat(of(index.flows("farm"::equals, null), "/w/out/readings.json"))
                .containsExactly("/w/mine.csv by r1");
        assertThat(of(index.flows(ALL, null), "/w/out/readings.json"))
                .containsExactly("/w/theirs.csv by r2");
    }

    @Test
    void theIndexIsMadeAgainWhereItIsMissingOrDamaged() throws IOException {
        run("r1", "/w/monday.csv");
        List<DataFlow> flows = index().flows(ALL, null);
        assertThat(flows).hasSize(2);
        Path file = folder.resolve(".index/flows-1.jsonl");

        for (String damage : List.of("", "{\"run\":", Files.readString(file).substring(40))) {
            Files.writeString(file, damage);
            assertThat(index().flows(ALL, null)).isEqualTo(flows);
            assertThat(index().flows(ALL, null)).isEqualTo(flows);
        }
        Files.delete(file);
        assertThat(index().flows(ALL, null)).isEqualTo(flows);
    }

    @Test
    void aFolderThatCannotBeReadIsSaid() throws IOException {
        Path file = Files.writeString(folder.resolve("no-folder"), "");
        RunIndex none = new RunIndex(file);
        assertThatThrownBy(() -> none.flows(ALL, null)).hasMessageStartingWith("RNK-LINEAGE-003");
    }

    @Test
    void whatTheHomeDeletesIsForgottenAndWhatEndsIsAdded() throws IOException {
        RunIndex index = index();
        assertThat(index.flows(ALL, null)).isEmpty();
        lineage.started("r1", "farm", Samples.dag(), Samples.URIS);
        assertThat(index.flows(ALL, null)).isEmpty();
        run("r1", "/w/raw.csv");
        assertThat(index.flows(ALL, null)).hasSize(2);

        Files.delete(folder.resolve("r1.jsonl"));
        assertThat(index.flows(ALL, null)).isEmpty();
        assertThat(index().flows(ALL, null)).isEmpty();
    }

    @Test
    void manyRunsAreQuicklyAsked() throws IOException {
        int runs = Integer.getInteger("runink.runs", 300);
        run("r1", "/w/day-00000.csv");
        String events = Files.readString(folder.resolve("r1.jsonl"));
        for (int i = 0; i < runs; i++) {
            String day = "day-%05d".formatted(i);
            Files.writeString(
                    folder.resolve("20261221-%06d.jsonl".formatted(i)),
                    events.replace("day-00000", day).replace("readings.json", day + ".json"));
        }
        Runtime memory = Runtime.getRuntime();
        for (String what : List.of("made", "read", "asked again")) {
            RunIndex index = what.equals("asked again") ? kept : index();
            long from = System.nanoTime();
            assertThat(index.flows(ALL, null)).hasSize(runs + 2);
            long millis = (System.nanoTime() - from) / 1_000_000;
            memory.gc();
            long mebibytes = (memory.totalMemory() - memory.freeMemory()) >> 20;
            if (runs > 300) {
                System.out.printf("%d runs, %s: %d ms, %d MiB%n", runs, what, millis, mebibytes);
            }
            kept = index;
        }
        assertThat(Files.size(folder.resolve(".index/flows-1.jsonl")))
                .isLessThan(runs * 600L + 4000);
    }

    private RunIndex kept = new RunIndex(Path.of("none"));

    @Test
    void namesAreThoseOfOpenLineage() {
        Map<String, DatasetName> names =
                Map.of(
                        "csv:///w/a b.csv", new DatasetName("file", "/w/a b.csv"),
                        "s3://s3.example.org:443/lake/day=1/a.csv",
                                new DatasetName("s3://lake", "day=1/a.csv"),
                        "postgres://db:5432/shop/public.orders",
                                new DatasetName("postgres://db:5432", "shop.public.orders"),
                        "kafka://mq:9092/orders", new DatasetName("kafka://mq:9092", "orders"));
        names.forEach((uri, name) -> assertThat(DatasetName.of(uri)).contains(name));
        assertThat(DatasetName.of("csv:///dev/null")).isEmpty();
        assertThat(Objects.requireNonNull(names.get("csv:///w/a b.csv")).uri())
                .isEqualTo("file:///w/a%20b.csv");
    }

    @Test
    void aValueThatAnErasureMasksLeavesTheIndex() throws IOException {
        run("r1", "/w/alice.csv");
        RunIndex index = index();
        assertThat(index.flows(ALL, null).toString()).contains("alice");
        Path events = folder.resolve("r1.jsonl");
        Files.writeString(events, Files.readString(events).replace("alice", "*****"));

        assertThat(of(index.flows(ALL, null), "/w/out/readings.json"))
                .containsExactly("/w/*****.csv by r1");
        assertThat(folder.resolve(".index/flows-1.jsonl")).content().doesNotContain("alice");
    }

    @Test
    void everyQuerySeesTheChangesBeforeIt() throws IOException {
        Random random = new Random(1);
        RunIndex index = index();
        List<String> ids = new ArrayList<>();
        List<String> writers = new ArrayList<>();
        for (int step = 0; step < 150; step++) {
            if (ids.size() > 1 && random.nextInt(3) == 0) {
                int deleted = random.nextBoolean() ? ids.size() - 1 : random.nextInt(ids.size());
                Files.delete(folder.resolve(ids.remove(deleted) + ".jsonl"));
                writers.remove(deleted);
            } else {
                String input = "/w/" + random.nextInt(3) + ".csv";
                ids.add("2026122" + random.nextInt(3) + "-" + step);
                run(ids.getLast(), input);
                writers.add(input + " by " + ids.getLast());
            }
            if (random.nextInt(10) == 0) {
                index.close();
            }
            assertThat(of(index.flows(ALL, null), "/w/out/readings.json"))
                    .as("step %d", step)
                    .containsExactly(writers.getLast());
        }
    }
}
