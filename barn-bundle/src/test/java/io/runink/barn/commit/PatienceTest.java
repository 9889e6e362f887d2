package io.runink.barn.commit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class PatienceTest {
    @Test
    void aSuspensionCountsAsOneStep() {
        AtomicLong nanos = new AtomicLong();
        Patience patience = new Patience(Patience.STEP.multipliedBy(2), nanos::get);
        nanos.addAndGet(Duration.ofHours(1).toNanos());
        assertThat(patience.remains()).isTrue();
        nanos.addAndGet(Patience.STEP.toNanos());
        assertThat(patience.remains()).isFalse();
    }
}
