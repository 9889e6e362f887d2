package io.runink.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.agent.egress.EgressProxy;
import io.runink.agent.grant.Grants;
import io.runink.agent.grant.PlainGrants;
import io.runink.agent.slice.ScriptedSlice;
import io.runink.api.command.KernelInfo;
import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.Assignment;
import io.runink.api.secret.SecretProvider;
import io.runink.api.slice.Endpoint;
import io.runink.posix.Posix;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the delivery of a secret from its provider to the one slice that needs it. */
final class SecretsTest {

    private static final byte[] VALUE = "hush".getBytes(StandardCharsets.UTF_8);

    @TempDir Path folder;

    /** Opens the grants of the bench's pipeline, whose sink uses a secret. */
    private Grants open(SecretProvider secrets) throws IOException {
        try (AgentFixture bench = new AgentFixture(folder)) {
            Dag plain = bench.archive().dag();
            Dag dag =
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
            Assignment assignment =
                    bench.assignment(ScriptedSlice.Script.WORK, ScriptedSlice.Script.WORK);
            DagArchive archive = new DagArchive(dag, "sha256:00", bench.archive().jar());
            return PlainGrants.open(
                    assignment, archive, secrets, new EgressProxy(), folder.resolve("home"));
        }
    }

    @Test
    void aSecretWaitsForItsSliceOnceAndIsWipedHere() throws IOException {
        byte[] given = VALUE.clone();
        try (Grants grants =
                        open((herd, name) ->
                                Optional.of(given).filter(it -> (herd + name).equals("hkey")));
                AgentFixture bench = new AgentFixture(folder)) {
            Assignment assignment =
                    bench.assignment(ScriptedSlice.Script.WORK, ScriptedSlice.Script.WORK);
            assertThat(grants.of(assignment.plan().slices().getFirst()))
                    .noneMatch(it -> it.endpoint().role() == Endpoint.Role.SECRET);
            assertThat(grants.of(assignment.plan().slices().getLast()))
                    .filteredOn(it -> it.endpoint().role() == Endpoint.Role.SECRET)
                    .singleElement()
                    .satisfies(it -> {
                        assertThat(it.endpoint().from()).isEqualTo("key");
                        assertThat(Posix.receive(it.descriptor(), 99).orElseThrow().message())
                                .isEqualTo(VALUE);
                        assertThat(Posix.receive(it.descriptor(), 99)).isEmpty();
                    });
        }
        assertThat(given).containsOnly(0);
    }

    @Test
    void aSecretThatNobodyHasRefusesTheRunBeforeAnythingIsMade() {
        assertThatThrownBy(() -> open((herd, name) -> Optional.empty()))
                .isInstanceOf(RuninkException.class)
                .hasMessageStartingWith(
                        "RNK-AGENT-016: slice 'sink' requires the secret 'key', which does not exist in herd 'h'");
        assertThat(folder.resolve("new")).doesNotExist();
    }

    @Test
    void aFileIsASecretIfItsOwnerAloneMayReadIt() throws IOException {
        SecretFiles files =
                new SecretFiles(
                        new KernelInfo(
                                folder.resolve("home"), folder, false, Instant.EPOCH, "test"));
        Path secret = folder.resolve("secrets/h/key");
        assertThat(files.open("h", "key")).isEmpty();

        Files.createDirectories(secret.getParent());
        Files.write(secret, VALUE);
        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));
        assertThat(files.open("h", "key")).hasValue(VALUE);
        assertThat(files.open("other", "key")).isEmpty();

        Files.createSymbolicLink(secret.resolveSibling("link"), secret);
        refused(files, "link");
        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-r-----"));
        refused(files, "key");
        Path huge = secret.resolveSibling("huge");
        Files.write(huge, new byte[SecretProvider.VALUE_BYTES_MAX + 1]);
        Files.setPosixFilePermissions(huge, PosixFilePermissions.fromString("rw-------"));
        refused(files, "huge");
    }

    private static void refused(SecretFiles files, String name) {
        assertThatThrownBy(() -> files.open("h", name))
                .isInstanceOf(RuninkException.class)
                .hasMessageStartingWith("RNK-AGENT-017")
                .hasMessageNotContaining("hush");
    }
}
