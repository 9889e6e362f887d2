package io.runink.agent.run;

import io.runink.agent.commit.SinkFinisher;
import io.runink.agent.egress.EgressProxy;
import io.runink.agent.grant.Grants;
import io.runink.agent.log.RunOutput;
import io.runink.agent.report.FailureDiagnosis;
import io.runink.agent.slice.PooledSlice;
import io.runink.agent.slice.RunningSlice;
import io.runink.agent.slice.SliceDemand;
import io.runink.agent.slice.SliceRequest;
import io.runink.api.dag.DagArchive;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.RunRecord;
import io.runink.api.slice.SinkTask;
import io.runink.api.slice.SliceMessage.Committed;
import io.runink.spi.isolation.SliceExit;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Commits or aborts data that sinks prepared in external systems. Connector code runs only in
 * slices, so this starts new ones with the privileges of the slices that wrote the data.
 */
public final class SinkSlices implements SinkFinisher {

    /** A commit may move as many rows as the run wrote. A commit that hangs is retried. */
    static final long COMMIT_MILLIS_MAX = 3_600_000;

    private static final Duration MESSAGE_LATE = Duration.ofMillis(400);

    private final RunServices services;
    private final Function<Assignment, DagArchive> archives;
    private final Path home;

    /**
     * Creates the finisher.
     *
     * @param archives the function that opens the DAG of a run
     * @param home the home in which sinks may have staged rows
     */
    public SinkSlices(RunServices services, Function<Assignment, DagArchive> archives, Path home) {
        this.home = home;
        this.services = services;
        this.archives = archives;
    }

    @Override
    public List<Problem> finish(
            Assignment assignment, List<SinkTask> tasks, Consumer<Committed> results)
            throws InterruptedException {
        Map<SlicePlan, List<SinkTask>> bySlice = new LinkedHashMap<>();
        for (SinkTask task : tasks) {
            bySlice.computeIfAbsent(
                            assignment.plan().sliceOf(task.node()), key -> new ArrayList<>())
                    .add(task);
        }
        List<Problem> problems = new ArrayList<>();
        for (Map.Entry<SlicePlan, List<SinkTask>> slice : bySlice.entrySet()) {
            problems.addAll(finish(assignment, slice.getKey(), slice.getValue(), results));
        }
        return problems;
    }

    /** Returns the cause of a slice's failure. Its last message may arrive after it exits. */
    private static List<Problem> reason(
            RunningSlice slice, BlockingQueue<RunningSlice.Event> events)
            throws InterruptedException {
        Deadline deadline = Deadline.in(MESSAGE_LATE);
        while (slice.status().failed().isEmpty() && !deadline.passed()) {
            deadline.poll(events);
        }
        return FailureDiagnosis.of(FailureDiagnosis.causes(List.of(slice.status()), List.of()));
    }

    private List<Problem> finish(
            Assignment assignment,
            SlicePlan plan,
            List<SinkTask> tasks,
            Consumer<Committed> results)
            throws InterruptedException {
        RunRecord record = services.barn().image().runs().get(assignment.run());
        BlockingQueue<RunningSlice.Event> events = new LinkedBlockingQueue<>();
        EgressProxy egress = new EgressProxy();
        try (RunOutput output =
                new RunOutput(home, assignment.run(), services.replica().writer())) {
            DagArchive archive = archives.apply(assignment);
            try (Grants grants =
                    Grants.authority(
                            assignment,
                            archive.dag(),
                            plan,
                            output.guarding(services.secrets().apply(assignment.run())),
                            egress,
                            home)) {
                SliceRequest request = Claims.request(plan, grants, services, record);
                List<String> lock = record == null ? List.of() : record.lock();
                SliceDemand demand = SliceDemand.once(assignment, archive.dag());
                PooledSlice taken =
                        services.slices().take(List.of(request), demand, 0, lock).getFirst();
                try (RunningSlice slice = RunProcesses.link(plan, taken, output)) {
                    egress.prepare(plan.name(), slice.process());
                    Claims.Work work = new Claims.Work(Map.of(), tasks, Set.of(), false);
                    slice.claim(
                            Claims.of(
                                    assignment, archive, request, grants, services, work, _ -> {}),
                            grants.of(plan),
                            events);
                    SliceExit exit = slice.end(COMMIT_MILLIS_MAX);
                    if (exit.status() == 0 && exit.signal() == 0) {
                        if (tasks.stream().anyMatch(it -> it.prepared() != null)) {
                            results.accept(slice.committed());
                        }
                        return List.of();
                    }
                    List<Problem> problems = new ArrayList<>(reason(slice, events));
                    problems.addAll(egress.problems());
                    return List.copyOf(problems);
                }
            }
        } catch (RuninkException e) {
            return e.problems();
        } finally {
            egress.close();
        }
    }
}
