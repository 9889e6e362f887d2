package io.runink.web.routes;

import static io.runink.api.access.Action.LOG_READ;
import static io.runink.api.access.Action.RUN_READ;
import static io.runink.api.access.Action.RUN_START;
import static io.runink.api.access.Action.SECRET_WRITE;

import io.runink.service.compliance.ColumnAccessReport;
import io.runink.service.compliance.ComplianceService;
import io.runink.service.compliance.ComplianceService.ColumnAccessQuery;
import io.runink.service.compliance.ComplianceService.ComplianceScope;
import io.runink.service.compliance.ComplianceService.ContractChangeQuery;
import io.runink.service.compliance.ContractChangeReport;
import io.runink.service.compliance.ErasureCertificate;
import io.runink.service.compliance.ErasureList;
import io.runink.service.compliance.ErasureList.ErasureSummary;
import io.runink.service.compliance.ErasurePlan;
import io.runink.service.compliance.ErasureService;
import io.runink.service.compliance.ErasureService.ErasureId;
import io.runink.service.compliance.ErasureService.ErasureQuery;
import io.runink.service.compliance.ErasureService.PersonQuery;
import io.runink.service.compliance.ErasureService.RejectedErasure;
import io.runink.service.compliance.LeakReport;
import io.runink.service.compliance.MaskingReport;
import io.runink.service.compliance.PersonReport;
import io.runink.service.compliance.PersonalDataReport;
import io.runink.service.compliance.ProcessingReport;
import io.runink.service.compliance.RetentionReport;
import io.runink.web.operation.Operation;
import io.runink.web.operation.Resource;
import java.util.List;

/** Operations on compliance reports and erasure. */
final class ComplianceRoutes {

    private static final Resource<ComplianceService> REPORTS =
            new Resource<>("compliance", ComplianceService.class);
    private static final Resource<ErasureService> ERASURES =
            new Resource<>("compliance", ErasureService.class);

    static final List<Operation> ALL =
            List.of(
                    REPORTS.get(
                                    "compliance/records",
                                    "getProcessingRecords",
                                    "Get the records of processing activities")
                            .accepts("herd")
                            .calls(
                                    RUN_READ,
                                    ComplianceService::records,
                                    ComplianceScope.class,
                                    ProcessingReport.class),
                    REPORTS.get(
                                    "compliance/personal",
                                    "listPersonalColumns",
                                    "List the columns that contain personal data")
                            .accepts("herd")
                            .calls(
                                    RUN_READ,
                                    ComplianceService::personalData,
                                    ComplianceScope.class,
                                    PersonalDataReport.class),
                    // These two use POST because a person's key must not appear in a URL.
                    ERASURES.post("compliance/find", "findPerson", "Find a person's data")
                            .accepts("herd", "column", "subjects", "person=key*")
                            .calls(
                                    RUN_START,
                                    ErasureService::find,
                                    PersonQuery.class,
                                    PersonReport.class),
                    ERASURES.post(
                                    "compliance/erase",
                                    "planErasure",
                                    "Plan, request or certify the erasure of a person's data")
                            .accepts(
                                    "certify",
                                    "request",
                                    "herd",
                                    "column",
                                    "subjects",
                                    "person=key*")
                            .calls(
                                    RUN_START,
                                    ErasureService::plan,
                                    ErasureQuery.class,
                                    ErasurePlan.class),
                    ERASURES.get("compliance/erasures", "listErasures", "List erasure requests")
                            .accepts("herd")
                            .calls(
                                    RUN_READ,
                                    ErasureService::list,
                                    ComplianceScope.class,
                                    ErasureList.class),
                    ERASURES.post(
                                    "compliance/erasures/{erasure}/approve",
                                    "approveErasure",
                                    "Approve and perform another user's erasure request")
                            .calls(
                                    SECRET_WRITE,
                                    ErasureService::approve,
                                    ErasureId.class,
                                    ErasureCertificate.class),
                    ERASURES.post(
                                    "compliance/erasures/{erasure}/attest",
                                    "attestErasure",
                                    "Attest that places have no data of an erased person")
                            .accepts("places*", "reason*")
                            .calls(
                                    SECRET_WRITE,
                                    ErasureService::attest,
                                    ErasureService.AttestationQuery.class,
                                    ErasureService.AttestedErasure.class),
                    ERASURES.post(
                                    "compliance/erasures/{erasure}/reject",
                                    "rejectErasure",
                                    "Reject an erasure request")
                            .calls(
                                    SECRET_WRITE,
                                    ErasureService::reject,
                                    ErasureId.class,
                                    RejectedErasure.class),
                    ERASURES.post(
                                    "compliance/erasures/{erasure}/lift",
                                    "requestLift",
                                    "Request that runs load an erased person again")
                            .calls(
                                    SECRET_WRITE,
                                    ErasureService::requestLift,
                                    ErasureId.class,
                                    ErasureSummary.class),
                    ERASURES.post(
                                    "compliance/erasures/{erasure}/lift/approve",
                                    "approveLift",
                                    "Approve another user's request to lift a suppression")
                            .calls(
                                    SECRET_WRITE,
                                    ErasureService::approveLift,
                                    ErasureId.class,
                                    ErasureSummary.class),
                    ERASURES.post(
                                    "compliance/erasures/{erasure}/lift/reject",
                                    "rejectLift",
                                    "Reject a request to lift a suppression")
                            .calls(
                                    SECRET_WRITE,
                                    ErasureService::rejectLift,
                                    ErasureId.class,
                                    ErasureSummary.class),
                    REPORTS.get(
                                    "compliance/access",
                                    "getColumnAccess",
                                    "Report who accessed the values of a column")
                            .accepts("since", "column*")
                            .calls(
                                    LOG_READ,
                                    ComplianceService::access,
                                    ColumnAccessQuery.class,
                                    ColumnAccessReport.class),
                    REPORTS.get(
                                    "compliance/retention",
                                    "checkRetention",
                                    "Check datasets against their retention periods")
                            .accepts("herd")
                            .calls(
                                    RUN_READ,
                                    ComplianceService::retention,
                                    ComplianceScope.class,
                                    RetentionReport.class),
                    REPORTS.get(
                                    "compliance/changes/{id}",
                                    "getContractChanges",
                                    "Report who recorded and ran the versions of a contract")
                            .calls(
                                    LOG_READ,
                                    ComplianceService::changes,
                                    ContractChangeQuery.class,
                                    ContractChangeReport.class),
                    REPORTS.post(
                                    "compliance/masking",
                                    "checkMasking",
                                    "Check that outputs are masked as contracts require")
                            .accepts("herd")
                            .calls(
                                    RUN_START,
                                    ComplianceService::masking,
                                    ComplianceScope.class,
                                    MaskingReport.class),
                    REPORTS.post(
                                    "compliance/leaks",
                                    "findLeaks",
                                    "Search logs and test samples for personal values")
                            .accepts("herd")
                            .calls(
                                    RUN_START,
                                    ComplianceService::leaks,
                                    ComplianceScope.class,
                                    LeakReport.class));

    private ComplianceRoutes() {}
}
