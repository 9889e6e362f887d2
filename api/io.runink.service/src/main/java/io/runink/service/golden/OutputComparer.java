package io.runink.service.golden;

import io.runink.api.dag.Dag;
import io.runink.service.Caller;
import java.nio.file.Path;
import java.util.Map;
import org.osgi.annotation.versioning.ConsumerType;

/** Compares the outputs of two runs of a DAG, row by row. */
@ConsumerType
public interface OutputComparer {

    /** Returns the URIs that make a DAG write JSON files into a temporary directory. */
    OutputUris outputs(Caller caller, OutputFolder request);

    /** Compares two sets of files that were written to {@link #outputs}. */
    GoldenResult compare(Caller caller, OutputComparison request);

    record OutputFolder(Dag dag, Path folder) {}

    record OutputUris(Map<String, String> uris) {}

    /**
     * Two outputs of a DAG.
     *
     * @param label becomes the directory of the result
     * @param golden has the expected files in its subdirectory {@code out}
     */
    record OutputComparison(Dag dag, String scenario, String label, Path golden, Path actual) {}
}
