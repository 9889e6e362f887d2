package io.runink.compliance.erasure;

import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.flow.DatasetLabel;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.compliance.pipeline.OtherSource;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.SourceFormat;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.compliance.proof.Searches;
import io.runink.service.preview.RowSearch;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Searches the current content of sources.
 *
 * @param compared receives the names of the compared columns
 * @param results by run and source, so that one search sees one state of each source
 */
record SourceSearch(
        ServiceContext context,
        KeySearch search,
        SubjectLocations locations,
        Searches searches,
        Set<String> compared,
        Map<List<Object>, KeySearch.Result> results) {

    /** Records and returns the person's rows; empty if the source does not consist of files. */
    Optional<Set<RowSearch.Found>> find(PipelineRun by, Node.Source source, List<Field> keys) {
        if (!search.canRead(by, source)) {
            searches.failed(
                    by,
                    source,
                    "it is in an external system: query it for the rows where "
                            + SubjectKey.condition(keys));
            return Optional.empty();
        }
        Set<RowSearch.Found> found = rows(result(by, source, keys), by, source, keys);
        locations.source(by, source, keys, found);
        return Optional.of(found);
    }

    /** Records the person's rows in other sources, and returns those whose key is certain. */
    Set<RowSearch.Found> findInOthers(VisiblePipelines pipelines) {
        Set<RowSearch.Found> certain = new LinkedHashSet<>();
        for (OtherSource it : pipelines.others()) {
            List<Field> keys = search.key().columns(it.by().contract(it.node()));
            if (it.selectable() && !keys.isEmpty() && removed(it, keys)) {
                searches.completed(it.by(), it.node(), Searches.Method.KEY, keys);
            } else if (it.selectable() && !keys.isEmpty()) {
                find(it.by(), it.node(), keys)
                        .filter(_ -> it.selection() == OtherSource.Selection.CERTAIN)
                        .ifPresent(certain::addAll);
            }
        }
        return certain;
    }

    /** Returns a sentence about the inputs that were deleted or renamed, if there are any. */
    Optional<String> absent(VisiblePipelines pipelines) {
        List<String> names = new ArrayList<>();
        for (OtherSource it : pipelines.others()) {
            List<Field> keys = search.key().columns(it.by().contract(it.node()));
            if (it.selectable()
                    && !keys.isEmpty()
                    && search.canRead(it.by(), it.node())
                    && (!search.exists(it.by(), it.node()) || removed(it, keys))) {
                String part = DatasetLabel.part(it.node());
                names.add(
                        context.workspace()
                                        .shown(Path.of(it.by().dataset(context, it.node()).name()))
                                + (part.isEmpty() ? "" : " (" + part + ")"));
            }
        }
        String one = "The earlier input %1$s was not found, and counts as deleted.";
        String more = "%2$d earlier inputs, such as %1$s, were not found, and count as deleted.";
        String sentence = names.size() == 1 ? one : more;
        return names.stream().findFirst().map(it -> sentence.formatted(it, names.size()));
    }

    private boolean removed(OtherSource it, List<Field> keys) {
        return search.canRead(it.by(), it.node())
                && result(it.by(), it.node(), keys).gaps().stream()
                        .anyMatch(gap -> SourceFormat.partRemoved(it.by(), it.node(), gap));
    }

    /**
     * Version 1.0.0 stored positions without their part, so they are omitted for files with parts.
     */
    Set<RowSearch.Found> unambiguous(Collection<RowSearch.Found> stored, List<PipelineRun> runs) {
        Set<RowSearch.Found> kept = new LinkedHashSet<>(stored);
        for (PipelineRun by : runs) {
            for (Node source : by.sources().toList()) {
                if (!kept.isEmpty() && !SourceFormat.part(source).isEmpty()) {
                    Predicate<Path> read =
                            DatasetOverlap.matcher(by.allPartitions(context, source));
                    kept.removeIf(it ->
                            it.file().source().isEmpty() && read.test(Path.of(it.file().path())));
                }
            }
        }
        return kept;
    }

    /** Returns the person's rows in the sources of runs. Readers without a key have them too. */
    Set<RowSearch.Found> positions(List<PipelineRun> runs) {
        Set<RowSearch.Found> all = new LinkedHashSet<>();
        for (PipelineRun by : runs) {
            for (Node.Source source : by.sources().toList()) {
                List<Field> keys = search.key().columns(by.contract(source));
                if (!keys.isEmpty() && search.canRead(by, source)) {
                    all.addAll(result(by, source, keys).rows());
                }
            }
        }
        return all;
    }

    private KeySearch.Result result(PipelineRun by, Node.Source source, List<Field> keys) {
        List<Object> id = List.of(by.run().run(), source.name(), keys);
        return results.computeIfAbsent(id, _ -> search.of(by, source, keys));
    }

    /** Records the search of a source or sink by its key columns, and returns its rows. */
    Set<RowSearch.Found> rows(
            KeySearch.Result result, PipelineRun by, Node node, List<Field> keys) {
        keys.forEach(it -> compared.add(it.name()));
        if (result.gaps().isEmpty()) {
            searches.completed(
                    by,
                    node,
                    node instanceof Node.Source ? Searches.Method.KEY : Searches.Method.OWN_KEY,
                    keys);
        } else {
            searches.doubted(
                    by, node, by.dataset(context, node).uri(), String.join("; ", result.gaps()));
        }
        return result.rows();
    }
}
