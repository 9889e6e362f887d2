package io.runink.agent.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.agent.slice.IdleSlices.Entry;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class IdleSlicesTest {

    private static final Instant NOW = Instant.parse("2026-01-02T00:00:00Z");
    private static final ReuseKey KEY = ReuseKeyTest.key(0);
    private static final long MIB = 1 << 20;

    private final IdleSlices<String> idle = new IdleSlices<>();

    private void add(String name, ReuseKey key) {
        idle.add(new Entry<>(name, key, 10, 1, NOW, NOW));
    }

    @Test
    void theMostRecentlyUsedSliceWithTheKeyIsTakenOnce() {
        add("old", KEY);
        add("recent", KEY);
        add("other", ReuseKeyTest.key(1));

        assertThat(idle.take(KEY, NOW)).contains("recent");
        assertThat(idle.take(KEY, NOW)).contains("old");
        assertThat(idle.take(KEY, NOW)).isEmpty();
    }

    @Test
    void aSliceForLargeInputsServesASmallOneButNotTheReverse() {
        add("quick", KEY);
        assertThat(idle.take(KEY.forLargeInput(), NOW)).isEmpty();
        add("long", KEY.forLargeInput());

        assertThat(idle.take(KEY, NOW)).contains("quick");
        assertThat(idle.take(KEY, NOW)).contains("long");
    }

    @Test
    void theLeastRecentlyUsedSlicesAreEvicted() {
        add("a", KEY);
        add("b", KEY);
        add("c", KEY);

        assertThat(idle.evict(30)).isEmpty();
        assertThat(idle.evict(19)).containsExactly("a", "b");
        assertThat(idle.evict(-1)).containsExactly("c");
    }

    @Test
    void eachLimitRetiresASlice() {
        Instant started = NOW.minus(IdleSlices.AGE_MAX);
        Instant released = NOW.minus(IdleSlices.IDLE_MAX);
        idle.add(
                new Entry<>(
                        "within",
                        KEY,
                        160 * MIB,
                        999,
                        started.plusMillis(1),
                        released.plusMillis(1)));
        idle.add(new Entry<>("claims", KEY, 0, 1000, NOW, NOW));
        idle.add(new Entry<>("age", KEY, 0, 1, started, NOW));
        idle.add(new Entry<>("idle", KEY, 0, 1, NOW, released));
        idle.add(new Entry<>("memory", KEY, 161 * MIB, 1, NOW, NOW));

        assertThat(idle.take(KEY, NOW)).contains("within");
        assertThat(idle.remove(it -> it.expired(NOW)))
                .containsExactly("claims", "age", "idle", "memory");
    }
}
