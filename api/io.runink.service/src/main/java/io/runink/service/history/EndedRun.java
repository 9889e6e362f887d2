package io.runink.service.history;

import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The facts about an ended run from which the states of datasets follow.
 *
 * @param from no input was read before this time
 * @param until no output was changed after this time
 * @param error why it did not complete; empty if it did
 * @param inputs by source
 * @param outputs the URIs in its report, by sink
 * @param rejected the number of rejected rows
 */
public record EndedRun(
        String run,
        Instant from,
        Instant until,
        String error,
        Map<String, Read> inputs,
        Map<String, String> outputs,
        long rejected) {

    /** Orders runs by the time at which their outputs were final. */
    public static final Comparator<EndedRun> BY_END =
            Comparator.comparing(EndedRun::until).thenComparing(EndedRun::run);

    /**
     * The data of a source. An external system has no files, and an empty digest.
     *
     * @param bytes the total size of the files; -1 if the report does not list them all
     */
    public record Read(String uri, long files, long bytes, String sha256) {}

    /** Summarizes a run. The span of a run of an earlier version is estimated from its duration. */
    public static EndedRun of(RunRecord run, RunReport report) {
        Optional<RunRecord.Span> span = Optional.ofNullable(run.span());
        Map<String, Read> inputs = new HashMap<>();
        report.inputs()
                .forEach(it ->
                        inputs.put(
                                it.name(),
                                new Read(
                                        it.uri(),
                                        it.files().size() + it.more(),
                                        bytes(it),
                                        it.sha256())));
        Map<String, String> outputs = new HashMap<>();
        report.outputs().forEach(it -> outputs.put(it.name(), it.uri()));
        String error =
                report.problems().stream()
                        .findFirst()
                        .map(it -> it.code() + ": " + it.message())
                        .orElse(run.status().text());
        return new EndedRun(
                run.run(),
                span.map(RunRecord.Span::from).orElse(run.started()),
                span.map(RunRecord.Span::until).orElse(run.started().plusMillis(report.millis())),
                run.status() == RunStatus.COMPLETED ? "" : error,
                Map.copyOf(inputs),
                Map.copyOf(outputs),
                report.rows().quarantined());
    }

    private static long bytes(RunReport.Input input) {
        return input.more() > 0
                ? -1
                : input.files().stream().mapToLong(RunReport.InputFile::bytes).sum();
    }
}
