package io.runink.refresh.rerun;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RefreshScopeTest {

    @ParameterizedTest
    @CsvSource({
        "q1/2027-03-28T06.csv, true",
        "csv://q1/{hour}.csv, true",
        "csv:///lake/q1/*.csv, true",
        "2027-03-*.csv, true",
        "csv:///lake/q1/????-??-??T??.csv, true",
        "file:///lake/q1/%3F%3F%3F%3F-%3F%3F-%3F%3FT%3F%3F.csv, true",
        "csv:///lake/**, true",
        "q2/2027-03-28T06.csv, false",
        "q1/2027-03-28.csv, false"
    })
    void aNameMayDenoteAnyPartitionOfAnOutput(String name, boolean expected) {
        assertThat(RefreshScope.mayName(name).test("csv:///lake/q1/????-??-??T??.csv"))
                .isEqualTo(expected);
    }
}
