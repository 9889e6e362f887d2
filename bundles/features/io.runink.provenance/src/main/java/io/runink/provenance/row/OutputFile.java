package io.runink.provenance.row;

import io.runink.api.dag.DatasetFiles;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.support.Sha256;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A file that a run wrote for one of its outputs.
 *
 * @param path absolute
 * @param sha256 of the written content, in hexadecimal
 * @param part 0 if the output is a single file; otherwise the number of this file
 * @param rows negative if only the total of the output is known
 */
record OutputFile(Path path, String sha256, int part, long rows) {

    /** Returns the files of an output; none for an external system. */
    static List<OutputFile> of(RunRecord run, RunReport.Output output) {
        if (!output.uri().startsWith("file:")) {
            return List.of();
        }
        Path path = Path.of(URI.create(output.uri()));
        if (!output.sha256().isEmpty()) {
            return List.of(new OutputFile(path, output.sha256(), 0, output.rows()));
        }
        // The URI is a pattern. Each file has its own digest, and they are in order of creation.
        List<OutputFile> parts = new ArrayList<>();
        for (RunRecord.Publication file : run.publications()) {
            if (!file.remote() && DatasetFiles.means(path, Path.of(file.target()))) {
                parts.add(
                        new OutputFile(
                                Path.of(file.target()), file.sha256(), parts.size() + 1, -1));
            }
        }
        return List.copyOf(parts);
    }

    /** Returns whether the file exists with the content that the run wrote. */
    boolean unchanged() throws IOException {
        return Files.isRegularFile(path) && Sha256.hex(path).equals(sha256);
    }
}
