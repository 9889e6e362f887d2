package io.runink.service.registry;

import io.runink.service.InputFile;
import io.runink.support.home.DagFiles;
import org.jspecify.annotations.Nullable;

/**
 * Specifies a pipeline in exactly one of three ways.
 *
 * @param digest of a stored DAG; empty if it is specified otherwise
 * @param jar a compiled DAG
 * @param scenario a file to compile
 */
public record PipelineSource(
        String digest, @Nullable InputFile jar, @Nullable CompilationRequest scenario) {

    public static PipelineSource of(String digest) {
        return new PipelineSource(digest, null, null);
    }

    public static PipelineSource of(CompilationRequest scenario) {
        return new PipelineSource("", null, scenario);
    }

    /** Interprets an argument that is either a digest or the name of a jar. */
    public static PipelineSource of(InputFile dag, @Nullable CompilationRequest scenario) {
        return DagFiles.isDigest(dag.name())
                ? new PipelineSource(dag.name(), null, scenario)
                : new PipelineSource("", dag, scenario);
    }

    /** Returns whether a pipeline is specified at all. */
    public boolean given() {
        return !digest.isEmpty() || jar != null || scenario != null;
    }
}
