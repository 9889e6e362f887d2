package io.runink.operations;

import io.runink.api.parameter.Parameters;
import io.runink.api.plugin.PluginAdmin;
import io.runink.api.workflow.Workflows;
import io.runink.operations.run.Launch;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.launch.RunLauncher;
import io.runink.service.launch.RunPreview;
import io.runink.service.registry.DagRegistry;
import io.runink.service.registry.PipelineSource;
import io.runink.service.run.RunResult;
import io.runink.service.run.SubmittedRun;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import java.util.List;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Starts pipelines. Each method goes through {@link Launch}, which admits them first. */
@Component(service = RunLauncher.class)
public final class DefaultRunLauncher implements RunLauncher {

    private final Services services;
    private final Supplier<DagRegistry> registry;
    private final Supplier<Workflows> workflows;
    private final Supplier<PluginAdmin> pluginAdmin;

    @Activate
    public DefaultRunLauncher(@Reference Services services) {
        this.services = services;
        this.registry = services.lazy(DagRegistry.class);
        this.workflows = services.lazy(Workflows.class);
        this.pluginAdmin = services.lazy(PluginAdmin.class);
    }

    @Override
    public LaunchResult run(Caller caller, ObservedLaunch launch) {
        return launch(caller, launch.request()).run(launch.observer());
    }

    @Override
    public RunResult runSample(Caller caller, SampleRun request) {
        caller.workspace().requireLocal("a path");
        return stored(caller, new StoredDagRun(request.dag(), "", "", "", List.of()))
                .runSample(request.directory());
    }

    @Override
    public SubmittedRun submit(Caller caller, LaunchRequest request) {
        return launch(caller, request).submit();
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
        return launch(
                request.herd().isEmpty() ? caller : caller.inHerd(request.herd()),
                LaunchRequest.of(
                        PipelineSource.of(request.dag()),
                        request.partition(),
                        request.engine(),
                        Parameters.parse(request.set())));
    }

    private Launch launch(Caller caller, LaunchRequest request) {
        ServiceContext context = new ServiceContext(services, caller);
        return new Launch(context, registry.get(), workflows, pluginAdmin, request);
    }
}
