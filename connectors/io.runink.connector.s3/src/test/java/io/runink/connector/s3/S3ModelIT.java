package io.runink.connector.s3;

import io.runink.connector.file.JsonConnector;
import io.runink.tck.ChangingSystem;
import io.runink.tck.RemotePromises;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class S3ModelIT {

    private static final ObjectStore STORE = ObjectStore.shared();

    /** One object per id, which an update overwrites. The store sets the modification times. */
    private static final class Folders implements ChangingSystem {

        @Override
        public String create() {
            String folder = "model/" + UUID.randomUUID() + "/";
            STORE.put(folder + "0.json", "");
            return STORE.address(folder);
        }

        @Override
        public Transaction begin(String dataset, long id, String name, @Nullable Instant modified) {
            String key = dataset.substring(dataset.indexOf("model/")) + id + ".json";
            return () -> STORE.put(key, "{\"id\":%d,\"name\":\"%s\"}\n".formatted(id, name));
        }
    }

    @Test
    void theSourceMatchesTheModel() {
        new RemotePromises(S3Connector::new, new Folders())
                .format(new JsonConnector())
                .secret("key", ObjectStore.SECRET)
                .sourceOption("user", ObjectStore.USER)
                .sourceOption("tls", "off")
                .sourceOption("since", "modified")
                .verifySourceModel();
    }
}
