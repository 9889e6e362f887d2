package io.runink.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.run.RunReport;
import io.runink.cli.command.Folders;
import io.runink.cli.console.Console;
import io.runink.cli.console.EscapingWriter;
import io.runink.cli.console.NumberFormatter;
import io.runink.servicekit.testing.Samples;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RunScreenTest {

    @Test
    void onlyTheMostViolatedRulesAreShown() {
        Map<String, Long> broken =
                IntStream.rangeClosed(1, 4_000)
                        .boxed()
                        .collect(Collectors.toMap("c%d.required"::formatted, Integer::longValue));
        StringWriter text = new StringWriter();
        EscapingWriter out = new EscapingWriter(text);

        new RunScreen(
                        new Console(
                                out,
                                out,
                                false,
                                false,
                                new NumberFormatter(StandardCharsets.US_ASCII),
                                false,
                                _ -> {}),
                        new Folders(Path.of("/work"), Path.of("/work")))
                .print(Samples.report("completed", "/work", List.of(), broken));

        assertThat(text.toString())
                .contains("c4000.required", "c3961.required", "and 3960 rules more")
                .doesNotContain("c3960.required");
    }

    @Test
    void theLastLineReportsThatNoRowWasWritten() {
        assertThat(lastWords("completed", 2, 0))
                .isEqualTo(
                        "\n"
                                + "No rows passed, out of 2 read; rule 'id.required' rejected most"
                                + " of them.\n");
        assertThat(lastWords("completed", 2, 1)).isEmpty();
        assertThat(lastWords("completed", 0, 0)).contains("No rows were read");
        assertThat(lastWords("failed", 2, 0)).isEmpty();
    }

    @Test
    void anIncrementalRunWithoutRowsReportsThatNothingIsNew() {
        assertThat(lastWords("completed", 0, 0, true))
                .contains("nothing is new since the last run");
    }

    private static String lastWords(String status, long read, long written) {
        return lastWords(status, read, written, false);
    }

    private static String lastWords(String status, long read, long written, boolean onlyNew) {
        StringWriter text = new StringWriter();
        EscapingWriter out = new EscapingWriter(text);
        RunReport report = Samples.report(status, "/work", List.of());
        new RunScreen(
                        new Console(
                                out,
                                out,
                                false,
                                false,
                                new NumberFormatter(StandardCharsets.US_ASCII),
                                false,
                                _ -> {}),
                        new Folders(Path.of("/work"), Path.of("/work")))
                .end(
                        new RunReport(
                                report.run(),
                                report.herd(),
                                report.status(),
                                report.dag(),
                                report.isolation(),
                                new RunReport.Rows(read, written, read - written, 0),
                                report.steps(),
                                report.outputs(),
                                report.dlq(),
                                report.millis(),
                                report.problems(),
                                report.rules(),
                                report.warnings()),
                        onlyNew);
        return text.toString();
    }
}
