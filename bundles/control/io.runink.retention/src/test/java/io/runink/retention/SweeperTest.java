package io.runink.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.Facts;
import io.runink.api.barn.SharedSettings;
import io.runink.api.command.Retention.Kept;
import io.runink.api.node.HomeReplica;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SweeperTest {

    private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");
    private static final RetentionLimits WEEK = new RetentionLimits(7, 0);

    /** The files needed by an open run whose DAG has the digest {@code d}. */
    private static final List<String> NEEDED =
            List.of(
                    "lineage/open.jsonl",
                    "rows/open.rows",
                    "dags/d.jar",
                    "quarantine/open.jsonl",
                    "logs/runs/open/a.0.log");

    private static final List<String> IN_USE = List.of("logs/slices.log", "logs/runink.jsonl");

    private static final List<String> PAST =
            List.of(
                    "history/20250101.jsonl",
                    "lineage/ended.jsonl",
                    "lineage/forgotten.jsonl",
                    "rows/ended.rows",
                    "dags/e.jar",
                    "logs/crash-1.log",
                    "logs/runs/ended/a.0.log",
                    "logs/slices.1.log");

    @TempDir Path home;
    private final InMemoryBarn barn = new InMemoryBarn();

    @BeforeEach
    void run() {
        barn.submit(Samples.herd("farm"));
        barn.submit(Samples.open("open"));
        barn.submit(Samples.open("ended"));
        barn.submit(Samples.end("ended", RunStatus.FAILED));
    }

    @BeforeEach
    void aMonthAgo() throws IOException {
        for (List<String> names : List.of(NEEDED, IN_USE, PAST)) {
            for (String name : names) {
                Path file = home.resolve(name);
                Files.createDirectories(file.getParent());
                Files.writeString(file, "text");
                Files.setLastModifiedTime(file, FileTime.from(NOW.minus(Duration.ofDays(30))));
            }
        }
    }

    private Sweeper sweeper(@Nullable Path mark) {
        return new Sweeper(
                new HomeFiles(home),
                TestRuns.catalog(home),
                HomeReplica.NONE,
                () -> true,
                mark,
                InstantSource.fixed(NOW));
    }

    private static Map<RetainedDirectory, RetentionLimits> all(RetentionLimits bounds) {
        Map<RetainedDirectory, RetentionLimits> all = new EnumMap<>(RetainedDirectory.class);
        for (RetainedDirectory kind : RetainedDirectory.values()) {
            all.put(kind, bounds);
        }
        return all;
    }

    private List<String> left(List<String> names) {
        return names.stream().filter(name -> Files.exists(home.resolve(name))).toList();
    }

    /** Waits until a sweeper has nothing more to do. */
    private void awaitDeleted() throws InterruptedException {
        for (int i = 0; i < 1_000 && !left(PAST).isEmpty(); i++) {
            Thread.sleep(10);
        }
    }

    @Test
    void whatIsPastGoesAndWhatIsNeededStays() throws InterruptedException {
        try (Sweeper sweeper = sweeper(null)) {
            sweeper.bounds(all(WEEK));
            sweeper.barn(barn);
            awaitDeleted();
        }

        assertThat(left(PAST)).isEmpty();
        assertThat(left(NEEDED)).isEqualTo(NEEDED);
        assertThat(left(IN_USE)).isEqualTo(IN_USE);
    }

    @Test
    void rejectedRowsStayIfTheirLossCannotBeRecorded() throws Exception {
        Path queue = Files.createDirectories(home.resolve("quarantine")).resolve("ended.jsonl");
        Files.setLastModifiedTime(
                Files.writeString(queue, "text"), FileTime.from(NOW.minus(Duration.ofDays(30))));
        List<String> reported = new CopyOnWriteArrayList<>();
        try (Sweeper sweeper = sweeper(null)) {
            sweeper.expiry(files -> {
                reported.addAll(files);
                throw new IllegalStateException("absent");
            });
            sweeper.bounds(all(WEEK));
            sweeper.barn(barn);
            awaitDeleted();
        }

        assertThat(reported).contains("ended.jsonl");
        assertThat(queue).exists();
    }

    @Test
    void nothingGoesWithoutBoundsUntilSomeAreSet() throws InterruptedException {
        try (Sweeper sweeper = sweeper(null)) {
            sweeper.bounds(all(new RetentionLimits(0, 0)));
            sweeper.barn(barn);
            assertThat(sweeper.kept()).allMatch(Kept::unbounded);
            assertThat(left(PAST)).isEqualTo(PAST);

            sweeper.bounds(all(WEEK));
            awaitDeleted();
        }

        assertThat(left(PAST)).isEmpty();
    }

    @Test
    void commandsWithoutAServerDoItOnceAnHour() throws IOException, InterruptedException {
        Path mark = home.resolve("swept");
        try (Sweeper sweeper = sweeper(mark)) {
            sweeper.bounds(all(WEEK));
            sweeper.barn(barn);
            awaitDeleted();
            for (int i = 0; i < 1_000 && Files.notExists(mark); i++) {
                Thread.sleep(10);
            }
        }
        aMonthAgo();
        Files.setLastModifiedTime(mark, FileTime.from(NOW.minus(Duration.ofMinutes(59))));
        try (Sweeper sweeper = sweeper(mark)) {
            sweeper.bounds(all(WEEK));
            sweeper.barn(barn);
        }

        assertThat(left(PAST)).isEqualTo(PAST);
    }

    @Test
    void whatThereIsIsCounted() {
        try (Sweeper sweeper = sweeper(null)) {
            sweeper.bounds(all(new RetentionLimits(7, 3)));

            assertThat(sweeper.kept())
                    .contains(new Kept("lineage", home.resolve("lineage"), 3, 12, 7, 3))
                    .noneMatch(Kept::unbounded);
        }
    }

    /** Sweeps a cluster node whose own limits are a week, and returns the published changes. */
    private List<Path> sweepNode(boolean leads) throws Exception {
        ChangedFiles replica = new ChangedFiles();
        Path mark = home.resolve("swept");
        Files.deleteIfExists(mark);
        try (Sweeper sweeper =
                new Sweeper(
                        new HomeFiles(home),
                        TestRuns.catalog(home),
                        replica,
                        () -> leads,
                        mark,
                        InstantSource.fixed(NOW))) {
            sweeper.bounds(Map.of(RetainedDirectory.LINEAGE, WEEK, RetainedDirectory.LOGS, WEEK));
            sweeper.barn(barn);
            for (int i = 0; i < 1000 && Files.notExists(mark); i++) {
                Thread.sleep(10);
            }
        }
        assertThat(mark).exists();
        return replica.paths.stream().map(home::relativize).toList();
    }

    @Test
    void onlyTheLeaderDeletesErasureStoreAndOnlyByTheClustersLimits() throws Exception {
        String lineage =
                SharedSettings.PREFIX
                        + SharedSettings.CLUSTER
                        + SharedSettings.RETENTION
                        + "lineage-days";
        Facts.update(barn, lineage, _ -> "7");
        assertThat(sweepNode(true)).as("before the nodes have imported their limits").isEmpty();
        Facts.update(barn, SharedSettings.PREFIX + SharedSettings.IMPORTED + "n1", _ -> "true");

        assertThat(sweepNode(false)).isEmpty();
        assertThat(home.resolve("logs/crash-1.log")).doesNotExist();
        assertThat(home.resolve("lineage/ended.jsonl")).exists();

        assertThat(sweepNode(true))
                .map(Path::toString)
                .containsExactlyInAnyOrder(
                        "lineage/ended.jsonl", "lineage/forgotten.jsonl", "rows/ended.rows");
        assertThat(home.resolve("lineage/ended.jsonl")).doesNotExist();
        assertThat(home.resolve("logs/runs/ended/a.0.log")).exists();
    }
}
