package io.runink.secrets;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Facts;
import io.runink.api.node.NodeLink;
import io.runink.api.secret.DataKey;
import io.runink.api.secret.Sealer;
import io.runink.api.secret.Vault;
import java.nio.file.Files;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Prevents a node of a cluster from creating a master key that differs from the others'. */
record MasterKeyGuard(Barn barn, NodeLink link, MasterKeyFile masterKeys) {

    /** Returns the IDs of the master keys that wrap the data keys of vaults. */
    static Set<String> required(Collection<Vault> vaults) {
        return vaults.stream()
                .flatMap(it -> it.keys().values().stream())
                .map(DataKey::master)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean missing() {
        return !barn.alone() && !Files.exists(masterKeys.file());
    }

    /** Throws if this node is a worker without a master key. */
    void rejectWorker() {
        if (missing() && !link.voters().contains(barn.node())) {
            throw SecretError.ON_WORKER.exception(
                    "this requires the master key, which worker '"
                            + barn.node()
                            + "' does not have",
                    "use a voting node: " + String.join(", ", link.voters()));
        }
    }

    /** Throws unless this node has a master key, or may create the first one of its Barn. */
    void requireKeyOrFirst() {
        if (!missing()) {
            return;
        }
        BarnImage image = barn.image();
        Set<String> used = required(image.governance().vaults().values());
        used.addAll(Facts.under(Sealer.SIGNING_KEYS, image).keySet());
        if (Facts.enabled(image) && used.isEmpty() && !link.voters().contains(barn.node())) {
            throw SecretError.ON_WORKER.exception(
                    "the cluster uses no master key yet, and worker '"
                            + barn.node()
                            + "' cannot create one",
                    "run the first 'runi secrets put' on one voting node ("
                            + String.join(", ", link.voters())
                            + "), and copy its master key file to the other voting nodes");
        }
        rejectWorker();
        if (Facts.enabled(image) && !used.isEmpty()) {
            throw SecretError.NO_MASTER_KEY.exception(
                    "the cluster uses master key %s, but '%s' does not exist on node '%s'"
                            .formatted(used, masterKeys.file(), barn.node()),
                    "copy the file from another voting node; 'runi doctor' shows which have it");
        }
    }
}
