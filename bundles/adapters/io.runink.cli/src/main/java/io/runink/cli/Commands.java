package io.runink.cli;

import io.runink.api.error.EditDistance;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.node.SettingsReplica;
import io.runink.cli.access.LogCommand;
import io.runink.cli.access.PolicyCommand;
import io.runink.cli.access.SecretsCommand;
import io.runink.cli.access.WhoAmICommand;
import io.runink.cli.alert.NoticesCommand;
import io.runink.cli.alert.ReceiversCommand;
import io.runink.cli.alert.TodayCommand;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.compliance.ComplianceCommand;
import io.runink.cli.console.Console;
import io.runink.cli.contract.ContractCommand;
import io.runink.cli.dataset.ConsumersCommand;
import io.runink.cli.dataset.DiscoverCommand;
import io.runink.cli.dataset.HeadCommand;
import io.runink.cli.dataset.NewCommand;
import io.runink.cli.dataset.ProfileCommand;
import io.runink.cli.dataset.QueryCommand;
import io.runink.cli.deploy.ApplyCommand;
import io.runink.cli.deploy.BackfillCommand;
import io.runink.cli.deploy.DeployCommand;
import io.runink.cli.deploy.DeploymentsCommand;
import io.runink.cli.deploy.FireCommand;
import io.runink.cli.editor.LanguageServerCommand;
import io.runink.cli.engine.EngineCommand;
import io.runink.cli.explain.ExplainCommand;
import io.runink.cli.golden.CheckCommand;
import io.runink.cli.golden.TestCommand;
import io.runink.cli.herd.ConnectionsCommand;
import io.runink.cli.herd.HerdCommand;
import io.runink.cli.lineage.DatasetsCommand;
import io.runink.cli.lineage.LineageCommand;
import io.runink.cli.lineage.PipelinesCommand;
import io.runink.cli.plan.PlanCommand;
import io.runink.cli.plan.VerifyCommand;
import io.runink.cli.plugin.ConfigCommand;
import io.runink.cli.plugin.PluginCommand;
import io.runink.cli.refresh.RefreshCommand;
import io.runink.cli.remote.ContextCommand;
import io.runink.cli.remote.LoginCommand;
import io.runink.cli.run.QuarantineCommand;
import io.runink.cli.run.RunCommand;
import io.runink.cli.run.RunsCommand;
import io.runink.cli.run.SlicesCommand;
import io.runink.cli.run.WhyCommand;
import io.runink.cli.run.WhyNotCommand;
import io.runink.cli.run.WorkflowsCommand;
import io.runink.cli.scenario.AuditCommand;
import io.runink.cli.scenario.CompileCommand;
import io.runink.cli.scenario.FmtCommand;
import io.runink.cli.scenario.LintCommand;
import io.runink.cli.scenario.SynthCommand;
import io.runink.cli.server.BarnAdminCommand;
import io.runink.cli.server.DoctorCommand;
import io.runink.cli.server.NodesCommand;
import io.runink.cli.server.OpenCommand;
import io.runink.cli.server.RuntimeCommand;
import io.runink.cli.server.ServerCommand;
import io.runink.service.ServiceError;
import io.runink.service.access.IdentityService;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Registers all commands, parses arguments, and maps failures to problems and exit statuses. */
final class Commands {

    private static final Logger LOG = LoggerFactory.getLogger(Commands.class);

    /** The width of help text in columns; most terminals show it without wrapping. */
    private static final int WIDTH = 100;

    /** All commands by name. Each also needs an entry in {@link CommandGroups}. */
    private static final Map<String, Function<Session, Object>> ALL = new LinkedHashMap<>();

    /** Commands that only the build uses. */
    private static final Set<String> HIDDEN = Set.of("reference");

    static {
        ALL.put("demo", DemoCommand::new);
        ALL.put("herd", HerdCommand::new);
        ALL.put("connections", ConnectionsCommand::new);
        ALL.put("new", session -> new NewCommand(session, Commands::execute));
        ALL.put("discover", DiscoverCommand::new);
        ALL.put("head", HeadCommand::new);
        ALL.put("profile", ProfileCommand::new);
        ALL.put("query", QueryCommand::new);
        ALL.put("compile", CompileCommand::new);
        ALL.put("synth", SynthCommand::new);
        ALL.put("audit", AuditCommand::new);
        ALL.put("fmt", FmtCommand::new);
        ALL.put("lint", LintCommand::new);
        ALL.put("language-server", LanguageServerCommand::new);
        ALL.put("test", TestCommand::new);
        ALL.put("check", CheckCommand::new);
        ALL.put("run", session -> new RunCommand(session, false));
        ALL.put("runs", RunsCommand::new);
        ALL.put("workflows", WorkflowsCommand::new);
        ALL.put("why", WhyCommand::new);
        ALL.put("why-not", WhyNotCommand::new);
        ALL.put("lineage", LineageCommand::new);
        ALL.put("pipelines", PipelinesCommand::new);
        ALL.put("datasets", DatasetsCommand::new);
        ALL.put("verify", VerifyCommand::new);
        ALL.put("quarantine", QuarantineCommand::new);
        ALL.put("plan", PlanCommand::new);
        ALL.put("apply", ApplyCommand::new);
        ALL.put("deploy", DeployCommand::new);
        ALL.put("deployments", DeploymentsCommand::new);
        ALL.put("consumers", ConsumersCommand::new);
        ALL.put("backfill", BackfillCommand::new);
        ALL.put("refresh", RefreshCommand::new);
        ALL.put("today", TodayCommand::new);
        ALL.put("notices", NoticesCommand::new);
        ALL.put("receivers", ReceiversCommand::new);
        ALL.put("fire", FireCommand::new);
        ALL.put("slices", SlicesCommand::new);
        ALL.put("explain", ExplainCommand::new);
        ALL.put("engine", EngineCommand::new);
        ALL.put("runtime", RuntimeCommand::new);
        ALL.put("contract", session -> new ContractCommand(session, Commands::execute));
        ALL.put("compliance", ComplianceCommand::new);
        ALL.put("secrets", SecretsCommand::new);
        ALL.put("policy", PolicyCommand::new);
        ALL.put("whoami", WhoAmICommand::new);
        ALL.put("login", LoginCommand::new);
        ALL.put("context", ContextCommand::new);
        ALL.put("log", LogCommand::new);
        ALL.put("plugin", PluginCommand::new);
        ALL.put("config", ConfigCommand::new);
        ALL.put("nodes", NodesCommand::new);
        ALL.put("barn", BarnAdminCommand::new);
        ALL.put("server", ServerCommand::new);
        ALL.put("open", OpenCommand::new);
        ALL.put("doctor", DoctorCommand::new);
        ALL.put("reference", ReferenceCommand::new);
    }

    /** The commands that choose plugins and engines, and need the Barn in any case. */
    private static final Set<String> PLANNING = Set.of("run", "deploy", "apply", "refresh");

    private final Session session;
    private final Console console;

    Commands(Session session) {
        this.session = session;
        this.console = session.console();
    }

    /** Executes a command in the given session. */
    private static int execute(Session session, List<String> words) {
        return new Commands(session).execute(words);
    }

    /** Executes a command and returns its exit status. */
    int execute(List<String> arguments) {
        List<String> words = new ArrayList<>(arguments);
        if (!words.isEmpty() && words.getFirst().equals("help")) {
            words.removeFirst();
            words.add("--help");
        }
        // Building a command requires reflection, so build only the one that is named.
        String first = words.isEmpty() ? "" : words.getFirst();
        if (PLANNING.contains(first)
                && !session.services().client()
                && !session.kernel().server()
                && !words.contains("--help")) {
            // Without a server, a cluster node may have missed changes while no kernel was running.
            session.need(SettingsReplica.class).sync().forEach(this::warnNotApplied);
        }
        Session asked =
                StandardOptions.named(words)
                        .map(it ->
                                session.as(
                                        session.need(IdentityService.class)
                                                .actAs(session.caller(), it)))
                        .orElse(session);
        CommandLine root =
                ALL.containsKey(first)
                        ? root(asked, first::equals, words.size() > 1 ? words.get(1) : "")
                        : root(asked, _ -> true, "");
        if (!asked.herd().isEmpty()) {
            root.setDefaultValueProvider(it -> EnvironmentSelection.defaultValue(asked, it));
            root.setExecutionStrategy(parsed -> {
                try {
                    if (!words.contains("--help")) {
                        EnvironmentSelection.prepare(asked, words, parsed);
                    }
                } catch (RuninkException e) {
                    return failed(e);
                }
                return new CommandLine.RunLast().execute(parsed);
            });
        }
        return execute(root, words);
    }

    private void warnNotApplied(String key, String reason) {
        console.warn(
                List.of(
                        ServiceError.NOT_APPLIED.problem(
                                "this node did not apply the cluster's '" + key + "': " + reason,
                                "correct the cause; until then, the previous value applies")));
    }

    private CommandLine root(Session asked, Predicate<String> wanted, String subcommand) {
        CommandLine root = line(new RootCommand());
        root.getHelpSectionMap()
                .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::render);
        root.getCommandSpec().version("runi " + asked.kernel().version());
        ALL.forEach((name, command) -> {
            if (wanted.test(name)) {
                root.addSubcommand(name, Subcommands.build(command.apply(asked), subcommand));
            }
        });
        return root;
    }

    /** Returns all help pages by name: {@code runi}, {@code run}, {@code herd-init}. */
    Map<String, String> pages() {
        Map<String, String> pages = new TreeMap<>();
        CommandLine root = root(session, name -> !HIDDEN.contains(name), "");
        shaped(root);
        pages.put("runi", root.getUsageMessage());
        root.getSubcommands()
                .forEach((name, command) -> {
                    pages.put(name, command.getUsageMessage());
                    command.getSubcommands()
                            .forEach((verb, it) ->
                                    pages.put(name + "-" + verb, it.getUsageMessage()));
                });
        return pages;
    }

    /** Returns the shell completions of each command: {@code runs list<TAB>--json …}. */
    String words() {
        StringBuilder lines = new StringBuilder();
        words("", root(session, name -> !HIDDEN.contains(name), ""), lines);
        return lines.toString();
    }

    private static void words(String path, CommandLine command, StringBuilder lines) {
        TreeSet<String> words = new TreeSet<>(command.getSubcommands().keySet());
        command.getCommandSpec().options().stream()
                .filter(it -> !it.hidden())
                .forEach(it -> words.add(it.longestName()));
        lines.append(path).append('\t').append(String.join(" ", words)).append('\n');
        new TreeMap<>(command.getSubcommands())
                .forEach((name, it) -> words(path.isEmpty() ? name : path + " " + name, it, lines));
    }

    /** Executes a command object, which the caller can inspect afterward. */
    int execute(Object command, List<String> arguments) {
        return execute(line(command), arguments);
    }

    private int execute(CommandLine line, List<String> arguments) {
        line.setOut(console.out());
        line.setErr(console.err());
        shaped(line);
        // Treat '@file' as a literal argument, not as a file of more arguments.
        line.setExpandAtFiles(false);
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setParameterExceptionHandler((wrong, words) -> refuse(List.of(usage(wrong))));
        line.setExecutionExceptionHandler((failure, it, parsed) -> failed(failure));
        try {
            return line.execute(arguments.toArray(String[]::new));
        } finally {
            console.flush();
        }
    }

    private static void shaped(CommandLine line) {
        line.setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF));
        line.setUsageHelpWidth(WIDTH);
    }

    private static CommandLine line(Object command) {
        return Subcommands.build(command, "");
    }

    /** Prints the problems of a failure and returns the exit status. */
    int failed(Throwable failure) {
        if (failure instanceof RuninkException coded) {
            return refuse(coded.problems());
        }
        LOG.error("command failed with an unexpected exception", failure);
        return refuse(
                List.of(
                        ServiceError.INTERNAL.problem(
                                "internal error: the command failed with '"
                                        + failure.getClass().getSimpleName()
                                        + "'",
                                "report this bug and attach the log from '"
                                        + session.kernel().home()
                                        + "'")));
    }

    private int refuse(List<Problem> problems) {
        console.fail(problems);
        ExitStatus exit = new RuninkException(problems).exit();
        return exit.code();
    }

    private Problem usage(ParameterException wrong) {
        CommandLine at = wrong.getCommandLine();
        String command = at.getCommandSpec().qualifiedName();
        if (wrong instanceof UnmatchedArgumentException unmatched
                && !at.getSubcommands().isEmpty()
                && !unmatched.getUnmatched().getFirst().startsWith("-")) {
            return unknown(at, command, unmatched.getUnmatched().getFirst());
        }
        String said = String.valueOf(wrong.getMessage()).lines().findFirst().orElse("");
        return ServiceError.WRONG_USAGE.problem(
                command + ": " + said, "see '" + command + " --help'");
    }

    private static Problem unknown(CommandLine at, String command, String typed) {
        boolean top = at.getParent() == null;
        Set<String> names = new TreeSet<>(top ? ALL.keySet() : at.getSubcommands().keySet());
        if (top) {
            names.addAll(CommandGroups.EXTERNAL.keySet());
            names.removeAll(HIDDEN);
        }
        Optional<String> near = EditDistance.nearest(typed, names);
        return ServiceError.UNKNOWN_COMMAND.problem(
                "unknown command '"
                        + command
                        + " "
                        + typed
                        + "', expected one of "
                        + String.join(", ", names),
                near.map(it -> "did you mean '" + command + " " + it + "'?")
                        .orElse("see '" + command + " --help'"));
    }
}
