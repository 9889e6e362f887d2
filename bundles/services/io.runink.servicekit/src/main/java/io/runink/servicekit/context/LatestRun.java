package io.runink.servicekit.context;

import io.runink.api.run.Bindings;
import io.runink.api.run.RunRecord;
import io.runink.json.Json;
import io.runink.service.history.WrittenDatasets;
import io.runink.service.preview.BucketQueues;
import io.runink.service.run.RunAggregate;
import io.runink.service.run.RunPurpose;
import io.runink.support.Sha256;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/** The latest of the runs that have the same pipeline, datasets, partition and outcome. */
record LatestRun(String run, Instant started) {

    /** Omits internal runs. The keys are digests, because they are only compared. */
    static final RunAggregate<String, LatestRun> ALL =
            new RunAggregate<>(
                    "latest-1",
                    String.class,
                    LatestRun.class,
                    LatestRun::entry,
                    BinaryOperator.maxBy(
                            Comparator.comparing(LatestRun::started)
                                    .thenComparing(LatestRun::run)));

    private static Optional<Map.Entry<String, LatestRun>> entry(RunRecord run) {
        if (RunPurpose.of(run) == RunPurpose.TRIAL) {
            return Optional.empty();
        }
        List<Object> key =
                List.of(
                        PastRuns.version(run),
                        Bindings.of(run),
                        run.status(),
                        WrittenDatasets.of(run).isEmpty(),
                        BucketQueues.directory(run).orElse(""));
        return Optional.of(
                Map.entry(Sha256.hex(Json.bytes(key)), new LatestRun(run.run(), run.started())));
    }
}
