package io.runink.lineage.catalog;

import io.runink.api.dag.DatasetUri;
import io.runink.api.lineage.DatasetName;
import io.runink.api.scheme.Schemes;
import io.runink.api.task.TaskPart;
import io.runink.service.Workspace;
import io.runink.service.lineage.Trace;
import io.runink.service.lineage.Trace.Place;
import io.runink.service.lineage.TraceError;
import io.runink.servicekit.context.DatasetUris;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A user's name for a dataset: a URI, a path or a suffix of either, optionally followed by a dot
 * and a column.
 */
public record DatasetReference(
        Workspace workspace, DatasetUris datasetUris, Schemes schemes, String text) {

    /** The number of candidates in a message. */
    public static final int LISTED_MAX = 5;

    /**
     * Resolves the name.
     *
     * @throws io.runink.api.error.RuninkException unless it identifies exactly one node
     */
    public Place in(Trace trace) {
        Optional<DatasetName> dataset = dataset(text, trace.datasets());
        if (dataset.isPresent()) {
            return new Place(dataset.get(), null);
        }
        int dot = text.lastIndexOf('.');
        String column = text.substring(dot + 1);
        DatasetName of =
                (dot < 0
                                ? Optional.<DatasetName>empty()
                                : dataset(text.substring(0, dot), trace.datasets()))
                        .orElseThrow(() ->
                                TraceError.UNKNOWN.exception(
                                        "no known pipeline reads or writes '" + text + "'",
                                        "specify the dataset as in its scenario, or a suffix of"
                                                + " that; for a column, append .COLUMN"));
        Set<String> columns = trace.columns(of);
        // Nothing lists the columns of an external dataset that is read as a whole.
        boolean unlisted =
                columns.contains(TaskPart.Origin.ANY)
                        && trace.writers(of).stream().allMatch(it -> it.columns().isEmpty());
        if (!columns.contains(column) && !unlisted) {
            throw TraceError.NO_COLUMN.exception(
                    "no known pipeline writes column '%s' of '%s' or derives an output from it"
                            .formatted(column, text.substring(0, dot)),
                    "specify one of " + String.join(", ", columns));
        }
        return new Place(of, column);
    }

    /** Resolves a name to a known dataset, or to one that overlaps a known dataset. */
    private Optional<DatasetName> dataset(String named, Set<DatasetName> known) {
        if (named.isBlank()) {
            return Optional.empty();
        }
        Optional<DatasetName> exact = located(named, known);
        if (exact.isPresent()) {
            return exact;
        }
        List<DatasetName> ending =
                known.stream()
                        .filter(it ->
                                it.name().equals(named)
                                        || it.name().endsWith("/" + named)
                                        || it.name().endsWith("." + named))
                        .toList();
        if (ending.stream().map(it -> it.qualified(schemes)).distinct().count() > 1) {
            throw TraceError.SEVERAL.exception(
                    "'" + named + "' matches " + ending.size() + " datasets",
                    "specify one of "
                            + String.join(
                                    ", ",
                                    ending.stream()
                                            .limit(LISTED_MAX)
                                            .map(DatasetName::uri)
                                            .toList()));
        }
        return ending.stream().findFirst();
    }

    /** Likewise, but only as a whole URI or path. */
    Optional<DatasetName> located(String named, Set<DatasetName> known) {
        return Stream.concat(addresses(named), known.stream().filter(it -> it.uri().equals(named)))
                .filter(it ->
                        known.contains(it)
                                || known.stream()
                                        .anyMatch(other ->
                                                Trace.feeds(it, other, schemes)
                                                        || Trace.feeds(other, it, schemes)))
                .findFirst();
    }

    /** Interprets a name as a URI, or else as a relative path. */
    private Stream<DatasetName> addresses(String named) {
        if (DatasetUri.parse(named).isPresent()) {
            return DatasetName.of(datasetUris.absolute(named, Map.of())).stream();
        }
        return workspace.candidates(named).map(DatasetName::of);
    }
}
