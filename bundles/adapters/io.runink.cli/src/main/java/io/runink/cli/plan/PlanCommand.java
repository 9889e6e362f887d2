package io.runink.cli.plan;

import io.runink.api.error.ExitStatus;
import io.runink.api.herd.EnvironmentFile;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.json.Json;
import io.runink.service.ServiceError;
import io.runink.service.plan.PlanService;
import io.runink.service.plan.ProjectBundle;
import io.runink.service.plan.ProjectPlan;
import io.runink.servicekit.file.AtomicFile;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code runi plan}. */
@Command(
        name = "plan",
        description = {
            "Show what applying this workspace would change and break.",
            "",
            "Compiles all scenarios, and compares those that have a trigger with the deployments"
                    + " of the environment's herd. Changes nothing unless --try or --propose is"
                    + " specified. Exits with status 1 if the plan cannot be applied."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  runi plan --env prod", "  runi plan --env prod --try --out plan.json"})
public final class PlanCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();
    @Mixin ProjectOptions project = new ProjectOptions();

    @Option(
            names = "--try",
            description =
                    "Run the old and new DAGs of changed deployments without publishing, and"
                            + " compare their outputs.")
    boolean tried;

    @Option(names = "--propose", description = "Request the approvals that weaker masks require.")
    boolean propose;

    @Option(names = "--prune", description = "Plan for 'runi apply --prune'.")
    boolean prune;

    @Option(names = "--markdown", description = "Print the plan for a pull request.")
    boolean markdown;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Also write the plan to this file, for 'runi apply'.")
    @Nullable String out;

    /** The upload of a client, with which a remote server executes this command. */
    @Option(names = "--compiled", hidden = true)
    @Nullable String compiled;

    private final Session session;

    public PlanCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        Console console = session.console();
        if (markdown && console.json()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "options '--markdown' and '--json' are mutually exclusive",
                    "use --out FILE to get JSON in addition to Markdown");
        }
        ProjectPlan plan =
                compiled == null
                        ? plan(ProjectOptions.environment(session))
                        : session.need(PlanService.class)
                                .planFile(
                                        session.caller(),
                                        new PlanService.PlanUpload(
                                                session.folders().input(compiled),
                                                tried,
                                                propose,
                                                prune));
        if (out != null) {
            AtomicFile.write(
                    session.folders().file(out), out, Json.pretty(plan.withoutRows()) + "\n");
        }
        console.answer(
                plan,
                () ->
                        (markdown ? PlanScreen.markdown(plan) : PlanScreen.text(plan))
                                .forEach(console::line));
        return plan.blocked() ? ExitStatus.FINDINGS.code() : 0;
    }

    private ProjectPlan plan(EnvironmentFile environment) {
        ProjectBundle bundle = project.compile(session, environment);
        List<String> words =
                new ArrayList<>(List.of("plan", "--json", "--compiled=" + ProjectOptions.FILE));
        if (tried) {
            words.add("--try");
        }
        if (prune) {
            words.add("--prune");
        }
        if (propose) {
            words.add("--propose");
        }
        return ProjectOptions.remote(session, environment, words, bundle, ProjectPlan.class)
                .orElseGet(() ->
                        session.need(PlanService.class)
                                .plan(
                                        session.caller(),
                                        new PlanService.PlanRequest(
                                                bundle, tried, propose, prune)));
    }
}
