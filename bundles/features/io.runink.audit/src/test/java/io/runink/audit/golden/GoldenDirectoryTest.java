package io.runink.audit.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.service.golden.GoldenResult.OutputDiff;
import io.runink.servicekit.testing.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GoldenDirectoryTest {

    private static final String OLD = "a, b that no earlier row has together";
    private static final String NEW = "a unique combination of a, b";

    @TempDir Path golden;
    @TempDir Path scratch;

    /** Writes the same row to the sink and to the dead-letter queue. */
    private static void write(Path directory, String expected) throws IOException {
        String row =
                """
                {"source":"in","line":3,"step":"Check","record":{"a":"1","b":"2"},"violations":\
                [{"rule":"a+b.unique","field":"a+b","expected":"%s","actual":"1, 2"}]}
                """
                        .formatted(expected);
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("orders.json"), row);
        Files.writeString(directory.resolve("dlq.json"), row);
    }

    @Test
    void ignoresWordingOnlyInTheDeadLetterQueue() throws IOException {
        write(golden.resolve("out"), OLD);
        write(scratch, NEW);
        assertThat(new GoldenDirectory(golden, "golden", Samples.dag("demo")).compare(scratch))
                .filteredOn(OutputDiff::same)
                .extracting(OutputDiff::name)
                .containsExactly("dlq");
    }

    @Test
    void recordsTheCurrentWording() throws IOException {
        write(golden.resolve("out"), OLD);
        write(scratch, NEW);
        new GoldenDirectory(golden, "golden", Samples.dag("demo")).update(scratch);
        assertThat(golden.resolve("out/dlq.json")).content().contains(NEW);
    }
}
