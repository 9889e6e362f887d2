package io.runink.operations.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.run.RunIds;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class RunLinksTest {

    private static final RunRecord RUN =
            new RunRecord(
                    "20261224-053000-3fa9c",
                    "north & south",
                    "Trades",
                    "sha256:d",
                    List.of(),
                    Instant.ofEpochMilli(1_000_000),
                    RunStatus.RUNNING,
                    List.of(),
                    null);

    @Test
    void linksContainTheTraceIdAndTheTimeOfTheRun() {
        Map<String, String> environment =
                Map.of(
                        "RUNINK_TRACE_URL", "https://traces.example.com/trace/{trace}",
                        "RUNINK_DASHBOARD_URL",
                                "https://grafana.example.com/d/runink?var-herd={herd}&from={from}&to={to}");

        assertThat(RunLinks.of(RUN, environment))
                .containsEntry(
                        "trace", "https://traces.example.com/trace/" + RunIds.trace(RUN.run()))
                .containsEntry(
                        "dashboard",
                        "https://grafana.example.com/d/runink?var-herd=north%20%26%20south"
                                + "&from=880000&to=now");
    }

    @Test
    void onlyHttpUrlsBecomeLinks() {
        assertThat(RunLinks.of(RUN, Map.of("RUNINK_TRACE_URL", "javascript:alert(1)"))).isEmpty();
        assertThat(RunLinks.of(RUN, Map.of())).isEmpty();
    }
}
