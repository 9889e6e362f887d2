package io.runink.cli.compliance;

import io.runink.api.error.ExitStatus;
import io.runink.cli.command.Session;
import io.runink.cli.console.Console;
import io.runink.json.Json;
import io.runink.service.compliance.SignedReport;
import io.runink.servicekit.file.AtomicFile;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The option that specifies a file for signed evidence. */
final class EvidenceOption {

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Also write the signed report to this file.")
    String out = "";

    /** Prints a report, writes its evidence if requested, and returns the exit status. */
    <R extends SignedReport> int respond(Session session, R report, Consumer<R> screen) {
        if (!out.isEmpty()) {
            AtomicFile.write(
                    session.folders().file(out), out, Json.pretty(report.evidence()) + "\n");
        }
        Console console = session.console();
        console.answer(
                report,
                () -> {
                    screen.accept(report);
                    if (!out.isEmpty()) {
                        console.line("Wrote the evidence to '" + out + "',");
                        console.line(
                                "signed with key "
                                        + report.evidence().signatures().getFirst().keyid());
                    }
                });
        return report.passed() ? 0 : ExitStatus.FINDINGS.code();
    }
}
