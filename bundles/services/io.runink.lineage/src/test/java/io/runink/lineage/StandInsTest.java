package io.runink.lineage;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.scheme.Schemes;
import io.runink.dataset.Dataset;
import io.runink.lineage.index.RunIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StandInsTest {

    @ParameterizedTest
    @CsvSource({
        "/dev/null, false",
        "/tmp/runink-scratch123/out.json, false",
        "/home/audit/0b1e7a52-7c53-4a0e-9d0c-3f6f6d2b8a11/rejections.jsonl, false",
        "/data/dev/null, true",
        "/data/runink-scratchpad/out.json, true",
        "/data/audit/rejections.jsonl, true"
    })
    void onlyARealDatasetHasARecordOrIsInStoredLineage(
            String path, boolean real, @TempDir Path folder) throws IOException {
        Files.writeString(
                folder.resolve("20260101-000001.jsonl"),
                """
                {"eventType":"COMPLETE","eventTime":"2026-01-01T00:00:02Z",\
                "job":{"namespace":"demo","name":"orders"},\
                "inputs":[{"namespace":"file","name":"/in.csv"}],\
                "outputs":[{"namespace":"file","name":"%s"}]}
                """
                        .formatted(path));

        try (RunIndex index = new RunIndex(folder)) {
            assertThat(index.flows(_ -> true, null)).hasSize(real ? 1 : 0);
        }
        assertThat(Dataset.of("demo", "json://" + path, Schemes.RELEASED).isPresent())
                .isEqualTo(real);
    }
}
