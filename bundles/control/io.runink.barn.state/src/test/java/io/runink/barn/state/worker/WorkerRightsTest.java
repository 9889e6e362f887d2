package io.runink.barn.state.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Principal;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.Bookmark;
import io.runink.api.barn.Fact;
import io.runink.api.barn.Facts;
import io.runink.api.barn.Retry;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import io.runink.json.Json;
import io.runink.support.Sha256;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class WorkerRightsTest {
    private static final String OWN = "20260101-000000-0000a";
    private static final String OTHER = "20260101-000000-0000b";
    private static final String CONTENT = "a".repeat(64) + " 1 1 0";

    private final InMemoryBarn barn = new InMemoryBarn();

    @BeforeEach
    void assignOneRunBeforeAndOneAfterTheRestriction() {
        barn.submit(Samples.herd("farm"));
        barn.submit(Samples.dag("sha256:d"));
        assign(OTHER, "w2");
        barn.submit(put(Facts.RESTRICTED_WORKERS, "roster/"));
        assign(OWN, "w1");
    }

    private void assign(String run, String node) {
        barn.submit(Samples.open(run));
        barn.submit(
                new BarnCommand.Assign(
                        new Assignment(run, node, Samples.assignment(run).plan(), 0)
                                .resolved(
                                        new TreeMap<>(
                                                Map.of(
                                                        "out",
                                                        "csv:///w/" + node + ".csv",
                                                        "a",
                                                        "csv:///out/a")),
                                        "/w")));
    }

    private Assignment assignment(String run) {
        return Objects.requireNonNull(barn.image().assignments().get(run));
    }

    private BarnCommand put(String key, @Nullable String value) {
        return new BarnCommand.PutFacts(
                List.of(new Fact(key, barn.image().governance().facts().get(key), value)));
    }

    private BarnCommand commit(String run, String staged, String target) {
        return new BarnCommand.CommitRun(
                run,
                assignment(run).token(),
                List.of(new RunRecord.Publication(staged.replace("ID", run), target, "")),
                null,
                new TreeMap<>());
    }

    private void assertDenied(BarnCommand command) {
        assertThatThrownBy(() -> barn.submit("w1", command), "%s", command)
                .hasMessageStartingWith("RNK-BARN-084");
    }

    private void assertStored(String worker, String key, String value) {
        barn.submit(worker, put(key, value));
        assertThat(barn.image().governance().facts()).containsEntry(key, value);
    }

    @Test
    void aWorkerCanNeitherNameAUserNorActAsThePlatform() {
        Stream.of(
                        new BarnCommand.As(Principal.user("alice"), Samples.herd("new")),
                        new BarnCommand.As(Principal.OWNER, Samples.end(OWN, RunStatus.FAILED)),
                        Samples.herd("new"),
                        Samples.enqueue("r"),
                        Samples.open("r"),
                        Samples.dag("sha256:e"),
                        new BarnCommand.RecordDecision("alice", "run.start", "farm", "", true, ""),
                        new BarnCommand.PutSession(
                                "s",
                                null,
                                Samples.session("alice", Samples.START.plusSeconds(9)),
                                Samples.START),
                        new BarnCommand.CancelRun(OWN, "alice"),
                        new BarnCommand.PutReceiver(Samples.receiver("r")),
                        new BarnCommand.JoinNode(Samples.offer("w2"), 1, Samples.START, null),
                        new BarnCommand.LoseNode("w2", 1, Samples.START),
                        put(Facts.RESTRICTED_WORKERS, null),
                        put("settings/cluster/x", "1"),
                        put("settings/node/w2/x", "1"),
                        put("signing/accepted/k", "w1"),
                        put("attempts/" + OTHER + "/w1", "agent"),
                        put("files/epoch", "x"),
                        put("files/segments", "x"))
                .forEach(this::assertDenied);
    }

    @Test
    void aWorkerIsTrustedAgainAfterTheRestrictionIsLifted() {
        barn.submit(put(Facts.RESTRICTED_WORKERS, null));
        barn.submit("w1", Samples.herd("new"));

        assertThat(barn.image().herds()).containsKey("new");
        assertThat(barn.image().governance().facts()).isEmpty();
    }

    @Test
    void aWorkerReportsOnlyOnItsOwnRunAlthoughItKnowsAllTokens() {
        assertDenied(commit(OTHER, "/w/.w2.csv.ID.1.staged", "/w/w2.csv"));
        assertDenied(Samples.end(OTHER, RunStatus.FAILED));
        assertDenied(
                new BarnCommand.CommitRun(
                        OWN,
                        assignment(OWN).token(),
                        List.of(),
                        null,
                        new TreeMap<>(Map.of("dlq:" + OTHER, new Bookmark("", "all")))));
        assertDenied(
                new BarnCommand.EndRun(
                        OWN, RunStatus.FAILED, Samples.report(OTHER, RunStatus.FAILED)));
        assertDenied(
                new BarnCommand.EndRun(
                        OWN,
                        RunStatus.FAILED,
                        Samples.report(OWN, RunStatus.FAILED),
                        new Retry("../x", Samples.START),
                        null));
        assertThatThrownBy(() -> barn.submit("w1", Samples.commit(OTHER, 1)))
                .hasMessageStartingWith("RNK-BARN-008");

        barn.submit("w1", commit(OWN, "/w/.w1.csv.ID.1.staged.1", "/w/day=1/w1.csv"));
        barn.submit("w1", Samples.end(OWN, RunStatus.COMPLETED));
        barn.submit("w1", Samples.end(OWN, RunStatus.COMPLETED));
        assertThat(barn.image().assignments()).containsOnlyKeys(OTHER);
    }

    @Test
    void aWorkerCannotReleaseItsHeldRun() {
        barn.submit(
                "w1",
                new BarnCommand.HoldRun(
                        OWN,
                        assignment(OWN).token(),
                        List.of(),
                        Samples.report(OWN, RunStatus.HELD),
                        new TreeMap<>()));

        assertDenied(Samples.release(OWN, true));
        assertDenied(Samples.release(OWN, false));
    }

    @ParameterizedTest
    @CsvSource({
        "/w/.w1.csv.ID.1.staged,/w/.runink/w1.csv",
        "/w/.w1.csv.ID.1.staged,/w/a=1/../../w1.csv",
        "/w/.w1.csv.ID.1.staged,/w/w2.csv",
        "/w/master.key,/w/w1.csv",
        "/w/.w1.csv.ID.1.staged,/w/w1_archive.csv"
    })
    void aCommitCannotMakeAnotherNodeRenameOtherFiles(String staged, String target) {
        assertDenied(commit(OWN, staged, target));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lineage/ID.jsonl",
                "lineage/parts/ID.parts",
                "rows/ID.rows",
                "quarantine/ID.keys",
                "logs/runs/ID/a.0.log"
            })
    void aWorkerPublishesTheFilesOfItsOwnRunEvenAfterItsEnd(String path) {
        barn.submit(Samples.end(OWN, RunStatus.FAILED));
        String key = "files/path/" + path;

        assertStored("w1", key.replace("ID", OWN), CONTENT);
        assertDenied(put(key.replace("ID", OWN), "not a version"));
        assertStored("w2", key.replace("ID", OTHER), CONTENT);
        assertDenied(put(key.replace("ID", OTHER), "- 0 1 0"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dags/ID.jar",
                "history/ID.jsonl",
                "erasures/ID.json",
                "logs/runs/ID/..",
                "lineage/ID/x"
            })
    void aWorkerPublishesNoOtherFiles(String path) {
        assertDenied(put("files/path/" + path.replace("ID", OWN), CONTENT));
    }

    @Test
    void anUndoEntryMustBeTheAssignmentItself() {
        String key = "files/path/undo/attempts/" + OWN + ".json";
        String entry = Sha256.hex(Json.bytes(assignment(OWN))) + " 1 1 0";
        assertDenied(put(key, CONTENT));
        assertStored("w1", key, entry);

        barn.submit(Samples.end(OWN, RunStatus.FAILED));
        assertStored("w1", key, "- 0 1 0");
        assertStored("w1", key, entry);
        assertDenied(put(key, CONTENT));
    }

    @Test
    void aWorkerStandsInForNoLostNode() {
        barn.submit(put("roster/z", "{\"votes\":true}"));
        barn.submit("w1", new BarnCommand.JoinNode(Samples.offer("w1"), 1, Samples.START, null));
        barn.submit(new BarnCommand.JoinNode(Samples.offer("z"), 1, Samples.START, null));

        assertThat(barn.image().standIn("lost")).isEqualTo("z");
    }
}
