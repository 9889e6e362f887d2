package io.runink.control.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.Fact;
import io.runink.api.barn.Facts;
import io.runink.api.deploy.Deployment;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class DeploymentOwnerTest {

    private final InMemoryBarn barn = new InMemoryBarn();

    /** Deployed on n1, in the directory /workspace. */
    private final Deployment deployment = Samples.deployment("farm", "settle");

    private List<String> caretakers() {
        return caretakers(deployment);
    }

    private List<String> caretakers(Deployment of) {
        return Stream.of("n1", "n2", "n3")
                .filter(it -> DeploymentOwner.is(it, of, barn.image()))
                .toList();
    }

    private void join(String node, String... storages) {
        barn.submit(new BarnCommand.JoinNode(Samples.offer(node, storages), 1, Samples.START));
    }

    @Test
    void aProjectStaysOnItsNodeWhicheverNodeAppliesIt() {
        barn.submit(Samples.herd("farm"));
        join("n1");
        join("n2");
        assertThat(DeploymentOwner.of("n2", "shop", "farm", Path.of("/workspace"), barn.image()))
                .isEqualTo("n2");

        barn.submit(Samples.apply(barn.image(), "farm", List.of(deployment)));

        assertThat(DeploymentOwner.of("n2", "shop", "farm", Path.of("/workspace"), barn.image()))
                .isEqualTo("n1");
        assertThat(DeploymentOwner.of("n2", "shop", "farm", Path.of("/other"), barn.image()))
                .isEqualTo("n2");
    }

    @Test
    void whoSeesTheWorkspaceTakesOverFromANodeThatIsLostOrForgotten() {
        assertThat(caretakers()).as("no node takes runs of others").containsExactly("n1");
        join("n1", "4f6a /workspace");
        join("n2");
        join("n3", "4f6a /workspace");
        assertThat(caretakers()).containsExactly("n1");

        barn.submit(new BarnCommand.LoseNode("n1", 1, Samples.START));
        assertThat(caretakers()).as("lost").containsExactly("n3");
        assertThat(caretakers(deployment.on("big")))
                .as("each node has its own engines")
                .containsExactly("n1");

        barn.submit(new BarnCommand.ForgetNode("n1", Samples.START));
        assertThat(caretakers()).as("forgotten").containsExactly("n3");
    }

    @Test
    void anyReadyNodeTakesOverOnceAllNodesAreUpgraded() {
        join("n1", "4f6a /workspace");
        join("n2");
        join("n3", "77aa /other");
        barn.submit(new BarnCommand.LoseNode("n1", 1, Samples.START));
        assertThat(caretakers()).containsExactly("n1");

        barn.submit(new BarnCommand.PutFacts(List.of(new Fact(Facts.ENABLED, null, "yes"))));
        assertThat(caretakers()).containsExactly("n2");
        assertThat(caretakers(deployment.on("big"))).containsExactly("n2");
        join("n3", "77aa /workspace");
        assertThat(caretakers()).as("another disk").containsExactly("n2");
        join("n3", "4f6a /workspace");
        assertThat(caretakers()).containsExactly("n3");
    }
}
