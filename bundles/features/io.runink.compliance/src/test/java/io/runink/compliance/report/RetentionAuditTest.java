package io.runink.compliance.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.service.compliance.ComplianceError;
import java.time.Period;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class RetentionAuditTest {

    private static Contract contract(Map<String, String> labels) {
        Field field = new Field("a", "a", DataType.of(DataType.Kind.STRING), false, null, null);
        return new Contract(
                "A",
                "a",
                "1.0.0",
                "",
                "A",
                List.of(field),
                List.of(),
                null,
                null,
                null,
                List.of(),
                new TreeMap<>(labels));
    }

    @Test
    void periodsAreParsedInWordsAndInIsoFormat() {
        Map.of(
                        "90d", Period.ofDays(90),
                        "18 months", Period.ofMonths(18),
                        "1 week", Period.ofWeeks(1),
                        "10 Years", Period.ofYears(10),
                        "P2Y6M", Period.of(2, 6, 0))
                .forEach((text, period) ->
                        assertThat(RetentionAudit.period(text, contract(Map.of())))
                                .isEqualTo(period));
        assertThatThrownBy(() -> RetentionAudit.period("long", contract(Map.of())))
                .hasMessageStartingWith(ComplianceError.BAD_PERIOD.code());
    }

    @Test
    void aLabelIsFoundInBothSpellings() {
        assertThat(PipelineRun.label(contract(Map.of("lawful-basis", "consent")), "lawfulBasis"))
                .isEqualTo("consent");
        assertThat(PipelineRun.label(contract(Map.of("lawfulBasis", "contract")), "lawfulBasis"))
                .isEqualTo("contract");
        assertThat(PipelineRun.label(contract(Map.of()), "purpose")).isEmpty();
    }
}
