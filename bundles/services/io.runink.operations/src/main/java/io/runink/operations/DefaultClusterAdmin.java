package io.runink.operations;

import io.runink.api.access.Action;
import io.runink.api.access.Policy;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCluster;
import io.runink.api.error.RuninkException;
import io.runink.api.node.ClusterStorage;
import io.runink.api.node.ClusterStorage.BackupContents;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.cluster.ClusterAdmin;
import io.runink.service.cluster.RestoreListener;
import io.runink.service.compliance.ComplianceError;
import io.runink.servicekit.AccessControl;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.forward.Forwarder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Authorizes the operations of {@link BarnCluster}. */
@Component(service = ClusterAdmin.class)
public final class DefaultClusterAdmin implements ClusterAdmin {

    private static final String WORKER = "worker";
    private static final List<String> ROLES = List.of("voter", "keeper", WORKER);

    private static final Duration TOKEN_LIFE = Duration.ofHours(1);
    private static final Duration TOKEN_LIFE_MAX = Duration.ofDays(30);

    private final Services services;
    private final Supplier<Barn> platformBarn;
    private final Supplier<BarnCluster> barnCluster;
    private final Supplier<ClusterStorage> clusterStorage;
    private final Supplier<Forwarder> forwarder;
    private final Supplier<RestoreListener> restoreListener;

    @Activate
    public DefaultClusterAdmin(@Reference Services services) {
        this.services = services;
        this.platformBarn = services.lazy(Barn.class);
        this.barnCluster = services.lazy(BarnCluster.class);
        this.clusterStorage = services.lazy(ClusterStorage.class);
        this.forwarder = services.lazy(Forwarder.class);
        this.restoreListener = services.lazy(RestoreListener.class);
    }

    @Override
    public BarnStatus status(Caller caller) {
        BarnCluster.Status barn = barn(caller);
        boolean led = barn.state().equals("ready") && barn.leader() != null;
        try {
            return new BarnStatus(barn, led ? clusterStorage.get().copies().orElse(null) : null);
        } catch (RuninkException e) {
            // The Barn's own status is most needed when the index of the files cannot be read.
            return new BarnStatus(barn, null);
        }
    }

    private BarnCluster.Status barn(Caller caller) {
        new ServiceContext(services, caller).requireSomewhere(Action.HERD_READ);
        return barnCluster.get().status();
    }

    @Override
    public BarnMembers members(Caller caller) {
        return new BarnMembers(barn(caller).members());
    }

    @Override
    public RemovedMember remove(Caller caller, MemberName request) {
        storage(caller, "member:" + request.name()).requireCopiesWithout(request.name());
        barnCluster.get().remove(request.name());
        return new RemovedMember(request.name());
    }

    @Override
    public BarnSnapshot snapshot(Caller caller) {
        return new BarnSnapshot(change(caller, "barn:snapshot").snapshot());
    }

    @Override
    public BarnBackup backup(Caller caller, BackupFile request) {
        caller.workspace().requireLocal("a file");
        // A partial backup omits the sealed files, so a worker can write it alone.
        if ((request.encrypt() || !request.partial()) && forwarder.get().required()) {
            BackupContents copied = forwarder.get().backup(caller, request);
            return new BarnBackup(request.file(), copied.revision(), copied);
        }
        ClusterStorage storage = storage(caller, "barn:backup");
        BackupContents contents =
                request.encrypt()
                        ? storage.encryptedBackup(request.file(), request.partial())
                        : storage.backup(request.file(), request.partial());
        return new BarnBackup(request.file(), contents.revision(), contents);
    }

    @Override
    public BarnBackup verify(Caller caller, BackupFile request) {
        caller.workspace().requireLocal("a file");
        new ServiceContext(services, caller).require(Action.NODE_WRITE, Policy.ALL);
        BackupContents contents = clusterStorage.get().verify(request.file());
        return new BarnBackup(request.file(), contents.revision(), contents);
    }

    @Override
    public LostFiles lost(Caller caller, FindLost request) {
        if (request.forget()) {
            return new LostFiles(storage(caller, "barn:forget-files").lost(true), true);
        }
        new ServiceContext(services, caller).require(Action.NODE_WRITE, Policy.ALL);
        return new LostFiles(clusterStorage.get().lost(false), false);
    }

    @Override
    public StoreInUse useStore(Caller caller, UseStore request) {
        // The kernel itself connects to the store, and sends it the rows of all herds.
        caller.workspace().requireLocal("an object store");
        if (!request.secret().matches("([^/]+/[^/]+)?")) {
            throw ServiceError.WRONG_USAGE.exception(
                    "option '--secret' is not HERD/NAME", "name a secret from 'runi secrets list'");
        }
        if (!request.secret().isEmpty()) {
            new AccessControl(services).requireSecret(caller.who(), request.secret());
        }
        ClusterStorage storage = storage(caller, "barn:store");
        SortedMap<String, String> options = new TreeMap<>(request.options());
        try {
            if (request.ca() != null) {
                options.put("ca", Files.readString(request.ca()));
            }
        } catch (IOException e) {
            throw AtomicFile.unreadable("'" + request.ca() + "'", e);
        }
        return new StoreInUse(
                storage.useStore(
                        new ClusterStorage.ObjectStore(request.uri(), request.secret(), options)));
    }

    @Override
    public StoreInUse leaveStore(Caller caller) {
        storage(caller, "barn:store").leaveStore();
        return new StoreInUse("");
    }

    @Override
    public RestoredHome restore(Caller caller, BackupFile request) {
        caller.workspace().requireLocal("a file");
        RestoreListener erasures = restoreListener.get();
        ClusterStorage storage = storage(caller, "barn:restore");
        Path former;
        List<String> undone;
        erasures.beginRestore();
        try {
            former = storage.restore(request.file(), request.partial());
        } finally {
            undone = erasures.recover();
        }
        if (!undone.isEmpty()) {
            caller.listener()
                    .warn(
                            List.of(
                                    ComplianceError.ERASURE_UNDONE.problem(
                                            "the backup may contain rejected rows, logs and"
                                                    + " history that these erasures deleted: "
                                                    + String.join(", ", undone),
                                            "request them again with 'runi compliance erase"
                                                    + " --request'")));
        }
        return new RestoredHome(former, undone);
    }

    @Override
    public ReplacedBarn rebuild(Caller caller) {
        return new ReplacedBarn(change(caller, "barn:rebuild").rebuild());
    }

    @Override
    public CreatedCluster create(Caller caller, FirstNode request) {
        BarnCluster.Part part = new BarnCluster.Part(true, new TreeMap<>(request.labels()));
        Path invitation = change(caller, "barn:init").found(request.name(), request.listen(), part);
        return new CreatedCluster(request.name(), request.listen(), invitation);
    }

    @Override
    public JoinedNode join(Caller caller, JoiningNode request) {
        Boolean votes = request.role().isEmpty() ? null : votes(request.role());
        caller.workspace().requireLocal("a file");
        BarnCluster cluster = change(caller, "barn:join");
        byte[] token = request.token() == null ? read(request.invitation()) : request.token();
        cluster.join(
                token, request.name(), request.listen(), votes, new TreeMap<>(request.labels()));
        return new JoinedNode(request.name(), request.listen());
    }

    private static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            // The name is not quoted, because it may be the token itself.
            throw ServiceError.WRONG_USAGE.exception(
                    "the file with the join token cannot be read",
                    "specify a file from 'runi nodes token --out FILE', or - for standard input");
        }
    }

    private static boolean votes(String role) {
        if (!ROLES.contains(role)) {
            throw ServiceError.WRONG_USAGE.exception(
                    "option '--role' is '" + role + "', expected one of " + ROLES,
                    "use 'worker' for a node that does not vote");
        }
        return !role.equals(WORKER);
    }

    @Override
    public BarnCluster.IssuedToken issueToken(Caller caller, NewJoinToken request) {
        String role = Objects.requireNonNullElse(request.role(), WORKER);
        change(caller, "join-token:" + role);
        Duration life = Objects.requireNonNullElse(request.expires(), TOKEN_LIFE);
        if (!life.isPositive() || life.compareTo(TOKEN_LIFE_MAX) > 0) {
            throw ServiceError.WRONG_USAGE.exception(
                    "option '--expires' must be positive and at most 30 days",
                    "specify a time such as 1h");
        }
        return ready().issueToken(votes(role), Instant.now().plus(life));
    }

    @Override
    public JoinTokenList tokens(Caller caller) {
        new ServiceContext(services, caller).require(Action.NODE_WRITE, Policy.ALL);
        return new JoinTokenList(ready().tokens());
    }

    @Override
    public BarnCluster.Token revokeToken(Caller caller, JoinTokenId request) {
        // Only an ID is logged, in case the token itself was passed.
        String id = request.id().matches("[0-9a-f]{12}") ? request.id() : "";
        change(caller, "join-token:" + id);
        return ready().revokeToken(id);
    }

    /** Waits for the Barn, since a node that has just started has no leader yet. */
    private BarnCluster ready() {
        Barn _ = platformBarn.get();
        return barnCluster.get();
    }

    private ClusterStorage storage(Caller caller, String resource) {
        new ServiceContext(services, caller).requireChange(Action.NODE_WRITE, Policy.ALL, resource);
        return clusterStorage.get();
    }

    private BarnCluster change(Caller caller, String resource) {
        new ServiceContext(services, caller).requireChange(Action.NODE_WRITE, Policy.ALL, resource);
        return barnCluster.get();
    }
}
