package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.servicekit.testing.FakeRuns;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HeldCountsTest {

    @Test
    void onlyAHeldRunSaysThatChangesAreCountedLater(@TempDir Path root) throws IOException {
        CliFixture bench = new CliFixture(root);
        assertThat(show(bench, "01a", RunStatus.HELD)).contains("at publication");
        assertThat(show(bench, "01b", RunStatus.COMPLETED))
                .contains("orders")
                .doesNotContain("at publication");
    }

    private static String show(CliFixture bench, String id, RunStatus status) {
        var table = new RunReport.Output("orders", "postgres://db/shop/orders", 3, 0, "");
        var report =
                new RunReport(
                        id,
                        "demo",
                        status.text(),
                        "sha256:d",
                        "process",
                        RunReport.Rows.NONE,
                        List.of(),
                        List.of(table),
                        null,
                        1,
                        List.of());
        bench.runs.records.add(FakeRuns.record(id, status, report));
        return bench.run("runs", "show", id).out();
    }
}
