package io.runink.cli;

import io.runink.cli.command.HelpOption;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The top-level command. Without a subcommand, it prints the usage help. */
@Command(
        name = "runi",
        synopsisHeading = "Usage: ",
        customSynopsis = "runi COMMAND [OPTIONS]",
        description = {
            "",
            "Build data pipelines from contracts and run them in isolated processes.",
            ""
        },
        commandListHeading = "%nCommands:%n",
        footer = {
            "",
            "Example:",
            "  runi demo",
            "",
            "Run 'runi COMMAND --help' for a command's options and examples.",
            "",
            "State is stored in $RUNINK_HOME if it is set, otherwise in the nearest .runink",
            "directory in or above the current directory, otherwise in ./.runink.",
            "",
            "--env NAME or $RUNI_ENV selects environments/NAME.toml, which specifies the server,",
            "the herd and the connections. The default is dev, if that file exists.",
            "",
            "Exit status: 0 success, 1 completed with findings, 2 usage error, 3 invalid input,",
            "4 denied by policy, 5 run failed, 70 internal error."
        })
final class RootCommand implements Callable<Integer> {

    @Mixin HelpOption help = new HelpOption();

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Show the version.")
    boolean version;

    /** Accepted here too, so that a script that omits the command gets its error as JSON. */
    @Option(names = "--json", hidden = true)
    boolean json;

    @Spec CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        spec.commandLine().usage(spec.commandLine().getOut());
        return 0;
    }
}
