package io.runink.refresh.rerun;

import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;

final class RecordWarmupTest {

    /** A server runs it in the background, where no one would notice a failure. */
    @Test
    void theExampleIsAValidRecord() {
        assertThatCode(RecordWarmup::run).doesNotThrowAnyException();
    }
}
