package io.runink.refresh.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.api.deploy.Trigger;
import io.runink.api.run.Bindings;
import io.runink.api.scheme.Schemes;
import io.runink.barn.state.testing.Samples;
import io.runink.refresh.footprint.Footprint;
import io.runink.service.run.RunDefinition;
import io.runink.support.partition.Window;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PartitionMatcherTest {
    private static final String TABLE = "postgres://localhost/shop/orders";

    @ParameterizedTest
    @CsvSource({
        "2026-12-05, UTC, {day}, false, 2026-12-05T23, UTC, true",
        "2026-12-05, UTC, {day}, false, 2026-12-04T23, UTC, false",
        "2026-12-05, UTC, {day}, true, 2026-12-04T23, UTC, true",
        "2026-12-05, UTC, '', false, 2026-12-04T23, UTC, true",
        "2026-12-05, UTC, '', false, 2026-12-06T00, UTC, false",
        "2026-12-05, UTC, {day-1}, false, 2026-12-04, UTC, true",
        "2026-12-05, UTC, {day-1}, false, 2026-12-05, UTC, false",
        "2026-12-05, Europe/Berlin, {day}, false, 2026-12-04T23, UTC, true",
        "2026-12-05, Europe/Berlin, {day}, false, 2026-12-05T23, UTC, false",
        "2026-12-05, Europe/London, {day}, false, 2026-12-06, Asia/Tokyo, true",
        "2026-12-05, UTC, {day}, false, 2026-12-06, Asia/Tokyo, false",
        "2026-12-05, Europe/London, '', false, 2026-12-06, Asia/Tokyo, false"
    })
    void theLatestPartitionReadsTheWritesInItsWindow(
            String partition,
            String zone,
            String placeholder,
            boolean cumulative,
            String written,
            String writerZone,
            boolean reads) {
        TimeWindow hours =
                new Window(List.of(placeholder), false)
                        .of(new PartitionKey(partition), ZoneId.of(zone));
        Footprint.Input input =
                new Footprint.Input(
                        new Node.Source("in", TABLE, "Row", true),
                        TABLE,
                        Schemes.RELEASED.of(TABLE),
                        false,
                        false,
                        false,
                        Footprint.Reference.NONE,
                        placeholder.isEmpty()
                                ? null
                                : new Footprint.Selection(hours, false, cumulative));
        Job writer = job("writer", written, writerZone);

        assertThat(
                        new PartitionMatcher()
                                .reads(
                                        job("reader", partition, zone),
                                        input,
                                        writer,
                                        writer.footprint().outputs().getFirst()))
                .isEqualTo(reads);
    }

    private static Job job(String name, String partition, String zone) {
        Trigger trigger = new Trigger("", zone, Duration.ZERO, List.of(TABLE), List.of(), "");
        Bindings bindings =
                new Bindings(partition, new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        return new Job(
                new RunDefinition("farm", name, name, name, "/", bindings, false),
                Footprint.reported(Map.of("out", TABLE)),
                new Deployed(
                        Samples.deployment("farm", name, trigger),
                        false,
                        Samples.START,
                        Moments.after(Samples.START)));
    }
}
