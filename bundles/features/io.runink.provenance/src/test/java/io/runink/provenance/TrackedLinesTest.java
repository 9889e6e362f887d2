package io.runink.provenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.origin.InputFile;
import io.runink.api.run.RunStatus;
import io.runink.service.preview.RowSearch;
import io.runink.service.provenance.RowTracking;
import io.runink.servicekit.testing.FakeRuns;
import io.runink.servicekit.testing.Samples;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TrackedLinesTest {

    @TempDir Path root;

    /** An erasure of those lines would delete the rows of other persons. */
    @Test
    void linesOfAReplacedFileAreIgnored() throws IOException {
        ServiceBench bench = new ServiceBench(root);
        Path file = Files.writeString(bench.directory.resolve("out.json"), "{}\n{}\n");
        Instant changed = Instant.ofEpochMilli(Files.getLastModifiedTime(file).toMillis());
        Set<RowSearch.Found> found =
                Set.of(
                        new RowSearch.Found(
                                new InputFile("", file.toString(), Files.size(file), changed), 2));
        RowTracking.RunTracker run =
                bench.services
                        .need(RowTracking.class)
                        .track(
                                bench.caller(),
                                FakeRuns.record("01run", RunStatus.COMPLETED, null),
                                Samples.dag("demo"));

        assertThat(run.in(file, "orders", found))
                .extracting(RowTracking.TrackedRow::number)
                .containsExactly(1L);

        Files.writeString(file, "{}\n{}\n{}\n");
        assertThat(run.in(file, "orders", found)).isEmpty();
    }
}
