package io.runink.connector.s3.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.dag.RemoteUri;
import io.runink.connector.s3.FakeStore;
import io.runink.connector.s3.ObjectStore;
import io.runink.connector.s3.client.ObjectName;
import io.runink.connector.s3.client.S3Client;
import io.runink.spi.connector.Network;
import io.runink.spi.secret.Secrets;
import io.runink.spi.storage.SinkFile;
import io.runink.spi.storage.StorageContext;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CommitErrorsIT {

    private static final String NO_UPLOAD = "1 00000000-0000-0000-0000-000000000000";

    private static S3Client client(String uri) {
        return new S3Client(
                new StorageContext(
                        RemoteUri.parse(uri).orElseThrow(),
                        Map.of(),
                        Secrets.NONE,
                        Network.NONE,
                        Map.of("tls", List.of("off"))));
    }

    private static Target target(String run, boolean replaces) {
        return Target.of(new SinkFile(run, "barn", "lake/errors/", "a.csv", replaces));
    }

    @Test
    void anOlderRunIsRefusedAndALostUploadIsSaidToBe() throws IOException {
        String uri = ObjectStore.shared().address("errors/a.csv");
        try (ObjectCommitter newer = new ObjectCommitter(client(uri), target("new", true));
                ObjectCommitter older = new ObjectCommitter(client(uri), target("old", true))) {
            assertThatThrownBy(() -> newer.commit(NO_UPLOAD, 7))
                    .hasMessageStartingWith("RNK-OBJECT-010");
            assertThatThrownBy(() -> older.commit(NO_UPLOAD, 5))
                    .hasMessageStartingWith("RNK-OBJECT-009");
        }
    }

    @Test
    void anObjectHasSoManyPartsAndNoMore() throws IOException {
        String created = "<Result><UploadId>1</UploadId></Result>";
        try (FakeStore store = new FakeStore().then(200, created);
                S3Client client = client(store.address("lake/errors/a.csv"));
                MultipartFile file = new MultipartFile(client, target("run", false), 10, 3)) {
            assertThatThrownBy(() -> file.write(new byte[50], 0, 50))
                    .hasMessageStartingWith("RNK-OBJECT-011");
        }
    }

    @Test
    void uploadsOnMinioAreListedWithoutAPrefixAndOnlyThoseOfTheDirectoryAreAborted()
            throws IOException {
        String upload = "<Upload><Key>%s</Key><UploadId>1</UploadId></Upload>";
        String all = "<R>" + upload.formatted("mine/a") + upload.formatted("other/a") + "</R>";
        try (FakeStore store = new FakeStore().product("MinIO").then(200, "<R/>").then(200, all);
                S3Client client = client(store.address("lake/mine/"))) {
            ObjectCommitter.abortUploads(client, ObjectName.of("lake/mine/"));

            assertThat(store.requests().get(1)).doesNotContain("prefix");
            assertThat(store.requests()).hasSize(3).endsWith("DELETE /lake/mine/a?uploadId=1");
        }
    }
}
