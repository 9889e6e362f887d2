package io.runink.refresh.footprint;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.api.scheme.Schemes;
import io.runink.service.history.EndedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InputFilesTest {

    @ParameterizedTest
    @CsvSource({
        "2026-12-31.csv, false, false",
        "2026-12-31.csv, true, true",
        "2027-01-02.csv, false, true",
        "2027-01.csv, false, true",
        "extra.csv, false, true",
        "prices-2026-11-01.csv, false, true"
    })
    void onlyAFileOfTheSelectedPeriodIsAChange(
            String name, boolean cumulative, boolean differs, @TempDir Path root)
            throws IOException {
        Path directory = Files.createDirectory(root.resolve("2020-01-01"));
        if (!name.startsWith("prices")) {
            Files.writeString(directory.resolve("2027-01-01.csv"), "a\n");
        }
        Instant read = InputFiles.changed(Files.createFile(root.resolve("clock")));
        Path file = directory.resolve(name);
        // The clock of the file system advances in steps.
        for (int i = 0;
                i < 1_000_000 && !InputFiles.changed(Files.writeString(file, "a\n")).isAfter(read);
                i++) {
            Thread.onSpinWait();
        }
        String uri = "csv://" + directory + "/*.csv";
        TimeWindow january = TimeWindow.of(new PartitionKey("2027-01"), ZoneOffset.UTC);
        Footprint.Input input =
                new Footprint.Input(
                        new Node.Source("in", uri, "C", true, new TreeMap<>()),
                        uri,
                        Schemes.RELEASED.of(uri),
                        false,
                        false,
                        false,
                        Footprint.Reference.NONE,
                        new Footprint.Selection(january, false, cumulative));
        EndedRun run = new EndedRun("r", read, read, "", Map.of(), Map.of(), 0);

        assertThat(InputFiles.differ(input, run)).isEqualTo(differs);
    }
}
