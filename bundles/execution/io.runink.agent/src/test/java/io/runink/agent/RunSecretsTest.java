package io.runink.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.agent.depot.RunSecrets;
import io.runink.agent.depot.SecretFetcher;
import io.runink.agent.slice.ScriptedSlice;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.Facts;
import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.node.NodeOffer;
import io.runink.api.node.NodeResponder;
import io.runink.api.node.NodeSecret;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Assignment;
import io.runink.api.secret.SecretProvider;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.InMemoryLinks;
import io.runink.barn.state.testing.NodeBarn;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the secrets of a run on a node without the master key. Its sink declares one secret. */
final class RunSecretsTest {

    private static final SecretProvider VAULT =
            (herd, name) -> Optional.of(bytes(herd + "/" + name));

    private static final SecretProvider KEYLESS =
            (_, _) -> {
                throw new RuninkException(
                        new Problem(
                                "RNK-SECRET-001",
                                ErrorType.RESOURCES,
                                ExitStatus.REFUSED,
                                null,
                                "no master key",
                                "restore it"));
            };

    private final InMemoryBarn barn = new InMemoryBarn();
    private final InMemoryLinks links = new InMemoryLinks();
    private Assignment assignment;
    private Dag dag;

    private record Responder(String topic, RunSecrets secrets) implements NodeResponder {
        @Override
        public byte[] answer(byte[] question) throws IOException {
            return answer("", question);
        }

        @Override
        public byte[] answer(String sender, byte[] question) throws IOException {
            return secrets.answer(sender, question);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @BeforeEach
    void assignTheRunToTheWorker(@TempDir Path folder) throws IOException {
        try (AgentFixture bench = new AgentFixture(folder)) {
            Dag plain = bench.archive().dag();
            dag =
                    new Dag(
                            plain.format(),
                            plain.scenario(),
                            plain.herd(),
                            plain.labels(),
                            plain.contracts(),
                            plain.nodes(),
                            plain.edges(),
                            plain.requirements(),
                            plain.sources(),
                            plain.policy(),
                            new TreeMap<>(
                                    Map.of("sink", new Authority(List.of("key"), List.of()))));
            assignment =
                    bench.assignment(ScriptedSlice.Script.WORK, ScriptedSlice.Script.WORK)
                            .placedOn("n4");
            barn.replay(
                    new BarnRecord.RunOpened(bench.record("r1")),
                    new BarnRecord.Assigned(assignment));
        }
    }

    private RunSecrets start(String node, SecretProvider stored) {
        var copies = new SecretFetcher(node, () -> links.of(node), () -> null);
        var secrets =
                new RunSecrets(
                        new NodeBarn(barn, node), () -> links.of(node), stored, copies, _ -> dag);
        links.start(node, List.of(new Responder(RunSecrets.TOPIC, secrets)));
        return secrets;
    }

    private void enable() {
        Facts.update(barn, Facts.ENABLED, _ -> "true");
    }

    @Test
    void anyVoterWithTheKeyProvidesThemOnceAllNodesAreUpgraded() {
        start("n2", KEYLESS);
        start("n3", VAULT);
        SecretProvider worker = start("n4", KEYLESS).of("r1");
        assertThatThrownBy(() -> worker.open("h", "key")).hasMessageStartingWith("RNK-SECRET-001");

        enable();

        assertThat(worker.open("h", "key")).hasValue(bytes("h/key"));
        links.stop("n3");
        assertThatThrownBy(() -> worker.open("h", "key"))
                .hasMessageMatching("RNK-AGENT-033.*n1: connection refused; n2: RNK-SECRET-001.*");
    }

    @Test
    void aNodeReceivesOnlyWhatItsOwnSlicesDeclare() {
        enable();
        start("n1", VAULT);
        RunSecrets worker = start("n4", KEYLESS);

        assertThatThrownBy(() -> worker.of("r1").open("h", "other"))
                .hasMessageContaining("no slice on node 'n4' declares");
        assertThatThrownBy(() -> worker.of("r2").open("h", "key"))
                .hasMessageContaining("not assigned to node 'n4'");
        assertThat(worker.of("r1").open("other", "key"))
                .as("the run determines the herd")
                .hasValue(bytes("h/key"));

        barn.replay(
                new BarnRecord.Assigned(
                        assignment
                                .placedOn("n2")
                                .withGuests(new TreeMap<>(Map.of("source", "n4")))));
        assertThatThrownBy(() -> worker.of("r1").open("h", "key"))
                .hasMessageContaining("no slice on node 'n4' declares");

        barn.replay(new BarnRecord.Assigned(assignment.placedOn("n2")));
        assertThatThrownBy(() -> worker.of("r1").open("h", "key"))
                .hasMessageContaining("not assigned to node 'n4'");
    }

    @Test
    void aWorkerAcceptsRunsWithAFileSecretWhileTheFilesNodeIsAlive() {
        RunSecrets worker = start("n4", KEYLESS);
        NodeSecret secret = new NodeSecret("n1", "h", "key", "1");
        NodeOffer offer =
                new NodeOffer(
                        "n1",
                        1,
                        1,
                        new TreeMap<>(),
                        new TreeSet<>(),
                        new TreeSet<>(),
                        new TreeSet<>());
        barn.replay(
                new BarnRecord.NodePut(
                        new NodeState(offer, 1, NodeState.Status.READY, Instant.EPOCH)));
        assertThat(worker.available(secret)).isFalse();

        enable();
        assertThat(worker.available(secret)).isTrue();

        barn.replay(
                new BarnRecord.NodePut(
                        new NodeState(offer, 1, NodeState.Status.LOST, Instant.EPOCH)));
        assertThat(worker.available(secret)).isFalse();
    }
}
