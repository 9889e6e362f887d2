package io.runink.cli.server;

import io.runink.api.error.PlainText;
import io.runink.cli.command.HelpOption;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.service.Quantities;
import io.runink.service.cluster.RuntimeService;
import io.runink.service.cluster.RuntimeService.LockedRuntime;
import io.runink.service.cluster.RuntimeService.RuntimeList;
import io.runink.service.cluster.RuntimeService.RuntimeRequest;
import io.runink.service.cluster.RuntimeService.RuntimeSummary;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Locks, builds and lists runtimes. */
@Command(
        name = "runtime",
        addMethodSubcommands = false,
        description = "Lock and build the conda or Python environments of programs.",
        synopsisSubcommandLabel = "(lock | build | list)",
        footerHeading = "%nExample:%n",
        footer = "  runi runtime list")
public final class RuntimeCommand {

    @Mixin HelpOption help = new HelpOption();

    private final Session session;
    private final Console console;

    public RuntimeCommand(Session session) {
        this.session = session;
        this.console = session.console();
    }

    private RuntimeService service() {
        return session.need(RuntimeService.class);
    }

    @Command(
            name = "lock",
            description = {
                "Choose the newest packages that match a runtime's definition.",
                "",
                "Reads runtimes/NAME.yml (conda) or runtimes/NAME.txt (pip), and writes"
                        + " runtimes/NAME.lock."
            },
            footer = "  runi runtime lock ml")
    int lock(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "NAME", description = "Runtime name.") String name) {
        LockedRuntime lock = service().lock(session.caller(), request(name));
        return answer(lock, lock.changed() ? "Wrote " + lock.file() : lock.file() + " is current");
    }

    @Command(
            name = "build",
            description = "Build a locked runtime on this node, instead of during its first run.",
            footer = "  runi runtime build ml")
    int build(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "NAME", description = "Runtime name.") String name) {
        LockedRuntime lock = service().build(session.caller(), request(name));
        return answer(
                lock, "Runtime '" + name + (lock.changed() ? "' is built" : "' was already built"));
    }

    @Command(
            name = "list",
            description = "List the runtimes of the workspace, and those built on this node.",
            footer = "  runi runtime list")
    int list(@Mixin StandardOptions standard) {
        RuntimeList list = service().list(session.caller());
        return session.answer(list, () -> print(list));
    }

    private RuntimeRequest request(String name) {
        return new RuntimeRequest(
                name,
                line -> {
                    console.err().println(PlainText.line(line));
                    console.err().flush();
                });
    }

    private int answer(LockedRuntime lock, String text) {
        String packages = lock.packages() + (lock.packages() == 1 ? " package" : " packages");
        return session.answer(lock, text + ": " + packages + ".");
    }

    private void print(RuntimeList list) {
        if (list.runtimes().isEmpty()) {
            console.line("No runtimes are defined or built.");
            return;
        }
        Table table = new Table("NAME", "STATE", "LOCK", " SIZE", "LAST USED", "HERDS");
        for (RuntimeSummary it : list.runtimes()) {
            table.row(
                    it.name(),
                    it.state(),
                    it.digest().isEmpty() ? "-" : it.digest().substring(7, 19),
                    it.used() == null ? "-" : Quantities.bytes(it.bytes()),
                    it.used() == null ? "-" : it.used().truncatedTo(ChronoUnit.SECONDS).toString(),
                    it.herds().isEmpty() ? "not granted" : String.join(", ", it.herds()));
        }
        table.print(console.out(), "");
    }
}
