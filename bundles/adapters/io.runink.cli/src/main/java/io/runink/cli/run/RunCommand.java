package io.runink.cli.run;

import io.runink.api.dag.DagArchive;
import io.runink.api.dag.TaskNode;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunRequest;
import io.runink.cli.command.Folders;
import io.runink.cli.command.IsolationOption;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.scenario.DatasetOptions;
import io.runink.cli.scenario.ParameterOptions;
import io.runink.cli.scenario.PipelineOptions;
import io.runink.service.cluster.EngineService;
import io.runink.service.launch.RunLauncher;
import io.runink.service.launch.RunLauncher.LaunchObserver;
import io.runink.service.launch.RunLauncher.LaunchRequest;
import io.runink.service.launch.RunLauncher.LaunchResult;
import io.runink.service.launch.RunLauncher.ObservedLaunch;
import io.runink.service.run.ProfiledRun;
import io.runink.service.run.RunDetail;
import io.runink.service.run.RunResult;
import io.runink.service.run.SubmittedRun;
import io.runink.service.workflow.WorkflowDetail;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs a DAG. */
@Command(
        name = "run",
        description = {
            "Run a DAG in isolated processes.",
            "",
            "Outputs and the dead-letter queue are published together or not at all. Rejected"
                    + " rows do not fail a run. The scenarios in a file run in dependency order,"
                    + " stopping at the first that does not complete.",
            "",
            "A run waits until there is capacity for it. Press Ctrl-C to cancel it."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  runi run --dag dags/orders.jar",
            "  runi run --dag dags/orders.jar --isolation sandbox \\",
            "    --output orders=json://out/today.json",
            "  runi run --scenario features/orders.dsl --contract contracts/Orders.java --json"
        })
public final class RunCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();

    @Mixin PipelineOptions pipeline = new PipelineOptions();

    @Mixin DatasetOptions datasets = new DatasetOptions();

    @Mixin ParameterOptions parameters = new ParameterOptions();

    @Mixin IsolationOption isolation = new IsolationOption();

    @Mixin WaitOptions waiting = new WaitOptions();

    @Option(
            names = "--plugin",
            paramLabel = "NAME|FILE",
            description =
                    "Use this build of a plugin instead of the installed one, without affecting"
                            + " other runs. Repeatable.")
    List<String> builds = new ArrayList<>();

    @Option(
            names = "--partition",
            paramLabel = "PARTITION",
            description =
                    "Partition to run. A day such as 2027-03-28 fills {day} in URIs and"
                            + " conditions; 2027-03-28T06 is an hour, and 2027-03 a month.")
    String partition = "";

    @Option(
            names = "--on",
            paramLabel = "ENGINE",
            description =
                    "Run steps on this distributed engine where possible. 'runi explain --on' shows"
                            + " which steps run locally.")
    String engine = "";

    @Mixin BookmarkOptions again = new BookmarkOptions();

    @Option(
            names = "--profile",
            description =
                    "Show the time per phase (start-up, launch, work, commit) and the slowest"
                            + " rules. The step table shows the time per step.")
    boolean profile;

    @Option(
            names = "--recordings",
            paramLabel = "DIR",
            description =
                    "Write a Java Flight Recording of each slice to this directory. Read it with"
                            + " 'jfr view hot-methods SLICE.jfr', JDK Mission Control or a flame"
                            + " graph tool.")
    @Nullable Path recordings;

    private final Session session;
    private final boolean best;
    private @Nullable RunReport report;

    /**
     * Creates the command.
     *
     * @param best whether a weaker isolation level is accepted if the machine lacks the required
     *     one
     */
    public RunCommand(Session session, boolean best) {
        this.session = session;
        this.best = best;
    }

    /** Returns the report of the last run, after the command has been executed. */
    public Optional<RunReport> report() {
        return Optional.ofNullable(report);
    }

    @Override
    public Integer call() {
        Reporter reporter = new Reporter();
        RunLauncher launcher = session.need(RunLauncher.class);
        Console console = session.console();
        if (waiting.detach) {
            SubmittedRun run = launcher.submit(session.caller(), request());
            return session.answer(run, run.run());
        }
        LaunchResult result =
                launcher.run(session.caller(), new ObservedLaunch(request(), reporter));
        WorkflowDetail workflow = result.workflow();
        if (workflow != null) {
            console.answer(
                    Map.of("workflow", workflow, "runs", reporter.results),
                    () -> new WorkflowScreen(session).print(workflow));
            return result.exitStatus();
        }
        console.answer(
                reporter.several ? Map.of("runs", reporter.results) : reporter.results.getFirst(),
                () ->
                        result.skipped()
                                .forEach(it -> console.line("Scenario '" + it + "' was not run.")));
        return result.exitStatus();
    }

    private LaunchRequest request() {
        Folders folders = session.folders();
        return new LaunchRequest(
                pipeline.source(session),
                datasets.inputs(),
                datasets.outputs(),
                isolation.level(),
                best,
                builds.stream().map(folders::plugin).toList(),
                partition,
                engine,
                again.request(),
                recordings == null ? null : folders.directory().resolve(recordings),
                waiting.longest(),
                parameters.values());
    }

    /** Prints each run when it finishes, and collects the results for JSON output. */
    private final class Reporter implements LaunchObserver {

        private final RunProfile times = new RunProfile(session.kernel());
        private final List<Record> results = new ArrayList<>();
        private boolean several;

        @Override
        public void admitted(int pipelines) {
            times.loaded();
            several = pipelines > 1;
        }

        @Override
        public void starting(RunRequest request) {
            suggestEngine(request, null);
        }

        @Override
        public void finished(RunRequest request, RunResult result, boolean incremental) {
            RunReport finished = result.report();
            report = finished;
            List<RunReport.Stage> stages = profile ? times.stages(finished) : List.of();
            results.add(profile ? ProfiledRun.of(result, stages) : result);
            Console console = session.console();
            RunScreen screen = new RunScreen(console, session.folders());
            boolean task = !console.json() && TaskNode.of(request.archive().dag()).isPresent();
            RunDetail detail = task ? new TaskScreen(session).find(finished.run()) : null;
            if (!console.json()) {
                if (several) {
                    console.line("Scenario '" + request.archive().dag().scenario() + "'");
                }
                screen.print(finished, detail);
                if (profile) {
                    RunProfile.print(stages, finished, console);
                }
            }
            console.warn(finished.warnings());
            console.error(finished.problems());
            new RunOutputScreen(session).printLast(finished, console.err());
            if (!console.json() && !new TaskScreen(session).printSummary(detail)) {
                screen.end(finished, incremental);
            }
            suggestEngine(request, finished);
        }

        /** Suggests an engine if this node may be too small for the run. */
        private void suggestEngine(RunRequest request, @Nullable RunReport finished) {
            if (!engine.isEmpty() || session.console().json()) {
                return;
            }
            DagArchive archive = request.archive();
            EngineService.Workload workload =
                    new EngineService.Workload(
                            archive.dag(), archive.digest(), request.inputs(), finished);
            String text =
                    session.need(EngineService.class).suggest(session.caller(), workload).text();
            if (!text.isEmpty()) {
                session.console().line(text);
            }
        }
    }
}
