package io.runink.cli.scenario;

import io.runink.api.audit.Auditor;
import io.runink.cli.command.IsolationOption;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.console.NumberFormatter;
import io.runink.cli.console.Table;
import io.runink.service.golden.GoldenTests;
import io.runink.servicekit.file.AtomicFile;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks a scenario, its contracts and data against each other. */
@Command(
        name = "audit",
        description = {
            "Check a scenario and its contracts against each other and against data.",
            "",
            "The data passes through the real steps, but nothing is written. Exits with status 1"
                    + " if there is a finding that the author should fix. A row that a rule"
                    + " correctly rejects is not a finding."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  runi audit --scenario features/orders.dsl --contract contracts/Orders.java \\",
            "    --golden golden/orders.json",
            "  runi audit --scenario features/orders.dsl --contract contracts/Orders.java \\",
            "    --golden golden/orders.json --junit audit.xml --html audit.html"
        })
public final class AuditCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();
    @Mixin CompilationOptions options = new CompilationOptions();

    @Mixin ParameterOptions parameters = new ParameterOptions();

    @Option(
            names = "--golden",
            paramLabel = "IN",
            required = true,
            description = "Input data. Labels are read from IN.labels.jsonl if it exists.")
    String golden = "";

    @Mixin IsolationOption isolation = new IsolationOption();

    @Option(
            names = "--junit",
            paramLabel = "FILE",
            description = "Also write the report as JUnit XML.")
    @Nullable String junit;

    @Option(names = "--html", paramLabel = "FILE", description = "Also write the report as HTML.")
    @Nullable String html;

    private final Session session;

    public AuditCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        GoldenTests.AuditResult result =
                session.need(GoldenTests.class)
                        .audit(
                                session.caller(),
                                new GoldenTests.AuditRequest(
                                        options.request(session),
                                        session.folders().input(golden),
                                        isolation.level(),
                                        parameters.values()));
        Auditor auditor = session.need(Auditor.class);
        Auditor.Report report = result.report();
        write(junit, () -> auditor.junit(report));
        write(html, () -> auditor.html(report));
        session.console().answer(result, () -> print(report));
        return report.findings().isEmpty() ? 0 : 1;
    }

    private void write(@Nullable String named, Supplier<String> content) {
        if (named != null) {
            AtomicFile.write(session.folders().file(named), named, content.get());
        }
    }

    private void print(Auditor.Report report) {
        Console console = session.console();
        NumberFormatter numbers = console.numbers();
        console.line(
                "Audited "
                        + numbers.count(report.rows(), "row")
                        + ": "
                        + numbers.count(report.accepted())
                        + " accepted, "
                        + numbers.count(report.rejected())
                        + " rejected"
                        + (report.labelled() ? ", compared with their labels." : "."));
        if (!report.coverage().isEmpty()) {
            console.line("");
            Table table = new Table("CONTRACT", "RULE", " VIOLATED", " LABELED");
            for (Auditor.Coverage line : report.coverage()) {
                table.row(
                        line.contract(),
                        line.rule(),
                        numbers.count(line.violated()),
                        line.expected() < 0 ? "-" : numbers.count(line.expected()));
            }
            table.print(console.out(), "  ");
        }
        console.line("");
        if (report.findings().isEmpty()) {
            console.line("No findings.");
            return;
        }
        console.line(numbers.count(report.findings().size(), "finding") + ":");
        report.findings().forEach(finding -> console.line("  " + finding.text()));
    }
}
