package io.runink.provenance.row;

import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.service.provenance.RowTracking.WrittenFile;
import io.runink.service.run.RunFilter;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import io.runink.support.Sha256;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The run that wrote a file.
 *
 * @param node the sink; empty for a dead-letter queue
 * @param file null for a dead-letter queue or an external output
 */
public record ProducingRun(RunRecord run, String node, @Nullable OutputFile file) {

    /** A file is published when its run finishes, which may be days after it started. */
    private static final int DAYS = 3;

    /** Describes a file that is unchanged since a run wrote it. */
    public static WrittenFile describe(ServiceContext context, Path file) {
        ProducingRun writer = of(context, RowLocation.of(context.workspace(), file, 1));
        OutputFile written = writer.file();
        return new WrittenFile(
                writer.run(),
                writer.node(),
                written == null ? null : written.sha256(),
                written == null || written.rows() < 0 ? null : written.rows());
    }

    /**
     * Searches the runs that the caller may read.
     *
     * @throws io.runink.api.error.RuninkException if none wrote the file, or it has changed
     */
    static ProducingRun of(ServiceContext context, RowLocation row) {
        try {
            Path file = row.file().toRealPath();
            List<ProducingRun> writers = wrote(context.runs().list().stream(), file);
            if (writers.isEmpty()) {
                writers = wrote(past(new PastRuns(context), file), file);
            }
            if (writers.isEmpty()) {
                throw WhyError.NOT_WRITTEN.exception(
                        "no recorded run wrote '" + row.shown() + "'",
                        "list the outputs of a run with 'runi runs show ID'");
            }
            ProducingRun writer = unchanged(writers, row);
            context.files().fetch(writer.run());
            return writer;
        } catch (IOException e) {
            throw AtomicFile.unreadable(row.shown(), e);
        }
    }

    /** Returns the runs that wrote a file, in the given order. */
    private static List<ProducingRun> wrote(Stream<RunRecord> runs, Path file) {
        return runs.flatMap(run -> wrote(run, file)).toList();
    }

    private static Stream<ProducingRun> wrote(RunRecord run, Path file) {
        RunReport report = run.report();
        if (report == null || !run.status().equals(RunStatus.COMPLETED)) {
            return Stream.empty();
        }
        RunReport.DlqFigures queue = report.dlq();
        return Stream.concat(
                report.outputs().stream()
                        .flatMap(output ->
                                OutputFile.of(run, output).stream()
                                        .filter(it -> is(it.path(), file))
                                        .map(it -> new ProducingRun(run, output.name(), it))),
                queue != null
                                && queue.uri().startsWith("file:")
                                && is(Path.of(URI.create(queue.uri())), file)
                        ? Stream.of(new ProducingRun(run, "", null))
                        : Stream.empty());
    }

    private static boolean is(Path written, Path file) {
        try {
            return written.equals(file) || written.toRealPath().equals(file);
        } catch (IOException e) {
            // The written file no longer exists, so it is not this one.
            return false;
        }
    }

    /** Returns the runs from the days on which the file may have been written. */
    private static Stream<RunRecord> past(PastRuns pastRuns, Path file) throws IOException {
        Instant end =
                Files.getLastModifiedTime(file)
                        .toInstant()
                        .truncatedTo(ChronoUnit.DAYS)
                        .plus(Duration.ofDays(1));
        return pastRuns.select(
                RunFilter.COMPLETED.from(end.minus(Duration.ofDays(DAYS))).through(end));
    }

    /** Returns the newest run with a matching digest: runs may finish in any order. */
    private static ProducingRun unchanged(List<ProducingRun> writers, RowLocation row)
            throws IOException {
        String sha256 = "";
        for (ProducingRun writer : writers) {
            OutputFile written = writer.file();
            if (written == null) {
                return writer;
            }
            sha256 = sha256.isEmpty() ? Sha256.hex(row.file()) : sha256;
            if (written.sha256().equals(sha256)) {
                return writer;
            }
        }
        throw WhyError.CHANGED.exception(
                "'"
                        + row.shown()
                        + "' has changed since run '"
                        + writers.getFirst().run().run()
                        + "' wrote it",
                "run the scenario again, and specify a row of the new output");
    }
}
