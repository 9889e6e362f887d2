package io.runink.api.error;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class PlainTextTest {

    @Test
    void whatActsOnATerminalIsShownInstead() {
        assertThat(PlainText.line("a\u001b[2Jb\rc\u009b1md\u007f\u202etxt\u2069\u2028\uFEFF"))
                .isEqualTo("a\\u001b[2Jb\\rc\\u009b1md\\u007f\\u202etxt\\u2069\\u2028\\ufeff");
    }

    @Test
    void textOfAnyScriptStaysAsItIs() {
        String text = "Köln, 東京, שלום\u200f, 👩\u200d🔬, 1\u202f000";
        assertThat(PlainText.line(text)).isSameAs(text);
    }

    @Test
    void onlyTextOfSeveralLinesHasLineEnds() {
        assertThat(PlainText.line("Order\nID\t1")).isEqualTo("Order\\nID\\t1");
        assertThat(PlainText.lines("a\n\tb\r\n")).isEqualTo("a\n\tb\\r\n");
    }

    @Test
    void aProblemIsOneLineWhateverItQuotes() {
        Problem problem =
                new Problem(
                        "RNK-X-001",
                        ErrorType.USER,
                        ExitStatus.BAD_INPUT,
                        Location.of("a\u001b]0;b.dsl"),
                        "column 'x\nRNK-X-002: forged' is unknown",
                        "name another");
        assertThat(problem.text())
                .isEqualTo(
                        "RNK-X-001 a\\u001b]0;b.dsl: column 'x\\nRNK-X-002: forged' is unknown;"
                                + " name another");
        assertThat(problem.message()).contains("x\nRNK");
    }

    @Test
    void aMessageHasAnAsteriskForTheKeyOfAPartition() {
        Problem problem =
                new Problem(
                        "RNK-TEST-001",
                        ErrorType.USER,
                        ExitStatus.BAD_INPUT,
                        null,
                        "????-??/????-??-??/????-??-??T??.csv, ????.csv",
                        "");

        assertThat(problem.message()).isEqualTo("*/*/*.csv, ????.csv");
    }
}
