package io.runink.refresh.state;

import io.runink.dataset.Content;
import io.runink.dataset.WeakLayer;
import io.runink.refresh.footprint.Footprint;
import io.runink.refresh.footprint.RecordedChanges;
import io.runink.service.history.EndedRun;
import io.runink.service.history.RunGroup;
import io.runink.service.history.RunGroup.Period;
import io.runink.service.quarantine.QuarantineService;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Follows repairs downstream. A gap is a period in which a branch's outputs lacked repaired rows.
 */
final class Gaps {

    private final Map<Branch, Set<Period>> gaps = new HashMap<>();

    /** The gaps that ended without a write of the job: through another partition, or a user. */
    private final Map<Branch, Set<Period>> endedElsewhere = new HashMap<>();

    private final Map<Branch, List<MissedRows>> missed = new HashMap<>();

    /**
     * The periods in which a branch's outputs lacked rows that an upstream job wrote out of order.
     */
    private final Map<Branch, Set<Period>> late = new HashMap<>();

    /** The periods at whose end a repair or a repetition wrote rows that readers had seen. */
    private final Map<Branch, Set<Period>> rewritten = new HashMap<>();

    /** The contents that outputs must get to have all masks, including the new ones of inputs. */
    private final Map<Branch, Map<String, Content>> remasked = new HashMap<>();

    /** The jobs whose datasets need such a content, even if only in other partitions. */
    final Set<Job> weakened = new HashSet<>();

    private final PartitionMatcher partitions;
    final Erasures erasures;

    Gaps(JobGraph graph) {
        partitions = graph.partitions;
        erasures = new Erasures(graph);
        for (Branch branch : graph.orderedBranches()) {
            addStored(branch, new StoredRowRules(branch, graph));
            add(branch, graph.edges(branch));
            addMasks(branch, graph);
        }
    }

    /** The record of a copy shows that it is weak only after its input has been masked again. */
    private void addMasks(Branch branch, JobGraph graph) {
        Map<String, Content> inputs = new HashMap<>();
        for (JobGraph.Edge edge : graph.edges(branch)) {
            Footprint.Input input = edge.input();
            Map<String, Content> written = remasked.get(edge.writer());
            if (input != null && written != null) {
                edge.writer()
                        .footprint
                        .output(input.uri())
                        .map(it -> Stream.ofNullable(written.get(it.uri())))
                        .orElseGet(() -> written.values().stream())
                        .forEach(it -> inputs.merge(input.source().name(), it, Content::plus));
            }
        }
        if ((inputs.isEmpty() && !branch.hasWeakRows())
                || branch.job.retired
                || branch.history.overtaken()) {
            return;
        }
        for (Footprint.Output output : branch.footprint.outputs()) {
            OutputHistory.expected(branch.job, output, graph.records, inputs)
                    .ifPresent(it -> addMasks(branch, output, it));
        }
    }

    private void addMasks(
            Branch branch, Footprint.Output output, RecordedChanges.Expected expected) {
        for (WeakLayer weak : expected.weak()) {
            if (weak.acceptance() == null) {
                weakened.add(branch.job);
                if (OutputHistory.overlaps(weak, output)
                        && !(branch.job.past && weak.layer().periods().all())) {
                    remasked.computeIfAbsent(branch, _ -> new HashMap<>())
                            .put(output.uri(), expected.content());
                }
            }
        }
    }

    /** Returns whether a branch has copied rows that an input must still mask again. */
    boolean awaitsMask(Branch branch, JobGraph.Edge edge) {
        return remasked.containsKey(branch) && remasked.containsKey(edge.writer());
    }

    /** Lost and suppressed rows are missing like rejected ones, so their arrival is a repair. */
    private void addStored(Branch branch, StoredRowRules rules) {
        erasures.add(branch)
                .forEach(it -> missed.computeIfAbsent(branch, _ -> new ArrayList<>()).add(it));
        for (MissedRows rows : rules.missed()) {
            if (rows.kind() == MissedRows.Kind.WEAK_MASK) {
                addMissed(branch, rows, new Period(rows.gap().until(), rows.gap().until()));
            } else {
                addMissed(branch, rows, rows.gap());
                entry(gaps, branch).add(rows.gap());
            }
        }
        Instant lifted = rules.lifted();
        if (!branch.footprint.hasBookmark() && branch.job.firstRead().isBefore(lifted)) {
            entry(gaps, branch).add(new Period(RunGroup.NEVER, branch.job.firstBuildAfter(lifted)));
        }
    }

    /** Returns whether a branch has ever lacked repaired rows, or had erased ones. */
    boolean concern(Branch branch) {
        return !gaps.getOrDefault(branch, Set.of()).isEmpty() || erasures.concern(branch);
    }

    /** Returns the gaps of an input. */
    Set<Period> of(JobGraph.Edge edge) {
        Branch writer = edge.writer();
        Set<Period> all = new HashSet<>(gaps.getOrDefault(writer, Set.of()));
        Footprint.Input input = edge.input();
        // A row that was ahead of the writer's bookmark is also ahead of the reader's.
        if (input != null && writer.footprint.inputs().stream().allMatch(input::sharesWatermark)) {
            writer.reloaded.forEach((period, reload) -> {
                if (!reload.rewound()) {
                    all.remove(period);
                }
            });
        }
        return all;
    }

    /**
     * Returns the changes that a branch's bookmarks have passed, including those corrected since.
     */
    List<MissedRows> missed(Branch branch) {
        return missed.getOrDefault(branch, List.of());
    }

    /** Returns whether the end of a gap may have changed an input without a run of its writer. */
    boolean endedElsewhere(JobGraph.Edge edge, Period gap) {
        return endedElsewhere.getOrDefault(edge.writer(), Set.of()).contains(gap);
    }

    private void add(Branch branch, List<JobGraph.Edge> edges) {
        entry(gaps, branch).addAll(repairedAtSource(branch));
        entry(gaps, branch).addAll(branch.history.replays());
        entry(endedElsewhere, branch).addAll(branch.reloaded.keySet());
        branch.history.rejections().stream()
                .filter(it -> it.rows() > 0)
                .forEach(it ->
                        entry(gaps, branch).add(new Period(ended(it).from(), StateRules.OPEN)));
        withdrawn(branch).forEach(it -> addMissed(branch, it, it.gap()));
        for (JobGraph.Edge edge : edges) {
            Footprint.Input input = edge.input();
            if (input != null) {
                BookmarkRules rules = new BookmarkRules(branch, edge, input, partitions);
                of(edge).forEach(it -> followRepair(rules, it));
                if (input.byWatermark() || passesOn(branch, input)) {
                    late(edge, input).forEach(it -> followLate(rules, it));
                }
                if (input.byChange(edge.writer().footprint)) {
                    List.copyOf(entry(rewritten, edge.writer()))
                            .forEach(it -> followRewrite(rules, it));
                }
                rules.changed().ifPresent(it -> addMissed(branch, it, it.gap()));
            }
        }
        if (branch.footprint.appends() && readsInbox(branch, edges)) {
            addRepeatedFiles(branch);
        }
        entry(gaps, branch).addAll(entry(endedElsewhere, branch));
        BookmarkUse shared = branch.shared();
        Instant first = shared == null ? branch.job.firstRead() : shared.first();
        Instant built = shared == null ? branch.job.firstBuildAfter(first) : first;
        rewrites(branch)
                .filter(built::isBefore)
                .forEach(it -> entry(rewritten, branch).add(new Period(first, it)));
    }

    /** A refresh must not rebuild such outputs, because files of an inbox are often archived. */
    private void addRepeatedFiles(Branch branch) {
        BookmarkUse use = branch.job.bookmarkUse();
        for (Period run :
                branch.job
                        .regular()
                        .flatMap(it -> it.irregular().repeated().from(Instant.MIN))
                        .toList()) {
            MissedRows rows =
                    new MissedRows(
                            run,
                            "a changed file was appended again (RNK-STORAGE-007)",
                            false,
                            false,
                            use.rereadAfter(run.until()),
                            branch.job.acceptedAfter(run.until()));
            addMissed(branch, rows, rows.gap());
            entry(gaps, branch).add(rows.gap());
        }
    }

    /** The files that a pipeline replaces are left to {@link #rewrites}. */
    private static boolean readsInbox(Branch branch, List<JobGraph.Edge> edges) {
        return branch.footprint.inputs().stream()
                .filter(Footprint.Input::newFiles)
                .anyMatch(input ->
                        edges.stream().noneMatch(it -> it.replaced() && input.equals(it.input())));
    }

    /** The regular runs of a pipeline without partitions rewrite its rows by design. */
    private Stream<Instant> rewrites(Branch branch) {
        if (branch.footprint.hasBookmark()) {
            return Stream.concat(
                    branch.job
                            .regular()
                            .flatMap(it -> it.rewinds().from(Instant.MIN))
                            .map(Period::until),
                    missed(branch).stream()
                            .filter(MissedRows::wasAccepted)
                            .map(MissedRows::accepted));
        }
        Stream<Instant> ends = entry(gaps, branch).stream().map(Period::until);
        return branch.job.definition().partition().isEmpty()
                ? ends
                : Stream.concat(
                        ends,
                        branch.job
                                .regular()
                                .flatMap(it ->
                                        it.periods().from(branch.job.firstRead().plusNanos(1)))
                                .map(Period::until));
    }

    private void followRewrite(BookmarkRules rules, Period rewrite) {
        Branch branch = rules.branch();
        BookmarkUse use = branch.job.bookmarkUse();
        if (rewrite.until().equals(StateRules.OPEN)
                || !use.ranDuring(rewrite)
                || !rewrote(rules.edge(), rewrite.until())) {
            return;
        }
        // If such a source has been read since, nothing was rewritten.
        boolean refused = rules.input().refusesRewrites() && use.last().isBefore(rewrite.until());
        if (branch.footprint.appends() || refused) {
            MissedRows rows = rules.duplicated(rewrite);
            Period gap = new Period(rewrite.until(), rows.gap().until());
            addMissed(branch, rows, gap);
            entry(gaps, branch).add(gap);
        } else {
            entry(rewritten, branch)
                    .add(new Period(rewrite.from(), rules.received(rewrite.until())));
        }
    }

    /** A replay rebuilds only the outputs that are replaced, and a run may change nothing. */
    private static boolean rewrote(JobGraph.Edge edge, Instant end) {
        Branch writer = edge.writer();
        return writer.job.accepted.contains(end)
                || writer.shared() != null
                || (!edge.changed().isBefore(end) && (edge.replaced() || writer.job.builtAt(end)));
    }

    /** A gap in an input lasts in the outputs until a run has read the repaired rows. */
    private void followRepair(BookmarkRules rules, Period gap) {
        Branch branch = rules.branch();
        MissedRows rows = rules.repaired(gap).orElse(null);
        if (rows != null) {
            addMissed(branch, rows, rows.gap());
            entry(gaps, branch).add(rows.gap());
        } else if (branch.job.leavesToLatest(rules.input()) && branch.job.ranDuring(gap)) {
            entry(endedElsewhere, branch).add(new Period(gap.from(), rules.received(gap.until())));
        } else if (branch.job.applies(rules.input()) || branch.job.ranDuring(gap)) {
            Instant received =
                    new DeferredRows(List.of(branch.job), rules.input()).after(gap.until());
            entry(gaps, branch).add(new Period(gap.from(), received));
        }
    }

    /** Late rows are not repairs, so they do not concern partitions that use them as reference. */
    private void followLate(BookmarkRules rules, Period period) {
        Branch branch = rules.branch();
        MissedRows rows = rules.late(period).orElse(null);
        if (rows != null) {
            addMissed(branch, rows, new Period(rows.gap().until(), rows.gap().until()));
            entry(late, branch).add(rows.gap());
        } else if (passesOn(branch, rules.input()) && branch.job.bookmarkUse().ranDuring(period)) {
            entry(late, branch).add(new Period(period.from(), rules.received(period.until())));
        }
    }

    /** Returns whether the next run of a job writes the rows of any period that an input gains. */
    private static boolean passesOn(Branch branch, Footprint.Input input) {
        return input.reference() == Footprint.Reference.NONE
                && !branch.footprint.selectsPeriod(input)
                && !branch.job.past;
    }

    /**
     * Rows are late if a past partition wrote them, a run that went back, or one that followed a
     * failure or a delay.
     */
    private Set<Period> late(JobGraph.Edge edge, Footprint.Input input) {
        Branch writer = edge.writer();
        Set<Period> all = new HashSet<>(entry(late, writer));
        Instant restarted = writer.job.rewound();
        if (edge.changed().isAfter(restarted) && restarted.isAfter(RunGroup.NEVER)) {
            Instant first = writer.job.bookmarkUse().first();
            if (first.isBefore(restarted)) {
                all.add(new Period(first, writer.job.firstBuildAfter(restarted)));
            }
        }
        // A bookmark with a lag follows the clock, so it advances while no rows arrive.
        writer.job.outages().filter(it -> !edge.changed().isBefore(it.until())).forEach(all::add);
        writer.footprint.inputs().stream()
                .filter(Footprint.Input::incremental)
                .forEach(it -> all.addAll(DeferredRows.delays(writer.job, it, input)));
        if (writer.job.overtaken.isBefore(edge.changed())) {
            all.add(new Period(writer.job.overtaken, edge.changed()));
        }
        return all;
    }

    private void addMissed(Branch branch, MissedRows rows, Period gap) {
        missed.computeIfAbsent(branch, _ -> new ArrayList<>()).add(rows);
        if (rows.wasAccepted() || branch.superseded()) {
            entry(endedElsewhere, branch).add(gap);
        }
    }

    private static Set<Period> entry(Map<Branch, Set<Period>> periods, Branch branch) {
        return periods.computeIfAbsent(branch, _ -> new HashSet<>());
    }

    private static List<MissedRows> withdrawn(Branch branch) {
        // The latest partition rereads for all that share its bookmark.
        BookmarkUse shared = branch.shared();
        Instant at =
                shared == null || branch.superseded()
                        ? branch.history.withdrawn()
                        : shared.jobs().stream()
                                .map(it -> branch.in(it).history.withdrawn())
                                .reduce(RunGroup.NEVER, RunGroup::later);
        if (at.equals(RunGroup.NEVER) || !branch.footprint.hasBookmark()) {
            return List.of();
        }
        BookmarkUse use = branch.job.bookmarkUse();
        return List.of(
                new MissedRows(
                        new Period(at, at),
                        StateRules.WITHDRAWN,
                        shared == null || branch.job.footprint().upsertsSharedOutputs(),
                        false,
                        use.rereadAfter(at),
                        branch.job.acceptedAfter(at)));
    }

    /** A run that reads rejected rows again and rejects fewer may have loaded some of them. */
    private static Set<Period> repairedAtSource(Branch branch) {
        Map<Instant, Long> counts = new HashMap<>();
        branch.history
                .rejections()
                .forEach(it -> counts.merge(ended(it).until(), it.rejected(), Long::sum));
        Map<Instant, Instant> starts = new HashMap<>();
        for (QuarantineService.OpenRows rows : branch.history.rejections()) {
            if (rows.superseded()) {
                EndedRun run = ended(rows);
                long rejected = counts.getOrDefault(run.until(), 0L);
                branch.job
                        .regular()
                        .flatMap(it ->
                                it.periods()
                                        .from(run.from())
                                        .map(Period::until)
                                        .filter(end ->
                                                end.isAfter(run.until())
                                                        && counts.getOrDefault(end, 0L) < rejected)
                                        .limit(1))
                        .min(Comparator.naturalOrder())
                        .ifPresent(it ->
                                starts.merge(
                                        it,
                                        run.from(),
                                        BinaryOperator.minBy(Comparator.naturalOrder())));
            }
        }
        Set<Period> found = new HashSet<>();
        starts.forEach((until, from) -> found.add(new Period(from, until)));
        return found;
    }

    private static EndedRun ended(QuarantineService.OpenRows rows) {
        return EndedRun.of(rows.run(), Objects.requireNonNull(rows.run().report()));
    }
}
