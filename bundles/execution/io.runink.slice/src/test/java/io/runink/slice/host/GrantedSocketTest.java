package io.runink.slice.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.posix.Posix;
import org.junit.jupiter.api.Test;

final class GrantedSocketTest {

    @Test
    void aDescriptorStaysReservedDuringACallAndIsUnusableAfterIt() {
        int[] ends = Posix.datagramPair();
        PosixGrant grant = new PosixGrant(ends[0]);

        boolean closedEarly =
                grant.socket()
                        .use(_ -> {
                            grant.close();
                            return Posix.awaitReadable(ends[1], 1);
                        });

        assertThat(closedEarly).isFalse();
        assertThat(Posix.awaitReadable(ends[1], 10_000)).isTrue();
        assertThatThrownBy(() -> grant.socket().use(it -> it))
                .hasMessageContaining("has been closed");
        Posix.close(ends[1]);
    }
}
