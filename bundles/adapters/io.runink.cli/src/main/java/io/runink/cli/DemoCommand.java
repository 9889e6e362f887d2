package io.runink.cli;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.run.RunReport;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.console.EscapingWriter;
import io.runink.cli.console.NumberFormatter;
import io.runink.cli.console.Table;
import io.runink.cli.run.RunCommand;
import io.runink.service.ServiceError;
import io.runink.service.herd.HerdService;
import io.runink.service.herd.HerdService.HerdSummary;
import io.runink.service.run.RunExitStatus;
import io.runink.service.run.RunResult;
import io.runink.servicekit.file.AtomicFile;
import io.runink.spi.isolation.Capabilities;
import io.runink.spi.isolation.Launcher;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Demonstrates the five main commands on a bundled example. */
@Command(
        name = "demo",
        description = {
            "Build and run the bundled example pipeline in five commands.",
            "",
            "It uses its own directory and the strongest isolation that this machine supports."
        },
        footerHeading = "%nExample:%n",
        footer = "  runi demo")
final class DemoCommand implements Callable<Integer> {

    /** The default working directory. */
    static final String FOLDER = "runink-demo";

    private static final String HERD = "demo";

    @Mixin StandardOptions standard = new StandardOptions();

    @Option(
            names = "--dir",
            paramLabel = "D",
            description = "Working directory (default: ./" + FOLDER + ").")
    @Nullable String dir;

    /** Handled by the launcher, which starts a server after this command has finished. */
    @Option(names = "--open", description = "Afterward, start a server and open its web console.")
    boolean open;

    @Option(
            names = "--verbose",
            description =
                    "Show the full output and duration of each command, and isolation details.")
    boolean verbose;

    private final Session session;
    private final List<Map<String, Object>> timed = new ArrayList<>();

    DemoCommand(Session session) {
        this.session = session;
    }

    /** Signals that a command failed and has already printed its problems. */
    private static final class Stopped extends Exception {
        private static final long serialVersionUID = 1L;
        private final int status;

        Stopped(int status) {
            super("a step of the demo exited with status " + status);
            this.status = status;
        }
    }

    @Override
    public Integer call() {
        long start = System.nanoTime();
        Session inside = session.at(folder());
        try {
            RunReport report = steps(inside);
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
            summary(inside, report, millis);
            if (session.console().json()) {
                Map<String, @Nullable Object> document = new LinkedHashMap<>();
                document.put("folder", inside.folders().directory().toString());
                document.put("commands", timed);
                document.put("millis", millis);
                document.put("run", RunResult.of(report));
                session.console().answer(document, () -> {});
            }
            return RunExitStatus.of(report);
        } catch (Stopped stopped) {
            return stopped.status;
        }
    }

    /** Returns the demo directory. A workspace that is already one is reused, to avoid nesting. */
    private Path folder() {
        if (dir != null) {
            return session.folders().file(dir);
        }
        Path around = session.kernel().workspace();
        return around.endsWith(FOLDER) ? around : session.folders().file(FOLDER);
    }

    private RunReport steps(Session inside) throws Stopped {
        Console console = inside.console();
        Path folder = inside.folders().directory();
        console.line("This demo builds and runs an example pipeline in " + folder);
        step(
                inside,
                "Create a workspace and register its herd (tenant).",
                List.of("herd", "init", HERD));
        IsolationLevel level = settle(inside);
        String scenario = only(folder, "features", ".dsl");
        String contract = only(folder, "contracts", ".java");
        String base = scenario.substring("features/".length(), scenario.length() - ".dsl".length());
        String dag = "dags/" + base + "_dag.jar";
        List<String> what = List.of("--scenario", scenario, "--contract", contract);
        step(
                inside,
                "Compile the scenario and its contracts into a DAG.",
                join(List.of("compile"), what, List.of("--out", dag)));
        String golden = input(inside, dag);
        List<String> data = List.of("--golden", golden);
        step(
                inside,
                "Generate test data from the contract, including rows that violate a rule.",
                join(List.of("synth"), what, data));
        step(
                inside,
                "Check the scenario, contracts and data against each other.",
                join(List.of("audit"), what, data));
        List<String> words =
                join(List.of("run"), List.of("--dag", dag), List.of("--isolation", level.text()));
        announce(console, "Run the DAG at isolation level '" + level.text() + "'.", words);
        StringWriter output = new StringWriter();
        Session captured = capturing(inside, output);
        RunCommand run = new RunCommand(captured, true);
        long start = System.nanoTime();
        int status = new Commands(captured).execute(run, words.subList(1, words.size()));
        time(words, start, status);
        // The second line has the row counts.
        summarize(console, output, status, 2);
        return run.report().orElseThrow(() -> new Stopped(status));
    }

    /**
     * Lowers the demo herd's isolation level to the strongest that this machine supports. The
     * example requires the strongest level, but the demo must work on any machine. Other herds are
     * not affected.
     */
    private static IsolationLevel settle(Session inside) {
        IsolationLevel level = inside.need(Launcher.class).strongest();
        HerdService herds = inside.need(HerdService.class);
        String required =
                herds.show(inside.caller(), new HerdService.HerdName(HERD)).herd().isolation();
        HerdSummary herd =
                herds.lowerIsolation(inside.caller(), new HerdService.LowerIsolation(HERD, level));
        if (!herd.isolation().equals(required)) {
            inside.console()
                    .line(
                            "  This machine supports isolation '"
                                    + level.text()
                                    + "', not '"
                                    + required
                                    + "', so the demo herd uses that.");
        }
        return level;
    }

    private void step(Session inside, String why, List<String> words) throws Stopped {
        announce(inside.console(), why, words);
        long start = System.nanoTime();
        StringWriter output = new StringWriter();
        int status = new Commands(capturing(inside, output)).execute(words);
        time(words, start, status);
        summarize(inside.console(), output, status, 1);
        // Findings are expected, and do not end the demo.
        if (status > 1) {
            throw new Stopped(status);
        }
    }

    /** Returns a session whose standard output is collected, unless the demo is verbose. */
    private Session capturing(Session inside, StringWriter output) {
        Console console = inside.console();
        if (verbose) {
            return inside;
        }
        return inside.with(
                new Console(
                        new EscapingWriter(output),
                        console.err(),
                        false,
                        console.terminal(),
                        console.numbers(),
                        console.colourful(),
                        console.started()));
    }

    /**
     * Prints the first lines of a command's output, or all of it if the command did not succeed.
     */
    private static void summarize(Console console, StringWriter output, int status, int lines) {
        output.toString()
                .lines()
                .limit(status == 0 ? lines : Long.MAX_VALUE)
                .forEach(console::line);
    }

    private static void announce(Console console, String why, List<String> words) {
        console.line("");
        console.line("# " + why);
        console.line("$ runi " + String.join(" ", words));
        console.flush();
    }

    private void time(List<String> words, long start, int status) {
        timed.add(
                Map.of(
                        "command",
                        "runi " + String.join(" ", words),
                        "status",
                        status,
                        "millis",
                        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start)));
    }

    private static List<String> join(List<String> first, List<String> then, List<String> last) {
        return Stream.of(first, then, last).flatMap(List::stream).toList();
    }

    /** Returns the first file with a suffix in a workspace directory; an example has only one. */
    private static String only(Path workspace, String folder, String ending) {
        try (Stream<Path> files = Files.list(workspace.resolve(folder))) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.endsWith(ending))
                    .sorted()
                    .findFirst()
                    .map(name -> folder + "/" + name)
                    .orElseThrow(() ->
                            ServiceError.EXAMPLE_MISSING.exception(
                                    "directory '"
                                            + folder
                                            + "' of the example contains no '"
                                            + ending
                                            + "' file",
                                    "rebuild or reinstall the distribution"));
        } catch (IOException e) {
            throw AtomicFile.unreadable(folder, e);
        }
    }

    /** Returns the file that the DAG's source reads, which {@code synth} must generate. */
    private static String input(Session inside, String dag) {
        Dag compiled =
                inside.console()
                        .done(inside.need(DagCompiler.class).open(dag, inside.folders().file(dag)))
                        .value()
                        .dag();
        return compiled.nodes(Node.Source.class)
                .flatMap(source -> DatasetUri.parse(source.uri()).stream())
                .map(uri -> uri.path().toString())
                .findFirst()
                .orElseThrow();
    }

    private void summary(Session inside, RunReport report, long millis) {
        Console console = inside.console();
        RunReport.DlqFigures dlq = report.dlq();
        for (RunReport.Output output : report.outputs()) {
            DemoSamples.written(
                    console,
                    "Sample of the valid rows in " + shown(output.uri()) + ":",
                    output.uri());
        }
        if (dlq != null && !dlq.uri().isEmpty()) {
            DemoSamples.rejected(
                    console, "Sample of the rejected rows in " + shown(dlq.uri()) + ":", dlq.uri());
        }
        if (verbose) {
            details(inside, report, millis);
        }
        console.line("");
        next(console, inside.folders().directory(), report);
    }

    private String shown(String uri) {
        return uri.startsWith("file:") ? session.folders().shown(Path.of(URI.create(uri))) : uri;
    }

    private void details(Session inside, RunReport report, long millis) {
        Console console = inside.console();
        NumberFormatter numbers = console.numbers();
        console.line("");
        console.line("Isolation '" + report.isolation() + "': " + reason(inside, report));
        Capabilities machine = inside.need(Launcher.class).capabilities();
        for (Capabilities.Missing missing : machine.missing()) {
            console.line(
                    "  not '"
                            + missing.level().text()
                            + "': "
                            + missing.reason()
                            + "; "
                            + missing.remedy());
        }
        console.line("");
        Table table = new Table("COMMAND", " TIME");
        for (Map<String, Object> one : timed) {
            table.row(
                    String.valueOf(one.get("command")).split(" --", 2)[0],
                    numbers.millis((Long) one.getOrDefault("millis", 0L)));
        }
        table.row("total", numbers.millis(millis));
        table.print(console.out(), "  ");
    }

    private void next(Console console, Path folder, RunReport report) {
        String shown = session.folders().shown(folder);
        console.line("Next steps:");
        boolean own = folder.equals(session.kernel().workspace());
        if (own && !shown.equals(".")) {
            // The demo's home is only found from its own directory.
            console.line("  cd " + shown);
        }
        new Table("runi runs show " + report.run(), "show the details of this run")
                .row("runi runs list", "list your pipeline runs")
                .row("runi doctor", "check what this machine supports")
                .row(
                        "less " + (own ? "" : shown + "/") + "README.md",
                        "read how to change and rerun the example")
                .print(console.out(), "  ");
        console.flush();
    }

    private static String reason(Session inside, RunReport report) {
        Capabilities machine = inside.need(Launcher.class).capabilities();
        return machine.levels().stream()
                .filter(it -> it.level().text().equals(report.isolation()))
                .map(Capabilities.Level::evidence)
                .findFirst()
                .orElse("as requested");
    }
}
