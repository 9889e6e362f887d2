package io.runink.refresh.state;

import io.runink.api.access.Action;
import io.runink.api.barn.BarnImage;
import io.runink.service.history.EndedRun;
import io.runink.service.quarantine.QuarantineService;
import io.runink.service.refresh.DatasetState;
import io.runink.service.refresh.RefreshService;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.context.ServiceContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The states of the jobs of all herds at one time. It is not filtered by access.
 *
 * @param states in the order of their dependencies
 * @param branches likewise
 */
public record StateSnapshot(
        BarnImage image,
        JobGraph graph,
        Map<Job, JobState> states,
        Map<Branch, JobState> branches,
        List<QuarantineService.OpenRows> rejected) {

    public JobState state(Job job) {
        return states.getOrDefault(job, JobState.CURRENT);
    }

    public JobState state(Branch branch) {
        return branches.getOrDefault(branch, JobState.CURRENT);
    }

    /** Returns a view in which only some branches can make their jobs run. */
    public StateSnapshot limitedTo(Predicate<Branch> wanted) {
        return new StateSnapshot(
                image, graph, JobState.ofJobs(graph, branches, wanted), branches, rejected);
    }

    /** Returns the jobs that the caller may see in a herd, or in all herds if that is empty. */
    public List<Job> visible(ServiceContext context, String herd) {
        Map<String, Boolean> readable = new HashMap<>();
        return states.keySet().stream()
                .filter(it -> herd.isEmpty() || herd.equals(it.definition().herd()))
                .filter(it ->
                        readable.computeIfAbsent(
                                it.definition().herd(), name -> context.may(Action.RUN_READ, name)))
                .toList();
    }

    /** Describes each dataset of a job, unless it is a past partition that is current. */
    public Stream<RefreshService.DatasetStatus> describe(Job job, boolean evenPast) {
        return job.branches.stream().flatMap(it -> describe(it, evenPast));
    }

    private Stream<RefreshService.DatasetStatus> describe(Branch branch, boolean evenPast) {
        Job job = branch.job;
        JobState state = state(branch);
        RunDefinition it = job.definition();
        Optional<EndedRun> built = job.built();
        return job.past && !evenPast && state.state() == DatasetState.CURRENT
                ? Stream.empty()
                : branch.footprint.outputs().stream()
                        .map(output ->
                                new RefreshService.DatasetStatus(
                                        it.herd(),
                                        output.uri(),
                                        it.partition(),
                                        it.scenario(),
                                        output.node(),
                                        it.deployment(),
                                        state.state(),
                                        state.reason(),
                                        state.pending(),
                                        state.acceptable(),
                                        job.activity() == Job.Activity.RUNNING,
                                        built.map(EndedRun::run).orElse(null),
                                        built.map(EndedRun::until).orElse(null)));
    }
}
