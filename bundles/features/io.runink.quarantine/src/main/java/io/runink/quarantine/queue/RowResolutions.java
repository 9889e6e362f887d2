package io.runink.quarantine.queue;

import io.runink.api.error.PlainText;
import io.runink.api.plan.RowReplay;
import io.runink.service.history.RunGroup;
import io.runink.service.quarantine.QuarantineService.RowState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The replayed and discarded rows of a queue, in order. The first resolution of a row applies. */
public record RowResolutions(List<Resolution> entries) {
    /**
     * Begins the reason of an entry that withdraws corrections, before its time. It follows the
     * replay of its rows, so earlier versions ignore it. Users' reasons have no control characters.
     */
    private static final String WITHDRAWN = "\u0018";

    /**
     * The resolution of some rows.
     *
     * @param run the replay; empty if they were discarded
     * @param reason why they were discarded; empty if they were replayed
     */
    public record Resolution(RowSet rows, String run, String reason) {

        public RowState state() {
            return run.isEmpty() ? RowState.DISCARDED : RowState.REPLAYED;
        }

        private String text() {
            return rows.text() + '\t' + run + '\t' + reason;
        }

        private static Resolution parse(String line) {
            String[] parts = line.split("\t", -1);
            return new Resolution(RowSet.parse(parts[0]), parts[1], parts[2]);
        }
    }

    public RowResolutions {
        entries = List.copyOf(entries);
    }

    /**
     * Parses the text that the Barn stores.
     *
     * @param undone whether a run was abandoned after its commit, which reopens its rows
     */
    static RowResolutions parse(String text, Predicate<String> undone) {
        return new RowResolutions(
                text.lines()
                        .map(Resolution::parse)
                        .filter(it -> it.run().isEmpty() || !undone.test(it.run()))
                        .toList());
    }

    /** Returns the text that the Barn stores. */
    public String text() {
        return entries.stream().map(Resolution::text).collect(Collectors.joining("\n"));
    }

    boolean none() {
        return entries.isEmpty();
    }

    /** Returns the resolution of a row; empty if it is open. */
    Optional<Resolution> of(long row, Set<String> rules) {
        return entries.stream().filter(it -> it.rows().has(row, rules)).findFirst();
    }

    public Optional<Resolution> of(RejectedRow row) {
        return none() ? Optional.empty() : of(row.row(), row.letter().rules());
    }

    RowState state(RejectedRow row) {
        return of(row).map(Resolution::state).orElse(RowState.OPEN);
    }

    /** Adds a replay by a run whose ID is not assigned yet. */
    public RowResolutions replayed(RowSet rows) {
        return with(new Resolution(rows, RowReplay.ITSELF, ""));
    }

    RowResolutions discarded(RowSet rows, String reason) {
        return with(new Resolution(rows, "", PlainText.line(reason)));
    }

    RowResolutions withdrawing(RowSet rows, Instant now) {
        return with(new Resolution(rows, "", WITHDRAWN + now));
    }

    /** Returns whether a user has withdrawn the correction of a row. */
    public boolean withdrawn(long row) {
        return withdrawals().anyMatch(it -> it.rows().has(row, Set.of()));
    }

    Instant lastWithdrawal(long row) {
        return withdrawals()
                .filter(it -> it.rows().has(row, Set.of()))
                .map(it -> Instant.parse(it.reason().substring(WITHDRAWN.length())))
                .reduce(RunGroup.NEVER, RunGroup::later);
    }

    private Stream<Resolution> withdrawals() {
        return entries.stream().filter(it -> it.reason().startsWith(WITHDRAWN));
    }

    /** Returns whether an entry resolves all rows. */
    public boolean complete() {
        return entries.stream().anyMatch(it -> it.rows() instanceof RowSet.All);
    }

    private RowResolutions with(Resolution resolution) {
        List<Resolution> more = new ArrayList<>(entries);
        more.add(resolution);
        return new RowResolutions(more);
    }
}
