package io.runink.service.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.json.Json;
import io.runink.service.history.RunGroup.Period;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class TimelineTest {

    @Test
    void agreesWithASortedSetAfterItIsStored() {
        Random random = new Random(1);
        NavigableSet<Period> expected =
                new TreeSet<>(Comparator.comparing(Period::from).thenComparing(Period::until));
        Timeline built = Timeline.EMPTY;
        for (int i = 0; i < 5_000; i++) {
            Instant from = Instant.ofEpochSecond(random.nextInt(1_000), 7);
            Period period = new Period(from, from.plusNanos(random.nextInt(3)));
            expected.add(period);
            built = built.with(period);
        }
        Timeline stored = Json.read(Json.bytes(built), Timeline.class);

        assertThat(stored.from(Instant.MIN).toList()).isEqualTo(List.copyOf(expected));
        for (int second = 0; second <= 1_000; second++) {
            Period key = new Period(Instant.ofEpochSecond(second, 7), Instant.MIN);
            assertThat(stored.before(key.from()).orElse(null)).isEqualTo(expected.lower(key));
            assertThat(stored.from(key.from()).findFirst().orElse(null))
                    .isEqualTo(expected.higher(key));
        }
    }
}
