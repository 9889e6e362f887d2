package io.runink.registry.contract;

import io.runink.api.access.Action;
import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.flow.AppliedMask;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnOrigin;
import io.runink.api.flow.Disclosure;
import io.runink.api.log.DecisionLog;
import io.runink.service.access.DecisionEntry;
import io.runink.service.lineage.ColumnProtection;
import io.runink.service.lineage.ColumnProtection.ExemptionApproval;
import io.runink.service.lineage.ColumnProtection.ProtectionState;
import io.runink.service.registry.ContractVersion;
import io.runink.servicekit.context.BoundDatasets;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.PersonalColumns;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains the columns that a pipeline writes, with the labels that its admission uses. */
public final class ProtectionReport {

    private final ServiceContext context;
    private final Supplier<DecisionLog> decisionLog;
    private final String herd;
    private final Dag dag;
    private final BoundDatasets datasets;
    private final RecordedContracts contracts;
    private final HerdVersions versions;
    private final ColumnLabels labels;
    private final Map<String, List<Disclosure>> disclosures = new HashMap<>();

    /** The user who recorded each version; read from the decision log when it is first needed. */
    private @Nullable Map<String, String> recorders;

    /**
     * Labels a pipeline.
     *
     * @param dag as it was compiled
     */
    public ProtectionReport(
            ServiceContext context,
            Supplier<DecisionLog> decisionLog,
            String herd,
            Dag dag,
            BoundDatasets datasets) {
        this.datasets = datasets;
        this.context = context;
        this.decisionLog = decisionLog;
        this.herd = herd;
        this.dag = dag;
        this.contracts = new RecordedContracts(context, herd);
        this.versions = HerdVersions.of(context.platformBarn().image(), herd);
        this.labels = PipelineLabels.of(context, contracts, versions, dag, datasets).columns();
    }

    /** Returns one result for each personal column whose values may reach a column of a sink. */
    public List<ColumnProtection> of(Node.Sink sink, String column) {
        List<Disclosure> disclosed =
                disclosures.computeIfAbsent(sink.name(), _ -> Disclosure.of(labels, sink));
        List<ColumnProtection> all = new ArrayList<>();
        for (ColumnOrigin origin : labels.origins(sink, column)) {
            Optional<Disclosure> disclosure =
                    disclosed.stream()
                            .filter(it ->
                                    it.column().name().equals(column) && it.origin().equals(origin))
                            .findFirst();
            if (disclosure.isPresent()) {
                all.add(disclosed(disclosure.get()));
            } else if (origin.personal() && (!assumed(origin) || exempted(origin))) {
                all.add(undisclosed(sink, column, origin));
            }
        }
        return all.stream().distinct().toList();
    }

    private ColumnProtection disclosed(Disclosure it) {
        String name = Exemptions.name(dag, labels, datasets, it);
        return result(
                it.column().name(),
                it.origin(),
                it.kind().possible() ? ProtectionState.POSSIBLE : ProtectionState.EXPOSED,
                switch (it.kind()) {
                    case WEAK_MASK -> "the mask is too weak";

                    case EQUAL_COLUMN -> "a join equates the two columns";
                    case FILE_NAME -> "the values are in directory names";
                    case COMPUTED_FILE_NAME -> "the values may be in directory names";
                    case DATASET_LABEL, REJECTED_ROWS ->
                            "another contract protects the source's column";
                    case UNKNOWN_CODE ->
                            it.origin().has(ColumnOrigin.Change.MASK_ASSUMED)
                                    ? "code that is not analyzed computes the values, and may not"
                                            + " preserve the mask"
                                    : "code that is not analyzed receives the values";
                },
                approval(masksId(), masks -> masks.field(name).isPresent()));
    }

    private ColumnProtection undisclosed(Node.Sink sink, String column, ColumnOrigin origin) {
        if (exempted(origin)) {
            String id =
                    labels.flow().upstream(sink).reversed().stream()
                            .map(labels.flow()::output)
                            .filter(ProtectionReport::exempts)
                            .map(Contract::id)
                            .findFirst()
                            .orElse("");
            return result(
                    column,
                    origin,
                    assumed(origin) ? ProtectionState.POSSIBLE : ProtectionState.REVEALED,
                    "contract '" + id + "' declares that it has no personal data",
                    approval(id, ProtectionReport::exempts));
        }
        if (!origin.masks().isEmpty()) {
            boolean claimed = origin.has(ColumnOrigin.Change.UNCONFIRMED);
            return result(
                    column,
                    origin,
                    ProtectionState.MASKED,
                    claimed ? "only the source's contract states that so far" : "",
                    null);
        }
        if (!permitted(sink, column)) {
            return result(
                    column,
                    origin,
                    ProtectionState.EXPOSED,
                    "the scenario does not permit that",
                    null);
        }
        String name = PersonalColumns.flat(sink.name()) + "/" + column;
        return result(
                column,
                origin,
                ProtectionState.REVEALED,
                "the sink's 'reveal' or role permits that",
                approval(
                        masksId(),
                        masks ->
                                masks.field(name)
                                        .filter(it -> AppliedMask.required(it).isEmpty())
                                        .isPresent()));
    }

    private static boolean assumed(ColumnOrigin origin) {
        return origin.basis() == ColumnOrigin.Basis.ASSUMED;
    }

    private static boolean exempted(ColumnOrigin origin) {
        return origin.has(ColumnOrigin.Change.EXEMPTED) && origin.masks().isEmpty();
    }

    private static boolean exempts(Contract contract) {
        return "none".equals(contract.labels().get("personal-data"));
    }

    /**
     * Only the compiler knows a sink's role and revealed columns; it lists what they do not cover.
     */
    private boolean permitted(Node.Sink sink, String column) {
        String open = dag.labels().get(Dag.PERSONAL_IN_CLEAR);
        String prefix = sink.name() + ": ";
        return open != null
                && Stream.of(open.split("; ", -1))
                        .filter(it -> it.startsWith(prefix))
                        .noneMatch(it ->
                                List.of(it.substring(prefix.length()).split(", ", -1))
                                        .contains(column));
    }

    private ColumnProtection result(
            String column,
            ColumnOrigin origin,
            ProtectionState state,
            String reason,
            @Nullable ExemptionApproval approval) {
        return new ColumnProtection(
                dag.scenario(),
                column,
                labels.contract(origin).id() + "." + origin.field().name(),
                AppliedMask.required(origin.field()).map(AppliedMask::text).orElse(""),
                origin.mask().map(AppliedMask::text).orElse(""),
                state,
                reason,
                approval);
    }

    private String masksId() {
        return SinkMasks.id(dag);
    }

    /** Returns the approval of the version since which a contract has granted an exemption. */
    private @Nullable ExemptionApproval approval(String id, Predicate<Contract> grants) {
        List<ContractVersion> approved = versions.approvedSince(id, Instant.MIN);
        if (approved.isEmpty()) {
            return null;
        }
        return versions.history(id).reversed().stream()
                .dropWhile(it -> contracts.find(it).filter(grants).isEmpty())
                .takeWhile(it -> contracts.find(it).filter(grants).isPresent())
                .reduce((_, earlier) -> earlier)
                .filter(approved::contains)
                .map(it ->
                        new ExemptionApproval(
                                id + "@" + it.version(),
                                it.instant(),
                                recorders().get(id + "@" + it.version())))
                .orElse(null);
    }

    private Map<String, String> recorders() {
        if (recorders == null) {
            recorders = context.may(Action.LOG_READ, herd) ? readRecorders() : Map.of();
        }
        return recorders;
    }

    private Map<String, String> readRecorders() {
        Map<String, String> users = new HashMap<>();
        DecisionLog log = decisionLog.get();
        try {
            log.read(
                    log.size(),
                    (_, line) -> {
                        DecisionEntry it = DecisionEntry.of(line);
                        if (it.permitted()
                                && it.herd().equals(herd)
                                && it.what().equals(Action.CONTRACT_WRITE.text())) {
                            users.putIfAbsent(it.on(), it.who());
                        }
                    });
        } catch (IOException e) {
            throw AtomicFile.unreadable("the decision log", e);
        }
        return users;
    }
}
