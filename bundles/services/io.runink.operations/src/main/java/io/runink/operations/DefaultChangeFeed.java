package io.runink.operations;

import io.runink.operations.gateway.BarnSubscription;
import io.runink.service.Caller;
import io.runink.service.gateway.ChangeFeed;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Watches the Barn with the caller's rights. */
@Component(service = ChangeFeed.class)
public final class DefaultChangeFeed implements ChangeFeed {

    private final Services services;

    @Activate
    public DefaultChangeFeed(@Reference Services services) {
        this.services = services;
    }

    @Override
    public Subscription subscribe(Caller caller, ChangeQuery query) {
        return new BarnSubscription(new ServiceContext(services, caller).barn(), query);
    }
}
