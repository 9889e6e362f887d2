package io.runink.agent.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.agent.depot.RunReplica;
import io.runink.agent.error.AgentError;
import io.runink.api.barn.BarnRecord;
import io.runink.api.error.Problem;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.NodeLink;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Plan;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.slice.SinkTask;
import io.runink.barn.state.testing.InMemoryBarn;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AttemptSweeperTest {

    private static final Plan PLAN =
            new Plan("sha256:00", "h", IsolationLevel.SANDBOX, List.of(), List.of());

    @TempDir Path home;

    private final InMemoryBarn barn = new InMemoryBarn();
    private final List<SinkTask> tasks = new ArrayList<>();
    private final List<String> aborted = new ArrayList<>();

    /** The files that other nodes have. */
    private final SortedSet<String> replicated = new TreeSet<>();

    private List<Problem> failure = List.of();
    private List<String> voters = List.of(barn.node());
    private UndoLog undo;
    private AttemptSweeper sweeper;

    private final class Replica implements HomeReplica {
        @Override
        public boolean active() {
            return true;
        }

        @Override
        public void publish(Collection<Path> paths) {
            for (Path path : paths) {
                String name = home.relativize(path).toString();
                boolean _ = Files.exists(path) ? replicated.add(name) : replicated.remove(name);
            }
        }

        @Override
        public void publish(Collection<Path> paths, String run, long token) {
            publish(paths);
        }
    }

    private final class Link implements NodeLink {
        @Override
        public boolean leads() {
            return false;
        }

        @Override
        public Optional<String> leader() {
            return Optional.empty();
        }

        @Override
        public List<String> others() {
            return List.of();
        }

        @Override
        public List<String> voters() {
            return voters;
        }

        @Override
        public CompletableFuture<byte[]> ask(String node, String topic, byte[] question) {
            throw new UnsupportedOperationException();
        }
    }

    @BeforeEach
    void start() {
        undo = new UndoLog(home, new RunReplica(home, barn, new Replica()));
        SinkFinisher sinks =
                (assignment, given, _) -> {
                    tasks.addAll(given);
                    aborted.add(assignment.stagingName());
                    return failure;
                };
        sweeper = new AttemptSweeper(barn, undo, sinks, _ -> false, Link::new);
    }

    private void open(RunStatus status) {
        barn.replay(
                new BarnRecord.RunOpened(
                        new RunRecord(
                                "r1",
                                "h",
                                "s",
                                "sha256:00",
                                List.of(),
                                Instant.EPOCH,
                                status,
                                List.of(),
                                null)));
    }

    /** Places the run, and stages rows for one of two sinks. */
    private Assignment attempt(Assignment unplaced) throws Exception {
        open(RunStatus.PENDING);
        barn.replay(new BarnRecord.Assigned(unplaced));
        Assignment placed = Objects.requireNonNull(barn.image().assignments().get("r1"));
        undo.begin(placed);
        Path staged = Files.createDirectories(home.resolve("staged"));
        Files.writeString(staged.resolve(placed.stagingName() + ".1"), "rows");
        Files.writeString(staged.resolve(placed.stagingName() + ".2"), "");
        undo.replicateRows(placed);
        return placed;
    }

    private void sweep(int times) throws Exception {
        for (int i = 0; i < times; i++) {
            sweeper.sweep();
        }
    }

    @Test
    void onlyASupersededAttemptIsUndoneEvenAfterTheRunHasMoved() throws Exception {
        Assignment old = attempt(new Assignment("r1", "lost", PLAN, 0).movable());
        String next = attempt(new Assignment("r1", "n2", PLAN, 0).movable()).stagingName();
        barn.replay(new BarnRecord.RunMoved("r1", "n3", 0));

        sweep(8);

        assertThat(aborted).containsExactly(old.stagingName());
        assertThat(replicated)
                .containsExactly(
                        "staged/attempts/" + next + ".1", "undo/attempts/" + next + ".json");
        assertThat(undo.rows().runs()).containsExactly(next);
    }

    @Test
    void aPinnedRunIsUndoneOnlyAfterItHasEnded() throws Exception {
        attempt(new Assignment("r1", "lost", PLAN, 0));
        sweep(8);
        assertThat(aborted).isEmpty();
        assertThat(replicated).containsExactly("undo/attempts/r1.json");

        open(RunStatus.FAILED);
        sweep(2);

        assertThat(aborted).containsExactly("r1");
        assertThat(replicated).isEmpty();
        assertThat(home.resolve("staged")).isEmptyDirectory();
    }

    @Test
    void aWorkerTriesOnlyItsOwnAttemptAndOnlyOnce() throws Exception {
        voters = List.of("n1");
        undo.endLocally(attempt(new Assignment("r1", "lost", PLAN, 0).movable()));
        Assignment own = attempt(new Assignment("r1", barn.node(), PLAN, 0).movable());
        open(RunStatus.FAILED);
        failure = List.of(AgentError.NOT_UNDONE.problem("the secret is sealed", "wait"));

        sweep(15);

        assertThat(aborted).containsExactly(own.stagingName());
        assertThat(replicated).hasSize(2).allMatch(it -> it.startsWith("undo/attempts/"));
    }

    @Test
    void anUndoThatFailsIsLeftToAllNodesAndRetriedLessOften() throws Exception {
        Assignment own = attempt(new Assignment("r1", barn.node(), PLAN, 0).movable());
        open(RunStatus.FAILED);
        failure = List.of(AgentError.NOT_UNDONE.problem("the system is down", "wait"));
        // Another node undid the attempt while this one was partitioned and still writing.
        Files.delete(home.resolve("undo/attempts/" + own.stagingName() + ".json"));
        replicated.clear();

        sweep(15);

        assertThat(aborted).hasSize(3);
        assertThat(undo.contains(own)).isFalse();
        assertThat(replicated).containsExactly("undo/attempts/" + own.stagingName() + ".json");
    }

    @Test
    void aRevocationThatFailedIsRetriedBeforeTheAbort() throws Exception {
        String uri = "store://h:1/t";
        attempt(
                new Assignment("r1", "lost", PLAN, 0)
                        .resolved(new TreeMap<>(Map.of("sink", uri)), home.toString())
                        .movable());
        barn.replay(new BarnRecord.RunMoved("r1", barn.node(), 0));
        List<SinkTask> revoking = List.of(new SinkTask("sink", uri, null, "state"));
        undo.revokeLater(barn.image().assignments().get("r1"), revoking);
        barn.replay(
                new BarnRecord.RunOpened(
                        new RunRecord(
                                "r1",
                                "h",
                                "s",
                                "sha256:00",
                                List.of(),
                                Instant.EPOCH,
                                RunStatus.FAILED,
                                List.of(new RunRecord.Publication("state", uri, "")),
                                null)));

        sweep(2);

        assertThat(tasks).isEqualTo(revoking);
    }
}
