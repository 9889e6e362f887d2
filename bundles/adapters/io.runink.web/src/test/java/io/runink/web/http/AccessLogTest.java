package io.runink.web.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AccessLogTest {

    @Test
    void requestsAreLoggedAfterAThreadThatLogsWasInterrupted(@TempDir Path folder)
            throws IOException {
        try (AccessLog log = new AccessLog(folder, name -> name)) {
            Thread.currentThread().interrupt();
            log.append(new AccessEntry(), "GET", 200, 1);
            assertThat(Thread.interrupted()).isTrue();

            log.append(new AccessEntry(), "PUT", 200, 1);
        }

        assertThat(Files.readString(folder.resolve("access.jsonl"))).contains("PUT");
    }
}
