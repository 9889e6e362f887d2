package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnRecord;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Rules;
import io.runink.api.run.Priority;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class EligibleNodesTest {

    private final InMemoryBarn barn = new InMemoryBarn();

    /** Records a complete run of a deployment that waited a minute before it started. */
    private void past(String run, String deployment, Duration worked) {
        Duration waited = Duration.ofMinutes(1);
        RunReport report =
                new RunReport(
                        run,
                        "farm",
                        RunStatus.COMPLETED.text(),
                        "sha256:d",
                        "process",
                        RunReport.Rows.NONE,
                        List.of(),
                        List.of(),
                        null,
                        waited.plus(worked).toMillis(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(new RunReport.Stage("schedule", waited.toMillis() * 1000)),
                        List.of());
        RunOrigin origin =
                new RunOrigin(
                        deployment,
                        "",
                        "",
                        "/workspace",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(),
                        "");
        barn.replay(
                new BarnRecord.RunOpened(
                        new RunRecord(
                                run,
                                "farm",
                                "Readings",
                                "sha256:d",
                                List.of(),
                                Samples.START,
                                RunStatus.COMPLETED,
                                List.of(),
                                report,
                                origin)));
    }

    private static Deployment by(String deadline) {
        Deployment plain = Samples.deployment("farm", "settle");
        return new Deployment(
                plain.herd(),
                plain.name(),
                plain.scenario(),
                plain.dagDigest(),
                plain.trigger(),
                new Rules(
                        Rules.Late.LAST,
                        Rules.Overlap.WAIT,
                        null,
                        Priority.LIVE,
                        deadline,
                        Partition.NONE),
                plain.node(),
                plain.workspace(),
                plain.inputs(),
                plain.outputs(),
                null,
                "");
    }

    @Test
    void aRunMustStartAsLongBeforeItsDeadlineAsMostOfTheLastOnesTook() {
        Instant moment = Samples.START;
        Instant deadline = moment.plus(Duration.ofHours(2));
        assertThat(EligibleNodes.latest(by(""), moment, barn.image())).isNull();
        assertThat(EligibleNodes.latest(by("2h"), moment, barn.image()))
                .as("no run has ended yet")
                .isEqualTo(deadline);

        for (int i = 1; i <= 10; i++) {
            past("r" + i, "settle", Duration.ofMinutes(i));
        }
        past("s", "load", Duration.ofHours(1));

        assertThat(EligibleNodes.latest(by("2h"), moment, barn.image()))
                .isEqualTo(deadline.minus(Duration.ofMinutes(9)));
    }
}
