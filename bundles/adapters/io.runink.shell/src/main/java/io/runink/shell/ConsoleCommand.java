package io.runink.shell;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A console command and its equivalent {@code runi} command.
 *
 * @param name the name as typed, without its scope
 * @param arguments the synopsis of the arguments
 * @param runi the {@code runi} subcommand to which the arguments are appended
 * @param summary a short description
 */
record ConsoleCommand(String name, String arguments, List<String> runi, String summary) {

    static final List<ConsoleCommand> ALL =
            List.of(
                    command("runs", "", "runs list", "runs, newest first"),
                    command("runs-show", "ID", "runs show", "a run's rows, rules and lock"),
                    command("herds", "", "herd list", "herds, their isolation and quotas"),
                    command("herd-show", "HERD", "herd show", "details of a herd"),
                    command("slices", "", "slices list", "running slices"),
                    command(
                            "discover",
                            "ADDRESS --user NAME --secret NAME",
                            "discover",
                            "tables of a database"),
                    command("plugins", "", "plugin list", "installed and available plugins"),
                    command("plugin-show", "PLUG-IN", "plugin show", "options and guarantees"),
                    command(
                            "plugin-search",
                            "[TEXT]",
                            "plugin search",
                            "plugins that can be installed"),
                    command("plugin-install", "NAME|FILE", "plugin install", "installs a plugin"),
                    command(
                            "plugin-verify",
                            "FILE",
                            "plugin verify",
                            "checks a plugin for problems"),
                    command(
                            "plugin-update",
                            "NAME|FILE",
                            "plugin update",
                            "replaces a plugin's build"),
                    command(
                            "plugin-rollback",
                            "NAME",
                            "plugin rollback",
                            "restores the previous build"),
                    command("plugin-remove", "NAME", "plugin remove", "removes a plugin"),
                    command(
                            "plugin-pin",
                            "NAME|FILE --scenario NAME",
                            "plugin pin",
                            "pins a scenario to a build"),
                    command(
                            "plugin-unpin",
                            "NAME --scenario NAME",
                            "plugin unpin",
                            "removes a scenario's pin"),
                    command("config-list", "", "config list", "settings and their limits"),
                    command("config-show", "PLUG-IN", "config show", "settings of one plugin"),
                    command("config-set", "PLUG-IN KEY VALUE", "config set", "changes a setting"),
                    command("config-unset", "PLUG-IN KEY", "config unset", "restores a default"),
                    command(
                            "config-try",
                            "PLUG-IN KEY VALUE",
                            "config try",
                            "rows that a value would change"),
                    command(
                            "deployments",
                            "",
                            "deployments list",
                            "deployments and their next runs"),
                    command(
                            "deployment-show",
                            "DEPLOYMENT",
                            "deployments show",
                            "its schedule and recent runs"),
                    command("deployment-run", "DEPLOYMENT", "deployments run", "starts a run now"),
                    command(
                            "deployment-pause",
                            "DEPLOYMENT",
                            "deployments pause",
                            "pauses a deployment"),
                    command(
                            "deployment-resume",
                            "DEPLOYMENT",
                            "deployments resume",
                            "resumes a deployment"),
                    command(
                            "deployment-remove",
                            "DEPLOYMENT",
                            "deployments remove",
                            "removes a deployment"),
                    command("workflows", "", "workflows list", "workflows, newest first"),
                    command(
                            "workflow-show",
                            "WORKFLOW",
                            "workflows show",
                            "the state of its scenarios"),
                    command(
                            "workflow-cancel",
                            "WORKFLOW",
                            "workflows cancel",
                            "cancels a workflow"),
                    command(
                            "workflow-retry",
                            "WORKFLOW",
                            "workflows retry",
                            "continues a failed workflow"),
                    command("alerts", "", "notices list", "open alerts"),
                    command("alert-show", "ALERT", "notices show", "details of an alert"),
                    command("alert-ack", "ALERT", "notices ack", "acknowledges an alert"),
                    command("nodes", "", "nodes list", "nodes, their status and load"),
                    command("node-show", "NODE", "nodes show", "its capabilities and runs"),
                    command("node-drain", "NODE", "nodes drain", "stops assigning runs to a node"),
                    command("node-resume", "NODE", "nodes resume", "ends a drain"),
                    command("doctor", "", "doctor", "checks this machine"));

    private static ConsoleCommand command(
            String name, String arguments, String runi, String summary) {
        return new ConsoleCommand(name, arguments, Arrays.asList(runi.split(" ")), summary);
    }

    static Optional<ConsoleCommand> named(String name) {
        return ALL.stream().filter(it -> it.name().equals(name)).findFirst();
    }

    /** Returns the help text, with one line per command. */
    static String help() {
        int width = ALL.stream().mapToInt(it -> it.usage().length()).max().orElse(0);
        StringBuilder help = new StringBuilder();
        for (ConsoleCommand it : ALL) {
            help.append(it.usage())
                    .repeat(' ', width - it.usage().length() + 2)
                    .append(it.summary())
                    .append('\n');
        }
        return help
                + """

                help COMMAND shows details; exit quits. Each has an equivalent runi command.
                Framework commands: lb (bundles), scr:list, scr:info NAME; full list: felix:help\
                """;
    }

    private String usage() {
        return arguments.isEmpty() ? name : name + " " + arguments;
    }
}
