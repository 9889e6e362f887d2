package io.runink.delivery.plan;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.Program;
import io.runink.api.deploy.Settings;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.herd.Herd;
import io.runink.api.herd.HerdReader;
import io.runink.service.herd.HerdNames;
import io.runink.service.plan.ChangeError;
import io.runink.service.plan.PlanService;
import io.runink.service.plan.ProjectBundle;
import io.runink.service.workspace.WorkspaceCompiler;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns a workspace into a {@link ProjectBundle}. */
public final class ProjectCompilation {

    private ProjectCompilation() {}

    /** Compiles all scenarios, or throws the problems of all. */
    public static ProjectBundle compile(
            ServiceContext context,
            Supplier<HerdReader> herdReader,
            Supplier<WorkspaceCompiler> workspaceCompiler,
            PlanService.ProjectRequest request) {
        EnvironmentFile environment = request.environment();
        // The server checks the masks that its herd requires.
        WorkspaceCompiler.CompiledWorkspace workspace =
                workspaceCompiler
                        .get()
                        .compile(context.caller(), new WorkspaceCompiler.WorkspaceRequest(false));
        List<Problem> problems = new ArrayList<>(workspace.errors());
        List<ProjectBundle.Member> members = new ArrayList<>();
        List<String> manual = new ArrayList<>();
        SortedMap<String, byte[]> files = new TreeMap<>();
        Path root = context.workspace().root();
        for (WorkspaceCompiler.WorkspaceScenario scenario : workspace.scenarios()) {
            DagCompiler.Compiled compiled = scenario.compiled();
            if (compiled == null) {
                continue;
            }
            Dag dag = compiled.dag();
            if (Settings.proposedBy(dag).trigger() == null) {
                manual.add(dag.scenario());
                continue;
            }
            members.add(
                    ProjectBundle.Member.of(
                            scenario.file(), dag, compiled.digest(), compiled.jar()));
            commandFiles(dag).forEach(it -> files.computeIfAbsent(it, _ -> read(root, it)));
        }
        Map<String, List<String>> orders = new HashMap<>();
        members.stream()
                .filter(it -> problems.isEmpty() && !it.workflow().isEmpty())
                .forEach(it -> orders.computeIfAbsent(it.file(), file -> order(context, file)));
        members.sort(
                Comparator.comparing(ProjectBundle.Member::deployment)
                        .thenComparingInt(it ->
                                orders.getOrDefault(it.file(), List.of()).indexOf(it.scenario())));
        problems.addAll(ProjectBundle.nameProblems(members, manual));
        if (!problems.isEmpty()) {
            throw new RuninkException(problems);
        }
        return new ProjectBundle(
                environment.project(),
                environment.herd(),
                environment.environment(),
                definition(context, herdReader, environment.herd()),
                request.commit(),
                members,
                manual,
                files,
                request.accepted());
    }

    private static List<String> order(ServiceContext context, String file) {
        return context.compiler()
                .order(new DagCompiler.Request(file, "", List.of(), "", context.workspace().root()))
                .orThrow();
    }

    private static @Nullable Herd definition(
            ServiceContext context, Supplier<HerdReader> herdReader, String herd) {
        String name = HerdNames.file(herd);
        Path file = context.workspace().root().resolve(name);
        if (!Files.exists(file)) {
            return null;
        }
        Herd defined = context.value(herdReader.get().read(name, TextFile.read(file, name)));
        if (!defined.name().equals(herd)) {
            throw ChangeError.HERD_FILE.exception(
                    "'%s' defines herd '%s', expected '%s'".formatted(name, defined.name(), herd),
                    "correct its 'id'");
        }
        return defined;
    }

    /** Returns the programs of a DAG's nodes. */
    static Stream<Program> commands(Dag dag) {
        return dag.nodes().stream().flatMap(it -> Program.of(it).stream());
    }

    static Stream<String> commandFiles(Dag dag) {
        return commands(dag).flatMap(it -> it.files().stream());
    }

    private static byte[] read(Path root, String file) {
        try {
            return Files.readAllBytes(root.resolve(file));
        } catch (IOException e) {
            throw AtomicFile.unreadable(file, e);
        }
    }
}
