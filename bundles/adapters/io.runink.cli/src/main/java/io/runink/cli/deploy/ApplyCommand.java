package io.runink.cli.deploy;

import io.runink.api.herd.Environment;
import io.runink.api.herd.EnvironmentFile;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.plan.ProjectOptions;
import io.runink.json.Json;
import io.runink.service.ServiceError;
import io.runink.service.deploy.ApplyError;
import io.runink.service.deploy.ProjectService;
import io.runink.service.deploy.ProjectService.ApplyRequest;
import io.runink.service.deploy.ProjectService.ApplyResult;
import io.runink.service.deploy.ProjectService.ApplyUpload;
import io.runink.service.deploy.ProjectService.RollbackRequest;
import io.runink.service.herd.HerdService;
import io.runink.service.plan.ProjectBundle;
import io.runink.service.plan.ProjectPlan;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code runi apply}. */
@Command(
        name = "apply",
        description = {
            "Deploy all scenarios that have a trigger, in one step.",
            "",
            "Changes the deployments, connections and parameter defaults of the environment's herd:"
                    + " all of them, or none. The server repeats the checks of 'runi plan', and"
                    + " rejects a plan that is stale."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  runi apply plan.json --prune",
            "  runi apply --env prod",
            "  runi apply --env prod --back"
        })
public final class ApplyCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();
    @Mixin ProjectOptions options = new ProjectOptions();

    @Parameters(
            paramLabel = "PLAN",
            arity = "0..1",
            description = "File that 'runi plan --out' wrote for this workspace.")
    @Nullable String file;

    @Option(
            names = "--prune",
            description = "Remove the project's deployments whose scenarios or triggers are gone.")
    boolean prune;

    @Option(names = "--back", description = "Undo the last apply. Data is not rolled back.")
    boolean back;

    /** With this and the following options, a remote server executes the command for a client. */
    @Option(names = "--compiled", hidden = true)
    @Nullable String compiled;

    @Option(names = "--revision", hidden = true)
    String revision = "";

    @Option(names = "--herd", hidden = true)
    String herd = "";

    @Option(names = "--project", hidden = true)
    String project = "";

    private final Session session;

    public ApplyCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        if (back && (file != null || compiled != null || prune)) {
            throw ServiceError.WRONG_USAGE.exception(
                    "option '--back' takes neither a plan nor '--prune'",
                    "use 'runi apply --env NAME --back'");
        }
        ApplyResult result;
        if (compiled != null) {
            result =
                    projects()
                            .applyFile(
                                    session.caller(),
                                    new ApplyUpload(
                                            session.folders().input(compiled), revision, prune));
        } else {
            result = back ? rollBack() : apply();
        }
        return session.answer(
                result, () -> ApplyScreen.lines(result, back).forEach(session.console()::line));
    }

    private ApplyResult apply() {
        ProjectPlan plan = file == null ? null : read(file);
        EnvironmentFile environment = plan == null ? selected() : environment(plan);
        ProjectBundle bundle =
                options.compile(session.in(environment.herd(), environment), environment);
        if (plan != null && !plan.bundle().equals(bundle.digest())) {
            throw ApplyError.OTHER_WORKSPACE.exception(
                    "the workspace differs from the one that '" + file + "' was made for",
                    (plan.commit().isEmpty() ? "" : "check out commit " + plan.commit() + ", or ")
                            + "run 'runi plan' again");
        }
        if (plan != null) {
            plan.requireTried(options.accepted());
        }
        String seen = plan == null ? "" : plan.revision();
        List<String> words =
                new ArrayList<>(
                        List.of(
                                "apply",
                                "--json",
                                "--compiled=" + ProjectOptions.FILE,
                                "--revision=" + seen));
        if (prune) {
            words.add("--prune");
        }
        return ProjectOptions.remote(session, environment, words, bundle, ApplyResult.class)
                .orElseGet(() ->
                        projects().apply(session.caller(), new ApplyRequest(bundle, seen, prune)));
    }

    private ApplyResult rollBack() {
        if (!session.workspace().local()) {
            return projects()
                    .rollBack(
                            session.caller(),
                            new RollbackRequest(herd, project, options.accepted()));
        }
        EnvironmentFile it = selected();
        List<String> words =
                new ArrayList<>(
                        List.of(
                                "apply",
                                "--back",
                                "--json",
                                "--herd=" + it.herd(),
                                "--project=" + it.project()));
        options.accepted().forEach(id -> words.add("--accept=" + id));
        return ProjectOptions.remote(session, it, words, null, ApplyResult.class)
                .orElseGet(() ->
                        projects()
                                .rollBack(
                                        session.caller(),
                                        new RollbackRequest(
                                                it.herd(), it.project(), options.accepted())));
    }

    /** The default is not selected in advance, because a plan specifies its own environment. */
    private EnvironmentFile selected() {
        boolean byDefault =
                session.selected().isEmpty()
                        && session.workspace().local()
                        && EnvironmentFile.names(session.workspace().root())
                                .contains(Environment.DEFAULT);
        return byDefault ? named(Environment.DEFAULT) : ProjectOptions.environment(session);
    }

    private EnvironmentFile environment(ProjectPlan plan) {
        EnvironmentFile environment = session.selected().orElseGet(() -> named(plan.environment()));
        if (!environment.name().equals(plan.environment())) {
            throw ApplyError.OTHER_WORKSPACE.exception(
                    "'%s' is a plan for environment '%s', but '%s' is selected"
                            .formatted(file, plan.environment(), environment.name()),
                    "omit --env and RUNI_ENV, or create a plan for that environment");
        }
        return environment;
    }

    private EnvironmentFile named(String name) {
        return session.need(HerdService.class)
                .environment(session.caller(), new HerdService.EnvironmentName(name));
    }

    private ProjectPlan read(String name) {
        try {
            ProjectPlan plan =
                    Json.read(
                            Files.readAllBytes(session.folders().input(name).path()),
                            ProjectPlan.class);
            if (!plan.revision().isEmpty()) {
                return plan;
            }
        } catch (IOException e) {
            throw AtomicFile.unreadable(name, e);
        } catch (IllegalArgumentException e) {
            // Reported below.
        }
        throw ApplyError.NO_PLAN.exception(
                "'" + name + "' is not a plan", "create one with 'runi plan --out " + name + "'");
    }

    private ProjectService projects() {
        return session.need(ProjectService.class);
    }
}
