package io.runink.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.PartitionKey;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class PeriodsTest {
    private static final PartitionKey START = new PartitionKey("2027-01-30T00");
    private static final int HOURS = 5 * 24;

    @Test
    void operationsAgreeWithSetsOfHours() {
        Random random = new Random(1);
        for (int trial = 0; trial < 200; trial++) {
            BitSet one = hours(random);
            BitSet other = hours(random);
            BitSet sum = (BitSet) one.clone();
            sum.or(other);
            BitSet rest = (BitSet) one.clone();
            rest.andNot(other);
            BitSet both = (BitSet) one.clone();
            both.and(other);

            assertThat(periods(one).plus(periods(other))).isEqualTo(periods(sum));
            assertThat(periods(one).minus(periods(other))).isEqualTo(periods(rest));
            assertThat(periods(one).within(periods(other))).isEqualTo(periods(both));
            assertThat(periods(one).overlaps(periods(other))).isEqualTo(one.intersects(other));
        }
    }

    private static BitSet hours(Random random) {
        BitSet hours = new BitSet();
        for (int i = random.nextInt(5); i > 0; i--) {
            int first = random.nextInt(HOURS);
            hours.set(first, first + 1 + random.nextInt(20));
        }
        return hours;
    }

    private static Periods periods(BitSet hours) {
        return hours.stream()
                .mapToObj(it -> Periods.of(START.plus(it)))
                .reduce(Periods.NONE, Periods::plus);
    }

    @Test
    void theWholeDatasetRemainsUntilAllOfItIsRemoved() {
        Periods day = Periods.of("2027-01-05");

        assertThat(Periods.ALL.minus(day)).isEqualTo(Periods.ALL);
        assertThat(Periods.ALL.within(day)).isEqualTo(Periods.NONE);
        assertThat(day.minus(Periods.ALL)).isEqualTo(Periods.NONE);
        assertThat(Periods.ALL.overlaps(day)).isTrue();
        assertThat(Periods.ALL.overlaps(Periods.NONE)).isFalse();
    }

    @Test
    void rangesAreDescribedInTheirCoarsestGrain() {
        Periods all = Periods.NONE;
        for (String key : "2026-11 2027-01-04 2027-01-05 2027-01-07T03".split(" ", -1)) {
            all = all.plus(Periods.of(key));
        }

        assertThat(all.describe())
                .containsExactly("2026-11", "2027-01-04 to 2027-01-05", "2027-01-07T03");
    }

    @Test
    void tooManyGapsAreFilledAndNoPeriodIsLost() {
        Periods all = Periods.NONE;
        for (int i = 0; i < Periods.RANGES_MAX + 3; i++) {
            all = all.plus(Periods.of(START.first(ChronoUnit.DAYS).plus(2L * i)));
        }

        assertThat(all.ranges()).hasSize(Periods.RANGES_MAX);
        assertThat(all.describe().getFirst()).isEqualTo("2027-01-30 to 2027-02-05");
    }
}
