package io.runink.cli;

import java.lang.reflect.Method;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * Adds the subcommands of a command that declares {@code addMethodSubcommands = false}. Building
 * all of them by reflection takes longer than most requests do, and a request needs only one.
 */
final class Subcommands {

    private Subcommands() {}

    /**
     * Builds a command with the named subcommand. If it has none of that name, it gets all of them,
     * which its help and its error messages list.
     */
    static CommandLine build(Object command, String name) {
        CommandLine line = new CommandLine(command);
        if (!line.getCommandSpec().isAddMethodSubcommands()) {
            List<Method> all = CommandLine.getCommandMethods(command.getClass(), null);
            List<Method> named =
                    all.stream()
                            .filter(it -> it.getAnnotation(Command.class).name().equals(name))
                            .toList();
            (named.isEmpty() ? all : named).forEach(it -> line.addSubcommand(subcommand(it)));
        }
        return line;
    }

    /** A footer without a heading of its own is an example. */
    private static CommandLine subcommand(Method method) {
        CommandLine line = new CommandLine(method);
        var usage = line.getCommandSpec().usageMessage();
        if (usage.footer().length > 0 && usage.footerHeading().isEmpty()) {
            usage.footerHeading("%nExample:%n");
        }
        return line;
    }
}
