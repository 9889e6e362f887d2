package io.runink.barn.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.Barn.Change;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.Bookmark;
import io.runink.api.barn.Retry;
import io.runink.api.deploy.Moments;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.plan.Resources;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.secret.DataKey;
import io.runink.api.secret.SealedSecret;
import io.runink.api.secret.Vault;
import io.runink.barn.state.testing.Samples;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applies random commands in random batches, with duplicates and entries from an outdated peer. */
final class StateSimulationTest {

    private static final int ENTRIES = 400;
    private static final List<RunStatus> STATUSES = List.of(RunStatus.values());

    private static final AgentCapacity NODE =
            new AgentCapacity(
                    "n1", 4 * Resources.STANDARD.memoryBytes(), 4 * Resources.STANDARD.cpuMillis());

    private final ReadOn bookmarks = new ReadOn();
    private final List<byte[]> log = new ArrayList<>();
    private final List<Long> indexes = new ArrayList<>();
    private State state = State.EMPTY;
    private long index;
    private long sequence;

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 5, 8, 13, 21, 34})
    void aReplayedLogAndASnapshotGiveTheSameState(long seed) {
        Random random = new Random(seed);
        List<Change> changes = new ArrayList<>();
        Set<String> committed = new HashSet<>();
        Set<String> discarded = new HashSet<>();
        for (int i = 0; i < ENTRIES; i++) {
            State.Step step = append(batch(random), random);
            if (step.applied()) {
                changes.addAll(step.changes());
            }
            for (Change change : step.changes()) {
                switch (change.record()) {
                    case BarnRecord.RunCommitting commit ->
                            assertThat(
                                            committed.add(commit.run())
                                                    && !discarded.contains(commit.run()))
                                    .as("one commit a run")
                                    .isTrue();
                    case BarnRecord.RunReleased released ->
                            assertThat(
                                            released.publish()
                                                    ? committed.add(released.run())
                                                            && !discarded.contains(released.run())
                                                    : discarded.add(released.run()))
                                    .as("one commit a run, and none after it was given up")
                                    .isTrue();
                    default -> {}
                }
            }
            bookmarks.follow(step);
            assertSound(state.image());
        }

        assertThat(replayed(0, State.EMPTY)).isEqualTo(state);
        assertThat(afterChanges(changes)).isEqualTo(state.image());
        int half = log.size() / 2;
        State middle = State.EMPTY;
        for (int i = 0; i < half; i++) {
            middle = middle.replay(indexes.get(i), LogEntry.parse(log.get(i))).state();
        }
        State restored =
                Snapshot.parse(Snapshot.of(1, indexes.get(half - 1), middle).bytes(), "s").state();
        assertThat(restored).isEqualTo(middle);
        assertThat(replayed(half, restored)).isEqualTo(state);
    }

    private State replayed(int from, State start) {
        State at = start;
        for (int i = from; i < log.size(); i++) {
            at = at.replay(indexes.get(i), LogEntry.parse(log.get(i))).state();
        }
        return at;
    }

    /** Builds an image from the changes alone. The revision also counts entries without effect. */
    private BarnImage afterChanges(List<Change> changes) {
        BarnImage image = BarnImage.EMPTY;
        for (Change change : changes) {
            image = Replay.replay(image, change.revision(), change.record());
        }
        return Replay.advanced(image, state.image().revision());
    }

    private State.Step append(List<BarnCommand> commands, Random random) {
        // Indexes have gaps, because elections and configurations use some.
        index += 1 + random.nextInt(3);
        long base = state.image().revision();
        boolean overtaken = random.nextInt(10) == 0 && base > 0;
        List<LogEntry.Item> items = new ArrayList<>();
        State at = state;
        for (BarnCommand command : commands) {
            boolean repeated = random.nextInt(8) == 0 && sequence > 0;
            long number = repeated ? Math.max(1, sequence - random.nextInt(4)) : ++sequence;
            LogEntry.Item item = at.decide(Samples.GATE, "c", number, command);
            items.add(item);
            at = at.apply(0, item, new ArrayList<>());
        }
        byte[] bytes = new LogEntry(overtaken ? base - 1 : base, items).bytes();
        log.add(bytes);
        indexes.add(index);
        State before = state;
        State.Step step = before.replay(index, LogEntry.parse(bytes));
        assertThat(step.applied()).isNotEqualTo(overtaken);
        if (overtaken) {
            assertThat(step.state()).isEqualTo(before);
        }
        state = step.state();
        return step;
    }

    private List<BarnCommand> batch(Random random) {
        List<BarnCommand> commands = new ArrayList<>();
        int size = 1 + random.nextInt(4);
        for (int i = 0; i < size; i++) {
            commands.add(command(random));
        }
        return commands;
    }

    private BarnCommand command(Random random) {
        String run = "r" + random.nextInt(40);
        return switch (random.nextInt(27)) {
            case 0 -> Samples.herd(random.nextBoolean() ? "farm" : "dairy");
            case 1 -> Samples.contract("1." + random.nextInt(3) + ".0", "h" + random.nextInt(2));
            case 2 -> Samples.dag("sha256:" + random.nextInt(3));
            case 3 -> Samples.open(run);
            case 4, 5 -> Samples.assign(run);
            case 6 -> {
                Assignment placed = state.image().assignments().get(run);
                long token = placed == null ? 1 : placed.token();
                yield random.nextBoolean()
                        ? Samples.commit(run, token - random.nextInt(2))
                        : new BarnCommand.CommitRun(
                                run, token, List.of(), null, bookmarks.read(random));
            }
            case 7 -> {
                Assignment placed = state.image().assignments().get(run);
                yield new BarnCommand.HoldRun(
                        run,
                        placed == null ? 1 : placed.token(),
                        List.of(),
                        Samples.report(run, RunStatus.HELD),
                        random.nextBoolean() ? new TreeMap<>() : bookmarks.read(random));
            }
            case 8 -> Samples.release(run, random.nextBoolean());
            case 9 -> {
                Vault vault = state.image().governance().vault("farm");
                yield new BarnCommand.PutDataKey(
                        "farm", vault.newest() + random.nextInt(2), new DataKey("m", "wrapped"));
            }
            case 10 -> {
                Vault vault = state.image().governance().vault("farm");
                SealedSecret now = vault.secrets().get("s" + random.nextInt(3));
                int version = (now == null ? 0 : now.version()) + random.nextInt(2);
                yield new BarnCommand.PutSecret(
                        "farm",
                        "s" + random.nextInt(3),
                        new SealedSecret(
                                Math.max(1, version), Math.max(1, vault.newest()), "sealed"));
            }
            case 11 -> new BarnCommand.RemoveSecret("farm", "s" + random.nextInt(3));
            case 12 ->
                    random.nextInt(5) == 0
                            ? new BarnCommand.ResetBookmarks("farm", "Readings")
                            : Samples.open(run);
            case 22 ->
                    new BarnCommand.JoinNode(
                            Samples.offer("n" + random.nextInt(3), "a"),
                            random.nextInt(50),
                            Samples.START,
                            random.nextBoolean() ? Samples.START : null);
            case 23 -> new BarnCommand.DrainNode("n1", Samples.START, Samples.START);
            case 24 -> {
                NodeState node = state.image().nodes().get("n1");
                yield new BarnCommand.LoseNode("n1", node == null ? 0 : node.life(), Samples.START);
            }
            case 25 -> new BarnCommand.ForgetNode("n1", Samples.START);
            case 26 -> Samples.enqueue(run, random.nextInt(4) == 0, "a");
            case 13 -> Samples.enqueue(run);
            case 14 -> new BarnCommand.PlaceRun(run, NODE, Samples.START);
            case 15 -> new BarnCommand.CancelRun(run, "owner");
            case 16 ->
                    new BarnCommand.EndRun(
                            run,
                            RunStatus.FAILED,
                            Samples.report(run, RunStatus.FAILED),
                            new Retry("r" + random.nextInt(40), Samples.START));
            case 17 ->
                    random.nextInt(4) == 0
                            ? new BarnCommand.RemoveDeployment("farm", "d" + random.nextInt(2))
                            : new BarnCommand.PutDeployment(
                                    random.nextBoolean()
                                            ? Samples.deployment("farm", "d0")
                                            : Samples.awaiting("farm", "d1"),
                                    Samples.START);
            case 18 ->
                    new BarnCommand.PauseDeployment(
                            "farm", "d" + random.nextInt(2), random.nextBoolean(), Samples.START);
            case 19 -> {
                String name = "d" + random.nextInt(2);
                Moments seen = Moments.after(Samples.START.plusSeconds(random.nextInt(3)));
                Instant next = seen.until().plusSeconds(1);
                yield new BarnCommand.Fire(
                        "farm", name, seen, seen.until(next), Samples.enqueue(run, name, next));
            }
            case 20 ->
                    new BarnCommand.CallHook(
                            "farm",
                            "load",
                            "k" + random.nextInt(3),
                            random.nextBoolean(),
                            Samples.START);
            default -> Samples.end(run, STATUSES.get(random.nextInt(STATUSES.size())));
        };
    }

    private static void assertSound(BarnImage image) {
        for (Vault vault : image.governance().vaults().values()) {
            assertThat(vault.secrets().values())
                    .allSatisfy(it -> assertThat(vault.keys()).containsKey(it.key()));
        }
        for (RunRecord run : image.runs().values()) {
            assertThat(image.herds()).containsKey(run.herd());
            boolean placed = run.status() != RunStatus.PENDING && !run.status().ended();
            assertThat(image.assignments().containsKey(run.run())).isEqualTo(placed);
            boolean reported = run.status() == RunStatus.HELD || run.status().ended();
            // A commit from an earlier version has no report.
            if (run.status() != RunStatus.COMMITTING && run.status() != RunStatus.DISCARDING) {
                assertThat(run.report() != null).isEqualTo(reported);
            }
        }
        assertThat(image.automation().queue().keySet())
                .allSatisfy(run -> assertThat(status(image, run).ended()).isFalse());
        assertThat(image.automation().cancelling().keySet())
                .allSatisfy(run -> assertThat(status(image, run)).isEqualTo(RunStatus.RUNNING));
        assertThat(image.progress().keySet())
                .allSatisfy(run ->
                        assertThat(status(image, run)).isIn(RunStatus.HELD, RunStatus.COMMITTING));
        for (String run : image.assignments().keySet()) {
            assertThat(image.runs()).containsKey(run);
            assertThat(Objects.requireNonNull(image.assignments().get(run)).token())
                    .isBetween(1L, image.revision());
        }
    }

    private static RunStatus status(BarnImage image, String run) {
        return Objects.requireNonNull(image.runs().get(run)).status();
    }

    /**
     * Tracks one source's bookmark: each committed run must resume where the previous one ended.
     */
    private final class ReadOn {

        private final Map<String, Bookmark> runs = new HashMap<>();
        private String bookmark = "";
        private int made;

        /** Usually reads from the current bookmark, like a run without a concurrent commit. */
        SortedMap<String, Bookmark> read(Random random) {
            String from = random.nextInt(3) == 0 ? "b" + random.nextInt(made + 1) : now();
            return new TreeMap<>(Map.of("in", new Bookmark(from, "b" + ++made)));
        }

        void follow(State.Step step) {
            for (Change change : step.changes()) {
                switch (change.record()) {
                    case BarnRecord.SourcesRead it ->
                            runs.put(it.run(), Objects.requireNonNull(it.bookmarks().get("in")));
                    case BarnRecord.RunCommitting it -> committed(it.run());
                    case BarnRecord.RunReleased it when it.publish() -> committed(it.run());
                    case BarnRecord.RunReleased it -> {
                        Bookmark read = runs.remove(it.run());
                        if (read != null && read.to().equals(bookmark)) {
                            bookmark = read.from();
                        }
                    }
                    case BarnRecord.BookmarksReset _ -> bookmark = "";
                    default -> {}
                }
            }
            assertThat(now()).isEqualTo(bookmark);
        }

        private void committed(String run) {
            Bookmark read = runs.get(run);
            if (read != null) {
                assertThat(read.from()).as("no row is read twice").isEqualTo(bookmark);
                bookmark = read.to();
            }
        }

        private String now() {
            return state.image().bookmark("farm", "Readings", "in");
        }
    }
}
