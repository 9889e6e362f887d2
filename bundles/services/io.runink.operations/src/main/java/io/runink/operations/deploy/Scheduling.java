package io.runink.operations.deploy;

import io.runink.api.deploy.Deployments;
import io.runink.api.deploy.Triggers;
import io.runink.service.run.RunCatalog;
import io.runink.servicekit.Services;
import java.util.function.Supplier;

/** The services that know when deployments run, and how their runs have ended. */
public record Scheduling(
        Supplier<Triggers> triggers,
        Supplier<Deployments> deployments,
        Supplier<RunCatalog> history) {

    public Scheduling(Services services) {
        this(
                services.lazy(Triggers.class),
                services.lazy(Deployments.class),
                services.lazy(RunCatalog.class));
    }
}
