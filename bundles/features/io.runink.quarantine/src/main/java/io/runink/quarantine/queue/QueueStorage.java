package io.runink.quarantine.queue;

import io.runink.api.secret.Sealer;
import io.runink.service.preview.BucketQueues;
import io.runink.servicekit.Services;
import java.util.function.Supplier;

/** Provides the queues that are in buckets, and the encryption of stored corrections. */
public record QueueStorage(Supplier<BucketQueues> buckets, Supplier<Sealer> sealer) {

    public QueueStorage(Services services) {
        this(services.lazy(BucketQueues.class), services.lazy(Sealer.class));
    }
}
