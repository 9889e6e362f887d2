package io.runink.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.scheme.Schemes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DatasetTest {

    private static Dataset dataset(String path) {
        return Dataset.of("shop", "csv:///lake/" + path, Schemes.RELEASED).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
        "????-??-??T*.csv, ????-??-??T??.csv, true",
        "????-??-*.csv,    ????-??-??T??.csv, true",
        "????-??-01.csv,   ????-??-??.csv,    true",
        "2027-01-03.csv,   ????-??-??.csv,    true",
        "a/d=????-??/**,   a/**,              true",
        "a/**,             a/,                true",
        "????-??.csv,      ????-??-??.csv,    false",
        "x*.csv,           ????-??-??.csv,    false",
        "**,               ????-??-??.csv,    false",
        "a/*.csv,          a/,                false",
        "ab/**,            a/**,              false"
    })
    void aSourceSelectsFromOnlyOneDataset(String read, String written, boolean expected) {
        assertThat(dataset(read).selects(dataset(written))).isEqualTo(expected);
    }
}
