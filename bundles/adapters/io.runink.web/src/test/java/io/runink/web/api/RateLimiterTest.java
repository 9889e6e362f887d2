package io.runink.web.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Principal;
import org.junit.jupiter.api.Test;

final class RateLimiterTest {

    @Test
    void aCallerIsLimitedAndRecovers() {
        long[] now = {0};
        RateLimiter limits = new RateLimiter(() -> now[0]);
        for (int i = 0; i < RateLimiter.CALLS_PER_SECOND; i++) {
            limits.call(Principal.OWNER);
        }
        assertThatThrownBy(() -> limits.call(Principal.OWNER)).hasMessageContaining("RNK-WEB-009");
        limits.call(Principal.user("eve"));
        now[0] = 1_000_000_000L / RateLimiter.CALLS_PER_SECOND;
        limits.call(Principal.OWNER);
        assertThatThrownBy(() -> limits.call(Principal.OWNER)).hasMessageContaining("RNK-WEB-009");
    }

    @Test
    void streamsAreCountedUntilTheyClose() throws Exception {
        RateLimiter limits = new RateLimiter(() -> 0);
        AutoCloseable first = limits.stream(Principal.OWNER);
        for (int i = 1; i < RateLimiter.STREAMS; i++) {
            assertThat(limits.stream(Principal.OWNER)).isNotNull();
        }
        assertThatThrownBy(() -> limits.stream(Principal.OWNER))
                .hasMessageContaining("RNK-WEB-009");
        first.close();
        assertThat(limits.stream(Principal.OWNER)).isNotNull();
    }
}
