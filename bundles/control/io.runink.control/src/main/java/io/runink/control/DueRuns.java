package io.runink.control;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.EnqueueRun;
import io.runink.api.barn.BarnCommand.Fire;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.WorkflowChange;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Due;
import io.runink.api.deploy.Listing;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.News.Backlog;
import io.runink.api.deploy.Trigger;
import io.runink.api.deploy.Triggers;
import io.runink.api.deploy.Triggers.TriggerInputs;
import io.runink.api.error.RuninkException;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunIds;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.workflow.Workflow;
import io.runink.control.continuous.ContinuousPlans;
import io.runink.control.continuous.Pacing;
import io.runink.control.continuous.Turns;
import io.runink.control.node.DeploymentOwner;
import io.runink.support.run.ContinuousRuns;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Queues the runs of this node's deployments when they are due. */
final class DueRuns {

    private static final Logger LOG = LoggerFactory.getLogger(DueRuns.class);

    /** Barn errors are transient (a conflict or an election), so the scheduled time is retried. */
    private static final String BARN = "RNK-BARN-";

    /** Each triggered run writes the outcomes to the log, at about 300 bytes per refusal. */
    private static final int REFUSALS_MAX = 100;

    /** The retry delay for a deployment whose evaluation has failed. */
    private static final Duration AGAIN = Duration.ofSeconds(10);

    private final Barn store;
    private final Triggers triggers;
    private final Function<Set<String>, Map<String, Listing>> files;
    private final BiFunction<Deployment, BarnImage, Optional<TriggerInputs>> inputs;
    private final Preparation preparation;
    private final InstantSource clock;
    private final RandomGenerator random;

    /** Deployments that are not due, by key. Thousands may be idle while few have work. */
    private final Map<String, Idle> idle = new HashMap<>();

    /** Whether this process has managed a continuous deployment. */
    private volatile boolean continuous;

    /** The state of a deployment that has nothing to do until its next scheduled time, if any. */
    private record Idle(Deployed deployed, List<QueuedRun> open, @Nullable Instant next) {
        boolean still(Deployed now, List<QueuedRun> openNow, Instant at) {
            return (next == null || at.isBefore(next))
                    && deployed.equals(now)
                    && open.equals(openNow);
        }
    }

    /** Plans a run of a deployment. */
    interface Preparation {
        /**
         * Returns the command that queues the run.
         *
         * @throws RuninkException if the deployment cannot run as configured
         */
        EnqueueRun run(Deployment deployment, Due.Start start, String run, Instant now);

        /** Returns whether a deployment must wait until its lost node returns. */
        default boolean waits(Deployment deployment, BarnImage image) {
            return false;
        }

        /** Like {@link #run}, for a deployed workflow. */
        default Workflow workflow(Deployment deployment, Due.Start start, String id) {
            throw new UnsupportedOperationException("this implementation has no workflows");
        }
    }

    /**
     * Creates the evaluator for this node's deployments.
     *
     * @param files the function that lists the current files of each arrival URI
     * @param inputs returns those of a deployment; empty if its events cannot have a backlog
     */
    DueRuns(
            Barn store,
            Triggers triggers,
            Function<Set<String>, Map<String, Listing>> files,
            BiFunction<Deployment, BarnImage, Optional<TriggerInputs>> inputs,
            Preparation preparation,
            InstantSource clock,
            RandomGenerator random) {
        this.store = store;
        this.triggers = triggers;
        this.files = files;
        this.inputs = inputs;
        this.preparation = preparation;
        this.clock = clock;
        this.random = random;
    }

    /** Evaluates every deployment of this node once. */
    Dispatcher.Rest look() {
        Instant now = clock.instant();
        BarnImage image = store.image();
        SortedMap<String, Deployed> all = image.automation().deployments();
        Map<String, Listing> seen = files.apply(awaited(all.values(), image));
        Map<String, List<QueuedRun>> open = open(image);
        idle.keySet().retainAll(all.keySet());
        Turns turns = new Turns(image, now);
        boolean waiting = false;
        Instant next = null;
        for (Deployed deployed : all.values()) {
            String key = deployed.deployment().key();
            try {
                if (manages(deployed.deployment(), image)) {
                    Dispatcher.Rest rest =
                            look(
                                    deployed,
                                    open.getOrDefault(key, List.of()),
                                    seen,
                                    turns,
                                    image,
                                    now);
                    waiting |= rest.waiting();
                    next = earlier(next, rest.next());
                }
            } catch (RuntimeException e) {
                // A failure of one deployment must not block the others.
                LOG.error("deployment {} will be evaluated again", key, e);
                next = earlier(next, now.plus(AGAIN));
            }
        }
        return new Dispatcher.Rest(waiting, next);
    }

    private Dispatcher.Rest look(
            Deployed deployed,
            List<QueuedRun> runs,
            Map<String, Listing> seen,
            Turns turns,
            BarnImage image,
            Instant now) {
        String key = deployed.deployment().key();
        turns.cancellations(deployed).forEach(this::submit);
        Duration every = deployed.deployment().trigger().continuous().orElse(null);
        if (every != null) {
            Due due = new Pacing(deployed, every, image).due(runs, turns, now);
            act(deployed, due, image, now);
            continuous = true;
            // Any new or ended run, and any erasure, may concern it.
            return new Dispatcher.Rest(true, due.next());
        }
        Idle before = idle.get(key);
        if (before != null && before.still(deployed, runs, now)) {
            return new Dispatcher.Rest(false, before.next());
        }
        Due due = due(deployed, runs, seen, image, now);
        act(deployed, due, image, now);
        boolean waits = waits(due.moments());
        if (due.moments().equals(deployed.moments())
                && !waits
                && due.moments().news().knownBacklog().reasons().isEmpty()
                && deployed.deployment().trigger().arrivals().isEmpty()) {
            idle.put(key, new Idle(deployed, runs, due.next()));
        } else {
            idle.remove(key);
        }
        return new Dispatcher.Rest(waits, due.next());
    }

    private Due due(
            Deployed deployed,
            List<QueuedRun> runs,
            Map<String, Listing> seen,
            BarnImage image,
            Instant now) {
        Deployment deployment = deployed.deployment();
        if (deployment.trigger().news() || deployed.moments().news().backlog() != null) {
            try {
                Optional<TriggerInputs> known = inputs.apply(deployment, image);
                if (known.isPresent()) {
                    return triggers.due(deployed, runs, seen, known.get(), now);
                }
            } catch (RuntimeException e) {
                // Its schedule, hooks and files can still run the current partition.
                LOG.error("the events of deployment {} have no partitions", deployment.key(), e);
            }
        }
        return triggers.due(deployed, runs, seen, now);
    }

    /**
     * Returns whether any change in the Barn may let a run start. One that lacks an input is
     * evaluated again when a run completes.
     */
    private static boolean waits(Moments moments) {
        Backlog backlog = moments.news().knownBacklog();
        return (moments.waiting() != null && !backlog.reasons().containsKey(""))
                || !moments.missed().isEmpty()
                || !backlog.changes().isEmpty()
                || backlog.dueKeys().anyMatch(backlog::ready);
    }

    private boolean manages(Deployment deployment, BarnImage image) {
        return DeploymentOwner.is(store.node(), deployment, image)
                && !preparation.waits(deployment, image);
    }

    private Set<String> awaited(Collection<Deployed> all, BarnImage image) {
        return all.stream()
                .filter(it -> manages(it.deployment(), image))
                .flatMap(it -> it.deployment().trigger().arrivals().stream())
                .map(Trigger.Arrival::uri)
                .collect(Collectors.toSet());
    }

    /** Returns the unfinished live runs, by the key of the deployment that started them. */
    private static Map<String, List<QueuedRun>> open(BarnImage image) {
        return image.automation()
                .unfinished()
                .filter(it -> !it.deployment().isEmpty() && it.backfill().isEmpty())
                .collect(
                        Collectors.groupingBy(it ->
                                Deployment.key(it.assignment().plan().herd(), it.deployment())));
    }

    private static @Nullable Instant earlier(@Nullable Instant one, @Nullable Instant other) {
        return one == null || (other != null && other.isBefore(one)) ? other : one;
    }

    private void act(Deployed deployed, Due due, BarnImage image, Instant now) {
        String who = "the next run of its deployment";
        // Workflows come first, so that the cancellation of their runs starts no handler.
        image.automation()
                .openWorkflows()
                .filter(it -> due.replaced().contains(it.id()) && it.cancelledBy().isEmpty())
                .forEach(it ->
                        submit(
                                new BarnCommand.ChangeWorkflow(
                                        new WorkflowChange.Cancel(it.id(), who))));
        due.replaced().stream()
                .filter(it -> image.automation().workflowOf(it).isEmpty())
                .filter(it -> !image.automation().cancelling().containsKey(it))
                .filter(it -> cancellable(image.runs().get(it)))
                .forEach(it -> submit(new BarnCommand.CancelRun(it, who)));
        Due.Start start = due.start();
        if (start != null) {
            start(deployed, due.moments(), start, now);
        } else if (!due.moments().equals(deployed.moments())) {
            submit(fire(deployed, due.moments(), null));
        }
    }

    private static boolean cancellable(@Nullable RunRecord run) {
        return run != null
                && (run.status() == RunStatus.PENDING || run.status() == RunStatus.RUNNING);
    }

    private void start(Deployed deployed, Moments moments, Due.Start start, Instant now) {
        Deployment deployment = deployed.deployment();
        String id = RunIds.next(now, random);
        Moments started = moments.decided(start, Moments.Reason.STARTED, id);
        try {
            if (deployment.workflow().isEmpty()) {
                EnqueueRun run = preparation.run(deployment, start, id, now);
                if (deployment.trigger().continuous().isPresent()) {
                    run = ContinuousPlans.mark(run, deployment, store.image());
                }
                submit(fire(deployed, started, run));
            } else {
                Workflow workflow = preparation.workflow(deployment, start, id);
                submit(
                        new BarnCommand.ChangeWorkflow(
                                new WorkflowChange.Open(workflow, fire(deployed, started, null))));
            }
        } catch (RuninkException e) {
            String problem = e.problems().getFirst().text();
            LOG.warn("deployment {} cannot start a run: {}", deployment.key(), problem);
            if (!e.problems().getFirst().code().startsWith(BARN)) {
                submit(
                        fire(
                                deployed,
                                moments.decided(start, Moments.Reason.REFUSED, problem),
                                null));
            }
        }
    }

    private Fire fire(Deployed deployed, Moments decided, @Nullable EnqueueRun run) {
        Deployment deployment = deployed.deployment();
        return new Fire(
                deployment.herd(),
                deployment.name(),
                deployed.moments(),
                withRefusals(deployed, decided),
                run);
    }

    /**
     * Retains the latest refusal of each incomplete partition beyond the recent outcomes, because
     * no run records that failure.
     */
    private Moments withRefusals(Deployed deployed, Moments decided) {
        Set<PartitionKey> seen = new HashSet<>();
        List<Moments.Decided> older =
                Stream.concat(
                                decided.latest().reversed().stream(),
                                deployed.moments().latest().reversed().stream())
                        .filter(it -> it.reason() == Moments.Reason.REFUSED)
                        .filter(it ->
                                triggers.partitions()
                                        .of(deployed.deployment(), it)
                                        .filter(key ->
                                                !deployed.complete().contains(key) && seen.add(key))
                                        .isPresent())
                        .filter(it -> !decided.latest().contains(it))
                        .limit(REFUSALS_MAX)
                        .toList();
        return new Moments(
                decided.until(),
                decided.waiting(),
                decided.missed(),
                Stream.concat(older.reversed().stream(), decided.latest().stream()).toList(),
                decided.news());
    }

    /** Submits a command. A failure of one deployment must not block the others. */
    private void submit(BarnCommand command) {
        try {
            store.submit(command);
        } catch (RuninkException e) {
            LOG.warn("a deployment will be evaluated again: {}", e.getMessage());
        }
    }

    /**
     * Cancels the continuous runs of a standalone server that stops, so that its next start does
     * not report them as failed. A cluster moves them to other nodes.
     */
    void stop() {
        if (continuous && store.alone()) {
            ContinuousRuns.unfinished(store.image())
                    .filter(DueRuns::cancellable)
                    .forEach(it ->
                            submit(new BarnCommand.CancelRun(it.run(), "the stop of the server")));
        }
    }
}
