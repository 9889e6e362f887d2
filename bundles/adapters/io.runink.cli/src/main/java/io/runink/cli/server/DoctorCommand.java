package io.runink.cli.server;

import io.runink.api.herd.IsolationLevel;
import io.runink.cli.command.DurationConverter;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.dataset.ConnectionCheck;
import io.runink.service.cluster.DiagnosticsService;
import io.runink.service.cluster.DiagnosticsService.CheckList;
import io.runink.service.cluster.DiagnosticsService.EngineTest;
import io.runink.service.cluster.DiagnosticsService.IsolationChecks;
import io.runink.service.cluster.DiagnosticsService.MachineChecks;
import io.runink.spi.isolation.Capabilities;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks what this machine supports, and suggests remedies. */
@Command(
        name = "doctor",
        description = {
            "Check this machine's capabilities and suggest fixes.",
            "",
            "Exits with status 0 if pipelines can run at isolation level sandbox or full,"
                    + " otherwise with 1. With --connect, exits with status 0 if a slice can"
                    + " reach and access that system."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  runi doctor",
            "  runi doctor --isolation",
            "  runi doctor --connect 'postgres://{shop}' --changes",
            "  runi doctor --connect postgres://db.example.org/shop --user reader --secret shop"
        })
public final class DoctorCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();

    @Mixin ConnectionCheck connection = new ConnectionCheck();

    @Option(names = "--isolation", description = "Test each isolation mechanism separately.")
    boolean isolation;

    @Option(
            names = "--sign-in",
            description =
                    "Test the requirements for signing in over the network, and show recent"
                            + " attempts.")
    boolean signIn;

    @Option(
            names = "--on",
            paramLabel = "ENGINE",
            description =
                    "Submit a test job to this engine. The job checks Java and the"
                            + " shared directory on the engine's machines.")
    @Nullable String engine;

    @Option(
            names = "--within",
            paramLabel = "TIME",
            defaultValue = "2m",
            converter = DurationConverter.class,
            description = "With --on: how long to wait for the engine (default: ${DEFAULT-VALUE}).")
    Duration within = Duration.ofMinutes(2);

    private final Session session;

    public DoctorCommand(Session session) {
        this.session = session;
    }

    private DiagnosticsService service() {
        return session.need(DiagnosticsService.class);
    }

    @Override
    public Integer call() {
        String name = engine;
        if (signIn) {
            return answer(service().signIn(session.caller()));
        }
        if (name != null) {
            return answer(service().engine(session.caller(), new EngineTest(name, within)));
        }
        if (connection.wanted()) {
            return connection.run(session);
        }
        Console console = session.console();
        if (isolation) {
            IsolationChecks result = service().isolation(session.caller());
            console.answer(result, () -> new DoctorScreen(console).isolation(result));
            return exit(result.machine());
        }
        MachineChecks result = service().machine(session.caller());
        console.answer(result, () -> new DoctorScreen(console).machine(result));
        return exit(result.machine());
    }

    private int answer(CheckList result) {
        Console console = session.console();
        console.answer(result, () -> new DoctorScreen(console).checks(result.checks()));
        return result.checks().stream().allMatch(Capabilities.Fact::good) ? 0 : 1;
    }

    private static int exit(Capabilities machine) {
        return machine.gives(IsolationLevel.FULL) || machine.gives(IsolationLevel.SANDBOX) ? 0 : 1;
    }
}
