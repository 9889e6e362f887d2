package io.runink.web.routes;

import static io.runink.api.access.Action.RUN_READ;
import static io.runink.api.access.Action.RUN_START;

import io.runink.service.provenance.ReceiptService;
import io.runink.service.provenance.ReceiptService.OutputVerification;
import io.runink.service.provenance.ReceiptService.Receipt;
import io.runink.service.provenance.ReceiptService.ReceiptQuery;
import io.runink.service.provenance.ReceiptService.RepeatResult;
import io.runink.service.provenance.ReceiptService.VerificationQuery;
import io.runink.service.provenance.RowProvenance;
import io.runink.service.provenance.RowProvenance.MissingRowQuery;
import io.runink.service.provenance.RowProvenance.MissingRows;
import io.runink.service.provenance.RowProvenance.OutputRowQuery;
import io.runink.service.provenance.RowProvenance.RowExplanation;
import io.runink.web.operation.Operation;
import io.runink.web.operation.Resource;
import java.util.List;

/** Operations on row provenance and receipts. */
final class ProvenanceRoutes {

    private static final Resource<RowProvenance> ROWS =
            new Resource<>("provenance", RowProvenance.class);
    private static final Resource<ReceiptService> RECEIPTS =
            new Resource<>("provenance", ReceiptService.class);

    static final List<Operation> ALL =
            List.of(
                    ROWS.get("runs/{id}/origin", "getRowOrigin", "Get the origin of an output row")
                            .accepts("output", "row!")
                            .calls(
                                    RUN_READ,
                                    RowProvenance::explainRow,
                                    OutputRowQuery.class,
                                    RowExplanation.class),
                    // A POST, because the key may be personal and must not appear in a URL.
                    ROWS.post("runs/{id}/missing", "findMissingRow", "Explain why a row is missing")
                            .accepts("output", "key*")
                            .calls(
                                    RUN_START,
                                    RowProvenance::findMissing,
                                    MissingRowQuery.class,
                                    MissingRows.class),
                    RECEIPTS.get(
                                    "runs/{id}/receipt",
                                    "getReceipt",
                                    "Get the signed receipt of a run")
                            .calls(
                                    RUN_READ,
                                    ReceiptService::issue,
                                    ReceiptQuery.class,
                                    Receipt.class),
                    RECEIPTS.get("runs/{id}/verify", "verifyOutputs", "Verify the outputs of a run")
                            .calls(
                                    RUN_READ,
                                    ReceiptService::verify,
                                    VerificationQuery.class,
                                    OutputVerification.class),
                    RECEIPTS.post(
                                    "runs/{id}/repeat",
                                    "repeatRun",
                                    "Repeat a run and compare the results")
                            .calls(
                                    RUN_START,
                                    ReceiptService::repeat,
                                    ReceiptQuery.class,
                                    RepeatResult.class));

    private ProvenanceRoutes() {}
}
