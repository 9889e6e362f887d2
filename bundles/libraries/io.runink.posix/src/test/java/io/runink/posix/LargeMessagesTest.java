package io.runink.posix;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class LargeMessagesTest {

    private static final int MAX = 4 << 20;

    private final int[] ends = Posix.datagramPair();

    @AfterEach
    void closeEnds() {
        Posix.close(ends[0]);
        Posix.close(ends[1]);
    }

    @Test
    void textsOfAnyLengthArriveWithWhatTravelsBesideThem() {
        for (int length : new int[] {1, 128 << 10, (128 << 10) + 1, MAX}) {
            byte[] text = "x".repeat(length).getBytes(UTF_8);
            int file = Posix.memfd("input", new byte[] {7});
            Posix.sendText(ends[0], text, List.of(file), 1000);
            Posix.close(file);

            Received received = Posix.receiveText(ends[1], MAX).orElseThrow();

            assertThat(received.message()).isEqualTo(text);
            assertThat(received.descriptors()).hasSize(1);
            received.descriptors().forEach(Posix::close);
        }
    }

    @Test
    void longerTextThanExpectedIsRefused() {
        Posix.sendText(ends[0], new byte[MAX + 1], List.of(), 1000);

        assertThatThrownBy(() -> Posix.receiveText(ends[1], MAX)).hasMessageContaining("expected");
    }

    @Test
    void peerThatSendsSomethingToWaitForIsRefusedAtOnce() {
        int[] silent = Posix.streamPair();
        Posix.send(ends[0], new byte[1], List.of(silent[0]), 1000);

        assertThatThrownBy(() -> Posix.receiveText(ends[1], MAX))
                .hasMessageContaining("RNK-POSIX-");
        Posix.close(silent[0]);
        Posix.close(silent[1]);
    }
}
