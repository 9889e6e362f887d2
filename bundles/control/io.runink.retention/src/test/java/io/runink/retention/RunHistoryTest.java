package io.runink.retention;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.dag.PartitionKey;
import io.runink.api.node.HomeReplica;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.RunHistory;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunHistoryTest {

    private static final String MONDAY = "20261214-080000-00001";
    private static final String SUNDAY = "20261220-080000-00002";
    private static final String OPEN = "20261220-090000-00003";

    @TempDir Path home;
    private Path folder;
    private final InMemoryBarn barn = new InMemoryBarn();

    @BeforeEach
    void run() {
        folder = home.resolve("history");
        barn.submit(Samples.herd("farm"));
        open(MONDAY, "2026-12-14T08:00:00Z");
        end(MONDAY);
        open(SUNDAY, "2026-12-20T08:00:00Z");
        open(OPEN, "2026-12-20T09:00:00Z");
    }

    private void open(String run, String at) {
        barn.submit(Samples.open(run, Instant.parse(at)));
    }

    private void end(String run) {
        barn.submit(Samples.end(run, RunStatus.FAILED));
    }

    /** Runs a kernel until it has recorded the expected history. */
    private void kernel(Runnable work) {
        try (RunRecorder _ =
                new RunRecorder(barn, new RunFiles(folder), HomeReplica.NONE, () -> true, true)) {
            work.run();
        }
    }

    private List<String> found(String id) {
        return history().find(id).stream().map(RunRecord::run).toList();
    }

    private Path sunday() {
        return folder.resolve("20261220.jsonl");
    }

    @Test
    void aRunIsRecordedWhenItEnds() {
        kernel(() -> end(SUNDAY));

        assertThat(found("2026")).containsExactly(SUNDAY, MONDAY);
        assertThat(found("20261214-08")).containsExactly(MONDAY);
        assertThat(found("20261215")).isEmpty();
        assertThat(history().find(SUNDAY)).containsExactly(barn.image().runs().get(SUNDAY));
    }

    @Test
    void failedPartitionsFollowAppendedAndDeletedFiles() throws IOException {
        RunHistory files = history();
        assertThat(files.failedPartitions()).isEmpty();
        List<String> runs = List.of("20261220-100000-00004", "20261220-100000-00005");
        for (String run : runs) {
            barn.submit(Samples.enqueue(run, "daily", new PartitionKey("2026-01-01"), "").opened());
            kernel(() -> end(run));
            assertThat(files.failedPartitions())
                    .extracting(RunRecord::run)
                    .contains(run)
                    .isSubsetOf(runs);
        }

        Files.delete(sunday());
        assertThat(files.failedPartitions()).isEmpty();
    }

    @Test
    void whatEndedWithoutItIsMadeUpForOnce() throws IOException {
        kernel(() -> {});
        end(SUNDAY);
        kernel(() -> {});
        kernel(() -> end(OPEN));

        assertThat(found("")).containsExactly(OPEN, SUNDAY, MONDAY);
        assertThat(Files.readAllLines(sunday())).hasSize(2);
    }

    @Test
    void aHalfWrittenLineIsWrittenAnew() throws IOException {
        kernel(() -> end(SUNDAY));
        byte[] line = Files.readAllBytes(sunday());
        Files.write(sunday(), Arrays.copyOf(line, line.length / 2));

        assertThat(found("20261220")).isEmpty();
        kernel(() -> {});

        assertThat(sunday()).hasBinaryContent(line);
    }

    @Test
    void runsSinceAMomentHaveTheirCounts() {
        kernel(() -> end(SUNDAY));
        RunHistory files = history();

        List<RunRecord> since = files.since(Instant.parse("2026-12-20T08:00:00Z"));

        assertThat(since).extracting(RunRecord::run).containsExactly(SUNDAY);
        assertThat(requireNonNull(since.getFirst().report()).rows().read()).isEqualTo(4);
        assertThat(files.since(Instant.parse("2026-12-20T08:00:01Z"))).isEmpty();
    }

    @Test
    void withoutHistoryNothingIsFound() {
        assertThat(found(SUNDAY)).isEmpty();
        assertThat(history().since(Instant.EPOCH)).isEmpty();
    }

    @Test
    void whatCannotBeWrittenIsRecordedLater() throws IOException {
        Files.writeString(folder, "in the way");
        RunFiles files = new RunFiles(folder);
        assertThatThrownBy(() -> files.record(barn.image().runs().values()))
                .hasMessageStartingWith("RNK-RETENTION-001");
        Files.delete(folder);

        files.record(barn.image().runs().values());

        assertThat(found(MONDAY)).containsExactly(MONDAY);
    }

    @Test
    void aChangedFileIsNamed() throws IOException {
        kernel(() -> end(SUNDAY));
        Files.writeString(sunday(), "{\"run\":\"20261220-x\n", StandardOpenOption.APPEND);

        assertThatThrownBy(() -> history().since(Instant.EPOCH))
                .hasMessageStartingWith("RNK-RETENTION-002");
    }

    @Test
    void aReplayIsRecordedOnceAndFoundByItsOwnId() throws IOException {
        RunOrigin origin =
                new RunOrigin(
                        "",
                        "",
                        "",
                        "/workspace",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(),
                        "",
                        new RowReplay("farm", MONDAY, "a".repeat(64), true, "", ""));
        RunRecord replay =
                new RunRecord(
                        SUNDAY,
                        "farm",
                        "Readings",
                        "sha256:d",
                        List.of(),
                        Instant.parse("2026-12-20T08:00:00Z"),
                        RunStatus.COMPLETED,
                        List.of(),
                        null,
                        origin);

        new RunFiles(folder).record(List.of(replay));
        new RunFiles(folder).record(List.of(replay));

        assertThat(Files.readAllLines(sunday())).hasSize(1);
        assertThat(found(SUNDAY)).containsExactly(SUNDAY);
    }

    @Test
    void aRepeatedLineIsReadOnce() throws IOException {
        kernel(() -> end(SUNDAY));
        Files.write(sunday(), Files.readAllBytes(sunday()), StandardOpenOption.APPEND);

        assertThat(found("20261220")).containsExactly(SUNDAY);
    }

    private void node(boolean leads) {
        new RunRecorder(barn, new RunFiles(folder), new ChangedFiles(), () -> leads, true).close();
    }

    @Test
    void inAClusterEachNodeImportsItsOwnRunsAndOnlyTheLeaderRecordsNewOnes() throws IOException {
        kernel(() -> {});
        Files.setLastModifiedTime(folder.resolve("20261214.jsonl"), FileTime.fromMillis(1000));
        end(SUNDAY);

        node(false);
        assertThat(folder.toFile().list()).containsExactly("20261214-00000.jsonl");
        assertThat(folder.resolve("20261214-00000.jsonl").toFile().lastModified()).isEqualTo(1000);

        node(true);
        assertThat(found("")).containsExactly(SUNDAY, MONDAY);
        assertThat(Files.readAllLines(folder.resolve("20261214-00000.jsonl"))).hasSize(1);

        // A home that was restored from the cluster does not record them again.
        kernel(() -> {});
        assertThat(folder.toFile().list()).hasSize(2);
    }

    @Test
    void aBusyDayIsSplitIntoPartsWithEachRunOnce() throws IOException {
        IntStream.range(0, 400)
                .mapToObj(it -> "20261220-100000-" + it)
                .forEach(it -> {
                    open(it, "2026-12-20T10:00:00Z");
                    end(it);
                });
        node(true);
        end(SUNDAY);
        node(true);

        long lines = 0;
        for (String name : requireNonNull(folder.toFile().list())) {
            lines += Files.readAllLines(folder.resolve(name)).size();
        }
        assertThat(lines).isEqualTo(402);
        assertThat(folder.resolve("20261220-00001.jsonl")).exists();
    }

    private RunHistory history() {
        return new CatalogHistory(TestRuns.catalog(home));
    }
}
