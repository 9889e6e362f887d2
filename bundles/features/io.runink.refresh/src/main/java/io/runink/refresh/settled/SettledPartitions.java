package io.runink.refresh.settled;

import io.runink.api.dag.Node;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Triggers;
import io.runink.api.scheme.Schemes;
import io.runink.refresh.footprint.Footprint;
import io.runink.refresh.footprint.RecordedChanges;
import io.runink.service.history.RunGroup;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.history.PlainRuns;
import io.runink.servicekit.history.RunGroups;
import io.runink.support.partition.DeploymentDatasets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which partitions of each {@link Series} are evaluated: those that are not settled, and
 * those that they read. It serves one evaluation, and can only grow.
 */
public final class SettledPartitions {
    private record Read(Series series, DeploymentDatasets.Input input, Place place) {}

    private record Write(Series series, DeploymentDatasets.Output output, Place place) {}

    private final Schemes schemes;
    private final Map<String, Series> byDeployment = new LinkedHashMap<>();
    private final Map<List<String>, List<Series>> byScenario;
    private final Places<Read> reads = new Places<>();
    private final Places<Write> writes = new Places<>();
    private final Map<List<Object>, Set<Series>> found = new HashMap<>();

    /** The series of which no partition counts as settled. */
    private final Set<Series> doubted = new HashSet<>();

    /** The series that are whole together with all that they depend on. */
    private final Set<Series> traced = new HashSet<>();

    /**
     * Assigns the runs to the series.
     *
     * @param footprints returns nothing if the DAG is no longer stored
     * @param details replaces the outlines in groups
     */
    public SettledPartitions(
            List<Series.Candidate> candidates,
            RunGroups runs,
            Function<RunDefinition, Optional<Footprint>> footprints,
            UnaryOperator<List<RunGroup>> details,
            Schemes schemes) {
        this.schemes = schemes;
        candidates.forEach(candidate ->
                Series.of(candidate, footprints)
                        .ifPresent(it -> byDeployment.put(deployment(candidate.version()), it)));
        byScenario =
                byDeployment.values().stream()
                        .collect(
                                Collectors.groupingBy(
                                        it -> Series.scenario(it.candidate.version())));
        for (RunGroup group : runs.irregular()) {
            unsettle(group.definition());
            Optional.ofNullable(byDeployment.get(deployment(group.definition())))
                    .ifPresent(it -> it.begun.add(group));
        }
        // The plain runs of a version are alike, so one stands for all.
        List<RunGroup> samples = new ArrayList<>(runs.irregular());
        runs.plain()
                .forEach((version, all) -> {
                    add(version, all);
                    samples.add(all.getFirst().group(version, List.of(0)));
                });
        samples.removeIf(it -> !byDeployment.containsKey(deployment(it.definition())));
        Predicate<RunGroup> expired = it -> footprints.apply(it.definition()).isEmpty();
        Stream.concat(
                        samples.stream().filter(expired.negate()),
                        details.apply(samples.stream().filter(expired).toList()).stream())
                .forEach(it ->
                        requireCovered(
                                it.definition(),
                                footprints
                                        .apply(it.definition())
                                        .orElseGet(() ->
                                                Footprint.reported(
                                                        it.runs()
                                                                .findFirst()
                                                                .orElseThrow()
                                                                .outputs()))));
        byDeployment.values().removeIf(it -> !it.uniform());
        byScenario.values().forEach(all -> all.removeIf(it -> !isSeries(it)));
        link();
    }

    /** A deployment is no series while its history has runs that wrote other datasets. */
    private void requireCovered(RunDefinition run, Footprint footprint) {
        byDeployment.computeIfPresent(
                deployment(run), (_, it) -> it.covers(run, footprint) ? it : null);
    }

    private boolean isSeries(Series series) {
        return byDeployment.containsKey(deployment(series.candidate.version()));
    }

    private void add(RunDefinition version, List<PlainRuns> all) {
        Series own = byDeployment.get(deployment(version));
        if (own != null) {
            own.add(version, all);
            return;
        }
        for (Series series : related(version)) {
            for (PlainRuns runs : all) {
                for (int i = 0; runs.layout().unit() == series.unit && i < runs.size(); i++) {
                    series.unsettled.add(runs.partition(i));
                }
            }
        }
    }

    private static String deployment(RunDefinition run) {
        return Deployment.key(run.herd(), run.deployment());
    }

    /** A manual run, or one of a removed deployment, can count for any that has its scenario. */
    private List<Series> related(RunDefinition run) {
        Series own = byDeployment.get(deployment(run));
        return own != null
                ? List.of(own)
                : byScenario.getOrDefault(Series.scenario(run), List.of());
    }

    private void link() {
        for (Series series : byDeployment.values()) {
            for (DeploymentDatasets.Output output : series.candidate.datasets().outputs()) {
                Place place = place(output.uri());
                writes.add(place, new Write(series, output, place));
            }
        }
        for (Series series : byDeployment.values()) {
            for (DeploymentDatasets.Input input : series.candidate.datasets().inputs()) {
                Read read = new Read(series, input, place(input.uri()));
                if (input.source().options().containsKey("query")) {
                    reads.addQuery(read);
                } else {
                    reads.add(read.place(), read);
                }
                for (Write write : feeding(input.source(), read.place())) {
                    Link link = new Link(series, input, write.series(), write.output());
                    series.writers.add(link);
                    write.series().readers.add(link);
                }
            }
        }
    }

    private List<Write> feeding(Node.Source source, Place place) {
        return (source.options().containsKey("query") ? writes.all() : writes.near(place))
                .distinct()
                .filter(it -> place.mayRead(source, it.place(), schemes))
                .toList();
    }

    private Place place(String uri) {
        return Place.of(uri, schemes);
    }

    /** Has the partition of a definition evaluated, and all that follows from it. */
    public void unsettle(RunDefinition run) {
        related(run).forEach(it -> it.unsettle(run.partition()));
    }

    /** Marks the partition of a run that has not ended. */
    public void addUnfinished(RunDefinition run) {
        unsettle(run);
        Optional.ofNullable(byDeployment.get(deployment(run)))
                .ifPresent(it -> it.begun.add(RunGroup.empty(run)));
    }

    /** Finds the settled partitions, after all others were marked. */
    public void settle(
            Supplier<Triggers> triggers,
            Collection<Backfill> backfills,
            RecordedChanges records,
            FileStamps files,
            Instant now) {
        // Nothing needs to be found if all partitions are wanted.
        if (!omitsAny()) {
            return;
        }
        files.begin();
        doubtCompeting();
        Map<Series, Integer> waiting = new HashMap<>();
        Deque<Series> ready = new ArrayDeque<>();
        for (Series series : byDeployment.values()) {
            if (!series.addRecords(records) || !series.writers.stream().allMatch(Link::aligned)) {
                doubt(series);
            }
            if (series.writers.isEmpty()) {
                ready.add(series);
            } else {
                waiting.put(series, series.writers.size());
            }
        }
        while (!ready.isEmpty()) {
            Series series = ready.pop();
            if (!doubted.contains(series)) {
                series.settle(triggers.get(), backfills, files, now);
            }
            for (Link link : series.readers) {
                if (waiting.merge(link.reader, -1, Integer::sum) == 0) {
                    waiting.remove(link.reader);
                    ready.add(link.reader);
                }
            }
        }
        // The others are in a cycle, or follow one.
        waiting.keySet().forEach(this::doubt);
    }

    /** One can overwrite the files of another, or take over its runs. */
    private void doubtCompeting() {
        writes.all()
                .filter(one -> writes.near(one.place()).anyMatch(other -> compete(one, other)))
                .forEach(it -> doubt(it.series()));
    }

    private boolean compete(Write one, Write other) {
        return !one.series().equals(other.series())
                && (one.output().window().named()
                        || other.output().window().named()
                        || Series.scenario(one.series().candidate.version())
                                .equals(Series.scenario(other.series().candidate.version())))
                && one.place().mayOverlap(other.place(), schemes);
    }

    /** Treats no partition of a series, or of those that follow it, as settled. */
    public void doubt(Series series) {
        if (doubted.add(series)) {
            trace(series);
            series.readers.forEach(it -> doubt(it.reader));
        }
    }

    /** Has all partitions of a series evaluated, and those of all that it depends on. */
    public void trace(Series series) {
        if (traced.add(series)) {
            series.whole = true;
            series.upstream().forEach(this::trace);
        }
    }

    /** Has all partitions of a series evaluated. */
    public void include(Series series) {
        series.whole = true;
    }

    /**
     * Returns the series that write certain datasets.
     *
     * @param wanted receives URIs with question marks for the digits of partitions
     */
    public Stream<Series> writing(Predicate<String> wanted) {
        return byDeployment.values().stream().filter(it -> it.written().stream().anyMatch(wanted));
    }

    /** Returns a number that grows whenever more is evaluated. */
    public long extent() {
        return byDeployment.values().stream().filter(it -> it.whole).count();
    }

    /** Returns whether any partition is omitted. */
    public boolean omitsAny() {
        return extent() < byDeployment.size();
    }

    /** Returns the partitions of a deployment to evaluate; empty for all that it expects. */
    public Optional<List<String>> partitions(Deployment deployment) {
        return Optional.ofNullable(byDeployment.get(deployment.key()))
                .filter(it -> !it.whole)
                .map(Series::evaluated);
    }

    /** Selects the plain runs of a version that belong to evaluated partitions. */
    public RunGroups.Filter runs(RunDefinition version) {
        Series series = byDeployment.get(deployment(version));
        return (runs, index) -> series == null || series.evaluates(runs.partition(index));
    }

    /** Returns the series whose work a job's definition and all of its runs do, if there is one. */
    public Optional<Series> owner(RunDefinition job, Map<RunDefinition, Footprint> runs) {
        return related(job).stream()
                .filter(series ->
                        runs.entrySet().stream()
                                .allMatch(it -> series.covers(it.getKey(), it.getValue())))
                .findFirst();
    }

    /** Returns the series that may write what a source reads. */
    public Set<Series> writers(Node.Source source, String uri) {
        return found.computeIfAbsent(
                List.of(Place.pattern(uri), source.options().getOrDefault("query", List.of())),
                _ ->
                        feeding(source, place(uri)).stream()
                                .map(Write::series)
                                .collect(Collectors.toSet()));
    }

    /** Returns the series that may also write a dataset. */
    public Set<Series> writers(String uri) {
        return found.computeIfAbsent(
                List.of(Place.pattern(uri), Write.class),
                _ -> {
                    Place place = place(uri);
                    return writes.near(place)
                            .filter(it -> place.mayOverlap(it.place(), schemes))
                            .map(Write::series)
                            .collect(Collectors.toSet());
                });
    }

    /**
     * Returns the series that may read a dataset.
     *
     * @param named whether to return only those whose URI for it has a placeholder
     */
    public Set<Series> readers(String uri, boolean named) {
        return found.computeIfAbsent(
                List.of(Place.pattern(uri), named),
                _ -> {
                    Place place = place(uri);
                    return reads.near(place)
                            .filter(it -> !named || it.input().window().named())
                            .filter(it -> it.place().mayRead(it.input().source(), place, schemes))
                            .map(Read::series)
                            .collect(Collectors.toSet());
                });
    }

    /**
     * Returns when an omitted partition of a series last wrote; {@link Instant#MAX} if anything
     * other than a run has changed it.
     */
    public static Instant omittedUntil(Series series) {
        return series.changed > 0 ? Instant.MAX : series.omittedUntil();
    }
}
