package io.runink.compliance.dependency;

import io.runink.api.node.NodeLink;
import io.runink.api.secret.Sealer;
import io.runink.service.preview.BucketQueues;
import io.runink.service.provenance.ErasureLog;
import io.runink.service.quarantine.QuarantineService;
import io.runink.service.run.RunCatalog;
import io.runink.servicekit.Services;
import java.util.function.Supplier;

/** Finds and removes rejected rows and their corrections, also in buckets and on other nodes. */
public record QueueServices(
        Supplier<QuarantineService> quarantine,
        Supplier<BucketQueues> buckets,
        Supplier<RunCatalog> catalog,
        Supplier<Sealer> sealer,
        Supplier<NodeLink> link,
        Supplier<ErasureLog> erasures) {

    public QueueServices(Services services) {
        this(
                services.lazy(QuarantineService.class),
                services.lazy(BucketQueues.class),
                services.lazy(RunCatalog.class),
                services.lazy(Sealer.class),
                services.lazy(NodeLink.class),
                services.lazy(ErasureLog.class));
    }
}
