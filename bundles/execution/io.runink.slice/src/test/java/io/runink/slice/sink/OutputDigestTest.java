package io.runink.slice.sink;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.support.Sha256;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class OutputDigestTest {

    @Test
    void theDigestIsThatOfAllBytesAlthoughBuffersAreReused() {

        SplittableRandom random = new SplittableRandom(1);
        MessageDigest expected = Sha256.create();
        OutputDigest digest = new OutputDigest();
        byte[] buffer = new byte[400_000];
        for (int write = 0; write < 150; write++) {
            random.nextBytes(buffer);
            int offset = random.nextInt(100);
            int length = random.nextInt(buffer.length - offset);
            expected.update(buffer, offset, length);
            digest.update(buffer, offset, length);
        }
        assertThat(digest.finish()).isEqualTo(HexFormat.of().formatHex(expected.digest()));
    }
}
