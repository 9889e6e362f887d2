package io.runink.cli.explain;

import io.runink.api.contract.Budget;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.Placeholders;
import io.runink.api.dag.Requirement;
import io.runink.api.dag.RunPolicy;
import io.runink.api.dag.TaskNode;
import io.runink.api.deploy.Settings;
import io.runink.api.deploy.Trigger;
import io.runink.api.flow.AppliedMask;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.parameter.Parameter;
import io.runink.api.parameter.Parameters;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Resources;
import io.runink.api.plan.SlicePlan;
import io.runink.api.plan.Wire;
import io.runink.api.run.Bindings;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.service.registry.DagDescription;
import io.runink.service.registry.NodeDescriptions;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints a DAG and its plan. */
final class ExplainScreen {

    private final Console console;
    private final Dag dag;
    private final Plan plan;
    private final List<DagDescription.PerRunRule> scoped;

    ExplainScreen(Console console, Dag dag, Plan plan, List<DagDescription.PerRunRule> scoped) {
        this.console = console;
        this.dag = dag;
        this.plan = plan;
        this.scoped = scoped;
    }

    void print(String digest, List<String> bindings) {
        console.line("'" + dag.scenario() + "' of herd '" + dag.herd() + "'");
        console.line("  digest " + digest);
        dag.labels().forEach((key, value) -> console.line("  " + label(key, value)));
        List<String> placeholders = Placeholders.of(dag);
        if (!placeholders.isEmpty()) {
            console.line("  requires a partition, which fills " + String.join(", ", placeholders));
        }
        dag.parameters().forEach(this::parameter);
        TaskNode.of(dag).ifPresent(this::task);
        policy();
        proposal();
        console.line("");
        if (!bindings.isEmpty()) {
            bindings.forEach(binding -> console.line("  " + binding));
            console.line("");
        }
        nodes();
        edges();
        columns();
        rules();
        rulesOfOneRun();
        slices();
        hosts();
        for (Requirement need : dag.requirements()) {
            String direction = need.direction().isEmpty() ? "" : " as " + need.direction();
            console.line("  requires " + need.namespace() + " '" + need.name() + "'" + direction);
        }
    }

    private static String label(String key, String value) {
        return key.startsWith(Bindings.CONNECTION_LABEL)
                ? "'%s' uses connection '%s'"
                        .formatted(key.substring(Bindings.CONNECTION_LABEL.length()), value)
                : key + " " + value;
    }

    private void parameter(Parameter it) {
        String fallback = it.fallback();
        console.line(
                "  parameter "
                        + it.name()
                        + ": "
                        + (it.values().isEmpty() ? it.type() : it.expected())
                        + (fallback == null
                                ? ", required"
                                : ", default " + Parameters.quoted(fallback))
                        + (it.description().isEmpty() ? "" : "; " + it.description()));
    }

    private void task(TaskNode task) {
        console.line("  " + task.guarantee());
        for (String key : List.of(TaskNode.READS, TaskNode.WRITES)) {
            task.values(key).forEach(it -> console.line("  declares that it " + key + " " + it));
        }
    }

    private void policy() {
        RunPolicy policy = dag.policy();
        if (policy.timeoutMillis() > 0) {
            console.line(
                    "  times out after "
                            + NodeDescriptions.duration(Long.toString(policy.timeoutMillis())));
        }
        if (policy.retries() > 0) {
            console.line(
                    "  is retried "
                            + console.numbers().count(policy.retries(), "time")
                            + ", first after "
                            + NodeDescriptions.duration(Long.toString(policy.backoffMillis())));
        }
        policy.assertions().forEach(it -> console.line("  publishes if " + it.text()));
    }

    /** Prints the trigger and settings that the scenario proposes for its deployment. */
    private void proposal() {
        Settings proposed = Settings.proposedBy(dag);
        Trigger trigger = proposed.trigger();
        if (trigger != null) {
            console.line("  runs " + trigger.text() + " once deployed");
        }
        Duration expires = proposed.expires();
        proposed.texts()
                .forEach((rule, value) ->
                        console.line(
                                "  proposes "
                                        + rule
                                        + " "
                                        + (expires != null && rule.equals("expires")
                                                ? NodeDescriptions.duration(
                                                        Long.toString(expires.toMillis()))
                                                : value)));
    }

    private void nodes() {
        Table nodes = new Table("NODE", "OPERATION", "OUTPUT", "RULES CHECKED", "SLICE");
        for (Node node : dag.nodes()) {
            nodes.row(
                    node.name(),
                    NodeDescriptions.does(node),
                    NodeDescriptions.yields(node),
                    NodeDescriptions.enforced(dag, node),
                    slice(node));
        }
        print(nodes);
    }

    private void print(Table table) {
        table.print(console.out(), "  ");
        console.line("");
    }

    private String slice(Node node) {
        return plan.slices().stream()
                .filter(slice -> slice.nodes().contains(node.name()))
                .map(SlicePlan::name)
                .findFirst()
                .orElse("-");
    }

    private void edges() {
        boolean conditions = dag.edges().stream().anyMatch(it -> !it.when().isEmpty());
        Table edges =
                conditions
                        ? new Table("EDGE", "CARRIES", "WHEN", "CROSSES SLICES")
                        : new Table("EDGE", "CARRIES", "CROSSES SLICES");
        String wire = "by " + Wire.at(plan.isolation()).text();
        for (Edge edge : dag.edges()) {
            String way = edge.from() + " -> " + edge.to();
            String crosses = plan.crossings().contains(edge) ? wire : "no";
            if (conditions) {
                String when = edge.when().isEmpty() ? "-" : NodeDescriptions.oneLine(edge.when());
                edges.row(way, NodeDescriptions.carries(edge), when, crosses);
            } else {
                edges.row(way, NodeDescriptions.carries(edge), crosses);
            }
        }
        print(edges);
    }

    /** Prints the columns of inferred contracts. */
    private void columns() {
        List<Contract> inferred = dag.contracts().stream().filter(Contract::inferred).toList();
        if (inferred.isEmpty()) {
            return;
        }
        Table columns = new Table("INFERRED", "COLUMNS");
        for (Contract contract : inferred) {
            Map<String, AppliedMask.Stored> masks = AppliedMask.Stored.claimedBy(contract);
            columns.row(
                    contract.name(),
                    contract.fields().stream()
                            .map(it -> column(it, masks.get(it.name())))
                            .collect(Collectors.joining(", ")));
        }
        print(columns);
    }

    private static String column(Field field, AppliedMask.@Nullable Stored stored) {
        if (stored != null) {
            return field.name() + " " + field.type() + " (masked: " + stored.mask().text() + ")";
        }
        String mark =
                field.masking() != null ? " (to be masked)" : field.pii() ? " (personal)" : "";
        return field.name() + " " + field.type() + mark;
    }

    /** Prints the rules, except the type rule that every column has. */
    private void rules() {
        Table rules = new Table("RULE", "CONTRACT", "CHECK", "ACTION", "BUDGET");
        boolean any = false;
        for (Contract contract : dag.contracts()) {
            for (Rule rule : contract.rules()) {
                if (!rule.kind().equals("type")) {
                    any = true;
                    rules.row(
                            rule.id(),
                            contract.name(),
                            check(rule),
                            rule.action().text(),
                            budget(rule.budget()));
                }
            }
        }
        if (any) {
            print(rules);
        }
    }

    private void rulesOfOneRun() {
        if (scoped.isEmpty()) {
            return;
        }
        console.line("  These rules check the rows of one run only, not those of earlier runs:");
        Table rules = new Table("RULE", "CONTRACT", "CHECKED AT", "ONLY NEW ROWS COME FROM");
        scoped.forEach(it -> rules.row(it.rule(), it.contract(), it.node(), it.source()));
        print(rules);
    }

    private static String check(Rule rule) {
        List<String> words = new ArrayList<>(List.of(rule.kind()));
        rule.parameters().forEach((key, values) -> words.add(key + "=" + String.join("|", values)));
        return NodeDescriptions.oneLine(String.join(" ", words));
    }

    private static String budget(@Nullable Budget budget) {
        if (budget == null) {
            return "-";
        }
        List<String> bounds = new ArrayList<>();
        if (budget.maxRows() < Long.MAX_VALUE) {
            bounds.add(budget.maxRows() + (budget.maxRows() == 1 ? " row" : " rows"));
        }
        if (budget.maxPercent() < 100) {
            bounds.add(budget.maxPercent() + " %");
        }
        return bounds.isEmpty() ? "-" : String.join(", ", bounds);
    }

    private void slices() {
        boolean scratch = plan.slices().stream().anyMatch(it -> it.resources().scratchBytes() > 0);
        boolean cores =
                plan.slices().stream()
                        .anyMatch(
                                it -> it.resources().cpuMillis() != Resources.STANDARD.cpuMillis());
        List<String> head = new ArrayList<>(List.of("SLICE", "NODES", " MEMORY"));
        if (cores) {
            head.add(" CORES");
        }
        if (scratch) {
            head.add(" SCRATCH");
        }
        head.add("WHY IT IS CUT HERE");
        Table slices = new Table(head.toArray(String[]::new));
        for (SlicePlan slice : plan.slices()) {
            Resources needs = slice.resources();
            List<String> row = new ArrayList<>();
            row.add(slice.name());
            row.add(String.join(", ", slice.nodes()));
            row.add(console.numbers().bytes(needs.memoryBytes()));
            if (cores) {
                row.add(
                        BigDecimal.valueOf(needs.cpuMillis(), 3)
                                .stripTrailingZeros()
                                .toPlainString());
            }
            if (scratch) {
                long bytes = needs.scratchBytes();
                row.add(bytes == 0 ? "-" : console.numbers().bytes(bytes));
            }
            row.add(reason(slice));
            slices.row(row.toArray(String[]::new));
        }
        if (!plan.slices().isEmpty()) {
            print(slices);
        }
        plan.demanded()
                .labels()
                .forEach(it -> console.line("  runs on a node with the label '" + it + "'"));
        plan.demanded()
                .apart()
                .forEach(it ->
                        console.line(
                                "  does not share a node with the herd's other runs in the"
                                        + " anti-affinity group '"
                                        + it
                                        + "'"));
    }

    /** Below the level sandbox, libraries are not restricted to the declared hosts. */
    private void hosts() {
        boolean declared =
                dag.authorities().values().stream().anyMatch(it -> !it.hosts().isEmpty());
        if (declared && plan.isolation().compareTo(IsolationLevel.SANDBOX) < 0) {
            console.line(
                    "  at level "
                            + plan.isolation().text()
                            + ", hosts=[…] is not enforced for libraries: slices share this"
                            + " machine's network");
        }
    }

    private static String reason(SlicePlan slice) {
        return slice.command() == null
                ? slice.reason()
                : slice.reason()
                        + ": "
                        + String.join(" ", Objects.requireNonNull(slice.command()).argv());
    }
}
