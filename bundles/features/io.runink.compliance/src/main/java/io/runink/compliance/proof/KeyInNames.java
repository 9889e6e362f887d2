package io.runink.compliance.proof;

import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnOrigin;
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
import java.util.List;
import java.util.stream.Stream;

/** Searches the names of directories and files for the key. An erasure changes neither. */
public record KeyInNames(ServiceContext context, SubjectKey key, Searches searches) {

    /** Searches the partition directories of outputs. */
    public void inDirectories(VisiblePipelines pipelines) {
        LegalHolds holds = new LegalHolds(context, pipelines.list());
        pipelines.versions().forEach(by -> by.sinks().forEach(it -> inDirectories(by, it, holds)));
    }

    private void inDirectories(PipelineRun by, Node.Sink sink, LegalHolds holds) {
        // A short key can equal a computed value of many persons, such as a hash bucket.
        boolean distinctive = key.value().length() >= PersonalValues.LENGTH_MIN;
        DatasetName dataset = by.dataset(context, sink);
        for (String column : sink.options().getOrDefault("partition", List.of())) {
            ColumnLabels labels = by.columns(context.plugins());
            String name = "/" + column + "=" + key.value() + "/";
            if (dataset.local()
                    && labels.keys(sink, column).stream()
                            .anyMatch(it ->
                                    (distinctive || !it.has(ColumnOrigin.Change.COMPUTED))
                                            && key.matches(labels, it))
                    && DatasetFiles.of(Path.of(dataset.name(), "**")).stream()
                            .filter(it -> RecordedNames.decoded(it.toString()).contains(name))
                            .anyMatch(it -> holds.reason(by, sink, DatasetName.of(it)).isEmpty())) {
                searches.blocked(
                        dataset.uri(),
                        "the name of its directory '" + column + "=KEY' has the key; delete it");
            }
        }
    }

    /** Searches the names of the files that runs have read. It reads the whole history. */
    public void inRunRecords(String herd) {
        RunFilter runs = RunFilter.ALL.where(it -> herd.isEmpty() || it.herd().equals(herd));
        RecordedNames.gaps(key.value(), new PastRuns(context).select(runs), this::indexed)
                .forEach(searches::failedElsewhere);
        searches.examined(Searches.RUN_RECORDS);
    }

    private Stream<String> indexed(String run) {
        try {
            context.files().fetch(FileKind.ROWS, run);
            return RowIndex.read(context.kernel().home(), run).stream()
                    .flatMap(it -> it.inputs().stream())
                    .map(InputFile::path);
        } catch (IOException e) {
            throw new UncheckedIOException("the row index of run '" + run + "' is unreadable", e);
        }
    }
}
