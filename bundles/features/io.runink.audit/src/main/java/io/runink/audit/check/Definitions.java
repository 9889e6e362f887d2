package io.runink.audit.check;

import io.runink.api.access.PolicyReader;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.DatasetUri;
import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Environment;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.herd.Herd;
import io.runink.api.parameter.Parameter;
import io.runink.api.run.Bindings;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Tag;
import io.runink.api.scenario.WorkflowStep;
import io.runink.service.Caller;
import io.runink.service.InputFile;
import io.runink.service.ProblemDetail;
import io.runink.service.access.PolicyService;
import io.runink.service.herd.HerdNames;
import io.runink.service.herd.HerdService;
import io.runink.service.workspace.WorkspaceCheck.CheckKind;
import io.runink.service.workspace.WorkspaceCompiler.CompiledWorkspace;
import io.runink.service.workspace.WorkspaceCompiler.WorkspaceScenario;
import io.runink.service.workspace.WorkspaceFiles;
import io.runink.servicekit.file.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and checks the herd, policy and environment files of a workspace. */
final class Definitions {

    /** The herd that a home creates for its first run if none is registered. */
    private static final String DEFAULT_HERD = "default";

    private final Caller caller;
    private final CheckServices services;
    private final WorkspaceFiles files;
    private final Results results;
    private final Map<String, Herd> herds = new TreeMap<>();
    private final Map<String, EnvironmentFile> environments = new TreeMap<>();

    /** The herd of each policy, by file. */
    private final Map<String, String> policies = new TreeMap<>();

    Definitions(Caller caller, CheckServices services, WorkspaceFiles files, Results results) {
        this.caller = caller;
        this.services = services;
        this.files = files;
        this.results = results;
        files.herds().forEach(it -> results.attempt(CheckKind.HERD, it, "", () -> readHerd(it)));
        files.environments()
                .forEach(it ->
                        results.attempt(CheckKind.ENVIRONMENT, it, "", () -> readEnvironment(it)));
        checkPolicies();
    }

    private String text(String file) {
        return TextFile.read(caller.workspace().root().resolve(file), file);
    }

    private void readHerd(String file) {
        Herd herd = services.herdReader().get().read(file, text(file)).orThrow();
        // The compiler and the environments use herd/NAME.herd.
        if (file.equals(HerdNames.file(herd.name())) || !herds.containsKey(herd.name())) {
            herds.put(herd.name(), herd);
        }
        results.add(CheckKind.HERD, file, "", List.of(), List.of());
    }

    private void readEnvironment(String file) {
        String name = file.substring("environments/".length(), file.length() - ".toml".length());
        environments.put(
                name,
                services.herds().get().environment(caller, new HerdService.EnvironmentName(name)));
        results.add(CheckKind.ENVIRONMENT, file, "", List.of(), List.of());
    }

    /** All policies apply to each expected decision, so none is tested unless all are valid. */
    private void checkPolicies() {
        List<InputFile> valid = new ArrayList<>();
        for (String file : files.policies()) {
            results.attempt(
                    CheckKind.POLICY,
                    file,
                    "",
                    () -> {
                        PolicyReader reader = services.policyReader().get();
                        policies.put(file, reader.read(file, text(file)).orThrow().policy().herd());
                        valid.add(
                                new InputFile(file, () -> caller.workspace().root().resolve(file)));
                    });
        }
        if (valid.isEmpty() || valid.size() < files.policies().size()) {
            valid.forEach(it -> results.blocked(CheckKind.POLICY, it.name(), ""));
            return;
        }
        List<ProblemDetail> findings =
                services.policies()
                        .get()
                        .test(caller, new PolicyService.PolicyFiles(valid))
                        .findings();
        for (String file : files.policies()) {
            List<ProblemDetail> own =
                    findings.stream().filter(it -> file.equals(it.file())).toList();
            results.add(CheckKind.POLICY, file, "", ProblemDetail.problems(own), List.of());
        }
    }

    /** Returns whether the herd of any environment requires masks. */
    boolean masked() {
        return environments.values().stream()
                .flatMap(it -> herd(it.herd()).stream())
                .anyMatch(Herd::masksPersonalData);
    }

    Optional<Herd> herd(String name) {
        return Optional.ofNullable(herds.get(name));
    }

    /** Returns the herd that would run a scenario with this {@code @herd}, which may be empty. */
    String herdOf(String tagged) {
        String selected = tagged.isEmpty() ? caller.herd() : tagged;
        if (!selected.isEmpty()) {
            return selected;
        }
        return herds.size() == 1 ? herds.keySet().iterator().next() : DEFAULT_HERD;
    }

    /**
     * Returns the environment of golden tests. It does not depend on {@code --env}, because
     * expected outputs are recorded with the parameters of the default environment.
     */
    Optional<EnvironmentFile> ofTests() {
        return Optional.ofNullable(environments.get(Environment.DEFAULT))
                .or(() -> environments.values().stream().findFirst());
    }

    /** Checks that every environment defines the connections and parameters of every scenario. */
    void checkBindings(CompiledWorkspace workspace) {
        for (WorkspaceScenario it : workspace.scenarios()) {
            DagCompiler.Compiled compiled = it.compiled();
            String name = it.scenario().name();
            for (EnvironmentFile file : environments.values()) {
                if (compiled == null) {
                    results.blocked(CheckKind.ENVIRONMENT, file.file(), name);
                } else {
                    List<Problem> problems = placed(unbound(compiled.dag(), file), it, file.file());
                    results.add(CheckKind.ENVIRONMENT, file.file(), name, problems, List.of());
                }
            }
            if (compiled != null && files.environments().isEmpty()) {
                List<Problem> problems =
                        placed(Bindings.problems(compiled.dag(), Map.of()), it, "");
                if (!problems.isEmpty()) {
                    results.add(CheckKind.ENVIRONMENT, it.file(), name, problems, List.of());
                }
            }
        }
    }

    /** Warns about names that match nothing, unless a file with errors may define them. */
    void checkNames(CompiledWorkspace workspace) {
        List<Dag> dags =
                workspace.scenarios().stream()
                        .flatMap(it -> Stream.ofNullable(it.compiled()))
                        .map(DagCompiler.Compiled::dag)
                        .toList();
        if (dags.size() == workspace.scenarios().size() && workspace.problems().isEmpty()) {
            UnmatchedNames names = new UnmatchedNames(herds.keySet(), environments.values(), dags);
            environments
                    .values()
                    .forEach(it ->
                            results.warn(
                                    CheckKind.ENVIRONMENT, it.file(), names.ofEnvironment(it)));
            policies.forEach((file, herd) ->
                    results.warn(CheckKind.POLICY, file, names.ofPolicy(file, herd)));
        }
    }

    private static List<Problem> unbound(Dag dag, EnvironmentFile file) {
        Environment environment = file.environment();
        List<Problem> problems = new ArrayList<>(Bindings.problems(dag, environment.connections()));
        try {
            // Binding rejects another herd, and values that cannot be used where they appear.
            Herd herd = Herd.named(file.herd()).in(environment);
            Dag _ =
                    Bindings.of(herd, dag, itemSamples(dag), Map.of(), Map.of())
                            .effective(dag.inHerd(file.herd()));
        } catch (RuninkException e) {
            problems.addAll(e.problems());
        }
        return problems;
    }

    /** Returns sample values for the parameters that the rows of {@code @each} supply. */
    private static Map<String, String> itemSamples(Dag dag) {
        WorkflowStep step = dag.policy().step();
        return dag.parameters().stream()
                .filter(it -> step != null && step.items().contains(it.name()))
                .collect(Collectors.toMap(Parameter::name, it -> it.sample().text()));
    }

    /** Gives problems the position of the tag that names their connection or parameter. */
    private static List<Problem> placed(
            List<Problem> problems, WorkspaceScenario scenario, String environment) {
        return problems.stream()
                .map(it ->
                        new Problem(
                                it.code(),
                                it.type(),
                                it.exit(),
                                place(it, scenario.scenario()),
                                it.message()
                                        + (environment.isEmpty() ? "" : " (" + environment + ")"),
                                it.remedy()))
                .toList();
    }

    private static Location place(Problem problem, Scenario scenario) {
        return scenario.tags().stream()
                .filter(tag ->
                        tag.text()
                                .flatMap(it ->
                                        tag.name().equals("parameter") || tag.name().equals("herd")
                                                ? Optional.of(it)
                                                : DatasetUri.connection(it))
                                .filter(it -> problem.message().contains("'" + it + "'"))
                                .isPresent())
                .findFirst()
                .map(Tag::place)
                .orElse(scenario.place());
    }
}
