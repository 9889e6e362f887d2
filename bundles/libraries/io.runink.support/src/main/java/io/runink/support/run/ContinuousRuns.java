package io.runink.support.run;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Node;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunRecord;
import io.runink.api.slice.SliceMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/** Recognizes the runs that a continuous trigger has started, and their suspension (ADR 64). */
public final class ContinuousRuns {

    /**
     * The least interval for sinks that add files. Runs that are so far apart have full records.
     */
    public static final Duration SLOW = Duration.ofMinutes(1);

    /** Followed by a herd, the fact with the time until which its continuous runs must not run. */
    public static final String SUSPENSION = "suspension/";

    private ContinuousRuns() {}

    public static boolean is(RunRecord run) {
        return RunAttributes.of(run.origin()).continuous();
    }

    public static boolean is(Assignment run) {
        return RunAttributes.of(run).continuous();
    }

    /** Returns whether a run omits the files that would only repeat those of an earlier one. */
    public static boolean compact(Assignment run) {
        return !RunAttributes.of(run).sharedLineage().isEmpty();
    }

    /** See {@link #compact(Assignment)}. */
    public static boolean compact(RunRecord run) {
        return !lineage(run).equals(run.run());
    }

    /** Returns the run whose lineage describes this one: itself, unless it is compact. */
    public static String lineage(RunRecord run) {
        String shared = RunAttributes.of(run.origin()).sharedLineage();
        return shared.isEmpty() ? run.run() : shared;
    }

    /** Returns whether an output is an empty dead-letter file that a compact run does not add. */
    public static boolean omits(Assignment run, Node node, SliceMessage.Written output) {
        return compact(run)
                && node instanceof Node.Dlq
                && node.appends()
                && output.rows() == 0
                && output.prepared() == null;
    }

    /** Returns the unfinished continuous runs. */
    public static Stream<RunRecord> unfinished(BarnImage image) {
        return image.automation().queue().values().stream()
                .filter(it -> is(it.assignment()))
                .flatMap(it -> Stream.ofNullable(image.runs().get(it.run())));
    }

    /** Returns whether an erasure has suspended the continuous deployments of a herd. */
    public static boolean suspended(String herd, BarnImage image, Instant now) {
        String until = image.governance().facts().get(SUSPENSION + herd);
        return until != null && now.isBefore(Instant.parse(until));
    }
}
