package io.runink.refresh.state;

import io.runink.api.barn.BarnImage;
import io.runink.api.scheme.Schemes;
import io.runink.dataset.DatasetRecords;
import io.runink.refresh.footprint.RecordedChanges;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Applies the rules to jobs whose input files are unchanged. */
final class Evaluation {
    private Evaluation() {}

    static Map<Job, JobState> ofJobs(List<Job> jobs) {
        JobGraph graph = graph(jobs, DatasetRecords.of(BarnImage.EMPTY));
        return JobState.ofJobs(graph, StateRules.of(graph, (_, _) -> false), _ -> true);
    }

    /** Returns the states by the last segment of each output's URI. */
    static Map<String, JobState> ofOutputs(List<Job> jobs, DatasetRecords records) {
        Map<String, JobState> states = new TreeMap<>();
        StateRules.of(graph(jobs, records), (_, _) -> false)
                .forEach((branch, state) ->
                        branch.written()
                                .forEach(it ->
                                        states.put(it.substring(it.lastIndexOf('/') + 1), state)));
        return states;
    }

    static JobGraph graph(List<Job> jobs, DatasetRecords records) {
        return new JobGraph(
                jobs,
                Schemes.RELEASED,
                new RecordedChanges(records, Schemes.RELEASED, (_, _) -> ""));
    }
}
