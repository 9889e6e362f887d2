package io.runink.servicekit.testing;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.secret.DataKey;
import io.runink.api.secret.SealedSecret;
import io.runink.api.secret.SecretStore;
import io.runink.api.secret.Vault;
import io.runink.barn.state.testing.InMemoryBarn;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** An in-memory Barn with a vault that does not encrypt. */
public final class FakeBarn implements Barn {

    /** The time at which every contract is recorded, as shown in the expected screens. */
    private static final Instant RECORDED = Instant.parse("2026-01-31T09:30:00Z");

    private final InMemoryBarn barn = new InMemoryBarn();
    public final List<BarnCommand> commands = barn.submitted();

    public String node = ALONE;

    @Override
    public String node() {
        return node;
    }

    /** Returns a store that records the length of each value instead of the value. */
    public SecretStore secrets() {
        return new SecretStore() {
            @Override
            public int put(Principal who, String herd, String name, byte[] value) {
                Vault vault = image().governance().vault(herd);
                if (vault.keys().isEmpty()) {
                    barn.replay(new BarnRecord.DataKeyPut(herd, 1, new DataKey("m", "wrapped")));
                }
                SealedSecret now = vault.secrets().get(name);
                int version = now == null ? 1 : now.version() + 1;
                barn.replay(
                        new BarnRecord.SecretPut(
                                herd, name, new SealedSecret(version, 1, value.length + " bytes")));
                return version;
            }

            @Override
            public int rotate(Principal who, String herd) {
                return image().governance().vault(herd).secrets().size();
            }
        };
    }

    /** Records a contract, {@code herd/id/version}, that another command compiled. */
    public void contract(String key, String hash) {
        String[] parts = key.split("/", 3);
        barn.replay(new BarnRecord.ContractPut(parts[0], parts[1], parts[2], hash, RECORDED));
    }

    /** Records a complete run for a partition of a deployment. */
    public void complete(String deployment, String partition) {
        Deployed known = Objects.requireNonNull(image().automation().deployments().get(deployment));
        barn.replay(
                new BarnRecord.DeploymentPut(
                        known.with(known.complete().with(new PartitionKey(partition)))));
    }

    @Override
    public long submit(BarnCommand command) {
        return barn.submit(
                command instanceof BarnCommand.PutContract put
                        ? new BarnCommand.PutContract(
                                put.herd(), put.id(), put.version(), put.hash(), RECORDED)
                        : command);
    }

    @Override
    public String id() {
        return barn.id();
    }

    @Override
    public BarnImage image() {
        return barn.image();
    }

    /** Commands run as the owner of the home, who may do everything. */
    @Override
    public Barn as(Principal who) {
        return this;
    }

    @Override
    public Watch watch(long after, Consumer<Change> listener) {
        return barn.watch(after, listener);
    }
}
