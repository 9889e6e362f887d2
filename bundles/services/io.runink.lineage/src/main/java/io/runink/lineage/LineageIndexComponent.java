package io.runink.lineage;

import io.runink.api.command.KernelInfo;
import io.runink.api.dag.Dag;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.LineageIndex;
import io.runink.api.plugin.Plugins;
import io.runink.json.Json;
import io.runink.lineage.index.RunIndex;
import io.runink.support.home.FileKind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Serves lineage queries from the events stored in the home. */
@Component(service = LineageIndex.class)
public final class LineageIndexComponent implements LineageIndex {

    private final KernelInfo kernel;
    private final Plugins plugins;
    private final RunIndex index;

    @Activate
    public LineageIndexComponent(@Reference KernelInfo kernel, @Reference Plugins plugins) {
        this.kernel = kernel;
        this.plugins = plugins;
        index = new RunIndex(FileKind.LINEAGE.in(kernel.home()));
    }

    @Deactivate
    void stop() {
        index.close();
    }

    @Override
    public List<DataFlow> flows(Predicate<String> herds, @Nullable Instant at) {
        return index.flows(herds, at);
    }

    @Override
    public List<DataFlow> planned(String herd, Dag dag, Map<String, String> uris) {
        return RunIndex.planned(
                herd,
                dag.scenario(),
                Json.text(
                        new RunEventsBuilder(
                                        kernel.version(),
                                        "planned",
                                        herd,
                                        dag,
                                        uris,
                                        name -> LineageComponent.step(plugins, name),
                                        Instant.EPOCH)
                                .recorded()));
    }
}
