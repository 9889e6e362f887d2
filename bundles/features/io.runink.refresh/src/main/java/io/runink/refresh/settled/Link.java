package io.runink.refresh.settled;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.api.files.Glob;
import io.runink.servicekit.history.PlainRuns;
import io.runink.support.partition.DeploymentDatasets.Input;
import io.runink.support.partition.DeploymentDatasets.Output;
import io.runink.support.partition.Window;
import java.util.List;
import java.util.function.IntPredicate;

/** An input of one series that may read an output of another. */
final class Link {
    final Series reader;
    final Series writer;
    private final Input input;
    private final Output output;
    private final boolean samePartition;

    Link(Series reader, Input input, Series writer, Output output) {
        this.reader = reader;
        this.input = input;
        this.writer = writer;
        this.output = output;
        this.samePartition = reader.unit == writer.unit && reader.isOwn(input.window());
    }

    /** Returns whether a past partition reads only what {@link #anyRead} says. */
    boolean aligned() {
        if (!writer.isOwn(output.window())) {
            return false;
        }
        return input.window().named()
                ? namedAlike()
                : reader.zone.normalized().equals(writer.zone.normalized());
    }

    /** Otherwise, the name of one partition's file could match that of another's. */
    private boolean namedAlike() {
        String read = input.uri();
        String written = output.uri();
        return output.window().named()
                && head(read).equals(head(written))
                && hasFixedKeys(read)
                && hasFixedKeys(written)
                && namesOnly(read, input.window())
                && namesOnly(written, output.window());
    }

    /**
     * States match whole names, even if a condition narrows the window to a part of one. With an
     * offset, the window may also lie outside the period that names its directory.
     */
    private static boolean namesOnly(String uri, Window window) {
        List<String> all = PartitionKey.placeholders(uri);
        return all.containsAll(window.placeholders())
                && (window.placeholders().containsAll(all)
                        || String.join("", all).chars().noneMatch(Character::isDigit));
    }

    /** Returns the text between the scheme and the first placeholder. */
    private static String head(String uri) {
        return uri.substring(
                uri.indexOf("://"), uri.indexOf(PartitionKey.placeholders(uri).getFirst()));
    }

    private static boolean hasFixedKeys(String uri) {
        List<String> placeholders = PartitionKey.placeholders(uri);
        String before = uri.substring(0, uri.lastIndexOf(placeholders.getLast()));
        return Glob.firstWildcard(PartitionKey.SAMPLE.fill(before)) < 0
                && PartitionKey.within(uri.substring(uri.indexOf(placeholders.getFirst())))
                        .isEmpty();
    }

    /** Returns whether any of the writer's partitions that a past partition reads passes a test. */
    boolean anyRead(int partition, IntPredicate test) {
        if (samePartition) {
            return test.test(partition);
        }
        Window window = input.window();
        TimeWindow hours = window.of(PlainRuns.key(reader.unit, partition), reader.zone);
        int last = PlainRuns.number(new PartitionKey(hours.last()).first(writer.unit));
        for (int it = PlainRuns.number(new PartitionKey(hours.first()).first(writer.unit));
                it <= last;
                it++) {
            if (test.test(it)) {
                return true;
            }
        }
        return false;
    }
}
