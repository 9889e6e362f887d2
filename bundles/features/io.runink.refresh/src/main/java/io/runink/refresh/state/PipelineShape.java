package io.runink.refresh.state;

import io.runink.api.run.Bindings;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.TimeWindow;
import io.runink.support.partition.Window;
import org.jspecify.annotations.Nullable;
import io.runink.api.dag.Placeholders;
import io.runink.api.dag.Dag;
import java.util.HashMap;
import java.util.List;
import java.time.ZoneId;
import io.runink.service.run.RunDefinition;
import io.runink.api.dag.TaskNode;
import io.runink.api.dag.Node;
import java.util.regex.Pattern;
import java.util.Map;

/** What all partitions of a pipeline have in common, so that it is analyzed once. */
final class PipelineShape {
    private static final String BOUND = "\\s*[\\w\\s(]*['\"]?\\{(hour|day|month)";
    private static final Pattern UPPER_BOUND = Pattern.compile("<=?" + BOUND);
    private static final Pattern LOWER_BOUND = Pattern.compile("(?i)(>=?|between)" + BOUND);

    final Dag compiled;
    private final Map<String, Route> routes;

    /** The DAG with unfilled placeholders. */
    private final Dag open;

    private final boolean cumulative;
    private final Map<List<Object>, Window> windows = new HashMap<>();

    /** Analyzes a definition whose partition is irrelevant. */
    PipelineShape(RunDefinition definition, Dag compiled, Map<String, Route> routes) {
        this.compiled = compiled;
        this.routes = routes;
        this.open = definition.bindings().partitioned("").effective(compiled);
        String text = open.nodes().toString() + open.edges();
        this.cumulative = UPPER_BOUND.matcher(text).find() && !LOWER_BOUND.matcher(text).find();
    }

    /** Returns the key that the partitions of a definition share. */
    static List<Object> key(RunDefinition it) {
        return List.of(
                it.herd(),
                it.dag(),
                it.workspace(),
                it.bindings().partitioned(""),
                it.partition().isEmpty());
    }

    Route route(Node.Sink sink) {
        return routes.getOrDefault(sink.name(), Route.UNKNOWN);
    }

    /**
     * Returns the hours that a partition selects from a source; null if it reads all rows.
     *
     * @param index of the dataset among those that a task declares
     */
    Footprint.@Nullable Selection read(Bindings bindings, Node source, int index) {
        Window window =
                windows.computeIfAbsent(
                        List.of(TaskNode.READS, source.name(), index),
                        _ -> {
                            Node node = open.node(source.name());
                            return Window.read(open, node, uri(node, TaskNode.READS, index));
                        });
        TimeWindow hours = hours(window, bindings);
        return hours == null ? null : new Footprint.Selection(hours, window.named(), cumulative);
    }

    /** Returns the hours that a partition writes to an output; null if they are its own. */
    @Nullable TimeWindow written(Bindings bindings, String name, int index) {
        return hours(
                windows.computeIfAbsent(
                        List.of(TaskNode.WRITES, name, index),
                        _ -> {
                            Node node = open.node(name);
                            return Window.written(open, node, uri(node, TaskNode.WRITES, index));
                        }),
                bindings);
    }

    private static String uri(Node node, String option, int index) {
        return TaskNode.of(node)
                .map(it -> it.values(option))
                .filter(it -> index < it.size())
                .map(it -> it.get(index))
                .orElseGet(() -> Placeholders.uri(node));
    }

    private static @Nullable TimeWindow hours(Window window, Bindings bindings) {
        ZoneId zone = ZoneId.of(bindings.zone().isEmpty() ? "UTC" : bindings.zone());
        return PartitionKey.parse(bindings.partition())
                .filter(_ -> window.selects())
                .map(it -> window.of(it, zone))
                .orElse(null);
    }
}
