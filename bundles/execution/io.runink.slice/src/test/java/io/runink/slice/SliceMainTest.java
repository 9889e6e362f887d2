package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.posix.Posix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SliceMainTest {

    @TempDir Path plugins;

    /** At level {@code none}, a slice is a thread in a server that outlives it. */
    @Test
    void itsControlChannelIsClosedWhenItEnds() throws IOException {
        int[] ends = Posix.datagramPair();
        Path descriptor = Path.of("/proc/self/fd", Integer.toString(ends[1]));
        Path socket = Files.readSymbolicLink(descriptor);
        Posix.close(ends[0]);

        SliceMain.run(ends[1], plugins, List.of());

        // The descriptor number may have been reused for another file.
        assertThat(Files.exists(descriptor) && Files.readSymbolicLink(descriptor).equals(socket))
                .isFalse();
    }
}
