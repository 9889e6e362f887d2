package io.runink.quarantine.replay;

import io.runink.api.access.Action;
import io.runink.api.dag.DagArchive;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.posix.Ownership;
import io.runink.quarantine.queue.DeadLetterQueue;
import io.runink.quarantine.queue.QuarantineError;
import io.runink.quarantine.queue.QueueStorage;
import io.runink.quarantine.queue.RejectingRun;
import io.runink.service.InputFile;
import io.runink.service.ServiceError;
import io.runink.service.quarantine.DeadLetter;
import io.runink.service.quarantine.QuarantineService.RepairRequest;
import io.runink.service.registry.DagRegistry;
import io.runink.service.registry.PipelineSource;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import io.runink.support.AtomicFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Finds the run to repair, by its ID or by a dead-letter file, which may be from an earlier version
 * or another home. The rows are copied into the home, because the replay may replace the file.
 */
public record RepairTarget(
        ServiceContext context, QueueStorage storage, Supplier<DagRegistry> registry) {

    /** An argument of this form is always an ID, even if such a file exists. */
    private static final Pattern RUN = Pattern.compile("[0-9][0-9a-z-]*");

    /** Finds the run, requires permission to replay its rows, and stores its queue in the home. */
    RejectingRun run(RepairRequest request) {
        InputFile named = request.deadLetters();
        Path file = null;
        if (named != null && !RUN.matcher(request.run()).matches()) {
            context.requireSomewhere(Action.RUN_START);
            file = named.path();
        }
        RunRecord run = file == null ? ofId(request.run()) : ofFile(request.pipeline(), file);
        context.require(Action.RUN_START, run.herd());
        store(
                run.run(),
                file == null
                        ? DeadLetterQueue.of(
                                        context.caller(), context.kernel(), storage.buckets(), run)
                                .file()
                        : file);
        return RejectingRun.of(context, storage, run);
    }

    private RunRecord ofId(String id) {
        return new PastRuns(context)
                .find(id)
                .orElseThrow(() ->
                        ServiceError.RUN_UNKNOWN.exception(
                                "'" + id + "' is neither a run ID nor a dead-letter file",
                                "list the runs with 'runi quarantine list'"));
    }

    private RunRecord ofFile(PipelineSource pipeline, Path file) {
        String run = first(file).run();
        if (!run.matches("[A-Za-z0-9-]+")) {
            throw notAQueue(file);
        }
        return new PastRuns(context).find(run).orElseGet(() -> unknown(pipeline, run, file));
    }

    private static DeadLetter first(Path file) {
        try (BufferedReader lines = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
            String line = lines.readLine();
            if (line != null) {
                return DeadLetter.parse(line);
            }
        } catch (IOException | IllegalArgumentException e) {
            // The file has another format, which is reported below.
        }
        throw notAQueue(file);
    }

    private static RuntimeException notAQueue(Path file) {
        return ServiceError.NO_REJECTED_ROWS.exception(
                "'"
                        + file
                        + "' contains no rejected rows of a run, expected one JSON object per line",
                "specify the file in the scenario's @dlq");
    }

    /** Creates a record for a run that is known only from the file. */
    private RunRecord unknown(PipelineSource pipeline, String run, Path file) {
        if (!pipeline.given()) {
            throw ServiceError.RUN_UNKNOWN.exception(
                    "run '" + run + "', which rejected the rows, was not found",
                    "specify its pipeline with --dag, or with --scenario and --contract");
        }
        try {
            DagArchive archive = registry.get().admitOne(context.caller(), pipeline).archive();
            String herd = archive.dag().herd();
            return new RunRecord(
                    run,
                    herd.isEmpty() ? context.barn().image().unnamed().getFirst().name() : herd,
                    archive.dag().scenario(),
                    archive.digest(),
                    List.of(),
                    Files.getLastModifiedTime(file).toInstant(),
                    RunStatus.COMPLETED,
                    List.of(),
                    null);
        } catch (IOException e) {
            throw AtomicFile.unreadable(file.toString(), e);
        }
    }

    private void store(String run, Path file) {
        Path stored = DeadLetterQueue.stored(context.kernel(), run);
        // The replicated copy prevails over the file, because an erasure may have changed only it.
        context.replica()
                .change(
                        List.of(stored),
                        () -> {
                            adopt(run, file, stored);
                            return stored;
                        });
    }

    private void adopt(String run, Path file, Path stored) {
        try {
            if (!Files.exists(stored)) {
                Ownership.createDirectories(DeadLetterQueue.folder(context.kernel()));
                Path copy = stored.resolveSibling("." + run + ".adopting");
                AtomicFiles.replace(
                        stored,
                        copy,
                        it ->
                                Ownership.inherit(
                                        Files.copy(file, it, StandardCopyOption.REPLACE_EXISTING)));
            } else if (Files.mismatch(stored, file) >= 0) {
                throw QuarantineError.BAD_CORRECTION.exception(
                        "'" + file + "' has changed since run '" + run + "' wrote it",
                        "if you corrected it, run 'runi quarantine fix "
                                + run
                                + " --file "
                                + file
                                + "'");
            }
        } catch (IOException e) {
            throw AtomicFile.unwritable(stored.toString(), e);
        }
    }
}
