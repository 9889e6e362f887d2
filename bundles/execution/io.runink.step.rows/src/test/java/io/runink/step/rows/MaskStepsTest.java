package io.runink.step.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.tck.StepSuite;
import io.runink.tck.StepSuite.Table;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class MaskStepsTest {

    private static final String COLUMNS = "name string, born date, age int32";

    private static List<List<@Nullable String>> masked(Map<String, List<String>> parameters)
            throws Exception {
        return new StepSuite(new MaskSteps(), 1 << 20)
                .run(
                        parameters,
                        StepSuite.contract(COLUMNS.split(", ")),
                        new Table(
                                StepSuite.contract(COLUMNS.split(", ")),
                                List.of(List.of("Adelaide", "2026-05-17", "43"))))
                .rows();
    }

    @Test
    void eachColumnIsGeneralizedByItsType() throws Exception {
        List<String> all = List.of("name", "born", "age");

        assertThat(masked(Map.of("columns", all, "with", List.of("generalize"))))
                .containsExactly(List.of("Ade", "2026-05-01", "40"));
        assertThat(masked(Map.of("columns", List.of("born"), "to", List.of("year"))))
                .containsExactly(List.of("Adelaide", "2026-01-01", "43"));
    }

    /** Uses the compiler's parameters for the case in which all columns are already masked. */
    @Test
    void anEmptyListOfColumnsMasksNone() throws Exception {
        assertThat(masked(Map.of("columns", List.of())))
                .containsExactly(List.of("Adelaide", "2026-05-17", "43"));
    }

    @Test
    void argumentsThatExcludeEachOtherAreRefused() {
        refuses("'with' is 'hash'", Map.of("with", List.of("hash")));
        refuses("'key' is required for", Map.of("with", List.of("tokenize")));
        refuses(
                "'key' is required for",
                Map.of("with", List.of("redact"), "key", List.of("people")));
        refuses("'to' applies only to", Map.of("with", List.of("redact"), "to", List.of("3")));
        refuses("expected month or year", Map.of("columns", List.of("born"), "to", List.of("3")));
    }

    private static void refuses(String why, Map<String, List<String>> parameters) {
        assertThatThrownBy(() -> masked(parameters))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(why);
    }
}
