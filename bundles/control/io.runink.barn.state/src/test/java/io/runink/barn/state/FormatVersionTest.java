package io.runink.barn.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.access.Principal;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.Bookmark;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Trigger;
import io.runink.api.engine.Engine;
import io.runink.api.files.UnreadFiles;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.plan.Plan;
import io.runink.api.plan.RowReplay;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.BookmarkMode;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunRecord.Publication;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.Samples;
import io.runink.json.Json;
import io.runink.support.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Tests a cluster with nodes of the first release and of this one. {@code first-release} contains
 * files that the first release wrote: a log with the indexes 2, 4, 6, …, and a snapshot of all
 * entries.
 */
final class FormatVersionTest {

    private static final Path FILES = Path.of("src/test/resources/first-release");

    @Test
    void whatTheFirstReleaseWroteIsWrittenByteForByte() throws IOException {
        State state = State.EMPTY;
        long index = 0;
        for (String line : Files.readAllLines(FILES.resolve("entries.jsonl"))) {
            LogEntry entry = LogEntry.parse(line.getBytes(StandardCharsets.UTF_8));
            LogEntry anew =
                    new LogEntry(entry.base(), entry.salt(), entry.items(), entry.fingerprint());
            assertThat(new String(anew.bytes(), StandardCharsets.UTF_8)).isEqualTo(line);
            index += 2;
            state = state.replay(index, entry).state();
        }

        String snapshot = Files.readString(FILES.resolve("snapshot"));
        assertThat(new String(Snapshot.of(1, index, state).bytes(), StandardCharsets.UTF_8))
                .isEqualTo(snapshot);
        // In that release it was the hash of the state's JSON.
        String json =
                snapshot.substring(
                        snapshot.indexOf("\"state\":") + 8, snapshot.indexOf(",\"term\""));
        assertThat(Fingerprint.of(state).hash()).isEqualTo(Sha256.hex(json));
    }

    /** Nodes of the first release drop it. */
    @Test
    void nodesAgreeWhetherTheyKeepWhoMayAccessFilesOrNot() {
        Assignment placed = ((BarnCommand.Assign) Samples.assign("r1")).assignment();
        State before = after(Samples.farm(), Samples.open("r1"));
        State dropped = after(before, new BarnCommand.Assign(placed));
        State kept = after(before, new BarnCommand.Assign(placed.accessible("rw-r--r--")));
        long token = kept.image().revision();

        assertThat(kept.image()).isNotEqualTo(dropped.image());
        assertThat(Fingerprint.of(kept)).isEqualTo(Fingerprint.of(dropped));
        dropped = after(dropped, Samples.commit("r1", token));
        kept =
                after(
                        kept,
                        new BarnCommand.CommitRun(
                                "r1",
                                token,
                                List.of(
                                        new Publication(
                                                "/stage/a", "/out/a", "00ff", "rw-r--r--"))));
        assertThat(Fingerprint.of(kept)).isEqualTo(Fingerprint.of(dropped));
    }

    @Test
    void aScheduleOnTheLastDayOfTheMonthHasANewerVersion() {
        State farm = after(Samples.farm(), Samples.dag("sha256:d"));
        Map.of("0 18 15,l * *", FormatVersion.FIFTH, "0 18 1 jul *", FormatVersion.SECOND)
                .forEach((schedule, version) -> {
                    Trigger trigger = new Trigger(schedule, Trigger.UTC, Duration.ZERO);
                    BarnCommand put =
                            new BarnCommand.PutDeployment(
                                    Samples.deployment("farm", "closing", trigger), Samples.START);

                    assertThat(FormatVersion.of(put)).isEqualTo(version);
                    assertThat(entry(farm, put).v()).isEqualTo(version);
                    assertThat(FormatVersion.of(after(farm, put))).isEqualTo(version);
                });
    }

    @Test
    void onlyWhatHasBookmarksHasANewerVersion() {
        State state = after(after(Samples.farm(), Samples.open("r1")), Samples.assign("r1"));
        BarnCommand plain = Samples.commit("r1", state.image().revision());
        BarnCommand reading =
                new BarnCommand.CommitRun(
                        "r1",
                        state.image().revision(),
                        List.of(),
                        null,
                        new TreeMap<>(Map.of("in", new Bookmark("", "a"))));
        BarnCommand reset = new BarnCommand.ResetBookmarks("farm", "Readings");

        assertThat(FormatVersion.of(plain)).isEqualTo(1);
        assertThat(entry(state, plain).v()).isEqualTo(1);
        assertThat(Snapshot.of(1, 9, after(state, plain)).v()).isEqualTo(1);
        assertThat(FormatVersion.of(new BarnCommand.As(Principal.OWNER, reading))).isEqualTo(2);
        assertThat(entry(state, reading).v()).isEqualTo(2);
        State read = after(state, reading);
        assertThat(Snapshot.of(1, 9, read).v()).isEqualTo(2);
        assertThat(FormatVersion.of(reset)).isEqualTo(2);
        assertThat(entry(read, reset).v()).isEqualTo(2);
        assertThat(entry(read, reset).items().getFirst().records())
                .containsExactly(new BarnRecord.BookmarksReset("farm", "Readings"));
    }

    @Test
    void aRunWithABookmarkModeIsNotQueuedForOlderAgents() {
        QueuedRun restarting =
                new QueuedRun(
                        Samples.assignment("r1").rereading(BookmarkMode.RESTART.addedTo(Map.of())),
                        Samples.START,
                        null);
        BarnCommand enqueue =
                new BarnCommand.EnqueueRun(Samples.enqueue("r1").opened(), restarting);

        assertThat(FormatVersion.of(enqueue)).isEqualTo(FormatVersion.FIFTH);
    }

    @Test
    void aRunThatReadsAgainHasANewerVersion() {
        State state = after(Samples.farm(), Samples.open("r1"));
        BarnCommand.Assign plain = (BarnCommand.Assign) Samples.assign("r1");
        BarnCommand reading =
                new BarnCommand.Assign(
                        plain.assignment().rereading(new TreeMap<>(Map.of("in", "2026-01-01"))));

        assertThat(FormatVersion.of(plain)).isEqualTo(1);
        assertThat(FormatVersion.of(reading)).isEqualTo(2);
        assertThat(entry(state, reading).v()).isEqualTo(2);
        assertThat(Snapshot.of(1, 9, after(state, reading)).v()).isEqualTo(2);
    }

    @Test
    void replayedAndDiscardedRowsHaveANewerVersion() {
        State state = after(Samples.farm(), Samples.open("r1"));
        BarnCommand.Assign plain = (BarnCommand.Assign) Samples.assign("r1");
        BarnCommand replaying =
                new BarnCommand.Assign(
                        plain.assignment()
                                .replaying(new RowReplay("farm", "r0", "00ff", false, "", "all")));
        BarnCommand discard = new BarnCommand.DiscardRows("farm", "r0", "", "all");

        assertThat(FormatVersion.of(replaying)).isEqualTo(2);
        assertThat(entry(state, replaying).v()).isEqualTo(2);
        assertThat(Snapshot.of(1, 9, after(state, replaying)).v()).isEqualTo(2);
        assertThat(FormatVersion.of(discard)).isEqualTo(2);
        assertThat(entry(state, discard).v()).isEqualTo(2);
        assertThat(Snapshot.of(1, 9, after(state, discard)).v()).isEqualTo(2);
    }

    @Test
    void theQueueHasANewerVersionWhileSomethingIsInIt() {
        State state = Samples.farm();
        BarnCommand enqueue = Samples.enqueue("r1");
        BarnCommand cancel = new BarnCommand.CancelRun("r1", "owner");

        State queued = after(state, enqueue);

        assertThat(FormatVersion.of(enqueue)).isEqualTo(2);
        assertThat(entry(state, enqueue).v()).isEqualTo(2);
        assertThat(Snapshot.of(1, 9, queued).v()).isEqualTo(2);
        State ended = after(queued, cancel);
        assertThat(Snapshot.of(1, 9, ended).v()).isEqualTo(1);
        assertThat(new String(Snapshot.of(1, 9, ended).bytes(), StandardCharsets.UTF_8))
                .doesNotContain("automation");
        assertThat(FormatVersion.of(Samples.end("r1", RunStatus.FAILED))).isEqualTo(1);
    }

    @Test
    void deploymentsHaveANewerVersionWhileThereIsOne() {
        State state = Samples.farm();
        BarnCommand put =
                new BarnCommand.PutDeployment(Samples.deployment("farm", "a"), Samples.START);
        BarnCommand remove = new BarnCommand.RemoveDeployment("farm", "a");

        State deployed = after(state, put);

        assertThat(FormatVersion.of(put)).isEqualTo(2);
        assertThat(entry(state, put).v()).isEqualTo(2);
        assertThat(entry(deployed, remove).v()).isEqualTo(2);
        assertThat(Snapshot.of(1, 9, deployed).v()).isEqualTo(2);
        assertThat(Snapshot.parse(Snapshot.of(1, 9, deployed).bytes(), "s").state())
                .isEqualTo(deployed);
        assertThat(Snapshot.of(1, 9, after(deployed, remove)).v()).isEqualTo(1);
    }

    /** Nodes of earlier versions would run it locally, and their state would diverge. */
    @Test
    void aDeploymentOnAnEngineHasTheThirdVersion() {
        State state = Samples.farm();
        Deployment here = Samples.deployment("farm", "a");
        BarnCommand put = new BarnCommand.PutDeployment(here.on("big"), Samples.START);

        State deployed = after(state, put);

        assertThat(FormatVersion.of(put)).isEqualTo(3);
        assertThat(entry(state, put).v()).isEqualTo(3);
        assertThat(Snapshot.of(1, 9, deployed).v()).isEqualTo(3);
        assertThat(Snapshot.parse(Snapshot.of(1, 9, deployed).bytes(), "s").state())
                .isEqualTo(deployed);
        assertThat(Json.text(here)).doesNotContain("engine");
        assertThat(Json.read(Json.bytes(here), Deployment.class)).isEqualTo(here);
    }

    @Test
    void whatRunsWereAskedToDoHasANewerVersion() {
        State state = Samples.farm();
        BarnCommand.EnqueueRun enqueue =
                Samples.enqueue("r1", "settle", new PartitionKey("2026-01-01"), "");
        BarnCommand.Assign assign = new BarnCommand.Assign(enqueue.queued().assignment());

        assertThat(FormatVersion.of(enqueue.opened())).isEqualTo(2);
        assertThat(FormatVersion.of(enqueue.opened().withoutOrigin())).isEqualTo(1);
        assertThat(FormatVersion.of(assign)).isEqualTo(2);
        assertThat(entry(state, enqueue.opened()).v()).isEqualTo(2);
        State opened = after(state, enqueue.opened());
        assertThat(entry(opened, assign).v()).isEqualTo(2);
        assertThat(Snapshot.of(1, 9, opened).v()).isEqualTo(2);
        assertThat(Snapshot.parse(Snapshot.of(1, 9, opened).bytes(), "s").state())
                .isEqualTo(opened);
    }

    @Test
    void noticesHaveANewerVersionWhileThereIsAReceiver() {
        State state = Samples.farm();
        BarnCommand put = new BarnCommand.PutReceiver(Samples.receiver("ops"));
        BarnCommand remove = new BarnCommand.RemoveReceiver("ops");

        State told = after(state, put);

        assertThat(FormatVersion.of(put)).isEqualTo(2);
        assertThat(entry(state, put).v()).isEqualTo(2);
        assertThat(entry(told, remove).v()).isEqualTo(2);
        assertThat(Snapshot.parse(Snapshot.of(1, 9, told).bytes(), "s").state()).isEqualTo(told);
        assertThat(Snapshot.of(1, 9, after(told, remove)).v()).isEqualTo(1);
    }

    @Test
    void sessionsAndGroupsHaveANewerVersion() {
        State state = Samples.farm();
        BarnCommand put =
                new BarnCommand.PutSession(
                        "a", null, Samples.session("alice", Samples.START), Samples.START);
        BarnCommand end = new BarnCommand.EndSessions(List.of("a"));
        Principal alice = Principal.user("alice");

        State signedIn = after(state, put);

        assertThat(FormatVersion.of(put)).isEqualTo(2);
        assertThat(entry(state, put).v()).isEqualTo(2);
        assertThat(Snapshot.parse(Snapshot.of(1, 9, signedIn).bytes(), "s").state())
                .isEqualTo(signedIn);
        assertThat(Snapshot.of(1, 9, signedIn).v()).isEqualTo(2);
        State over = after(signedIn, end);
        assertThat(Snapshot.of(1, 9, over).v()).isEqualTo(1);
        assertThat(new String(Snapshot.of(1, 9, over).bytes(), StandardCharsets.UTF_8))
                .doesNotContain("sessions");
        BarnCommand herd = Samples.herd("dairy");
        assertThat(FormatVersion.of(new BarnCommand.As(alice, herd))).isEqualTo(1);
        assertThat(
                        FormatVersion.of(
                                new BarnCommand.As(
                                        Principal.user("alice", List.of("farmers")), herd)))
                .isEqualTo(2);
        assertThat(Json.text(alice)).isEqualTo("{\"kind\":\"USER\",\"name\":\"alice\"}");
    }

    @Test
    void nodesAndRunsThatSeveralCanTakeHaveTheThirdVersion() {
        State state = Samples.farm();
        BarnCommand join = new BarnCommand.JoinNode(Samples.offer("n1"), 1, Samples.START);
        BarnCommand here = Samples.enqueue("r1");
        BarnCommand anywhere = Samples.enqueue("r2", false);
        State joined = after(state, join);
        State queued = after(state, anywhere);
        BarnCommand place =
                new BarnCommand.PlaceRun(
                        "r1", new AgentCapacity("n1", 1L << 40, 100_000), Samples.START);

        assertThat(FormatVersion.of(join)).isEqualTo(3);
        assertThat(entry(state, join).v()).isEqualTo(3);
        assertThat(Snapshot.of(1, 9, joined).v()).isEqualTo(3);
        assertThat(Snapshot.parse(Snapshot.of(1, 9, joined).bytes(), "s").state())
                .isEqualTo(joined);
        assertThat(FormatVersion.of(here)).isEqualTo(2);
        assertThat(entry(state, here).v()).isEqualTo(2);
        assertThat(Json.text(here)).doesNotContain("reach");
        assertThat(FormatVersion.of(anywhere)).isEqualTo(3);
        assertThat(entry(state, anywhere).v()).isEqualTo(3);
        assertThat(Snapshot.of(1, 9, queued).v()).isEqualTo(3);
        assertThat(Snapshot.parse(Snapshot.of(1, 9, queued).bytes(), "s").state())
                .isEqualTo(queued);
        assertThat(new String(Snapshot.of(1, 9, state).bytes(), StandardCharsets.UTF_8))
                .doesNotContain("nodes");
        assertThat(entry(after(joined, here), place).v()).isEqualTo(3);
        assertThat(entry(after(state, here), place).v()).as("a home that is alone").isEqualTo(1);
    }

    /** Nodes of earlier versions would drop the engine, and their state would diverge. */
    @Test
    void aRunOnAnEngineHasTheThirdVersion() {
        State state = after(Samples.farm(), Samples.open("r1"));
        Plan here = ((BarnCommand.Assign) Samples.assign("r1")).assignment().plan();
        SlicePlan steps = here.slices().getFirst();
        SlicePlan there =
                new SlicePlan(
                        steps.name(),
                        steps.nodes(),
                        steps.resources(),
                        steps.plugins(),
                        steps.reason(),
                        null,
                        new Engine("big", "spark://there:7077", "/shared", "", 0));
        BarnCommand assign =
                new BarnCommand.Assign(
                        new Assignment(
                                "r1",
                                "n1",
                                new Plan(
                                        here.dagDigest(),
                                        here.herd(),
                                        here.isolation(),
                                        List.of(there),
                                        here.crossings()),
                                0));

        assertThat(FormatVersion.of(assign)).isEqualTo(3);
        assertThat(entry(state, assign).v()).isEqualTo(3);
        State assigned = after(state, assign);
        assertThat(Snapshot.of(1, 9, assigned).v()).isEqualTo(3);
        assertThat(Snapshot.parse(Snapshot.of(1, 9, assigned).bytes(), "s").state())
                .isEqualTo(assigned);
    }

    @Test
    void runsHaveSpansFromTheTimeThatAllNodesSupportThem() {
        State before = after(Samples.farm(), Samples.enqueue("r1"));
        assertThat(before.image().runs().values()).extracting(RunRecord::span).containsOnlyNulls();
        PolicyEnforcement eleventh =
                new PolicyEnforcement(
                        Samples.GATE.authorizer(),
                        Samples.GATE.clock(),
                        it -> it <= FormatVersion.ELEVENTH);
        long revision = before.image().revision();
        LogEntry timed =
                new LogEntry(
                        revision,
                        List.of(before.decide(eleventh, "other", 1, Samples.enqueue("r2"))));
        assertThat(timed.v()).isEqualTo(FormatVersion.ELEVENTH);

        // This leader cannot ask all nodes, but the state shows that they are upgraded.
        State ended =
                after(
                        before.replay(revision + 1, timed).state(),
                        Samples.end("r2", RunStatus.FAILED));
        assertThat(ended.image().runs().values())
                .extracting(RunRecord::span)
                .containsExactly(null, new RunRecord.Span(Samples.START, Samples.START));
        assertThat(FormatVersion.of(ended)).isEqualTo(FormatVersion.ELEVENTH);
    }

    @Test
    void unreadFilesAreStoredOnlyIfAllNodesSupportThem() {
        UnreadFiles unread = new UnreadFiles(List.of(new UnreadFiles.UnreadFile("a", "hidden")), 0);
        RunReport report =
                Samples.report("r1", RunStatus.FAILED)
                        .proving(
                                List.of(new RunReport.Input("in", "", List.of(), 0, "", unread)),
                                null);
        BarnCommand end = new BarnCommand.EndRun("r1", RunStatus.FAILED, report);
        assertThat(FormatVersion.of(end)).isEqualTo(FormatVersion.FIRST);
        State before = after(Samples.farm(), Samples.enqueue("r1"));
        long revision = before.image().revision();

        LogEntry older = entry(before, end);
        assertThat(older.v()).isLessThan(FormatVersion.TWELFTH);
        assertThat(Json.text(older)).contains("inputs").doesNotContain("unread");

        LogEntry newer =
                new LogEntry(revision, List.of(before.decide(Samples.GATE, "other", 1, end)));
        assertThat(newer.v()).isEqualTo(FormatVersion.TWELFTH);
        State ended = before.replay(revision + 1, newer).state();
        assertThat(FormatVersion.of(ended)).isEqualTo(FormatVersion.TWELFTH);
        assertThat(Snapshot.parse(Snapshot.of(1, 9, ended).bytes(), "s").state()).isEqualTo(ended);
    }

    private static LogEntry entry(State state, BarnCommand command) {
        long number = state.image().revision() + 100;
        return new LogEntry(
                state.image().revision(),
                List.of(state.decide(Samples.WITHOUT_SPANS, "c", number, command)));
    }

    private static State after(State state, BarnCommand command) {
        LogEntry entry = entry(state, command);
        assertThat(entry.items().getFirst().refusal()).isNull();
        return state.replay(state.image().revision() + 1, LogEntry.parse(entry.bytes())).state();
    }
}
