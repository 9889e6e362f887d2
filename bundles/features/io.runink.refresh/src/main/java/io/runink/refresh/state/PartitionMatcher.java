package io.runink.refresh.state;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.refresh.footprint.Footprint;
import io.runink.support.partition.Window;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides which partitions of two pipelines concern the same rows, as {@link Window} does for
 * triggers. Not thread-safe.
 */
final class PartitionMatcher {
    private final Map<String, TimeWindow> partitions = new HashMap<>();
    private final Map<List<String>, TimeWindow> converted = new HashMap<>();

    /** Returns whether a partition depends on a write of another to a shared table or directory. */
    boolean reads(Job reader, Footprint.Input input, Job writer, Footprint.Output output) {
        Footprint.Selection selection = input.selection();
        TimeWindow read = selection == null ? own(reader) : selection.hours();
        TimeWindow written =
                selection == null || output.hours() == null ? own(writer) : output.hours();
        if (selection == null
                ? written.first().equals(written.last())
                : !selection.named() && zoned(reader)) {
            written = convert(written, writer, reader);
        }
        boolean samePipeline =
                writer.definition().scenario().equals(reader.definition().scenario())
                        && writer.definition().herd().equals(reader.definition().herd());
        if (read.sharesKeys(written)) {
            return !samePipeline
                    || writer.definition().partition().compareTo(reader.definition().partition())
                            < 0;
        }
        // A source that does not select its period also reads all earlier ones.
        return !samePipeline
                && !reader.past
                && (selection == null || selection.cumulative())
                && written.first().compareTo(read.last()) <= 0;
    }

    /** Returns whether the partitions or placeholders of two jobs denote some of the same hours. */
    boolean overlap(Job reader, Job writer) {
        TimeWindow hours = hull(writer);
        return !reader.definition().partition().isEmpty()
                && hull(reader).sharesKeys(zoned(reader) ? convert(hours, writer, reader) : hours);
    }

    private static boolean zoned(Job job) {
        return job.deployed().filter(it -> Window.zoned(it.deployment().trigger())).isPresent();
    }

    private static TimeWindow hull(Job job) {
        return new TimeWindow(job.footprint().firstHour(), job.footprint().lastHour(), "");
    }

    private TimeWindow own(Job job) {
        return partitions.computeIfAbsent(
                job.definition().partition(),
                it ->
                        PartitionKey.parse(it)
                                .map(key -> TimeWindow.of(key, ZoneOffset.UTC))
                                .orElse(new TimeWindow(it, it, "")));
    }

    /** A manual run has no schedule and so no zone. Its partition is matched by its key. */
    private TimeWindow convert(TimeWindow hours, Job from, Job to) {
        return from.zone.equals(to.zone)
                        || from.zone.isEmpty()
                        || to.zone.isEmpty()
                        || hours.first().isEmpty()
                ? hours
                : converted.computeIfAbsent(
                        List.of(hours.first(), hours.last(), from.zone, to.zone),
                        _ ->
                                new TimeWindow(hours.first(), hours.last(), from.zone)
                                        .in(ZoneId.of(to.zone)));
    }
}
