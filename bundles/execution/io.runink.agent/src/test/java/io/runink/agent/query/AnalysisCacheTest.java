package io.runink.agent.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.DataType;
import io.runink.api.dag.QueryAnalyzer.Analysis;
import io.runink.api.dag.QueryAnalyzer.Column;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AnalysisCacheTest {

    private static final Analysis ANALYSIS =
            new Analysis(
                    List.of(new Column("n", "DECIMAL(9,2)", DataType.decimal(9, 2))),
                    List.of(),
                    Map.of("input", 0),
                    "{}",
                    "{}",
                    null);

    @TempDir Path directory;

    @Test
    void anAnalysisIsFoundOnlyByItsWholeDigest() {
        AnalysisCache cache = new AnalysisCache(directory.resolve("queries"));
        cache.put("ab01", ANALYSIS);

        assertThat(cache.get("ab01")).contains(ANALYSIS);
        assertThat(cache.get("ab02")).isEmpty();
    }

    @Test
    void anIncompleteFileIsAMissAndIsReplaced() throws IOException {
        AnalysisCache cache = new AnalysisCache(directory);
        Files.writeString(directory.resolve("ab01.json"), "{\"analysis\":");

        assertThat(cache.get("ab01")).isEmpty();
        cache.put("ab01", ANALYSIS);
        assertThat(cache.get("ab01")).contains(ANALYSIS);
    }
}
