package io.runink.refresh.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Node;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Moments;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.scheme.Schemes;
import io.runink.barn.state.testing.Samples;
import io.runink.dataset.WriteEffect;
import io.runink.refresh.footprint.Footprint;
import io.runink.service.history.EndedRun;
import io.runink.service.history.RunGroup;
import io.runink.service.quarantine.QuarantineService;
import io.runink.service.run.RunDefinition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A DAG is named after the tables that it copies, with one letter for each. */
final class RedeployedJobsTest {

    private final List<RunGroup> groups = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"changes, latest, true", "since, at, true", "changes, latest, false"})
    void theOpenRowsOfAManualRunOutlastAnAddedTable(
            String option, String value, boolean deployedBefore) {
        if (deployedBefore) {
            run("copy", "a");
        }
        RunRecord manual = run("", "a");
        RunDefinition now = RunDefinition.of(run("copy", "ab")).orElseThrow();
        Job job = deployed(now, footprint(now, option, value));
        Jobs jobs =
                new Jobs(
                        List.of(job),
                        groups,
                        it -> Optional.of(footprint(it, option, value)),
                        Schemes.RELEASED);
        assertThat(states(jobs)).containsExactly(JobState.CURRENT);

        jobs.addRejected(open(manual));

        assertThat(states(jobs))
                .extracting(JobState::reason)
                .containsExactly(
                        "1 rejected row is open; see 'runi quarantine show " + manual.run() + "'");
        assertThat(job.versions).hasSize(deployedBefore ? 3 : 1);
    }

    @Test
    void theOpenRowsOfAnotherTableDoNotConcernTheDeployment() {
        run("copy", "a");
        RunRecord manual = run("", "a");
        RunDefinition now = RunDefinition.of(run("copy", "b")).orElseThrow();
        Job job = deployed(now, footprint(now, "since", "at"));

        new Jobs(
                        List.of(job),
                        groups,
                        it -> Optional.of(footprint(it, "since", "at")),
                        Schemes.RELEASED)
                .addRejected(open(manual));

        assertThat(job.rejections).isEmpty();
    }

    private static Collection<JobState> states(Jobs jobs) {
        return Evaluation.ofJobs(jobs.all()).values();
    }

    private static QuarantineService.OpenRows open(RunRecord run) {
        return new QuarantineService.OpenRows(
                run, "", 1, 1, Set.of(), false, Set.of(), Instant.EPOCH, Set.of());
    }

    private static Job deployed(RunDefinition run, Footprint footprint) {
        return new Job(
                run,
                footprint,
                new Deployed(
                        Samples.daily("shop", "copy"),
                        false,
                        Samples.START,
                        Moments.after(Samples.START)));
    }

    private RunRecord run(String deployment, String dag) {
        String id = "r" + groups.size();
        Instant at = Samples.START.plusSeconds(groups.size());
        SortedMap<String, String> none = new TreeMap<>();
        RunReport report =
                new RunReport(
                        id,
                        "shop",
                        "completed",
                        dag,
                        "none",
                        new RunReport.Rows(1, 0, 1, 0),
                        List.of(),
                        List.of(),
                        null,
                        1,
                        List.of());
        RunOrigin origin = new RunOrigin(deployment, "", "", "/", none, none, null, none, "", null);
        RunRecord run =
                new RunRecord(
                        id,
                        "shop",
                        "Copy",
                        dag,
                        List.of(),
                        at,
                        RunStatus.COMPLETED,
                        List.of(),
                        report,
                        origin);
        RunGroup empty = RunGroup.empty(RunDefinition.of(run).orElseThrow());
        groups.add(
                new RunGroup(
                        empty.definition(),
                        EndedRun.of(run, report),
                        null,
                        Map.of(),
                        RunGroup.NEVER,
                        at,
                        empty.rereads(),
                        empty.rewinds(),
                        empty.failures(),
                        empty.periods(),
                        empty.irregular(),
                        false));
        return run;
    }

    private static Footprint footprint(RunDefinition run, String option, String value) {
        List<Footprint.Input> inputs = new ArrayList<>();
        List<Footprint.Output> outputs = new ArrayList<>();
        for (String table : run.dag().chars().mapToObj(Character::toString).toList()) {
            String uri = "postgres://localhost/shop/" + table;
            Node.Source source =
                    new Node.Source(
                            table,
                            uri,
                            "Item",
                            true,
                            new TreeMap<>(Map.of(option, List.of(value))));
            inputs.add(
                    new Footprint.Input(
                            source,
                            uri,
                            Schemes.RELEASED.of(uri),
                            false,
                            true,
                            false,
                            Footprint.Reference.NONE));
            outputs.add(
                    new Footprint.Output(
                            table, uri + "_copy", false, WriteEffect.UPSERT, List.of()));
        }
        return new Footprint(inputs, outputs, null, false, false, false, "", "", null);
    }
}
