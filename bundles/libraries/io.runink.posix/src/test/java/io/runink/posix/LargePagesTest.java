package io.runink.posix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.error.RuninkException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import org.junit.jupiter.api.Test;

final class LargePagesTest {

    private static final long BYTES = LargePages.BYTES_MIN + 5000;

    @Test
    void memoryIsZeroAndHoldsWhatIsWrittenUntilItsArenaCloses() {
        MemorySegment memory;
        try (Arena arena = Arena.ofShared()) {
            memory = LargePages.map(BYTES, arena);
            assertThat(memory.byteSize()).isEqualTo(BYTES);
            assertThat(memory.get(ValueLayout.JAVA_BYTE, BYTES - 1)).isZero();
            memory.set(ValueLayout.JAVA_BYTE, BYTES - 1, (byte) 7);
            assertThat(memory.get(ValueLayout.JAVA_BYTE, BYTES - 1)).isEqualTo((byte) 7);
        }
        assertThatThrownBy(() -> memory.get(ValueLayout.JAVA_BYTE, 0))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void moreThanThereCanBeIsRefused() {
        try (Arena arena = Arena.ofShared()) {
            assertThatThrownBy(() -> LargePages.map(1L << 60, arena))
                    .isInstanceOf(RuninkException.class)
                    .hasMessageContaining("mmap");
        }
    }
}
