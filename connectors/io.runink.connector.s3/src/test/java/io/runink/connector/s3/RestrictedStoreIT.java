package io.runink.connector.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.dag.RemoteUri;
import io.runink.connector.s3.client.S3Client;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.storage.SinkFile;
import io.runink.spi.storage.StagedFile;
import io.runink.spi.storage.Storage;
import io.runink.spi.storage.StorageContext;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Buckets whose policies grant few permissions and require certain headers. */
final class RestrictedStoreIT {

    private static final int PART = 5 << 20;
    private static final String KEY = "arn:aws:kms:eu-west-1:123456789012:key/1";

    private final ObjectStore store = ObjectStore.shared();
    private Gateway gateway;

    @BeforeEach
    void start() throws IOException {
        gateway =
                new Gateway(store.port()).rejecting(it -> it.listsUploads() ? "AccessDenied" : "");
    }

    @AfterEach
    void stop() {
        gateway.close();
    }

    private static Storage open(String uri, int partBytes, String... options) {
        Map<String, List<String>> all =
                new HashMap<>(Map.of("tls", List.of("off"), "user", List.of("ID")));
        for (int i = 0; i < options.length; i += 2) {
            all.put(options[i], List.of(options[i + 1]));
        }
        RemoteUri address = RemoteUri.parse(uri).orElseThrow();
        return new ObjectStorage(
                new S3Client(
                        new StorageContext(
                                address, Map.of(), Sources.secret("key"), Network.NONE, all)),
                partBytes);
    }

    private Storage open(String... options) {
        return open("s3://" + gateway.endpoint(), PART, options);
    }

    private static SinkFile file(String folder, boolean replaces) {
        return new SinkFile("run", "barn", "lake/" + folder, "run.csv", replaces);
    }

    private String prepare(SinkFile file, byte[] bytes, String... options) throws IOException {
        try (Storage storage = open(options);
                StagedFile staged = storage.stage(file)) {
            staged.write(bytes);
            return staged.prepare();
        }
    }

    private void commit(SinkFile file, String prepared, String... options) throws IOException {
        try (SinkCommitter committer = open(options).committer(file)) {
            committer.commit(prepared, 1);
        }
    }

    private static byte[] twoParts() {
        byte[] bytes = new byte[PART + 7];
        new Random(1).nextBytes(bytes);
        return bytes;
    }

    @Test
    void uploadsAreCommittedRepeatedlyWithoutListingParts() throws IOException {
        byte[] bytes = twoParts();
        for (boolean replaces : new boolean[] {false, true}) {
            String folder = "unlisted-" + replaces + "/";
            String prepared = prepare(file(folder, replaces), bytes);

            commit(file(folder, replaces), prepared);
            commit(file(folder, replaces), prepared);

            assertThat(store.get(folder + "run.csv")).isEqualTo(bytes);
            assertThat(store.keys(folder)).filteredOn(it -> !it.contains("/commits/")).hasSize(1);
        }
        assertThat(gateway.requests()).noneMatch(Gateway.Request::listsUploads);
    }

    @Test
    void etagsThatAreTooLongForTheBarnAreStoredInTheBucketUntilTheCommit() throws IOException {
        // MinIO enforces the minimum part size, so this store issues few but long ETags instead.
        String etag = "e".repeat(9_000);
        SinkFile file = file("many/", false);
        try (FakeStore fake =
                        new FakeStore().etag(etag).then(200, "<R><UploadId>U</UploadId></R>");
                Storage storage = open(fake.address(""), 1);
                StagedFile staged = storage.stage(file)) {
            staged.write(new byte[2]);

            assertThat(staged.prepare()).isEqualTo("2 U");
            assertThat(fake.requests()).last().isEqualTo("PUT /lake/many/_run.csv.parts");
            assertThat(fake.lastBody()).isEqualTo("2 U\n" + etag + "\n" + etag);
        }
        String prepared = prepare(file, twoParts());
        store.put("many/_run.csv.parts", prepared);

        commit(file, prepared.lines().findFirst().orElseThrow());

        assertThat(store.get("many/run.csv")).isEqualTo(twoParts());
        assertThat(store.keys("many/_run.csv")).isEmpty();
    }

    @Test
    void anUploadThatWasPreparedWithoutEtagsIsCommittedFromTheListOfItsParts() throws IOException {
        gateway.rejecting(_ -> "");
        SinkFile file = file("released/", true);
        String prepared = prepare(file, twoParts()).lines().findFirst().orElseThrow();
        assertThat(prepared).matches("2 [0-9A-Za-z_-]+");

        commit(file, prepared);

        assertThat(store.get("released/run.csv")).isEqualTo(twoParts());
    }

    @Test
    void aFailedWriterAbortsItsUploadWithoutListingUploads() throws IOException {
        SinkFile file = file("failed/", false);
        try (Storage storage = open();
                StagedFile staged = storage.stage(file)) {
            staged.write(twoParts());
            assertThat(store.uploads("failed/")).hasSize(1);
        }
        try (SinkCommitter committer = open().committer(file)) {
            committer.abort();
        }
        assertThat(store.uploads("failed/")).isEmpty();
    }

    @Test
    void allDataHasAChecksumAndAllNewObjectsHaveTheKmsKey() throws IOException {
        gateway.rejecting(it -> {
            boolean put = it.method().equals("PUT");
            boolean creates = put ? !it.uri().contains("uploadId=") : it.uri().endsWith("uploads=");
            boolean encrypted =
                    it.header("x-amz-server-side-encryption").equals("aws:kms")
                            && it.header("x-amz-server-side-encryption-aws-kms-key-id").equals(KEY);
            boolean unchecked =
                    put && (it.header("content-md5") + it.header("x-amz-copy-source")).isEmpty();
            // Amazon S3 also rejects encryption headers on requests that create no object.
            return creates != encrypted || unchecked ? "InvalidRequest" : "";
        });
        SinkFile file = file("locked/", true);

        commit(file, prepare(file, "a".getBytes(UTF_8), "kms-key", KEY), "kms-key", KEY);

        assertThat(store.get("locked/run.csv")).asString(UTF_8).isEqualTo("a");
        assertThatThrownBy(() -> prepare(file, new byte[1], "kms-key", KEY, "encryption", "s3"))
                .hasMessageStartingWith("RNK-OBJECT-001");
    }

    @Test
    void virtualHostedRequestsHaveNoBucketInThePath() throws IOException {
        // The host 127.0.0.1 begins with the bucket 127, and needs no name server.
        try (FakeStore fake = new FakeStore().then(200, "<R/>");
                Storage storage = open(fake.address(""), PART, "addressing", "virtual")) {
            storage.list("127/a b/", _ -> {});
            storage.delete("127/a b/c");

            assertThatThrownBy(() -> storage.delete("lake/c"))
                    .hasMessageStartingWith("RNK-OBJECT-001")
                    .hasMessageContaining("endpoint=\"lake.127.0.0.1\"");
            assertThat(fake.requests())
                    .containsExactly(
                            "GET /?encoding-type=url&list-type=2&prefix=a%20b%2F",
                            "DELETE /a%20b/c");
        }
    }
}
