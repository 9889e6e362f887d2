package io.runink.step.gather.block;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

final class BackgroundWriterTest {

    @Test
    void aFailedWriteReachesTheCallerUnchanged() {
        IOException checked = new IOException("the disk is full");
        RuntimeException unchecked = new IllegalStateException("the quota is used up");
        try (BackgroundWriter writer = new BackgroundWriter()) {
            writer.start(() -> {
                throw checked;
            });
            assertThatThrownBy(writer::await).isSameAs(checked);
            writer.start(() -> {
                throw unchecked;
            });
            assertThatThrownBy(writer::await).isSameAs(unchecked);
        }
    }
}
