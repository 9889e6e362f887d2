package io.runink.cli;

import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;

/** Renders the command list of {@code runi help}, grouped by task with everyday commands first. */
final class CommandGroups {

    /** Commands that are handled before picocli sees the arguments, with their summaries. */
    static final Map<String, String> EXTERNAL =
            Map.of(
                    "shell", "Open the OSGi console of the running kernel.",
                    "help", "Show the help for a command, such as 'runi help run'.");

    private static final List<Group> GROUPS =
            List.of(
                    new Group("Get started", "demo new herd connections open doctor help"),
                    new Group(
                            "Build and run pipelines",
                            "run runs workflows compile test synth audit runtime"),
                    new Group(
                            "Troubleshoot", "today why why-not quarantine refresh verify explain"),
                    new Group("Explore data", "head query profile discover"),
                    new Group(
                            "Edit scenarios and contracts",
                            "check lint fmt contract language-server"),
                    new Group(
                            "Schedule and monitor",
                            "plan apply deploy deployments backfill fire notices receivers"),
                    new Group(
                            "Catalog and governance", "pipelines datasets lineage compliance log"),
                    new Group("Access control", "login context whoami policy secrets"),
                    new Group(
                            "Administer",
                            "server nodes barn slices consumers engine plugin config shell"));

    /** Fits the indent, the longest command name and a gap. */
    private static final int NAME_WIDTH = 19;

    private record Group(String title, String names) {}

    private CommandGroups() {}

    static String render(Help help) {
        int width = help.commandSpec().usageMessage().width();
        StringBuilder text = new StringBuilder();
        for (Group group : GROUPS) {
            TextTable table =
                    TextTable.forColumns(
                            help.colorScheme(),
                            new Column(NAME_WIDTH, 2, Column.Overflow.SPAN),
                            new Column(width - NAME_WIDTH, 0, Column.Overflow.WRAP));
            for (String name : group.names().split(" ", -1)) {
                Help command = help.subcommands().get(name);
                if (command != null) {
                    table.addRowValues(name, command.commandSpec().usageMessage().description()[0]);
                } else if (EXTERNAL.containsKey(name)) {
                    table.addRowValues(name, EXTERNAL.get(name));
                }
            }
            text.append("%n%s:%n%s".formatted(group.title(), table));
        }
        return text.toString();
    }
}
