package io.runink.servicekit.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Dag;
import io.runink.api.scheme.DatasetTraits;
import io.runink.api.scheme.Schemes;
import io.runink.servicekit.testing.Samples;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TableSourcesTest {

    @ParameterizedTest
    @CsvSource({
        "postgres, true",
        "snowflake, true",
        "iceberg, true",
        "delta, true",
        "sqlite, true",
        "duckdb, true",
        "csv, false",
        "s3, false",
        "kafka, false",
        "https, false"
    })
    void theTraitsOfASourceDecideWhetherItReadsATable(String scheme, boolean table) {
        DatasetTraits traits = Schemes.RELEASED.of(scheme);
        List<String> expected = table ? List.of("raw") : List.of();

        assertThat(TableSources.of(reading(scheme), Schemes.RELEASED)).isEqualTo(expected);
        assertThat(TableSources.of(reading("acme"), _ -> Optional.of(traits))).isEqualTo(expected);
    }

    private static Dag reading(String scheme) {
        return Samples.dag("demo").at(Map.of("raw", scheme + "://h/a", "orders", "postgres://h/b"));
    }
}
