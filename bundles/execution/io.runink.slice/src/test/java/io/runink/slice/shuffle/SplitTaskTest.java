package io.runink.slice.shuffle;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SplitTaskTest {

    @Test
    void theNodeKeepsNoMoreKeysOfManyFilesThanOfFew() {
        assertThat(SplitTask.sampled(1)).isEqualTo(256);
        assertThat(SplitTask.sampled(128)).isEqualTo(256);
        assertThat(2_000 * SplitTask.sampled(2_000)).isBetween(16 * 1_900, 128 * 256);
        assertThat(10_000 * SplitTask.sampled(10_000)).isLessThanOrEqualTo(128 * 256);
    }
}
