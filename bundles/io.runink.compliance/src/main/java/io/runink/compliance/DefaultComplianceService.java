package io.runink.compliance;

import io.runink.api.run.RunRecord;
import io.runink.compliance.report.ColumnAccessAudit;
import io.runink.compliance.report.ContractChanges;
import io.runink.compliance.report.EvidenceSigner;
import io.runink.compliance.report.LeakScan;
import io.runink.compliance.report.PersonalDataAudit;
import io.runink.compliance.report.ProcessingRecords;
import io.runink.compliance.report.RetentionAudit;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.compliance.ColumnAccessReport;
import io.runink.service.compliance.ComplianceService;
import io.runink.service.compliance.ContractChangeReport;
import io.runink.service.compliance.FileAttestation;
import io.runink.service.compliance.LeakReport;
import io.runink.service.compliance.MaskingReport;
import io.runink.service.compliance.PersonalDataReport;
import io.runink.service.compliance.ProcessingReport;
import io.runink.service.compliance.RetentionReport;
import io.runink.service.provenance.RowTracking;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Files;
import java.nio.file.Path;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Builds compliance reports from the contracts, lineage and decisions that a caller may read. */
@Component(service = ComplianceService.class)
public final class DefaultComplianceService implements ComplianceService {

    private final Services services;

    @Activate
    public DefaultComplianceService(@Reference Services services) {
        this.services = services;
    }

    @Override
    public ProcessingReport records(Caller caller, ComplianceScope scope) {
        return new ProcessingRecords(new ServiceContext(services, caller)).report(scope.herd());
    }

    @Override
    public PersonalDataReport personalData(Caller caller, ComplianceScope scope) {
        return new PersonalDataAudit(new ServiceContext(services, caller)).inventory(scope.herd());
    }

    @Override
    public MaskingReport masking(Caller caller, ComplianceScope scope) {
        return new PersonalDataAudit(new ServiceContext(services, caller)).masking(scope.herd());
    }

    @Override
    public RetentionReport retention(Caller caller, ComplianceScope scope) {
        return new RetentionAudit(new ServiceContext(services, caller)).report(scope.herd());
    }

    @Override
    public LeakReport leaks(Caller caller, ComplianceScope scope) {
        return new LeakScan(new ServiceContext(services, caller)).report(scope.herd());
    }

    @Override
    public ColumnAccessReport access(Caller caller, ColumnAccessQuery query) {
        return new ColumnAccessAudit(new ServiceContext(services, caller))
                .report(query.column(), query.since());
    }

    @Override
    public ContractChangeReport changes(Caller caller, ContractChangeQuery query) {
        return new ContractChanges(new ServiceContext(services, caller)).report(query.id());
    }

    @Override
    public VerifiedEvidence verify(Caller caller, EvidenceCheck request) {
        return new EvidenceSigner(new ServiceContext(services, caller))
                .verify(request.file(), request.key());
    }

    @Override
    public FileAttestation attest(Caller caller, AttestationRequest request) {
        Path path = request.file().path();
        if (!Files.isRegularFile(path)) {
            throw ServiceError.UNREADABLE.exception(
                    "'" + request.file().name() + "' is not a file",
                    "specify a file that a run wrote");
        }
        RowTracking.WrittenFile written = services.need(RowTracking.class).writerOf(caller, path);
        RunRecord run = written.run();
        return new EvidenceSigner(new ServiceContext(services, caller))
                .sign(
                        "attest",
                        evidence ->
                                new FileAttestation(
                                        path.toUri().toString(),
                                        written.sha256(),
                                        written.rows(),
                                        run.run(),
                                        run.herd(),
                                        run.scenario(),
                                        run.dagDigest(),
                                        written.output().isEmpty() ? "dlq" : written.output(),
                                        evidence));
    }
}
