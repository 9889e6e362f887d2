package io.runink.control.backfill;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.EnqueueRun;
import io.runink.api.barn.BarnCommand.Fill;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.WorkflowChange;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Partitions;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunIds;
import io.runink.api.workflow.Workflow;
import io.runink.control.node.DeploymentOwner;
import java.time.Instant;
import java.time.InstantSource;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Queues the next runs of this node's backfills. */
public final class BackfillRuns {

    private static final Logger LOG = LoggerFactory.getLogger(BackfillRuns.class);

    /** Barn errors are transient (a conflict or an election), so the partition is retried. */
    private static final String BARN = "RNK-BARN-";

    /** Lets other backfills take a turn. Each step is a change that wakes the loop again. */
    private static final int STEPS_MAX = 100;

    private final Barn store;
    private final Partitions partitions;
    private final Preparation preparation;
    private final InstantSource clock;
    private final RandomGenerator random;

    /** Plans a run of a backfill. */
    public interface Preparation {

        /** Returns whether a deployment must wait until its lost node returns. */
        default boolean waits(Deployment deployment, BarnImage image) {
            return false;
        }

        /**
         * Returns the command that queues the run.
         *
         * @throws RuninkException if the deployment cannot run as configured
         */
        EnqueueRun run(
                Backfill backfill,
                Deployment deployment,
                PartitionKey partition,
                String run,
                Instant now);

        /** Like {@link #run}, for a deployed workflow. */
        default Workflow workflow(
                Backfill backfill,
                Deployment deployment,
                PartitionKey partition,
                String id,
                Instant now) {
            throw new UnsupportedOperationException("this implementation has no workflows");
        }
    }

    public BackfillRuns(
            Barn store,
            Partitions partitions,
            Preparation preparation,
            InstantSource clock,
            RandomGenerator random) {
        this.store = store;
        this.partitions = partitions;
        this.preparation = preparation;
        this.clock = clock;
        this.random = random;
    }

    /** Queues the runs that may start now, and returns whether work remains. */
    public boolean look() {
        boolean left = false;
        for (Backfill backfill : store.image().automation().backfills().values()) {
            int steps = 0;
            while (steps < STEPS_MAX && step(backfill.id())) {
                steps++;
            }
            left |= !backfill.decided();
        }
        return left;
    }

    /** Processes one partition; returns false if none can be processed now. */
    private boolean step(String id) {
        BarnImage image = store.image();
        Backfill backfill = image.automation().backfills().get(id);
        Deployed deployed =
                backfill == null ? null : image.automation().deployments().get(backfill.key());
        if (backfill == null
                || backfill.decided()
                || deployed == null
                || !DeploymentOwner.is(store.node(), deployed.deployment(), image)
                || preparation.waits(deployed.deployment(), image)) {
            return false;
        }
        Partitions.Step step = partitions.next(backfill, deployed, image.unfinished(backfill));
        if (step.next().equals(backfill.next())) {
            return false;
        }
        try {
            store.submit(fill(backfill, deployed.deployment(), step));
            return true;
        } catch (RuninkException e) {
            LOG.warn("backfill {} will be evaluated again: {}", id, e.getMessage());
            return false;
        }
    }

    private BarnCommand fill(Backfill backfill, Deployment deployment, Partitions.Step step) {
        PartitionKey partition = step.start();
        if (partition == null) {
            return new Fill(backfill.id(), backfill.next(), step.next(), null, "", "");
        }
        Instant now = clock.instant();
        try {
            if (!deployment.workflow().isEmpty()) {
                return new BarnCommand.ChangeWorkflow(
                        new WorkflowChange.Open(
                                preparation.workflow(
                                        backfill,
                                        deployment,
                                        partition,
                                        RunIds.next(now, random),
                                        now),
                                null,
                                new Fill(
                                        backfill.id(),
                                        backfill.next(),
                                        step.next(),
                                        null,
                                        "",
                                        "")));
            }
            EnqueueRun run =
                    preparation.run(backfill, deployment, partition, RunIds.next(now, random), now);
            return new Fill(backfill.id(), backfill.next(), step.next(), run, "", "");
        } catch (RuninkException e) {
            if (e.problems().getFirst().code().startsWith(BARN)) {
                throw e;
            }
            String problem = e.problems().getFirst().text();
            LOG.warn(
                    "backfill {} cannot start a run for {}: {}", backfill.id(), partition, problem);
            return new Fill(
                    backfill.id(), backfill.next(), step.next(), null, partition.text(), problem);
        }
    }
}
