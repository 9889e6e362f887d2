package io.runink.servicekit.deploy;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.run.Bindings;
import io.runink.servicekit.context.BoundDatasets;
import io.runink.servicekit.context.DatasetUris;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The DAG of a current or planned deployment.
 *
 * @param bound the DAG with the connections, parameters and replaced URIs that its runs use
 */
public record BoundPipeline(
        String herd, String deployment, DagArchive archive, Dag bound, BoundDatasets datasets) {

    /** Binds a DAG as a deployment does; {@code settings} is null for one without overrides. */
    public static BoundPipeline of(
            ServiceContext context,
            Herd herd,
            String deployment,
            DagArchive archive,
            @Nullable Deployment settings) {
        Dag dag = archive.dag();
        Dag bound;
        try {
            bound =
                    (settings == null
                                    ? Bindings.of(herd, dag, Map.of(), Map.of(), Map.of())
                                    : Bindings.of(
                                            herd,
                                            dag,
                                            settings.parameters(),
                                            settings.inputs(),
                                            settings.outputs()))
                            .effective(dag);
        } catch (RuninkException e) {
            // The preview of the deployment reports the missing value.
            bound = Bindings.connect(dag, herd.connections());
        }
        ServiceContext located =
                settings == null ? context : context.at(Path.of(settings.workspace()));
        return new BoundPipeline(
                herd.name(),
                deployment,
                archive,
                bound,
                BoundDatasets.of(
                        new DatasetUris(located),
                        bound,
                        settings == null ? Set.of() : settings.outputs().keySet()));
    }

    public String uri(Node node) {
        return datasets.uri(node);
    }

    /** Returns the sources that read a dataset that a sink writes. */
    public Stream<Node.Source> readers(String written) {
        return bound.nodes(Node.Source.class).filter(it -> reads(uri(it), written));
    }

    /** Returns whether this pipeline reads a dataset that another one writes. */
    public boolean consumes(BoundPipeline producer) {
        return producer.bound
                .nodes(Node.Sink.class)
                .anyMatch(it -> readers(producer.uri(it)).findAny().isPresent());
    }

    private static boolean reads(String read, String written) {
        Optional<Path> pattern = DatasetUri.file(read).map(DatasetUri::path);
        Optional<Path> target = DatasetUri.file(written).map(DatasetUri::path);
        if (pattern.isEmpty() || target.isEmpty()) {
            return read.equals(written);
        }
        // A sink that adds files has the URI of their directory.
        return pattern.get().startsWith(target.get())
                || DatasetFiles.means(pattern.get(), target.get());
    }
}
