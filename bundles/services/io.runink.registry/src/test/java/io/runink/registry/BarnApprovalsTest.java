package io.runink.registry;

import static io.runink.servicekit.testing.RegistryFixture.HERD;
import static io.runink.servicekit.testing.RegistryFixture.dag;
import static io.runink.servicekit.testing.RegistryFixture.person;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.PutContract;
import io.runink.api.barn.ContractBasis;
import io.runink.api.barn.Facts;
import io.runink.api.contract.Contract;
import io.runink.api.herd.Herd;
import io.runink.api.node.HomeReplica;
import io.runink.barn.state.FormatVersion;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.json.ContractHash;
import io.runink.service.registry.ContractRegistry.ContractRef;
import io.runink.servicekit.testing.FakeReplica;
import io.runink.servicekit.testing.RegistryFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Barn enforces approvals on what the registry has recorded, whichever node submits. */
final class BarnApprovalsTest {

    private static final Contract STRICT = person("1.0.0", "email", "phone");
    private static final Contract WEAK = person("2.0.0", "phone");
    private static final ContractBasis APPROVAL = new ContractBasis("1.0.0", null, null, true);

    private final RegistryFixture bench;

    BarnApprovalsTest(@TempDir Path root) throws IOException {
        bench = new RegistryFixture(root);
        bench.register(dag(STRICT, false, "email", "phone"));
    }

    private void put(
            String user, Contract contract, String version, @Nullable ContractBasis basis) {
        bench.store
                .as(Principal.user(user))
                .submit(
                        new PutContract(
                                HERD,
                                contract.id(),
                                version,
                                ContractHash.of(contract),
                                Instant.now().plusSeconds(1),
                                basis));
    }

    private void rejects(String code, String user, @Nullable ContractBasis basis) {
        assertThatThrownBy(() -> put(user, WEAK, "2.0.0", basis)).hasMessageStartingWith(code);
    }

    @Test
    void anExposingVersionNeedsAnApprovalWhateverTheCommandClaims() {
        rejects("RNK-BARN-071", "alice", new ContractBasis("1.0.0", STRICT, WEAK, false));
        rejects("RNK-BARN-071", "alice", new ContractBasis("1.0.0", null, null, false));
        rejects("RNK-BARN-071", "alice", new ContractBasis("1.0.0", WEAK, WEAK, false));
        rejects("RNK-BARN-071", "alice", new ContractBasis("1.0.0", STRICT, STRICT, false));
        rejects("RNK-BARN-071", "bob", APPROVAL);

        Contract stricter = person("2.0.0", "id", "email", "phone");
        put("alice", stricter, "2.0.0", new ContractBasis("1.0.0", STRICT, stricter, false));
    }

    @Test
    void onlyAnotherUserApprovesAProposal() {
        assertThatThrownBy(() -> bench.admit("Ann", dag(WEAK, false, "phone"), Map.of()))
                .hasMessageContaining("RNK-CLI-037");

        rejects("RNK-BARN-071", "Ann", APPROVAL);
        rejects("RNK-BARN-071", "ANN", APPROVAL);
        put("bob", WEAK, "2.0.0", APPROVAL);
        assertThat(bench.store.image().contracts()).containsKey("shop/person/2.0.0");
    }

    @Test
    void aProposalNamesItsAuthor() {
        assertThatThrownBy(() ->
                        put(
                                "alice",
                                WEAK,
                                "2.0.0-proposed.0123456789abcdef.0",
                                new ContractBasis("", null, null, false)))
                .hasMessageContaining("in the name of another user");
    }

    @Test
    void aVersionWithoutABasisIsRejectedOnceAllNodesSendOne() {
        put("alice", person("1.0.1", "email", "phone"), "1.0.1", null);
        Facts.update(bench.store, Facts.ENABLED, _ -> "true");

        rejects("RNK-BARN-070", "alice", null);
    }

    @Test
    void aStandaloneHomeWithoutPoliciesKeepsItsFormat() {
        InMemoryBarn plain = new InMemoryBarn();
        plain.submit(new BarnCommand.PutHerd(Herd.named(HERD)));
        bench.services.add(Barn.class, plain, () -> plain);

        bench.register(dag(STRICT, false, "email", "phone"));

        assertThat(plain.submitted())
                .map(it -> it instanceof BarnCommand.As as ? as.command() : it)
                .filteredOn(PutContract.class::isInstance)
                .isNotEmpty()
                .allMatch(it -> FormatVersion.of(it) == FormatVersion.FIRST);
    }

    @Test
    void aVersionIsPublishedFirstAndWithdrawnIfAnotherNodeRecordedOneMeanwhile() {
        Contract stricter = person("1.1.0", "id", "email", "phone");
        List<Path> changed = new ArrayList<>();
        bench.replica =
                new HomeReplica() {
                    @Override
                    public boolean active() {
                        return true;
                    }

                    @Override
                    public <T> T change(Collection<Path> paths, Supplier<T> change) {
                        T result = change.get();
                        if (changed.isEmpty()) {
                            assertThat(paths).allMatch(Files::exists);
                            put(
                                    "bob",
                                    stricter,
                                    "1.1.0",
                                    new ContractBasis("1.0.0", STRICT, stricter, false));
                        }
                        changed.addAll(paths);
                        return result;
                    }
                };

        assertThatThrownBy(() ->
                        bench.register(
                                dag(person("1.2.0", "email", "phone"), false, "email", "phone")))
                .hasMessageStartingWith("RNK-BARN-070");
        assertThat(changed).hasSize(2).noneMatch(Files::exists);
    }

    @Test
    void aVersionThatAnotherNodeRecordedIsReadAfterItArrives() throws IOException {
        Path folder = bench.home.resolve("contracts");
        Path away = Files.move(folder, bench.root.resolve("away"));
        FakeReplica replica = new FakeReplica();
        replica.arrival = () -> assertThat(away.toFile().renameTo(folder.toFile())).isTrue();
        bench.replica = replica;

        assertThat(
                        bench.contracts
                                .show(bench.user("bob"), new ContractRef(HERD, "person", ""))
                                .contract())
                .isEqualTo(STRICT);
    }
}
