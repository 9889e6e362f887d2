package io.runink.compliance.report;

import io.runink.api.log.DecisionLog;
import io.runink.compliance.file.JsonRow;
import io.runink.compliance.proof.Coverage;
import io.runink.json.Json;
import io.runink.ledger.Dsse;
import io.runink.ledger.VerifyingKey;
import io.runink.service.DataValue;
import io.runink.service.InputFile;
import io.runink.service.compliance.ComplianceError;
import io.runink.service.compliance.ComplianceService.VerifiedEvidence;
import io.runink.service.compliance.ErasurePlan;
import io.runink.service.compliance.SignedReport;
import io.runink.service.compliance.SignedReport.EvidenceEnvelope;
import io.runink.service.compliance.SignedReport.EvidenceSignature;
import io.runink.servicekit.file.TextFile;
import io.runink.support.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Signs reports with the key that signs receipts. Evidence has the format of a receipt: an in-toto
 * statement in a DSSE envelope.
 */
public record EvidenceSigner(Decisions decisions) {

    private static final String PAYLOAD_TYPE = "application/vnd.in-toto+json";
    private static final String STATEMENT = "https://in-toto.io/Statement/v1";
    private static final String PREDICATES = "https://runink.io/compliance/";

    /** Stands for the evidence of a report that is not signed yet. */
    public static final EvidenceEnvelope UNSIGNED = new EvidenceEnvelope("", "", List.of());

    private record Statement(
            String _type, List<Subject> subject, String predicateType, DataValue predicate) {}

    private record Subject(String name, Map<String, String> digest) {}

    /**
     * Returns a report with its evidence.
     *
     * @param question the name of the report in the predicate type
     * @param report is called repeatedly, and must return the same content each time
     */
    public <R extends SignedReport> R sign(String question, Function<EvidenceEnvelope, R> report) {
        if (report.apply(UNSIGNED) instanceof ErasurePlan it && it.erased()) {
            throw new IllegalArgumentException("an erasure cannot be certified without a proof");
        }
        return signed(question, report);
    }

    /** Like {@link #sign}, but only this method signs that a person has been erased. */
    public ErasurePlan certify(
            Coverage.Complete proof,
            String question,
            Function<EvidenceEnvelope, ErasurePlan> report) {
        Objects.requireNonNull(proof, "proof is null");
        return signed(question, report);
    }

    private <R extends SignedReport> R signed(
            String question, Function<EvidenceEnvelope, R> report) {
        Map<?, ?> answer = Json.read(Json.bytes(report.apply(UNSIGNED)), Map.class);
        answer.remove("evidence");
        DecisionLog log = decisions.log();
        DecisionLog.Head head = log.head();
        byte[] statement =
                Json.bytes(
                        new Statement(
                                STATEMENT,
                                List.of(
                                        new Subject(
                                                "answer",
                                                Map.of("sha256", Sha256.hex(Json.bytes(answer))))),
                                PREDICATES + question + "/v1",
                                new DataValue(
                                        new VerifiedEvidence(
                                                question,
                                                Instant.now().toString(),
                                                head.checkpoint(),
                                                new DataValue(answer)))));
        Base64.Encoder base64 = Base64.getEncoder();
        DecisionLog.Signature signature = log.signature(PAYLOAD_TYPE, statement);
        return report.apply(
                new EvidenceEnvelope(
                        PAYLOAD_TYPE,
                        base64.encodeToString(statement),
                        List.of(
                                new EvidenceSignature(
                                        signature.key(),
                                        base64.encodeToString(signature.bytes())))));
    }

    /**
     * Returns the content of evidence.
     *
     * @param signer the key that must have signed it; empty for any key of this Barn
     */
    public VerifiedEvidence verify(InputFile file, String signer) {
        String text = TextFile.read(file.path(), file.name());
        try {
            List<VerifyingKey> keys =
                    (signer.isEmpty() ? decisions.log().keys() : List.of(signer))
                            .stream().map(VerifyingKey::parse).toList();
            EvidenceEnvelope envelope =
                    Json.read(text.getBytes(StandardCharsets.UTF_8), EvidenceEnvelope.class);
            byte[] payload = Base64.getDecoder().decode(envelope.payload());
            boolean genuine =
                    envelope.payloadType().equals(PAYLOAD_TYPE)
                            && envelope.signatures().stream()
                                    .map(it -> Base64.getDecoder().decode(it.sig()))
                                    .anyMatch(it ->
                                            keys.stream()
                                                    .anyMatch(key ->
                                                            Dsse.signed(
                                                                    key,
                                                                    PAYLOAD_TYPE,
                                                                    payload,
                                                                    it)));
            JsonRow statement = JsonRow.parse(payload);
            if (!genuine || !statement.text("predicateType").startsWith(PREDICATES)) {
                throw new IllegalArgumentException("unexpected key or predicate type");
            }
            JsonRow predicate = statement.member("predicate");
            return new VerifiedEvidence(
                    predicate.text("question"),
                    predicate.text("answered"),
                    predicate.text("log"),
                    predicate.member("answer").json());
        } catch (IllegalArgumentException | NullPointerException e) {
            throw ComplianceError.NO_EVIDENCE.exception(
                    "'" + file.name() + "' is not evidence signed with this key",
                    "try a former key from 'runi log keys', or generate the report again; to"
                            + " verify a run's receipt, use 'runi runs receipt'");
        }
    }
}
