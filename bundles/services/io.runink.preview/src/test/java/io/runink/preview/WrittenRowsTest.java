package io.runink.preview;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.service.preview.WrittenRows;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WrittenRowsTest {

    private static Path readable(String staged, String target, String asked) {
        RunRecord held =
                new RunRecord(
                        "r",
                        "shop",
                        "orders",
                        "ab",
                        List.of(),
                        Instant.EPOCH,
                        RunStatus.HELD,
                        List.of(new RunRecord.Publication(staged, target, "")),
                        null);
        return WrittenRows.readable(held, Path.of(asked));
    }

    @Test
    void readsTheStagedFileOfAHeldRun() {
        assertThat(readable("/out/.a", "/out/a[1].csv", "/out/a[1].csv")).hasToString("/out/.a");
        assertThat(readable("/out/.a", "/out/a[.csv", "/out/a[.csv")).hasToString("/out/.a");
        assertThat(readable("/out/.r.7", "/out/day=1/r.csv", "/out/day=*/r.csv"))
                .hasToString("/out/.r.*");
    }
}
