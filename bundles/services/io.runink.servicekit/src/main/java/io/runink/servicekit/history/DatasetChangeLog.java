package io.runink.servicekit.history;

import io.runink.api.barn.Barn;
import io.runink.api.dag.Dag;
import io.runink.api.error.RuninkException;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.secret.SecretProvider;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.DatasetUpdate;
import io.runink.dataset.Form;
import io.runink.dataset.Periods;
import io.runink.dataset.PipelineUse;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Records the changes of datasets outside runs, with the platform's rights. The caller must have
 * authorized the change. While a cluster has older nodes, nothing is recorded.
 */
public record DatasetChangeLog(ServiceContext context) {

    /** Records a change. See {@link DatasetUpdate.Change} for when to do so. */
    public void record(
            Collection<Dataset> datasets,
            Periods periods,
            DatasetChange.Cause cause,
            String reference) {
        record(datasets, it -> new DatasetUpdate.Change(it, periods, cause, reference, ""));
    }

    private void record(
            Collection<Dataset> datasets, Function<List<Dataset>, DatasetUpdate> change) {
        Barn barn = context.platformBarn();
        if (!datasets.isEmpty() && barn.recordsDatasets()) {
            DatasetRecords.of(barn.image())
                    .batches(datasets.stream().distinct().toList(), it -> it)
                    .forEach(it -> barn.submit(change.apply(it).command()));
        }
    }

    /** Returns the pipeline of a run; empty if its DAG is no longer stored. */
    public Optional<PipelineUse> pipeline(RunRecord run) {
        RunOrigin origin = run.origin();
        Path workspace = origin == null ? context.workspace().root() : Path.of(origin.workspace());
        return DagStore.ifStored(context, run.dagDigest())
                .map(it ->
                        new PipelineUse(
                                run.herd(), it, Bindings.of(run), workspace, context.plugins()));
    }

    /** Records a change of what some sinks of a run have written for its partition. */
    public void record(RunRecord run, Function<Dag, Set<String>> sinks, DatasetChange.Cause cause) {
        String owner = DatasetChange.owner(run.scenario(), Bindings.of(run));
        pipeline(run)
                .ifPresent(pipeline ->
                        record(
                                sinks.apply(pipeline.dag()).stream()
                                        .flatMap(it ->
                                                pipeline.dataset(pipeline.dag().node(it)).stream())
                                        .toList(),
                                it ->
                                        new DatasetUpdate.Change(
                                                it,
                                                Periods.of(run.partition()),
                                                cause,
                                                run.run(),
                                                owner)));
    }

    /** Returns the fingerprint of a secret; empty if it is absent or this node cannot open it. */
    public String fingerprint(SecretProvider secrets, String herd, String name) {
        try {
            Optional<byte[]> value = secrets.open(herd, name);
            String fingerprint =
                    value.map(it -> Form.Mask.fingerprint(context.platformBarn().id(), it))
                            .orElse("");
            value.ifPresent(it -> Arrays.fill(it, (byte) 0));
            return fingerprint;
        } catch (RuninkException e) {
            // A worker has no master key.
            return "";
        }
    }
}
