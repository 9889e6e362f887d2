package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Due;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.plan.Resources;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import io.runink.control.backfill.BackfillRuns;
import io.runink.control.error.ControlError;
import io.runink.schedule.SchedulerComponent;
import io.runink.trigger.TriggersComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Simulates a node with capacity for four runs, on which an hourly deployment stays on schedule
 * while another is backfilled. Only the clock and the agent are simulated: a run finishes after a
 * few minutes.
 */
final class BackfillRunsTest {

    /** One year or, in long runs, more days than the Barn retains runs. */
    private static final int DAYS = Boolean.getBoolean("runink.long") ? 10_000 : 365;

    private static final int TOGETHER = 8;
    private static final PartitionKey LAST = new PartitionKey("2025-12-31");
    private static final PartitionKey FIRST = LAST.plus(1 - DAYS);
    private static final AgentCapacity NODE =
            new AgentCapacity(
                    "n1", 4 * Resources.STANDARD.memoryBytes(), 4 * Resources.STANDARD.cpuMillis());

    private final InMemoryBarn memory = new InMemoryBarn();
    private final Random random = new Random(7);
    private final CrashingBarn barn = new CrashingBarn(memory, random, 2);
    private final Map<String, Instant> ends = new HashMap<>();
    private final List<Long> waits = new ArrayList<>();
    private final Map<String, Integer> complete = new HashMap<>();
    private final Set<String> failed = new TreeSet<>();
    private Instant now = Samples.START;
    private int failures = 5;
    private DueRuns live = live();
    private BackfillRuns past = past();

    @BeforeEach
    void deploy() {
        memory.submit(Samples.herd("farm"));
        for (Deployment each :
                List.of(Samples.deployment("farm", "live"), Samples.daily("farm", "settle"))) {
            memory.submit(new BarnCommand.PutDeployment(on(memory.node(), each), now));
        }
    }

    private static Deployment on(String node, Deployment deployment) {
        return deployment.placedOn(node);
    }

    private DueRuns live() {
        return new DueRuns(
                barn,
                new TriggersComponent(),
                _ -> Map.of(),
                (_, _) -> Optional.empty(),
                this::prepared,
                () -> now,
                random);
    }

    private BackfillRuns past() {
        return new BackfillRuns(
                barn, new TriggersComponent().partitions(), this::prepared, () -> now, random);
    }

    private BarnCommand.EnqueueRun prepared(
            Deployment deployment, Due.Start start, String run, Instant at) {
        return Samples.enqueue(run, deployment.name(), start.moment());
    }

    private BarnCommand.EnqueueRun prepared(
            Backfill backfill, Deployment of, PartitionKey partition, String run, Instant at) {
        if (partition.equals(FIRST.plus(3)) && failures > 0) {
            failed.add(partition.text());
            throw ControlError.SOURCE.exception("no file for " + partition, "add it");
        }
        return Samples.enqueue(run, of.name(), partition, backfill.id());
    }

    private void ask(String id) {
        Deployed settle =
                Objects.requireNonNull(
                        memory.image().automation().deployments().get("farm/settle"));
        memory.submit(
                new BarnCommand.OpenBackfill(
                        new Backfill(id, settle.deployment(), FIRST, LAST, TOGETHER, false, now)));
    }

    private Backfill backfill(String id) {
        return Objects.requireNonNull(memory.image().automation().backfills().get(id));
    }

    @Test
    void aYearIsBackfilledWhileALiveDeploymentKeepsItsSchedule() {
        ask("b1");
        while (complete.size() < DAYS / 2) {
            minute("b1");
        }
        memory.submit(new BarnCommand.StopBackfill("b1", true));
        for (int i = 0; i < 60; i++) {
            minute("b1");
        }
        int half = complete.size();
        assertThat(memory.image().automation().open(backfill("b1"))).isEmpty();
        for (int i = 0; i < 600; i++) {
            minute("b1");
        }
        assertThat(complete).as("stopped").hasSize(half);

        memory.submit(new BarnCommand.StopBackfill("b1", false));
        finish("b1");

        assertThat(failed).hasSize(6);
        assertThat(backfill("b1").failed().keys().map(PartitionKey::text))
                .containsExactlyElementsOf(failed);
        assertThat(backfill("b1").reasons().get(FIRST.plus(3).text()))
                .startsWith("RNK-CONTROL-003");
        assertThat(backfill("b1").done()).isEqualTo(DAYS - 6);
        assertThat(waits).hasSizeGreaterThan(DAYS / 50);
        Collections.sort(waits);
        assertThat(waits.get(waits.size() * 9 / 10)).as("minutes that live runs waited").isZero();
        // If two are due together, one starts and the other waits for a run to finish.
        assertThat(waits.getLast()).isLessThan(10);

        // Repeating the request runs the remaining partitions, and none twice.
        ask("b2");
        finish("b2");

        assertThat(backfill("b2").done()).isEqualTo(6);
        assertThat(backfill("b1").failed().isEmpty()).as("made up for").isTrue();
        assertThat(complete).hasSize(DAYS);
        assertThat(complete.values()).allMatch(it -> it == 1);
    }

    private void finish(String id) {
        for (int i = 0; i < DAYS * 20 && !ended(id); i++) {
            minute(id);
        }
        assertThat(ended(id)).isTrue();
        failures = 0;
    }

    private boolean ended(String id) {
        return backfill(id).decided() && memory.image().automation().open(backfill(id)).isEmpty();
    }

    /** Simulates a minute in which the server may crash at any command and restart. */
    private void minute(String id) {
        now = now.plus(Duration.ofMinutes(1));
        end();
        try {
            live.look();
            past.look();
        } catch (CrashingBarn.Crash e) {
            live = live();
            past = past();
            barn.percent(0);
            live.look();
            past.look();
            barn.percent(2);
        }
        new Dispatcher(memory, new SchedulerComponent(), NODE, () -> now).look(_ -> true);
        BarnImage image = memory.image();
        for (Assignment running : image.running()) {
            if (ends.putIfAbsent(running.run(), now.plus(Duration.ofMinutes(1 + random.nextInt(9))))
                    == null) {
                QueuedRun queued = image.automation().queue().get(running.run());
                if (queued != null && queued.backfill().isEmpty()) {
                    waits.add(Duration.between(Instant.parse(queued.moment()), now).toMinutes());
                }
            }
        }
        Backfill backfill = backfill(id);
        assertThat(image.automation().open(backfill)).hasSizeLessThanOrEqualTo(TOGETHER);
        if (!backfill.stopped() && !backfill.decided()) {
            assertThat(image.running())
                    .as("the backfill has a run at work")
                    .anyMatch(it -> !it.partition().isEmpty());
        }
    }

    private void end() {
        Set<String> due = new HashSet<>(ends.keySet());
        due.removeIf(it -> Objects.requireNonNull(ends.get(it)).isAfter(now));
        for (String run : due) {
            ends.remove(run);
            String partition = Objects.requireNonNull(memory.image().runs().get(run)).partition();
            boolean fails = !partition.isEmpty() && failures > 0 && random.nextInt(20) == 0;
            memory.submit(Samples.end(run, fails ? RunStatus.FAILED : RunStatus.COMPLETED));
            if (fails) {
                failures--;
                failed.add(partition);
            } else if (!partition.isEmpty()) {
                complete.merge(partition, 1, Integer::sum);
            }
        }
    }

    @Test
    void aBackfillWaitsForAnotherRunOfItsPartitionAndThenSkipsIt() {
        barn.percent(0);
        BarnCommand.EnqueueRun manual = Samples.enqueue("r1", "settle", FIRST, "");
        memory.submit(manual);
        ask("b1");
        past.look();
        assertThat(memory.image().runs()).containsOnlyKeys("r1");

        memory.submit(new BarnCommand.Assign(manual.queued().assignment()));
        memory.submit(Samples.end("r1", RunStatus.COMPLETED));
        past.look();
        assertThat(memory.image().waiting())
                .hasSize(TOGETHER)
                .noneMatch(it -> it.assignment().partition().equals(FIRST.text()));
    }
}
