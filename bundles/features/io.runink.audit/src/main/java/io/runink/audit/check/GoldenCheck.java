package io.runink.audit.check;

import io.runink.api.barn.BarnCommand;
import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.Node;
import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.parameter.Parameters;
import io.runink.api.plugin.StepTrait;
import io.runink.api.run.RunReport;
import io.runink.api.scenario.Tag;
import io.runink.api.secret.SecretStore;
import io.runink.audit.golden.GoldenDirectory;
import io.runink.audit.golden.GoldenRun;
import io.runink.audit.golden.KeylessRun;
import io.runink.service.golden.GoldenResult;
import io.runink.service.workspace.WorkspaceCheck.CheckKind;
import io.runink.service.workspace.WorkspaceCompiler.WorkspaceScenario;
import io.runink.servicekit.context.ServiceContext;
import io.runink.spi.isolation.Launcher;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs golden tests in a temporary home, without external systems or real secrets. */
record GoldenCheck(
        ServiceContext context,
        Supplier<Launcher> launcher,
        Supplier<SecretStore> secretStore,
        @Nullable IsolationLevel isolation,
        Definitions definitions,
        Results results) {

    /** The quota without a herd file. It is high, so that the machine decides what fits. */
    private static final Herd.Quota QUOTA = new Herd.Quota(256, 512_000, 256L << 30, 256L << 30);

    void check(WorkspaceScenario test) {
        String name = test.scenario().name();
        Optional<String> folder = test.scenario().tags("golden").findFirst().flatMap(Tag::text);
        DagCompiler.Compiled compiled = test.compiled();
        if (folder.isEmpty()) {
            skip(test, "the scenario has no golden test", "see 'runi test --help'");
        } else if (compiled == null) {
            results.blocked(CheckKind.TEST, test.file(), name);
        } else if (context.client()) {
            skip(test, "the portable client executes no runs", "run 'runi check' on Linux");
        } else if (!context.kernel().temporary()) {
            skip(test, "tests would change this kernel's home", "run 'runi check' from a shell");
        } else {
            results.attempt(
                    CheckKind.TEST, test.file(), name, () -> run(test, compiled, folder.get()));
        }
    }

    private void skip(WorkspaceScenario test, String reason, String remedy) {
        results.skip(CheckKind.TEST, test.file(), test.scenario().name(), reason, remedy);
    }

    private void run(WorkspaceScenario test, DagCompiler.Compiled compiled, String folder) {
        Dag dag = compiled.dag();
        Path root = context.workspace().root();
        GoldenDirectory golden = new GoldenDirectory(root.resolve(folder), folder, dag);
        Optional<EnvironmentFile> environment = definitions.ofTests();
        SortedMap<String, String> parameters;
        try {
            parameters =
                    Parameters.resolve(
                            dag.parameters(),
                            Map.of(),
                            environment.isEmpty()
                                    ? Map.of()
                                    : environment.get().environment().parameters());
        } catch (RuninkException e) {
            skip(test, e.problems().getFirst().message(), "give it a valid default");
            return;
        }
        Map<String, String> inputs = golden.inputs();
        Optional<Node> external =
                dag.nodes().stream().filter(it -> external(dag, it, inputs)).findFirst();
        if (external.isPresent()) {
            skip(
                    test,
                    "'" + external.get().name() + "' requires a connection, a host or a secret",
                    external.get() instanceof Node.Source
                            ? "add its rows as a file in '" + folder + "/in'"
                            : "run the test with 'runi test'");
            return;
        }
        List<Problem> warnings = new ArrayList<>(ignoredByGit(folder));
        for (String file : golden.unmatched()) {
            warnings.add(
                    CheckError.UNMATCHED.at(
                            Location.of(file),
                            "no source or sink has this name, so the test ignores the file",
                            "rename or delete it"));
        }
        String name =
                dag.herd().isEmpty() && environment.isPresent()
                        ? environment.get().herd()
                        : definitions.herdOf(dag.herd());
        DagArchive archive = context.dags().put(compiled).inHerd(name);
        GoldenRun run =
                new GoldenRun(context, archive, golden, register(name, warnings), "", parameters);
        report(test, new KeylessRun(run, secretStore, folder).run(), warnings);
    }

    /** Returns whether a node needs more than a test provides. Sinks are always replaced. */
    private boolean external(Dag dag, Node node, Map<String, String> inputs) {
        Authority authority = dag.authority(node.name());
        return switch (node) {
            case Node.Source it ->
                    !inputs.containsKey(it.name())
                            && (dag.connection(it.uri()).isPresent()
                                    || !authority.equals(Authority.NONE));
            case Node.Step it ->
                    !authority.hosts().isEmpty() || (!authority.secrets().isEmpty() && !masks(it));
            case Node.Sink _, Node.Dlq _ -> false;
        };
    }

    private boolean masks(Node.Step step) {
        return step.work() instanceof Node.Work.Plug plug
                ? context.plugins().installed().stream()
                        .flatMap(it -> it.steps().stream())
                        .anyMatch(it -> it.name().equals(plug.step()) && it.has(StepTrait.MASKS))
                : step.work() instanceof Node.Work.Mask;
    }

    /** Registers a herd, and returns the isolation level of its tests. */
    private IsolationLevel register(String name, List<Problem> warnings) {
        // The default has the policy of a herd that an environment creates.
        Herd herd = definitions.herd(name).orElse(Herd.named(name).within(QUOTA).reusingSlices());
        IsolationLevel level = Objects.requireNonNullElse(isolation, herd.isolation());
        IsolationLevel strongest = launcher.get().strongest();
        // User code never runs inside the kernel unless that was asked for.
        if (isolation == null
                && strongest.compareTo(level) < 0
                && strongest != IsolationLevel.NONE) {
            warnings.add(
                    CheckError.ISOLATION.problem(
                            "tests ran at isolation level '%s', because this machine lacks '%s'"
                                    .formatted(strongest.text(), level.text()),
                            "run 'runi doctor' for details, or require a level with --isolation"));
            level = strongest;
        }
        context.barn().submit(new BarnCommand.PutHerd(herd.accepting(level)));
        return level;
    }

    private List<Problem> ignoredByGit(String folder) {
        return new Git(context.workspace().root())
                .ignored(folder).stream()
                        .filter(it -> it.matches("(?s)(.*/)?(golden\\.json|(in|out)/[^./][^/]*)"))
                        .map(it ->
                                CheckError.IGNORED.at(
                                        Location.of(it),
                                        "Git ignores this file, so the test will fail in a clone",
                                        "correct .gitignore, as in '/out/' instead of 'out/'"))
                        .toList();
    }

    private void report(WorkspaceScenario test, KeylessRun.Result run, List<Problem> warnings) {
        GoldenResult result = run.result();
        if (result == null) {
            skip(test, "its number of rows depends on a masking key", "run it with 'runi test'");
            return;
        }
        List<Problem> problems = new ArrayList<>();
        RunReport failure = result.failure();
        if (failure != null) {
            problems.add(
                    CheckError.TEST_FAILED.at(
                            test.scenario().place(),
                            "the test run ended with status '" + failure.status() + "'",
                            "correct the scenario, or the files in '" + result.folder() + "/in'"));
            problems.addAll(failure.problems());
        }
        result.outputs().stream()
                .filter(it -> !it.same())
                .forEach(it -> problems.add(difference(test, result.folder(), it)));
        String name = test.scenario().name();
        results.add(CheckKind.TEST, test.file(), name, problems, warnings, result);
        if (!run.keyed().isEmpty()) {
            results.skip(
                    CheckKind.TEST,
                    test.file(),
                    name + " (" + String.join(", ", run.keyed()) + ")",
                    "the values of these columns depend on a masking key",
                    "compare them with 'runi test' in a home that has the key");
        }
    }

    private static Problem difference(
            WorkspaceScenario test, String folder, GoldenResult.OutputDiff output) {
        GoldenResult.DiffTotals totals = output.totals();
        return CheckError.TEST_FAILED.at(
                Location.of(folder + "/out/" + output.name() + ".json"),
                output.expected() < 0
                        ? "the expected output does not exist"
                        : "the output differs: %d changed, %d missing and %d unexpected rows"
                                .formatted(totals.changed(), totals.missing(), totals.unexpected()),
                "if the output is correct, run 'runi test --update --scenario "
                        + test.file()
                        + test.contracts().stream()
                                .map(it -> " --contract " + it)
                                .collect(Collectors.joining())
                        + "'");
    }
}
