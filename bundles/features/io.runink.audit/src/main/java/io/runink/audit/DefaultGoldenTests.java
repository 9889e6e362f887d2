package io.runink.audit;

import io.runink.api.access.Action;
import io.runink.api.audit.Auditor;
import io.runink.api.dag.DagCompiler;
import io.runink.api.herd.HerdReader;
import io.runink.api.scenario.ScenarioReader;
import io.runink.audit.golden.GoldenDirectory;
import io.runink.audit.golden.GoldenError;
import io.runink.audit.golden.GoldenRunner;
import io.runink.audit.golden.TestResults;
import io.runink.service.Caller;
import io.runink.service.ProblemDetail;
import io.runink.service.ProgressListener;
import io.runink.service.golden.GoldenResult;
import io.runink.service.golden.GoldenTests;
import io.runink.service.golden.OutputComparer;
import io.runink.service.registry.DagRegistry;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.home.FileKind;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Implements {@link GoldenTests}. */
@Component(service = {GoldenTests.class, OutputComparer.class})
public final class DefaultGoldenTests implements GoldenTests, OutputComparer {

    private final Services services;
    private final Supplier<HerdReader> herdReader;
    private final Supplier<ScenarioReader> scenarioReader;
    private final Supplier<Auditor> auditors;
    private final Supplier<DagRegistry> registry;

    @Activate
    public DefaultGoldenTests(@Reference Services services) {
        this.services = services;
        this.herdReader = services.lazy(HerdReader.class);
        this.scenarioReader = services.lazy(ScenarioReader.class);
        this.auditors = services.lazy(Auditor.class);
        this.registry = services.lazy(DagRegistry.class);
    }

    @Override
    public GoldenReport test(Caller caller, GoldenRequest request) {
        GoldenRunner runner =
                new GoldenRunner(
                        new ServiceContext(services, caller),
                        registry,
                        herdReader,
                        scenarioReader,
                        request);
        return new GoldenReport(GoldenError.unlessInterrupted(runner::run));
    }

    @Override
    public AuditResult audit(Caller caller, AuditRequest request) {
        DagCompiler.Compiled compiled = registry.get().compile(caller, request.source()).compiled();
        // The auditor starts its run as the owner.
        new ServiceContext(services, caller).require(Action.RUN_START, compiled.dag().herd());
        Auditor auditor = auditors.get();
        Auditor.Request audit =
                new Auditor.Request(
                        compiled,
                        request.data().path(),
                        request.isolation(),
                        caller.workspace().root(),
                        request.parameters());
        try (ProgressListener progress = caller.listener().progress()) {
            Auditor.Report report = auditor.audit(audit, caller.who(), progress::progress);
            return new AuditResult(
                    report.rows(),
                    report.accepted(),
                    report.rejected(),
                    report.labelled(),
                    report.coverage(),
                    ProblemDetail.of(report.findings()),
                    report);
        }
    }

    @Override
    public GoldenHistory history(Caller caller, TestedDag request) {
        new ServiceContext(services, caller).files().require(FileKind.DAGS, ".tests.json");
        return new GoldenHistory(new TestResults(services.kernel().home()).of(request.digest()));
    }

    @Override
    public OutputUris outputs(Caller caller, OutputFolder request) {
        return new OutputUris(
                new GoldenDirectory(request.folder(), "", request.dag()).outputs(request.folder()));
    }

    @Override
    public GoldenResult compare(Caller caller, OutputComparison request) {
        GoldenDirectory golden =
                new GoldenDirectory(request.golden(), request.label(), request.dag());
        GoldenResult result =
                GoldenResult.of(
                        request.scenario(),
                        request.label(),
                        golden.compare(request.actual()),
                        false);
        GoldenError.warnOfThreads(caller, request.dag(), result);
        return result;
    }
}
