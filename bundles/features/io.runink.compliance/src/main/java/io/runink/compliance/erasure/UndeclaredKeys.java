package io.runink.compliance.erasure;

import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnOrigin;
import io.runink.api.lineage.DatasetName;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.service.provenance.RowTracking;
import io.runink.servicekit.context.ServiceContext;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Examines the outputs that have a subject key of their source, although their own contract
 * declares another one. Their rows describe other persons too, so they are reported as gaps.
 */
record UndeclaredKeys(ServiceContext context, Supplier<RowTracking> tracking, KeySearch search) {

    /** Returns the outputs that may have the person's key in such a column, with the reasons. */
    Map<String, String> gaps(List<PipelineRun> runs) throws IOException {
        Map<String, String> gaps = new TreeMap<>();
        for (PipelineRun by : runs) {
            if (by.declared().stream()
                    .allMatch(it -> search.key().scope().undeclared(it).isEmpty())) {
                continue;
            }
            for (Node.Sink sink : by.sinks().toList()) {
                OutputColumns output =
                        OutputColumns.of(context.plugins(), context.platformBarn(), by, sink);
                for (Field column : by.contract(sink).fields()) {
                    List<ColumnOrigin> keys = output.undeclared(search.key(), column);
                    if (!keys.isEmpty() && mayHavePerson(by, sink, column, keys)) {
                        gaps.put(by.dataset(context, sink).uri(), reason(keys.getFirst().field()));
                    }
                }
            }
        }
        return gaps;
    }

    private static String reason(Field key) {
        return "another contract declares '"
                + key.name()
                + "' as a subject key; add it to this pipeline's 'subject-key', or mask it";
    }

    private boolean mayHavePerson(
            PipelineRun by, Node.Sink sink, Field column, List<ColumnOrigin> keys)
            throws IOException {
        DatasetName dataset = by.dataset(context, sink);
        if (!dataset.local()) {
            return true;
        }
        RowTracking.RunTracker run = tracking.get().track(context.caller(), by.run(), by.dag());
        if (!by.remains(context, sink) || run.present(sink.name()) == 0) {
            return false;
        }
        boolean modified = run.files(sink.name()).size() < run.present(sink.name());
        if (modified || keys.stream().anyMatch(it -> it.has(ColumnOrigin.Change.COMPUTED))) {
            return true;
        }
        KeySearch.Result found = search.written(by, sink, List.of(column));
        return !found.rows().isEmpty() || !found.gaps().isEmpty();
    }
}
