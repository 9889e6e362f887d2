package io.runink.cli.plugin;

import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.cli.command.HelpOption;
import io.runink.cli.command.PageOptions;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.golden.GoldenScreen;
import io.runink.cli.plugin.project.DevelopmentLoop;
import io.runink.cli.plugin.project.ProjectGenerator;
import io.runink.service.ProblemDetail;
import io.runink.service.ServiceError;
import io.runink.service.plugin.PluginService;
import io.runink.service.plugin.PluginService.CanaryResult;
import io.runink.service.plugin.PluginService.CanaryUpdate;
import io.runink.service.plugin.PluginService.ChangedPlugin;
import io.runink.service.plugin.PluginService.DescribedPlugin;
import io.runink.service.plugin.PluginService.FoundPlugins;
import io.runink.service.plugin.PluginService.InstalledPlugin;
import io.runink.service.plugin.PluginService.PinRequest;
import io.runink.service.plugin.PluginService.PinnedPlugin;
import io.runink.service.plugin.PluginService.PluginList;
import io.runink.service.plugin.PluginService.PluginName;
import io.runink.service.plugin.PluginService.PluginSearch;
import io.runink.service.plugin.PluginService.UnpinnedPlugin;
import io.runink.service.plugin.PluginService.VerifiedPlugin;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages plugins, and generates and develops new ones. */
@Command(
        name = "plugin",
        addMethodSubcommands = false,
        description = "Manage plugins without stopping pipelines, or develop a new plugin.",
        synopsisSubcommandLabel =
                "(list | show | search | install | verify | update | rollback | remove | pin |"
                        + " unpin | new | dev)",
        footerHeading = "%nExample:%n",
        footer = "  runi plugin list")
public final class PluginCommand {

    @Mixin HelpOption help = new HelpOption();

    private final Session session;

    public PluginCommand(Session session) {
        this.session = session;
    }

    private PluginService plugins() {
        return session.need(PluginService.class);
    }

    private PluginScreen screen() {
        return new PluginScreen(session.console());
    }

    private PluginName resolve(String nameOrFile) {
        return new PluginName(session.folders().plugin(nameOrFile));
    }

    @Command(
            name = "new",
            description = {
                "Create a plugin project with a test and a sample pipeline.",
                "",
                "The project builds with Maven as generated; its compile dependencies ship with"
                        + " Runink."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi plugin new connector my-source",
                "  runi plugin new check my-check --package com.acme"
            })
    int make(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "KIND", description = "connector, check or step.") String kind,
            @Parameters(
                            paramLabel = "NAME",
                            description =
                                    "URI scheme or check kind. Also the name of the project"
                                            + " directory.")
                    String name,
            @Option(
                            names = "--package",
                            paramLabel = "PACKAGE",
                            defaultValue = "com.example",
                            description = "Java package prefix (default: ${DEFAULT-VALUE}).")
                    String group) {
        return new ProjectGenerator(session).generate(kind, name, group);
    }

    @Command(
            name = "dev",
            description = {
                "Build and install a plugin project and run its sample on every change.",
                "",
                "Shows the output rows and rule results. A failed build is not installed. Other"
                        + " nodes do not install the build. Use 'mvn package' to run the tests."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi plugin dev my-source",
                "  runi plugin dev my-source --once",
                "  runi plugin dev . --scenario ../features/orders.dsl"
            })
    int dev(
            @Mixin StandardOptions standard,
            @Parameters(
                            paramLabel = "DIR",
                            arity = "0..1",
                            defaultValue = ".",
                            description = "Project directory (default: the current directory).")
                    String folder,
            @Option(
                            names = "--scenario",
                            paramLabel = "FILE",
                            description = "Run this scenario instead of the project's sample.")
                    @Nullable String scenario,
            @Option(names = "--once", description = "Build and run once, then exit.")
                    boolean once) {
        if (session.console().json() && !once) {
            throw ServiceError.WRONG_USAGE.exception(
                    "option '--json' requires '--once'", "add '--once'");
        }
        DevelopmentLoop loop = new DevelopmentLoop(session, folder, scenario);
        return once ? loop.once() : loop.watch();
    }

    @Command(
            name = "list",
            description = "List installed plugins and those available in the distribution.",
            footer = "  runi plugin list")
    int list(@Mixin StandardOptions standard, @Mixin PageOptions part) {
        PluginList list = plugins().list(session.caller(), part.request());
        String none = "No plugins are installed or available in the distribution.";
        return session.answer(
                list,
                () -> {
                    screen().list(list.plugins(), list.pins(), none);
                    screen().differences(list.differences());
                });
    }

    @Command(
            name = "show",
            description =
                    "Show what an installed plugin provides, with its options and guarantees.",
            footer = "  runi plugin show postgres")
    int show(
            @Mixin StandardOptions standard,
            @Parameters(
                            paramLabel = "PLUGIN",
                            description =
                                    "Name of a plugin, or of a feature that it"
                                            + " provides, such as a step.")
                    String name) {
        DescribedPlugin found = plugins().show(session.caller(), new PluginName(name));
        return session.answer(found, () -> screen().detail(found.plugin()));
    }

    @Command(
            name = "search",
            description = {
                "Search for installable plugins by name or by what they provide.",
                "",
                "Searches the distribution and the home's 'repository' directory, which can"
                        + " contain jars or a Maven repository, or link to a directory that"
                        + " several homes share."
            },
            footer = "  runi plugin search csv")
    int search(
            @Mixin StandardOptions standard,
            @Parameters(
                            paramLabel = "TEXT",
                            arity = "0..1",
                            defaultValue = "",
                            description = "Part of a plugin name, scheme, check kind or step name.")
                    String text) {
        FoundPlugins found = plugins().search(session.caller(), new PluginSearch(text));
        String none = "No plugin matches '" + text + "'.";
        return session.answer(found, () -> screen().list(found.plugins(), List.of(), none));
    }

    @Command(
            name = "verify",
            description = {
                "Validate a plugin jar without installing it.",
                "",
                "Reports all problems, and exits with status 3 or 4 if the plugin cannot be"
                        + " installed here."
            },
            footer = "  runi plugin verify my-source/target/my-source.jar")
    int verify(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "FILE", description = "Plugin jar.") String file) {
        VerifiedPlugin result = plugins().verify(session.caller(), resolve(file));
        session.console().answer(result, () -> screen().findings(result));
        List<Problem> problems = ProblemDetail.problems(result.problems());
        session.console().error(problems);
        return (problems.isEmpty() ? ExitStatus.DONE : new RuninkException(problems).exit()).code();
    }

    @Command(
            name = "install",
            description = "Install a plugin on all nodes. New runs use it immediately.",
            footerHeading = "%nExamples:%n",
            footer = {"  runi plugin install csv", "  runi plugin install ./my-connector.jar"})
    int install(
            @Mixin StandardOptions standard,
            @Parameters(
                            paramLabel = "NAME|FILE",
                            description =
                                    "Name of a plugin or of a feature that it provides, or a jar"
                                            + " file.")
                    String plugin) {
        InstalledPlugin result = plugins().install(session.caller(), resolve(plugin));
        Console console = session.console();
        return session.answer(
                result,
                () -> {
                    screen().sentence("Installed ", result.plugin().plugin());
                    if (!result.needed().isEmpty()) {
                        console.line(
                                "Also installed its dependencies: "
                                        + String.join(", ", result.needed())
                                        + ".");
                    }
                });
    }

    @Command(
            name = "update",
            description = {
                "Replace an installed plugin with another build.",
                "",
                "There is no downtime: runs in progress finish on the old build, and new runs use"
                        + " the new one. Use 'rollback' to undo the update.",
                "",
                "With --canary, a run is first repeated on the same inputs with both builds. The"
                        + " new build is installed only if both write and reject the same rows;"
                        + " otherwise the command exits with status 1."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi plugin update my-source/target/my-source.jar",
                "  runi plugin update my-source/target/my-source.jar --canary"
            })
    int update(
            @Mixin StandardOptions standard,
            @Parameters(
                            paramLabel = "NAME|FILE",
                            description =
                                    "Plugin name (selects the newest build that 'search' finds),"
                                            + " or a jar file.")
                    String plugin,
            @Option(
                            names = "--canary",
                            description =
                                    "Install the build only if it produces the same results from"
                                            + " a run's inputs.")
                    boolean canary,
            @Option(
                            names = "--run",
                            paramLabel = "ID",
                            description =
                                    "With --canary: the run to repeat (default: the last run that"
                                            + " used the plugin).")
                    @Nullable String run) {
        if (!canary) {
            return answer(plugins().update(session.caller(), resolve(plugin)), "Now installed: ");
        }
        CanaryUpdate request = new CanaryUpdate(resolve(plugin).name(), run);
        CanaryResult result = plugins().canary(session.caller(), request);
        new GoldenScreen(session).show(result.comparison());
        session.console().answer(result, () -> screen().canary(result));
        return GoldenScreen.exit(result.comparison());
    }

    @Command(
            name = "rollback",
            description =
                    "Restore the build that the last update replaced. Run it again to undo the"
                            + " rollback.",
            footer = "  runi plugin rollback my-source")
    int rollback(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "NAME", description = "Plugin name.") String plugin) {
        return answer(
                plugins().rollback(session.caller(), new PluginName(plugin)), "Now installed: ");
    }

    @Command(
            name = "remove",
            description = "Remove a plugin. Runs in progress keep it until they finish.",
            footer = "  runi plugin remove io.runink.connector.file")
    int remove(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "NAME", description = "Plugin name.") String plugin) {
        return answer(plugins().remove(session.caller(), new PluginName(plugin)), "Removed ");
    }

    @Command(
            name = "pin",
            description = {
                "Pin a scenario to a specific build of a plugin.",
                "",
                "Other scenarios continue to use the installed build. Updates do not affect the"
                        + " scenario until you run 'unpin'."
            },
            footer = "  runi plugin pin ./my-source-1.0.0.jar --scenario \"Daily orders\"")
    int pin(
            @Mixin StandardOptions standard,
            @Parameters(
                            paramLabel = "NAME|FILE",
                            description =
                                    "Plugin name (selects the newest build that 'search' finds),"
                                            + " or a jar file.")
                    String plugin,
            @Mixin PinnedScenario scenario) {
        PinRequest request = new PinRequest(resolve(plugin).name(), scenario.name);
        PinnedPlugin result = plugins().pin(session.caller(), request);
        return session.answer(result, () -> screen().pin(result.pin()));
    }

    @Command(
            name = "unpin",
            description = "Unpin a scenario, so that it uses the installed build again.",
            footer = "  runi plugin unpin my-source --scenario \"Daily orders\"")
    int unpin(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "NAME", description = "Plugin name.") String plugin,
            @Mixin PinnedScenario scenario) {
        UnpinnedPlugin result =
                plugins().unpin(session.caller(), new PinRequest(plugin, scenario.name));
        String text =
                "Scenario '%s' uses the installed build%s"
                        .formatted(scenario.name, result.unpinned() ? " again." : ", as before.");
        return session.answer(result, text);
    }

    static final class PinnedScenario {
        @Option(
                names = "--scenario",
                paramLabel = "NAME",
                required = true,
                description = "Scenario name, as shown by 'runi runs list'.")
        String name = "";
    }

    private int answer(ChangedPlugin result, String prefix) {
        return session.answer(result, () -> screen().sentence(prefix, result.plugin().plugin()));
    }
}
