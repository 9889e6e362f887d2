package io.runink.compliance.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.error.Problem;
import io.runink.api.files.UnreadFiles;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.spi.storage.StorageError;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RecordedNamesTest {

    @ParameterizedTest
    @CsvSource({
        "C-10042, C-10042.pdf, true",
        "C-10042, scan_c-10042_2.pdf, true",
        "C-10042, C-10042/, true",
        "Ada Byron, name=Ada%20Byron/a.csv, true",
        "ada@example.org, ada@example.org.csv, true",
        "C-10042, C-100421.pdf, false",
        "1, part-1.csv, false"
    })
    void aKeyIsFoundInTheNamesOfReadAndUnreadFilesAndInWarnings(
            String key, String name, boolean found) {
        RunReport.Input none = new RunReport.Input("in", "", List.of(), 0, "");
        List<RunReport.InputFile> read = List.of(new RunReport.InputFile("/in/" + name, 0, ""));
        List<UnreadFiles.UnreadFile> unread = List.of(new UnreadFiles.UnreadFile(name, "hidden"));
        Problem warning = StorageError.UNDERSCORE.problem("reads '_" + name + "'", "rename it");
        for (RunRecord run :
                List.of(
                        run(new RunReport.Input("in", "", read, 0, ""), List.of()),
                        run(none.skipping(new UnreadFiles(unread, 0)), List.of()),
                        run(
                                new RunReport.Input(
                                        "in",
                                        "csv:///a=" + name.replace("name=", ""),
                                        List.of(),
                                        0,
                                        ""),
                                List.of()),
                        run(
                                new RunReport.Input(
                                        "in",
                                        "",
                                        List.of(new RunReport.InputFile("a=***/b", 0, "")),
                                        0,
                                        ""),
                                List.of()),
                        run(none, List.of(warning)))) {
            assertThat(RecordedNames.gaps(key, Stream.of(run), _ -> Stream.of("/in/" + name)))
                    .hasSize(found ? 1 : 0)
                    .allSatisfy((_, why) -> assertThat(why).contains("'r1'").doesNotContain(key));
        }
    }

    private static RunRecord run(RunReport.Input input, List<Problem> problems) {
        RunReport report =
                new RunReport(
                                "r1",
                                "farm",
                                "failed",
                                "d",
                                "none",
                                RunReport.Rows.NONE,
                                List.of(),
                                List.of(),
                                null,
                                0,
                                problems)
                        .proving(List.of(input), null);
        return new RunRecord(
                "r1",
                "farm",
                "A",
                "d",
                List.of(),
                Instant.EPOCH,
                RunStatus.FAILED,
                List.of(),
                report,
                null);
    }
}
