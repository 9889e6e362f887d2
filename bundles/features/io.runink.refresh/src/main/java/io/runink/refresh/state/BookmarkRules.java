package io.runink.refresh.state;

import io.runink.dataset.WriteEffect;
import io.runink.refresh.footprint.Footprint;
import io.runink.service.history.RunGroup.Period;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Decides which changes of one input a reader's bookmark may have passed. Has no side effects. */
record BookmarkRules(
        Branch branch, JobGraph.Edge edge, Footprint.Input input, PartitionMatcher partitions) {

    Job reader() {
        return branch.job;
    }

    /** Returns the rows that the reader has missed because of a gap that has ended, if any. */
    Optional<MissedRows> repaired(Period gap) {
        if (gap.until().equals(StateRules.OPEN)
                || !(passesOldRows() || input.reference() != Footprint.Reference.NONE)) {
            return Optional.empty();
        }
        BookmarkUse use = use();
        boolean passed;
        if (edge.frozen() && reader().leavesToLatest(input)) {
            passed = reader().ranDuring(gap);
        } else if (input.needsRereadAfterRepair()) {
            // A correction can also move a row behind a bookmark that is older than the gap.
            passed = use.first().isBefore(gap.until()) && !use.last().isBefore(gap.from());
        } else {
            passed = use.ranDuring(gap);
        }
        String reason =
                input.byWatermark()
                        ? " has repaired rows that its bookmark may have passed"
                        : " may have repairs that affect earlier rows";
        return passed ? Optional.of(missed(gap, reason)) : Optional.empty();
    }

    /** Returns the rows that it has missed because they arrived after newer ones, if any. */
    Optional<MissedRows> late(Period period) {
        boolean passed =
                input.byWatermark()
                        && !period.until().equals(StateRules.OPEN)
                        && concerns(edge.writer().job)
                        && use().ranDuring(period)
                        && edge.writer().footprint.suppliesWatermark(input);
        return passed
                ? Optional.of(missed(period, " has late rows that its bookmark may have passed"))
                : Optional.empty();
    }

    /** Describes the rows that an appending reader receives again after a rewrite. */
    MissedRows duplicated(Period rewrite) {
        Instant read = new DeferredRows(use().jobs(), input).after(rewrite.until());
        boolean imminent = read.equals(StateRules.OPEN);
        String reason =
                imminent
                        ? " may have rewritten rows, which it has already read"
                        : " may have rewritten rows, which a run has appended again";
        return new MissedRows(
                rewrite,
                edge.subject() + reason,
                separable(),
                imminent,
                use().rereadAfter(rewrite.until()),
                reader().acceptedAfter(read));
    }

    /** Returns the change of the own reference data of a superseded partition, if any. */
    Optional<MissedRows> changed() {
        return input.partitioned()
                        && reader().leavesToLatest(input)
                        && edge.changed().isAfter(reader().firstRead())
                ? Optional.of(
                        missed(
                                new Period(reader().firstRead(), edge.changed()),
                                " has changed since its rows were built"))
                : Optional.empty();
    }

    /** Returns when the reader, or a partition that shares its bookmark, received a change. */
    Instant received(Instant written) {
        return DeferredRows.of(reader(), input).after(written);
    }

    /** A partition that has its own bookmark reads only the rows of its period. */
    private boolean concerns(Job writer) {
        if (reader().built().isEmpty() || edge.frozen()) {
            return false;
        }
        return !input.ownBookmark()
                || input.partitioned()
                || writer.definition().partition().isEmpty()
                || partitions.overlap(reader(), writer);
    }

    /** An upsert keeps the generated value of a row that it corrects; an insert gets a new one. */
    private boolean passesOldRows() {
        Footprint writer = edge.writer().footprint;
        return input.byWatermark()
                && (writer.suppliesWatermark(input)
                        || writer.outputs().stream()
                                .anyMatch(it -> it.effect() == WriteEffect.UPSERT));
    }

    private BookmarkUse use() {
        BookmarkUse shared = branch.shared();
        return shared != null && input.followsSharedBookmark() && !input.partitioned()
                ? shared
                : BookmarkUse.of(List.of(reader()));
    }

    private MissedRows missed(Period period, String reason) {
        return new MissedRows(
                period,
                edge.subject() + reason,
                input.needsRereadAfterRepair() && separable(),
                false,
                use().rereadAfter(period.until()),
                reader().acceptedAfter(period.until()));
    }

    /** Returns false if a reread would write the rows of all partitions to one of them. */
    private boolean separable() {
        return branch.shared() == null
                || (input.followsSharedBookmark()
                        ? reader().footprint().upsertsSharedOutputs()
                        : !reader().superseded());
    }
}
