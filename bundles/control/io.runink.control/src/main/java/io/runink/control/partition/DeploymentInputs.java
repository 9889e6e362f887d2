package io.runink.control.partition;

import io.runink.api.barn.Automation;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.News.Backlog;
import io.runink.api.deploy.Partitions;
import io.runink.api.deploy.Trigger;
import io.runink.api.deploy.Triggers.TriggerInputs;
import io.runink.api.herd.Herd;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.plugin.Plugins;
import io.runink.api.scheme.Schemes;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.Layer;
import io.runink.dataset.Periods;
import io.runink.support.partition.DeploymentDatasets;
import io.runink.support.partition.Producers;
import io.runink.support.run.DatasetTriggers;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Provides the {@link TriggerInputs} of deployments. Not safe for concurrent use. */
public final class DeploymentInputs {

    private final Function<String, Dag> dags;
    private final Plugins plugins;
    private final Partitions calendar;
    private final Map<String, Known> known = new HashMap<>();

    private record Known(Herd herd, DeploymentDatasets datasets) {}

    /**
     * Creates an empty cache.
     *
     * @param dags opens a DAG by its digest
     */
    public DeploymentInputs(Function<String, Dag> dags, Plugins plugins, Partitions calendar) {
        this.dags = dags;
        this.plugins = plugins;
        this.calendar = calendar;
    }

    /**
     * Returns the inputs in one image. A deployment that cannot run as configured has none, so that
     * its events lead to runs, whose refusals report the problem.
     */
    public TriggerInputs of(Deployment deployment, BarnImage image) {
        SortedMap<String, Deployed> all = image.automation().deployments();
        if (known.size() > all.size()) {
            known.keySet().retainAll(all.keySet());
        }
        DeploymentDatasets own =
                datasets(deployment, image)
                        .orElseGet(() -> DeploymentDatasets.unknown(deployment, plugins.schemes()));
        return new View(
                own,
                new Producers(own, all.values(), other -> datasets(other, image), image, calendar),
                image);
    }

    private Optional<DeploymentDatasets> datasets(Deployment deployment, BarnImage image) {
        return datasets(deployment, image.herds().get(deployment.herd()));
    }

    Optional<DeploymentDatasets> datasets(Deployment deployment, @Nullable Herd herd) {
        Known cached = known.get(deployment.key());
        if (cached != null
                && cached.herd().equals(herd)
                && cached.datasets().deployment().equals(deployment)) {
            return Optional.of(cached.datasets());
        }
        try {
            Optional<Known> found =
                    Optional.ofNullable(herd)
                            .map(it ->
                                    new Known(
                                            it,
                                            DeploymentDatasets.of(deployment, dags, it, plugins)));
            found.ifPresent(it -> known.put(deployment.key(), it));
            return found.map(Known::datasets);
        } catch (RuntimeException e) {
            // The next run of that deployment reports the problem, which must not stop its readers.
            return Optional.empty();
        }
    }

    /** The Barn evicts old runs, but the record of a table still shows that one has written it. */
    static boolean recorded(Producers.Missing input, BarnImage image, Schemes schemes) {
        Producers.Producer producer = input.producer();
        return producer != null
                && input.partition().isEmpty()
                && DatasetUri.file(input.uri()).isEmpty()
                && DatasetRecords.of(image)
                        .in(producer.deployment().herd())
                        .anyMatch(it ->
                                it.changes().stream()
                                                .anyMatch(change ->
                                                        change.cause() == DatasetChange.Cause.RUN)
                                        && DatasetOverlap.exists(
                                                it.uri(), producer.output().pattern(), schemes));
    }

    /** See {@link TriggerInputs#appended}. */
    static Predicate<PartitionKey> appended(DeploymentDatasets own, List<DatasetRecord> records) {
        List<String> scenarios =
                own.deployment().members().stream().map(Deployment::scenario).toList();
        Predicate<PartitionKey> any = _ -> false;
        for (DeploymentDatasets.Output output : own.outputs()) {
            Periods written =
                    records.stream()
                            .filter(it ->
                                    output.appends()
                                            && DatasetOverlap.exists(
                                                    it.uri(), output.pattern(), own.schemes()))
                            .flatMap(it -> it.layers().stream())
                            .filter(it -> scenarios.contains(it.pipeline()) && !it.periods().all())
                            .map(Layer::periods)
                            .reduce(Periods.NONE, Periods::plus);
            any =
                    any.or(it ->
                            Periods.of(output.window().of(it, own.zone())).minus(written).none());
        }
        return any;
    }

    private record View(DeploymentDatasets datasets, Producers producers, BarnImage image)
            implements TriggerInputs {

        @Override
        public boolean reads(String uri) {
            return datasets.inputs().stream().anyMatch(it -> datasets.reads(it, uri));
        }

        @Override
        public boolean selects(String awaited) {
            return datasets.inputsOf(awaited).stream().anyMatch(it -> it.window().selects());
        }

        @Override
        public Optional<List<PartitionKey>> partitions(Backlog.Change change, Instant now) {
            return datasets.partitions(change, now);
        }

        @Override
        public String mapping() {
            return datasets.mapping();
        }

        @Override
        public List<PartitionKey> partitions(Trigger.Arrival arrival, String file) {
            return datasets.partitions(arrival, file);
        }

        @Override
        public Optional<String> missing(String partition) {
            return producers
                    .missing(PartitionKey.parse(partition).orElse(null))
                    .filter(it -> !recorded(it, image, datasets.schemes()))
                    .findFirst()
                    .map(it -> it.text(datasets.deployment().herd()));
        }

        @Override
        public boolean appends() {
            // A bookmark of the partition's own files keeps a second run from reading them again.
            return hasAppendingOutput()
                    && !datasets.inputs().stream()
                            .allMatch(it -> it.window().named() && it.source().readsNewFiles());
        }

        private boolean hasAppendingOutput() {
            return datasets.outputs().stream().anyMatch(DeploymentDatasets.Output::appends);
        }

        @Override
        public Predicate<PartitionKey> appended() {
            return hasAppendingOutput()
                    ? DeploymentInputs.appended(
                            datasets,
                            DatasetRecords.of(image).in(datasets.deployment().herd()).toList())
                    : _ -> false;
        }

        @Override
        public boolean running(PartitionKey partition) {
            String own = datasets.deployment().key();
            Automation state = image.automation();
            return state.queue().keySet().stream()
                            .flatMap(it -> Stream.ofNullable(image.runs().get(it)))
                            .anyMatch(it ->
                                    it.partition().equals(partition.text())
                                            && DatasetTriggers.deployment(it).equals(own))
                    || state.openWorkflows()
                            .anyMatch(it ->
                                    it.launch().origin().partition().equals(partition.text())
                                            && Deployment.key(it.herd(), it.deployment())
                                                    .equals(own));
        }
    }
}
