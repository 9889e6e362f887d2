package io.runink.audit.check;

import io.runink.api.contract.ContractLinter;
import io.runink.api.dag.DagCompiler;
import io.runink.api.deploy.Settings;
import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.api.scenario.ScenarioStyle;
import io.runink.service.plan.ProjectBundle;
import io.runink.service.workspace.WorkspaceCheck.CheckKind;
import io.runink.service.workspace.WorkspaceCheck.CheckReport;
import io.runink.service.workspace.WorkspaceCheck.CheckRequest;
import io.runink.service.workspace.WorkspaceCompiler;
import io.runink.service.workspace.WorkspaceCompiler.CompiledWorkspace;
import io.runink.service.workspace.WorkspaceCompiler.WorkspaceScenario;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.ScenarioFindings;
import io.runink.servicekit.file.TextFile;
import io.runink.servicekit.file.WorkspaceSearch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs all checks of a workspace. A failure skips only the checks that depend on it. */
public final class WorkspaceChecker {

    private final ServiceContext context;
    private final CheckServices services;
    private final CheckRequest request;
    private final Path root;
    private final Results results = new Results();

    public WorkspaceChecker(ServiceContext context, CheckServices services, CheckRequest request) {
        this.context = context;
        this.services = services;
        this.request = request;
        this.root = context.workspace().root();
    }

    public CheckReport check() {
        Definitions definitions =
                new Definitions(context.caller(), services, WorkspaceSearch.find(root), results);
        CompiledWorkspace workspace =
                services.workspaceCompiler()
                        .get()
                        .compile(
                                context.caller(),
                                new WorkspaceCompiler.WorkspaceRequest(definitions.masked()));
        compilation(workspace);
        workspace.files().scenarios().forEach(file -> style(file, workspace));
        definitions.checkBindings(workspace);
        definitions.checkNames(workspace);
        List<ContractSet> contracts =
                ContractSet.of(
                        services.contractReader().get(),
                        root,
                        workspace.files(),
                        workspace.scenarios().stream().map(WorkspaceScenario::scenario).toList());
        contractFiles(contracts);
        new VersionCheck(context.caller(), services, request, definitions, results)
                .check(contracts);
        new DatasetCheck(services.comparer().get(), root, results).check(workspace);
        GoldenCheck tests =
                new GoldenCheck(
                        context,
                        services.launcher(),
                        services.secretStore(),
                        request.isolation(),
                        definitions,
                        results);
        workspace.scenarios().forEach(tests::check);
        return results.report();
    }

    private void compilation(CompiledWorkspace workspace) {
        byFile(Stream.concat(workspace.problems().stream(), nameProblems(workspace).stream()))
                .forEach((file, problems) ->
                        results.add(CheckKind.COMPILE, file, "", problems, List.of()));
        for (WorkspaceScenario it : workspace.scenarios()) {
            results.add(
                    CheckKind.COMPILE,
                    it.file(),
                    it.scenario().name(),
                    it.errors(),
                    it.warnings().stream()
                            .filter(one -> !ScenarioFindings.isFinding(one))
                            .toList());
        }
    }

    /** Returns the problems with deployment names that a plan would report. */
    private static List<Problem> nameProblems(CompiledWorkspace workspace) {
        List<ProjectBundle.Member> members = new ArrayList<>();
        List<String> manual = new ArrayList<>();
        for (WorkspaceScenario scenario : workspace.scenarios()) {
            DagCompiler.Compiled it = scenario.compiled();
            if (it != null && Settings.proposedBy(it.dag()).trigger() != null) {
                members.add(
                        ProjectBundle.Member.of(scenario.file(), it.dag(), it.digest(), it.jar()));
            } else if (it != null) {
                manual.add(it.dag().scenario());
            }
        }
        return ProjectBundle.nameProblems(members, manual);
    }

    private static Map<String, List<Problem>> byFile(Stream<Problem> problems) {
        return problems.distinct()
                .collect(
                        Collectors.groupingBy(
                                it ->
                                        Optional.ofNullable(it.place())
                                                .map(Location::file)
                                                .orElse(""),
                                TreeMap::new,
                                Collectors.toList()));
    }

    private void style(String file, CompiledWorkspace workspace) {
        List<WorkspaceScenario> scenarios =
                workspace.scenarios().stream().filter(it -> it.file().equals(file)).toList();
        if (scenarios.isEmpty()) {
            List.of(CheckKind.FORMAT, CheckKind.LINT, CheckKind.TEST)
                    .forEach(kind -> results.blocked(kind, file, ""));
            return;
        }
        ScenarioStyle style = services.style().get();
        String text = TextFile.read(root.resolve(file), file);
        results.attempt(CheckKind.FORMAT, file, "", () -> format(style, file, text));
        results.attempt(CheckKind.LINT, file, "", () -> lint(style, file, text, scenarios));
    }

    private void format(ScenarioStyle style, String file, String text) {
        int line =
                Arrays.mismatch(
                        text.split("\n", -1), style.format(file, text).orThrow().split("\n", -1));
        List<Problem> problems =
                line < 0
                        ? List.of()
                        : List.of(
                                CheckError.NOT_FORMATTED.at(
                                        new Location(file, line + 1, 0),
                                        "the file is not formatted",
                                        "run 'runi fmt " + file + "'"));
        results.add(CheckKind.FORMAT, file, "", problems, List.of());
    }

    private void lint(
            ScenarioStyle style, String file, String text, List<WorkspaceScenario> scenarios) {
        ScenarioFindings findings = new ScenarioFindings();
        for (WorkspaceScenario it : scenarios) {
            DagCompiler.Compiled compiled = it.compiled();
            if (compiled != null) {
                findings.add(compiled, it.warnings());
            }
        }
        List<Problem> counted =
                findings.lint(style, root, file, text).stream()
                        .filter(ScenarioFindings::counts)
                        .toList();
        if (counted.isEmpty() && scenarios.stream().anyMatch(it -> it.compiled() == null)) {
            // Some findings come from the compiler.
            results.blocked(CheckKind.LINT, file, "");
            return;
        }
        results.add(CheckKind.LINT, file, "", counted, List.of());
    }

    /** For a scenario's contracts, the compiler reports the personal columns that no step masks. */
    private Stream<Problem> contractFindings(ContractSet set) {
        return set.compiled().stream()
                .flatMap(it -> services.linter().get().lint(it).stream())
                .filter(it -> !it.advice())
                .map(ContractLinter.Finding::problem)
                .filter(it -> !(set.used() && it.code().equals("RNK-CONTRACT-101")));
    }

    /** Contract findings only warn, because a scenario can justify them. */
    private void contractFiles(List<ContractSet> sets) {
        for (ContractSet set : sets) {
            if (!set.used()) {
                results.add(CheckKind.COMPILE, set.files().getFirst(), "", set.errors(), List.of());
            }
        }
        Map<String, List<Problem>> findings = byFile(sets.stream().flatMap(this::contractFindings));
        sets.stream()
                .filter(it -> it.errors().isEmpty())
                .flatMap(it -> it.files().stream())
                .distinct()
                .forEach(file ->
                        results.add(
                                CheckKind.LINT,
                                file,
                                "",
                                List.of(),
                                findings.getOrDefault(file, List.of())));
    }
}
