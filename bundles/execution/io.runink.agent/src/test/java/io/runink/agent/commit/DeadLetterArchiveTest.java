package io.runink.agent.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.run.RunRecord.Publication;
import io.runink.api.run.RunReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DeadLetterArchiveTest {

    @TempDir Path folder;

    private static RunReport report(Path queue, long rows) {
        return new RunReport(
                "r1",
                "h",
                "committing",
                "d",
                "none",
                RunReport.Rows.NONE,
                List.of(),
                List.of(),
                new RunReport.DlqFigures(
                        queue.toUri().toString(), rows, new TreeMap<>(Map.of("id.type", rows))),
                0,
                List.of());
    }

    /** Stores the queue of a run next to an output; returns its path in the home. */
    private Path keep(String text, long rows, int others) throws IOException {
        Path staged = Files.writeString(folder.resolve("staged"), text);
        Path queue = folder.resolve("rejected.json");
        Publication rejected = new Publication(staged.toString(), queue.toString(), "00");
        Publication output = new Publication("/stage/a", "/out/a", "00");
        new DeadLetterArchive(folder.resolve("home"))
                .store(
                        "r1",
                        report(queue, rows),
                        others == 0 ? List.of(rejected) : List.of(rejected, output));
        return folder.resolve("home/quarantine/r1.jsonl");
    }

    @Test
    void whatIsCorrectedInPlaceStaysAsItWas() throws IOException {
        Path kept = keep("{\"line\":1}\n", 1, 1);

        Files.writeString(folder.resolve("staged"), "{\"line\":2}\n");

        assertThat(kept).hasContent("{\"line\":1}");
        assertThat(keep("{\"line\":3}\n", 1, 1)).hasContent("{\"line\":1}");
    }

    @Test
    void onlyRejectedRowsInLinesOfJsonAreKept() throws IOException {
        assertThat(keep("run,source\n", 1, 1)).doesNotExist();
        assertThat(keep("{}", 0, 1)).doesNotExist();
        // A dry run publishes nothing else.
        assertThat(keep("{}", 1, 0)).doesNotExist();
    }

    @Test
    void aHomeThatCannotStoreTheRowsIsAnError() throws IOException {
        Files.writeString(folder.resolve("home"), "in the way");

        assertThatThrownBy(() -> keep("{}", 1, 1))
                .hasMessageContainingAll("RNK-AGENT-002", "rejected rows");
    }
}
