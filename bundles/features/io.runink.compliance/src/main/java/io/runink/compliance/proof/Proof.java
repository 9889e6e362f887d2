package io.runink.compliance.proof;

import io.runink.compliance.pipeline.PassedKeys;
import io.runink.compliance.pipeline.RunLabels;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.dataset.DatasetRecord;
import io.runink.service.compliance.DatasetEvidence;
import io.runink.service.provenance.Erasure;
import io.runink.servicekit.context.ServiceContext;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Collects the evidence for the scope of an erasure, and describes the verdict. */
public final class Proof {

    private final Findings findings;
    private final SearchExtent extent;
    private final List<CleanTimes> erasures;
    private final Map<Item, Optional<NotPersonal>> notPersonal = new HashMap<>();
    private final RunLabels labels;
    private final PassedKeys passed;
    private final Map<Item, Evidence> evidence = new LinkedHashMap<>();
    private final Coverage coverage;
    private final Coverage.Verdict verdict;
    private final OpenItems open;

    /**
     * Examines the records. Call after the last search.
     *
     * @param herd empty for all that the caller may read
     * @param finished the person's erasures whose suppression is active, oldest first
     */
    public Proof(
            ServiceContext context,
            VisiblePipelines pipelines,
            SubjectKey key,
            Searches searches,
            String herd,
            List<Erasure> finished) {
        findings = new Findings(context, pipelines, key, searches, herd);
        labels = new RunLabels(context, pipelines);
        passed = new PassedKeys(context, pipelines.versions());
        Set<String> attested =
                finished.stream()
                        .flatMap(it -> it.attestations().stream())
                        .map(Erasure.Attestation::place)
                        .collect(Collectors.toSet());
        Predicate<Item> anonymous = it -> notPersonal(it).isPresent();
        extent = new SearchExtent(findings, anonymous, attested::contains);
        erasures = finished.stream().map(it -> new CleanTimes(it, extent, anonymous)).toList();
        coverage = Coverage.of(findings);
        coverage.items().forEach(item -> evidence(item).ifPresent(it -> evidence.put(item, it)));
        if (evidence.size() == coverage.items().size()) {
            evidence.keySet().removeIf(findings::writtenMeanwhile);
        }
        verdict = coverage.close(evidence.values());
        open =
                new OpenItems(
                        extent,
                        finished,
                        verdict instanceof Coverage.Gaps it ? it.open() : List.of());
    }

    private Optional<NotPersonal> notPersonal(Item item) {
        // An item counts as personal while it is examined, which ends cycles.
        Optional<NotPersonal> result = notPersonal.putIfAbsent(item, Optional.empty());
        if (result == null) {
            result =
                    NotPersonal.of(
                            item, findings, labels, passed, it -> notPersonal(it).isPresent());
            notPersonal.put(item, result);
        }
        return result;
    }

    private Optional<Evidence> evidence(Item item) {
        return Optional.<Evidence>empty()
                .or(() -> Searched.of(item, extent))
                .or(() -> notPersonal(item))
                .or(() ->
                        erasures.stream().flatMap(it -> Rebuilt.of(item, it).stream()).findFirst())
                .or(() ->
                        erasures.stream()
                                .flatMap(it -> Attested.of(item, it).stream())
                                .findFirst());
    }

    public Coverage.Verdict verdict() {
        return verdict;
    }

    /** Describes the items without evidence. */
    public OpenItems open() {
        return open;
    }

    /** Returns since when runs have recorded their datasets; empty if they do not yet. */
    public Optional<Instant> recordsSince() {
        return findings.records().since();
    }

    /** Lists each place in the scope with its evidence. Its layers may have different kinds. */
    public List<DatasetEvidence> datasets() {
        return coverage.items().stream().map(this::describe).distinct().toList();
    }

    private DatasetEvidence describe(Item item) {
        DatasetRecord record = item.record();
        String herd = record == null ? "" : record.id().herd();
        Evidence found = evidence.get(item);
        if (found == null) {
            return new DatasetEvidence(
                    item.place(), herd, DatasetEvidence.Kind.NONE, open.reason(item), null, null);
        }
        Erasure.Attestation by = found instanceof Attested it ? it.attestation() : null;
        DatasetEvidence.Kind kind =
                switch (found) {
                    case Searched _ -> DatasetEvidence.Kind.SEARCHED;
                    case Rebuilt _ -> DatasetEvidence.Kind.REBUILT;
                    case NotPersonal _ -> DatasetEvidence.Kind.IMPERSONAL;
                    case Attested _ -> DatasetEvidence.Kind.ATTESTED;
                };
        return new DatasetEvidence(
                item.place(),
                herd,
                kind,
                found.detail(),
                by == null ? null : by.by(),
                by == null ? null : by.at());
    }
}
