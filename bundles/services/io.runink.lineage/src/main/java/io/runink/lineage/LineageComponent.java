package io.runink.lineage;

import io.runink.api.command.KernelInfo;
import io.runink.api.dag.Dag;
import io.runink.api.error.RuninkException;
import io.runink.api.lineage.PipelineEvents;
import io.runink.api.lineage.RunEvents;
import io.runink.api.node.HomeReplica;
import io.runink.api.plugin.Plugins;
import io.runink.api.plugin.StepDescriptor;
import io.runink.api.run.RunReport;
import io.runink.lineage.file.EventFiles;
import io.runink.support.home.FileKind;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes lineage for run and pipeline events. A write failure is logged and has no other effect.
 */
@Component(service = {RunEvents.class, PipelineEvents.class})
public final class LineageComponent implements RunEvents, PipelineEvents {

    private static final Logger LOG = LoggerFactory.getLogger(LineageComponent.class);

    private final LineageWriter lineage;
    private final EventFiles files;
    private final HomeReplica replica;

    @Activate
    public LineageComponent(
            @Reference KernelInfo kernel,
            @Reference Plugins plugins,
            @Reference HomeReplica replica) {
        this.replica = replica;
        this.files = new EventFiles(FileKind.LINEAGE.in(kernel.home()));
        lineage =
                new LineageWriter(
                        FileKind.LINEAGE.in(kernel.home()),
                        kernel.version(),
                        name -> step(plugins, name),
                        InstantSource.system());
    }

    static Optional<StepDescriptor> step(Plugins plugins, String name) {
        return plugins.installed().stream()
                .flatMap(plugin -> plugin.steps().stream())
                .filter(step -> step.name().equals(name))
                .findFirst();
    }

    @Override
    public void recorded(String herd, Dag dag, Map<String, String> uris) {
        // Any node may record a pipeline. The agent publishes the files of runs.
        Path file = files.file(EventFiles.ofPipeline(herd, dag.scenario()));
        Supplier<Path> append =
                () -> {
                    lineage.recorded(herd, dag, uris);
                    return file;
                };
        kept(() -> replica.change(List.of(file), append));
    }

    @Override
    public void started(String run, String herd, Dag dag, Map<String, String> uris) {
        kept(() -> lineage.started(run, herd, dag, uris));
    }

    @Override
    public void held(Dag dag, Map<String, String> uris, RunReport report) {
        kept(() -> lineage.held(dag, uris, report));
    }

    @Override
    public void ended(Dag dag, Map<String, String> uris, RunReport report) {
        kept(() -> lineage.ended(dag, uris, report));
    }

    @Override
    public boolean wantsRepetitions() {
        return false;
    }

    private static void kept(Runnable writing) {
        try {
            writing.run();
        } catch (RuninkException e) {
            LOG.error("{}", e.getMessage());
        }
    }
}
