package io.runink.connector.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.RemoteUri;
import io.runink.spi.connector.Network;
import io.runink.spi.secret.Secrets;
import io.runink.spi.storage.StagedFile;
import io.runink.spi.storage.Storage;
import io.runink.spi.storage.StorageContext;
import io.runink.spi.storage.StoredFile;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests files that other connectors create through this one and track themselves. */
final class CreatedFilesIT {

    private static final int PART = 5 << 20;

    private final ObjectStore store = ObjectStore.shared();

    private Storage open() {
        return new S3Connector()
                .open(
                        new StorageContext(
                                new RemoteUri("s3", "127.0.0.1", store.port(), ""),
                                Map.of("part-bytes", Integer.toString(PART)),
                                Secrets.NONE,
                                Network.NONE,
                                Map.of("tls", List.of("off"))));
    }

    @Test
    void areThereOnceTheyWerePrepared() throws IOException {
        for (int size : new int[] {0, 9, 2 * PART + 7}) {
            byte[] bytes = new byte[size];
            new Random(size).nextBytes(bytes);
            String name = "created/" + size;
            try (Storage storage = open()) {
                try (StagedFile file = storage.create(ObjectStore.BUCKET + "/" + name)) {
                    file.write(bytes);
                    assertThat(store.keys(name)).isEmpty();
                    file.prepare();
                }
                assertThat(store.get(name)).isEqualTo(bytes);
                // The creator knows its size and that it is immutable.
                StoredFile known =
                        new StoredFile(ObjectStore.BUCKET + "/" + name, size, Instant.EPOCH, "");
                try (InputStream read = storage.open(known)) {
                    assertThat(read.readAllBytes()).isEqualTo(bytes);
                }
                storage.delete(ObjectStore.BUCKET + "/" + name);
                storage.delete(ObjectStore.BUCKET + "/" + name);
            }
            assertThat(store.keys(name)).isEmpty();
        }
    }

    @Test
    void aFolderGoesWithWhatWasNeverFinished() throws IOException {
        store.put("folder/a/1", "one");
        store.put("folder/ab", "beside it");
        try (Storage storage = open()) {
            try (StagedFile file = storage.create(ObjectStore.BUCKET + "/folder/a/2")) {
                file.write(new byte[PART + 1]);
                assertThat(store.uploads("folder/")).hasSize(1);

                storage.delete(ObjectStore.BUCKET + "/folder/a/");
                assertThat(store.uploads("folder/")).isEmpty();
            }
        }
        assertThat(store.keys("folder/")).containsExactly("folder/ab");
    }

    @Test
    void onlyOverwrittenFilesOfAVersionedBucketHaveEarlierVersions() throws IOException {
        store.createVersioned("versioned");
        try (Storage storage = open()) {
            for (String name :
                    List.of("versioned/a", "versioned/a", "versioned/b", "lake/v", "lake/v")) {
                try (StagedFile file = storage.create(name)) {
                    file.write(1);
                    file.prepare();
                }
            }

            assertThat(storage.retainsVersions("versioned/", "versioned/a"::equals)).isTrue();
            assertThat(storage.retainsVersions("versioned/", "versioned/b"::equals)).isFalse();
            assertThat(storage.retainsVersions("lake/v", _ -> true)).isFalse();
        }
    }
}
