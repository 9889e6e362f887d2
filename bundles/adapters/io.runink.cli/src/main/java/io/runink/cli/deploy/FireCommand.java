package io.runink.cli.deploy;

import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.service.deploy.DeploymentService;
import io.runink.service.deploy.DeploymentService.HookRequest;
import io.runink.service.deploy.DeploymentService.HookResult;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Calls a hook, which starts the deployments that use it as a trigger. */
@Command(
        name = "fire",
        description = {
            "Trigger the deployments that wait for a hook.",
            "",
            "The key identifies the event. Repeating a key starts nothing and prints the earlier"
                    + " run."
        },
        footerHeading = "%nExample:%n",
        footer = "  runi fire orders-loaded --key 2027-03-28")
public final class FireCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();

    @Parameters(
            paramLabel = "HOOK",
            description = "Hook name, as passed to 'runi deploy --on-hook'.")
    String hook = "";

    @Option(
            names = "--key",
            paramLabel = "K",
            required = true,
            description = "Key that identifies the event, such as an order ID or a date.")
    String key = "";

    @Option(names = "--again", description = "Start a run even if the key was used before.")
    boolean again;

    @Option(
            names = "--herd",
            paramLabel = "H",
            description = "Herd of the deployments, if several herds use the hook.")
    String herd = "";

    private final Session session;

    public FireCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        HookRequest request = new HookRequest(herd, hook, key, again);
        HookResult result = session.need(DeploymentService.class).fire(session.caller(), request);
        return session.answer(result, () -> print(result));
    }

    private void print(HookResult result) {
        result.deployments()
                .forEach((name, call) ->
                        session.console()
                                .line(
                                        call.run() == null
                                                ? "Triggered "
                                                        + name
                                                        + "; 'runi why "
                                                        + name
                                                        + "' shows its run"
                                                : name
                                                        + " already has run "
                                                        + call.run()
                                                        + " for this key; use --again to start"
                                                        + " another"));
        if (!result.server()) {
            session.console().line("No server is running. Start one with 'runi server start'.");
        }
    }
}
