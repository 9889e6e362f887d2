package io.runink.step.gather.block;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.tck.TemporarySpill;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OverflowFileTest {

    @ParameterizedTest
    @ValueSource(longs = {0, 2, 3})
    void anyRangeIsReadBackFromMemoryOrDisk(long chunks) {
        Random random = new Random(1);
        byte[] content = new byte[3 * OverflowFile.CHUNK_BYTES];
        random.nextBytes(content);
        TemporarySpill spill = new TemporarySpill();
        try (OverflowFile file = new OverflowFile(chunks * OverflowFile.CHUNK_BYTES + 1, spill)) {
            int piece = 100_003;
            for (int at = 0; at < content.length; at += piece) {
                file.append(content, at, Math.min(piece, content.length - at));
            }

            assertThat(file.length()).isEqualTo(content.length);
            assertThat(spill.written()).isEqualTo(chunks == 3 ? 0 : content.length);
            for (int i = 0; i < 30; i++) {
                int from = random.nextInt(content.length);
                int count = random.nextInt(content.length - from + 1);
                byte[] read = new byte[count + 1];
                file.read(from, read, 1, count);
                assertThat(Arrays.mismatch(read, 1, count + 1, content, from, from + count))
                        .isEqualTo(-1);
            }
        }
    }
}
