package io.runink.cli;

import io.runink.api.command.Invocation;
import io.runink.api.dag.ConnectionError;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Environment;
import io.runink.api.herd.EnvironmentFile;
import io.runink.cli.command.Session;
import io.runink.cli.remote.RemoteCommand;
import io.runink.service.ServiceError;
import io.runink.service.herd.HerdNames;
import io.runink.service.herd.HerdService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * The environment of a command. Like {@code --server}, {@code --env} is removed before the
 * arguments are parsed, because it determines where they are parsed.
 *
 * @param words the remaining arguments
 */
record EnvironmentSelection(Session session, List<String> words) {

    private static final String OPTION = "--env";

    /** Passes the environment's herd to a server, which does not have the file. */
    private static final String HERD_OPTION = "--env-herd";

    /** Commands that ignore {@code RUNI_ENV} and the default environment. */
    private static final Set<String> INDEPENDENT =
            Set.of(
                    "help",
                    "login",
                    "context",
                    "fmt",
                    "demo",
                    "reference",
                    "language-server",
                    "server",
                    "barn");

    /** Commands that use the connections or parameter defaults of the herd. */
    private static final Set<String> BINDING =
            Set.of(
                    "run",
                    "deploy",
                    "explain",
                    "test",
                    "audit",
                    "verify",
                    "connections",
                    "new",
                    "discover",
                    "head",
                    "profile",
                    "query",
                    "runs retry",
                    "runs repeat",
                    "quarantine replay",
                    "quarantine fix",
                    "contract drift");

    /**
     * Commands whose {@code --herd} would end up in a scenario or a receiver's filter, reject the
     * policy of another herd, or narrow a search for evidence.
     */
    private static final Set<String> NO_DEFAULT_HERD =
            Set.of("new", "compliance", "log", "receivers", "policy apply");

    /** Queries across herds, which only an explicitly selected environment narrows. */
    private static final Set<String> ACROSS_HERDS =
            Set.of(
                    "datasets",
                    "pipelines list",
                    "policy explain",
                    "today",
                    "notices",
                    "workflows list",
                    "deployments list",
                    "backfill list");

    /** Commands that store something in the herd. */
    private static final Set<String> STORING =
            Set.of("compile", "secrets", "policy", "contract", "receivers");

    private static final Set<String> WITHOUT_PLUGIN =
            Set.of("check", "plugin install", "plugin list", "plugin search", "plugin show");

    static EnvironmentSelection of(Session session, Invocation invocation) {
        List<String> words = new ArrayList<>(invocation.arguments());
        String herd = taken(words, HERD_OPTION);
        if (!herd.isEmpty()) {
            HerdNames.require(herd);
            return new EnvironmentSelection(session.in(herd, null), words);
        }
        String name = taken(words, OPTION);
        boolean implied = false;
        if (name.isEmpty() && invocation.files().local() && !independent(words)) {
            name = invocation.environment().getOrDefault("RUNI_ENV", "");
            // The plan file that is applied names its own environment.
            if (name.isEmpty()
                    && !words.getFirst().equals("apply")
                    && EnvironmentFile.names(session.workspace().root())
                            .contains(Environment.DEFAULT)) {
                name = Environment.DEFAULT;
                implied = true;
            }
        }
        if (name.isEmpty()) {
            return new EnvironmentSelection(session, words);
        }
        try {
            EnvironmentFile file =
                    session.need(HerdService.class)
                            .environment(session.caller(), new HerdService.EnvironmentName(name));
            // The default environment says nothing about the herds of some other server.
            if (implied
                    && file.server().isEmpty()
                    && !RemoteCommand.server(new ArrayList<>(words), invocation.environment())
                            .isEmpty()) {
                return new EnvironmentSelection(session, words);
            }
            String selected = implied && among(ACROSS_HERDS, words) ? "" : file.herd();
            return new EnvironmentSelection(session.in(selected, file), words);
        } catch (RuninkException e) {
            // 'check' reports the problems of every environment file together with all others.
            // A file that names the scheme of a missing plugin must not prevent its installation.
            boolean missing = e.problems().stream().allMatch(it -> it.remedy().contains("plugin"));
            if (implied && among(missing ? WITHOUT_PLUGIN : Set.of("check"), words)) {
                return new EnvironmentSelection(session, words);
            }
            throw e;
        }
    }

    /** Returns whether a set contains the command, either alone or with its verb. */
    private static boolean among(Set<String> commands, List<String> words) {
        return (!words.isEmpty() && commands.contains(words.getFirst()))
                || (words.size() > 1 && commands.contains(words.get(0) + " " + words.get(1)));
    }

    private static boolean independent(List<String> words) {
        return words.isEmpty()
                || INDEPENDENT.contains(words.getFirst())
                || words.contains("--help")
                || words.contains("-h")
                || words.equals(List.of("-V"))
                || words.equals(List.of("--version"));
    }

    /** Removes an option from the arguments before {@code --}, and returns its value or "". */
    private static String taken(List<String> words, String option) {
        for (int i = 0; i < words.size() && !words.get(i).equals("--"); i++) {
            String word = words.get(i);
            if (word.equals(option) || word.startsWith(option + "=")) {
                words.remove(i);
                String value =
                        !word.equals(option)
                                ? word.substring(option.length() + 1)
                                : i < words.size() ? words.remove(i) : "";
                // An unset variable in a script must not select the default environment.
                if (value.isEmpty() || !taken(words, option).isEmpty()) {
                    throw ServiceError.WRONG_USAGE.exception(
                            "option '" + option + "' requires exactly one name",
                            "specify one such as '--env prod' for environments/prod.toml");
                }
                return value;
            }
        }
        return "";
    }

    /** Returns the invocation to forward if the command is for a server. */
    Invocation forwarded(Invocation invocation) {
        List<String> sent = new ArrayList<>(words);
        Map<String, String> variables = new HashMap<>(invocation.environment());
        session.selected().ifPresent(it -> variables.put(RemoteCommand.VARIABLE, it.server()));
        String server = session.file() == null ? "" : RemoteCommand.server(sent, variables);
        if (!server.isEmpty() && !sent.isEmpty()) {
            rejectScenario(sent);
            // After the command and its verb, and before any option or file.
            int at = sent.size() > 1 && !sent.get(1).startsWith("-") ? 2 : 1;
            if (!session.herd().isEmpty()) {
                sent.add(at, HERD_OPTION + "=" + session.herd());
            }
            sent.addFirst("--server=" + server);
        }
        return new Invocation(
                sent,
                invocation.directory(),
                invocation.home(),
                invocation.terminal(),
                invocation.in(),
                invocation.out(),
                invocation.err(),
                invocation.access(),
                variables,
                invocation.caller(),
                invocation.files(),
                invocation.started());
    }

    /** A server does not have the workspace, and runs only what it has admitted as a DAG. */
    private void rejectScenario(List<String> sent) {
        EnvironmentFile file = session.file();
        if (file != null
                && Set.of("run", "explain", "verify").contains(sent.getFirst())
                && sent.stream()
                        .anyMatch(it -> it.equals("--scenario") || it.startsWith("--scenario="))) {
            throw ServiceError.REMOTE_PATH.exception(
                    "the server of environment '%s' cannot read the file of option '--scenario'"
                            .formatted(file.name()),
                    ("run 'runi compile --scenario FILE --out dag.jar --env %1$s', then "
                                    + "'runi %2$s --dag dag.jar --env %1$s'")
                            .formatted(file.name(), sent.getFirst()));
        }
    }

    /** Stores the selected environment in the local home, if the command needs it there. */
    static void prepare(Session session, List<String> words, ParseResult parsed) {
        EnvironmentFile file = session.file();
        List<String> names =
                parsed.asCommandLineList().stream()
                        .skip(1)
                        .map(CommandLine::getCommandName)
                        .toList();
        String command = names.isEmpty() ? "" : names.getFirst();
        boolean connects =
                command.equals("doctor")
                        && words.stream().anyMatch(it -> it.startsWith("--connect"));
        if (file != null && (among(BINDING, names) || connects)) {
            try {
                session.need(HerdService.class).register(session.caller(), file);
            } catch (RuninkException e) {
                // Listing binds nothing, and is how a user sees what the deployments use.
                if (!names.equals(List.of("connections"))
                        || !e.problems()
                                .getFirst()
                                .code()
                                .equals(ConnectionError.NOT_APPLIED.code())) {
                    throw e;
                }
                session.console().warn(e.problems());
            }
        } else if (file != null && STORING.contains(command)) {
            session.need(HerdService.class).registerHerd(session.caller(), file);
        }
    }

    /**
     * Returns the default of an option. Beside {@code --scenario}, {@code --herd} has none, because
     * it would be compiled into the DAG.
     */
    static @Nullable String defaultValue(Session session, ArgSpec argument) {
        return argument instanceof OptionSpec option
                        && !among(
                                NO_DEFAULT_HERD,
                                Stream.of(option.command().qualifiedName().split(" "))
                                        .skip(1)
                                        .toList())
                        && option.longestName().equals("--herd")
                        && option.command().findOption("--scenario") == null
                ? session.herd()
                : null;
    }
}
