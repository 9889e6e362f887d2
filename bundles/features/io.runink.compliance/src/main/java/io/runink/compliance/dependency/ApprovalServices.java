package io.runink.compliance.dependency;

import io.runink.api.node.NodeLink;
import io.runink.api.run.SlicePool;
import io.runink.service.registry.DriftService;
import io.runink.servicekit.Services;
import java.util.function.Supplier;

/** Reaches the cluster's lock, and the values that remain in nodes, slices and profiles. */
public record ApprovalServices(
        Supplier<NodeLink> link, Supplier<SlicePool> slices, Supplier<DriftService> profiles) {

    public ApprovalServices(Services services) {
        this(
                services.lazy(NodeLink.class),
                services.lazy(SlicePool.class),
                services.lazy(DriftService.class));
    }
}
