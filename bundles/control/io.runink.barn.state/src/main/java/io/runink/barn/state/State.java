package io.runink.barn.state;

import io.runink.api.barn.Barn.Change;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.Facts;
import io.runink.api.error.ErrorCategory;
import io.runink.api.error.Problem;
import io.runink.api.workflow.WorkflowError;
import io.runink.barn.state.decision.BarnError;
import io.runink.barn.state.decision.Decision;
import io.runink.ledger.Frontier;
import io.runink.support.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The immutable state of the state machine: the image, and the latest responses to each client,
 * which make commands idempotent.
 *
 * @param image the state that is visible to readers
 * @param clients the most recently active clients, at most {@link #CLIENTS}
 * @param decisions the head of the decision log
 */
public record State(BarnImage image, SortedMap<String, Client> clients, Decisions decisions) {

    /** Responses retained per client, equal to the number of commands it can have in flight. */
    public static final int ANSWERS = 256;

    /** Clients retained. Each is one process of a node, so an evicted client has long exited. */
    static final int CLIENTS = 64;

    /** Half of a SHA-256, which is enough to avoid collisions. */
    private static final int ID_DIGITS = 32;

    /** The state before the first entry. */
    public static final State EMPTY = new State(BarnImage.EMPTY, TreePMap.empty(), Decisions.NONE);

    static {
        // A follower receives rejections that only the leader has created.
        ErrorCategory.register(BarnError.values());
        ErrorCategory.register(WorkflowError.values());
    }

    /**
     * The head of the decision log, a Merkle tree whose leaves each node stores in files.
     *
     * @param salt the Base64 salt for user names; empty before the first entry
     * @param tree the Merkle tree over the entries
     */
    public record Decisions(String salt, Frontier tree) {
        static final Decisions NONE = new Decisions("", Frontier.EMPTY);

        /**
         * Returns the Barn's ID, derived from the salt, which is created once and never changes.
         * The digest has its own prefix, so it matches no user's pseudonym and does not reveal the
         * salt.
         */
        public String id() {
            return Sha256.hex("runink barn " + salt).substring(0, ID_DIGITS);
        }

        Decisions with(String leaf) {
            return leaf.isEmpty()
                    ? this
                    : new Decisions(salt, tree.append(leaf.getBytes(StandardCharsets.UTF_8)));
        }
    }

    /**
     * The response to a command.
     *
     * @param revision the revision at which the command's effect is visible
     * @param refusal the reason for the rejection, or null
     */
    public record Answer(long sequence, long revision, @Nullable Problem refusal) {}

    /**
     * The recent responses to one client.
     *
     * @param seen the revision of the client's last command, used for eviction
     * @param forgotten the highest sequence number whose response was evicted
     * @param answers the responses, oldest first
     */
    record Client(long seen, long forgotten, List<Answer> answers) {

        private static final Client NEW = new Client(0, 0, List.of());

        Client {
            answers = List.copyOf(answers);
        }

        private Client answered(Answer answer) {
            int surplus = Math.max(0, answers.size() + 1 - ANSWERS);
            long lost = forgotten;
            for (Answer old : answers.subList(0, surplus)) {
                lost = Math.max(lost, old.sequence());
            }
            List<Answer> remembered = new ArrayList<>(ANSWERS);
            remembered.addAll(answers.subList(surplus, answers.size()));
            remembered.add(answer);
            return new Client(answer.revision(), lost, remembered);
        }
    }

    /**
     * The result of replaying one entry.
     *
     * @param leaves the entries appended to the decision log
     * @param applied whether the entry took effect; false if it was decided on another revision
     */
    public record Step(State state, List<Change> changes, List<String> leaves, boolean applied) {
        public Step {
            leaves = List.copyOf(leaves);
            changes = List.copyOf(changes);
        }
    }

    public State {
        // Snapshots from earlier versions store the responses in a different form.
        clients = Objects.requireNonNullElseGet(clients, TreePMap::empty);
        decisions = Objects.requireNonNullElse(decisions, Decisions.NONE);
    }

    /** Returns the state with this salt for the decision log, unless it already has one. */
    public State salted(String salt) {
        return decisions.salt().isEmpty()
                ? new State(image, clients, new Decisions(salt, decisions.tree()))
                : this;
    }

    /**
     * Decides a command, or repeats the first response for a duplicate. A null command is a read.
     */
    public LogEntry.Item decide(
            PolicyEnforcement gate, String client, long sequence, @Nullable BarnCommand command) {
        return decide(gate, "", client, sequence, command);
    }

    /**
     * Decides a command that a worker may have sent.
     *
     * @param worker its authenticated name; empty for a voting node
     */
    public LogEntry.Item decide(
            PolicyEnforcement gate,
            String worker,
            String client,
            long sequence,
            @Nullable BarnCommand command) {
        Optional<Answer> known = answer(client, sequence);
        if (known.isPresent()) {
            Answer answer = known.get();
            return new LogEntry.Item(
                    client, sequence, answer.revision(), List.of(), answer.refusal(), "");
        }
        if (sequence <= clients.getOrDefault(client, Client.NEW).forgotten()) {
            return new LogEntry.Item(
                    client,
                    sequence,
                    0,
                    List.of(),
                    BarnError.NO_ANSWER.problem(
                            "command '%d' was repeated after its response was evicted"
                                    .formatted(sequence),
                            "check whether it took effect before you retry it"),
                    "");
        }
        if (command == null) {
            return new LogEntry.Item(client, sequence, 0, List.of(), null, "");
        }
        PolicyEnforcement.Judged judged =
                !worker.isEmpty() && Facts.restrictsWorkers(image)
                        ? gate.decide(worker, command, image, decisions.salt())
                        : gate.decide(command, image, decisions.salt());
        Decision decision = judged.decision();
        return new LogEntry.Item(
                client, sequence, 0, decision.records(), decision.refusal(), judged.leaf().text());
    }

    /** Returns the response to an earlier command, if it is still retained. */
    public Optional<Answer> answer(String client, long sequence) {
        List<Answer> answers = clients.getOrDefault(client, Client.NEW).answers();
        for (int i = answers.size() - 1; i >= 0; i--) {
            if (answers.get(i).sequence() == sequence) {
                return Optional.of(answers.get(i));
            }
        }
        return Optional.empty();
    }

    /** Applies a log entry. This is the only way in which the state changes. */
    public Step replay(long index, LogEntry entry) {
        if (entry.base() != image.revision()) {
            return new Step(this, List.of(), List.of(), false);
        }
        State after = entry.salt().isEmpty() ? this : salted(entry.salt());
        List<Change> changes = new ArrayList<>();
        for (LogEntry.Item item : entry.items()) {
            after = after.apply(index, item, changes);
        }
        List<String> leaves =
                entry.items().stream()
                        .map(LogEntry.Item::leaf)
                        .filter(it -> !it.isEmpty())
                        .toList();
        return new Step(after, changes, leaves, true);
    }

    /** Returns the state after applying the outcome of one command. */
    public State apply(long index, LogEntry.Item item, List<Change> changes) {
        BarnImage next = Replay.advanced(image, index);
        for (BarnRecord decided : item.records()) {
            BarnRecord record = Replay.at(index, decided);
            next = Replay.replay(next, index, record);
            changes.add(new Change(index, record));
        }
        return item.revision() == 0
                ? new State(
                        next,
                        remember(item.client(), new Answer(item.sequence(), index, item.refusal())),
                        decisions.with(item.leaf()))
                : new State(next, clients, decisions);
    }

    private SortedMap<String, Client> remember(String client, Answer answer) {
        TreePMap<String, Client> known = TreePMap.fromSortedMap(clients);
        Client before = known.getOrDefault(client, Client.NEW);
        TreePMap<String, Client> after = known.plus(client, before.answered(answer));
        if (after.size() <= CLIENTS) {
            return after;
        }
        String oldest =
                after.entrySet().stream()
                        .filter(each -> !each.getKey().equals(client))
                        .min(Comparator.comparingLong(each -> each.getValue().seen()))
                        .map(Map.Entry::getKey)
                        .orElseThrow();
        return after.minus(oldest);
    }
}
