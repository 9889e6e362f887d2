package io.runink.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.run.Bindings;
import io.runink.service.history.EndedRun;
import io.runink.service.history.IrregularReads;
import io.runink.service.history.RunGroup;
import io.runink.service.history.Timeline;
import io.runink.service.run.RunDefinition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class LatestPartsTest {
    private static RunGroup group(int number, String partition, String error) {
        Instant at = Instant.ofEpochSecond(number);
        EndedRun run = new EndedRun("r" + number, at, at, error, Map.of(), Map.of(), 0);
        RunDefinition definition =
                new RunDefinition(
                        "shop",
                        "Model",
                        "",
                        "dag" + number,
                        "/",
                        new Bindings(partition, new TreeMap<>(), new TreeMap<>(), new TreeMap<>()),
                        false);
        return new RunGroup(
                definition,
                error.isEmpty() ? run : null,
                error.isEmpty() ? null : run,
                Map.of(),
                error.isEmpty() ? RunGroup.NEVER : run.until(),
                run.from(),
                Timeline.EMPTY,
                Timeline.EMPTY,
                Timeline.EMPTY,
                Timeline.EMPTY,
                IrregularReads.NONE,
                false);
    }

    @Test
    void retainsTheLastCompletedAndTheLastFailedRunOfEachDefinition() {
        List<RunGroup> groups =
                List.of(
                        group(1, "2026-02", ""),
                        group(2, "2026-02", ""),
                        group(3, "2026-02", "failed"),
                        group(4, "2026-01", ""));
        LatestParts latest = new LatestParts(() -> groups);

        assertThat(List.of("r1.parts", "r2.jsonl", "r3.parts", "r4.parts", "r5.parts"))
                .filteredOn(it -> latest.contains("parts/" + it))
                .containsExactly("r1.parts", "r3.parts", "r4.parts");
    }
}
