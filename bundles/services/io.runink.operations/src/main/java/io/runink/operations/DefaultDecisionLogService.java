package io.runink.operations;

import io.runink.api.access.Action;
import io.runink.api.access.Policy;
import io.runink.api.log.DecisionLog;
import io.runink.ledger.Checkpoint;
import io.runink.ledger.Export;
import io.runink.ledger.Verifier;
import io.runink.ledger.VerifyingKey;
import io.runink.service.Caller;
import io.runink.service.InputFile;
import io.runink.service.ServiceError;
import io.runink.service.access.DecisionEntry;
import io.runink.service.access.DecisionLogService;
import io.runink.servicekit.AccessControl;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.TextFile;
import io.runink.servicekit.forward.ForwardedCall;
import io.runink.servicekit.forward.Forwarder;
import io.runink.servicekit.forward.ForwardingService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Reads, exports and verifies the decision log. */
@Component(service = {DecisionLogService.class, ForwardingService.class})
public final class DefaultDecisionLogService implements DecisionLogService, ForwardingService {

    private static final int DEFAULT_ENTRIES = 20;
    private static final String ROTATION = "signing-key:rotate";

    private static final ForwardedCall<String, SigningKeys> ROTATE_SIGNING_KEY =
            new ForwardedCall<>("rotate-signing-key", String.class, SigningKeys.class);

    private final Services services;
    private final Supplier<Forwarder> forwarder;
    private final Supplier<DecisionLog> decisions;

    @Activate
    public DefaultDecisionLogService(@Reference Services services) {
        this.services = services;
        this.forwarder = services.lazy(Forwarder.class);
        this.decisions = services.lazy(DecisionLog.class);
    }

    @Override
    public SigningKeys keys(Caller caller) {
        return keys(log(caller, ""));
    }

    private static SigningKeys keys(DecisionLog log) {
        String current = log.head().key();
        return new SigningKeys(
                current, log.keys().stream().filter(it -> !it.equals(current)).toList());
    }

    @Override
    public SigningKeys rotateKey(Caller caller) {
        if (forwarder.get().required()) {
            return forwarder.get().forward(ROTATE_SIGNING_KEY, caller, "");
        }

        AccessControl access = new AccessControl(services);
        access.requireChange(caller, Action.NODE_WRITE, Policy.ALL, ROTATION);
        DecisionLog log = decisions.get();
        log.rotate();
        access.recordOwnerChange(caller, Action.NODE_WRITE, Policy.ALL, ROTATION);
        return keys(log);
    }

    @Override
    public DecisionList list(Caller caller, DecisionQuery query) {
        DecisionLog log = log(caller, query.herd());
        String digest = query.who().isEmpty() ? "" : log.digest(query.who());
        int last = Objects.requireNonNullElse(query.last(), DEFAULT_ENTRIES);
        Long after = query.after();
        long size = log.size();
        TreeMap<Long, DecisionEntry> newest = new TreeMap<>();
        boolean[] more = {false};
        try {
            log.read(
                    after == null || after < 0 ? size : Math.min(size, after),
                    (index, line) -> {
                        DecisionEntry entry = DecisionEntry.of(line);
                        if (matches(query, digest, entry)) {
                            newest.put(index, entry);
                            if (newest.size() > last) {
                                newest.pollFirstEntry();
                                more[0] = true;
                            }
                        }
                    });
        } catch (IOException e) {
            throw AtomicFile.unreadable("the decision log", e);
        }
        return new DecisionList(
                List.copyOf(newest.values()),
                more[0] && !newest.isEmpty() ? newest.firstKey().toString() : null);
    }

    private static boolean matches(DecisionQuery query, String digest, DecisionEntry entry) {
        return (query.herd().isEmpty() || query.herd().equals(entry.herd()))
                && (query.who().isEmpty() || List.of(digest, query.who()).contains(entry.who()))
                && (query.what().isEmpty() || query.what().equals(entry.what()))
                && !(query.denied() && entry.permitted())
                && !(query.hidePlatform() && entry.who().equals("platform"));
    }

    @Override
    public LogProof export(Caller caller, LogExport request) {
        String herd = request.herd();
        DecisionLog log = log(caller, herd);
        caller.workspace().requireLocal("a file");
        DecisionLog.Head head = log.head();
        Path folder = request.folder();
        Export export = new Export(folder, (size, reader) -> log.read(size, reader::take));
        try {
            long entries =
                    herd.isEmpty()
                            ? export.all(head.checkpoint(), head.size())
                            : export.some(
                                    head.checkpoint(),
                                    head.size(),
                                    it -> DecisionEntry.of(it).herd().equals(herd));
            VerifyingKey key = VerifyingKey.parse(head.key());
            Optional<String> earlier = text(request.since());
            VerifyingKey former = signer(earlier, log.keys(), key);
            Optional<Checkpoint> checkpoint =
                    earlier.flatMap(it -> Checkpoint.verified(it, former));
            if (checkpoint.isPresent()) {
                export.since(checkpoint.get(), head.size());
            }
            return proof(
                    Verifier.verify(folder, key, earlier, former), folder, entries, head.key());
        } catch (IOException e) {
            throw AtomicFile.unwritable(caller.workspace().shown(folder), e);
        }
    }

    @Override
    public LogProof verify(Caller caller, LogVerification request) {
        DecisionLog log = request.key().isEmpty() ? log(caller, "") : null;
        List<String> given =
                List.of((log == null ? request.key() : log.head().key()).split(",", 2));
        List<String> accepted = log == null ? List.of() : log.keys();
        VerifyingKey key;
        VerifyingKey former;
        try {
            key = VerifyingKey.parse(given.getFirst());
            former = VerifyingKey.parse(given.getLast());
        } catch (IllegalArgumentException e) {
            throw ServiceError.WRONG_USAGE.exception(
                    "'--key' is not a log key of the form name+id+key",
                    "use the signing key that 'runi log export' prints");
        }
        Path folder = request.folder().path();
        try {
            String note = Files.readString(folder.resolve(Export.CHECKPOINT));
            VerifyingKey signer = signer(Optional.of(note), accepted, key);
            Optional<String> earlier = text(request.since());
            Verifier.Report report =
                    Verifier.verify(folder, signer, earlier, signer(earlier, accepted, former));
            return proof(report, folder, report.entries(), signer.toString());
        } catch (IOException e) {
            throw ServiceError.UNREADABLE.exception(
                    "'"
                            + request.folder().name()
                            + "' is not a readable export of the decision log",
                    "specify a directory that 'runi log export' wrote");
        }
    }

    /** Returns the accepted key that signed a checkpoint, or else the current key. */
    private static VerifyingKey signer(
            Optional<String> note, List<String> accepted, VerifyingKey current) {
        return accepted.stream()
                .map(VerifyingKey::parse)
                .filter(key -> note.flatMap(it -> Checkpoint.verified(it, key)).isPresent())
                .findFirst()
                .orElse(current);
    }

    private DecisionLog log(Caller caller, String herd) {
        ServiceContext context = new ServiceContext(services, caller);
        context.require(Action.LOG_READ, herd.isEmpty() ? Policy.ALL : herd);
        // A linearizable read brings this node's copy of the log up to date.
        context.barn().image();
        return decisions.get();
    }

    private static Optional<String> text(@Nullable InputFile file) {
        return Optional.ofNullable(file).map(it -> TextFile.read(it.path(), it.name()));
    }

    private static LogProof proof(Verifier.Report report, Path folder, long entries, String key) {
        return new LogProof(
                folder.toString(),
                entries,
                report.size(),
                key,
                report.faults().isEmpty(),
                report.faults());
    }

    @Override
    public List<ForwardedCall.Handler<?, ?>> handlers() {
        return List.of(ROTATE_SIGNING_KEY.to((caller, _) -> rotateKey(caller)));
    }
}
