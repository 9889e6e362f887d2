package io.runink.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.deploy.RunCause;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.service.run.RunService;
import io.runink.service.run.RunService.RunList;
import io.runink.service.run.RunService.RunQuery;
import io.runink.service.run.RunSummary;
import io.runink.servicekit.testing.FakeRuns;
import io.runink.servicekit.testing.Samples;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunFilterTest {

    @TempDir Path root;
    private ServiceBench bench;

    @BeforeEach
    void runs() throws IOException {
        bench = new ServiceBench(root);
        bench.runs.records.addAll(
                List.of(
                        run(9, RunStatus.FAILED, "orders", "daily", "2026-01-02", "/work"),
                        run(8, RunStatus.FAILED, "look", "", "", "/tmp/runink-scratch1"),
                        run(7, RunStatus.COMPLETED, "orders", "daily", "2026-01-01", "/work"),
                        run(6, RunStatus.FAILED, "orders", "", "2026-01-01", "/work"),
                        FakeRuns.record("20260102-a", RunStatus.COMPLETED, null)));
        bench.runs.past.add(run(1, RunStatus.FAILED, "orders", "daily", "2026-01-01", "/work"));
    }

    private static RunRecord run(
            int day,
            RunStatus status,
            String scenario,
            String deployment,
            String partition,
            String workspace) {
        SortedMap<String, String> none = new TreeMap<>();
        RunCause cause =
                deployment.isEmpty()
                        ? new RunCause(RunCause.Kind.MANUAL, "user" + day)
                        : RunCause.triggered("");
        return new RunRecord(
                "2026010" + day,
                "demo",
                scenario,
                Samples.DIGEST,
                List.of(),
                Instant.parse("2026-01-0" + day + "T00:00:00Z"),
                status,
                List.of(),
                null,
                new RunOrigin(
                        deployment,
                        partition,
                        "",
                        workspace,
                        none,
                        none,
                        null,
                        cause.addedTo(none),
                        ""));
    }

    private RunList list(RunQuery query) {
        return bench.services.need(RunService.class).list(bench.caller(), query);
    }

    private List<String> matching(
            @Nullable RunStatus status, String pipeline, String deployment, String partition) {
        return ids(
                list(
                        new RunQuery(
                                "",
                                "",
                                status,
                                pipeline,
                                deployment,
                                partition,
                                false,
                                0,
                                "",
                                null,
                                "")));
    }

    private RunList failed(String since, boolean hideInternal, int limit, String after) {
        return list(
                new RunQuery(
                        since,
                        "",
                        RunStatus.FAILED,
                        "",
                        "",
                        "",
                        hideInternal,
                        limit,
                        after,
                        null,
                        ""));
    }

    private static List<String> ids(RunList list) {
        return list.runs().stream().map(RunSummary::run).toList();
    }

    @Test
    void aRunMustMatchEveryFilter() {
        assertThat(matching(null, "", "", "")).hasSize(5);
        assertThat(matching(RunStatus.COMPLETED, "", "", ""))
                .containsExactly("20260107", "20260102-a");
        assertThat(matching(null, "look", "", "")).containsExactly("20260108");
        assertThat(matching(null, "", "daily", ""))
                .containsExactly("20260109", "20260107", "20260101");
        assertThat(matching(null, "", "", "2026-01-01")).containsExactly("20260107", "20260106");
        assertThat(matching(RunStatus.FAILED, "orders", "daily", "2026-01-02"))
                .containsExactly("20260109");
        assertThat(matching(null, "order", "", "")).isEmpty();
    }

    @Test
    void pagesAndTotalsCountOnlyMatchingRunsIncludingTheHistory() {
        RunList first = failed("2026-01-01", false, 2, "");
        RunList second = failed("2026-01-01", false, 2, Objects.requireNonNull(first.next()));

        assertThat(ids(first)).containsExactly("20260109", "20260108");
        assertThat(ids(second)).containsExactly("20260106", "20260101");
        assertThat(List.of(first.total(), second.total())).containsOnly(4);
        assertThat(second.next()).isNull();
        assertThat(failed("2026-01-08", false, 0, "").total()).isEqualTo(2);
    }

    @Test
    void pagingContinuesAfterARunThatNoLongerMatchesOrExists() {
        assertThat(ids(failed("", false, Integer.MAX_VALUE, "20260107")))
                .containsExactly("20260106");
        assertThat(ids(failed("", false, 0, "20260108-gone")))
                .containsExactly("20260108", "20260106");
    }

    @Test
    void hiddenInternalRunsDoNotCountTowardsTheLimit() {
        RunList list = failed("", true, 2, "");

        assertThat(ids(list)).containsExactly("20260109", "20260106");
        assertThat(list.total()).isEqualTo(2);
        assertThat(list.hidden()).isEqualTo(1);
    }

    @Test
    void anInvalidDateIsAUsageError() {
        assertThatThrownBy(() -> failed("yesterday", false, 0, ""))
                .hasMessageStartingWith("RNK-CLI-002");
    }

    @Test
    void runsAreSelectedByTriggerAndUser() {
        assertThat(causedBy(RunCause.Kind.SCHEDULE, "")).containsExactly("20260109", "20260107");
        assertThat(causedBy(RunCause.Kind.UNKNOWN, "")).containsExactly("20260102-a");
        assertThat(causedBy(null, "user6")).containsExactly("20260106");
        assertThat(causedBy(RunCause.Kind.SCHEDULE, "user6")).isEmpty();
    }

    private List<String> causedBy(RunCause.@Nullable Kind trigger, String user) {
        return ids(list(new RunQuery("", "", null, "", "", "", false, 0, "", trigger, user)));
    }

    @Test
    void aDeploymentListsItsOwnLastRunsWhateverTheBarnRetains() {
        bench.runs.past.add(run(2, RunStatus.COMPLETED, "monthly", "quiet", "", "/work"));
        RunRecord busy = run(3, RunStatus.COMPLETED, "events", "busy", "", "/work");
        for (int i = 0; i < 1100; i++) {
            bench.runs.past.add(
                    new RunRecord(
                            "20260103-" + i,
                            "demo",
                            "events",
                            Samples.DIGEST,
                            List.of(),
                            busy.started().plusSeconds(i),
                            busy.status(),
                            List.of(),
                            null,
                            busy.origin()));
        }

        assertThat(matching(null, "", "quiet", "")).containsExactly("20260102");
        assertThat(matching(null, "", "busy", ""))
                .hasSize(1000)
                .startsWith("20260103-1099")
                .endsWith("20260103-100");
    }
}
