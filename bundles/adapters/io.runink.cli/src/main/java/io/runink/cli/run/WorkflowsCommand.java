package io.runink.cli.run;

import io.runink.cli.command.HelpOption;
import io.runink.cli.command.PageOptions;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.service.workflow.WorkflowDetail;
import io.runink.service.workflow.WorkflowService;
import io.runink.service.workflow.WorkflowService.WorkflowId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists, shows, cancels and retries workflows. */
@Command(
        name = "workflows",
        addMethodSubcommands = false,
        description = "List, inspect, cancel and retry workflows.",
        synopsisSubcommandLabel = "(list | show | cancel | retry)",
        footerHeading = "%nExample:%n",
        footer = "  runi workflows list")
public final class WorkflowsCommand {
    private static final String ID = "Workflow ID, a unique prefix, or the ID of one of its runs.";

    @Mixin HelpOption help = new HelpOption();

    private final Session session;
    private final WorkflowScreen screen;

    public WorkflowsCommand(Session session) {
        this.session = session;
        this.screen = new WorkflowScreen(session);
    }

    private WorkflowService workflows() {
        return session.need(WorkflowService.class);
    }

    @Command(
            name = "list",
            description = "List unfinished and recent workflows, newest first.",
            footer = "  runi workflows list --json")
    int list(@Mixin StandardOptions standard, @Mixin PageOptions page) {
        WorkflowService.WorkflowList list = workflows().list(session.caller(), page.request());
        return session.answer(list, () -> screen.printList(list.workflows()));
    }

    @Command(
            name = "show",
            description = "Show the state of each scenario, and why it waits or was skipped.",
            footer = "  runi workflows show 20261220-2012")
    int show(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "ID", description = ID) String id) {
        screen.answer(workflows().show(session.caller(), new WorkflowId(id)));
        return 0;
    }

    @Command(
            name = "cancel",
            description = "Cancel a workflow's runs, and start no more, not even handlers.",
            footer = "  runi workflows cancel 20261220-2012")
    int cancel(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "ID", description = ID) String id) {
        screen.answer(workflows().cancel(session.caller(), new WorkflowId(id)));
        return 0;
    }

    @Command(
            name = "retry",
            description = "Repeat the scenarios that did not complete, or whose inputs changed.",
            footer = "  runi workflows retry 20261220-2012")
    int retry(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "ID", description = ID) String id,
            @Option(names = "--detach", description = "Leave the workflow to the server, and exit.")
                    boolean detach,
            @Option(
                            names = "--from",
                            paramLabel = "SCENARIO",
                            description = "Also repeat this scenario and those after it.")
                    @Nullable List<String> from) {
        WorkflowService.WorkflowRetry workflow =
                new WorkflowService.WorkflowRetry(id, from == null ? List.of() : from);
        WorkflowDetail result =
                detach
                        ? workflows().submitRetry(session.caller(), workflow)
                        : workflows().retry(session.caller(), workflow);
        screen.answer(result);
        return detach ? 0 : result.exitStatus();
    }
}
