package io.runink.refresh.rerun;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.service.lineage.TraceError;
import io.runink.service.refresh.RefreshError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CatalogNamesTest {

    private static final String DAYS = "file:///lake/days/*.csv";

    private static String resolve(String name) {
        return new CatalogNames(CatalogNamesTest::catalog).resolve(name, CatalogNamesTest::output);
    }

    private static String catalog(String name) {
        if (name.startsWith("days")) {
            return DAYS;
        }
        throw (name.equals("lake") ? TraceError.SEVERAL : TraceError.UNKNOWN).exception(name, "");
    }

    private static String output(String name) {
        if (!name.equals(DAYS)) {
            throw RefreshError.UNKNOWN.exception(name, "");
        }
        return name;
    }

    @Test
    void aDirectoryDenotesItsDataset() {
        assertThat(resolve("days/")).isEqualTo(DAYS);
    }

    @ParameterizedTest
    @CsvSource({"other, false", "days/2020-01-01.csv, false", "lake, true"})
    void otherNamesAreRefused(String name, boolean ambiguous) {
        assertThatThrownBy(() -> resolve(name))
                .hasMessageContaining(
                        ambiguous ? TraceError.SEVERAL.code() : RefreshError.UNKNOWN.code());
    }
}
