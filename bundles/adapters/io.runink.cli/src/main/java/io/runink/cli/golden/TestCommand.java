package io.runink.cli.golden;

import io.runink.api.herd.IsolationLevel;
import io.runink.cli.command.IsolationLevelConverter;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.scenario.CompilationOptions;
import io.runink.cli.scenario.ParameterOptions;
import io.runink.service.golden.GoldenTests;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs the golden tests of a scenario file. */
@Command(
        name = "test",
        description = {
            "Run scenarios on committed inputs and compare the results with the expected outputs.",
            "",
            "A scenario with @golden(\"directory\") is a test. The directory contains"
                    + " a file such as in/NAME.csv for each source (a source without one reads"
                    + " its usual URI) and out/NAME.json, in JSON Lines format, for sinks and"
                    + " the dead-letter queue."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  runi test --scenario features/orders.dsl",
            "  runi test --scenario features/orders.dsl --update"
        })
public final class TestCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();

    @Mixin CompilationOptions options = new CompilationOptions();

    @Mixin ParameterOptions parameters = new ParameterOptions();

    @Option(
            names = "--golden",
            paramLabel = "DIR",
            description = "Golden directory, if the file contains a single scenario.")
    @Nullable String folder;

    @Option(
            names = "--update",
            description =
                    "Show the differences, then save the actual output as the expected output.")
    boolean update;

    @Option(
            names = "--isolation",
            paramLabel = "LEVEL",
            converter = IsolationLevelConverter.class,
            description =
                    "Isolation level: full, sandbox, process or none (default: the level that the"
                            + " herd requires).")
    @Nullable IsolationLevel isolation;

    @Option(
            names = "--partition",
            paramLabel = "PARTITION",
            description =
                    "Partition that fills {day}, {hour} and {month} (default: the first hour of"
                            + " 2026).")
    String partition = "";

    private final Session session;

    public TestCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        GoldenScreen screen = new GoldenScreen(session);
        GoldenTests.GoldenRequest request =
                new GoldenTests.GoldenRequest(
                        options.request(session),
                        folder == null ? null : session.folders().input(folder),
                        update,
                        "true".equals(session.environment().get("CI")),
                        isolation,
                        partition,
                        parameters.values(),
                        screen::show);
        GoldenTests.GoldenReport report =
                session.need(GoldenTests.class).test(session.caller(), request);
        session.console().answer(report, () -> screen.end(report.tests()));
        return report.tests().stream().mapToInt(GoldenScreen::exit).max().orElse(0);
    }
}
