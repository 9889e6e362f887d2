package io.runink.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.service.gateway.ChangeFeed.ChangeEvent;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChangeStreamTest {

    private WebFixture bench;
    private String session;

    @BeforeEach
    void start(@TempDir Path home) {
        bench = new WebFixture(home, "/");
        session = bench.session();
    }

    @AfterEach
    void stop() {
        bench.close();
    }

    private String polled(String query) {
        return bench.get("/api/v1/changes?wait=1&" + query, "Cookie", session).body();
    }

    @Test
    void pollingReturnsABatchAndItsRevision() {
        assertThat(polled("after=4")).isEqualTo("{\"changes\":[],\"revision\":4}");
        bench.gateway.changes.add(new ChangeEvent(5, "herds/one"));
        assertThat(polled("after=4&topics=herds,runs"))
                .isEqualTo(
                        "{\"changes\":[{\"path\":\"herds/one\",\"revision\":5}],\"revision\":5}");
        assertThat(bench.gateway.queries.getLast().topics()).containsExactly("herds", "runs");
        assertThat(polled("after=x")).contains("RNK-WEB-007");
    }

    @Test
    void aStreamResumesAfterTheLastEvent() throws IOException, URISyntaxException {
        bench.gateway.changes.add(new ChangeEvent(8, "herds/two"));
        HttpURLConnection connection =
                (HttpURLConnection) bench.url("/api/v1/changes").toURL().openConnection();
        connection.setRequestProperty("Cookie", session);
        connection.setRequestProperty("Last-Event-ID", "7");
        try (BufferedReader lines =
                new BufferedReader(
                        new InputStreamReader(
                                connection.getInputStream(), StandardCharsets.UTF_8))) {
            assertThat(connection.getContentType()).startsWith("text/event-stream");
            assertThat(event(lines)).contains("id: 7", "event: bookmark");
            assertThat(event(lines)).contains("event: change", "\"path\":\"herds/two\"");
            bench.gateway.changes.add(new ChangeEvent(9, "herds/three"));
            assertThat(event(lines)).contains("\"path\":\"herds/three\"");
        }
    }

    private static String event(BufferedReader lines) throws IOException {
        StringBuilder event = new StringBuilder();
        for (String line = lines.readLine();
                line != null && !line.isEmpty();
                line = lines.readLine()) {
            event.append(line).append('\n');
        }
        return event.toString();
    }
}
