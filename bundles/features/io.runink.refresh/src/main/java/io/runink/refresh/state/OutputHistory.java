package io.runink.refresh.state;

import java.util.HashSet;
import java.util.ArrayList;
import java.util.stream.Stream;
import java.time.Instant;
import java.util.Set;
import java.util.List;
import io.runink.service.history.RunGroup;
import io.runink.service.history.EndedRun;
import io.runink.service.history.RunGroup.Period;
import io.runink.service.quarantine.QuarantineService.OpenRows;

/**
 * What has happened to the rows of one output, apart from the regular runs of its job.
 *
 * @param rejections the rejected rows that would have reached it
 * @param replays the periods from the rejection of such rows to the end of their replay
 * @param withdrawn when a user last withdrew a correction of its rows
 * @param obsolete why it is not what its job's definition produces; empty if it is
 */
record OutputHistory(
        List<OpenRows> rejections, Set<Period> replays, Instant withdrawn, String obsolete) {

    static OutputHistory of(Job job, Footprint.Output output, Writes writes) {
        List<OpenRows> rejections = new ArrayList<>();
        Instant withdrawn = RunGroup.NEVER;
        for (Job.Rejection it : job.rejections) {
            if (it.route(output).passes(it.rows().step())) {
                rejections.add(it.rows());
            }
        }
        for (Job.Rejection it : job.corrections) {
            if (it.route(output).sharesSource(it.rows().step())) {
                withdrawn = RunGroup.later(withdrawn, it.rows().withdrawn());
            }
        }
        Set<Period> replays = new HashSet<>();
        for (Job.Version version : job.versions) {
            // A replay discards what it would write to the outputs that have its rows already.
            if (version.runs().definition().replay()
                    && version.footprint().counterpart(output).isPresent()) {
                repairs(job, version, output).forEach(replays::add);
            }
        }
        return new OutputHistory(
                rejections, replays, withdrawn, Obsolescence.of(job, output, writes));
    }

    /** Everything that happens to a job without outputs concerns its only branch. */
    static OutputHistory withoutOutputs(Job job) {
        return new OutputHistory(
                job.rejections.stream().map(Job.Rejection::rows).toList(),
                Set.of(),
                job.corrections.stream()
                        .map(it -> it.rows().withdrawn())
                        .reduce(RunGroup.NEVER, RunGroup::later),
                Obsolescence.of(job));
    }

    /**
     * A replay that rebuilds one output rebuilds all that are replaced, including those of other
     * sources.
     */
    private static Stream<Period> repairs(Job job, Job.Version replays, Footprint.Output output) {
        return replays.runs()
                .periods()
                .from(Instant.MIN)
                .filter(period -> {
                    List<Job.Rejection> parents =
                            job.rejections.stream()
                                    .filter(it ->
                                            RunGroup.created(it.rows().run().run())
                                                    .equals(period.from()))
                                    .toList();
                    return parents.isEmpty()
                            || parents.stream()
                                    .anyMatch(
                                            it -> it.route(output).sharesSource(it.rows().step()));
                });
    }

    /**
     * Returns whether a replay has only rebuilt an output from the same files with the same code.
     */
    static boolean untouched(Job job, Job.Version version, Footprint.Output output) {
        EndedRun replay = version.runs().completed();
        if (!version.runs().definition().replay()
                || replay == null
                || version.footprint().output(output.uri()).isEmpty()
                || version.runs().failed() != null
                || repairs(job, version, output).findAny().isPresent()) {
            return false;
        }
        EndedRun built = job.built().orElse(null);
        return built != null
                && job.regular()
                        .allMatch(it ->
                                !built.equals(it.completed())
                                        || it.definition()
                                                .dag()
                                                .equals(version.runs().definition().dag()))
                && output.route().inputs().among(version.footprint().inputs()).stream()
                        .map(it -> it.source().name())
                        .allMatch(source -> {
                            EndedRun.Read read = replay.inputs().get(source);
                            return read != null
                                    && !read.sha256().isEmpty()
                                    && read.equals(built.inputs().get(source));
                        });
    }
}
