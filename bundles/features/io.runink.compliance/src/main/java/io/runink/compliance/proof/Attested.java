package io.runink.compliance.proof;

import io.runink.dataset.DatasetRecord;
import io.runink.dataset.Layer;
import io.runink.service.provenance.Erasure;
import java.util.Optional;

/**
 * A second user has confirmed a reason for this erasure. A later write from an unproven input voids
 * it, and so does a row that a search finds.
 */
final class Attested implements Evidence {

    private final Item item;
    private final Erasure.Attestation attestation;

    private Attested(Item item, Erasure.Attestation attestation) {
        this.item = item;
        this.attestation = attestation;
    }

    static Optional<Attested> of(Item item, CleanTimes times) {
        DatasetRecord record = item.record();
        Layer layer = item.layer();
        Findings findings = times.findings();
        boolean refuted =
                record == null
                        ? findings.blocked(item.place())
                                || findings.searches().rows().stream()
                                        .anyMatch(it ->
                                                it.erasable() && it.place().equals(item.place()))
                        : !record.id().herd().equals(times.erasure().herd())
                                || findings.hasErasableRows(record);
        return times.erasure().attestations().stream()
                .filter(it -> !refuted && it.place().equals(item.place()))
                .filter(it ->
                        record == null
                                || layer == null
                                || times.unaffectedSince(record, layer, it.at(), false))
                .findFirst()
                .map(it -> new Attested(item, it));
    }

    Erasure.Attestation attestation() {
        return attestation;
    }

    @Override
    public Item item() {
        return item;
    }

    @Override
    public String detail() {
        return attestation.reason();
    }
}
