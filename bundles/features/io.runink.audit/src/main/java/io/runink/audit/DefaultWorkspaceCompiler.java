package io.runink.audit;

import io.runink.api.dag.DagCompiler;
import io.runink.api.scenario.ScenarioReader;
import io.runink.audit.check.WorkspaceCompilation;
import io.runink.service.Caller;
import io.runink.service.workspace.WorkspaceCompiler;
import io.runink.servicekit.Services;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Implements {@link WorkspaceCompiler}. */
@Component(service = WorkspaceCompiler.class)
public final class DefaultWorkspaceCompiler implements WorkspaceCompiler {

    private final Supplier<ScenarioReader> reader;
    private final Supplier<DagCompiler> compiler;

    @Activate
    public DefaultWorkspaceCompiler(@Reference Services services) {
        this.reader = services.lazy(ScenarioReader.class);
        this.compiler = services.lazy(DagCompiler.class);
    }

    @Override
    public CompiledWorkspace compile(Caller caller, WorkspaceRequest request) {
        caller.workspace().requireLocal("a workspace");
        return new WorkspaceCompilation(
                        reader.get(), compiler.get(), caller.workspace().root(), request.masked())
                .compile();
    }
}
