package io.runink.delivery.plan;

import io.runink.api.barn.BookmarkForecast;
import io.runink.api.deploy.Deployments;
import io.runink.api.evolution.ContractComparer;
import io.runink.service.golden.OutputComparer;
import io.runink.servicekit.Services;
import io.runink.servicekit.deploy.Admissions;
import java.util.function.Supplier;

/** The services that predict the effects of a change. */
public record PlanServices(
        Supplier<Admissions> admissions,
        Supplier<Deployments> deployments,
        Supplier<ContractComparer> comparer,
        Supplier<BookmarkForecast> bookmarks,
        Supplier<OutputComparer> outputs) {

    public PlanServices(Services services) {
        this(
                services.lazy(Admissions.class),
                services.lazy(Deployments.class),
                services.lazy(ContractComparer.class),
                services.lazy(BookmarkForecast.class),
                services.lazy(OutputComparer.class));
    }
}
