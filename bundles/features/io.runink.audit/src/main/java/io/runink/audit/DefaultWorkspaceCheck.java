package io.runink.audit;

import io.runink.audit.check.CheckServices;
import io.runink.audit.check.WorkspaceChecker;
import io.runink.audit.golden.GoldenError;
import io.runink.service.Caller;
import io.runink.service.workspace.WorkspaceCheck;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Implements {@link WorkspaceCheck}. */
@Component(service = WorkspaceCheck.class)
public final class DefaultWorkspaceCheck implements WorkspaceCheck {

    private final Services services;
    private final CheckServices checking;

    @Activate
    public DefaultWorkspaceCheck(@Reference Services services) {
        this.services = services;
        this.checking = new CheckServices(services);
    }

    @Override
    public CheckReport check(Caller caller, CheckRequest request) {
        caller.workspace().requireLocal("a workspace");
        WorkspaceChecker checker =
                new WorkspaceChecker(new ServiceContext(services, caller), checking, request);
        return GoldenError.unlessInterrupted(checker::check);
    }

    @Override
    public CheckXml junit(Caller caller, CheckReport report) {
        return new CheckXml(CheckJUnitReport.of(report));
    }
}
