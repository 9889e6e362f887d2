package io.runink.cli.run;

import io.runink.service.run.RunService.RunOutputQuery;
import picocli.CommandLine.Option;

/** The options of {@code runi runs logs}. */
final class RunOutputOptions {

    @Option(names = "--follow", description = "Show new lines until the run finishes or is held.")
    boolean follow;

    @Option(names = "--step", paramLabel = "NAME", description = "Show only this step.")
    String step = "";

    @Option(names = "--tail", paramLabel = "N", description = "Start with the last N lines.")
    int tail;

    @Option(names = "--after", paramLabel = "KEY", description = "Continue at a page's 'next'.")
    String after = "";

    RunOutputQuery query(String run) {
        return new RunOutputQuery(run, step, after, tail);
    }
}
