package io.runink.compliance.pipeline;

import io.runink.api.dag.Node;
import io.runink.api.lineage.DatasetName;
import io.runink.api.origin.InputFile;
import io.runink.api.origin.RowIndex;
import io.runink.api.run.RunReport;
import io.runink.service.preview.RowSearch;
import io.runink.service.provenance.ErasureLog;
import io.runink.servicekit.context.ServiceContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The inputs of runs. Outputs derive from the content that the inputs had at the time.
 *
 * @param noted files for which an erasure request recorded the person's rows before they changed
 * @param produced outputs of pipelines with personal data, whose readers therefore have it too
 */
public record RunInputs(
        ServiceContext context,
        Supplier<ErasureLog> erasures,
        Set<InputFile> noted,
        Set<DatasetName> produced) {

    public static RunInputs of(
            ServiceContext context,
            Supplier<ErasureLog> erasures,
            List<PipelineRun> all,
            Collection<RowSearch.Found> before) {
        return new RunInputs(
                context,
                erasures,
                before.stream().map(RowSearch.Found::file).collect(Collectors.toSet()),
                all.stream()
                        .filter(it -> EarlierRuns.personal(it.dag()))
                        .flatMap(it -> it.flows().stream())
                        .map(it -> it.to())
                        .collect(Collectors.toSet()));
    }

    /** Returns whether the row index covers every row of an output. Its size is limited. */
    public boolean followsAll(PipelineRun by, Node.Sink sink) throws IOException {
        RowIndex index = RowIndex.read(context.kernel().home(), by.run().run()).orElse(null);
        RunReport report = by.run().report();
        if (index == null || report == null) {
            return false;
        }
        long[] known = {0};
        index.visit(
                by.dag().nodes().indexOf(sink),
                run -> {
                    known[0] += run.count();
                    return true;
                });
        return report.outputs().stream()
                .filter(it -> it.name().equals(sink.name()))
                .allMatch(it -> it.rows() <= known[0]);
    }

    /** The files that a run has read from a source; none if its row index has expired. */
    public List<InputFile> files(PipelineRun by, Node.Source source) throws IOException {
        return RowIndex.read(context.kernel().home(), by.run().run())
                .map(it -> it.inputs(source.name()))
                .orElse(List.of());
    }

    /** Returns the files that a run has read from a source, and that now have other content. */
    List<Path> edited(PipelineRun by, Node.Source source) throws IOException {
        List<Path> edited = new ArrayList<>();
        for (InputFile file : files(by, source)) {
            Path path = Path.of(file.path());
            if (Files.isRegularFile(path) && changed(file, path, erasures.get())) {
                edited.add(path);
            }
        }
        return edited;
    }

    /** Returns whether a run has read one of these rows from a source. */
    public boolean include(PipelineRun by, Node.Source source, Set<RowSearch.Found> rows)
            throws IOException {
        Set<InputFile> found = rows.stream().map(RowSearch.Found::file).collect(Collectors.toSet());
        return files(by, source).stream()
                .map(it -> SourceFormat.inPart(source, it))
                .anyMatch(found::contains);
    }

    /**
     * Explains why the rows of a run cannot be traced to an output, with the remedy.
     *
     * @param changed the result of {@link #changed}
     */
    public String whyNotFollowed(PipelineRun by, Node.Sink sink, List<Path> changed) {
        String problem =
                changed.isEmpty()
                        ? "the row index of run '" + by.run().run() + "' has expired"
                        : changed.stream()
                                .map(context.workspace()::shown)
                                .collect(
                                        Collectors.joining(
                                                ", ", "its input was changed or removed (", ")"));
        if (!by.dataset(context, sink).local()) {
            return problem + "; search for the person in the external system";
        }
        if (!sink.appends()) {
            return problem + "; run '" + by.run().scenario() + "' again";
        }
        // Another run only adds a file.
        return problem
                + ", and it has no unmasked key; "
                + (changed.isEmpty()
                        ? ""
                        : "pause the pipeline and restore the input with its modification time for"
                                + " the duration of the search, or ")
                + "delete this output file";
    }

    /**
     * Returns the inputs of a run that may have contained personal data, and have since been
     * changed or removed.
     *
     * @return empty if all are unchanged; an empty list if the inputs are unknown
     */
    public Optional<List<Path>> changed(PipelineRun by) throws IOException {
        RowIndex index = RowIndex.read(context.kernel().home(), by.run().run()).orElse(null);
        if (index == null) {
            return Optional.of(List.of());
        }
        List<Path> changed = new ArrayList<>();
        ErasureLog log = erasures.get();
        for (Node.Source source : by.sources().toList()) {
            boolean persons = hasPersons(by, source);
            for (InputFile file : index.inputs(source.name())) {
                Path path = Path.of(file.path());
                InputFile then = SourceFormat.inPart(source, file);
                if ((persons || isProduced(path))
                        && !noted.contains(then)
                        && changed(file, path, log)) {
                    changed.add(path);
                }
            }
        }
        return changed.isEmpty() ? Optional.empty() : Optional.of(changed);
    }

    /**
     * Returns whether a source has personal data, or a later node decodes or derives it from its
     * rows.
     */
    public static boolean hasPersons(PipelineRun by, Node.Source source) {
        Predicate<Node> personal =
                it -> !(it instanceof Node.Dlq) && EarlierRuns.personal(by.contract(it));
        return personal.test(source)
                || PersonalColumn.encoded(by, by.contract(source)).findAny().isPresent()
                || by.dag().nodes().stream()
                        .filter(personal)
                        .map(by::upstream)
                        .anyMatch(it -> it.contains(source) && it.stream().noneMatch(personal));
    }

    /** Returns whether personal data may reach a sink, if only from the outputs of other runs. */
    public boolean reach(PipelineRun by, Node.Sink sink) {
        return EarlierRuns.hasPersons(by, sink, context, produced);
    }

    /** Returns whether pipelines wrote all of a source's input, so that its rows can be traced. */
    public boolean followed(PipelineRun by, Node.Source source) throws IOException {
        List<InputFile> files = files(by, source);
        RunReport report = by.run().report();
        // An incremental run may have found no new file.
        boolean idle = report != null && report.rows().read() == 0;
        return by.dataset(context, source).local()
                && (idle || !files.isEmpty())
                && files.stream().allMatch(it -> isProduced(Path.of(it.path())));
    }

    private boolean isProduced(Path file) {
        Path folder = file.getParent();
        return produced.contains(DatasetName.of(file))
                || (folder != null && produced.contains(DatasetName.of(folder)));
    }

    /** A file that only an erasure changed counts as unchanged: the removed rows are recorded. */
    private static boolean changed(InputFile file, Path path, ErasureLog erasures)
            throws IOException {
        if (!Files.isRegularFile(path)) {
            return true;
        }
        long bytes = Files.size(path);
        long changed = Files.getLastModifiedTime(path).toMillis();
        boolean same = bytes == file.bytes() && changed == file.changed().toEpochMilli();
        return !same
                && !(erasures.left(path, file.bytes(), file.changed().toEpochMilli())
                        && erasures.left(path, bytes, changed));
    }
}
