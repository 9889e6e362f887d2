package io.runink.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.node.NodeOffer;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RetainedDirectoryTest {

    @Test
    void theDagOfADeploymentIsNeededBeforeItsFirstRun() {
        InMemoryBarn barn = new InMemoryBarn();
        barn.submit(Samples.herd("farm"));
        assertThat(RetainedDirectory.DAGS.needed(barn.image())).rejects("d.jar");

        barn.submit(
                new BarnCommand.PutDeployment(Samples.deployment("farm", "settle"), Samples.START));

        assertThat(RetainedDirectory.DAGS.needed(barn.image()))
                .accepts("d.jar", "d.tests.json")
                .rejects("e.jar", "e.tests.json");
    }

    @Test
    void theDagOfAPrunedDeploymentIsNeededWhileARollbackCanRestoreIt() {
        InMemoryBarn barn = new InMemoryBarn();
        barn.submit(Samples.herd("farm"));
        barn.submit(
                Samples.apply(barn.image(), "farm", List.of(Samples.deployment("farm", "settle"))));

        barn.submit(Samples.apply(barn.image(), "farm", List.of(), "settle"));

        assertThat(barn.image().automation().deployments()).isEmpty();
        assertThat(RetainedDirectory.DAGS.needed(barn.image())).accepts("d.jar").rejects("e.jar");
    }

    @Test
    void theFileOfACommandIsNeededUntilItsRunHasEnded() {
        InMemoryBarn barn = new InMemoryBarn();
        barn.submit(Samples.herd("farm"));
        barn.submit(Samples.enqueue("r1", false, NodeOffer.file("0a")));
        assertThat(RetainedDirectory.DAGS.needed(barn.image()))
                .accepts("0a.file")
                .rejects("0b.file");

        barn.submit(Samples.end("r1", RunStatus.CANCELLED));

        assertThat(RetainedDirectory.DAGS.needed(barn.image())).rejects("0a.file");
    }
}
