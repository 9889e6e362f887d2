package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the output of {@code runi run --recordings} with the JDK's reader. */
final class RecordingsIT {

    @TempDir Path temporary;

    @Test
    void showWhatEverySliceSpentItsTimeOn() throws Exception {
        Path folder = Files.createDirectory(temporary.resolve("workspace"));
        Runi runi = Trade.workspace(SharedServer.in(folder), "recordings");
        Trade.compile(runi).exits(0);
        Trade.synth(runi, "--rows", "20000").exits(0);
        Runi.Result result =
                runi.run("run", "--dag", Trade.DAG, "--recordings", "time", "--json").exits(0);
        assertThat(result.json().path("warnings")).isEmpty();
        for (String slice : List.of("source", "steps", "sink")) {
            List<RecordedEvent> events =
                    RecordingFile.readAllEvents(runi.folder().resolve("time/" + slice + ".jfr"));
            assertThat(events)
                    .filteredOn(it -> it.getEventType().getName().equals("jdk.ExecutionSample"))
                    .flatExtracting(it -> it.getStackTrace().getFrames())
                    .extracting(it -> it.getMethod().getType().getName())
                    .anyMatch(it -> it.startsWith("io.runink.slice."));
            // Their messages could contain row values.
            assertThat(events)
                    .extracting(it -> it.getEventType().getName())
                    .doesNotContain("jdk.JavaErrorThrow", "jdk.JavaExceptionThrow");
        }
    }
}
