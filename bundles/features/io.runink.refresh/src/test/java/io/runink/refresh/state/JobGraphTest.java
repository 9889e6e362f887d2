package io.runink.refresh.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnImage;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Trigger;
import io.runink.api.run.Bindings;
import io.runink.barn.state.testing.Samples;
import io.runink.dataset.DatasetRecords;
import io.runink.refresh.footprint.Footprint;
import io.runink.service.run.RunDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JobGraphTest {

    @ParameterizedTest
    @CsvSource({
        "json:///lake, csv:///lake/a/b/c.csv, true",
        "json:///lake/a, csv:///lake/**, false",
        "s3://h:1/b/raw/, s3://h:1/b/raw/orders/a.csv, true",
        "s3://h:1/b/raw/a.csv, s3://h:1/b/raw/, false",
        "postgres://h:1/db/public.people, postgres://h:1/db/people, true",
        "postgres://h:1/db/People, postgres://h:1/db/people, false"
    })
    void aJobIsTriggeredByTheOutputsThatFireItsTrigger(
            String awaited, String output, boolean fires) {
        Job writer = job("writer", List.of(), Map.of("out", output));
        Job reader = job("reader", List.of(awaited), Map.of());

        assertThat(
                        Evaluation.graph(
                                        List.of(writer, reader), DatasetRecords.of(BarnImage.EMPTY))
                                .triggeredBy(writer))
                .isEqualTo(fires ? List.of(reader) : List.of());
    }

    private static Job job(String name, List<String> awaited, Map<String, String> outputs) {
        Trigger trigger = new Trigger("", Trigger.UTC, Duration.ZERO, awaited, List.of(), "");
        Bindings none = new Bindings("", new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        return new Job(
                new RunDefinition("farm", name, name, name, "/", none, false),
                Footprint.reported(outputs),
                new Deployed(
                        Samples.deployment("farm", name, trigger),
                        false,
                        Samples.START,
                        Moments.after(Samples.START)));
    }
}
