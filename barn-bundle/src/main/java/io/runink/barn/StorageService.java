package io.runink.barn;

import io.runink.api.barn.BarnCluster;
import io.runink.api.command.KernelInfo;
import io.runink.api.command.ServiceLookup;
import io.runink.api.error.RuninkException;
import io.runink.api.log.DecisionLog;
import io.runink.api.node.ClusterStorage;
import io.runink.api.node.SettingsReplica;
import io.runink.api.secret.Sealer;
import io.runink.barn.backup.BackupReader;
import io.runink.barn.backup.BackupWriter;
import io.runink.barn.replica.ClusterReplica;
import io.runink.barn.replica.ReplicaError;
import io.runink.barn.state.decision.BarnError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Administers replicated files, and backs up and restores the home. */
@Component(service = ClusterStorage.class)
public final class StorageService implements ClusterStorage {

    /** The services that a backup needs start with the Barn. */
    private static final Duration LOOKUP = Duration.ofSeconds(20);

    private final KernelInfo kernel;
    private final ServiceLookup lookup;
    private final BarnNode node;
    private final BarnCluster cluster;
    private final ReplicaService replica;

    @Activate
    public StorageService(
            @Reference KernelInfo kernel,
            @Reference ServiceLookup lookup,
            @Reference BarnNode node,
            @Reference BarnCluster cluster,
            @Reference ReplicaService replica) {
        this.kernel = kernel;
        this.lookup = lookup;
        this.node = node;
        this.cluster = cluster;
        this.replica = replica;
    }

    /** Returns the Barn once it has started, or throws the reason why it is unavailable. */
    private RaftBarn barn() {
        var _ = cluster.status();
        return node.barn();
    }

    private Optional<ClusterReplica> active() {
        var _ = barn();
        return replica.clustered().filter(ClusterReplica::active);
    }

    private ClusterReplica required() {
        return active().orElseThrow(() ->
                ReplicaError.NO_REPLICA.exception(
                        "this home does not replicate files",
                        "upgrade all nodes, or see 'runi server init'"));
    }

    @Override
    public Optional<FileCopies> copies() {
        return active().map(ClusterReplica::copies);
    }

    @Override
    public void requireCopiesWithout(String name) {
        active().ifPresent(it -> it.requireCopiesWithout(name));
    }

    @Override
    public List<String> lost(boolean forget) {
        return required().lost(forget);
    }

    @Override
    public String useStore(ObjectStore store) {
        return required().useStore(store);
    }

    @Override
    public void leaveStore() {
        required().leaveStore();
    }

    @Override
    public BackupContents backup(Path file, boolean partial) {
        return write(file, partial, false);
    }

    @Override
    public BackupContents encryptedBackup(Path file, boolean partial) {
        return write(file, partial, true);
    }

    private BackupContents write(Path file, boolean partial, boolean encrypt) {
        RaftBarn barn = barn();
        Optional<ClusterReplica> files = active();
        try (BackupWriter backup =
                new BackupWriter(kernel.home(), file, encrypt ? need(Sealer.class) : null)) {
            barn.image();
            backup.state(barn.state(), need(DecisionLog.class));
            if (files.isPresent()) {
                need(SettingsReplica.class)
                        .sync()
                        .keySet()
                        .forEach(it -> backup.missing("the setting " + it));
                replicated(backup, files.get());
            } else {
                if (barn.clustered()) {
                    backup.missing("the files of other nodes, until all nodes are upgraded");
                }
                backup.files();
            }
            Sealer sealer = need(Sealer.class);
            backup.sealed(() -> need(DecisionLogComponent.class).standaloneKeys(), sealer);
            return backup.finish(partial, sealer);
        } catch (IOException | UncheckedIOException e) {
            throw failed(file, e);
        }
    }

    /** Copies twice, because a file is briefly absent while the replica replaces it. */
    private static void replicated(BackupWriter backup, ClusterReplica replica) throws IOException {
        List<String> stale = replica.sync();
        Set<String> listed = new HashSet<>(replica.listed());
        backup.files();
        var _ = replica.sync();
        backup.files();
        listed.retainAll(replica.listed());
        backup.expect(listed, stale);
    }

    @Override
    public BackupContents verify(Path file) {
        try {
            return new BackupReader(file).verify(need(Sealer.class));
        } catch (IOException e) {
            throw failed(file, e);
        }
    }

    @Override
    public Path restore(Path file, boolean withoutKeys) {
        if (kernel.server()) {
            throw BarnError.SERVER_RUNS.exception(
                    "a running server is using this home's Barn",
                    "stop it first with 'runi server stop'");
        }
        try {
            return new BackupReader(file)
                    .restore(
                            kernel.home(),
                            withoutKeys ? null : need(Sealer.class),
                            snapshot -> {
                                replica.stop();
                                return cluster.restore(snapshot);
                            });
        } catch (IOException | UncheckedIOException e) {
            throw failed(file, e);
        }
    }

    private <T> T need(Class<T> type) {
        return lookup.await(type, LOOKUP)
                .orElseThrow(() ->
                        BarnError.NO_ANSWER.exception(
                                "service '" + type.getSimpleName() + "' has not started",
                                "see 'runi barn status'"));
    }

    private static RuninkException failed(Path file, Exception cause) {
        return new RuninkException(
                BarnError.FILES.problem(
                        "'" + file + "' or the home cannot be read or written: " + cause,
                        "check the disk and the owner, then try again"),
                cause);
    }
}
