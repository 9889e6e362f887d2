package io.runink.servicekit.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ExternalCatalogTest {

    @ParameterizedTest
    @CsvSource({"a.csv b.tsv.gz, csv", "a.pq, parquet", "a.csv b.json,", "a.csv notes,", "a.pdf,"})
    void aDirectoryHasTheFormatOfAllItsFiles(String names, String expected) {
        assertThat(ExternalCatalog.format("in/", _ -> List.of(names.split(" ", -1))))
                .isEqualTo(Optional.ofNullable(expected));
    }

    @ParameterizedTest
    @CsvSource({
        "t, t/day=1/a.parquet, t/**/*.parquet",
        "box://{lake}/t/, day=1.5/a.b.csv.gz, box://{lake}/t/**/*.csv.gz"
    })
    void theErrorForATreeHasThePatternOfItsFiles(String uri, String file, String pattern) {
        assertThatThrownBy(() ->
                        ExternalCatalog.format(
                                uri, it -> it.equals(uri) ? List.of() : List.of("notes", file)))
                .hasMessageContaining("specify '" + pattern + "'");
    }
}
