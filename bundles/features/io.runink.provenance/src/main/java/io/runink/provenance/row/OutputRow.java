package io.runink.provenance.row;

import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.service.ServiceError;
import io.runink.service.provenance.RowProvenance.RowExplanation;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A row that is specified by its run, for callers without access to the files.
 *
 * @param output the name of a sink, or {@link #REJECTED}
 * @param row from 1
 */
public record OutputRow(ServiceContext context, RunRecord run, String output, long row) {

    /** The name of the dead-letter node in every DAG. */
    private static final String REJECTED = "dlq";

    /**
     * An output of a run.
     *
     * @param sha256 empty for a dead-letter queue, whose lines identify their run
     */
    private record Written(String name, String uri, String sha256, long rows) {

        /** Returns all outputs of a run, sinks first. */
        static List<Written> of(RunRecord run) {
            List<Written> all = new ArrayList<>();
            RunReport report = run.report();
            if (report != null && run.status() == RunStatus.COMPLETED) {
                report.outputs()
                        .forEach(it ->
                                all.add(new Written(it.name(), it.uri(), it.sha256(), it.rows())));
                RunReport.DlqFigures queue = report.dlq();
                if (queue != null) {
                    all.add(new Written(REJECTED, queue.uri(), "", queue.rows()));
                }
            }
            all.removeIf(it -> it.uri().isEmpty());
            return all;
        }

        boolean same(Written other) {
            return uri.equals(other.uri) && sha256.equals(other.sha256);
        }
    }

    /**
     * Explains the row.
     *
     * @throws io.runink.api.error.RuninkException if the run wrote no such row, or a later run has
     *     written the same file
     */
    public RowExplanation explain(RowExplainer explainer) {
        if (run.status() != RunStatus.COMPLETED) {
            throw ServiceError.WRONG_USAGE.exception(
                    "run '%s' has published no rows: its status is '%s'"
                            .formatted(run.run(), run.status().text()),
                    "see 'runi runs show " + run.run() + "'");
        }
        List<Written> files = Written.of(run);
        Written written =
                files.stream()
                        .filter(it -> output.isEmpty() || it.name().equals(output))
                        .findFirst()
                        .orElseThrow(() -> unknown(files));
        if (row < 1 || row > written.rows()) {
            throw WhyError.NO_ROW.exception(
                    "row %d does not exist in '%s': run '%s' wrote %d rows"
                            .formatted(row, written.name(), run.run(), written.rows()),
                    "specify a row in that range; numbers start at 1");
        }
        boolean several = written.sha256().isEmpty() && !written.name().equals(REJECTED);
        if (several || !written.uri().startsWith("file:")) {
            Objects.requireNonNull(run.report()).outputs().stream()
                    .filter(it -> it.name().equals(written.name()))
                    .flatMap(it -> OutputFile.of(run, it).stream())
                    .forEach(this::requireUnchanged);
            context.files().fetch(run);
            return explainer.numbered(run, written.name(), written.uri(), row);
        }
        context.runs().list().stream()
                .filter(it -> Written.of(it).stream().anyMatch(written::same))
                .findFirst()
                .filter(it -> !it.run().equals(run.run()))
                .ifPresent(it -> {
                    throw overtaken(written, it);
                });
        Path file = Path.of(URI.create(written.uri()));
        return explainer.explain(RowLocation.of(context.workspace(), file, line(written, file)));
    }

    private void requireUnchanged(OutputFile file) {
        String shown = context.workspace().shown(file.path());
        try {
            if (!file.unchanged()) {
                throw WhyError.CHANGED.exception(
                        "'%s' has changed since run '%s' wrote it".formatted(shown, run.run()),
                        "specify FILE:LINE of an unchanged file");
            }
        } catch (IOException e) {
            throw AtomicFile.unreadable(shown, e);
        }
    }

    private RuntimeException unknown(List<Written> files) {
        return ServiceError.WRONG_USAGE.exception(
                "run '%s' wrote no output named '%s', expected one of %s"
                        .formatted(
                                run.run(),
                                output,
                                files.stream()
                                        .map(Written::name)
                                        .collect(Collectors.joining(", ", "[", "]"))),
                "see 'runi runs show " + run.run() + "'");
    }

    private RuntimeException overtaken(Written written, RunRecord later) {
        return WhyError.CHANGED.exception(
                "'%s' of run '%s' has been replaced by run '%s'"
                        .formatted(written.name(), run.run(), later.run()),
                "specify a row of that run");
    }

    /** Returns the first line of the row. */
    private long line(Written written, Path file) {
        if (written.name().equals(REJECTED)) {
            return row;
        }
        OutputFormat format =
                OutputFormat.of(
                        DagStore.known(context, run.dagDigest()).dag(), run, written.name());
        try {
            // A file that lacks the row has changed, which the explanation then reports.
            return format.lines(file, Set.of(row - 1)).getOrDefault(row - 1, row);
        } catch (IOException e) {
            throw AtomicFile.unreadable(context.workspace().shown(file), e);
        }
    }
}
