package io.runink.trigger;

import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Due;
import io.runink.api.deploy.Listing;
import io.runink.api.deploy.Partitions;
import io.runink.api.deploy.Trigger;
import io.runink.api.deploy.Triggers;
import io.runink.api.deploy.Triggers.TriggerInputs;
import io.runink.api.error.Outcome;
import io.runink.api.run.QueuedRun;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** Evaluates everything that starts deployments: scheduled times and trigger events. */
final class TriggerRules implements Triggers {

    @Override
    public Outcome<Trigger> check(Trigger trigger) {
        return ScheduleParser.check(trigger);
    }

    @Override
    public List<ZonedDateTime> next(String deployment, Trigger trigger, Instant after, int count) {
        if (!trigger.clock()) {
            return List.of();
        }
        Schedule schedule = schedule(deployment, trigger);
        ZoneId zone = ZoneId.of(trigger.zone());
        return Stream.iterate(schedule.next(after), schedule::next)
                .limit(count)
                .map(it -> it.atZone(zone))
                .toList();
    }

    @Override
    public Partitions partitions() {
        return new BackfillRules();
    }

    @Override
    public Due due(
            Deployed deployed,
            Collection<QueuedRun> open,
            Map<String, Listing> files,
            Instant now) {
        return evaluate(deployed, open, files, null, now);
    }

    @Override
    public Due due(
            Deployed deployed,
            Collection<QueuedRun> open,
            Map<String, Listing> files,
            TriggerInputs inputs,
            Instant now) {
        return evaluate(deployed, open, files, inputs, now);
    }

    private static Due evaluate(
            Deployed deployed,
            Collection<QueuedRun> open,
            Map<String, Listing> files,
            @Nullable TriggerInputs inputs,
            Instant now) {
        Deployment deployment = deployed.deployment();
        Trigger trigger = deployment.trigger();
        Schedule schedule = trigger.clock() ? schedule(deployment.key(), trigger) : Schedule.NEVER;
        Due due = ScheduleRules.due(deployed, schedule, open, files, inputs, now);
        return Instant.MAX.equals(due.next())
                ? new Due(due.moments(), due.start(), due.replaced(), null)
                : due;
    }

    private static Schedule schedule(String deployment, Trigger trigger) {
        Schedule schedule = ScheduleParser.parse(trigger);
        Duration delay = delay(deployment, trigger);
        return delay.isZero() ? schedule : schedule.delayed(delay);
    }

    /** Returns a deployment's delay within its spread. */
    static Duration delay(String deployment, Trigger trigger) {
        long spread = trigger.spread().toSeconds();
        return spread <= 0 ? Duration.ZERO : Duration.ofSeconds(hash(deployment) % spread);
    }

    /** Must be stable across nodes and versions, because it determines when a deployment is due. */
    private static long hash(String deployment) {
        CRC32 hash = new CRC32();
        hash.update(deployment.getBytes(StandardCharsets.UTF_8));
        return hash.getValue();
    }
}
