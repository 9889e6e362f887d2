package io.runink.api.run;

import io.runink.api.error.ErrorType;
import io.runink.api.error.Problem;
import io.runink.api.files.UnreadFiles;
import io.runink.api.surface.PluginApi;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a run, as printed by {@code runi run --json}.
 *
 * @param run the run's ID
 * @param herd the run's herd
 * @param status the {@code RunStatus.text()} of a final or held status
 * @param dag the DAG's digest
 * @param isolation the slices' isolation level, in lowercase
 * @param rows the row counts
 * @param steps an entry for each node that processed rows
 * @param outputs an entry for each sink
 * @param dlq the rejected rows; null if the run failed before they were counted
 * @param millis the wall-clock time from the request to the end
 * @param problems the reasons why it failed or is held; otherwise empty
 * @param rules the violation counts, omitting rules without violations
 * @param warnings problems that did not fail the run
 * @param stages the duration of each stage, in order; empty in reports of earlier versions
 * @param ruleTimes the slowest rules, slowest first; returned to the caller but not stored in the
 *     Barn
 * @param inputs the data that its sources read; empty in reports of earlier versions
 * @param balance the control totals; null if it failed, and in reports of earlier versions
 */
public record RunReport(
        String run,
        String herd,
        String status,
        String dag,
        String isolation,
        Rows rows,
        List<StepFigures> steps,
        List<Output> outputs,
        @Nullable DlqFigures dlq,
        long millis,
        List<Problem> problems,
        List<RuleFigures> rules,
        List<Problem> warnings,
        List<Stage> stages,
        List<RuleTime> ruleTimes,
        List<Input> inputs,
        @Nullable RowBalance balance) {

    /** The maximum number of rule timings, which is enough for a user to read. */
    public static final int RULE_TIMES_MAX = 30;

    public RunReport {
        steps = List.copyOf(steps);
        outputs = List.copyOf(outputs);
        problems = List.copyOf(problems);
        rules = List.copyOf(rules);
        warnings = List.copyOf(warnings);
        stages = stages == null ? List.of() : List.copyOf(stages);
        ruleTimes = ruleTimes == null ? List.of() : List.copyOf(ruleTimes);
        inputs = inputs == null ? List.of() : List.copyOf(inputs);
    }

    /** Returns the report of a run that was canceled or expired while waiting. */
    public static RunReport neverStarted(RunRecord run, String isolation, List<Problem> problems) {
        return new RunReport(
                run.run(),
                run.herd(),
                RunStatus.CANCELLED.text(),
                run.dagDigest(),
                isolation,
                Rows.NONE,
                List.of(),
                List.of(),
                null,
                0,
                problems);
    }

    /**
     * Returns whether the run failed only for transient reasons: external failures or lack of
     * resources. User errors and bugs would recur.
     */
    public boolean transientFailure() {
        return status.equals(RunStatus.FAILED.text())
                && !problems.isEmpty()
                && problems.stream()
                        .allMatch(it ->
                                it.type() == ErrorType.EXTERNAL
                                        || it.type() == ErrorType.RESOURCES);
    }

    /** Returns a copy without rule timings, which account for a third of its size. */
    public RunReport withoutRuleTimes() {
        return with(dlq, List.of(), inputs, balance);
    }

    /** Returns a copy without the components that nodes of the first release do not store. */
    public RunReport asFirstRelease() {
        DlqFigures plain = dlq == null ? null : new DlqFigures(dlq.uri(), dlq.rows(), dlq.byRule());
        return with(plain, ruleTimes, List.of(), null);
    }

    /** Returns a copy without the unread files of its sources. */
    public RunReport withoutUnreadFiles() {
        return with(dlq, ruleTimes, inputs.stream().map(it -> it.skipping(null)).toList(), balance);
    }

    /** Returns a copy with the given inputs and control totals. */
    public RunReport proving(List<Input> sources, @Nullable RowBalance rowsBalance) {
        return with(dlq, ruleTimes, sources, rowsBalance);
    }

    private RunReport with(
            @Nullable DlqFigures rejected,
            List<RuleTime> times,
            List<Input> sources,
            @Nullable RowBalance totals) {
        return new RunReport(
                run, herd, status, dag, isolation, rows, steps, outputs, rejected, millis, problems,
                rules, warnings, stages, times, sources, totals);
    }

    /** Creates a report without inputs or control totals. */
    public RunReport(
            String run,
            String herd,
            String status,
            String dag,
            String isolation,
            Rows rows,
            List<StepFigures> steps,
            List<Output> outputs,
            @Nullable DlqFigures dlq,
            long millis,
            List<Problem> problems,
            List<RuleFigures> rules,
            List<Problem> warnings,
            List<Stage> stages,
            List<RuleTime> ruleTimes) {
        this(
                run, herd, status, dag, isolation, rows, steps, outputs, dlq, millis, problems,
                rules, warnings, stages, ruleTimes, List.of(), null);
    }

    /** Creates a report without timings. */
    public RunReport(
            String run,
            String herd,
            String status,
            String dag,
            String isolation,
            Rows rows,
            List<StepFigures> steps,
            List<Output> outputs,
            @Nullable DlqFigures dlq,
            long millis,
            List<Problem> problems,
            List<RuleFigures> rules,
            List<Problem> warnings) {
        this(
                run, herd, status, dag, isolation, rows, steps, outputs, dlq, millis, problems,
                rules, warnings, List.of(), List.of());
    }

    /** Creates a report without violation counts or warnings. */
    public RunReport(
            String run,
            String herd,
            String status,
            String dag,
            String isolation,
            Rows rows,
            List<StepFigures> steps,
            List<Output> outputs,
            @Nullable DlqFigures dlq,
            long millis,
            List<Problem> problems) {
        this(
                run, herd, status, dag, isolation, rows, steps, outputs, dlq, millis, problems,
                List.of(), List.of());
    }

    /**
     * The duration of one stage of a run.
     *
     * @param name the stage's lowercase name
     * @param micros the wall-clock time
     */
    public record Stage(String name, long micros) {}

    /**
     * The time spent evaluating a rule, summed over threads.
     *
     * @param node the node that enforced it
     * @param rule the rule's ID
     * @param rows the number of rows evaluated
     * @param nanos the total time
     */
    public record RuleTime(String node, String rule, long rows, long nanos) {

        /** Returns up to {@link #RULE_TIMES_MAX} timings, longest first. */
        public static List<RuleTime> longest(Stream<RuleTime> all) {
            return all.sorted(Comparator.comparingLong(RuleTime::nanos).reversed())
                    .limit(RULE_TIMES_MAX)
                    .toList();
        }
    }

    /**
     * The violation count of a rule.
     *
     * @param node the node that enforced it
     * @param rule the rule's ID
     * @param action the {@code Action.text()} of the action taken
     * @param rows the number of violating rows; 1 for a dataset rule
     */
    public record RuleFigures(String node, String rule, String action, long rows) {}

    /**
     * Row counts. Where every step is one-to-one or filtering, {@code read = written + quarantined
     * + filtered}.
     */
    public record Rows(long read, long written, long quarantined, long filtered) {
        /** No rows at all. */
        public static final Rows NONE = new Rows(0, 0, 0, 0);
    }

    /**
     * The statistics of one node.
     *
     * @param step the node's name
     * @param slice the slice that ran it
     * @param pid the slice's process ID on the host
     * @param uid the slice's user ID on the host
     * @param isolation the slice's isolation level
     * @param rowsIn rows received
     * @param rowsOut rows emitted
     * @param rejected rows sent to the dead-letter queue
     * @param batches batches received or, for a source, read
     * @param millis time spent in the node
     * @param memoryPeakBytes the slice's peak memory, from its cgroup; 0 if it has none
     * @param memoryLimitBytes the slice's memory limit
     * @param throttledMillis the total time for which the CPU limit throttled the slice's threads;
     *     0 if it has no cgroup
     * @param plugins the builds that produced its rows, each as {@code name version sha256}; empty
     *     in reports of earlier versions
     * @param earlierClaims the number of claims that a reused slice had served; null for a new one
     */
    public record StepFigures(
            String step,
            String slice,
            long pid,
            long uid,
            String isolation,
            long rowsIn,
            long rowsOut,
            long rejected,
            long batches,
            long millis,
            long memoryPeakBytes,
            long memoryLimitBytes,
            long throttledMillis,
            List<String> plugins,
            @Nullable Integer earlierClaims) {

        public StepFigures {
            plugins = plugins == null ? List.of() : List.copyOf(plugins);
        }

        /** Creates the statistics of a node in a new slice. */
        public StepFigures(
                String step,
                String slice,
                long pid,
                long uid,
                String isolation,
                long rowsIn,
                long rowsOut,
                long rejected,
                long batches,
                long millis,
                long memoryPeakBytes,
                long memoryLimitBytes,
                long throttledMillis,
                List<String> plugins) {
            this(
                    step,
                    slice,
                    pid,
                    uid,
                    isolation,
                    rowsIn,
                    rowsOut,
                    rejected,
                    batches,
                    millis,
                    memoryPeakBytes,
                    memoryLimitBytes,
                    throttledMillis,
                    plugins,
                    null);
        }
    }

    /**
     * The data that a source read.
     *
     * @param name the source's name
     * @param uri the absolute URI
     * @param files the first {@link #FILES_MAX} files read, in order; empty for an external system
     * @param more the number of further files
     * @param sha256 the hexadecimal SHA-256 of the {@code sha256sum} output for all files,
     *     including the further ones; empty without files
     * @param unread the other files in its directory; null if none were seen or recorded
     */
    public record Input(
            String name,
            String uri,
            List<InputFile> files,
            long more,
            String sha256,
            @Nullable UnreadFiles unread) {

        /** The maximum number of listed files, because the Barn keeps reports in memory. */
        public static final int FILES_MAX = 100;

        public Input {
            files = List.copyOf(files);
            unread = UnreadFiles.NONE.equals(unread) ? null : unread;
        }

        /** Describes a source without unread files. */
        public Input(String name, String uri, List<InputFile> files, long more, String sha256) {
            this(name, uri, files, more, sha256, null);
        }

        /** Returns a copy with the given URI. */
        public Input at(String address) {
            return new Input(name, address, files, more, sha256, unread);
        }

        /** Returns a copy with the given unread files. */
        public Input skipping(@Nullable UnreadFiles others) {
            return new Input(name, uri, files, more, sha256, others);
        }
    }

    /**
     * A file that a run read.
     *
     * @param name its absolute path
     * @param sha256 its hexadecimal SHA-256
     */
    public record InputFile(String name, long bytes, String sha256) {}

    /**
     * The data that a sink wrote.
     *
     * @param name the sink's name
     * @param uri the absolute URI
     * @param rows the number of rows written
     * @param bytes the number of bytes written
     * @param sha256 the hexadecimal SHA-256 of the output
     * @param changes the effect on a table; null before the commit, or if it is not counted
     */
    public record Output(
            String name,
            String uri,
            long rows,
            long bytes,
            String sha256,
            @Nullable Changes changes) {

        /** Describes an output whose changes are not counted. */
        public Output(String name, String uri, long rows, long bytes, String sha256) {
            this(name, uri, rows, bytes, sha256, null);
        }

        /**
         * Returns whether the run changed the dataset, for triggers and states alike.
         *
         * @param onlyAdds whether the sink appends or writes by key. Any other changes a dataset
         *     even if it writes no rows
         */
        public boolean changed(boolean onlyAdds) {
            return !onlyAdds
                    || (changes == null
                            ? rows > 0
                            : changes.inserted() + changes.updated() + changes.deleted() > 0);
        }
    }

    /**
     * The effect of a commit on a table. The first three counts add up to the rows written.
     *
     * @param deleted the rows that were deleted, flagged or closed without a successor
     * @param differing the rows that have other values than were written, if a connector found any.
     *     The report of a run has a warning in place of this count
     */
    @PluginApi
    public record Changes(
            long inserted, long updated, long unchanged, long deleted, @Nullable Long differing) {

        public Changes(long inserted, long updated, long unchanged, long deleted) {
            this(inserted, updated, unchanged, deleted, null);
        }
    }

    /**
     * Statistics on the rejected rows.
     *
     * @param uri the dead-letter queue's absolute URI; empty if the scenario has none
     * @param rows the number of rejected rows
     * @param byRule violations by rule ID; their sum is at least {@code rows}
     * @param sha256 the hexadecimal SHA-256 of the output; empty if it was not stored or is in an
     *     external system, and in reports of earlier versions
     */
    public record DlqFigures(String uri, long rows, SortedMap<String, Long> byRule, String sha256) {
        public DlqFigures {
            byRule = Collections.unmodifiableSortedMap(new TreeMap<>(Map.copyOf(byRule)));
            sha256 = sha256 == null ? "" : sha256;
        }

        /** Creates statistics without a digest. */
        public DlqFigures(String uri, long rows, SortedMap<String, Long> byRule) {
            this(uri, rows, byRule, "");
        }
    }
}
