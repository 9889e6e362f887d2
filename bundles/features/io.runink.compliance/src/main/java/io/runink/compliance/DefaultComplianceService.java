package io.runink.compliance;

import io.runink.api.command.Retention;
import io.runink.api.log.DecisionLog;
import io.runink.api.run.RunRecord;
import io.runink.api.secret.SecretProvider;
import io.runink.compliance.dependency.DatasetServices;
import io.runink.compliance.dependency.LineageServices;
import io.runink.compliance.report.ColumnAccessAudit;
import io.runink.compliance.report.ContractChanges;
import io.runink.compliance.report.Decisions;
import io.runink.compliance.report.EvidenceSigner;
import io.runink.compliance.report.LeakScan;
import io.runink.compliance.report.PersonalDataAudit;
import io.runink.compliance.report.ProcessingRecords;
import io.runink.compliance.report.RetentionAudit;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.compliance.ColumnAccessReport;
import io.runink.service.compliance.ComplianceService;
import io.runink.service.compliance.ComplianceService.AttestationRequest;
import io.runink.service.compliance.ComplianceService.ColumnAccessQuery;
import io.runink.service.compliance.ComplianceService.ComplianceScope;
import io.runink.service.compliance.ComplianceService.ContractChangeQuery;
import io.runink.service.compliance.ComplianceService.EvidenceCheck;
import io.runink.service.compliance.ComplianceService.VerifiedEvidence;
import io.runink.service.compliance.ContractChangeReport;
import io.runink.service.compliance.FileAttestation;
import io.runink.service.compliance.LeakReport;
import io.runink.service.compliance.MaskingReport;
import io.runink.service.compliance.PersonalDataReport;
import io.runink.service.compliance.ProcessingReport;
import io.runink.service.compliance.RetentionReport;
import io.runink.service.golden.GoldenTests;
import io.runink.service.provenance.RowTracking;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Builds compliance reports from the contracts, lineage and decisions that a caller may read. */
@Component(service = ComplianceService.class)
public final class DefaultComplianceService implements ComplianceService {

    private final Services services;
    private final LineageServices lineage;
    private final DatasetServices datasets;
    private final Supplier<SecretProvider> secrets;
    private final Supplier<DecisionLog> decisionLog;
    private final Supplier<Retention> retention;
    private final Supplier<GoldenTests> goldenTests;

    @Activate
    public DefaultComplianceService(@Reference Services services) {
        this.services = services;
        this.secrets = services.lazy(SecretProvider.class);
        this.lineage = new LineageServices(services);
        this.datasets = new DatasetServices(services);
        this.decisionLog = services.lazy(DecisionLog.class);
        this.retention = services.lazy(Retention.class);
        this.goldenTests = services.lazy(GoldenTests.class);
    }

    @Override
    public ProcessingReport records(Caller caller, ComplianceScope scope) {
        return new ProcessingRecords(context(caller), lineage, signer(caller)).report(scope.herd());
    }

    @Override
    public PersonalDataReport personalData(Caller caller, ComplianceScope scope) {
        return new PersonalDataAudit(
                        context(caller), lineage, datasets.scan(), secrets, signer(caller))
                .inventory(scope.herd());
    }

    @Override
    public MaskingReport masking(Caller caller, ComplianceScope scope) {
        return new PersonalDataAudit(
                        context(caller), lineage, datasets.scan(), secrets, signer(caller))
                .masking(scope.herd());
    }

    @Override
    public RetentionReport retention(Caller caller, ComplianceScope scope) {
        return new RetentionAudit(context(caller), lineage, retention, signer(caller))
                .report(scope.herd());
    }

    @Override
    public LeakReport leaks(Caller caller, ComplianceScope scope) {
        return new LeakScan(context(caller), lineage, datasets, signer(caller))
                .report(scope.herd());
    }

    @Override
    public ColumnAccessReport access(Caller caller, ColumnAccessQuery query) {
        return new ColumnAccessAudit(context(caller), lineage, decisions(caller))
                .report(query.column(), query.since());
    }

    @Override
    public ContractChangeReport changes(Caller caller, ContractChangeQuery query) {
        return new ContractChanges(context(caller), goldenTests, decisions(caller))
                .report(query.id());
    }

    @Override
    public VerifiedEvidence verify(Caller caller, EvidenceCheck request) {
        return signer(caller).verify(request.file(), request.key());
    }

    @Override
    public FileAttestation attest(Caller caller, AttestationRequest request) {
        Path path = request.file().path();
        if (!Files.isRegularFile(path)) {
            throw ServiceError.UNREADABLE.exception(
                    "'" + request.file().name() + "' is not a file",
                    "specify a file that a run wrote");
        }
        RowTracking.WrittenFile written = datasets.tracking().get().writerOf(caller, path);
        RunRecord run = written.run();
        return signer(caller)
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

    private ServiceContext context(Caller caller) {
        return new ServiceContext(services, caller);
    }

    private Decisions decisions(Caller caller) {
        return new Decisions(context(caller), decisionLog);
    }

    private EvidenceSigner signer(Caller caller) {
        return new EvidenceSigner(decisions(caller));
    }
}
