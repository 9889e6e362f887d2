package io.runink.delivery.drift;

import io.runink.api.contract.Action;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Rule;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.TaskNode;
import io.runink.api.herd.Environment;
import io.runink.api.herd.Herd;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.service.ServiceError;
import io.runink.service.registry.DriftReport;
import io.runink.service.registry.DriftService;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Compares all sources of a run with the workspace's contracts, and adopts schema changes. */
public record RunAdoption(
        ServiceContext context, DriftServices services, DriftService.DriftRequest request) {

    /** Changes no file unless all contracts can be updated. */
    public DriftService.RunDrift detect() {
        if (request.run().isEmpty()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "either CONTRACT or --run is required",
                    "specify a contract and its data, or a run");
        }
        context.workspace().requireLocal("a contract file");
        RunRecord run = ContractDrift.run(new PastRuns(context), request.run());
        ContractDrift drift = new ContractDrift(context, services, request, run.herd());
        Dag dag = ContractDrift.dag(context, run);
        ScenarioSources scenario =
                ScenarioSources.of(context.workspace(), services.scenarioReader(), dag)
                        .orElseThrow(() -> unknown(dag));
        List<String> untagged = scenario.untagged(context.workspace(), dag);
        List<String> files = untagged.isEmpty() ? scenario.contracts() : untagged;
        // Reading a task or a program again would repeat its effects.
        List<Node.Source> sources =
                dag.nodes(Node.Source.class)
                        .filter(it ->
                                TaskNode.of(it).isEmpty()
                                        && !dag.contract(it.contract()).inferred())
                        .filter(it ->
                                DatasetUri.parse(it.uri()).filter(DatasetUri::program).isEmpty())
                        .toList();
        if (sources.isEmpty() || files.isEmpty()) {
            throw ServiceError.CONTRACT_UNKNOWN.exception(
                    "run '" + run.run() + "' read no dataset with a contract of the workspace",
                    "specify a contract file and its data");
        }
        ContractUpdate update =
                new ContractUpdate(
                        context.workspace(),
                        services,
                        files,
                        context.value(
                                services.contractReader()
                                        .get()
                                        .read(files, context.workspace().root())));
        List<DriftReport> reports = new ArrayList<>();
        Set<String> rules = new TreeSet<>();
        for (Node.Source source : sources) {
            Contract used = dag.contract(source.contract());
            reports.add(drift.ofSource(run, source, current(update, used), update));
            rules.addAll(relaxed(run, source, used, current(update, used)));
        }
        update.commit();
        return new DriftService.RunDrift(
                run.run(),
                reports,
                replay(run, scenario, untagged, rules),
                run.herd(),
                perRule(arguments(run, scenario, untagged), rules),
                update.extendGoldens());
    }

    static RuntimeException unknown(Dag dag) {
        return ServiceError.CONTRACT_UNKNOWN.exception(
                "the workspace has no scenario named '" + dag.scenario() + "', or several",
                "run the command in its project, or specify a contract file and --in-place");
    }

    private static Contract current(ContractUpdate update, Contract used) {
        return update.contracts().stream()
                .filter(it -> it.id().equals(used.id()))
                .max(Comparator.comparing(it -> it.name().equals(used.name())))
                .orElseThrow(() ->
                        ServiceError.CONTRACT_UNKNOWN.exception(
                                "the scenario's files no longer declare contract '"
                                        + used.id()
                                        + "'",
                                "specify a later run"));
    }

    /** Returns the rules for which the run quarantined rows, and which have changed since. */
    private static List<String> relaxed(
            RunRecord run, Node.Source source, Contract used, Contract now) {
        RunReport report = run.report();
        List<String> changed =
                used.rules().stream()
                        .filter(it -> it.action() == Action.QUARANTINE && !now.rules().contains(it))
                        .map(Rule::id)
                        .toList();
        if (run.status() != RunStatus.COMPLETED || report == null) {
            return List.of();
        }
        return report.rules().stream()
                .filter(it -> it.rows() > 0 && it.node().equals(source.name()))
                .map(RunReport.RuleFigures::rule)
                .filter(changed::contains)
                .toList();
    }

    /** Returns the commands that replay the rows that one adopted contract may accept. */
    List<String> replay(Contract adopted) {
        RunRecord run = ContractDrift.run(new PastRuns(context), request.run());
        Dag dag = ContractDrift.dag(context, run);
        Set<String> rules = new TreeSet<>();
        dag.nodes(Node.Source.class)
                .filter(it -> dag.contract(it.contract()).id().equals(adopted.id()))
                .forEach(
                        it -> rules.addAll(relaxed(run, it, dag.contract(it.contract()), adopted)));
        return rules.isEmpty()
                ? List.of()
                : ScenarioSources.of(context.workspace(), services.scenarioReader(), dag)
                        .map(it -> replay(run, it, it.untagged(context.workspace(), dag), rules))
                        .orElse(List.of());
    }

    /**
     * Without the scenario, a replay would use the old contract. Without a rule, it would include
     * invalid rows, and be refused if these belong to other outputs.
     */
    private List<String> replay(
            RunRecord run, ScenarioSources scenario, List<String> contracts, Set<String> rules) {
        StringBuilder command = new StringBuilder("runi");
        arguments(run, scenario, contracts).forEach(it -> command.append(' ').append(quoted(it)));
        Herd herd = context.barn().image().herds().get(run.herd());
        Environment environment = herd == null ? null : herd.environment();
        command.append(
                environment == null ? " --herd " + run.herd() : " --env " + environment.name());
        return rules.stream().map(it -> command + " --rule " + quoted(it)).toList();
    }

    private List<String> arguments(
            RunRecord run, ScenarioSources scenario, List<String> contracts) {
        List<String> words = new ArrayList<>(List.of("quarantine", "replay", run.run()));
        words.addAll(List.of("--scenario", path(scenario.file())));
        if (!scenario.alone()) {
            words.addAll(List.of("--name", scenario.name()));
        }
        contracts.forEach(it -> words.addAll(List.of("--contract", path(it))));
        return words;
    }

    private static List<List<String>> perRule(List<String> words, Set<String> rules) {
        return rules.stream()
                .map(it -> Stream.concat(words.stream(), Stream.of("--rule", it)).toList())
                .toList();
    }

    private String path(String file) {
        return context.workspace().shown(context.workspace().root().resolve(file));
    }

    private static String quoted(String word) {
        return word.matches("[\\w./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
