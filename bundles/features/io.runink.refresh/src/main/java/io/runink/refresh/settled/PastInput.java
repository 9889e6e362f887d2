package io.runink.refresh.settled;

import io.runink.api.dag.DatasetUri;
import io.runink.api.files.Glob;
import io.runink.refresh.footprint.Footprint;
import io.runink.refresh.footprint.InputFiles;
import io.runink.servicekit.history.PlainRuns;
import io.runink.support.partition.DeploymentDatasets;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The local files that the partitions of a deployment read through one input. */
final class PastInput {
    private final Footprint.Input sample;
    private final String uri;
    private final ChronoUnit unit;
    private final ZoneId zone;

    /** Null if a partition can have several files. */
    private final FileStamps.@Nullable Sequence stamps;

    PastInput(
            DeploymentDatasets.Input input,
            Footprint.Input sample,
            ChronoUnit unit,
            ZoneId zone,
            FileStamps files) {
        this.sample = sample;
        this.uri = input.uri();
        this.unit = unit;
        this.zone = zone;
        this.stamps =
                Glob.firstWildcard(sample.uri()) < 0
                        ? files.sequence(List.of(uri, unit, zone), this::path)
                        : null;
    }

    private Path path(int partition) {
        return DatasetUri.parse(uri(partition)).orElseThrow().path();
    }

    private String uri(int partition) {
        return PlainRuns.key(unit, partition).fill(uri, zone);
    }

    private Footprint.Input input(int partition) {
        return new Footprint.Input(
                sample.source(),
                uri(partition),
                sample.traits(),
                true,
                false,
                true,
                sample.reference(),
                null);
    }

    boolean exists(int partition) {
        return !InputFiles.of(input(partition)).isEmpty();
    }

    /** Returns {@link InputFiles#differ}, but asks it only if the stamp of a file does not tell. */
    boolean differs(PlainRuns runs, int run) {
        int partition = runs.partition(run);
        FileStamps.Stamp stamp = stamps == null ? null : stamps.of(partition);
        if (stamp != null) {
            int source = runs.layout().sources().indexOf(sample.source().name());
            boolean same =
                    source >= 0
                            && runs.files(run, source) == 1
                            && runs.bytes(run, source) == stamp.bytes()
                            && stamp.changed() <= runs.from(run);
            if (same || stamp.missing()) {
                return false;
            }
        }
        return InputFiles.differ(input(partition), runs.outline(run));
    }
}
