package io.runink.barn.state.worker;

import io.runink.api.dag.DatasetUri;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a worker names only the files of its run. Other nodes rename them when they take over
 * a commit, and read them for receipts and repairs.
 */
record AssignedFiles(Assignment assignment) {

    boolean contain(List<RunRecord.Publication> publications, @Nullable RunReport report) {
        try {
            return publications.stream().allMatch(it -> it.remote() || contain(it))
                    && Stream.ofNullable(report)
                            .flatMap(AssignedFiles::uris)
                            .filter(it -> it.startsWith("file:"))
                            .map(it -> Path.of(URI.create(it)))
                            .allMatch(file -> datasets().anyMatch(it -> isPartOf(it, file)));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private boolean contain(RunRecord.Publication publication) {
        Path staged = Path.of(publication.staged());
        return datasets()
                .anyMatch(it ->
                        isPartOf(it, Path.of(publication.target()))
                                && Objects.equals(staged.getParent(), it.getParent())
                                && name(staged)
                                        .startsWith("." + name(it) + "." + assignment.run() + "."));
    }

    private static Stream<String> uris(RunReport report) {
        return Stream.concat(
                report.outputs().stream().map(RunReport.Output::uri),
                Stream.ofNullable(report.dlq()).map(RunReport.DlqFigures::uri));
    }

    private Stream<Path> datasets() {
        return assignment.uris().values().stream()
                .flatMap(it -> DatasetUri.file(it).stream())
                .map(DatasetUri::path);
    }

    /**
     * An engine numbers the files of a sink, and a partitioned sink also puts them in directories.
     * A report has wildcards for both.
     */
    private static boolean isPartOf(Path dataset, Path file) {
        String stem = name(dataset).replaceFirst("\\.[^.]*$", "");
        String directory = dataset.resolveSibling("").toString().replaceFirst("/$", "");
        return file.toString()
                .matches(
                        Pattern.quote(directory)
                                + "(/\\*\\*|(/[^/]+=[^/]*)*)/"
                                + Pattern.quote(stem)
                                + "(\\*|-\\d+)?"
                                + Pattern.quote(name(dataset).substring(stem.length())));
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }
}
