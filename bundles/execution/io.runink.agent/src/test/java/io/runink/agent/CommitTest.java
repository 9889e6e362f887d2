package io.runink.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.agent.output.StagedFiles;
import io.runink.agent.slice.ScriptedSlice;
import io.runink.api.barn.BarnCommand;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.slice.SliceMessage;
import io.runink.barn.state.testing.Samples;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests obstacles in the second phase of the commit. */
@Timeout(60)
final class CommitTest {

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
        return bench.assignment(ScriptedSlice.Script.WORK, sink);
    }

    /** Creates a committed run that cannot publish its output because a directory is in the way. */
    private Path outstanding() throws Exception {
        Path inTheWay = bench.at("new/out.json/in the way");
        Files.createDirectories(inTheWay);
        bench.agentAtWork().start();
        bench.barn.put(bench.record(RunStatus.PENDING, List.of(), null), null);
        bench.barn.submit(new BarnCommand.Assign(assignment(ScriptedSlice.Script.WORK)));
        assertThat(bench.left()).isTrue();
        assertThat(bench.barn.run("r1").status()).isEqualTo(RunStatus.COMMITTING);
        return inTheWay;
    }

    private RunReport ended() throws InterruptedException {
        for (int i = 0; i < 1_000 && !bench.barn.run("r1").status().ended(); i++) {
            TimeUnit.MILLISECONDS.sleep(10);
        }
        return Objects.requireNonNull(bench.barn.run("r1").report());
    }

    @Test
    void isTriedAgainUntilNothingIsInTheWay() throws Exception {
        Path inTheWay = outstanding();
        Files.delete(inTheWay);
        Files.delete(inTheWay.getParent());

        RunReport report = ended();
        assertThat(report.status()).isEqualTo("completed");
        assertThat(report.rows()).isEqualTo(new RunReport.Rows(1, 1, 0, 0));
        assertThat(report.outputs()).hasSize(1);
        assertThat(bench.at("new/out.json")).hasContent("sink");
        assertThat(bench.told).containsExactly("started r1", "ended completed");
    }

    @Test
    void isGivenUpWhenSomebodySaysSo() throws Exception {
        outstanding();
        RunReport report = bench.after(new BarnCommand.ReleaseRun("r1", false));

        assertThat(report.status()).isEqualTo("failed");
        assertThat(report.problems())
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.code()).isEqualTo("RNK-AGENT-022");
                    assertThat(it.message())
                            .contains("not published: [" + bench.at("new/out.json"))
                            .contains(", published: [" + bench.at("new/dlq.json"));
                });
        assertThat(bench.files("new")).containsExactly("dlq.json", "out.json");
    }

    @Test
    void failsWhenWhatWasStagedIsGone() throws Exception {
        Path inTheWay = outstanding();
        Files.delete(StagedFiles.staged(bench.at("new/out.json"), "r1"));

        RunReport report = ended();
        assertThat(report.status()).isEqualTo("failed");
        assertThat(report.problems()).extracting(it -> it.code()).containsExactly("RNK-AGENT-022");
        assertThat(inTheWay).exists();
    }

    @Test
    void anotherRunDoesNotOvertakeIt() throws Exception {
        outstanding();
        Assignment first = assignment(ScriptedSlice.Script.WORK);
        Assignment second =
                new Assignment("r2", "local", first.plan(), first.uris(), first.workspace(), "", 0);
        bench.barn.put(bench.record("r2"), null);
        RunReport report = bench.after(new BarnCommand.Assign(second));

        assertThat(report.problems())
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.code()).isEqualTo("RNK-AGENT-024");
                    assertThat(it.message()).contains("run 'r1'");
                });
    }

    /** Another node is publishing the same output, and finishes after this run has asked twice. */
    @Test
    void waitsForARunOfAnotherNode() throws Exception {
        Assignment own = assignment(ScriptedSlice.Script.WORK);
        String target = bench.at("new/out.json").toString();
        RunRecord other =
                new RunRecord(
                        "r0",
                        "h",
                        "s",
                        "sha256:00",
                        List.of(),
                        Instant.EPOCH,
                        RunStatus.COMMITTING,
                        List.of(new RunRecord.Publication("/staged", target, "00")),
                        null);
        bench.barn.put(
                other, new Assignment("r0", "n2", own.plan(), own.uris(), own.workspace(), "", 1));
        AtomicInteger asked = new AtomicInteger();
        bench.barn.beforeCommit =
                () -> {
                    if (asked.incrementAndGet() == 2) {
                        Thread _ = Thread.ofVirtual().start(this::endOther);
                    }
                };

        // The end of the other run may be reported first.
        bench.run(own);

        assertThat(bench.left()).isTrue();
        assertThat(bench.barn.image().runs())
                .hasEntrySatisfying(
                        "r1", it -> assertThat(it.status()).isEqualTo(RunStatus.COMPLETED));
        assertThat(asked).hasValueGreaterThan(1);
        assertThat(bench.at("new/out.json")).hasContent("sink");
    }

    private void endOther() {
        RunReport none = Samples.report("r0", RunStatus.COMPLETED);
        bench.barn.submit(new BarnCommand.EndRun("r0", RunStatus.COMPLETED, none));
    }

    /** Otherwise its outputs would stay locked until this agent restarts. */
    @Test
    void anEndThatDidNotReachTheBarnIsToldAgain() throws Exception {
        bench.barn.loseEnd = true;

        assertThat(bench.run(assignment(ScriptedSlice.Script.WORK)).status())
                .isEqualTo("completed");
    }

    @Test
    void aSinkThatCannotDoItsPartFailsTheRun() throws Exception {
        RunReport report = bench.run(assignment(ScriptedSlice.Script.FAIL_TO_COMMIT));

        assertThat(report.status()).isEqualTo("failed");
        assertThat(report.problems())
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.code()).isEqualTo("RNK-AGENT-023");
                    assertThat(it.message()).contains("'sink', 'dlq'");
                });
        assertThat(bench.barn.run("r1").status()).isEqualTo(RunStatus.FAILED);
        assertThat(bench.at("new/out.json")).hasContent("sink");
    }

    @Test
    void slicesHearOfACommitOnlyIfThereIsOne() throws Exception {
        bench.run(assignment(ScriptedSlice.Script.WORK));
        assertThat(bench.slices)
                .allMatch(
                        it -> it.lastWord instanceof SliceMessage.Commit(long token) && token > 0);
    }

    @Test
    void slicesOfAHeldRunLeave() throws Exception {
        assertThat(bench.run(assignment(ScriptedSlice.Script.HOLD)).status()).isEqualTo("held");
        assertThat(bench.slices).allMatch(it -> it.lastWord instanceof SliceMessage.Leave);
    }

    @Test
    void slicesOfADryRunLeave() throws Exception {
        Assignment assignment = assignment(ScriptedSlice.Script.WORK);
        SortedMap<String, String> uris = new TreeMap<>(assignment.uris());
        uris.put("sink", "json:///dev/null");
        assertThat(bench.run(assignment.resolved(uris, assignment.workspace())).status())
                .isEqualTo("completed");
        assertThat(bench.slices).allMatch(it -> it.lastWord instanceof SliceMessage.Leave);
    }

    @Test
    void anInputThatIsCutWhileItIsReadFailsTheRun() throws Exception {
        Path input = bench.at("in.json");
        bench.atLaunch =
                () -> {
                    try {
                        Files.writeString(input, "{", StandardOpenOption.TRUNCATE_EXISTING);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                };
        RunReport report = bench.run(assignment(ScriptedSlice.Script.WORK));

        assertThat(report.status()).isEqualTo("failed");
        assertThat(report.problems())
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.code()).isEqualTo("RNK-AGENT-021");
                    assertThat(it.message())
                            .startsWith("'" + input)
                            .endsWith("its size was 3 bytes and is now 1");
                });
        assertThat(bench.at("new")).doesNotExist();
    }

    @Test
    void anInputThatIsReplacedByARenameIsReadAsItWas() throws Exception {
        Path input = bench.at("in.json");
        bench.atLaunch =
                () -> {
                    try {
                        // Both slices launch at the same time.
                        Path other = Files.createTempFile(folder, "other", ".json");
                        Files.writeString(other, "{\"a\": 1}");
                        Files.move(other, input, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                };
        assertThat(bench.run(assignment(ScriptedSlice.Script.WORK)).status())
                .isEqualTo("completed");
    }
}
