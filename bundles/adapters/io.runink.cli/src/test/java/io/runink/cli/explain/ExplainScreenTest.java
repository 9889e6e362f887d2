package io.runink.cli.explain;

import static io.runink.servicekit.testing.SampleGraphs.plan;
import static io.runink.servicekit.testing.SampleGraphs.small;
import static org.assertj.core.api.Assertions.assertThat;

import io.runink.cli.console.Console;
import io.runink.cli.console.EscapingWriter;
import io.runink.cli.console.NumberFormatter;
import io.runink.service.registry.DagDescription;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ExplainScreenTest {

    @Test
    void showsConditionsWindowsResourcesAndInferredColumns() {
        StringWriter out = new StringWriter();
        EscapingWriter writer = new EscapingWriter(out);
        Console console =
                new Console(
                        writer,
                        writer,
                        false,
                        false,
                        new NumberFormatter(StandardCharsets.US_ASCII),
                        false,
                        _ -> {});
        List<DagDescription.PerRunRule> scoped =
                List.of(new DagDescription.PerRunRule("id.unique", "Reading", "all", "table"));
        new ExplainScreen(console, small(), plan(small()), scoped).print("sha256:00", List.of());
        assertThat(out.toString())
                .contains("times out after 5 min")
                .contains("is retried 2 times, first after 1500 ms")
                .contains("publishes if records > 1")
                .contains("(sliding window, size 5 min, slide 90 s, time at)")
                .contains("mean > 30 && x")
                .contains("means.rows  station string (personal)")
                .contains("why: python3 a.py")
                .contains("check the rows of one run", "id.unique");
    }
}
