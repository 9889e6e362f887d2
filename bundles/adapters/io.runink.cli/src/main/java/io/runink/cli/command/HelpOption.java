package io.runink.cli.command;

import picocli.CommandLine.Option;

/** The only option of commands that just group subcommands. */
public final class HelpOption {

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;
}
