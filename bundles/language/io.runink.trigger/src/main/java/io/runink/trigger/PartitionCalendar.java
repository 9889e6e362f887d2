package io.runink.trigger;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Trigger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The partitions of a deployment: the hours, days or months of its zone in which it is due.
 *
 * @param schedule the schedule without its spread, which must not move a run into the next day
 * @param delay the delay that the spread adds to each scheduled time
 */
record PartitionCalendar(Schedule schedule, Duration delay, ZoneId zone, ChronoUnit unit) {

    /** Returns the calendar of a deployment; empty if it has no partitions. */
    static Optional<PartitionCalendar> of(Deployment deployment) {
        Partition partition = deployment.rules().partition();
        if (partition == Partition.NONE) {
            return Optional.empty();
        }
        Trigger trigger = deployment.trigger();
        ZoneId zone = ZoneId.of(trigger.zone());
        return Optional.of(
                new PartitionCalendar(
                        trigger.clock() ? ScheduleParser.parse(trigger) : each(partition, zone),
                        TriggerRules.delay(deployment.key(), trigger),
                        zone,
                        partition.unit()));
    }

    /** Returns a schedule with every partition, for deployments without a clock trigger. */
    private static Schedule each(Partition partition, ZoneId zone) {
        String begins =
                switch (partition) {
                    case HOUR -> "0 * * * *";
                    case DAY -> "0 0 * * *";
                    case MONTH -> "0 0 1 * *";
                    case NONE -> throw new IllegalArgumentException("no partitions");
                };
        return new CronSchedule(CronParser.parse(begins), zone);
    }

    /** Returns the partition of the run for a scheduled time. */
    PartitionKey at(Instant moment) {
        Instant planned = moment.minus(delay);
        boolean clock = schedule.next(planned.minusNanos(1)).equals(planned);
        return key(clock ? planned : moment);
    }

    private PartitionKey key(Instant moment) {
        return PartitionKey.of(unit, LocalDateTime.ofInstant(moment, zone));
    }

    /**
     * Returns the first partition, from the given one on, in which the deployment is due.
     *
     * @param until the latest scheduled time to consider
     */
    Optional<PartitionKey> atOrAfter(PartitionKey partition, Instant until) {
        Instant start = partition.start().atZone(zone).toInstant();
        Instant moment = schedule.next(start.minusNanos(1));
        return moment.plus(delay).isAfter(until) ? Optional.empty() : Optional.of(key(moment));
    }
}
