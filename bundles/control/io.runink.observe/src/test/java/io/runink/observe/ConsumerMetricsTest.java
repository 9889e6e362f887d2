package io.runink.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.service.consumer.ConsumerFigures.Figures;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ConsumerMetricsTest {

    @Test
    void seriesFollowTheKnownFiguresOfCurrentConsumers() {
        try (Metrics all = new Metrics()) {
            ConsumerMetrics metrics =
                    new ConsumerMetrics(
                            all.registry(), InstantSource.fixed(Instant.ofEpochSecond(90)));
            String labels = "{consumer=\"slot\",herd=\"farm\",pipeline=\"copy\"} ";

            metrics.update(List.of(new Figures("farm", "copy", "slot", null, 5)));
            assertThat(all.scrape()).doesNotContain("runink_consumer_lag");

            metrics.update(List.of(new Figures("farm", "copy", "slot", Instant.EPOCH, 8)));
            assertThat(all.scrape())
                    .contains(
                            "runink_consumer_lag_seconds" + labels + "90.0",
                            "runink_consumer_retained_bytes" + labels + "8.0");

            metrics.update(List.of());
            assertThat(all.scrape()).doesNotContain("runink_consumer");
        }
    }
}
