package io.runink.support.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.api.run.Bindings;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares windows with an oracle that walks the time line in steps of a quarter of an hour. */
final class WindowTest {

    private static final List<ChronoUnit> UNITS =
            List.of(ChronoUnit.HOURS, ChronoUnit.DAYS, ChronoUnit.MONTHS);
    private static final List<String> NAMES = List.of("hour", "day", "month");
    private static final List<String> ZONES =
            List.of(
                    "UTC",
                    "Europe/Berlin",
                    "America/New_York",
                    "Asia/Kolkata",
                    "Australia/Lord_Howe",
                    "America/Santiago",
                    "Pacific/Auckland");

    /** The clocks of those zones change on these days. */
    private static final List<String> DAYS =
            List.of(
                    "2026-03-08",
                    "2026-03-29",
                    "2026-04-05",
                    "2026-09-06",
                    "2026-09-27",
                    "2026-10-04",
                    "2026-10-25",
                    "2026-11-01");

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final Duration STEP = Duration.ofMinutes(15);

    /** The keys of one unit and zone at each step of 2026 and the months around it. */
    private record Line(List<String> atStep, List<String> keys) {

        static Line of(int unit, ZoneId zone) {
            List<String> atStep =
                    Stream.iterate(Instant.parse("2025-10-01T00:00:00Z"), it -> it.plus(STEP))
                            .limit(96 * 550)
                            .map(it ->
                                    LocalDateTime.ofInstant(it, zone)
                                            .toString()
                                            .substring(0, 13 - 3 * unit))
                            .toList();
            return new Line(atStep, atStep.stream().distinct().toList());
        }
    }

    private final Map<String, Line> lines = new HashMap<>();

    private Line line(int unit, ZoneId zone) {
        return lines.computeIfAbsent(unit + "" + zone, _ -> Line.of(unit, zone));
    }

    @Test
    void aChangeConcernsExactlyThePartitionsWhoseWindowsOverlapIt() {
        for (int seed = 0; seed < (Boolean.getBoolean("runink.long") ? 10_000 : 150); seed++) {
            Random random = new Random(seed);
            ZoneId zone = ZoneId.of(ZONES.get(random.nextInt(ZONES.size())));
            ZoneId other = ZoneId.of(ZONES.get(random.nextInt(ZONES.size())));
            int unit = random.nextInt(3);
            int read = unit + random.nextInt(3 - unit);
            int from = random.nextInt(4) - 2;
            int to = from + random.nextInt(2);
            Window window =
                    new Window(
                            Stream.of(from, to)
                                    .map(it ->
                                            String.format(
                                                    Locale.ROOT, "{%s%+d}", NAMES.get(read), it))
                                    .toList(),
                            random.nextBoolean());
            int written = random.nextInt(3);
            Instant time =
                    Instant.parse(DAYS.get(random.nextInt(DAYS.size())) + "T00:00:00Z")
                            .plus(Duration.ofHours(random.nextInt(24) - 12));
            PartitionKey change =
                    PartitionKey.of(UNITS.get(written), LocalDateTime.ofInstant(time, other));

            List<String> changed = line(written, window.named() ? zone : other).atStep();
            Line source = line(read, zone);
            Set<String> wanted = new HashSet<>();
            at(changed, source.atStep(), Set.of(change.text()))
                    .forEach(key ->
                            IntStream.rangeClosed(from, to)
                                    .forEach(it ->
                                            wanted.add(
                                                    source.keys()
                                                            .get(
                                                                    source.keys().indexOf(key)
                                                                            - it))));
            if (wanted.isEmpty()) {
                // The reader's zone has no hour of that name.
                continue;
            }
            assertThat(window.partitions(TimeWindow.of(change, other), UNITS.get(unit), zone))
                    .as("seed %d: %s in %s, %s in %s", seed, window, zone, change, other)
                    .map(PartitionKey::text)
                    .isEqualTo(at(source.atStep(), line(unit, zone).atStep(), wanted));
        }
    }

    /** Returns the keys of one line at the steps at which another has any of the given keys. */
    private static List<String> at(List<String> line, List<String> result, Set<String> keys) {
        return IntStream.range(0, line.size())
                .filter(it -> keys.contains(line.get(it)))
                .mapToObj(result::get)
                .distinct()
                .toList();
    }

    @Test
    void offsetsSkipWhatTheClocksSkipAndCountARepeatedHourOnce() {
        assertThat(new PartitionKey("2026-03-29T03").fill("{hour-1} {hour-2} {day-1}", BERLIN))
                .isEqualTo("2026-03-29T01 2026-03-29T00 2026-03-28");
        assertThat(new PartitionKey("2026-03-29T01").fill("{hour+1}", BERLIN))
                .isEqualTo("2026-03-29T03");
        assertThat(new PartitionKey("2026-10-25T03").fill("{hour-1} {hour-2}", BERLIN))
                .isEqualTo("2026-10-25T02 2026-10-25T01");
        assertThat(new PartitionKey("2011-12-31").fill("{day-1}", ZoneId.of("Pacific/Apia")))
                .isEqualTo("2011-12-29");
    }

    @Test
    void bindingsKeepAZoneWheneverItChangesAPlaceholder() {
        Bindings none = new Bindings("", new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        String text = "{hour-999} {hour-1} {hour+999} {day-30}";
        for (int hours = 0; hours < 365 * 24; hours += 37) {
            PartitionKey key = PartitionKey.SAMPLE.plus(hours);
            assertThat(none.partitioned(key.text(), BERLIN).fill(text))
                    .isEqualTo(key.fill(text, BERLIN));
        }
        assertThat(none.partitioned("2026-03-29", BERLIN))
                .isEqualTo(none.partitioned("2026-03-29"));
    }

    @Test
    void aLargeOffsetFindsItsPartitionAndAnExtremeYearHasNone() {
        for (String name : List.of("{hour-999}", "{hour+999}", "{day-365}", "{month-999}")) {
            Window window = new Window(List.of(name), true);
            PartitionKey key = new PartitionKey("2026-04-01T05");
            assertThat(window.partitions(window.of(key, BERLIN), ChronoUnit.HOURS, BERLIN))
                    .contains(key)
                    .hasSizeLessThanOrEqualTo(31 * 24);
            TimeWindow first = TimeWindow.of(new PartitionKey("0000-01-01"), BERLIN);
            assertThat(window.partitions(first, ChronoUnit.HOURS, BERLIN)).isEmpty();
        }
    }
}
