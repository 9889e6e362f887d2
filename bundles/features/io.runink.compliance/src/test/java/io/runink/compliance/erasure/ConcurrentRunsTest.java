package io.runink.compliance.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.VisiblePipelines;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ConcurrentRunsTest {

    private static final Dag ORDERS =
            new Dag(
                    Dag.FORMAT,
                    "orders",
                    "shop",
                    new TreeMap<>(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    new TreeMap<>());

    private static RunRecord run(String scenario, RunStatus status) {
        return new RunRecord(
                "01run", "shop", scenario, "ab", List.of(), Instant.EPOCH, status, List.of(), null);
    }

    private static BarnImage image(RunRecord run) {
        return new BarnImage(
                1,
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(Map.of(run.run(), run)),
                new TreeMap<>());
    }

    private static VisiblePipelines orders() {
        PipelineRun done = new PipelineRun(run("orders", RunStatus.COMPLETED), ORDERS, List.of());
        return new VisiblePipelines(List.of(done), List.of(), List.of());
    }

    /** Checks an image that contains one run. */
    private static void check(RunRecord run) {
        ConcurrentRuns.requireIdle(image(run), orders());
    }

    @Test
    void rejectsAnErasureWhileARunCouldRestoreRows() {
        for (RunStatus status : List.of(RunStatus.RUNNING, RunStatus.COMMITTING, RunStatus.HELD)) {
            RuninkException refused =
                    catchThrowableOfType(RuninkException.class, () -> check(run("orders", status)));

            assertThat(refused)
                    .hasMessageContaining("RNK-COMPLIANCE-007")
                    .hasMessageContaining("01run");
        }
        assertThatCode(() -> check(run("orders", RunStatus.COMPLETED))).doesNotThrowAnyException();
        assertThatCode(() -> check(run("returns", RunStatus.RUNNING))).doesNotThrowAnyException();
    }

    @Test
    void certifiesNothingIfARunCompletedDuringTheErasure() {
        BarnImage image = image(run("orders", RunStatus.COMPLETED));

        assertThatCode(() -> ConcurrentRuns.requireNoNewRuns(image, orders(), Set.of("01run")))
                .doesNotThrowAnyException();
        RuninkException refused =
                catchThrowableOfType(
                        RuninkException.class,
                        () -> ConcurrentRuns.requireNoNewRuns(image, orders(), Set.of()));
        assertThat(refused).hasMessageContaining("RNK-COMPLIANCE-007");
    }
}
