package io.runink.observe;

import io.runink.api.barn.Automation;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.command.KernelInfo;
import io.runink.api.dag.Dag;
import io.runink.api.error.RuninkException;
import io.runink.api.lineage.RunEvents;
import io.runink.api.run.RunReport;
import io.runink.api.slice.SliceMonitor;
import io.runink.service.consumer.ConsumerFigures;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects run metrics in a server. Single-command kernels have no metrics. */
@Component(service = {RunEvents.class, MetricsComponent.class})
public final class MetricsComponent implements RunEvents {

    private static final Logger LOG = LoggerFactory.getLogger(MetricsComponent.class);

    private final @Nullable Metrics metrics;
    private final AtomicReference<Barn.@Nullable Watch> watch = new AtomicReference<>();
    private volatile @Nullable Barn barn;

    @Activate
    public MetricsComponent(@Reference KernelInfo kernel, @Reference SliceMonitor slices) {
        metrics = kernel.server() ? new Metrics() : null;
        metrics().ifPresent(it -> it.slices(slices));
    }

    /** The reference is optional, so that metrics are also served while there is no leader. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindBarn(Barn ready) {
        barn = ready;
        metrics().ifPresent(it -> Thread.startVirtualThread(() -> follow(ready, it.pipelines())));
    }

    /** Restores the pipeline metrics, and then follows the changes of deployments. */
    private void follow(Barn ready, PipelineMetrics pipelines) {
        try {
            BarnImage image = ready.image();
            pipelines.restore(image.automation(), image.runs().values());
            replaceWatch(ready.watch(image.revision(), it -> changed(it.record(), pipelines)));
        } catch (RuninkException e) {
            LOG.warn("pipeline metrics are incomplete: {}", e.getMessage());
        }
    }

    private void changed(BarnRecord record, PipelineMetrics pipelines) {
        switch (record) {
            case BarnRecord.DeploymentPut put -> pipelines.deployed(put.deployed().deployment());
            case BarnRecord.DeploymentRemoved gone -> pipelines.removed(gone.herd(), gone.name());
            case BarnRecord.Compacted _ ->
                    Thread.startVirtualThread(() ->
                            image().ifPresent(it ->
                                    pipelines.restore(it.automation(), it.runs().values())));
            default -> {}
        }
    }

    private void replaceWatch(Barn.@Nullable Watch next) {
        Barn.Watch previous = watch.getAndSet(next);
        if (previous != null) {
            previous.close();
        }
    }

    void unbindBarn(Barn closed) {
        if (closed.equals(barn)) {
            barn = null;
            replaceWatch(null);
        }
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindConsumers(ConsumerFigures figures) {
        metrics().ifPresent(it -> figures.reportTo(it.consumers()::update));
    }

    void unbindConsumers(ConsumerFigures figures) {
        figures.reportTo(_ -> {});
    }

    private Optional<BarnImage> image() {
        Barn current = barn;
        try {
            return Optional.ofNullable(current).map(Barn::image);
        } catch (RuninkException e) {
            LOG.warn("pipeline metrics are incomplete: {}", e.getMessage());
            return Optional.empty();
        }
    }

    Optional<Metrics> metrics() {
        return Optional.ofNullable(metrics);
    }

    @Override
    public void started(String run, String herd, Dag dag, Map<String, String> uris) {
        metrics().ifPresent(it -> it.runs().started(run, herd, dag, uris));
    }

    @Override
    public void held(Dag dag, Map<String, String> uris, RunReport report) {
        metrics().ifPresent(it -> it.runs().held(dag, uris, report));
    }

    @Override
    public void ended(Dag dag, Map<String, String> uris, RunReport report) {
        if (metrics != null) {
            metrics.runs().ended(dag, uris, report);
            Optional<BarnImage> image = image();
            metrics.pipelines()
                    .ended(
                            dag.scenario(),
                            image.map(it -> it.runs().get(report.run())).orElse(null),
                            image.map(BarnImage::automation).orElse(Automation.NONE),
                            report,
                            Instant.now());
        }
    }

    @Deactivate
    void stop() {
        metrics().ifPresent(Metrics::close);
    }
}
