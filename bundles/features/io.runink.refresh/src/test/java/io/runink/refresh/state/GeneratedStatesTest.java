package io.runink.refresh.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.scheme.Schemes;
import io.runink.dataset.WriteEffect;
import io.runink.refresh.state.SimulatedPipeline.Reads;
import io.runink.refresh.state.SimulatedPipeline.Shape;
import io.runink.service.refresh.DatasetState;
import io.runink.service.run.RunDefinition;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Applies random loads, late partitions, replays, runs and refreshes to chains of simulated
 * pipelines. A current dataset must equal a rebuild, and refreshing must make all datasets current.
 */
final class GeneratedStatesTest {

    private static final int HISTORIES =
            Integer.getInteger(
                    "states.histories", Boolean.getBoolean("runink.long") ? 50_000 : 300);

    @Test
    void currentDatasetsEqualARebuildAndRefreshesConverge() {
        for (int seed = 0; seed < HISTORIES; seed++) {
            new History(seed).play();
        }
    }

    private static final class History {
        private static final int DAYS = 5;
        private static final int STEPS_MAX = 100;
        private static final int IDLE_RUNS = 40;

        private final Random random;
        private final List<String> events = new ArrayList<>();
        private final Map<String, SimulatedPipeline> pipelines = new LinkedHashMap<>();
        private final List<SimulatedPipeline> readers = new ArrayList<>();
        private final List<Runnable> repairs = new ArrayList<>();
        private final SimulatedPipeline load;
        private final SimulatedPipeline reference;
        private Instant now = Instant.EPOCH;

        History(int seed) {
            random = new Random(new SplittableRandom(seed).nextLong());
            events.add("seed " + seed);
            reference =
                    add("reference", new Shape(Reads.ALL, WriteEffect.UPSERT, false, false), null);
            load =
                    add(
                            "load",
                            new Shape(Reads.ALL, WriteEffect.UPSERT, random.nextBoolean(), false),
                            null);
            for (String name : List.of("first", "second", "third")) {
                readers.add(add(name, shape(), readers.isEmpty() ? load : readers.getLast()));
            }
        }

        private Shape shape() {
            boolean joins = random.nextInt(3) == 0;
            // Following the changes of a table that every run replaces would duplicate by design.
            Reads reads =
                    random.nextBoolean()
                                    && readers.stream()
                                            .noneMatch(it -> it.shape.reads() == Reads.ALL)
                            ? Reads.CHANGED
                            : Reads.NEW;
            return switch (random.nextInt(4)) {
                case 0 -> new Shape(Reads.ALL, WriteEffect.REPLACE, false, joins);
                case 1 -> new Shape(Reads.DAY, WriteEffect.REPLACE_PART, true, joins);
                case 2 -> new Shape(reads, WriteEffect.UPSERT, random.nextBoolean(), joins);
                default -> new Shape(reads, WriteEffect.APPEND, random.nextBoolean(), joins);
            };
        }

        private SimulatedPipeline add(
                String name, Shape shape, @Nullable SimulatedPipeline source) {
            SimulatedPipeline it =
                    new SimulatedPipeline(
                            name, shape, source, reference, () -> now = now.plusSeconds(1));
            pipelines.put(name, it);
            events.add(it.toString());
            return it;
        }

        void play() {
            deliver(reference, 0);
            for (int day = 1; day <= DAYS; day++) {
                int today = day;
                if (load.shape.daily() && random.nextInt(5) == 0) {
                    repairs.add(() -> deliver(load, today));
                } else {
                    deliver(load, day);
                }
                for (SimulatedPipeline reader : readers) {
                    if (random.nextInt(4) == 0) {
                        repair();
                    }
                    run(reader, day, false);
                }
                for (int steps = random.nextInt(4); steps > 0; steps--) {
                    step();
                }
            }
            while (!repairs.isEmpty()) {
                repair();
                step();
            }
            for (int steps = 0; step(); steps++) {
                assertThat(steps).as("%s", events).isLessThan(STEPS_MAX);
            }
            assertThat(states().values())
                    .as("%s", events)
                    .allMatch(it -> it.state() == DatasetState.CURRENT);

            // Runs that change nothing must not reopen what was settled.
            SimulatedPipeline last = readers.getLast();
            for (int i = 0; i < IDLE_RUNS; i++) {
                last.run(DAYS, false);
            }
            assertThat(step()).as("%s", events).isFalse();
        }

        /** Loads the three rows of a day, of which one may be rejected. */
        private void deliver(SimulatedPipeline loader, int day) {
            int first = day * SimulatedPipeline.ROWS_PER_DAY;
            List<Integer> rows = new ArrayList<>(List.of(first, first + 1, first + 2));
            Integer rejected =
                    random.nextInt(3) == 0 ? rows.remove(/* index */ random.nextInt(3)) : null;
            events.add(loader.name + " " + rows);
            Instant at = loader.write(day, rows, false, null);
            if (rejected != null) {
                repairs.add(() -> {
                    events.add("replay " + rejected);
                    loader.write(day, List.of(rejected), false, at);
                });
            }
        }

        private void run(SimulatedPipeline pipeline, int day, boolean again) {
            boolean defers = !again && random.nextInt(6) == 0;
            events.add((defers ? "defer " : "run ") + pipeline.name + " " + day);
            if (defers) {
                pipeline.runDeferring(day);
            } else {
                pipeline.run(day, again);
            }
        }

        private void repair() {
            if (!repairs.isEmpty()) {
                repairs.remove(random.nextInt(repairs.size())).run();
            }
        }

        /** Checks the states, and takes the next step of a refresh, if there is one. */
        private boolean step() {
            Map<Job, JobState> states = states();
            readers.forEach(it -> check(it, states));
            for (Map.Entry<Job, JobState> entry : states.entrySet()) {
                JobState state = entry.getValue();
                if (state.due() || state.cause() == JobState.Cause.UNCORRECTABLE) {
                    refresh(entry.getKey(), state);
                    return true;
                }
            }
            return false;
        }

        private void refresh(Job job, JobState state) {
            SimulatedPipeline it = pipeline(job.definition());
            String partition = job.definition().partition();
            boolean again = state.cause() == JobState.Cause.REPAIR_BEHIND_BOOKMARK;
            events.add("refresh " + it.name + " " + partition + " " + state.cause());
            boolean duplicates = again && it.shape.writes() == WriteEffect.APPEND;
            if (state.acceptable() && (!state.due() || (duplicates && random.nextBoolean()))) {
                it.correctAndAccept();
            } else {
                if (duplicates) {
                    it.empty();
                }
                assertThat(job.superseded()).as("%s", events).isFalse();
                run(
                        it,
                        partition.isEmpty() ? 0 : LocalDate.parse(partition).getDayOfMonth(),
                        again);
            }
        }

        private void check(SimulatedPipeline pipeline, Map<Job, JobState> states) {
            if (states.entrySet().stream()
                    .filter(it -> it.getKey().definition().scenario().equals(pipeline.name))
                    .allMatch(it -> it.getValue().state() == DatasetState.CURRENT)) {
                assertThat(pipeline.rows)
                        .as("%s after %s", pipeline.name, events)
                        .containsExactlyInAnyOrderElementsOf(pipeline.rebuilt());
            }
        }

        private SimulatedPipeline pipeline(RunDefinition run) {
            return Objects.requireNonNull(pipelines.get(run.scenario()));
        }

        private Map<Job, JobState> states() {
            Jobs jobs =
                    new Jobs(
                            List.of(),
                            pipelines.values().stream()
                                    .flatMap(it -> it.runs.values().stream())
                                    .toList(),
                            it -> Optional.of(pipeline(it).footprint(it.partition())),
                            Schemes.RELEASED);
            jobs.all().forEach(it -> it.accepted.addAll(pipeline(it.definition()).accepted));
            return Evaluation.ofJobs(jobs.all());
        }
    }
}
