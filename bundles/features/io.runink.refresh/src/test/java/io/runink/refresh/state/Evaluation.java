package io.runink.refresh.state;

import java.util.TreeMap;
import io.runink.api.scheme.Schemes;
import java.util.Map;
import java.util.List;

/** Applies the rules to jobs whose input files are unchanged. */
final class Evaluation {
    private Evaluation() {}

    static Map<Job, JobState> ofJobs(List<Job> jobs) {
        JobGraph graph = new JobGraph(jobs, Schemes.RELEASED);
        return JobState.ofJobs(graph, StateRules.of(graph, (_, _) -> false), _ -> true);
    }

    /** Returns the states by the last segment of each output's URI. */
    static Map<String, JobState> ofOutputs(List<Job> jobs) {
        Map<String, JobState> states = new TreeMap<>();
        StateRules.of(new JobGraph(jobs, Schemes.RELEASED), (_, _) -> false)
                .forEach((branch, state) ->
                        branch.written()
                                .forEach(it ->
                                        states.put(it.substring(it.lastIndexOf('/') + 1), state)));
        return states;
    }
}
