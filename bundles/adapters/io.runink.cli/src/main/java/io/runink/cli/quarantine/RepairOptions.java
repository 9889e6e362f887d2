package io.runink.cli.quarantine;

import io.runink.cli.command.Folders;
import io.runink.cli.command.Session;
import io.runink.cli.scenario.PipelineOptions;
import io.runink.service.quarantine.QuarantineService.RepairRequest;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Selects rejected rows, and specifies how to repair them. */
public final class RepairOptions {

    @Parameters(
            paramLabel = "ID|FILE",
            description =
                    "ID or unique ID prefix of the run that rejected the rows, or a dead-letter"
                            + " file.")
    String of = "";

    @Mixin RowSelectionOptions rows = new RowSelectionOptions();

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description =
                    "File of corrected rows, in the format that 'runi quarantine ID' prints; '-'"
                            + " for standard input. Only these rows are selected. Values that you"
                            + " did not edit, including masked ones, are taken from the source.")
    @Nullable String file;

    @Option(
            names = "--set",
            paramLabel = "COLUMN = EXPRESSION",
            description =
                    "Set a column of the selected rows to a CEL expression, which is evaluated on"
                            + " the source row. Repeatable.")
    List<String> set = new ArrayList<>();

    @Option(
            names = "--unchanged",
            description =
                    "Treat the sources as unchanged even if their files were rewritten after the"
                            + " run, for example by a copy or a restore from backup. Rows of an"
                            + " external system are then found by their unmasked values alone.")
    boolean unchanged;

    @Option(
            names = "--overwrite-newer",
            description =
                    "Proceed even if a later run may have written the same dataset. The replay"
                            + " overwrites that run's rows if it has the same keys or replaces"
                            + " the dataset.")
    boolean overwriteNewer;

    @Mixin PipelineOptions pipeline = new PipelineOptions();

    public RepairRequest request(Session session) {
        Folders folders = session.folders();
        boolean piped = "-".equals(file);
        return new RepairRequest(
                of,
                folders.existingFile(of).isPresent() ? folders.input(of) : null,
                rows.filter(),
                set,
                piped ? List.of(standardInput(session)) : List.of(),
                file == null || piped ? null : folders.input(file),
                unchanged,
                overwriteNewer,
                pipeline.source(session));
    }

    private static String standardInput(Session session) {
        try {
            return new String(session.in().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw AtomicFile.unreadable("standard input", e);
        }
    }
}
