package io.runink.cli.run;

import io.runink.api.slice.LiveSlice;
import io.runink.api.slice.SliceMonitor;
import io.runink.api.slice.SliceUsage;
import io.runink.cli.command.HelpOption;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.console.NumberFormatter;
import io.runink.cli.console.Table;
import io.runink.service.run.RunService;
import io.runink.service.run.RunService.SliceDetail;
import io.runink.service.run.RunService.SliceList;
import io.runink.service.run.RunService.SliceName;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lists and shows running slices. */
@Command(
        name = "slices",
        addMethodSubcommands = false,
        description = {
            "List or show running slices.",
            "",
            "A slice exists while a run needs it. A server also keeps idle slices for"
                    + " reuse, and warm slices for herds that do not reuse them. Memory"
                    + " and CPU time are measured by the slice's cgroup."
        },
        synopsisSubcommandLabel = "(list | show)",
        footerHeading = "%nExample:%n",
        footer = "  runi slices list")
public final class SlicesCommand {

    @Mixin HelpOption help = new HelpOption();

    private final Session session;

    public SlicesCommand(Session session) {
        this.session = session;
    }

    @Command(
            name = "list",
            description = "List all slices, oldest first, with statistics for the warm pool.",
            footer = "  runi slices list --json")
    int list(@Mixin StandardOptions standard) {
        SliceList list = session.need(RunService.class).slices(session.caller());
        List<LiveSlice> slices = list.slices();
        SliceMonitor.PoolFigures pool = list.pool();
        Console console = session.console();
        return session.answer(
                list,
                () -> {
                    if (slices.isEmpty()) {
                        console.line("No slices are running.");
                    } else {
                        table(slices).print(console.out(), "");
                    }
                    if (pool.budgetBytes() > 0) {
                        console.line("");
                        pool(pool).lines().forEach(console::line);
                    }
                    if (pool.failedChecks() > 0) {
                        console.line(
                                "Failed release checks: "
                                        + console.numbers().count(pool.failedChecks())
                                        + ", the last because "
                                        + pool.lastFinding()
                                        + ".");
                    }
                });
    }

    private Table table(List<LiveSlice> slices) {
        NumberFormatter numbers = session.console().numbers();
        Table table =
                new Table(
                        "NAME",
                        "STATE",
                        "HERD",
                        "SLICE",
                        "ISOLATION",
                        " PID",
                        " CLAIMS",
                        " MEMORY",
                        " LIMIT",
                        " CPU",
                        " AGE");
        for (LiveSlice slice : slices) {
            SliceUsage usage = slice.usage();
            table.row(
                    slice.name(),
                    state(slice),
                    or(slice.herd()),
                    or(slice.slice()),
                    slice.isolation().text(),
                    Long.toString(slice.pid()),
                    numbers.count(slice.claims()),
                    usage == null ? "-" : numbers.bytes(usage.memoryBytes()),
                    numbers.bytes(slice.limits().memoryBytes()),
                    usage == null ? "-" : numbers.millis(usage.cpuMillis()),
                    age(slice));
        }
        return table;
    }

    private String pool(SliceMonitor.PoolFigures pool) {
        NumberFormatter numbers = session.console().numbers();
        return "Claims since the server started: "
                + numbers.count(pool.reused())
                + " reused, "
                + numbers.count(pool.warm())
                + " warm, "
                + numbers.count(pool.cold())
                + " cold, "
                + numbers.count(pool.fallbacks())
                + " cold because a warm slice was gone.\nIdle and parked slices use "
                + numbers.bytes(pool.parkedBytes())
                + " of "
                + numbers.bytes(pool.budgetBytes())
                + ".";
    }

    @Command(
            name = "show",
            description = "Show a slice's isolation, resource usage and limits.",
            footer = "  runi slices show runink-4711-3")
    int show(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "NAME", description = "Slice name, from 'runi slices list'.")
                    String name) {
        SliceDetail found =
                session.need(RunService.class).slice(session.caller(), new SliceName(name));
        return session.answer(found, () -> print(found.slice()));
    }

    private void print(LiveSlice slice) {
        Console console = session.console();
        NumberFormatter numbers = console.numbers();
        SliceUsage usage = slice.usage();
        console.line("Slice " + slice.name() + " is " + state(slice) + ".");
        console.line("");
        console.line("  herd:      " + or(slice.herd()));
        console.line("  run:       " + or(slice.run()));
        console.line("  slice:     " + or(slice.slice()));
        console.line("  claims:    " + numbers.count(slice.claims()));
        console.line("  plugins:   " + or(String.join(", ", slice.plugins())));
        console.line("  isolation: " + slice.isolation().text());
        console.line("  process:   " + slice.pid() + " of user " + slice.uid());
        console.line("  age:       " + age(slice));
        console.line("");
        Table table = new Table("RESOURCE", " USED", " PEAK", " LIMIT");
        table.row(
                "memory",
                usage == null ? "-" : numbers.bytes(usage.memoryBytes()),
                usage == null ? "-" : numbers.bytes(usage.memoryPeakBytes()),
                numbers.bytes(slice.limits().memoryBytes()));
        table.row(
                "CPU",
                usage == null ? "-" : numbers.millis(usage.cpuMillis()),
                "-",
                slice.limits().cpuMillis() / 1000.0 + " cores");
        table.row(
                "processes",
                usage == null ? "-" : numbers.count(usage.processes()),
                "-",
                numbers.count(slice.limits().processes()));
        table.print(console.out(), "  ");
        if (usage != null && usage.throttledMillis() > 0) {
            console.line("");
            console.line(
                    "  Its threads were throttled for "
                            + numbers.millis(usage.throttledMillis())
                            + " by the CPU limit.");
        }
    }

    private static String state(LiveSlice slice) {
        return slice.state().name().toLowerCase(Locale.ROOT);
    }

    private static String or(String text) {
        return text.isEmpty() ? "-" : text;
    }

    private String age(LiveSlice slice) {
        long millis = ChronoUnit.MILLIS.between(slice.since(), Instant.now());
        return session.console().numbers().millis(Math.max(0, millis));
    }
}
