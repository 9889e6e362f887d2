package io.runink.refresh.settled;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Triggers;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.WeakLayer;
import io.runink.dataset.WriteEffect;
import io.runink.refresh.footprint.ExpectedPartitions;
import io.runink.refresh.footprint.Footprint;
import io.runink.refresh.footprint.RecordedChanges;
import io.runink.service.history.RunGroup;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.history.PlainRuns;
import io.runink.support.partition.DeploymentDatasets;
import io.runink.support.partition.Window;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The partitions of a deployment that has one scenario, and neither a task nor a bookmark.
 *
 * <p>A partition is <em>settled</em> if it is past, has only plain runs, and its last run began
 * after all that it reads was written, by partitions that are settled too.
 */
public final class Series {
    /** Eleven years of hours. */
    private static final int SPAN_MAX = 100_000;

    /**
     * A deployment that may be a series.
     *
     * @param version the definition of its runs, without the partition
     * @param available returns the partitions whose triggering inputs exist
     */
    public record Candidate(
            Deployed deployed,
            RunDefinition version,
            DeploymentDatasets datasets,
            Supplier<Set<PartitionKey>> available) {}

    final Candidate candidate;
    final ChronoUnit unit;
    final ZoneId zone;
    private final Function<RunDefinition, Optional<Footprint>> footprints;
    private final RunDefinition sample;
    private final Footprint footprint;

    final List<Link> writers = new ArrayList<>();
    final List<Link> readers = new ArrayList<>();
    final List<PlainRuns> plain = new ArrayList<>();

    /** Its irregular and unfinished runs, and the first plain one that a schedule started. */
    final List<RunGroup> begun = new ArrayList<>();

    final PartitionBits unsettled = new PartitionBits();

    /** The settled partitions that are evaluated nevertheless. */
    final PartitionBits kept = new PartitionBits();

    private PartitionBits expected = new PartitionBits();
    private final PartitionBits done = new PartitionBits();
    private BuiltPartitions built = new BuiltPartitions(List.of());

    /** When something other than a run last changed its datasets, or any upstream; else 0. */
    long changed;

    /** Whether all of its partitions are evaluated. */
    boolean whole;

    private Series(
            Candidate candidate,
            Function<RunDefinition, Optional<Footprint>> footprints,
            RunDefinition sample,
            Footprint footprint) {
        this.candidate = candidate;
        this.unit = candidate.deployed().deployment().rules().partition().unit();
        this.zone = candidate.datasets().zone();
        this.footprints = footprints;
        this.sample = sample;
        this.footprint = footprint;
    }

    static Optional<Series> of(
            Candidate candidate, Function<RunDefinition, Optional<Footprint>> footprints) {
        ChronoUnit unit = candidate.deployed().deployment().rules().partition().unit();
        RunDefinition sample =
                candidate
                        .version()
                        .in(PartitionKey.SAMPLE.first(unit).text(), candidate.datasets().zone());
        return footprints
                .apply(sample)
                .filter(it -> simple(it) && !it.outputs().isEmpty())
                .map(it -> new Series(candidate, footprints, sample, it))
                .filter(Series::separatesPartitions);
    }

    private static boolean simple(Footprint it) {
        return it.step() == null
                && it.task() == null
                && !it.hasBookmark()
                && it.outputs().stream().noneMatch(out -> out.effect() == WriteEffect.UNKNOWN);
    }

    /** No partition may replace another's rows, and a URI must not contain a fixed key. */
    private boolean separatesPartitions() {
        List<DeploymentDatasets.Input> inputs = candidate.datasets().inputs();
        List<DeploymentDatasets.Output> outputs = candidate.datasets().outputs();
        boolean separate =
                inputs.size() == footprint.inputs().size()
                        && outputs.size() == footprint.outputs().size()
                        && inputs.stream()
                                .allMatch(it -> PartitionKey.within(it.source().uri()).isEmpty());
        for (int i = 0; separate && i < outputs.size(); i++) {
            Window window = outputs.get(i).window();
            separate =
                    footprint.outputs().get(i).effect() != WriteEffect.REPLACE
                            || (window.named() && isOwn(window));
        }
        return separate;
    }

    /** Returns whether a window is always the partition itself. */
    boolean isOwn(Window window) {
        String own =
                switch (unit) {
                    case HOURS -> "{hour}";
                    case DAYS -> "{day}";
                    default -> "{month}";
                };
        return window.placeholders().stream().allMatch(own::equals);
    }

    /** Returns the URIs that it writes, with question marks for the digits of partitions. */
    List<String> written() {
        return candidate.datasets().outputs().stream().map(it -> it.pattern()).toList();
    }

    /** Returns whether a run does the work of one of its partitions, or a part of that. */
    boolean covers(RunDefinition run, Footprint then) {
        RunDefinition version = candidate.version();
        if (number(run.partition()).isEmpty() || !scenario(run).equals(scenario(version))) {
            return false;
        }
        RunDefinition own = version.in(run.partition(), zone);
        Footprint now = own.equals(run) ? then : footprints.apply(own).orElse(null);
        if (now == null || then.outputs().isEmpty()) {
            return false;
        }
        boolean deployed = run.deployment().equals(own.deployment());
        if (footprints.apply(run).isEmpty()) {
            // Only its report describes it, and that names a local file without its format.
            return deployed && locations(now).containsAll(locations(then));
        }
        return simple(then)
                && writes(now).containsAll(writes(then))
                && (deployed || reads(now).equals(reads(then)));
    }

    static List<String> scenario(RunDefinition run) {
        return List.of(run.herd(), run.scenario());
    }

    private static List<String> locations(Footprint footprint) {
        return footprint.written().stream().map(it -> it.replaceFirst("^\\w+:///", "/")).toList();
    }

    private static List<List<Object>> writes(Footprint footprint) {
        return footprint.outputs().stream()
                .map(it -> List.<Object>of(it.uri(), it.effect(), Optional.ofNullable(it.hours())))
                .toList();
    }

    private static List<List<Object>> reads(Footprint footprint) {
        return footprint.inputs().stream()
                .map(it ->
                        List.<Object>of(
                                it.uri(),
                                it.source().options(),
                                Optional.ofNullable(it.selection())))
                .toList();
    }

    private Optional<Integer> number(String partition) {
        return PartitionKey.parse(partition).filter(it -> it.unit() == unit).map(PlainRuns::number);
    }

    void unsettle(String partition) {
        number(partition).ifPresent(unsettled::add);
    }

    /** Applies the records of its datasets, and returns false if any partition may be affected. */
    boolean addRecords(RecordedChanges records) {
        List<DatasetChange> changes = new ArrayList<>();
        footprint
                .inputs()
                .forEach(it -> changes.addAll(records.of(sample, footprint, it.always())));
        for (Footprint.Output output : footprint.outputs()) {
            Optional<DatasetRecord> record = records.of(sample, footprint, output);
            List<DatasetChange> own = RecordedChanges.changes(record, null);
            changes.addAll(own);
            // The layers have left the record, but their readers may still await the correction.
            if (own.stream().anyMatch(WeakLayer::removes)) {
                return false;
            }
            if (record.isPresent()
                    && !records.weakLayers(sample, footprint, output.always(), record.get())
                            .isEmpty()) {
                return false;
            }
        }
        changed =
                changes.stream()
                        .filter(it -> it.cause() != DatasetChange.Cause.ACCEPTANCE)
                        .filter(it ->
                                it.cause() != DatasetChange.Cause.ERASURE || !it.periods().none())
                        .mapToLong(it -> PlainRuns.nanos(it.until()))
                        .max()
                        .orElse(0);
        return true;
    }

    /** Finds the settled partitions. Its writers must have done so. */
    void settle(Triggers triggers, Collection<Backfill> backfills, FileStamps files, Instant now) {
        Deployed deployed = candidate.deployed();
        built = new BuiltPartitions(plain);
        built.forEach(done::add);
        done.add(deployed.complete(), unit);
        List<PastInput> inputs = localInputs(files);
        expect(triggers, backfills, inputs, now);
        backfills.stream()
                .filter(it -> it.key().equals(deployed.deployment().key()))
                .forEach(it -> unsettled.add(it.failed(), unit));
        deployed.moments().latest().stream()
                .filter(it -> it.reason() == Moments.Reason.REFUSED)
                .flatMap(it -> triggers.partitions().of(deployed.deployment(), it).stream())
                .forEach(it -> unsettle(it.text()));
        writers.forEach(it -> changed = Math.max(changed, it.writer.changed));
        int latest = done.before(Integer.MAX_VALUE);
        expected.stream()
                .filter(it -> it >= latest || unsettled.contains(it) || !settled(it, inputs))
                .forEach(unsettled::add);
        unsettled.stream()
                .forEach(partition ->
                        writers.forEach(link ->
                                link.anyRead(
                                        partition,
                                        it -> {
                                            link.writer.kept.add(it);
                                            return false;
                                        })));
    }

    private boolean settled(int partition, List<PastInput> inputs) {
        if (!done.contains(partition) || predatesChange(partition)) {
            return false;
        }
        long from = built.from(partition);
        for (Link link : writers) {
            if (link.anyRead(partition, it -> link.writer.mayAffect(it, from))) {
                return false;
            }
        }
        PlainRuns runs = built.runs(partition);
        for (PastInput input : inputs) {
            if (runs != null && input.differs(runs, built.index(partition))) {
                return false;
            }
        }
        return true;
    }

    private boolean predatesChange(int partition) {
        return changed > 0 && built.first(partition) <= changed;
    }

    /** A partition that is too old to have a state can still pass on an erasure. */
    private boolean mayAffect(int partition, long read) {
        return unsettled.contains(partition)
                || built.until(partition) > read
                || (built.runs(partition) != null && predatesChange(partition));
    }

    private List<PastInput> localInputs(FileStamps files) {
        List<PastInput> local = new ArrayList<>();
        List<DeploymentDatasets.Input> all = candidate.datasets().inputs();
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).local() && all.get(i).window().named()) {
                local.add(new PastInput(all.get(i), footprint.inputs().get(i), unit, zone, files));
            }
        }
        return local;
    }

    /** Finds the partitions that have a state, without listing those that are done. */
    private void expect(
            Triggers triggers,
            Collection<Backfill> backfills,
            List<PastInput> inputs,
            Instant now) {
        Deployed deployed = candidate.deployed();
        // Only runs with another unit make it matter whether a deployment appends.
        ExpectedPartitions rest =
                new ExpectedPartitions(deployed, triggers, false, done.ranges(unit));
        PartitionBits all = done.latest(ExpectedPartitions.PARTITIONS_MAX);
        rest.of(begun, backfills, Set.of()).forEach(it -> number(it).ifPresent(all::add));
        expected = all.latest(ExpectedPartitions.PARTITIONS_MAX);
        int current =
                PlainRuns.number(
                        triggers.partitions().of(deployed.deployment(), now).orElseThrow());
        if (deployed.deployment().trigger().news() && mayGainPartitions(inputs, current + 1)) {
            rest.of(begun, backfills, candidate.available().get())
                    .forEach(it -> number(it).ifPresent(all::add));
            expected = all.latest(ExpectedPartitions.PARTITIONS_MAX);
        }
    }

    /** Finding the available partitions lists all files, so this first looks only at the gaps. */
    private boolean mayGainPartitions(List<PastInput> inputs, int last) {
        int first = expected.stream().findFirst().orElse(last);
        if (expected.size() < ExpectedPartitions.PARTITIONS_MAX
                || last - first > 2 * ExpectedPartitions.PARTITIONS_MAX) {
            return true;
        }
        PartitionBits consumed = new PartitionBits();
        candidate.deployed().moments().news().knownBacklog().files().values().stream()
                .flatMap(it -> it.keySet().stream())
                .forEach(it -> number(it).ifPresent(consumed::add));
        for (int partition = first; partition <= last; partition++) {
            int gap = partition;
            if (!expected.contains(gap)
                    && (consumed.contains(gap)
                            || inputs.stream().anyMatch(it -> it.exists(gap))
                            || writers.stream()
                                    .anyMatch(it -> it.anyRead(gap, it.writer.done::contains)))) {
                return true;
            }
        }
        return false;
    }

    boolean evaluates(int partition) {
        return whole || unsettled.contains(partition) || kept.contains(partition);
    }

    /** Returns the keys of the expected partitions that are evaluated, in order. */
    List<String> evaluated() {
        return IntStream.concat(unsettled.stream(), kept.stream())
                .filter(expected::contains)
                .sorted()
                .distinct()
                .mapToObj(it -> PlainRuns.key(unit, it).text())
                .toList();
    }

    /** Returns when the last run of a partition that is not evaluated ended. */
    Instant omittedUntil() {
        return Instant.EPOCH.plusNanos(
                done.stream().filter(it -> !evaluates(it)).mapToLong(built::until).max().orElse(0));
    }

    /** Adds its runs of one version. */
    void add(RunDefinition version, List<PlainRuns> all) {
        plain.addAll(all);
        PlainRuns first = null;
        int index = 0;
        for (PlainRuns runs : all) {
            for (int i = 0; i < runs.size(); i++) {
                if (runs.scheduled(i)
                        && (first == null || runs.partition(i) < first.partition(index))) {
                    first = runs;
                    index = i;
                }
            }
        }
        if (first != null) {
            begun.add(first.group(version, List.of(index)));
        }
    }

    /** Returns whether its plain runs have its unit, and are close enough together for arrays. */
    boolean uniform() {
        int first = Integer.MAX_VALUE;
        int last = Integer.MIN_VALUE;
        for (PlainRuns runs : plain) {
            for (int i = 0; i < runs.size(); i++) {
                first = Math.min(first, runs.partition(i));
                last = Math.max(last, runs.partition(i));
            }
        }
        return (long) last - first <= SPAN_MAX
                && plain.stream().allMatch(it -> it.layout().unit() == unit);
    }

    Stream<Series> upstream() {
        return writers.stream().map(it -> it.writer);
    }
}
