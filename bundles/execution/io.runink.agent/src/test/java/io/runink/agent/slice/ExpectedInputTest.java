package io.runink.agent.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.run.ExpectedInput;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how the slices of a run that reads an external system compile. */
final class ExpectedInputTest {

    private static RunRecord run(String scenario, int second, RunStatus status, long rows) {
        RunReport report =
                new RunReport(
                        "r" + second,
                        "h",
                        status.text(),
                        "sha256:00",
                        "full",
                        new RunReport.Rows(rows, rows, 0, 0),
                        List.of(),
                        List.of(),
                        null,
                        1,
                        List.of());
        return new RunRecord(
                "r" + second,
                "h",
                scenario,
                "sha256:00",
                List.of(),
                Instant.ofEpochSecond(second),
                status,
                List.of(),
                report);
    }

    private static SliceJvm.Pace after(RunRecord... past) {
        return SliceJvm.Pace.of(
                SliceJvmTest.slice(), ExpectedInput.ofLastRun("h", "s", List.of(past)));
    }

    @Test
    void aFirstRunMayBeLarge() {
        assertThat(after()).isEqualTo(SliceJvm.Pace.LONG);
        assertThat(after(run("other", 1, RunStatus.COMPLETED, 5), run("s", 2, RunStatus.FAILED, 5)))
                .isEqualTo(SliceJvm.Pace.LONG);
    }

    @Test
    void laterOnesAreLikeTheLastThatCompleted() {
        RunRecord large = run("s", 2, RunStatus.COMPLETED, 5_000_000);

        assertThat(after(large, run("s", 1, RunStatus.COMPLETED, 5))).isEqualTo(SliceJvm.Pace.LONG);
        assertThat(after(large, run("s", 3, RunStatus.COMPLETED, 5)))
                .isEqualTo(SliceJvm.Pace.QUICK);
    }
}
