package io.runink.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.posix.Posix;
import io.runink.spi.exchange.EdgeSocket;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the control messages of a ring. */
final class RingControlChannelTest {

    private record End(int descriptor) implements EdgeSocket {
        @Override
        public void close() {
            Posix.close(descriptor);
        }
    }

    @Test
    void whoWakesAProducerThatHasEndedStillGetsItsEnd() throws IOException {
        int[] ends = Posix.datagramPair();
        RingControlChannel producer = new RingControlChannel(new End(ends[0]), 2);
        RingControlChannel consumer = new RingControlChannel(new End(ends[1]), 2);
        producer.send(List.of(), RingControlChannel.END, 4);
        producer.close();

        consumer.wake();

        assertThat(consumer.peerClosed()).isFalse();
        assertThat(consumer.receive()).containsExactly(RingControlChannel.END, 4);
        assertThat(consumer.receive()).isNull();
        assertThat(consumer.peerClosed()).isTrue();
        consumer.close();
    }
}
