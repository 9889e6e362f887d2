package io.runink.quarantine.queue;

import io.runink.api.barn.BarnCommand;
import io.runink.api.dag.Node;
import io.runink.api.dag.Reachability;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunStatus;
import io.runink.api.table.Tables;
import io.runink.dataset.DatasetChange;
import io.runink.service.ServiceError;
import io.runink.service.preview.BucketQueues;
import io.runink.service.quarantine.QuarantineService.DiscardResult;
import io.runink.service.quarantine.QuarantineService.WithdrawResult;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.history.DatasetChangeLog;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Resolves rejected rows that will not be repaired, and withdraws corrections. */
public record RowDiscard(RejectingRun rejecting) {

    /** A sentence or two, because all reasons for a run share the space of one bookmark. */
    private static final int REASON_CHARS_MAX = 500;

    private static final String ERASED = "erased";

    /** Discards those of the rows that are open. */
    public DiscardResult erased(SortedSet<Long> rows) {
        SortedSet<Long> open = new TreeSet<>(rows);
        open.removeIf(it -> rejecting.resolutions().of(it, Set.of()).isPresent());
        if (!open.isEmpty()) {
            submit(RowSet.of(open), ERASED);
        }
        return new DiscardResult(rejecting.run().run(), open.size(), ERASED);
    }

    /** Withdraws the corrections of rows, of which there must be at least one. */
    public WithdrawResult corrections(SortedSet<Long> rows) {
        String run = rejecting.run().run();
        if (rows.isEmpty()) {
            throw QuarantineError.NOTHING_OPEN.exception(
                    "no selected row of run '" + run + "' has a correction that later runs apply",
                    "see 'runi quarantine show " + run + "'");
        }
        Set<String> sources = new HashSet<>();
        rejecting
                .queue()
                .read(
                        it -> rows.contains(it),
                        rows.last(),
                        row -> {
                            sources.add(row.letter().source());
                            return true;
                        });
        recordWithdrawal(sources);
        submit(rejecting.resolutions().withdrawing(RowSet.of(rows), Instant.now()));
        recordWithdrawal(sources);
        return new WithdrawResult(run, rejecting.run().herd(), rows.size());
    }

    /** The record outlasts the queue. A correction applies to all outputs of its source. */
    private void recordWithdrawal(Set<String> sources) {
        new DatasetChangeLog(rejecting.context())
                .record(
                        rejecting.run(),
                        dag ->
                                dag.nodes(Node.Sink.class)
                                        .map(Node::name)
                                        .filter(it ->
                                                !Collections.disjoint(
                                                        Reachability.upstream(dag, it), sources))
                                        .collect(Collectors.toSet()),
                        DatasetChange.Cause.WITHDRAWN_CORRECTION);
    }

    private void submit(RowSet rows, String reason) {
        submit(rejecting.resolutions().discarded(rows, reason));
    }

    private void submit(RowResolutions after) {
        rejecting
                .context()
                .barn()
                .submit(
                        new BarnCommand.DiscardRows(
                                rejecting.run().herd(),
                                rejecting.run().run(),
                                rejecting.seen(),
                                after.text()));
    }

    /** Discards the selected rows, of which at least one must be open. */
    public DiscardResult selected(RowSelection selection, String reason) {
        if (reason.isBlank() || reason.length() > REASON_CHARS_MAX) {
            throw QuarantineError.NO_REASON.exception(
                    "the reason has "
                            + reason.length()
                            + " characters, expected 1 to "
                            + REASON_CHARS_MAX,
                    "explain why the rows need no repair, for example --reason 'test orders'");
        }
        SortedSet<Long> open;
        try {
            open = selection.open(rejecting);
        } catch (RuninkException e) {
            if (selection.rule().isEmpty() && selection.rows().isEmpty() && expired(e)) {
                return unread(reason.strip());
            }
            throw e;
        }
        boolean keyed =
                DagStore.ifStored(rejecting.context(), rejecting.run().dagDigest()).stream()
                        .flatMap(it -> it.nodes(Node.Sink.class))
                        .anyMatch(Tables::keyed);
        submit(selection.compact(open, false), reason.strip());
        if (keyed) {
            Problem remain =
                    QuarantineError.VERSIONS_REMAIN.problem(
                            "tables that are written by key keep any earlier versions of these"
                                    + " rows",
                            "find them with 'runi verify', and delete those that are wrong");
            rejecting.context().caller().listener().warn(List.of(remain));
        }
        return new DiscardResult(rejecting.run().run(), open.size(), reason.strip());
    }

    private boolean expired(RuninkException failure) {
        return rejecting.run().status() == RunStatus.COMPLETED
                && BucketQueues.directory(rejecting.run()).isPresent()
                && failure.problems()
                        .getFirst()
                        .code()
                        .equals(ServiceError.NO_REJECTED_ROWS.code());
    }

    /** Discards all rows unread. The count therefore includes any that were resolved by rule. */
    private DiscardResult unread(String reason) {
        long rows = Objects.requireNonNull(rejecting.run().report()).rows().quarantined();
        long open =
                LongStream.rangeClosed(1, rows)
                        .filter(it -> rejecting.resolutions().of(it, Set.of()).isEmpty())
                        .count();
        if (open > 0) {
            submit(new RowSet.All(), reason);
        }
        return new DiscardResult(rejecting.run().run(), Math.toIntExact(open), reason);
    }
}
