package io.runink.cli.remote;

import io.runink.api.error.RuninkException;
import io.runink.cli.command.HelpOption;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lists, selects and removes the servers that the user has signed in to. */
@Command(
        name = "context",
        addMethodSubcommands = false,
        description = "Manage the servers that you have signed in to.",
        synopsisSubcommandLabel = "(list | use | remove)",
        footerHeading = "%nExample:%n",
        footer = "  runi context use runink.example.com")
public final class ContextCommand {

    @Mixin HelpOption help = new HelpOption();

    private final Session session;

    public ContextCommand(Session session) {
        this.session = session;
    }

    private Path file() {
        return Contexts.file(session.environment());
    }

    @Command(
            name = "list",
            description = "List the servers and when your sessions expire.",
            footer = "  runi context list")
    int list(@Mixin StandardOptions standard) {
        Contexts all = Contexts.read(file());
        List<Map<String, Object>> servers = new ArrayList<>();
        all.servers()
                .forEach((name, it) ->
                        servers.add(
                                Map.of(
                                        "name", name,
                                        "url", it.url(),
                                        "user", it.user(),
                                        "ends", it.ends(),
                                        "current", name.equals(all.current()))));
        Console console = session.console();
        return session.answer(
                Map.of("contexts", servers),
                () -> {
                    if (servers.isEmpty()) {
                        console.line(
                                "You are not signed in to any server. Sign in with 'runi login"
                                        + " URL'.");
                        return;
                    }
                    Table table = new Table("", "SERVER", "URL", "USER", "SIGNED IN UNTIL");
                    Instant now = Instant.now();
                    all.servers()
                            .forEach((name, it) ->
                                    table.row(
                                            name.equals(all.current()) ? "*" : "",
                                            name,
                                            it.url(),
                                            it.user(),
                                            it.ends().isAfter(now)
                                                    ? it.ends().toString()
                                                    : "over"));
                    table.print(console.out(), "");
                });
    }

    @Command(
            name = "use",
            description = "Select the server that 'runi login' uses when no URL is specified.",
            footer = "  runi context use runink.example.com")
    int use(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "NAME", description = "Server name, from 'runi context list'.")
                    String name) {
        Contexts all = Contexts.read(file());
        all.with(name, all.server(name)).write(file());
        return session.answer(
                Map.of("current", name), "'runi login' now defaults to " + name + ".");
    }

    @Command(
            name = "remove",
            description = "Sign out of a server and remove it from the list.",
            footer = "  runi context remove runink.example.com")
    int remove(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "NAME", description = "Server name, from 'runi context list'.")
                    String name) {
        Contexts all = Contexts.read(file());
        Contexts.Context server = all.server(name);
        all.without(name).write(file());
        boolean told = signedOut(server);
        String end =
                told
                        ? "You are signed out of " + name + "."
                        : ("%s did not respond and was removed from the list. The session on that"
                                        + " server expires at %s.")
                                .formatted(name, server.ends());
        return session.answer(Map.of("removed", name, "signedOut", told), end);
    }

    private static boolean signedOut(Contexts.Context context) {
        try (RemoteServer server = new RemoteServer(context.url(), context.ca())) {
            server.signOut(context.session());
            return true;
        } catch (RuninkException e) {
            return false;
        }
    }
}
