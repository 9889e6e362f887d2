package io.runink.barn.commit;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.Facts;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.barn.ratis.RatisFailures;
import io.runink.barn.ratis.Settings;
import io.runink.barn.state.Fingerprint;
import io.runink.barn.state.LogEntry;
import io.runink.barn.state.PolicyEnforcement;
import io.runink.barn.state.State;
import io.runink.barn.state.decision.BarnError;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Group commit: commands that arrive while a batch is in flight form the next batch. The leader
 * proposes a batch as one log entry, or one for each run that it places, and other nodes forward it
 * to the leader as one message. Only one batch is in flight at a time, so commands are decided on
 * the latest state. If another leader's entry is applied first, the batch has no effect and is
 * decided again.
 */
public final class GroupCommit implements AutoCloseable {

    /** Maximum batch size. Equals the number of retained responses, so a batch can be resent. */
    static final int BATCH = State.ANSWERS;

    private static final int WAITING = 4096;

    private static final int SALT_BYTES = 32;

    /** The replicated log to which commands are submitted. */
    public interface Log {
        /** Whether this node can propose entries. */
        boolean leads();

        /** Proposes an entry. */
        CompletableFuture<?> propose(byte[] entry);

        /** Forwards commands to the leader. Some responses may be missing. */
        CompletableFuture<ForwardedCommands.Answers> forward(ForwardedCommands commands);

        State state();

        /** Returns this node's latest state hash for other nodes to compare, or null. */
        @Nullable Fingerprint fingerprint();
    }

    /** A command, and the worker that sent it; empty for this node or a voting one. */
    private record Pending(
            String worker, ForwardedCommands.Item item, CompletableFuture<State.Answer> answer) {}

    private final Log log;
    private final PolicyEnforcement gate;
    private final Duration timeout;
    private final String client = UUID.randomUUID().toString();
    private final BlockingQueue<Pending> queue = new ArrayBlockingQueue<>(WAITING);
    private final Thread thread;
    private long sequences;
    private volatile boolean closed;

    public GroupCommit(Log log, PolicyEnforcement gate, Duration timeout) {
        this.log = log;
        this.gate = gate;
        this.timeout = timeout;
        thread = Thread.ofPlatform().name("barn-commit").daemon().unstarted(this::work);
    }

    public void start() {
        thread.start();
    }

    /** Submits a command. Once it is durable, completes with the revision that shows its effect. */
    public CompletableFuture<Long> submit(BarnCommand command) {
        return ask(command);
    }

    /**
     * Obtains a revision for a linearizable read, which includes everything acknowledged before the
     * call. Reads go through the log and share entries with writes, because only an entry
     * replicated to a majority proves that the leader has not been replaced.
     */
    public CompletableFuture<Long> confirm() {
        return ask(null);
    }

    private CompletableFuture<Long> ask(@Nullable BarnCommand command) {
        CompletableFuture<State.Answer> answer;
        synchronized (queue) {
            answer = enqueue("", new ForwardedCommands.Item(client, ++sequences, command));
        }
        return answer.thenApply(given -> {
            Problem refusal = given.refusal();
            if (refusal != null) {
                throw new RuninkException(refusal);
            }
            return given.revision();
        });
    }

    /** Handles commands forwarded by another node, and responds to those decided in time. */
    public CompletableFuture<ForwardedCommands.Answers> submit(ForwardedCommands forwarded) {
        return submit("", forwarded);
    }

    /** Handles the commands of a worker, or those of a voting node if the name is empty. */
    public CompletableFuture<ForwardedCommands.Answers> submit(
            String worker, ForwardedCommands forwarded) {
        // With another node's idempotency keys, a worker could make that node's commands count as
        // done.
        String scope =
                !worker.isEmpty() && Facts.restrictsWorkers(log.state().image())
                        ? worker + "/"
                        : "";
        List<CompletableFuture<ForwardedCommands.Answer>> answers = new ArrayList<>();
        synchronized (queue) {
            for (ForwardedCommands.Item item : forwarded.items()) {
                var scoped =
                        new ForwardedCommands.Item(
                                scope + item.client(), item.sequence(), item.command());
                answers.add(
                        enqueue(worker, scoped)
                                .thenApply(answer ->
                                        new ForwardedCommands.Answer(item.client(), answer)));
            }
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .handle((_, _) ->
                        new ForwardedCommands.Answers(
                                answers.stream()
                                        .filter(one -> !one.isCompletedExceptionally())
                                        .map(CompletableFuture::join)
                                        .toList()));
    }

    private CompletableFuture<State.Answer> enqueue(String worker, ForwardedCommands.Item item) {
        Pending pending = new Pending(worker, item, new CompletableFuture<>());
        if (closed) {
            pending.answer().completeExceptionally(closed());
        } else if (!queue.offer(pending)) {
            pending.answer()
                    .completeExceptionally(
                            BarnError.NO_ANSWER.exception(
                                    "the Barn's queue is full, with '%d' pending commands"
                                            .formatted(WAITING),
                                    "nothing was changed; try again later"));
        }
        return pending.answer();
    }

    private void work() {
        List<Pending> batch = new ArrayList<>();
        try {
            while (!closed) {
                batch.add(queue.take());
                queue.drainTo(batch, BATCH - 1);
                answer(batch);
                batch.clear();
            }
        } catch (InterruptedException e) {
            // Closed: pending commands are rejected below.
        } finally {
            refuseAll(batch);
        }
    }

    private void refuseAll(List<Pending> batch) {
        queue.drainTo(batch);
        batch.forEach(pending -> pending.answer().completeExceptionally(closed()));
    }

    private void answer(List<Pending> batch) throws InterruptedException {
        Patience patience = new Patience(timeout);
        List<Pending> open = new ArrayList<>(batch);
        Throwable last = new TimeoutException("no leader");
        boolean again = false;
        while (!open.isEmpty() && patience.remains()) {
            try {
                if (again) {
                    // The last attempt may have taken effect after its timeout.
                    complete(open);
                    open.removeIf(pending -> pending.answer().isDone());
                }
                again = true;
                // A step is about as long as it takes to replace an unresponsive leader.
                long left = patience.stepNanos();
                if (log.leads()) {
                    propose(open, left);
                } else {
                    forward(open, left);
                }
            } catch (ExecutionException | TimeoutException e) {
                last = e;
                // Electing a new leader takes from tens of milliseconds to a second.
                Thread.sleep(Duration.ofMillis(10));
            } catch (RuntimeException e) {
                last = e;
                break;
            }
            if (open.removeIf(pending -> pending.answer().isDone())) {
                // A batch can need several entries, so the timeout applies to each of them.
                patience = new Patience(timeout);
            }
        }
        for (Pending pending : open) {
            pending.answer()
                    .completeExceptionally(RatisFailures.unanswered("a command to the Barn", last));
        }
    }

    /** Forwards as many commands as fit in a message, and completes those that get a response. */
    private void forward(List<Pending> open, long nanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        // The leader would take a relayed command for this node's own, so the worker must resend
        // it.
        open.stream().filter(it -> !it.worker().isEmpty()).forEach(it -> it.answer().cancel(false));
        if (open.removeIf(it -> it.answer().isDone())) {
            return;
        }
        List<Pending> part = fitting(open, it -> message(it).bytes().length);
        if (part.isEmpty()) {
            return;
        }
        List<ForwardedCommands.Answer> answers =
                log.forward(message(part)).get(Math.max(1, nanos), TimeUnit.NANOSECONDS).answers();
        int next = 0;
        for (Pending pending : part) {
            // Responses are in command order, but some may be missing.
            if (next < answers.size() && answers.get(next).isTo(pending.item())) {
                pending.answer().complete(answers.get(next).answer());
                next++;
            }
        }
    }

    private static ForwardedCommands message(List<Pending> part) {
        return new ForwardedCommands(part.stream().map(Pending::item).toList());
    }

    /** Proposes as many commands as fit in one entry, and waits until it is applied. */
    private void propose(List<Pending> open, long nanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        byte[][] entry = new byte[1][];
        List<Pending> part =
                fitting(
                        open,
                        it -> {
                            entry[0] = entry(it);
                            return entry[0].length;
                        });
        if (part.isEmpty()) {
            return;
        }
        log.propose(entry[0]).get(Math.max(1, nanos), TimeUnit.NANOSECONDS);
        complete(part);
    }

    /** Completes the commands that have a response. An entry that had no effect records none. */
    private void complete(List<Pending> part) {
        State state = log.state();
        for (Pending pending : part) {
            ForwardedCommands.Item item = pending.item();
            state.answer(item.client(), item.sequence()).ifPresent(pending.answer()::complete);
        }
    }

    /** Returns the leading commands that fit in one entry. Rejects a command that never fits. */
    private static List<Pending> fitting(List<Pending> open, ToIntFunction<List<Pending>> size) {
        List<Pending> part = List.copyOf(open);
        int bytes = size.applyAsInt(part);
        while (bytes > Settings.ENTRY_BYTES / 2 && part.size() > 1) {
            part = part.subList(0, part.size() / 2);
            bytes = size.applyAsInt(part);
        }
        if (bytes <= Settings.ENTRY_BYTES / 2) {
            return part;
        }
        Pending large = part.getFirst();
        large.answer()
                .completeExceptionally(
                        BarnError.TOO_LARGE.exception(
                                "the command has '%d' bytes, expected at most '%d'"
                                        .formatted(bytes, Settings.ENTRY_BYTES / 2),
                                "store only references and digests in the Barn, not rows"));
        return List.of();
    }

    private byte[] entry(List<Pending> part) {
        State state = log.state();
        long base = state.image().revision();
        String salt = state.decisions().salt().isEmpty() ? salt() : "";
        state = state.salted(salt);
        List<LogEntry.Item> items = new ArrayList<>();
        for (Pending pending : part) {
            ForwardedCommands.Item asked = pending.item();
            LogEntry.Item item =
                    state.decide(
                            gate,
                            pending.worker(),
                            asked.client(),
                            asked.sequence(),
                            asked.command());
            items.add(item);
            // The index of the entry becomes a run's fencing token, which must be unique.
            if (item.records().stream().anyMatch(BarnRecord.Assigned.class::isInstance)) {
                break;
            }
            // The index is not known yet, so no decision within the entry may depend on it.
            state = state.apply(0, item, new ArrayList<>());
        }
        return new LogEntry(base, salt, items, log.fingerprint()).bytes();
    }

    private static String salt() {
        byte[] salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        return Base64.getEncoder().encodeToString(salt);
    }

    private static RuninkException closed() {
        return BarnError.CLOSED.exception("the Barn is closed", "restart the kernel");
    }

    /** Rejects all pending and future commands. */
    @Override
    public void close() {
        synchronized (queue) {
            closed = true;
        }
        if (!thread.isAlive()) {
            refuseAll(new ArrayList<>());
            return;
        }
        thread.interrupt();
        try {
            thread.join(timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
