package io.runink.compliance.erasure;

import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnOrigin.Change;
import io.runink.api.lineage.DatasetName;
import io.runink.api.origin.InputFile;
import io.runink.api.origin.RowIndex;
import io.runink.compliance.file.PersonalValues;
import io.runink.compliance.file.RecordedNames;
import io.runink.compliance.pipeline.LegalHolds;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.service.run.RunFilter;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Completes the gaps of a search.
 *
 * @param unsearched the reasons, by dataset
 * @param conditions the conditions that select the person's rows, by external dataset
 */
record UnsearchedDatasets(
        ServiceContext context,
        SubjectKey key,
        Map<String, String> unsearched,
        Map<String, String> conditions) {

    /** Removes the datasets that describe only other kinds of subject, and adds conditions. */
    void review(VisiblePipelines pipelines) {
        List<PipelineRun> runs = pipelines.versions();
        Map<String, Boolean> excluded = new HashMap<>();
        for (PipelineRun by : runs) {
            by.ends()
                    .forEach(it ->
                            excluded.merge(
                                    by.dataset(context, it).uri(),
                                    !key.subjects().isEmpty() && key.excludes(by, it),
                                    Boolean::logicalAnd));
        }
        unsearched.keySet().removeIf(it -> excluded.getOrDefault(it, false));
        LegalHolds holds = new LegalHolds(context, pipelines.list());
        runs.forEach(by -> by.sinks().forEach(it -> addDirectories(by, it, holds)));
        runs.forEach(by -> by.ends().forEach(it -> addCondition(by, it, holds)));
    }

    /** An erasure removes rows, but not a partition directory that is named after the person. */
    private void addDirectories(PipelineRun by, Node.Sink sink, LegalHolds holds) {
        // A short key can equal a computed value of many persons, such as a hash bucket.
        boolean distinctive = key.value().length() >= PersonalValues.LENGTH_MIN;
        DatasetName dataset = by.dataset(context, sink);
        for (String column : sink.options().getOrDefault("partition", List.of())) {
            ColumnLabels labels = by.columns(context.plugins());
            String name = "/" + column + "=" + key.value() + "/";
            if (dataset.local()
                    && labels.keys(sink, column).stream()
                            .anyMatch(it ->
                                    (distinctive || !it.has(Change.COMPUTED))
                                            && key.matches(labels, it))
                    && DatasetFiles.of(Path.of(dataset.name(), "**")).stream()
                            .filter(it -> RecordedNames.decoded(it.toString()).contains(name))
                            .anyMatch(it -> holds.reason(by, sink, DatasetName.of(it)).isEmpty())) {
                unsearched.put(
                        dataset.uri(),
                        "the name of its directory '" + column + "=KEY' has the key; delete it");
            }
        }
    }

    /** Returns the gap for run records that have the key. It reads the whole history. */
    static Map<String, String> inRecords(ServiceContext context, SubjectKey key, String herd) {
        RunFilter runs = RunFilter.ALL.where(it -> herd.isEmpty() || it.herd().equals(herd));
        return RecordedNames.gaps(
                key.value(), new PastRuns(context).select(runs), it -> indexed(context, it));
    }

    private static Stream<String> indexed(ServiceContext context, String run) {
        try {
            context.files().fetch(FileKind.ROWS, run);
            return RowIndex.read(context.kernel().home(), run).stream()
                    .flatMap(it -> it.inputs().stream())
                    .map(InputFile::path);
        } catch (IOException e) {
            throw new UncheckedIOException("the row index of run '" + run + "' is unreadable", e);
        }
    }

    private void addCondition(PipelineRun by, Node node, LegalHolds holds) {
        DatasetName dataset = by.dataset(context, node);
        String why = unsearched.get(dataset.uri());
        String condition = RemainingRows.condition(key, by, node, dataset);
        if (dataset.local() || why == null || condition.isEmpty()) {
            return;
        }
        if (!why.contains(" = KEY")) {
            unsearched.put(dataset.uri(), why + ": query it for the rows where " + condition);
        }
        if (holds.reason(by, node, dataset).isEmpty()) {
            conditions.putIfAbsent(dataset.uri(), condition);
        }
    }
}
