package io.runink.audit;

import io.runink.audit.check.WorkspaceCompilation;
import io.runink.service.Caller;
import io.runink.service.workspace.WorkspaceCompiler;
import io.runink.servicekit.Services;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Implements {@link WorkspaceCompiler}. */
@Component(service = WorkspaceCompiler.class)
public final class DefaultWorkspaceCompiler implements WorkspaceCompiler {

    private final Services services;

    @Activate
    public DefaultWorkspaceCompiler(@Reference Services services) {
        this.services = services;
    }

    @Override
    public CompiledWorkspace compile(Caller caller, WorkspaceRequest request) {
        caller.workspace().requireLocal("a workspace");
        return new WorkspaceCompilation(services, caller.workspace().root(), request.masked())
                .compile();
    }
}
