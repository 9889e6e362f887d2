package io.runink.posix;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class TextChannelTest {

    @Test
    void moreDescriptorsThanOneMessageCarriesArriveWithTheirText() {
        int[] ends = Posix.datagramPair();
        int file = Posix.memfd("input", new byte[] {7});
        try (TextChannel agent = new TextChannel(ends[0], 1000);
                TextChannel slice = new TextChannel(ends[1], 1000)) {
            for (int count : new int[] {0, 252, 253, 600}) {
                byte[] text = "x".repeat(100_000).getBytes(UTF_8);
                agent.send(text, Collections.nCopies(count, file));

                Received received = slice.receiveAll(1 << 20).orElseThrow();

                received.descriptors().forEach(Posix::close);
                assertThat(received.message()).isEqualTo(text);
                assertThat(received.descriptors()).hasSize(count);
            }
        } finally {
            Posix.close(file);
        }
    }
}
