package io.runink.control;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Retry;
import io.runink.api.error.RuninkException;
import io.runink.api.node.NodeOffer;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunRecord.Publication;
import io.runink.api.run.RunStatus;
import io.runink.api.run.WaitReason;
import io.runink.barn.state.decision.BarnError;
import io.runink.barn.state.testing.Samples;
import io.runink.control.node.SimulatedLeases;
import io.runink.schedule.SchedulerComponent;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A node of a {@link SimulatedCluster}, and its view of the Barn. It uses production code to
 * dispatch runs, detect lost nodes and manage deployments. Its agent is simulated: a run takes a
 * few seconds and then commits as the real agent does.
 */
final class SimulatedNode implements Barn {

    /** The default of {@code LeaseTimes.heartbeat}. */
    private static final long BEAT = 5;

    private final SimulatedCluster cluster;
    final String name;
    NodeOffer offer;

    /** Whether the process is running, and whether it is paused. */
    boolean up = true;

    boolean frozen;

    /** Whether the node receives messages, and whether its own messages arrive. */
    boolean hears = true;

    boolean heard = true;

    /** The clock offset. */
    Duration off = Duration.ZERO;

    /** Whether file writes fail. */
    boolean full;

    /** One-time hooks that run before the next command is sent and after it has taken effect. */
    @Nullable Runnable before;

    @Nullable Runnable after;

    /** Whether the node considers itself the leader. */
    boolean leads;

    private final Map<String, Attempt> attempts = new TreeMap<>();
    private final List<Change> news = new ArrayList<>();
    private final List<Consumer<Change>> listeners = new ArrayList<>();
    private SimulatedLeases leases;
    private Dispatcher dispatcher;
    private @Nullable DueRuns due;
    private long life;
    private @Nullable NodeOffer offered;
    private long alone;

    private static final class Attempt {
        private final Assignment assignment;
        private long left;

        private Attempt(Assignment assignment, long seconds) {
            this.assignment = assignment;
            this.left = seconds;
        }

        private String staged() {
            return assignment.run() + "@" + assignment.token();
        }
    }

    SimulatedNode(SimulatedCluster cluster, NodeOffer offer) {
        this.cluster = cluster;
        this.name = offer.name();
        this.offer = offer;
        this.leases = new SimulatedLeases(this, this::now, this::nanos);
        this.dispatcher = dispatcher();
    }

    private Dispatcher dispatcher() {
        return new Dispatcher(
                this, new SchedulerComponent(), new AgentCapacity(name, 1, 100), this::now);
    }

    private Instant now() {
        return cluster.now().plus(off);
    }

    private long nanos() {
        return Duration.ofSeconds(cluster.seconds).toNanos();
    }

    /** Lets the node manage deployments. */
    void automates() {
        due = cluster.due(this, this::now);
    }

    boolean linked() {
        return up && !frozen && hears && heard;
    }

    /** Kills the node and its slices. */
    void kill() {
        up = false;
        leads = false;
        life = 0;
        attempts.clear();
        news.clear();
        listeners.clear();
    }

    /** Restarts the server; its unfinished runs restart elsewhere. */
    void start() {
        up = true;
        leases = new SimulatedLeases(this, this::now, this::nanos);
        dispatcher = dispatcher();
        due = due == null ? null : cluster.due(this, this::now);
    }

    boolean worksOn(String run) {
        return attempts.containsKey(run);
    }

    /** Simulates one second. */
    void second() {
        if (!up || frozen) {
            return;
        }
        if (linked()) {
            List<Change> told = List.copyOf(news);
            news.clear();
            told.forEach(change -> listeners.forEach(it -> it.accept(change)));
        }
        tries(this::presence);
        // Slices may finish just before the agent learns that their run was reassigned.
        boolean behind = cluster.random.nextBoolean();
        if (behind) {
            work();
        }
        tries(() -> follow(image()));
        if (!behind) {
            work();
        }
        tries(() -> leases.look(leads));
        tries(this::dispatch);
        DueRuns deployments = due;
        if (deployments != null) {
            tries(deployments::look);
        }
        alone = linked() ? 0 : alone + 1;
        leads &= linked() ? cluster.leader == this : alone < SimulatedCluster.ELECTION;
    }

    private void work() {
        for (Attempt attempt : List.copyOf(attempts.values())) {
            attempt.left--;
            if (attempt.left <= 0) {
                tries(() -> end(attempt));
            }
        }
    }

    /** In production each task has its own thread, so one failure does not block the others. */
    private void tries(Runnable what) {
        try {
            if (up) {
                what.run();
            }
        } catch (RuninkException e) {
            // No response, or a concurrent change; the node retries later.
        }
    }

    void dispatch() {
        dispatcher.look(() -> leads, true);
    }

    /** Returns the reason that the node gives for a waiting run. */
    WaitReason why(String run) {
        return dispatcher.why(run).orElseThrow();
    }

    private void presence() {
        if (life == 0) {
            join();
        } else if (cluster.seconds % BEAT == 0) {
            beat();
        }
        if (!offer.equals(offered)) {
            submit(new BarnCommand.JoinNode(offer, life, now()));
            offered = offer;
        }
    }

    private void join() {
        NodeState known = image().nodes().get(name);
        if (known != null && known.status() != NodeState.Status.LOST) {
            submit(new BarnCommand.LoseNode(name, known.life(), now()));
        }
        long next = Math.max(now().toEpochMilli(), known == null ? 0 : known.life() + 1);
        submit(new BarnCommand.JoinNode(offer, next, now()));
        offered = offer;
        life = next;
    }

    private void beat() {
        SimulatedNode leader = cluster.leader;
        if (leader == null || !reaches() || !leader.hears || !leader.up || leader.frozen) {
            return;
        }
        try {
            boolean lost = leader.leases.lost(name, life);
            if (lost && hears && leader.heard) {
                join();
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Stops attempts whose run was reassigned, and starts newly assigned runs. */
    private void follow(BarnImage image) {
        for (Attempt it : List.copyOf(attempts.values())) {
            if (!holds(image, it)) {
                leave(it);
            }
        }
        for (Assignment it : image.assignments().values()) {
            RunStatus status = Objects.requireNonNull(image.runs().get(it.run())).status();
            if (!it.agent().equals(name) || attempts.containsKey(it.run())) {
                continue;
            }
            if (status == RunStatus.RUNNING) {
                Attempt begun = new Attempt(it, cluster.duration());
                attempts.put(it.run(), begun);
                cluster.staged.add(begun.staged());
                cluster.begun.merge(it.run(), 1, Integer::sum);
            } else if (status == RunStatus.COMMITTING) {
                // Another node committed it, and is gone.
                finish(it);
            }
        }
    }

    private static boolean holds(BarnImage image, Attempt attempt) {
        Assignment now = image.assignments().get(attempt.assignment.run());
        return now != null && now.token() == attempt.assignment.token();
    }

    private void leave(Attempt attempt) {
        attempts.remove(attempt.assignment.run());
        cluster.staged.remove(attempt.staged());
    }

    private void end(Attempt attempt) {
        Assignment assignment = attempt.assignment;
        String run = assignment.run();
        if (full) {
            submit(
                    new BarnCommand.EndRun(
                            run,
                            RunStatus.FAILED,
                            Samples.report(run, RunStatus.FAILED),
                            new Retry(run + "+", now().plusSeconds(10)),
                            assignment.token()));
            leave(attempt);
            return;
        }
        Publication file = new Publication(attempt.staged(), "/out/" + run, "00ff");
        try {
            submit(new BarnCommand.CommitRun(run, assignment.token(), List.of(file)));
        } catch (RuninkException e) {
            if (e.problems().getFirst().code().equals(BarnError.NO_ANSWER.code())) {
                throw e;
            }
            // The request may have been repeated because the first response was lost.
            BarnImage image = image();
            RunRecord known = Objects.requireNonNull(image.runs().get(run));
            if (known.status() != RunStatus.COMMITTING || !holds(image, attempt)) {
                cluster.fenced++;
                leave(attempt);
                return;
            }
        }
        finish(assignment);
        attempts.remove(run);
    }

    /** Publishes the files of a committed run; idempotent. */
    private void finish(Assignment assignment) {
        String run = assignment.run();
        for (Publication it : Objects.requireNonNull(image().runs().get(run)).publications()) {
            cluster.staged.remove(it.staged());
            cluster.published(run, it.staged());
        }
        submit(
                new BarnCommand.EndRun(
                        run,
                        RunStatus.COMPLETED,
                        Samples.report(run, RunStatus.COMPLETED),
                        null,
                        assignment.token()));
        // Delete the files of earlier attempts, whose nodes may never return.
        cluster.staged.removeIf(it -> it.startsWith(run + "@"));
    }

    // The Barn

    /** As with real connections, a node that receives no responses eventually stops sending. */
    private boolean reaches() {
        return heard && (hears || alone < BEAT);
    }

    private void reach() {
        if (!up || frozen || !reaches() || !cluster.answers()) {
            throw unanswered();
        }
    }

    private static RuninkException unanswered() {
        return BarnError.NO_ANSWER.exception("no leader answers", "wait");
    }

    @Override
    public long submit(BarnCommand command) {
        Runnable first = before;
        before = null;
        if (first != null) {
            first.run();
        }
        reach();
        long revision = 0;
        RuninkException refusal = null;
        try {
            revision = cluster.submit(command);
        } catch (RuninkException e) {
            refusal = e;
        }
        Runnable last = after;
        after = null;
        if (last != null) {
            last.run();
        }
        if (!hears || !up) {
            // The command took effect, but this node does not know that.
            throw unanswered();
        }
        if (refusal != null) {
            throw refusal;
        }
        return revision;
    }

    @Override
    public BarnImage image() {
        reach();
        if (!hears) {
            throw unanswered();
        }
        return cluster.barn.image();
    }

    void tell(Change change) {
        news.add(change);
    }

    @Override
    public String node() {
        return name;
    }

    @Override
    public String id() {
        return cluster.barn.id();
    }

    @Override
    public Watch watch(long after, Consumer<Change> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    @Override
    public Barn as(Principal who) {
        return this;
    }
}
