package io.runink.registry;

import io.runink.registry.contract.ContractStore;
import io.runink.service.Caller;
import io.runink.service.herd.HerdService;
import io.runink.service.workspace.HomeContracts;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.home.FileKind;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Implements {@link HomeContracts}. */
@Component(service = HomeContracts.class)
public final class DefaultHomeContracts implements HomeContracts {

    private final Services services;

    @Activate
    public DefaultHomeContracts(@Reference Services services) {
        this.services = services;
    }

    @Override
    public StoredVersions read(Caller caller, HerdService.HerdName request) {
        caller.workspace().requireLocal("a home");
        // A temporary kernel reads the home of another, which replicates it in the background.
        new ServiceContext(services, caller).files().require(FileKind.CONTRACTS);
        return new StoredVersions(
                new ContractStore(services.kernel().lasting(), request.herd()).all());
    }
}
