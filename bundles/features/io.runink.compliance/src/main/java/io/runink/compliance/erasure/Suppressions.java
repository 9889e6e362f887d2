package io.runink.compliance.erasure;

import io.runink.api.access.Action;
import io.runink.api.contract.Contract;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.DatasetKey;
import io.runink.api.flow.DatasetLabel;
import io.runink.compliance.cluster.ErasureLock;
import io.runink.compliance.pipeline.CopiedKeys;
import io.runink.compliance.pipeline.ErasedDatasets;
import io.runink.compliance.pipeline.LegalHolds;
import io.runink.compliance.pipeline.OtherSource;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.compliance.report.Decisions;
import io.runink.service.compliance.ComplianceError;
import io.runink.service.compliance.ErasureList.ErasureSummary;
import io.runink.service.compliance.ErasureList.SuppressionState;
import io.runink.service.provenance.Erasure;
import io.runink.service.provenance.ErasureLog;
import io.runink.servicekit.context.InheritedKeys;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import io.runink.support.erasure.DigestKey;
import io.runink.support.erasure.ErasedKeys;
import io.runink.support.erasure.ErasureScope;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Keeps erased persons out of later runs, by storing keyed digests that slices compare their rows
 * with. Lifting a suppression requires two users, like the erasure itself.
 */
public final class Suppressions {

    private final ServiceContext context;
    private final Decisions decisions;
    private final ErasureRequests requests;

    /** The IDs of the erasures that have digests, by herd. */
    private final Map<String, Set<String>> active = new HashMap<>();

    public Suppressions(ErasureRequests requests) {
        this.context = requests.context();
        this.decisions = requests.decisions();
        this.requests = requests;
    }

    /** Starts the suppression for an approved erasure. Idempotent. */
    void add(Erasure erasure, SubjectKey person, VisiblePipelines all) {
        ErasedKeys keys =
                ErasedKeys.of(
                        erasure.id(), scope(person, all), person.value(), key(erasure.herd()));
        change(erasure.herd(), it -> it.with(keys));
        if (!context.platformBarn().upgraded()) {
            context.caller()
                    .listener()
                    .warn(
                            List.of(
                                    ComplianceError.OLDER_NODE.problem(
                                            "a node of an earlier version may load the"
                                                    + " person's rows again",
                                            "upgrade all nodes, then check the erasure with"
                                                    + " 'runi compliance erase --certify'")));
        }
    }

    private ErasureScope scope(SubjectKey person, VisiblePipelines all) {
        Set<String> compared = new HashSet<>();
        Set<DatasetKey> sources = new HashSet<>();
        // An unknown pipeline may have held rows, which its next run must not delete.
        Set<String> holders =
                new HashSet<>(all.missing().isEmpty() ? Set.of() : Set.of(ErasureScope.ANY_HOLDER));
        // An earlier version may have had a wrong key, which would suppress other persons.
        for (PipelineRun by : all.list()) {
            for (Contract contract : by.declared()) {
                if (!contract.labels().containsKey(InheritedKeys.LABEL)) {
                    person.columns(contract)
                            .forEach(it -> compared.add(ErasureScope.name(contract, it)));
                }
            }
            by.sources().forEach(it -> sources.addAll(keys(person, by, it)));
        }
        Set<DatasetKey> uncertain = new HashSet<>();
        for (OtherSource it : all.others()) {
            if (it.selectable()) {
                (it.selection() == OtherSource.Selection.CERTAIN ? sources : uncertain)
                        .addAll(keys(person, it.by(), it.node()));
            }
        }
        uncertain.addAll(new CopiedKeys(context, all).of(sources));
        for (PipelineRun by : all.versions()) {
            ColumnLabels labels = by.columns(context.plugins());
            for (Node end : by.ends().filter(it -> !labels.held(it).isEmpty()).toList()) {
                holders.add(by.everyAbsolute(context, end));
            }
        }
        Set<String> held = new LegalHolds(context, all.list()).names(all.list());
        return new ErasureScope(person.scope(), compared, sources, uncertain, held, holders);
    }

    private List<DatasetKey> keys(SubjectKey person, PipelineRun by, Node.Source source) {
        String uri = by.allPartitions(context, source);
        return person.columns(by.contract(source)).stream()
                .filter(_ -> DatasetLabel.identified(source, uri))
                .map(it -> DatasetKey.of(source, uri, it, by.contract(source), by.schemes(context)))
                .toList();
    }

    /**
     * Selects the finished erasures whose suppression is active, and that no restore has undone.
     */
    static List<Erasure> inForce(ServiceContext context, Decisions decisions, List<Erasure> all) {
        return all.stream()
                .filter(it ->
                        it.approved() != null && it.finished() != null && it.restored() == null)
                .filter(it ->
                        read(DigestKey.of(decisions.log(), it.herd()).file(context.kernel().home()))
                                .erasures()
                                .contains(it.id()))
                .toList();
    }

    SuppressionState state(Erasure erasure) {
        Erasure.Lift lift = erasure.lift();
        if (erasure.approved() != null
                && active.computeIfAbsent(erasure.herd(), it -> read(file(it)).erasures())
                        .contains(erasure.id())) {
            return lift == null ? SuppressionState.ACTIVE : SuppressionState.LIFTING;
        }
        return lift == null ? SuppressionState.NONE : SuppressionState.LIFTED;
    }

    /** Returns whether the caller requested the lift, and another user must approve it. */
    boolean isOwn(Erasure erasure) {
        Erasure.Lift lift = erasure.lift();
        return lift != null
                && !context.ownerOnly()
                && lift.requester().equals(requests.requester());
    }

    /** Stores a request, unless one already awaits approval. */
    public ErasureSummary requestLift(String id) {
        return locked(
                id,
                erasure -> {
                    SuppressionState state = state(erasure);
                    if (erasure.finished() == null
                            || state == SuppressionState.NONE
                            || state == SuppressionState.LIFTED) {
                        throw ComplianceError.NO_LIFT.exception(
                                "erasure '"
                                        + id
                                        + (erasure.finished() == null
                                                ? "' has not finished"
                                                : "' suppresses no rows"),
                                "see 'runi compliance erasures'");
                    }
                    if (state == SuppressionState.ACTIVE) {
                        context.requireChange(
                                Action.SECRET_WRITE, erasure.herd(), "suppression:" + id);
                        Erasure.Lift lift =
                                new Erasure.Lift(
                                        requests.digest(context.who()),
                                        requests.requester(),
                                        Instant.now(),
                                        null,
                                        null);
                        log().save(erasure.lifting(lift));
                    }
                });
    }

    /** Ends the suppression, also for other erasures of the same person. Idempotent. */
    public ErasureSummary approveLift(String id) {
        return locked(
                id,
                erasure -> {
                    Erasure.Lift lift = requested(erasure);
                    if (state(erasure) == SuppressionState.LIFTED) {
                        return;
                    }
                    if (isOwn(erasure) && lift.approved() == null) {
                        throw context.denied(
                                Action.RUN_RELEASE.text(),
                                erasure.herd(),
                                ComplianceError.ERASURE_OWN.exception(
                                        "you requested to lift this suppression, so another"
                                                + " user must approve it",
                                        "ask a user with the 'secret.write' and 'run.release'"
                                                + " permissions in its herd"));
                    }
                    context.requireChange(Action.RUN_RELEASE, erasure.herd(), "suppression:" + id);
                    Erasure.Lift approved =
                            lift.approved() != null
                                    ? lift
                                    : new Erasure.Lift(
                                            lift.askedBy(),
                                            lift.requester(),
                                            lift.asked(),
                                            requests.digest(context.who()),
                                            Instant.now());
                    // An erasure that was approved after the request is a new decision, so it
                    // prevails.
                    List<Erasure> lifted =
                            log().all().stream()
                                    .filter(it -> it.samePerson(erasure) && it.finished() != null)
                                    .filter(it ->
                                            it.id().equals(id)
                                                    || (it.approved() != null
                                                            && it.approved().isBefore(lift.asked())
                                                            && state(it)
                                                                    != SuppressionState.LIFTED))
                                    .filter(it -> state(it) != SuppressionState.NONE)
                                    .toList();
                    lifted.forEach(it -> log().save(it.lifting(approved)));
                    Set<String> ids = lifted.stream().map(Erasure::id).collect(Collectors.toSet());
                    ErasedDatasets.lift(
                            context,
                            erasure.herd(),
                            id,
                            () ->
                                    change(
                                            erasure.herd(),
                                            keys -> keys.only(it -> !ids.contains(it))));
                });
    }

    /** Removes a request that has not been approved. */
    public ErasureSummary rejectLift(String id) {
        return locked(
                id,
                erasure -> {
                    if (requested(erasure).approved() != null) {
                        throw ComplianceError.NO_LIFT.exception(
                                "lifting the suppression of erasure '"
                                        + id
                                        + "' is already approved",
                                "request a new erasure to suppress the person again");
                    }
                    context.requireChange(Action.SECRET_WRITE, erasure.herd(), "suppression:" + id);
                    log().save(erasure.lifting(null));
                });
    }

    private static Erasure.Lift requested(Erasure erasure) {
        Erasure.Lift lift = erasure.lift();
        if (lift == null) {
            throw ComplianceError.NO_LIFT.exception(
                    "no user has requested to lift the suppression of erasure '"
                            + erasure.id()
                            + "'",
                    "request it with 'runi compliance lift " + erasure.id() + "'");
        }
        return lift;
    }

    private ErasureSummary locked(String id, Consumer<Erasure> action) {
        context.require(Action.SECRET_WRITE, requests.find(id).herd());
        return ErasureLock.holding(
                context.files(),
                context.platformBarn(),
                requests.approval().link(),
                _ -> {
                    action.accept(requests.find(id));
                    return requests.summary(requests.find(id), log().all(), this);
                });
    }

    private ErasureLog log() {
        return requests.erasures();
    }

    private DigestKey key(String herd) {
        return DigestKey.of(decisions.log(), herd);
    }

    private Path file(String herd) {
        return key(herd).file(context.kernel().home());
    }

    private static ErasedKeys read(Path file) {
        try {
            return ErasedKeys.read(file);
        } catch (IOException e) {
            throw AtomicFile.unreadable(file.toString(), e);
        }
    }

    private void change(String herd, UnaryOperator<ErasedKeys> change) {
        Path file = file(herd);
        Path _ =
                context.replica()
                        .change(
                                List.of(file),
                                () -> {
                                    AtomicFile.write(
                                            file,
                                            file.toString(),
                                            change.apply(read(file)).bytes());
                                    return file;
                                });
        active.remove(herd);
    }
}
