package io.runink.control;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Trigger;
import io.runink.api.deploy.Trigger.Arrival;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugins;
import io.runink.control.error.ControlError;
import io.runink.support.run.DatasetTriggers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the datasets and files that trigger a deployment to absolute URIs. Rejects those that
 * its own runs write, because it would trigger itself forever.
 */
final class TriggerDatasets {

    private TriggerDatasets() {}

    /**
     * Returns the trigger with its URIs resolved against a workspace.
     *
     * @param uris the absolute URIs of the DAG's nodes
     */
    static Trigger resolve(
            Trigger trigger,
            Path workspace,
            Dag dag,
            SortedMap<String, String> uris,
            Plugins plugins) {
        Trigger absolute =
                new Trigger(
                        trigger.schedule(),
                        trigger.zone(),
                        trigger.spread(),
                        trigger.datasets().stream()
                                .map(it -> dataset(it, workspace, plugins))
                                .toList(),
                        trigger.arrivals().stream()
                                .map(it -> arrival(it, workspace, plugins))
                                .toList(),
                        trigger.hook(),
                        stale(trigger.stale(), dag));
        List<Problem> problems = new ArrayList<>();
        List<String> published = PlannedRun.published(dag, uris);
        // A run starts only when all datasets are new.
        boolean loops = absolute.datasets().stream().allMatch(it -> fired(it, published));
        uris.forEach((node, uri) -> {
            if (!(dag.node(node) instanceof Node.Source)) {
                Predicate<String> cause =
                        it -> loops && published.contains(uri) && fired(it, List.of(uri));
                Stream.concat(
                                absolute.datasets().stream().filter(cause.or(it -> names(it, uri))),
                                absolute.arrivals().stream()
                                        .map(Arrival::uri)
                                        .filter(it -> names(it, uri)))
                        .forEach(it -> problems.add(own(it, node)));
            }
        });
        if (!problems.isEmpty()) {
            throw new RuninkException(problems);
        }
        return absolute;
    }

    /** Returns the maximum data age. If it is left to the contracts, the strictest one applies. */
    private static @Nullable Duration stale(@Nullable Duration stale, Dag dag) {
        if (!Trigger.AS_AGREED.equals(stale)) {
            return stale;
        }
        return dag.contracts().stream()
                .flatMap(it -> it.rules().stream())
                .filter(it -> it.kind().equals("fresh"))
                // Freshness relative to a fixed time does not change as time passes.
                .filter(it ->
                        it.parameters().getOrDefault("asOf", List.of()).stream()
                                .allMatch(String::isEmpty))
                .flatMap(it -> it.parameters().getOrDefault("within", List.of()).stream())
                .map(Duration::parse)
                .min(Comparator.naturalOrder())
                .orElseThrow(() ->
                        ControlError.NO_AGE.exception(
                                "no contract of '"
                                        + dag.scenario()
                                        + "' specifies a maximum age with '@Fresh'",
                                "specify the maximum age of the data, for example '--on-stale"
                                        + " 1h'"));
    }

    private static Problem own(String awaited, String node) {
        return ControlError.OWN_OUTPUT.problem(
                "the deployment is triggered by '"
                        + awaited
                        + "', which its own '"
                        + node
                        + "' writes, so each run would start another",
                "trigger it on a dataset that its sources read, or write the output elsewhere");
    }

    private static String dataset(String written, Path workspace, Plugins plugins) {
        DatasetUri uri = parsed(written);
        return plugins.descriptor(uri.scheme(), "sink")
                .filter(ConnectorDescriptor::remote)
                .map(it ->
                        it.remote(written)
                                .orElseThrow(() -> noUri(written, it.example()))
                                .toString())
                .orElseGet(() -> uri.resolve(workspace).toString());
    }

    private static Arrival arrival(Arrival written, Path workspace, Plugins plugins) {
        DatasetUri uri = parsed(written.uri());
        if (plugins.descriptor(uri.scheme(), "source")
                .filter(ConnectorDescriptor::remote)
                .isPresent()) {
            throw noUri(written.uri(), "csv://inbox/*.csv");
        }
        return new Arrival(uri.resolve(workspace).toString(), written.settled());
    }

    private static DatasetUri parsed(String written) {
        return DatasetUri.parse(written).orElseThrow(() -> noUri(written, "csv://inbox/*.csv"));
    }

    private static RuntimeException noUri(String written, String example) {
        return ControlError.URI.exception(
                "trigger '"
                        + written.replaceFirst("://[^/]*@", "://…@")
                        + "' is not the URI of a dataset or of local files",
                "use a URI such as '" + example + "'");
    }

    /** Returns whether any output fires a trigger even if that closes a cycle. */
    static boolean fired(String awaited, Collection<String> outputs) {
        return outputs.stream().anyMatch(it -> DatasetTriggers.firesLiterally(it, awaited));
    }

    /** Returns whether a trigger names a written dataset, its directory or a pattern of it. */
    static boolean names(String awaited, String written) {
        Path file = DatasetUri.file(written).map(DatasetUri::path).orElse(null);
        Path pattern =
                DatasetUri.file(PartitionKey.pattern(awaited)).map(DatasetUri::path).orElse(null);
        return (file == null || pattern == null)
                ? written.equals(awaited)
                : DatasetFiles.means(pattern, file);
    }
}
