package io.runink.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.node.HomeReplica;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import io.runink.retention.catalog.HistoryFiles;
import io.runink.retention.catalog.IndexedCatalog;
import io.runink.service.run.RunFilter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A deployment that runs every two minutes shares the size limits with one that runs daily. */
final class FairRetentionTest {
    private static final Instant START = Instant.parse("2026-11-29T00:00:00Z");
    private static final int RUNS_PER_DAY = 720;

    @TempDir Path home;
    private final InMemoryBarn barn = new InMemoryBarn();
    private final List<RunRecord> quiet = new ArrayList<>();
    private final List<RunRecord> busy = new ArrayList<>();

    @BeforeEach
    void recordFourDays() throws IOException {
        for (int i = 0; i < 4 * RUNS_PER_DAY; i++) {
            boolean daily = i % RUNS_PER_DAY == 0;
            (daily ? quiet : busy)
                    .add(
                            TestRuns.run(
                                    i,
                                    START.plusSeconds(120L * i),
                                    daily ? "quiet" : "busy",
                                    i == 101 ? "2026-01-01" : "",
                                    i == 201 ? RunStatus.FAILED : RunStatus.COMPLETED));
        }
        new RunFiles(home.resolve("history"))
                .record(Stream.concat(quiet.stream(), busy.stream()).toList());
        for (RunRecord run : quiet) {
            Files.setLastModifiedTime(day(run), FileTime.from(run.started()));
        }
    }

    private Path day(RunRecord run) {
        return home.resolve("history").resolve(HistoryFiles.day(run) + ".jsonl");
    }

    private Path write(String pattern, RunRecord run) throws IOException {
        Path file = home.resolve(pattern.replace("ID", run.run()));
        Files.createDirectories(file.resolveSibling(""));
        return Files.setLastModifiedTime(
                Files.write(file, new byte[128 * 1024]), FileTime.from(run.started()));
    }

    private void sweep(RetainedDirectory kind) throws InterruptedException {
        Path mark = home.resolve("swept");
        try (Sweeper sweeper =
                new Sweeper(
                        new HomeFiles(home),
                        TestRuns.catalog(home),
                        HomeReplica.NONE,
                        () -> true,
                        mark,
                        InstantSource.fixed(START.plus(Duration.ofDays(9))))) {
            sweeper.bounds(Map.of(kind, new RetentionLimits(0, 1)));
            sweeper.barn(barn);
            for (int i = 0; i < 12_000 && Files.notExists(mark); i++) {
                Thread.sleep(10);
            }
        }
        assertThat(mark).exists();
    }

    @ParameterizedTest
    @CsvSource({
        "LINEAGE,lineage/ID.jsonl",
        "ROWS,rows/ID.rows",
        "QUARANTINE,quarantine/ID.jsonl",
        "LOGS,logs/runs/ID/a.log"
    })
    void theBusyDeploymentLosesItsOwnOldestFiles(RetainedDirectory kind, String pattern)
            throws Exception {
        Path oldest = write(pattern, quiet.getFirst());
        List<Path> files = new ArrayList<>();
        for (RunRecord run : busy.subList(1000, 1020)) {
            files.add(write(pattern, run));
        }

        sweep(kind);

        assertThat(oldest).exists();
        assertThat(files).filteredOn(Files::exists).isEqualTo(files.subList(13, 20));
    }

    @Test
    void theHistoryLosesOnlyRunsThatRepeatOthers() throws Exception {
        write("quarantine/ID.jsonl", busy.get(300));

        IndexedCatalog catalog = TestRuns.catalog(home);
        var states = RunCatalogTest.groups(catalog, List.of());

        sweep(RetainedDirectory.HISTORY);

        assertThat(RunCatalogTest.groups(catalog, List.of())).isEqualTo(states);
        assertThat(catalog.snapshot(List.of()).select(RunFilter.ALL)).containsAll(quiet);
        assertThat(catalog.withPrefix("20261129"))
                .containsExactly(
                        quiet.getFirst(),
                        busy.getFirst(),
                        busy.get(100),
                        busy.get(200),
                        busy.get(300),
                        busy.get(RUNS_PER_DAY - 2));
        assertThat(quiet.stream().mapToLong(it -> day(it).toFile().length()).sum())
                .isLessThan(1 << 20);
        assertThat(Files.getLastModifiedTime(day(quiet.getFirst())))
                .isEqualTo(FileTime.from(START));
    }

    @Test
    void lineageDoesNotOutlastThatOfALaterWriterOfItsDataset() throws Exception {
        RunRecord other = TestRuns.run(9999, START, "busy-copy", "", RunStatus.COMPLETED);
        new RunFiles(home.resolve("history")).record(List.of(other));
        Path replaced = write("lineage/ID.jsonl", other);
        for (RunRecord run : busy.subList(1000, 1020)) {
            write("lineage/ID.jsonl", run);
        }

        sweep(RetainedDirectory.LINEAGE);

        assertThat(replaced).doesNotExist();
    }

    @Test
    void runsThatCannotBeThinnedEvictOnlyTheWritersOfTheirDataset() throws Exception {
        List<RunRecord> distinct = new ArrayList<>();
        for (int i = 0; i < 4 * RUNS_PER_DAY; i++) {
            distinct.add(
                    TestRuns.run(
                            10_000 + i,
                            START.plusSeconds(120L * i),
                            "parts",
                            "p" + i,
                            RunStatus.COMPLETED));
        }
        RunRecord overruled = TestRuns.run(9999, START, "parts-copy", "", RunStatus.COMPLETED);
        new RunFiles(home.resolve("history"))
                .record(Stream.concat(Stream.of(overruled), distinct.stream()).toList());
        for (RunRecord run : quiet) {
            Files.setLastModifiedTime(day(run), FileTime.from(run.started()));
        }

        sweep(RetainedDirectory.HISTORY);

        assertThat(TestRuns.catalog(home).snapshot(List.of()).select(RunFilter.ALL))
                .containsAll(quiet)
                .doesNotContain(overruled, distinct.getFirst());
        assertThat(quiet.stream().mapToLong(it -> day(it).toFile().length()).sum())
                .isLessThan(1 << 20);
    }

    @ParameterizedTest
    @CsvSource({"small, true", "large, false"})
    void deploymentsOfOneScenarioShareOnlyIfTheirParametersAreEqual(String tenant, boolean retained)
            throws Exception {
        List<RunRecord> runs =
                new ArrayList<>(List.of(TestRuns.ofTenant(9000, START, "a", tenant)));
        Path oldest = write("lineage/ID.jsonl", runs.getFirst());
        for (int i = 1; i < 20; i++) {
            runs.add(TestRuns.ofTenant(9000 + i, START.plusSeconds(i), "b", "large"));
            write("lineage/ID.jsonl", runs.getLast());
        }
        new RunFiles(home.resolve("history")).record(runs);

        sweep(RetainedDirectory.LINEAGE);

        assertThat(Files.exists(oldest)).isEqualTo(retained);
    }

    @Test
    void aClusterThinsADayExceptForThePartsWithRunsInTheBarn() throws Exception {
        new SharedHistory(home.resolve("history"), HomeReplica.NONE).importOwn();
        RunRecord recent = busy.get(RUNS_PER_DAY - 3);
        barn.submit(Samples.herd("farm"));
        barn.submit(Samples.open(recent.run(), recent.started()));

        sweep(RetainedDirectory.HISTORY);

        assertThat(TestRuns.catalog(home).withPrefix("20261129"))
                .contains(recent, quiet.getFirst())
                .hasSizeLessThan(RUNS_PER_DAY / 2);
    }
}
