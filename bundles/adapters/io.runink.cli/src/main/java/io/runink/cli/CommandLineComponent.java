package io.runink.cli;

import io.runink.api.command.CommandLine;
import io.runink.api.command.Invocation;
import io.runink.cli.command.Folders;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.remote.RemoteCommand;
import io.runink.servicekit.Services;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Provides the command line as soon as the kernel has started. */
@Component(service = CommandLine.class)
public final class CommandLineComponent implements CommandLine {

    /** The portable client rejects other local commands, whose changes would be lost on exit. */
    private static final Set<String> PORTABLE =
            Set.of(
                    "check",
                    "plan",
                    "apply",
                    "fmt",
                    "lint",
                    "login",
                    "context",
                    "help",
                    "--version",
                    "-V");

    private final Services services;

    @Activate
    public CommandLineComponent(@Reference Services services) {
        this.services = services;
    }

    private static boolean portable(List<String> words) {
        return words.isEmpty()
                || PORTABLE.contains(words.getFirst())
                || words.stream()
                        .takeWhile(it -> !it.equals("--"))
                        .anyMatch(Set.of("--help", "-h")::contains);
    }

    /** Executes a command, locally or on the server that it specifies. */
    @Override
    public int execute(Invocation invocation) {
        Console console = Console.of(invocation, StandardOptions.json(invocation.arguments()));
        Folders folders = Folders.of(invocation.directory(), invocation.home(), invocation.files());
        Session session =
                new Session(
                        services,
                        console,
                        folders,
                        invocation.caller(),
                        invocation.in(),
                        invocation.access(),
                        invocation.environment());
        try {
            EnvironmentSelection selection = EnvironmentSelection.of(session, invocation);
            OptionalInt remote = RemoteCommand.execute(selection.forwarded(invocation), console);
            if (remote.isEmpty() && services.client() && !portable(selection.words())) {
                throw Services.serverRequired();
            }
            return remote.isPresent()
                    ? remote.getAsInt()
                    : new Commands(selection.session()).execute(selection.words());
        } catch (Throwable failure) {
            // The kernel must survive any failure of a command.
            int status = new Commands(session).failed(failure);
            console.flush();
            return status;
        }
    }
}
