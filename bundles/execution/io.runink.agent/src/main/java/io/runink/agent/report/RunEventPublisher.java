package io.runink.agent.report;

import io.runink.agent.depot.RunReplica;
import io.runink.api.barn.Barn;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.TaskNode;
import io.runink.api.error.RuninkException;
import io.runink.api.lineage.RunEvents;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.support.run.ContinuousRuns;
import io.runink.support.run.RunAttributes;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notifies listeners, such as lineage and metrics, of run events. They never fail a run. */
public final class RunEventPublisher {

    private static final Logger LOG = LoggerFactory.getLogger(RunEventPublisher.class);

    private final Function<Assignment, DagArchive> archives;
    private final Collection<RunEvents> listeners;
    private final RunReplica replica;
    private final Barn barn;

    public RunEventPublisher(
            Function<Assignment, DagArchive> archives,
            Collection<RunEvents> listeners,
            RunReplica replica,
            Barn barn) {
        this.barn = barn;
        this.replica = replica;
        this.archives = archives;
        this.listeners = listeners;
    }

    /** Returns a publisher for one run, which does not open its DAG again. */
    public RunEventPublisher of(DagArchive archive) {
        return new RunEventPublisher(_ -> archive, listeners, replica, barn);
    }

    public void started(Assignment assignment) {
        tell(
                assignment,
                dag ->
                        listeners(ContinuousRuns.compact(assignment))
                                .forEach(it -> start(it, assignment, dag)));
    }

    public void held(Assignment assignment, RunReport report) {
        finish(
                assignment,
                dag -> {
                    for (RunEvents it : listeners) {
                        if (ContinuousRuns.compact(assignment) && !it.wantsRepetitions()) {
                            start(it, assignment, dag);
                        }
                        it.held(dag, uris(assignment), report);
                    }
                });
    }

    public void ended(Assignment assignment, RunReport report) {
        finish(
                assignment,
                dag ->
                        listeners(repeats(assignment, report))
                                .forEach(it -> it.ended(dag, uris(assignment), report)));
    }

    /** A run that was held, or whose earlier attempt failed, has lineage that must be completed. */
    private boolean repeats(Assignment assignment, RunReport report) {
        return ContinuousRuns.compact(assignment)
                && Reports.status(report) == RunStatus.COMPLETED
                && report.rows().quarantined() == 0
                && !replica.hasLineage(assignment);
    }

    private Stream<RunEvents> listeners(boolean repetition) {
        return listeners.stream().filter(it -> !repetition || it.wantsRepetitions());
    }

    private void start(RunEvents listener, Assignment assignment, Dag dag) {
        listener.started(assignment.run(), assignment.plan().herd(), dag, uris(assignment));
    }

    /** A test or an audit replaces the sources with examples, and so it uses no dataset. */
    private Map<String, String> uris(Assignment assignment) {
        Map<String, String> uris = new TreeMap<>(assignment.uris());
        // An assignment does not have the purpose of its run.
        RunRecord run = barn.image().runs().get(assignment.run());
        if (RunAttributes.of(run == null ? null : run.origin())
                .purpose()
                .filter(it -> it == InternalPurpose.TEST || it == InternalPurpose.AUDIT)
                .isPresent()) {
            uris.replaceAll((_, _) -> new DatasetUri("file", DatasetUri.DISCARD).toString());
        }
        return uris;
    }

    private void finish(Assignment assignment, Consumer<Dag> event) {
        replica.finish(assignment, () -> tell(assignment, event));
    }

    private void tell(Assignment assignment, Consumer<Dag> event) {
        try {
            event.accept(
                    TaskNode.resolve(
                            archives.apply(assignment).dag(), Path.of(assignment.workspace())));
        } catch (RuninkException e) {
            LOG.warn(
                    "the lineage of run '{}' was not recorded: {}",
                    assignment.run(),
                    e.getMessage());
        }
    }
}
