package io.runink.provenance.receipt;

import io.runink.api.run.RunReport;
import io.runink.json.Json;
import io.runink.ledger.Dsse;
import io.runink.ledger.VerifyingKey;
import io.runink.service.provenance.ReceiptService.ReceiptEnvelope;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The parts of a statement that are compared with the output files. */
record SignedStatement(List<Statement.Subject> subject, SignedRun predicate) {

    record SignedRun(String run, RunReport.@Nullable DlqFigures dlq) {}

    /** Reads a receipt file; returns empty unless the key has signed it. */
    static Optional<SignedStatement> verified(String text, VerifyingKey key) {
        try {
            ReceiptEnvelope envelope =
                    Json.read(text.getBytes(StandardCharsets.UTF_8), ReceiptEnvelope.class);
            byte[] statement = Base64.getDecoder().decode(envelope.payload());
            boolean genuine =
                    envelope.payloadType().equals(Statement.PAYLOAD_TYPE)
                            && envelope.signatures().stream()
                                    .map(it -> Base64.getDecoder().decode(it.sig()))
                                    .anyMatch(it ->
                                            Dsse.signed(
                                                    key, Statement.PAYLOAD_TYPE, statement, it));
            return genuine
                    ? Optional.of(Json.read(statement, SignedStatement.class))
                    : Optional.empty();
        } catch (IllegalArgumentException | NullPointerException e) {
            // The file is not JSON, or lacks a member.
            return Optional.empty();
        }
    }
}
