package io.runink.cli.plugin.project;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.TaskNode;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.RuninkException;
import io.runink.api.error.TaskError;
import io.runink.api.plugin.Plugin;
import io.runink.api.run.RunReport;
import io.runink.cli.command.Session;
import io.runink.service.CallListener;
import io.runink.service.ServiceError;
import io.runink.service.launch.RunLauncher;
import io.runink.service.plugin.PluginService;
import io.runink.service.plugin.PluginService.PluginName;
import io.runink.service.plugin.PluginSummary;
import io.runink.service.registry.CompilationRequest;
import io.runink.service.registry.DagRegistry;
import io.runink.service.registry.ExecutablePipeline;
import io.runink.service.registry.PipelineSource;
import io.runink.service.run.RunExitStatus;
import io.runink.service.run.RunResult;
import io.runink.servicekit.build.BuildResult;
import io.runink.servicekit.build.PluginBuilder;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds and installs a plugin and runs its sample, once or whenever a file is saved. */
public final class DevelopmentLoop {

    /** Too short to notice, yet much longer than it takes to poll a few dozen files. */
    private static final long POLL_MILLIS = 50;

    private final Session session;
    private final Path project;
    private final Path scenario;
    private final PluginBuilder workbench;
    private final DevelopmentScreen screen;

    /** The sample's outputs. They may be in its own directory, and must not trigger another run. */
    private final Set<Path> written = new HashSet<>();

    /** The last compiled sample, and the modification times of its files at that point. */
    private List<DagArchive> dags = List.of();

    private SortedMap<Path, Long> compiled = new TreeMap<>();

    /**
     * Creates the loop for a project.
     *
     * @param folder the project directory, as the user specified it
     * @param sample the scenario to run, as the user specified it; null for the project's sample
     */
    public DevelopmentLoop(Session session, String folder, @Nullable String sample) {
        this.session = session;
        this.project = session.folders().file(folder);
        this.scenario =
                sample == null
                        ? project.resolve("sample/pipeline.dsl")
                        : session.folders().file(sample);
        this.workbench = new PluginBuilder(project, session.environment());
        this.screen = new DevelopmentScreen(session.console(), session.folders());
        for (Path needed : List.of(project.resolve("pom.xml"), scenario)) {
            if (!Files.isRegularFile(needed)) {
                throw ServiceError.NO_PROJECT.exception(
                        "not a plugin project: '"
                                + session.folders().shown(needed)
                                + "' does not exist",
                        "specify the project directory, or create a project with 'runi plugin"
                                + " new'");
            }
        }
    }

    /** Runs one iteration and returns the exit status. */
    public int once() {
        session.need(PluginService.class).authorizeBuild(session.caller());
        try {
            Iteration iteration = iterate();
            session.console()
                    .answer(
                            Map.of(
                                    "plugin",
                                    PluginSummary.of(iteration.plugin(), true),
                                    "runs",
                                    iteration.reports().stream().map(RunResult::of).toList()),
                            () -> screen.print(iteration));
            iteration.reports().forEach(it -> session.console().error(it.problems()));
            return RunExitStatus.of(iteration.reports().getLast());
        } catch (IOException e) {
            throw AtomicFile.unreadable(session.folders().shown(project), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitStatus.RUN_FAILED.code();
        }
    }

    /** Runs an iteration now and after every change, until the caller disconnects. */
    public int watch() {
        session.need(PluginService.class).authorizeBuild(session.caller());
        if (!session.kernel().stays()) {
            throw ServiceError.NO_SERVER.exception(
                    "watching a plugin for changes requires a running server",
                    "run 'runi server start', or add '--once'");
        }
        session.console()
                .line(
                        "Watching '"
                                + session.folders().shown(project)
                                + "' and its sample. Press Ctrl-C to stop.");
        try {
            SortedMap<Path, Long> seen = snapshot();
            attempt();
            while (true) {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
                SortedMap<Path, Long> now = snapshot();
                seen.keySet().removeAll(written);
                if (!now.equals(seen)) {
                    seen = settled(now);
                    attempt();
                }
            }
        } catch (IOException e) {
            throw AtomicFile.unreadable(session.folders().shown(project), e);
        } catch (InterruptedException e) {
            return ExitStatus.DONE.code();
        }
    }

    /** Waits until two polls agree, since editors may save several files, or one in steps. */
    private SortedMap<Path, Long> settled(SortedMap<Path, Long> changed)
            throws IOException, InterruptedException {
        SortedMap<Path, Long> before = changed;
        while (true) {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            SortedMap<Path, Long> now = snapshot();
            if (now.equals(before)) {
                return now;
            }
            before = now;
        }
    }

    private SortedMap<Path, Long> snapshot() throws IOException {
        SortedMap<Path, Long> files = workbench.files();
        files.putAll(sample());
        return files;
    }

    /** Returns the scenario and its sibling files, such as contracts and inputs. */
    private SortedMap<Path, Long> sample() throws IOException {
        SortedMap<Path, Long> files = new TreeMap<>();
        try (Stream<Path> beside = Files.list(scenario.resolve("..").normalize())) {
            beside.filter(Files::isRegularFile)
                    .forEach(it -> files.put(it, it.toFile().lastModified()));
        }
        files.keySet().removeAll(written);
        return files;
    }

    /** Runs an iteration. A failure does not end the loop. */
    private void attempt() throws IOException, InterruptedException {
        try {
            Iteration iteration = iterate();
            screen.print(iteration);
            iteration.reports().forEach(it -> session.console().error(it.problems()));
        } catch (RuninkException e) {
            session.console().error(e.problems());
        }
        session.console().flush();
    }

    /**
     * The result of one iteration.
     *
     * @param build the build result
     * @param buildMillis the build duration
     * @param plugin the installed plugin
     * @param reports one report per sample scenario, up to the first that did not complete
     */
    record Iteration(
            BuildResult.Built build, long buildMillis, Plugin plugin, List<RunReport> reports) {}

    private Iteration iterate() throws IOException, InterruptedException {
        long start = System.nanoTime();
        BuildResult.Built build =
                switch (workbench.build()) {
                    case BuildResult.Built done -> done;
                    case BuildResult.Failed refused -> throw screen.refused(refused);
                };
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        return new Iteration(build, millis, installed(build), sampleRuns(build));
    }

    private Plugin installed(BuildResult.Built build) {
        PluginName jar = new PluginName(build.jar().toString());
        return session.need(PluginService.class).develop(session.caller(), jar).plugin().plugin();
    }

    private List<RunReport> sampleRuns(BuildResult.Built build) throws IOException {
        SortedMap<Path, Long> sample = sample();
        // A compiler-only build provides the same capabilities, so the DAGs remain valid.
        if (!build.compiler() || !sample.equals(compiled)) {
            CompilationRequest source =
                    CompilationRequest.of(session.folders().input(scenario.toString()));
            dags =
                    session
                            .need(DagRegistry.class)
                            .resolve(session.caller(), PipelineSource.of(source))
                            .pipelines()
                            .stream()
                            .map(ExecutablePipeline::archive)
                            .toList();
            compiled = sample;
        }
        dags.forEach(it -> refuseTask(it.dag()));
        List<RunReport> reports = new ArrayList<>();
        for (DagArchive archive : dags) {
            var request = new RunLauncher.SampleRun(archive.digest(), project.resolve("sample"));
            RunReport report =
                    session.need(RunLauncher.class)
                            .runSample(session.caller().with(CallListener.NONE), request)
                            .report();
            reports.add(report);
            report.outputs().forEach(it -> wrote(it.uri()));
            RunReport.DlqFigures dlq = report.dlq();
            if (dlq != null) {
                wrote(dlq.uri());
            }
            if (RunExitStatus.of(report) != ExitStatus.DONE.code()) {
                break;
            }
        }
        return reports;
    }

    /** Saving a file must not repeat a task's effect. */
    static void refuseTask(Dag dag) {
        if (TaskNode.of(dag).isPresent()) {
            throw TaskError.NOT_EXECUTED.exception(
                    "scenario '" + dag.scenario() + "' has a task, which is not executed on save",
                    "execute it with 'runi run', or use a sample without tasks");
        }
    }

    private void wrote(String uri) {
        if (uri.startsWith("file:")) {
            written.add(Path.of(URI.create(uri)));
        }
    }
}
