package io.runink.compliance.erasure;

import io.runink.api.access.Action;
import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.compliance.cluster.ErasureLock;
import io.runink.compliance.cluster.ErasureStore;
import io.runink.compliance.cluster.Suspension;
import io.runink.compliance.dependency.ApprovalServices;
import io.runink.compliance.dependency.DatasetServices;
import io.runink.compliance.dependency.LineageServices;
import io.runink.compliance.dependency.QueueServices;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.compliance.proof.Attestations;
import io.runink.compliance.report.Decisions;
import io.runink.compliance.report.EvidenceSigner;
import io.runink.json.Json;
import io.runink.service.ServiceError;
import io.runink.service.compliance.ComplianceError;
import io.runink.service.compliance.ErasureCertificate;
import io.runink.service.compliance.ErasureCertificate.RemainingData;
import io.runink.service.compliance.ErasureCertificate.RewrittenFile;
import io.runink.service.compliance.ErasureList;
import io.runink.service.compliance.ErasureList.ErasureState;
import io.runink.service.compliance.ErasureList.ErasureSummary;
import io.runink.service.compliance.ErasureService;
import io.runink.service.compliance.ErasureService.RejectedErasure;
import io.runink.service.provenance.Erasure;
import io.runink.service.provenance.ErasureLog;
import io.runink.servicekit.context.ServiceContext;
import io.runink.spi.connector.ColumnNames;
import io.runink.support.home.FileKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Manages erasure requests. A second user approves a request, which performs it. Until then the
 * vault stores the person's key. Both users need the right to write that secret, so the decision
 * log records both.
 */
public record ErasureRequests(
        ServiceContext context,
        LineageServices lineage,
        DatasetServices datasets,
        QueueServices queues,
        ApprovalServices approval,
        Decisions decisions) {

    private static final int ID_CHARS = 12;

    ErasureLog erasures() {
        return datasets.erasures().get();
    }

    /** Returns a user's name as it appears in the decision log. */
    String digest(Principal who) {
        return who.kind() == Principal.Kind.OWNER ? who.name() : decisions.log().digest(who.name());
    }

    /** Policies ignore the case of an address, so another spelling is not another user. */
    String requester() {
        return decisions.log().digest(context.who().toString().toLowerCase(Locale.ROOT));
    }

    /**
     * Returns the herd of a request. It must be unique, because vaults and policies are per herd.
     */
    private static String herd(VisiblePipelines all, String requested) {
        Set<String> herds = all.herds();
        if (!requested.isEmpty() || herds.size() == 1) {
            return requested.isEmpty() ? herds.iterator().next() : requested;
        }
        throw ServiceError.WRONG_USAGE.exception(
                "pipelines have run in several herds: " + String.join(", ", herds),
                "submit one request per herd with '--herd'");
    }

    static String newId() {
        return UUID.randomUUID().toString().replace("-", "").substring(0, ID_CHARS);
    }

    /**
     * Stores a request, and returns its ID.
     *
     * @param kinds the kinds of subject that later runs suppress
     */
    String request(
            VisiblePipelines all,
            String requested,
            SubjectKey key,
            Set<String> kinds,
            String subject,
            SubjectRows rows) {
        String herd = herd(all, requested);
        if (!key.subjects().isEmpty() && !context.platformBarn().upgraded()) {
            throw ComplianceError.SUBJECT_UNCLEAR.exception(
                    "a node of an earlier version would erase every kind of subject",
                    "upgrade all nodes, or specify the key's column with --column");
        }
        String id = newId();
        Erasure request =
                Erasure.request(
                                id,
                                herd,
                                subject,
                                digest(context.who()),
                                rows.positions().stream()
                                        .map(it -> new Erasure.Position(it.file(), it.line()))
                                        .toList(),
                                key.describe(rows.compared()))
                        .requestedBy(requester());
        // A request changes no rows, so it waits only for this node.
        synchronized (ErasureLock.LOCAL) {
            cleanUp(herd);
            // The request is stored first, so that a crash cannot leave an unidentifiable secret.
            erasures().save(request);
            String by = context.who().toString();
            String subjects = String.join(",", key.subjects());
            byte[] held =
                    Json.bytes(
                            new HeldKey(
                                    by,
                                    key.value(),
                                    key.column(),
                                    subjects,
                                    String.join(",", kinds)));
            try {
                datasets.secrets().get().put(context.who(), herd, HeldKey.name(id), held);
            } catch (RuntimeException e) {
                erasures().remove(id);
                throw e;
            } finally {
                Arrays.fill(held, (byte) 0);
            }
        }
        return id;
    }

    /** Removes what a crash has left: unused keys, and requests without a key. */
    private void cleanUp(String herd) {
        Barn barn = context.platformBarn();
        Instant stored = new ErasureStore(context.replica()).settled();
        Set<String> keys = keys(herd);
        for (Erasure it : erasures().all()) {
            if (it.herd().equals(herd)) {
                boolean pending = it.approved() == null && it.finished() == null;
                if (it.finished() != null) {
                    deleteKey(it);
                } else if (pending
                        && it.asked().isBefore(stored)
                        && !keys.contains(HeldKey.name(it.id()))) {
                    erasures().remove(it.id());
                }
            }
        }
        // In a cluster, the request may not have reached this home yet.
        if (barn.alone()) {
            keys(herd).stream()
                    .filter(it -> erasures().find(HeldKey.erasure(it)).isEmpty())
                    .forEach(it -> context.barn().submit(new BarnCommand.RemoveSecret(herd, it)));
        }
    }

    /** Returns the names of the erasure keys in a herd's vault. */
    private Set<String> keys(String herd) {
        return context.platformBarn().image().governance().vault(herd).secrets().keySet().stream()
                .filter(HeldKey::is)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Lists the requests that the caller may read. */
    public ErasureList list(String herd) {
        context.files().require(FileKind.ERASURES);
        List<Erasure> all = erasures().all();
        Suppressions suppressions = new Suppressions(this);
        return new ErasureList(
                all.stream()
                        .filter(it -> herd.isEmpty() || it.herd().equals(herd))
                        .filter(it -> context.may(Action.RUN_READ, it.herd()))
                        .map(it -> summary(it, all, suppressions))
                        .toList());
    }

    ErasureSummary summary(Erasure it, List<Erasure> all, Suppressions suppressions) {
        return new ErasureSummary(
                it.id(),
                it.herd(),
                it.subject(),
                it.compared(),
                state(it, all),
                it.asked(),
                it.askedBy(),
                askedByCaller(it),
                it.approved(),
                it.approvedBy(),
                it.finished(),
                suppressions.state(it),
                suppressions.isOwn(it));
    }

    private boolean askedByCaller(Erasure it) {
        return !context.ownerOnly()
                && (it.askedBy().equals(digest(context.who()))
                        || it.requester().equals(requester()));
    }

    private static ErasureState state(Erasure erasure, List<Erasure> all) {
        Instant restored = erasure.restored();
        boolean undone =
                restored != null
                        && all.stream()
                                .noneMatch(it ->
                                        it.samePerson(erasure)
                                                && it.approved() != null
                                                && it.approved().isAfter(restored)
                                                && it.finished() != null);
        return undone
                ? ErasureState.UNDONE
                : ErasureState.valueOf(erasure.state().toUpperCase(Locale.ROOT));
    }

    Erasure find(String id) {
        context.files().require(FileKind.ERASURES);
        return erasures()
                .find(id)
                .filter(it -> context.may(Action.RUN_READ, it.herd()))
                .orElseThrow(() ->
                        ComplianceError.NO_ERASURE.exception(
                                "erasure '" + id + "' does not exist",
                                "list the erasures with 'runi compliance erasures'"));
    }

    /** Rejects a request that has not been approved. Idempotent. */
    public RejectedErasure reject(String id) {
        context.require(Action.SECRET_WRITE, find(id).herd());
        return ErasureLock.holding(
                context.files(), context.platformBarn(), approval.link(), _ -> rejected(id));
    }

    private RejectedErasure rejected(String id) {
        Erasure erasure = find(id);
        if (erasure.approved() != null) {
            throw ComplianceError.ERASURE_BEGUN.exception(
                    "erasure '" + id + "' is already approved and cannot be rejected",
                    "approve it again to finish it");
        }
        deleteKey(erasure);
        if (erasure.finished() == null) {
            context.requireChange(Action.SECRET_WRITE, erasure.herd(), "erasure:" + id);
            erasures().save(erasure.done(List.of()));
        }
        return new RejectedErasure(id);
    }

    /** Stores a second user's statement that places have no data of the person. */
    public ErasureService.AttestedErasure attest(ErasureService.AttestationQuery query) {
        String herd = find(query.erasure()).herd();
        context.require(Action.SECRET_WRITE, herd);
        context.require(Action.RUN_RELEASE, herd);
        return ErasureLock.holding(
                context.files(), context.platformBarn(), approval.link(), _ -> attested(query));
    }

    private ErasureService.AttestedErasure attested(ErasureService.AttestationQuery query) {
        Erasure erasure = find(query.erasure());
        if (askedByCaller(erasure)) {
            throw own(erasure, "attest");
        }
        if (Suppressions.inForce(context, decisions, List.of(erasure)).isEmpty()
                || query.places().isEmpty()) {
            throw ComplianceError.BAD_ATTESTATION.exception(
                    query.places().isEmpty()
                            ? "no place is specified"
                            : "erasure '" + erasure.id() + "' is not finished and in force",
                    "approve an erasure, then copy the command that its certification prints");
        }
        List<String> prefixes =
                Stream.concat(
                                Stream.of(""),
                                erasure.compared().stream().map(it -> ColumnNames.fold(it) + "="))
                        .toList();
        String reason =
                Attestations.reason(
                        query.reason(),
                        word ->
                                prefixes.stream()
                                        .anyMatch(it ->
                                                decisions
                                                        .log()
                                                        .digest(it + word)
                                                        .equals(erasure.subject())));
        query.places()
                .forEach(
                        new Attestations(
                                        context,
                                        VisiblePipelines.of(context, lineage, erasure.herd()),
                                        erasure)
                                ::requirePlace);
        context.requireChange(Action.RUN_RELEASE, erasure.herd(), "attestation:" + erasure.id());
        Erasure next = erasure;
        for (String place : query.places()) {
            next =
                    next.attested(
                            new Erasure.Attestation(
                                    place, reason, digest(context.who()), Instant.now()));
        }
        return new ErasureService.AttestedErasure(
                erasure.id(), erasures().save(next).attestations());
    }

    /** Performs an erasure, and certifies what was deleted and what remains. Idempotent. */
    public ErasureCertificate approve(String id) {
        // A refused approval must neither take the lock nor interrupt continuous runs.
        Erasure erasure = find(id);
        if (erasure.finished() == null && erasure.approved() == null && askedByCaller(erasure)) {
            throw own(erasure, "approve");
        }
        return ErasureLock.holding(
                context.files(),
                context.platformBarn(),
                approval.link(),
                fence -> Suspension.during(context, erasure, () -> approved(id, fence)));
    }

    private ErasureCertificate approved(String id, Runnable fence) {
        Erasure erasure = find(id);
        Set<String> before = ConcurrentRuns.completed(context.barn().image());
        VisiblePipelines all = VisiblePipelines.of(context, lineage, erasure.herd());
        if (erasure.finished() != null && erasure.approved() == null) {
            throw ComplianceError.NO_ERASURE.exception(
                    "erasure '" + id + "' was rejected", "submit a new request with '--request'");
        }
        if (erasure.finished() != null) {
            // A crash may have left the key in the vault.
            if (context.may(Action.SECRET_WRITE, erasure.herd())) {
                deleteKey(erasure);
            }
            return certify(erasure, all);
        }
        context.require(Action.RUN_START, erasure.herd());
        context.require(Action.RUN_RELEASE, erasure.herd());
        ConcurrentRuns.requireIdle(context.barn().image(), all);
        HeldKey held = open(erasure);
        // Earlier versions stored requests with an empty key.
        ErasurePlanner.requireKey(held.key());
        // Policies ignore the case of an address, so another spelling is not another user.
        boolean requester = held.by().equalsIgnoreCase(context.who().toString());
        if (erasure.approved() == null && !context.ownerOnly() && requester) {
            throw own(erasure, "approve");
        }
        context.requireChange(Action.RUN_RELEASE, erasure.herd(), "erasure:" + id);
        SubjectKey key = ErasurePlanner.key(held.key(), held.column(), all);
        fence.run();
        Erasure approved = erasures().save(erasure.approved(digest(context.who())));
        new Suppressions(this).add(approved, key.among(held.suppressed()), all);
        Erasure done =
                new Eraser(
                                context,
                                datasets,
                                queues,
                                approval,
                                all,
                                key.among(held.subjects()),
                                approved,
                                fence)
                        .run(
                                before,
                                Suppressions.inForce(
                                        context,
                                        decisions,
                                        erasures().all().stream()
                                                .filter(approved::samePerson)
                                                .toList()));
        if (done.finished() != null) {
            deleteKey(done);
        }
        return certify(done, all);
    }

    /** Removes the person's key from the vault, if it is still there. */
    private void deleteKey(Erasure erasure) {
        String name = HeldKey.name(erasure.id());
        Set<String> stored = keys(erasure.herd());
        for (String secret : List.of(name, name + ".opened")) {
            if (stored.contains(secret)) {
                context.barn().submit(new BarnCommand.RemoveSecret(erasure.herd(), secret));
            }
        }
    }

    private HeldKey open(Erasure erasure) {
        byte[] held =
                datasets.secrets()
                        .get()
                        .openFor(context.who(), erasure.herd(), HeldKey.name(erasure.id()));
        try {
            return Json.read(held, HeldKey.class);
        } finally {
            Arrays.fill(held, (byte) 0);
        }
    }

    private RuntimeException own(Erasure erasure, String action) {
        return context.denied(
                Action.RUN_RELEASE.text(),
                erasure.herd(),
                ComplianceError.ERASURE_OWN.exception(
                        "you requested this erasure, so another user must " + action + " it",
                        "ask a user with the 'secret.write' and 'run.release' permissions in its"
                                + " herd"));
    }

    private ErasureCertificate certify(Erasure erasure, VisiblePipelines all) {
        List<RewrittenFile> files =
                erasure.removals().stream()
                        .map(it ->
                                new RewrittenFile(
                                        it.file(),
                                        it.rows().size(),
                                        it.before().sha256(),
                                        it.after().sha256()))
                        .toList();
        ErasureState state = state(erasure, erasures().all());
        List<Erasure.Left> remaining = new ArrayList<>(erasure.left());
        if (state == ErasureState.UNDONE) {
            remaining.add(
                    Erasure.Left.unsearched(
                            "the home",
                            "an earlier backup was restored; request the erasure again"));
        }
        List<RemainingData> left =
                Erasure.Left.byDataset(remaining).stream()
                        .map(it ->
                                new RemainingData(
                                        it.dataset(),
                                        it.searched() ? it.rows() : null,
                                        it.lines(),
                                        it.why(),
                                        it.condition()))
                        .toList();
        return new EvidenceSigner(decisions)
                .sign(
                        "erasure",
                        evidence ->
                                new ErasureCertificate(
                                        erasure.id(),
                                        erasure.herd(),
                                        erasure.subject(),
                                        erasure.compared(),
                                        state,
                                        erasure.asked(),
                                        erasure.askedBy(),
                                        erasure.approved(),
                                        erasure.approvedBy(),
                                        erasure.finished(),
                                        erasure.deleted(),
                                        files,
                                        left,
                                        all.missing(),
                                        PrintedOutput.TEXT,
                                        evidence));
    }
}
