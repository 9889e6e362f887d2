package io.runink.operations.run;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugin;
import io.runink.api.run.BookmarkMode;
import io.runink.service.ServiceError;
import io.runink.service.launch.RunLauncher.RereadOptions;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Resolves which rows the incremental sources of a run read again. */
record RereadResolver(RereadOptions options) {

    /** Returns how the run uses its bookmarks. */
    BookmarkMode mode() {
        String sink = options.keep();
        if (sink == null) {
            return options.all() ? BookmarkMode.RESTART : BookmarkMode.CONTINUE;
        }
        if (options.all()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "options '--again' and '--keep-bookmarks' are mutually exclusive",
                    "specify one of them");
        }
        return new BookmarkMode(BookmarkMode.Kind.KEEP, sink);
    }

    /** Returns the first value to read again, by source, given the installed plugins. */
    SortedMap<String, String> from(Dag dag, Collection<Plugin> plugins) {
        SortedMap<String, String> again = new TreeMap<>();
        String given = options.from();
        if (given == null) {
            return again;
        }
        List<String> sources =
                dag.nodes(Node.Source.class)
                        .filter(it -> rereads(it, plugins))
                        .map(Node::name)
                        .toList();
        for (String source : sources) {
            if (given.startsWith(source + "=")) {
                again.put(source, given.substring(source.length() + 1));
            }
        }
        if (again.isEmpty() && sources.size() == 1) {
            again.put(sources.getFirst(), given);
        }
        if (again.isEmpty()) {
            throw ServiceError.WRONG_USAGE.exception(
                    ("option '--again-from' is '%s', but scenario '%s' has %s that can restart"
                                    + " from a value")
                            .formatted(
                                    given,
                                    dag.scenario(),
                                    sources.isEmpty()
                                            ? "no source with 'since'"
                                            : "the sources " + String.join(", ", sources)),
                    sources.isEmpty()
                            ? "use '--again' to read all rows again"
                            : "use the form --again-from " + sources.getFirst() + "=" + given);
        }
        return again;
    }

    private static boolean rereads(Node.Source source, Collection<Plugin> plugins) {
        return plugins.stream()
                .flatMap(it -> it.connectors().stream())
                .filter(it ->
                        it.scheme()
                                .equals(
                                        DatasetUri.parse(source.uri())
                                                .map(DatasetUri::scheme)
                                                .orElse("")))
                .filter(it ->
                        source.changes().isEmpty() && it.incremental(source.options().keySet()))
                .flatMap(it -> it.options("source").stream())
                .anyMatch(it -> it.name().equals(ConnectorDescriptor.AGAIN));
    }
}
