package io.runink.refresh.state;

import io.runink.service.history.RunGroup;
import io.runink.service.history.RunGroup.Period;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Follows repairs downstream. A gap is a period in which a job's outputs lacked repaired rows. */
final class Gaps {

    private final Map<Job, Set<Period>> gaps = new HashMap<>();

    /** The gaps that ended without a write of the job: through another partition, or a user. */
    private final Map<Job, Set<Period>> endedElsewhere = new HashMap<>();

    private final Map<Job, List<MissedRows>> missed = new HashMap<>();

    /** The periods in which a job's outputs lacked rows that an upstream job wrote out of order. */
    private final Map<Job, Set<Period>> late = new HashMap<>();

    /** The periods at whose end a repair or a repetition wrote rows that readers had seen. */
    private final Map<Job, Set<Period>> rewritten = new HashMap<>();

    Gaps(JobGraph graph) {
        graph.ordered().forEach(it -> add(it, graph.edges(it)));
    }

    /** Returns the gaps of an input. */
    Set<Period> of(JobGraph.Edge edge) {
        Job writer = edge.writer();
        Set<Period> all = new HashSet<>(gaps.getOrDefault(writer, Set.of()));
        Footprint.Input input = edge.input();
        // A row that was ahead of the writer's bookmark is also ahead of the reader's.
        if (input != null
                && writer.footprint().inputs().stream().allMatch(input::sharesWatermark)) {
            writer.reloaded.forEach((period, reload) -> {
                if (!reload.rewound()) {
                    all.remove(period);
                }
            });
        }
        return all;
    }

    /** Returns the changes that a job's bookmarks have passed, including those corrected since. */
    List<MissedRows> missed(Job job) {
        return missed.getOrDefault(job, List.of());
    }

    /** Returns whether the end of a gap may have changed an input without a run of its writer. */
    boolean endedElsewhere(JobGraph.Edge edge, Period gap) {
        return endedElsewhere.getOrDefault(edge.writer(), Set.of()).contains(gap);
    }

    private void add(Job job, List<JobGraph.Edge> edges) {
        entry(gaps, job).addAll(repairedAtSource(job));
        job.versions.stream()
                .map(Job.Version::runs)
                .filter(it -> it.definition().replay())
                .forEach(it -> it.periods().from(Instant.MIN).forEach(entry(gaps, job)::add));
        entry(endedElsewhere, job).addAll(job.reloaded.keySet());
        job.rejecting.keySet().stream()
                .filter(it -> job.rejected.containsKey(it.run()))
                .forEach(it -> entry(gaps, job).add(new Period(it.from(), StateRules.OPEN)));
        withdrawn(job).forEach(it -> addMissed(job, it, it.gap()));
        for (JobGraph.Edge edge : edges) {
            Footprint.Input input = edge.input();
            if (input != null) {
                BookmarkRules rules = new BookmarkRules(job, edge, input);
                of(edge).forEach(it -> followRepair(rules, it));
                if (input.byWatermark() || passesOn(job, input)) {
                    late(edge, input).forEach(it -> followLate(rules, it));
                }
                if (input.byChange(edge.writer().footprint())) {
                    List.copyOf(entry(rewritten, edge.writer()))
                            .forEach(it -> followRewrite(rules, it));
                }
                rules.changed().ifPresent(it -> addMissed(job, it, it.gap()));
            }
        }
        if (job.footprint().appends() && readsInbox(job, edges)) {
            addRepeatedFiles(job);
        }
        entry(gaps, job).addAll(entry(endedElsewhere, job));
        Instant first = job.shared == null ? job.firstRead() : job.shared.first();
        Instant built = job.shared == null ? job.firstBuildAfter(first) : first;
        rewrites(job)
                .filter(built::isBefore)
                .forEach(it -> entry(rewritten, job).add(new Period(first, it)));
    }

    /** A refresh must not rebuild such outputs, because files of an inbox are often archived. */
    private void addRepeatedFiles(Job job) {
        BookmarkUse use = job.bookmarkUse();
        for (Period run :
                job.regular().flatMap(it -> it.irregular().repeated().from(Instant.MIN)).toList()) {
            MissedRows rows =
                    new MissedRows(
                            run,
                            "a changed file was appended again (RNK-STORAGE-007)",
                            false,
                            false,
                            use.rereadAfter(run.until()),
                            job.acceptedAfter(run.until()));
            addMissed(job, rows, rows.gap());
            entry(gaps, job).add(rows.gap());
        }
    }

    /** The files that a pipeline replaces are left to {@link #rewrites}. */
    private static boolean readsInbox(Job job, List<JobGraph.Edge> edges) {
        return job.footprint().inputs().stream()
                .filter(Footprint.Input::newFiles)
                .anyMatch(input ->
                        edges.stream().noneMatch(it -> it.replaced() && input.equals(it.input())));
    }

    /** The regular runs of a pipeline without partitions rewrite its rows by design. */
    private Stream<Instant> rewrites(Job job) {
        if (job.footprint().hasBookmark()) {
            return Stream.concat(
                    job.regular().flatMap(it -> it.rewinds().from(Instant.MIN)).map(Period::until),
                    missed(job).stream().filter(MissedRows::wasAccepted).map(MissedRows::accepted));
        }
        Stream<Instant> ends = entry(gaps, job).stream().map(Period::until);
        return job.definition().partition().isEmpty()
                ? ends
                : Stream.concat(
                        ends,
                        job.regular()
                                .flatMap(it -> it.periods().from(job.firstRead().plusNanos(1)))
                                .map(Period::until));
    }

    private void followRewrite(BookmarkRules rules, Period rewrite) {
        Job job = rules.reader();
        BookmarkUse use = job.bookmarkUse();
        if (rewrite.until().equals(StateRules.OPEN)
                || !use.ranDuring(rewrite)
                || !rewrote(rules.edge(), rewrite.until())) {
            return;
        }
        // If such a source has been read since, nothing was rewritten.
        boolean refused = rules.input().refusesRewrites() && use.last().isBefore(rewrite.until());
        if (job.footprint().appends() || refused) {
            MissedRows rows = rules.duplicated(rewrite);
            Period gap = new Period(rewrite.until(), rows.gap().until());
            addMissed(job, rows, gap);
            entry(gaps, job).add(gap);
        } else {
            entry(rewritten, job).add(new Period(rewrite.from(), rules.received(rewrite.until())));
        }
    }

    /** A replay rebuilds only the outputs that are replaced, and a run may change nothing. */
    private static boolean rewrote(JobGraph.Edge edge, Instant end) {
        Job writer = edge.writer();
        return writer.accepted.contains(end)
                || writer.shared != null
                || (!edge.changed().isBefore(end) && (edge.replaced() || writer.builtAt(end)));
    }

    /** A gap in an input lasts in the outputs until a run has read the repaired rows. */
    private void followRepair(BookmarkRules rules, Period gap) {
        Job job = rules.reader();
        MissedRows rows = rules.repaired(gap).orElse(null);
        if (rows != null) {
            addMissed(job, rows, rows.gap());
            entry(gaps, job).add(rows.gap());
        } else if (job.leavesToLatest(rules.input()) && job.ranDuring(gap)) {
            entry(endedElsewhere, job).add(new Period(gap.from(), rules.received(gap.until())));
        } else if (job.applies(rules.input()) || job.ranDuring(gap)) {
            Instant received = new DeferredRows(List.of(job), rules.input()).after(gap.until());
            entry(gaps, job).add(new Period(gap.from(), received));
        }
    }

    /** Late rows are not repairs, so they do not concern partitions that use them as reference. */
    private void followLate(BookmarkRules rules, Period period) {
        Job job = rules.reader();
        MissedRows rows = rules.late(period).orElse(null);
        if (rows != null) {
            addMissed(job, rows, new Period(rows.gap().until(), rows.gap().until()));
            entry(late, job).add(rows.gap());
        } else if (passesOn(job, rules.input()) && job.bookmarkUse().ranDuring(period)) {
            entry(late, job).add(new Period(period.from(), rules.received(period.until())));
        }
    }

    /** Returns whether the next run of a job writes the rows of any period that an input gains. */
    private static boolean passesOn(Job job, Footprint.Input input) {
        return input.reference() == Footprint.Reference.NONE
                && !job.footprint().selectsPeriod(input)
                && !job.past;
    }

    /**
     * Rows are late if a past partition wrote them, a run that went back, or one that followed a
     * failure or a delay.
     */
    private Set<Period> late(JobGraph.Edge edge, Footprint.Input input) {
        Job writer = edge.writer();
        Set<Period> all = new HashSet<>(entry(late, writer));
        Instant restarted = writer.rewound();
        if (edge.changed().isAfter(restarted) && restarted.isAfter(RunGroup.NEVER)) {
            Instant first = writer.bookmarkUse().first();
            if (first.isBefore(restarted)) {
                all.add(new Period(first, writer.firstBuildAfter(restarted)));
            }
        }
        // A bookmark with a lag follows the clock, so it advances while no rows arrive.
        writer.outages().filter(it -> !edge.changed().isBefore(it.until())).forEach(all::add);
        writer.footprint().inputs().stream()
                .filter(Footprint.Input::incremental)
                .forEach(it -> all.addAll(DeferredRows.delays(writer, it, input)));
        if (writer.overtaken.isBefore(edge.changed())) {
            all.add(new Period(writer.overtaken, edge.changed()));
        }
        return all;
    }

    private void addMissed(Job job, MissedRows rows, Period gap) {
        missed.computeIfAbsent(job, _ -> new ArrayList<>()).add(rows);
        if (rows.wasAccepted() || job.superseded()) {
            entry(endedElsewhere, job).add(gap);
        }
    }

    private static Set<Period> entry(Map<Job, Set<Period>> periods, Job job) {
        return periods.computeIfAbsent(job, _ -> new HashSet<>());
    }

    private static List<MissedRows> withdrawn(Job job) {
        // The latest partition rereads for all that share its bookmark.
        Instant at =
                job.shared == null || job.superseded()
                        ? job.withdrawn
                        : job.shared.jobs().stream()
                                .map(it -> it.withdrawn)
                                .reduce(RunGroup.NEVER, RunGroup::later);
        if (at.equals(RunGroup.NEVER) || !job.footprint().hasBookmark()) {
            return List.of();
        }
        BookmarkUse use = job.bookmarkUse();
        return List.of(
                new MissedRows(
                        new Period(at, at),
                        StateRules.WITHDRAWN,
                        job.shared == null || job.footprint().upsertsSharedOutputs(),
                        false,
                        use.rereadAfter(at),
                        job.acceptedAfter(at)));
    }

    /** A run that reads rejected rows again and rejects fewer may have loaded some of them. */
    private static Set<Period> repairedAtSource(Job job) {
        Map<Instant, Long> counts = new HashMap<>();
        job.rejecting.keySet().forEach(it -> counts.put(it.until(), it.rejected()));
        Map<Instant, Instant> starts = new HashMap<>();
        job.rejecting.forEach((run, superseded) -> {
            if (superseded) {
                job.regular()
                        .flatMap(it ->
                                it.periods()
                                        .from(run.from())
                                        .map(Period::until)
                                        .filter(end ->
                                                end.isAfter(run.until())
                                                        && counts.getOrDefault(end, 0L)
                                                                < run.rejected())
                                        .limit(1))
                        .min(Comparator.naturalOrder())
                        .ifPresent(it ->
                                starts.merge(
                                        it,
                                        run.from(),
                                        BinaryOperator.minBy(Comparator.naturalOrder())));
            }
        });
        Set<Period> found = new HashSet<>();
        starts.forEach((until, from) -> found.add(new Period(from, until)));
        return found;
    }
}
