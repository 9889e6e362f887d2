package io.runink.support.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.deploy.RunCause;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.run.RunReport;
import io.runink.support.run.StoredSentences.Event;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The literal sentences are those of version 1.1.0, which homes and older nodes still have. */
final class StoredSentencesTest {

    private static RunReport warning(String code, String message) {
        Problem warning = new Problem(code, ErrorType.USER, ExitStatus.DONE, null, message, "");
        return new RunReport(
                "r",
                "h",
                "completed",
                "d",
                "none",
                RunReport.Rows.NONE,
                List.of(),
                List.of(),
                null,
                0,
                List.of(),
                List.of(),
                List.of(warning));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            emptyValue = "",
            textBlock =
                    """
                    'a', 'b'|""|true|source 'in' lacks 'a', 'b', which will be null
                    'a'|'c'|true|source 'in' lacks 'a', which will be null and has 'c', which the contract does not declare
                    'b'|'a'|false|source 'in' lacks 'b', which will be null and has 'a', which the contract does not declare
                    ""|'a'|false|source 'in' has 'a', which the contract does not declare
                    'ab'|""|false|source 'in' lacks 'ab', which will be null
                    """)
    void aColumnIsLackedOnlyIfItIsListedAsMissing(
            String missing, String undeclared, boolean lacked, String stored) {
        RunReport report = warning("RNK-SOURCE-003", stored);

        assertThat(StoredSentences.columnsDiffer("in", missing, undeclared)).isEqualTo(stored);
        assertThat(StoredSentences.lacked(report, "in", List.of("a"))).isEqualTo(lacked);
        assertThat(StoredSentences.lacked(report, "in", List.of())).isEqualTo(!missing.isEmpty());
        assertThat(StoredSentences.lacked(report, "i", List.of())).isFalse();
        assertThat(StoredSentences.lacked(warning("RNK-SOURCE-004", stored), "in", List.of()))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"-18,''", "0,''", "3,' and 3 more'"})
    void theNamedTablesAreRead(int more, String ending) {
        String stored =
                "these tables match 'expected-tables', but are not copied: s.a, s.b" + ending;

        assertThat(StoredSentences.notCopied(List.of("s.a", "s.b"), more)).isEqualTo(stored);
        assertThat(StoredSentences.tablesNotCopied(warning("RNK-JDBC-031", stored)))
                .containsExactly("s.a", "s.b");
    }

    @Test
    void aWarningBelongsOnlyToTheNodeOrColumnThatItNames() {
        RunReport suppressed =
                warning("RNK-SLICE-053", "'people' suppressed 1 row of an erased person");
        RunReport wider = warning("RNK-POSTGRES-031", "column 'total' of table 't' is int64");

        assertThat(StoredSentences.suppressedRows(suppressed, "people")).isTrue();
        assertThat(StoredSentences.suppressedRows(suppressed, "peo")).isFalse();
        assertThat(StoredSentences.widening(wider, "total"))
                .contains(StoredSentences.wider("total", "of table 't' is int64"));
        assertThat(StoredSentences.widening(wider, "t")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void theLastEventDeterminesTheTriggerAlsoOnOlderNodes(Event last) {
        for (Event first : Event.values()) {
            for (String subject : List.of("csv://in.csv", "it changed", "x arrived'")) {
                String events = first.of("csv://a") + ", " + last.of(subject);

                assertThat(Event.last(events))
                        .hasToString(last.name())
                        .isEqualTo(RunCause.triggered(events).trigger());
            }
        }
        assertThat(Event.last("")).isEqualTo(RunCause.Kind.SCHEDULE);
    }
}
