package io.runink.cli.access;

import io.runink.api.access.Action;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.service.access.IdentityService;
import io.runink.service.access.IdentityService.Identity;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows the caller's identity and rights. */
@Command(
        name = "whoami",
        description = "Show your identity and your permissions in each herd.",
        footerHeading = "%nExample:%n",
        footer = "  runi whoami --as alice@example.com")
public final class WhoAmICommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();

    private final Session session;

    public WhoAmICommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        Identity identity = session.need(IdentityService.class).whoAmI(session.caller());
        return session.answer(identity, () -> print(identity));
    }

    private void print(Identity who) {
        Console console = session.console();
        if (who.owner()) {
            console.line("You are the owner of this home and have all permissions.");
            return;
        }
        console.line(
                "You are "
                        + who.name()
                        + (who.groups().isEmpty()
                                ? "."
                                : ", in " + String.join(", ", who.groups()) + "."));
        if (who.herds().isEmpty()) {
            console.line("You have no access to any herd. Ask a policy administrator for access.");
            return;
        }
        Table table = new Table("HERD", "PERMISSIONS");
        for (String herd : who.herds()) {
            Map<String, String> denied = who.refused().getOrDefault(herd, Map.of());
            table.row(
                    herd,
                    Arrays.stream(Action.values())
                            .filter(it -> it != Action.RUN_WORK)
                            .map(Action::text)
                            .filter(it -> !denied.containsKey(it))
                            .collect(Collectors.joining(", ")));
        }
        table.print(console.out(), "  ");
    }
}
