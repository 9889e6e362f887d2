package io.runink.operations;

import io.runink.api.parameter.Parameters;
import io.runink.operations.run.Launch;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.launch.RunLauncher;
import io.runink.service.launch.RunPreview;
import io.runink.service.registry.PipelineSource;
import io.runink.service.run.RunResult;
import io.runink.service.run.SubmittedRun;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Starts pipelines. Each method goes through {@link Launch}, which admits them first. */
@Component(service = RunLauncher.class)
public final class DefaultRunLauncher implements RunLauncher {

    private final Services services;

    @Activate
    public DefaultRunLauncher(@Reference Services services) {
        this.services = services;
    }

    @Override
    public LaunchResult run(Caller caller, ObservedLaunch launch) {
        return new Launch(new ServiceContext(services, caller), launch.request())
                .run(launch.observer());
    }

    @Override
    public RunResult runSample(Caller caller, SampleRun request) {
        caller.workspace().requireLocal("a path");
        return stored(caller, new StoredDagRun(request.dag(), "", ""))
                .runSample(request.directory());
    }

    @Override
    public SubmittedRun submit(Caller caller, LaunchRequest request) {
        return new Launch(new ServiceContext(services, caller), request).submit();
    }

    @Override
    public SubmittedRun submitStored(Caller caller, StoredDagRun request) {
        return stored(caller, request).submit();
    }

    @Override
    public RunPreview previewStored(Caller caller, StoredDagRun request) {
        return stored(caller, request).preview();
    }

    private Launch stored(Caller caller, StoredDagRun request) {
        if (request.dag().isEmpty()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "no DAG is specified, expected its digest in 'dag'",
                    "use the 'dag' of a run or deployment, or the digest of an uploaded DAG");
        }
        return new Launch(
                new ServiceContext(
                        services,
                        request.herd().isEmpty() ? caller : caller.inHerd(request.herd())),
                LaunchRequest.of(
                        PipelineSource.of(request.dag()),
                        request.partition(),
                        request.engine(),
                        Parameters.parse(request.set())));
    }
}
