package io.runink.compliance.proof;

import io.runink.api.error.PlainText;
import io.runink.api.lineage.DatasetName;
import io.runink.compliance.file.PersonalValues;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.service.compliance.ComplianceError;
import io.runink.service.preview.BucketQueues;
import io.runink.service.provenance.Erasure;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.history.StoredDatasets;
import java.nio.file.Files;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks what a user wants to attest, before it is stored with an erasure. */
public record Attestations(ServiceContext context, VisiblePipelines pipelines, Erasure erasure) {

    /** A reason is printed in one cell of the certificate. */
    private static final int REASON_MAX = 500;

    /** Fails for a place that no proof of the erasure can include, which is probably misspelled. */
    public void requirePlace(String place) {
        PersonalDatasets scope = PersonalDatasets.of(context, erasure.herd());
        boolean known =
                scope.places().contains(place)
                        || place.equals(Searches.RUN_RECORDS)
                        || pipelines.missing().contains(place)
                        || pipelines.parts().gaps(scope.uris()).containsKey(place)
                        || erasure.left().stream().anyMatch(it -> it.dataset().equals(place))
                        || StoredDatasets.read(context)
                                .in(erasure.herd())
                                .map(Item::place)
                                .anyMatch(place::equals)
                        || pipelines.readers().stream().anyMatch(it -> uses(it, place))
                        || Findings.file(place).filter(Files::exists).isPresent();
        if (!known) {
            throw ComplianceError.BAD_ATTESTATION.exception(
                    "'"
                            + PlainText.line(place)
                            + "' is not in the scope of erasure '"
                            + erasure.id()
                            + "'",
                    "copy the command that 'runi compliance erase - --certify' prints");
        }
    }

    /** The result of a task has no record, nor do the single files of a queue in a bucket. */
    private boolean uses(PipelineRun by, String place) {
        return by.ends().anyMatch(it -> by.dataset(context, it).uri().equals(place))
                || BucketQueues.directory(by.run())
                        .flatMap(DatasetName::of)
                        .filter(it -> place.startsWith(it.namespace() + "/"))
                        .isPresent();
    }

    /**
     * Returns the reason to store.
     *
     * @param isKey tests whether a word is the person's key, of which only a digest is known
     */
    public static String reason(String given, Predicate<String> isKey) {
        String reason = PlainText.line(given.strip());
        if (reason.isEmpty() || reason.equals("TEXT") || reason.length() > REASON_MAX) {
            throw ComplianceError.BAD_ATTESTATION.exception(
                    "an attestation requires a reason of at most " + REASON_MAX + " characters",
                    "say how you know that the data is gone, as in --reason 'table dropped'");
        }
        // A short key would also match counts and dates.
        boolean names =
                Stream.of(reason.split("[\\s\"'(),;=<>]+", -1))
                        .map(it -> it.replaceFirst("[.:!?]+$", ""))
                        .filter(it -> it.length() >= PersonalValues.LENGTH_MIN)
                        .anyMatch(isKey);
        if (names) {
            throw ComplianceError.BAD_ATTESTATION.exception(
                    "the reason contains the person's key, and certificates retain it",
                    "write the reason without personal data");
        }
        return reason;
    }
}
