package io.runink.cli.scenario;

import io.runink.api.dag.DagCompiler;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.ScenarioReader;
import io.runink.api.scenario.ScenarioStyle;
import io.runink.cli.command.Folders;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.service.ProblemDetail;
import io.runink.service.ServiceError;
import io.runink.servicekit.file.ScenarioFindings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reports compile errors and likely mistakes in scenario files. */
@Command(
        name = "lint",
        description = {
            "Check scenarios for compile errors and likely mistakes.",
            "",
            "Exits with status 1 if there is a finding that is not marked 'info'."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  runi lint features/orders.dsl", "  runi lint --fix features/*.dsl"})
public final class LintCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();

    @Option(
            names = "--contract",
            paramLabel = "FILE",
            description = "Contract file, as for 'compile'. Repeatable.")
    List<String> contracts = new ArrayList<>();

    @Option(
            names = "--fix",
            description =
                    "Fix whitespace and outdated spellings in place, without changing the meaning.")
    boolean fix;

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "Scenario files.")
    List<String> files = new ArrayList<>();

    private final Session session;

    public LintCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        ScenarioFiles all = new ScenarioFiles(session.folders());
        ScenarioStyle style = session.need(ScenarioStyle.class);
        List<String> fixed = new ArrayList<>();
        List<Problem> findings = new ArrayList<>();
        List<Problem> problems = new ArrayList<>();
        for (String file : files) {
            String text = all.read(file);
            Outcome<String> corrected = fix ? style.fix(file, text) : Outcome.done(text);
            if (corrected instanceof Outcome.Done<String> done && !done.value().equals(text)) {
                all.write(file, done.value());
                fixed.add(file);
                text = done.value();
            }
            try {
                findings.addAll(
                        compile(file, text).lint(style, session.folders().workspace(), file, text));
            } catch (RuninkException e) {
                problems.addAll(e.problems());
            }
        }
        if (!problems.isEmpty()) {
            throw new RuninkException(problems);
        }
        answer(findings, fixed);
        return count(findings) > 0 ? 1 : 0;
    }

    private ScenarioFindings compile(String file, String text) {
        Folders folders = session.folders();
        ScenarioFindings findings = new ScenarioFindings();
        for (Scenario scenario : session.need(ScenarioReader.class).read(file, text).orThrow()) {
            DagCompiler.Request request =
                    new DagCompiler.Request(
                            folders.fromWorkspace(file),
                            scenario.name(),
                            contracts.stream().map(folders::fromWorkspace).toList(),
                            // The environment's herd decides whether masks are required.
                            scenario.tags("herd").findAny().isPresent() ? "" : session.herd(),
                            folders.workspace());
            switch (session.need(DagCompiler.class).compile(request)) {
                case Outcome.Done<DagCompiler.Compiled> done ->
                        findings.add(done.value(), done.warnings());
                case Outcome.Refused<DagCompiler.Compiled> refused ->
                        findings.add(errors(scenario, refused.problems()));
            }
        }
        return findings;
    }

    /** Without contract files, a valid scenario fails to compile too, so that is only noted. */
    private List<Problem> errors(Scenario scenario, List<Problem> problems) {
        boolean checkable =
                !contracts.isEmpty()
                        || scenario.tags("contract").findAny().isPresent()
                        || scenario.infersContracts();
        if (checkable) {
            return problems;
        }
        List<Problem> errors = new ArrayList<>(problems);
        errors.removeIf(it -> !ScenarioFindings.aboutTrigger(it));
        errors.add(
                ServiceError.NOT_COMPILED.at(
                        scenario.place(),
                        "scenario '"
                                + scenario.name()
                                + "' was not checked for compile errors, because it names no"
                                + " contract file",
                        "add @contract(\"FILE\") to it, or specify --contract FILE"));
        return errors;
    }

    private static long count(List<Problem> findings) {
        return findings.stream().filter(ScenarioFindings::counts).count();
    }

    private void answer(List<Problem> findings, List<String> fixed) {
        Console console = session.console();
        console.answer(
                Map.of("findings", ProblemDetail.of(findings), "fixed", fixed),
                () -> {
                    fixed.forEach(file -> console.line("Fixed: " + file));
                    for (Problem finding : findings) {
                        console.line(
                                (ScenarioFindings.counts(finding) ? "" : "info ") + finding.text());
                    }
                    long counted = count(findings);
                    console.line(
                            counted == 0
                                    ? "No findings."
                                    : console.numbers().count(counted, "finding") + ".");
                });
    }
}
