package io.runink.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.error.Problem;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.json.Json;
import io.runink.retention.catalog.HistoryFiles;
import io.runink.retention.catalog.IndexedCatalog;
import io.runink.service.history.RunGroup;
import io.runink.service.run.RunAggregate;
import io.runink.service.run.RunCatalog;
import io.runink.service.run.RunFilter;
import io.runink.servicekit.testing.FakeCatalog;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the catalog with a list, while the history changes in every way that it can. */
final class RunCatalogTest {
    private static final Instant START = Instant.parse("2026-11-28T00:00:00Z");
    private static final int HOURS = 6 * 24;

    @TempDir Path home;
    private final List<RunRecord> recorded = new ArrayList<>();
    private final FakeCatalog model = new FakeCatalog(recorded);
    private final AtomicInteger parsed = new AtomicInteger();
    private final RunAggregate<String, Long> counts =
            new RunAggregate<>(
                    "counts",
                    String.class,
                    Long.class,
                    run -> {
                        parsed.incrementAndGet();
                        return Optional.of(
                                Map.entry(Objects.requireNonNull(run.origin()).workspace(), 1L));
                    },
                    Long::sum);
    private final Random random = new Random(0);
    private int number;

    private RunRecord next() {
        return TestRuns.run(
                number++,
                START.plus(Duration.ofHours(random.nextInt(HOURS))),
                "d" + random.nextInt(3),
                random.nextBoolean() ? "" : "2026-01-0" + (1 + random.nextInt(2)),
                random.nextInt(4) == 0 ? RunStatus.FAILED : RunStatus.COMPLETED);
    }

    private Path file(RunRecord run) {
        return home.resolve("history").resolve(HistoryFiles.day(run) + ".jsonl");
    }

    private void record(int count) {
        List<RunRecord> runs = Stream.generate(this::next).limit(count).toList();
        new RunFiles(home.resolve("history")).record(runs);
        recorded.addAll(runs);
    }

    private RunRecord any() {
        return recorded.get(random.nextInt(recorded.size()));
    }

    /** Overwrites a word without changing the size of the file, as an erasure does. */
    private void mask(Path file) throws IOException {
        FileTime later = FileTime.fromMillis(file.toFile().lastModified() + 1000);
        Files.setLastModifiedTime(
                Files.writeString(file, Files.readString(file).replace("alice", "*****")), later);
        recorded.replaceAll(it ->
                file(it).equals(file)
                        ? Json.read(
                                Json.text(it)
                                        .replace("alice", "*****")
                                        .getBytes(StandardCharsets.UTF_8),
                                RunRecord.class)
                        : it);
    }

    private List<Path> indexFiles() {
        return Stream.ofNullable(home.resolve("history/.index").toFile().listFiles())
                .flatMap(Stream::of)
                .map(File::toPath)
                .sorted()
                .toList();
    }

    static IntStream seeds() {
        return IntStream.range(0, Boolean.getBoolean("runink.long") ? 50 : 2);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyQueryAgreesWithAList(int seed) throws IOException {
        random.setSeed(seed);
        IndexedCatalog catalog = TestRuns.catalog(home);
        record(500);
        for (int step = 0; step < 40; step++) {
            RunRecord run = any();
            switch (random.nextInt(9)) {
                case 0 -> record(300);
                case 1 -> mask(file(run));
                case 2 -> {
                    Files.delete(file(run));
                    recorded.removeIf(it -> file(it).equals(file(run)));
                    record(10);
                }
                case 3 ->
                        Files.writeString(
                                file(run), Json.text(run) + "\n", StandardOpenOption.APPEND);
                case 4 -> {
                    for (Path index : indexFiles()) {
                        if (random.nextBoolean()) {
                            Files.writeString(index, Files.readString(index).replace('1', '2'));
                        }
                    }
                }
                default -> record(random.nextInt(5));
            }
            catalog = random.nextInt(3) == 0 ? TestRuns.catalog(home) : catalog;
            compare(catalog, List.of(next(), random.nextBoolean() ? any() : reopened(any())));
        }
    }

    private static RunRecord reopened(RunRecord run) {
        return new RunRecord(
                run.run(),
                run.herd(),
                run.scenario(),
                run.dagDigest(),
                List.of(),
                run.started(),
                RunStatus.HELD,
                List.of(),
                null,
                run.origin());
    }

    private void compare(RunCatalog catalog, List<RunRecord> recent) {
        String omitted = "d" + random.nextInt(4);
        Instant from = START.plus(Duration.ofHours(random.nextInt(HOURS)));
        RunFilter filter =
                RunFilter.ALL
                        .from(from)
                        .through(from.plus(Duration.ofHours(random.nextInt(HOURS))))
                        .inPartition(any().partition())
                        .where(it -> !it.deployment().equals(omitted));
        RunCatalog.Snapshot actual = catalog.snapshot(recent);
        RunCatalog.Snapshot expected = model.snapshot(recent);
        assertThat(actual.select(filter).toList()).isEqualTo(expected.select(filter).toList());
        assertThat(actual.count(filter)).isEqualTo(expected.count(filter));
        assertThat(actual.starts(RunFilter.ALL).toList())
                .isEqualTo(expected.starts(RunFilter.ALL).toList());
        List<String> ids = List.of(any().run(), any().run(), next().run());
        assertThat(catalog.recorded(ids))
                .containsExactlyInAnyOrderElementsOf(model.recorded(ids).toList());
        String prefix = any().run().substring(0, 14);
        assertThat(catalog.withPrefix(prefix))
                .containsExactlyInAnyOrderElementsOf(model.withPrefix(prefix).toList());
        if (random.nextBoolean()) {
            assertThat(catalog.summarize(counts, recent))
                    .isEqualTo(model.summarize(counts, recent));
            assertThat(groups(catalog, recent)).isEqualTo(groups(model, recent));
        }
    }

    /** Equal timelines can have different chunks. */
    static Set<List<Object>> groups(RunCatalog catalog, List<RunRecord> recent) {
        return catalog.summarize(RunGroup.ALL, recent).values().values().stream()
                .map(it ->
                        List.<Object>of(
                                it.definition(),
                                it.runs().toList(),
                                it.changed(),
                                it.first(),
                                it.periods().from(Instant.MIN).toList(),
                                it.failures().from(Instant.MIN).toList()))
                .collect(Collectors.toSet());
    }

    @Test
    void aNewProcessReadsNoRecordAndADeletionAffectsOnlyItsMonth() throws IOException {
        record(1000);
        var first = TestRuns.catalog(home).summarize(counts, List.of());
        parsed.set(0);
        IndexedCatalog catalog = TestRuns.catalog(home);
        assertThat(catalog.summarize(counts, List.of())).isEqualTo(first);
        assertThat(parsed).hasValue(0);

        Files.delete(home.resolve("history/20261128.jsonl"));
        catalog.refresh();
        assertThat(parsed)
                .hasValue(
                        (int)
                                recorded.stream()
                                        .filter(it -> it.run().matches("202611(29|30).*"))
                                        .count());
    }

    @Test
    void erasedAndDeletedValuesLeaveTheIndexFiles() throws IOException {
        record(1000);
        var _ = TestRuns.catalog(home).summarize(counts, List.of());
        assertThat(indexFiles()).anySatisfy(it -> assertThat(it).content().contains("alice"));
        for (Path file : recorded.stream().map(this::file).distinct().toList()) {
            if (file.toString().contains("/202611")) {
                Files.delete(file);
            } else {
                mask(file);
            }
        }

        TestRuns.catalog(home).refresh();
        assertThat(indexFiles())
                .isNotEmpty()
                .allSatisfy(it -> assertThat(it).content().doesNotContain("alice"));
    }

    @Test
    void aSnapshotFindsRecordsThatHaveMoved() throws IOException {
        record(50);
        RunCatalog.Snapshot snapshot = TestRuns.catalog(home).snapshot(List.of());
        Path own = file(any());
        Files.write(
                Path.of(own.toString().replace(".jsonl", "-00000.jsonl")),
                Files.readAllLines(own).reversed());
        Files.delete(own);

        assertThat(snapshot.select(RunFilter.ALL).toList())
                .isEqualTo(model.snapshot(List.of()).runs());
    }

    @Test
    void aDamagedLineIsReportedAndAnUnfinishedOneIsAwaited() throws IOException {
        RunRecord run = next();
        Files.createDirectories(home.resolve("history"));
        Files.writeString(file(run), "not a record\n" + Json.text(run));
        IndexedCatalog catalog = TestRuns.catalog(home);
        assertThat(catalog.summarize(counts, List.of()).values()).isEmpty();

        Files.writeString(file(run), "\n", StandardOpenOption.APPEND);
        var summary = catalog.summarize(counts, List.of());
        assertThat(summary.values()).containsValue(1L);
        assertThat(summary.damage()).extracting(Problem::code).containsExactly("RNK-RETENTION-002");
        assertThat(catalog.recorded(List.of(run.run()))).containsExactly(run);
        assertThatThrownBy(() -> catalog.snapshot(List.of()).count(RunFilter.ALL))
                .hasMessageContaining(HistoryFiles.day(run) + ".jsonl");
    }
}
