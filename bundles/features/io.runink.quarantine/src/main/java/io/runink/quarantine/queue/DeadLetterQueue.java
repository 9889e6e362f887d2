package io.runink.quarantine.queue;

import io.runink.api.command.KernelInfo;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.preview.BucketQueues;
import io.runink.service.preview.WrittenRows;
import io.runink.service.quarantine.DeadLetter;
import io.runink.servicekit.file.AtomicFile;
import io.runink.support.home.FileKind;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The rejected rows of a run: the copy in the home, or else the file that the run wrote.
 *
 * @param file in JSON Lines format
 */
public record DeadLetterQueue(String run, Path file) {

    /** Returns the directory in which the home stores the queues of past runs. */
    public static Path folder(KernelInfo kernel) {
        return FileKind.QUARANTINE.in(kernel.home());
    }

    /** Returns the path of a run's queue in that directory. */
    public static Path stored(KernelInfo kernel, String run) {
        return folder(kernel).resolve(run + ".jsonl");
    }

    /**
     * Returns the queue of a run, after downloading it if it is in a bucket.
     *
     * @throws io.runink.api.error.RuninkException if it is not available
     */
    public static DeadLetterQueue of(
            Caller caller, KernelInfo kernel, Supplier<BucketQueues> buckets, RunRecord run) {
        if (BucketQueues.directory(run).isPresent()) {
            return new DeadLetterQueue(run.run(), buckets.get().retain(caller, run));
        }
        DeadLetterQueue queue =
                find(kernel, run)
                        .orElseThrow(() ->
                                ServiceError.NO_REJECTED_ROWS.exception(
                                        "run '" + run.run() + "' " + whyMissing(run),
                                        "see 'runi runs show " + run.run() + "'"));
        queue.requireRows(kernel, run.report());
        return queue;
    }

    private static String whyMissing(RunRecord run) {
        if (run.status() == RunStatus.FAILED || run.status() == RunStatus.CANCELLED) {
            return "did not complete, so it stored no rejected rows";
        }
        return !run.status().ended() && run.report() == null
                ? "has not finished, so it has not stored its rejected rows yet"
                : "has no file-based dead-letter queue";
    }

    /** A later run without rejected rows leaves an empty file, in which no row names that run. */
    private void requireRows(KernelInfo kernel, @Nullable RunReport report) {
        if (report != null
                && report.rows().quarantined() > 0
                && !file.equals(stored(kernel, run))
                && Files.isRegularFile(file)
                && file.toFile().length() == 0) {
            throw ServiceError.NO_REJECTED_ROWS.exception(
                    "run '"
                            + run
                            + "' rejected rows, but they are no longer in '"
                            + file
                            + "' or in the home",
                    "run the scenario again with the same input");
        }
    }

    /** Returns the queue of a run; empty if it is not in a file. */
    static Optional<DeadLetterQueue> find(KernelInfo kernel, RunRecord run) {
        Path stored = stored(kernel, run.run());
        if (Files.exists(stored)) {
            return Optional.of(new DeadLetterQueue(run.run(), stored));
        }
        RunReport report = run.report();
        RunReport.DlqFigures queue = report == null ? null : report.dlq();
        return queue == null || !queue.uri().startsWith("file:")
                ? Optional.empty()
                : Optional.of(
                        new DeadLetterQueue(
                                run.run(),
                                WrittenRows.readable(run, Path.of(URI.create(queue.uri())))));
    }

    /** Returns whether the file exists and still contains the rows of this run. */
    boolean isCurrent() {
        try (BufferedReader lines = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
            String first = lines.readLine();
            return first != null && DeadLetter.parse(first).run().equals(run);
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Reads rows in order.
     *
     * @param after the number of lines to skip
     * @param each returns whether to continue
     */
    public void read(long after, Predicate<RejectedRow> each) {
        read(it -> it > after, Long.MAX_VALUE, each);
    }

    /** Reads the rows with certain numbers, up to a last one. */
    public void read(LongPredicate numbers, long last, Predicate<RejectedRow> each) {
        try (BufferedReader lines = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
            long row = 0;
            String line = lines.readLine();
            while (line != null
                    && ++row <= last
                    && (!numbers.test(row) || each.test(row(row, line)))) {
                line = lines.readLine();
            }
        } catch (IOException e) {
            throw ServiceError.NO_REJECTED_ROWS.exception(
                    "the dead-letter queue '"
                            + file
                            + "' cannot be read ("
                            + AtomicFile.unreadable(file.toString(), e)
                                    .problems()
                                    .getFirst()
                                    .message()
                            + ")",
                    "check whether a later run replaced it");
        }
    }

    private RejectedRow row(long number, String line) {
        RejectedRow row;
        try {
            row = RejectedRow.of(number, line);
        } catch (IllegalArgumentException e) {
            throw ServiceError.NO_REJECTED_ROWS.exception(
                    "'" + file + "' contains a line that is not a JSON object",
                    "check whether a later run replaced it");
        }
        if (!row.letter().run().equals(run)) {
            throw ServiceError.NO_REJECTED_ROWS.exception(
                    "'"
                            + file
                            + "' now contains the rejected rows of run '"
                            + row.letter().run()
                            + "'",
                    "see 'runi quarantine " + row.letter().run() + "'");
        }
        return row;
    }
}
