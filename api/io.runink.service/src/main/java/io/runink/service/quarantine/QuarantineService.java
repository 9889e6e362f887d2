package io.runink.service.quarantine;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import io.runink.api.error.Problem;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.service.Caller;
import io.runink.service.InputFile;
import io.runink.service.OneOf;
import io.runink.service.ProblemDetail;
import io.runink.service.Started;
import io.runink.service.registry.PipelineSource;
import io.runink.service.run.RunDefinition;
import io.runink.service.run.RunResult;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Lists, repairs and discards rejected rows. A row is open until it is replayed, discarded or
 * superseded. A run is specified by its ID or a unique prefix of it.
 */
public interface QuarantineService {

    /** Counts the rejected rows of all runs that the caller may read. */
    QuarantineSummary summarize(Caller caller, SummaryQuery query);

    /** Returns the open rows of each visible run whose rejected rows are retained, by node. */
    List<OpenRows> openRows(Caller caller);

    /**
     * The rows that one node of a run has rejected.
     *
     * @param step the node; empty if it is unknown
     * @param rejected the number of rows in any state
     * @param rows the number of open rows, which may be zero
     * @param rules those that the open rows may violate
     * @param superseded whether a later run has read the whole source again
     * @param loaded the runs that have loaded the keys of some rows
     * @param withdrawn when a correction was last withdrawn; the epoch for never
     * @param correcting the later runs that have applied corrections of these rows
     */
    record OpenRows(
            RunRecord run,
            String step,
            long rejected,
            long rows,
            Set<String> rules,
            boolean superseded,
            Set<Reload> loaded,
            Instant withdrawn,
            Set<RunDefinition> correcting) {}

    /** The end of a run that has loaded rejected rows, and whether it ignored its bookmarks. */
    record Reload(Instant until, boolean rewound) {}

    /** Returns a page of the rejected rows of a run. */
    QuarantinePage rows(Caller caller, RejectedRowsQuery query);

    /** Tests a replay without writing to any output. */
    FixResult fix(Caller caller, RepairRequest request);

    /** Sends rejected rows through their pipeline again, and waits for the result. */
    ReplayResult replay(Caller caller, ReplayRequest request);

    /** Queues a replay for the server. */
    SubmittedReplay submitReplay(Caller caller, ReplayRequest request);

    /** Resolves open rows without repairing them. They remain in the queue, with the reason. */
    DiscardResult discard(Caller caller, DiscardRequest request);

    /** Stops later runs from applying the corrections of replayed rows. */
    WithdrawResult withdraw(Caller caller, WithdrawRequest request);

    /** Discards those of the erased rows that are still open. The Barn authorizes it. */
    DiscardResult discardErased(Caller caller, ErasedRows rows);

    enum RowGrouping {
        RULE,
        RUN,
        PIPELINE,
        DAY,
        HERD;

        @JsonValue
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Selects the rows to count. An empty string matches everything.
     *
     * @param by null to group by run
     * @param since the earliest day (UTC) on which a run started, such as 2026-12-01
     * @param open whether to omit groups without open rows
     */
    record SummaryQuery(
            @Nullable RowGrouping by,
            String rule,
            String pipeline,
            String herd,
            String since,
            boolean open) {}

    /**
     * Counts of rejected rows.
     *
     * @param groups those with the most open rows first
     */
    record QuarantineSummary(
            RowGrouping by,
            List<QuarantineGroup> groups,
            long rows,
            long open,
            List<UnavailableQueue> gone) {}

    /**
     * Counts of one group.
     *
     * @param since the start of the first run with open rows; null if no row is open
     */
    record QuarantineGroup(
            String name,
            long rows,
            long open,
            long replayed,
            long discarded,
            long superseded,
            @Nullable Instant since,
            List<String> runs,
            List<String> pipelines,
            List<String> herds) {}

    /** A dead-letter queue that was overwritten, or is not in JSON Lines format. */
    record UnavailableQueue(String run, long rows) {}

    /**
     * Selects rows of a queue. An empty string matches all rows.
     *
     * @param rows numbers in the queue, such as {@code 3} or {@code 1-5,9}
     */
    record RowFilter(String rule, String rows) {}

    /**
     * Selects a page of rows.
     *
     * @param limit null for 100
     * @param after the number of lines of the queue to skip
     */
    record RejectedRowsQuery(
            String run, RowFilter filter, boolean open, @Nullable Integer limit, long after) {}

    /**
     * A page of rejected rows.
     *
     * @param parent the run whose rows this run replayed
     * @param attempt how often the rows were processed, including this run
     * @param total the rows that match the rule; null if the run has no report
     * @param next the value of {@code after} for the next page; null on the last page
     */
    record QuarantinePage(
            String run,
            String herd,
            String scenario,
            @Nullable String parent,
            int attempt,
            List<QuarantinedRow> rows,
            @Nullable Long total,
            @Nullable String next) {}

    /**
     * A rejected row and its state.
     *
     * @param row its number in the queue, from 1
     * @param reason why it was discarded or superseded
     * @param contract null if the DAG is no longer stored
     * @param lasting whether later runs apply its correction
     * @param text the line as it is stored
     */
    record QuarantinedRow(
            @JsonUnwrapped DeadLetter letter,
            long row,
            RowState state,
            @Nullable String replayedBy,
            @Nullable String reason,
            @Nullable String contract,
            @Nullable String contractVersion,
            boolean lasting,
            @JsonIgnore String text) {}

    enum RowState {
        OPEN,
        REPLAYED,
        DISCARDED,
        /** A later run has loaded, removed or again rejected the row. It can still be replayed. */
        SUPERSEDED;

        @JsonValue
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Selects rows, and specifies how to repair them.
     *
     * @param deadLetters the file that {@code run} names, if one exists
     * @param set assignments of the form {@code COLUMN = EXPRESSION}
     * @param corrections corrected rows as JSON text; if present, only these rows are selected
     * @param correctionsFile an alternative to {@code corrections}
     * @param unchanged whether to accept source files that were modified after the run
     * @param overwriteNewer whether to proceed although a later run may have written an output
     * @param pipeline replaces the DAG of the run, if it is given
     */
    record RepairRequest(
            String run,
            @Nullable InputFile deadLetters,
            RowFilter filter,
            List<String> set,
            List<String> corrections,
            @Nullable InputFile correctionsFile,
            boolean unchanged,
            boolean overwriteNewer,
            PipelineSource pipeline) {}

    /**
     * A repair to carry out.
     *
     * @param maxWait how long the run may wait for capacity; null for no limit
     */
    record ReplayRequest(RepairRequest repair, @Nullable Duration maxWait) {}

    /**
     * The result of testing a replay.
     *
     * @param run the run that rejected the rows
     * @param first the first rows that would be rejected again
     * @param anew whether the outputs would be rebuilt from all rows
     * @param status of the test run
     */
    record FixResult(
            String run,
            int rows,
            int pass,
            int rejected,
            SortedMap<String, Long> byRule,
            List<DeadLetter> first,
            boolean anew,
            List<String> outputs,
            @OneOf(RunStatus.class) String status,
            List<ProblemDetail> problems,
            @JsonIgnore List<Problem> warnings) {}

    /**
     * What a replay covers.
     *
     * @param parent the run that rejected the rows
     * @param anew whether the outputs are rebuilt from all rows
     * @param corrected the number of rows that it corrects
     * @param lasting how many of those corrections later runs apply too
     */
    record ReplayScope(String parent, int replayed, boolean anew, int corrected, int lasting) {}

    record ReplayResult(@JsonUnwrapped RunResult result, @JsonUnwrapped ReplayScope scope) {}

    record SubmittedReplay(
            String run, @OneOf(RunStatus.class) String status, @JsonUnwrapped ReplayScope scope)
            implements Started {}

    record DiscardRequest(String run, RowFilter filter, String reason) {}

    record DiscardResult(String run, int discarded, String reason) {}

    record WithdrawRequest(String run, RowFilter filter) {}

    record WithdrawResult(String run, String herd, int withdrawn) {}

    /** Rows of a run's queue, by their numbers. */
    record ErasedRows(RunRecord run, SortedSet<Long> rows) {}
}
