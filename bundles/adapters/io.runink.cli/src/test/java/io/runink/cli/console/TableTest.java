package io.runink.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

final class TableTest {

    @Test
    void linesColumnsUp() {
        StringWriter text = new StringWriter();
        new Table("NAME", " ROWS", "FILE")
                .row("a", "1", "x")
                .row("longer", "1\u202f000", "")
                .print(new PrintWriter(text, true), "> ");
        assertThat(text.toString().lines())
                .containsExactly(
                        "> NAME     ROWS  FILE", "> a           1  x", "> longer  1\u202f000");
    }
}
