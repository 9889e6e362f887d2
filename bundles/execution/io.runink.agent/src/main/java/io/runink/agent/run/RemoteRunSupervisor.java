package io.runink.agent.run;

import io.runink.agent.bookmark.SourceBookmarks;
import io.runink.agent.commit.RetryDecider;
import io.runink.agent.commit.RetryingBarn;
import io.runink.agent.depot.RunReplica;
import io.runink.agent.egress.EgressProxy;
import io.runink.agent.error.AgentError;
import io.runink.agent.grant.Grants;
import io.runink.agent.report.SinkCoverage;
import io.runink.agent.wire.RunStreams;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.DagArchive;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.slice.SliceMessage;
import io.runink.json.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Supervises this node's slices of a run that another node coordinates. They stage nothing and take
 * no part in the commit: they exit after processing their rows, and the outcome is sent to the
 * coordinator, which ends the run and enforces its {@code @timeout}.
 */
public final class RemoteRunSupervisor implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(RemoteRunSupervisor.class);

    private final Assignment assignment;
    private final AssignedDags dags;
    private final RunContext context;
    private final RunEventQueue events = new RunEventQueue();
    private final RunStreams wires;
    private final CountDownLatch over = new CountDownLatch(1);

    public RemoteRunSupervisor(Assignment assignment, AssignedDags dags, RunContext context) {
        this.assignment = assignment;
        this.dags = dags;
        this.context = context;
        RunServices services = context.services();
        this.wires =
                new RunStreams(services.wires(), assignment, services.barn().node(), events::wake);
    }

    /** Returns the fencing token of the attempt: the revision at which it was placed. */
    public long token() {
        return assignment.token();
    }

    /** Returns whether this attempt is still running. */
    public boolean holds(BarnImage image) {
        RunRecord record = image.runs().get(assignment.run());
        return record != null
                && record.status() == RunStatus.RUNNING
                && RetryDecider.holds(image, assignment);
    }

    /** Signals that the attempt no longer needs this node. May be called from any thread. */
    public void dismiss() {
        over.countDown();
        events.cancel();
    }

    @Override
    public void run() {
        MDC.put("run", assignment.run());
        MDC.put("herd", assignment.plan().herd());
        RunReplica replica = context.services().replica();
        try (wires) {
            replica.begin(assignment, false);
            try (OutputStream told = wires.outcome()) {
                RemoteSlices.Outcome outcome = outcome();
                // The coordinator may end the run as soon as it has the outcome.
                replica.leave(assignment);
                told.write(Json.bytes(outcome));
            }
            // Rows may still be buffered here for their consumers.
            over.await();
        } catch (IOException e) {
            LOG.debug(
                    "the coordinator is no longer waiting for the results of this run's remote"
                            + " slices",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            replica.leave(assignment);
            MDC.clear();
        }
    }

    private RemoteSlices.Outcome outcome() throws InterruptedException {
        try {
            Barn barn = context.services().barn();
            BarnImage image = new RetryingBarn(barn).ask(barn::image);
            RunRecord record = image.runs().get(assignment.run());
            if (record == null || !holds(image)) {
                throw AgentError.CANCELLED.exception(
                        "run '" + assignment.run() + "' is no longer running",
                        "nothing was published");
            }
            LOG.info("remote slices of a run from node '{}' started", assignment.agent());
            return work(record, image, dags.awaited(assignment));
        } catch (RuninkException e) {
            return RemoteSlices.Outcome.failed(e.problems());
        }
    }

    private RemoteSlices.Outcome work(RunRecord record, BarnImage image, DagArchive archive)
            throws InterruptedException {
        RunServices services = context.services();
        // Guests may not reach any host, so this proxy remains idle.
        EgressProxy egress = new EgressProxy();
        RunProcesses processes =
                new RunProcesses(
                        assignment,
                        record,
                        image,
                        archive,
                        services,
                        SourceBookmarks.NONE,
                        new SinkCoverage(Set.of(), List.of()),
                        egress,
                        wires,
                        events,
                        context.home());

        try (Grants grants = processes.grants(context.home())) {
            processes.start(grants);
            new WorkPhase(assignment.run(), processes, events).await(grants, 0);
            if (!processes.failed()) {
                processes.tell(new SliceMessage.Leave());
                processes.leave();
            }
            return new RemoteSlices.Outcome(processes.slices(), processes.causes());
        } catch (InterruptedException e) {
            // Close the wires first. A run restarts when a node is lost, but broken edges from
            // exiting slices would fail it instead.
            wires.close();
            throw e;
        } finally {
            processes.close(false);
        }
    }
}
