package io.runink.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.agent.slice.ScriptedSlice;
import io.runink.api.barn.BarnCommand;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests runs whose sink writes to an external system that may not respond. */
@Timeout(60)
final class RemoteCommitTest {

    @TempDir Path folder;

    private AgentFixture bench;

    @BeforeEach
    void start() throws IOException {
        bench = new AgentFixture(folder);
    }

    @AfterEach
    void stop() {
        bench.close();
    }

    private Assignment assignment(ScriptedSlice.Script sink) {
        Assignment files = bench.assignment(ScriptedSlice.Script.WORK, sink);
        SortedMap<String, String> uris = new TreeMap<>(files.uris());
        uris.put("sink", "store://db.example.org:5000/shop/orders");
        return files.resolved(uris, files.workspace());
    }

    private List<Path> undoLog() throws IOException {
        Path log = bench.at("home/undo");
        if (!Files.exists(log)) {
            return List.of();
        }
        try (var files = Files.list(log)) {
            return files.toList();
        }
    }

    private RunStatus status() {
        return bench.barn.run("r1").status();
    }

    private void ends() throws InterruptedException {
        for (int i = 0; i < 1_000 && !status().ended(); i++) {
            TimeUnit.MILLISECONDS.sleep(10);
        }
        assertThat(status().ended()).isTrue();
    }

    @Test
    void theSliceThatWroteCommits() throws Exception {
        RunReport report = bench.run(assignment(ScriptedSlice.Script.WORK));

        assertThat(report.problems()).isEmpty();
        assertThat(report.outputs())
                .singleElement()
                .satisfies(it ->
                        assertThat(it.uri()).isEqualTo("store://db.example.org:5000/shop/orders"));
        assertThat(bench.store.visible).containsExactly("r1-sink");
        assertThat(bench.store.asked).isZero();
        assertThat(bench.at("new/dlq.json")).hasContent("dlq");
        assertThat(undoLog()).isEmpty();
        bench.agentAtWork().close();
        assertThat(bench.at("home/staged")).isEmptyDirectory();
    }

    @Test
    void anotherSliceCommitsWhatTheFirstCouldNot() throws Exception {
        bench.store.refusesWriters = true;
        RunReport report = bench.run(assignment(ScriptedSlice.Script.WORK));

        assertThat(report.status()).isEqualTo("completed");
        assertThat(report.rows()).isEqualTo(new RunReport.Rows(1, 1, 0, 0));
        assertThat(bench.store.visible).containsExactly("r1-sink");
        assertThat(undoLog()).isEmpty();
    }

    @Test
    void aSystemThatIsGoneGetsTheRowsOnceItIsBack() throws Exception {
        bench.store.down = true;
        bench.agentAtWork().start();
        bench.barn.put(bench.record("r1"), null);
        bench.barn.submit(new BarnCommand.Assign(assignment(ScriptedSlice.Script.WORK)));
        assertThat(bench.left()).isTrue();

        assertThat(status()).isEqualTo(RunStatus.COMMITTING);
        assertThat(bench.agentAtWork().outstanding("r1"))
                .extracting(it -> it.code())
                .containsExactly("RNK-TEST-003");
        assertThat(bench.store.visible).isEmpty();

        bench.store.down = false;
        ends();
        assertThat(status()).isEqualTo(RunStatus.COMPLETED);
        assertThat(bench.store.visible).containsExactly("r1-sink");
    }

    /** Treating it as finished would silently lose its rows. */
    @Test
    void aCommittedRunStaysOpenIfNoSinkCanFinishIt() throws Exception {
        var prepared = new RunRecord.Publication("r1-x", "store://db.example.org:5000/x", "");
        bench.barn.put(
                bench.record(RunStatus.COMMITTING, List.of(prepared), null),
                assignment(ScriptedSlice.Script.WORK));
        bench.agentAtWork().start();
        for (int i = 0; i < 1_000 && bench.agentAtWork().outstanding("r1").isEmpty(); i++) {
            TimeUnit.MILLISECONDS.sleep(10);
        }

        assertThat(bench.agentAtWork().outstanding("r1"))
                .extracting(it -> it.code())
                .containsExactly("RNK-AGENT-031");
        assertThat(status()).isEqualTo(RunStatus.COMMITTING);

        bench.barn.submit(new BarnCommand.ReleaseRun("r1", false));
        ends();
        assertThat(status()).isEqualTo(RunStatus.FAILED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHeldRunIsInvisibleUntilItIsReleased(boolean publish) throws Exception {
        assertThat(bench.run(assignment(ScriptedSlice.Script.HOLD)).status()).isEqualTo("held");
        assertThat(bench.store.prepared).containsExactly("r1-sink");
        assertThat(bench.store.visible).isEmpty();
        assertThat(bench.store.asked).isZero();
        RunRecord held = bench.barn.run("r1");
        assertThat(bench.agentAtWork().spoiled(held)).isEmpty();

        bench.restart();
        assertThat(bench.store.prepared).containsExactly("r1-sink");
        assertThat(bench.at("home/staged")).isNotEmptyDirectory();
        RunReport report = bench.after(new BarnCommand.ReleaseRun("r1", publish));

        assertThat(report.status()).isEqualTo(publish ? "completed" : "cancelled");
        assertThat(bench.store.prepared).isEmpty();
        bench.agentAtWork().close();
        assertThat(bench.at("home/staged")).isEmptyDirectory();
        assertThat(bench.store.visible).hasSize(publish ? 1 : 0);
        assertThat(undoLog()).isEmpty();
    }

    @Test
    void aFailedRunLeavesNothing() throws Exception {
        RunReport report = bench.run(assignment(ScriptedSlice.Script.PREPARE_AND_DIE));

        assertThat(report.status()).isEqualTo("failed");
        assertThat(report.warnings()).isEmpty();
        assertThat(bench.store.prepared).isEmpty();
        assertThat(bench.store.visible).isEmpty();
        assertThat(undoLog()).isEmpty();
    }

    @Test
    void noSinkBeginsWithoutItsEntryInTheUndoLog() throws Exception {
        Files.writeString(bench.at("home/undo"), "a file where a folder should be");
        RunReport report = bench.run(assignment(ScriptedSlice.Script.WORK));

        assertThat(report.problems()).extracting(it -> it.code()).containsExactly("RNK-AGENT-026");
        assertThat(bench.slices).isEmpty();
    }

    @Test
    void aSinkThatNeverBeganHasNothingToUndo() throws Exception {
        bench.run(assignment(ScriptedSlice.Script.DIE_BY_KILL));

        assertThat(bench.store.asked).isZero();
        assertThat(undoLog()).isEmpty();
    }

    @Test
    void whatCannotBeUndoneNowIsUndoneLater() throws Exception {
        bench.store.down = true;
        RunReport report = bench.run(assignment(ScriptedSlice.Script.PREPARE_AND_DIE));

        assertThat(report.warnings())
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.code()).isEqualTo("RNK-AGENT-025");
                    assertThat(it.message()).contains("store://db.example.org:5000/shop/orders");
                });
        assertThat(undoLog()).hasSize(1);

        bench.agentAtWork().close();
        Path damaged = Files.writeString(bench.at("home/undo/0.json"), "{");
        bench.store.down = false;
        bench.restart();
        assertThat(bench.store.prepared).isEmpty();
        assertThat(undoLog()).containsExactly(damaged);
    }

    @Test
    void aRunWhoseAgentDiedBeforeItsCommitLeavesNothing() throws Exception {
        bench.barn.loseAtCommit(false);
        bench.agentAtWork().start();
        bench.barn.put(bench.record("r1"), null);
        bench.barn.submit(new BarnCommand.Assign(assignment(ScriptedSlice.Script.WORK)));
        assertThat(bench.left()).isTrue();
        assertThat(bench.store.prepared).containsExactly("r1-sink");

        bench.barn.find();
        bench.restart();
        assertThat(status()).isEqualTo(RunStatus.FAILED);
        assertThat(bench.store.prepared).isEmpty();
        assertThat(bench.store.visible).isEmpty();
    }

    @Test
    void aCopiedHomeTouchesNothingThatIsNotItsOwn() throws Exception {
        bench.run(assignment(ScriptedSlice.Script.HOLD));
        bench.agentAtWork().close();
        // Simulate a copy: another path, another inode, the same content.
        Path place = bench.at("home/place.json");
        Files.writeString(
                place,
                Files.readString(place)
                        .replaceFirst("\"home\":\"[^\"]*\"", "\"home\":\"/elsewhere/.runink\"")
                        .replaceFirst("\"inode\":\"[^\"]*\"", "\"inode\":\"1:1\""));
        bench.restart();
        assertThat(bench.agentAtWork().spoiled(bench.barn.run("r1")))
                .extracting(it -> it.code())
                .containsExactly("RNK-AGENT-015");

        RunReport report = bench.after(new BarnCommand.ReleaseRun("r1", false));
        assertThat(Objects.requireNonNull(report).status()).isEqualTo("cancelled");
        assertThat(bench.store.prepared).containsExactly("r1-sink");
    }
}
