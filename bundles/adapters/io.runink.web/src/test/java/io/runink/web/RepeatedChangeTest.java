package io.runink.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.service.ServiceError;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests idempotency keys, preconditions, uploads and the access log. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RepeatedChangeTest {

    private static final String JSON = "application/json";

    private Path home = Path.of("");
    private WebFixture bench;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        home = folder;
        Files.createDirectory(folder.resolve("run"));
        bench = new WebFixture(home, "/");
    }

    @AfterAll
    void stop() {
        bench.close();
    }

    @BeforeEach
    void reset() {
        bench.service.reset();
    }

    private HttpResponse<String> paused(String caller, String key, String body) {
        return bench.post(
                "/api/v1/items/daily/pause",
                body,
                "Authorization",
                "Bearer " + caller,
                "Content-Type",
                JSON,
                "Idempotency-Key",
                key);
    }

    @Test
    void theSameKeyAndBodyReceiveTheFirstResponse() {
        String first = paused("eve", "k1", "{\"herd\": \"farm\"}").body();
        bench.service.revision = "other";
        HttpResponse<String> again = paused("eve", "k1", "{ \"herd\":\"farm\" }");
        assertThat(again.body()).isEqualTo(first);
        assertThat(again.headers().firstValue("idempotency-replayed")).contains("true");
        assertThat(bench.service.calls).hasSize(1);

        HttpResponse<String> other = paused("eve", "k1", "{\"herd\": \"dairy\"}");
        assertThat(other.statusCode()).isEqualTo(422);
        assertThat(other.body()).contains("RNK-WEB-012");
        assertThat(paused("bob", "k1", "{\"herd\": \"dairy\"}").body()).contains("other");
        assertThat(paused("eve", "a b", "").statusCode()).isEqualTo(400);
    }

    @Test
    void aFailedRequestCanBeRetriedWithItsKey() {
        bench.service.changeFailure = new IllegalStateException();
        assertThat(paused("eve", "k2", "").statusCode()).isEqualTo(500);
        bench.service.changeFailure = null;
        assertThat(paused("eve", "k2", "").statusCode()).isEqualTo(200);
    }

    private HttpResponse<String> ifMatch(String revision) {
        return bench.post(
                "/api/v1/items/daily/pause",
                "{}",
                "Authorization",
                "Bearer eve",
                "Content-Type",
                JSON,
                "If-Match",
                revision);
    }

    @Test
    void aStaleRevisionIsRejectedWithTheCurrentOne() {
        String tag =
                bench.get("/api/v1/items/daily", "Authorization", "Bearer eve")
                        .headers()
                        .firstValue("etag")
                        .orElseThrow();
        assertThat(ifMatch("W/" + tag).statusCode()).isEqualTo(200);
        assertThat(bench.service.calls.getLast().operation()).isEqualTo("change");

        bench.service.revision = "b2";
        HttpResponse<String> refused = ifMatch(tag);
        assertThat(refused.statusCode()).isEqualTo(412);
        assertThat(refused.body()).contains("RNK-WEB-013", "\"revision\":\"b2\"");
        assertThat(refused.headers().firstValue("etag")).contains("\"b2\"");
        assertThat(bench.service.calls.getLast().operation()).isEqualTo("read");
        assertThat(ifMatch("\"b2\"").statusCode()).isEqualTo(200);
    }

    @Test
    void ifNoneMatchPermitsOnlyTheCreationOfAResource() {
        String[] headers = {"Authorization", "Bearer eve", "If-None-Match", "*"};
        assertThat(bench.post("/api/v1/items/a/pause", "", headers).statusCode()).isEqualTo(412);
        assertThat(bench.post("/api/v1/hooks/a", "", headers).statusCode()).isEqualTo(400);

        bench.service.readFailure = ServiceError.RUN_UNKNOWN.exception("unknown", "list them");
        assertThat(bench.post("/api/v1/items/a/pause", "", headers).statusCode()).isEqualTo(200);
        assertThat(ifMatch("a1").statusCode()).isEqualTo(404);

        bench.service.readFailure = ServiceError.FORBIDDEN.exception("denied", "ask");
        assertThat(bench.post("/api/v1/items/a/pause", "", headers).statusCode()).isEqualTo(403);
    }

    @Test
    void anUploadIsDeletedAfterItsRequest() throws IOException {
        HttpResponse<String> response =
                bench.put(
                        "/api/v1/policies/farm",
                        "herd = \"farm\"",
                        "Authorization",
                        "Bearer eve",
                        "Content-Type",
                        "application/toml");
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(bench.service.files.getLast()).hasFileName("policy.toml");
        assertThat(bench.service.files.getLast().getParent()).doesNotExist();
    }

    @Test
    void anUploadWithoutPermissionIsRejectedBeforeItIsStored() {
        HttpResponse<String> response =
                bench.put("/api/v1/policies/farm", "id", "Authorization", "Bearer nobody");

        assertThat(response.statusCode()).isEqualTo(403);
        assertThat(response.body())
                .contains("RNK-WEB-015", "may not 'policy.write' in herd 'farm'");
        assertThat(bench.service.files).isEmpty();
    }

    @Test
    void theAccessLogContainsNoInputOfTheCaller() throws IOException {
        HttpResponse<String> response =
                bench.get("/api/v1/items/secret-id", "Authorization", "Bearer eve");
        String id = response.headers().firstValue("x-request-id").orElseThrow();
        assertThat(bench.get("/api/v1/nothing", "Authorization", "Bearer eve").body())
                .contains("\"request\":\"");
        String log = Files.readString(home.resolve("access.jsonl"));
        assertThat(log)
                .contains(
                        "\"id\":\"" + id + "\"",
                        "\"route\":\"items/{id}\",\"status\":200",
                        "\"who\":\"digest-of-eve\"")
                .doesNotContain("secret-id", "Bearer");
    }
}
