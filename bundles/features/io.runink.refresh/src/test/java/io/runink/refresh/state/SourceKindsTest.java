package io.runink.refresh.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Node;
import io.runink.api.scheme.Schemes;
import io.runink.dataset.WriteEffect;
import io.runink.refresh.footprint.Footprint;
import io.runink.refresh.state.SimulatedPipeline.Reads;
import io.runink.refresh.state.SimulatedPipeline.Shape;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules must assume of each source what its connector does. */
final class SourceKindsTest {

    private Instant now = Instant.EPOCH;

    @ParameterizedTest
    @CsvSource({
        "postgres://db/t, at, , false, true",
        "postgres://db/t, at, 5m, true, true",
        "mysql://db/t, modified, 5m, true, true",
        "csv:///in, modified, 1d, false, true",
        "s3://bucket/in, modified, 1d, false, true",
        "iceberg://lake/t, snapshot, , false, true",
        "kafka://broker/t, , , false, true",
        "singer://tap, , , false, false",
        "other://db/t, at, , true, true"
    })
    void onlyABookmarkOfValuesMissesOldRows(
            String uri,
            @Nullable String since,
            @Nullable String lag,
            boolean misses,
            boolean onlyNew) {
        SortedMap<String, List<String>> options = new TreeMap<>();
        Optional.ofNullable(since).ifPresent(it -> options.put("since", List.of(it)));
        Optional.ofNullable(lag).ifPresent(it -> options.put("lag", List.of(it)));
        Footprint.Input input =
                new Footprint.Input(
                        new Node.Source("in", uri, "Item", true, options),
                        uri,
                        Schemes.RELEASED.of(uri),
                        false,
                        true,
                        false,
                        Footprint.Reference.NONE);

        assertThat(input.byWatermark()).isEqualTo(misses);
        assertThat(input.onlyNewRows()).isEqualTo(onlyNew);
    }

    @ParameterizedTest
    @CsvSource({"NEW, true, true", "NEW, false, false", "CHANGED, true, false"})
    void aBookmarkOfValuesThatAdvancedDuringAnOutageNeedsAReread(
            Reads reads, boolean ran, boolean reread) {
        SimulatedPipeline load = pipeline("load", Reads.ALL, null);
        SimulatedPipeline copy = pipeline("copy", reads, load);
        load.write(0, List.of(1), false, null);
        copy.run(0, false);
        load.fail();
        if (ran) {
            copy.run(0, false);
        }
        load.write(0, List.of(2), false, null);
        assertThat(states(load, copy))
                .extracting(JobState::needsReread)
                .containsExactly(false, reread);
    }

    private SimulatedPipeline pipeline(
            String name, Reads reads, @Nullable SimulatedPipeline source) {
        return new SimulatedPipeline(
                name,
                new Shape(reads, WriteEffect.UPSERT, false, false),
                source,
                null,
                () -> now = now.plusSeconds(1));
    }

    /** The lag of a simulated reader is one day. */
    @ParameterizedTest
    @CsvSource({"1, false", "25, true"})
    void onlyADelayBeyondTheLagOfAReaderNeedsAReread(int hours, boolean reread) {
        SimulatedPipeline load = pipeline("load", Reads.ALL, null);
        SimulatedPipeline stage = pipeline("stage", Reads.CHANGED, load);
        SimulatedPipeline copy = pipeline("copy", Reads.NEW, stage);
        stage.run(0, false);
        load.write(0, List.of(1), false, null);
        stage.runDeferring(0);
        now = now.plus(Duration.ofHours(hours));
        copy.run(0, false);
        stage.run(0, false);

        assertThat(states(load, stage, copy))
                .extracting(JobState::needsReread)
                .containsExactly(false, false, reread);
    }

    private static Collection<JobState> states(SimulatedPipeline... pipelines) {
        Jobs jobs =
                new Jobs(
                        List.of(),
                        Stream.of(pipelines).flatMap(it -> it.runs.values().stream()).toList(),
                        run ->
                                Stream.of(pipelines)
                                        .filter(it -> it.name.equals(run.scenario()))
                                        .findFirst()
                                        .map(it -> it.footprint("")),
                        Schemes.RELEASED);
        return Evaluation.ofJobs(jobs.all()).values();
    }
}
