package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that killing a serverless run leaves nothing behind and is recorded correctly in the Barn.
 * {@link FaultIT} covers server runs.
 */
final class KillIT {

    @TempDir static Path files;

    @TempDir Path temporary;

    private Runi runi;
    private Path out;

    @BeforeAll
    static void makeRows() throws IOException {
        Runi shared = Trade.workspace(SharedServer.in(folder()));
        Trade.compile(shared).exits(0);
        Trade.synth(shared, "--rows", Sample.LONG ? "400000" : "200000", "--invalid", "2").exits(0);
    }

    private static Path folder() throws IOException {
        return Files.createDirectories(files.resolve("workspace"));
    }

    @BeforeEach
    void prepare() throws IOException {
        String home = temporary.resolve(".runink").toString();
        runi = InitializedHome.copyFor(new Runi(folder()).with("RUNINK_HOME", home));
        out = runi.folder().resolve("out");
        for (String output : List.of("validated_trades.json", "invalid_trades.json")) {
            Files.deleteIfExists(out.resolve(output));
        }
    }

    private Process run() throws IOException {
        return runi.start(
                "run", "--dag", Trade.DAG, "--isolation", FiveCommandsTest.level(), "--json");
    }

    @Test
    void aKilledSliceFailsTheRunAndTheSameCommandSucceedsAfterwards() throws Exception {
        Process command = run();
        List<Long> slices = atWork(command);
        Slices.kill(slices.get(1));
        Runi.Result result = runi.result(command).exits(5);
        assertThat(result.json().path("status").asText()).isEqualTo("failed");
        assertThat(result.json().path("problems").toString())
                .contains("signal 9 (SIGKILL)")
                .contains("RNK-AGENT-003");
        nothingIsLeft();
        assertThat(runi.run("runs", "list", "--json").exits(0).out()).contains("failed");

        runi.result(run()).exits(0);
        assertThat(out).isNotEmptyDirectory();
    }

    @Test
    void killingEveryProcessAtOnceLeavesAFailedRunAndNoFile() throws Exception {
        Process command = run();
        List<Long> slices = atWork(command);
        List<ProcessHandle> all = command.descendants().toList();
        command.toHandle().destroyForcibly();
        all.forEach(ProcessHandle::destroyForcibly);
        command.waitFor();
        theyEnd(slices);
        Runi.Result runs = runi.run("runs", "list", "--json").exits(0);
        assertThat(runs.out()).contains("failed").doesNotContain("running");
        nothingIsLeft();
    }

    @Test
    void slicesDieWithTheCommandThatStartedThem() throws Exception {
        Process command = run();
        List<Long> slices = atWork(command);
        command.toHandle().destroyForcibly();
        command.waitFor();
        theyEnd(slices);
        assertThat(runi.run("runs", "list", "--json").exits(0).out()).contains("failed");
        nothingIsLeft();
    }

    @Test
    void theNextKernelDeletesTheRowsOfAKilledPreview() throws Exception {
        runi.write("people.csv", "email\n" + "ada@example.com\n".repeat(200_000));
        File copies = runi.home().resolve("run/copies").toFile();
        Process command = runi.start("profile", "people.csv");
        Waits.await()
                .pollInterval(Duration.ofMillis(10))
                .until(() -> Objects.requireNonNullElse(copies.list(), new String[0]).length > 0);

        command.toHandle().destroyForcibly();
        command.waitFor();

        assertThat(copies).isDirectoryContaining(File::isDirectory);
        runi.run("runs", "list").exits(0);
        assertThat(copies.listFiles()).allMatch(it -> it.isFile() && it.length() == 0);
    }

    /** Waits until rows are written, and returns the slices. Slices start before they have work. */
    private List<Long> atWork(Process command) throws Exception {
        for (int i = 0; i < 9_000 && command.isAlive() && staged() == 0; i++) {
            Thread.sleep(20);
        }
        assertThat(staged()).as("bytes staged by: %s", runi.said(command)).isPositive();
        List<Long> slices = Slices.await(command, 3);
        assertThat(command.isAlive()).as("the run was still at work").isTrue();
        return slices;
    }

    private static void theyEnd(List<Long> slices) throws InterruptedException {
        for (long slice : slices) {
            for (int i = 0; i < 1_500 && ProcessHandle.of(slice).isPresent(); i++) {
                Thread.sleep(20);
            }
            assertThat(ProcessHandle.of(slice)).isEmpty();
        }
    }

    private long staged() throws IOException {
        if (Files.notExists(out)) {
            return 0;
        }
        try (var files = Files.list(out)) {
            return files.filter(it -> it.toString().endsWith(".staged"))
                    .mapToLong(it -> it.toFile().length())
                    .sum();
        }
    }

    private void nothingIsLeft() throws IOException {
        if (Files.exists(out)) {
            try (var files = Files.list(out)) {
                assertThat(files).isEmpty();
            }
        }
    }
}
