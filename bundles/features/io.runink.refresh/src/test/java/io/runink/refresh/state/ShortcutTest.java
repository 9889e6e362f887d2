package io.runink.refresh.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Triggers;
import io.runink.api.run.Bindings;
import io.runink.api.scheme.Schemes;
import io.runink.refresh.footprint.ExpectedPartitions;
import io.runink.refresh.footprint.Footprint;
import io.runink.refresh.footprint.InputFiles;
import io.runink.refresh.footprint.RecordedChanges;
import io.runink.refresh.settled.FileStamps;
import io.runink.refresh.settled.Series;
import io.runink.refresh.settled.SettledPartitions;
import io.runink.service.history.RunGroup;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.history.RunGroups;
import io.runink.servicekit.testing.FakeCatalog;
import io.runink.trigger.TriggersComponent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the states without the settled partitions with those of a complete evaluation. */
final class ShortcutTest {
    private static final int HISTORIES =
            Integer.getInteger("states.histories", Boolean.getBoolean("runink.long") ? 5_000 : 150);

    private static final Triggers TRIGGERS = new TriggersComponent();

    @TempDir static Path inbox;

    @BeforeAll
    static void deliverFiles() throws IOException {
        for (int i = 0; i < RandomHistory.HOURS; i++) {
            Files.writeString(inbox.resolve(RandomHistory.FIRST.plus(i) + ".csv"), "x");
        }
    }

    @Test
    void omittingTheSettledPartitionsChangesNoState() {
        int all = 0;
        int omitted = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            Comparison it = new Comparison(new RandomHistory(seed, inbox, false));
            all += it.complete.size();
            omitted += it.omitted();
        }
        assertThat(omitted).as("omitted of %d", all).isGreaterThan(all / 4);
    }

    @Test
    void bothEvaluationsGiveTheSamePartitionsAState() {
        int omitted = 0;
        for (int seed = 0; seed < HISTORIES / 50; seed++) {
            omitted += new Comparison(new RandomHistory(seed, inbox, true)).omitted();
        }
        assertThat(omitted).isGreaterThan(ExpectedPartitions.PARTITIONS_MAX);
    }

    @Test
    void plainRunsExpandToTheirOriginalGroups() {
        for (int seed = 0; seed < HISTORIES / 10; seed++) {
            FakeCatalog catalog = new FakeCatalog(new RandomHistory(seed, inbox, false).runs);
            RunGroups stored = RunGroups.of(catalog.summarize(RunGroups.ALL, List.of()).values());
            List<RunGroup> expanded =
                    new RunGroups.Details()
                            .addTo(stored.outlines(_ -> (_, _) -> true), catalog::recorded);
            assertThat(stored.plain()).isNotEmpty();
            assertThat(describe(expanded))
                    .isEqualTo(
                            describe(catalog.summarize(RunGroup.ALL, List.of()).values().values()));
        }
    }

    /** Timelines have arrays, which are compared by identity. */
    private static Map<RunDefinition, List<Object>> describe(Collection<RunGroup> groups) {
        Map<RunDefinition, List<Object>> all = new HashMap<>();
        for (RunGroup it : groups) {
            all.put(
                    it.definition(),
                    List.of(
                            it.runs().toList(),
                            it.changed(),
                            it.first(),
                            it.partial(),
                            it.periods().from(RunGroup.NEVER).toList(),
                            it.failures().from(RunGroup.NEVER).toList(),
                            it.scheduled()));
        }
        return all;
    }

    private static final class Comparison {
        private final RandomHistory history;
        private final Map<RunDefinition, Optional<Footprint>> footprints = new HashMap<>();
        private final RecordedChanges records;
        private final Map<Job, JobState> complete;

        Comparison(RandomHistory history) {
            this.history = history;
            this.records =
                    new RecordedChanges(history.records.records(), Schemes.RELEASED, (_, _) -> "");
            Map<RunDefinition, RunGroup> groups = new HashMap<>();
            history.runs.forEach(it -> RunGroup.ALL.add(it, groups));
            this.complete = states(graph(List.copyOf(groups.values()), _ -> Optional.empty()));
        }

        /** Checks the states, and returns the number of jobs that were not evaluated. */
        int omitted() {
            Map<List<String>, JobState> found = new HashMap<>();
            states(shortened()).forEach((job, state) -> found.put(job.key(), state));
            int omitted = 0;
            for (Map.Entry<Job, JobState> entry : complete.entrySet()) {
                Job job = entry.getKey();
                JobState state = found.remove(job.key());
                omitted += state == null ? 1 : 0;
                assertThat(describe(state == null && job.past ? JobState.CURRENT : state))
                        .as(() -> job.key() + " after " + String.join("\n", history.events))
                        .isEqualTo(describe(entry.getValue()));
            }
            assertThat(found).as("%s", history.events).isEmpty();
            return omitted;
        }

        private static List<Object> describe(@Nullable JobState state) {
            return state == null
                    ? List.of()
                    : List.of(state.cause(), state.reason(), Set.copyOf(state.missed()));
        }

        private JobGraph shortened() {
            Map<RunDefinition, RunGroups.Part> summary = new HashMap<>();
            history.runs.forEach(it -> RunGroups.ALL.add(it, summary));
            RunGroups runs = RunGroups.of(summary);
            List<Series.Candidate> candidates =
                    history.pipelines.stream()
                            .filter(it -> it.unit() != Partition.NONE)
                            .map(it ->
                                    new Series.Candidate(
                                            history.deployed(it),
                                            version(it),
                                            it.datasets(),
                                            () -> history.available(it)))
                            .toList();
            SettledPartitions settled =
                    new SettledPartitions(
                            candidates, runs, this::footprint, this::detailed, Schemes.RELEASED);
            history.rejected.forEach(it -> RunDefinition.of(it.run()).ifPresent(settled::unsettle));
            try (FileStamps files = new FileStamps(FileStamps.UNWATCHED_MAX)) {
                settled.settle(() -> TRIGGERS, List.of(), records, files, history.end());
            }
            return Shortcut.graph(
                    settled,
                    () ->
                            graph(
                                    detailed(runs.outlines(settled::runs)),
                                    it -> settled.partitions(it.deployment())));
        }

        private List<RunGroup> detailed(Collection<RunGroup> groups) {
            return new RunGroups.Details().addTo(groups, new FakeCatalog(history.runs)::recorded);
        }

        private static RunDefinition version(RandomPipeline it) {
            Bindings none = new Bindings("", new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
            return new RunDefinition(
                    "shop", it.name(), it.name(), RandomPipeline.LATEST, "/", none, false);
        }

        private Optional<Footprint> footprint(RunDefinition run) {
            return footprints.computeIfAbsent(
                    run,
                    _ ->
                            Stream.concat(history.pipelines.stream(), history.removed.stream())
                                    .filter(it -> it.name().equals(run.scenario()))
                                    .findFirst()
                                    .flatMap(it -> it.footprint(run)));
        }

        private JobGraph graph(
                List<RunGroup> runs, Function<Deployed, Optional<List<String>>> selection) {
            List<Job> expected = new ArrayList<>();
            for (RandomPipeline pipeline : history.pipelines) {
                Deployed deployed = history.deployed(pipeline);
                List<RunGroup> own =
                        runs.stream()
                                .filter(it -> it.definition().deployment().equals(pipeline.name()))
                                .toList();
                ExpectedPartitions all = new ExpectedPartitions(deployed, TRIGGERS, false);
                for (String partition :
                        selection
                                .apply(deployed)
                                .orElseGet(() ->
                                        all.of(own, List.of(), history.available(pipeline)))) {
                    RunDefinition definition = version(pipeline).in(partition, ZoneOffset.UTC);
                    Job job = new Job(definition, footprint(definition).orElseThrow(), deployed);
                    job.complete =
                            PartitionKey.parse(partition)
                                    .filter(deployed.complete()::contains)
                                    .isPresent();
                    job.accepted.addAll(history.accepted.getOrDefault(pipeline.name(), List.of()));
                    expected.add(job);
                }
            }
            Jobs jobs = new Jobs(expected, runs, this::footprint, Schemes.RELEASED);
            history.rejected.forEach(jobs::addRejected);
            return new JobGraph(jobs.all(), Schemes.RELEASED, records);
        }

        private static Map<Job, JobState> states(JobGraph graph) {
            return JobState.ofJobs(graph, StateRules.of(graph, InputFiles::differ), _ -> true);
        }
    }
}
