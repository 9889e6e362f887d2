package io.runink.secrets;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.command.KernelInfo;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeResponder;
import io.runink.api.secret.SecretProvider;
import io.runink.api.secret.SecretStore;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Publishes the vault as services. Its service ranking gives it priority over other providers. */
@Component(
        service = {SecretProvider.class, SecretStore.class, NodeResponder.class},
        property = "service.ranking:Integer=100")
public final class SecretsComponent implements SecretProvider, SecretStore, NodeResponder {

    private final ClusterVaults vaults;

    @Activate
    public SecretsComponent(
            @Reference Barn barn, @Reference KernelInfo kernel, @Reference NodeLink link) {
        MasterKeyFile masterKeys =
                MasterKeyFile.of(System.getenv(), Path.of(System.getProperty("user.home")));
        // The secrets of a temporary home are deleted with it, and so is their key.
        MasterKeyFile vaultKeys =
                kernel.temporary()
                        ? new MasterKeyFile(kernel.home().resolve("master.key"), true, true)
                        : masterKeys;
        this.vaults = new ClusterVaults(barn, link, vaultKeys, new SecureRandom());
    }

    @Override
    public Optional<byte[]> open(String herd, String name) {
        return vaults.open(herd, name);
    }

    @Override
    public int put(Principal who, String herd, String name, byte[] value) {
        return vaults.put(who, herd, name, value);
    }

    @Override
    public byte[] openFor(Principal who, String herd, String name) {
        return vaults.openFor(who, herd, name);
    }

    @Override
    public int rotate(Principal who, String herd) {
        return vaults.rotate(who, herd);
    }

    @Override
    public Optional<MasterKeys> masterKeys() {
        return vaults.masterKeys();
    }

    @Override
    public String topic() {
        return ClusterVaults.TOPIC;
    }

    @Override
    public byte[] answer(byte[] question) {
        return vaults.answer(question);
    }
}
