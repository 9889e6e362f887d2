package io.runink.delivery.plan;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.QueryLink;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Settings;
import io.runink.api.error.Problem;
import io.runink.api.scenario.WorkflowStep;
import io.runink.api.workflow.WorkflowRules;
import io.runink.service.Revision;
import io.runink.service.ServiceError;
import io.runink.service.lineage.ColumnProtection;
import io.runink.service.lineage.ColumnProtection.ProtectionState;
import io.runink.service.plan.ChangeError;
import io.runink.service.plan.ProjectBundle;
import io.runink.servicekit.deploy.BoundPipeline;
import io.runink.servicekit.deploy.PersonalColumns;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes how one deployment changes. */
record DeploymentChanges(ProjectState state, Target target, Findings findings) {

    /** Begins the line that lists the changed files. */
    static final String FILES = "changed files: ";

    private static final int VALUE_LENGTH_MAX = 120;

    /** A parameter in an expression, as {@code BoundValue.cel} writes it; group 1 is its value. */
    private static final Pattern BOUND_NUMBER =
            Pattern.compile("\\(parameter\\(\"\\w+\", \"([^\"]*)\"\\)\\)");

    /**
     * Returns one line for each difference; none if the deployment does not change.
     *
     * @param planned the deployment that is stored; null if it is rejected
     */
    List<String> details(@Nullable Deployment planned) {
        List<String> details = new ArrayList<>(ofDeployment(planned));
        details.addAll(ofScenario());
        return details.isEmpty() && target.differs() ? List.of("the DAG differs") : details;
    }

    /** Returns the differences in the settings, which all scenarios of a workflow share. */
    List<String> ofDeployment(@Nullable Deployment planned) {
        List<String> details = new ArrayList<>();
        Deployment deployed = state.deployment(target.replaces()).orElse(null);
        if (deployed == null) {
            if (state.applied().containsKey(target.name())) {
                details.add("restores a deployment that was removed by hand");
            }
            ProjectBundle.Member member = target.member();
            details.add(
                    member.workflow().isEmpty()
                            ? "scenario '" + member.scenario() + "'"
                            : "workflow '" + member.workflow() + "'");
            if (planned != null) {
                details.add("runs " + planned.trigger().text());
            }
        } else {
            details.addAll(manualChanges(deployed));
            if (planned != null) {
                details.addAll(lines(settings(deployed), settings(planned)));
            }
        }
        return details;
    }

    /** Returns the differences in the target's own pipeline. */
    List<String> ofScenario() {
        List<String> details = new ArrayList<>();
        BoundPipeline before = target.before();
        WorkflowStep step = target.after().archive().dag().policy().step();
        WorkflowStep old = before == null ? null : before.archive().dag().policy().step();
        if (step != null && (old == null || !old.describe().equals(step.describe()))) {
            details.add("starts " + step.describe().replace("at the start", "first"));
        }
        if (target.deployed() != null) {
            if (before == null) {
                details.add("replaces a DAG that no reachable node stores");
            } else if (target.differs()) {
                details.addAll(references(before, target.after()));
                details.addAll(pipeline(before, target.after()));
            }
        }
        String was = target.member().was();
        if (state.hasBookmarks(was) && !state.hasBookmarks(target.member().scenario())) {
            details.add("takes over the bookmarks of scenario '" + was + "'");
        }
        if (target.differs()) {
            access(target.after()).stream()
                    .filter(it -> before == null || !access(before).contains(it))
                    .forEach(it -> details.add("new " + it));
            details.addAll(personalData());
        }
        return details;
    }

    /** Explains why a pipeline changes although its files may not. */
    private static List<String> references(BoundPipeline before, BoundPipeline after) {
        List<String> details = new ArrayList<>();
        Dag now = after.bound();
        for (Node.Source source : now.nodes(Node.Source.class).toList()) {
            Contract contract = now.contract(source.contract());
            Optional<Contract> old =
                    before.bound().contracts().stream()
                            .filter(it -> it.name().equals(contract.name()))
                            .findFirst();
            if (contract.referenced() && old.filter(it -> !it.equals(contract)).isPresent()) {
                details.add(
                        "source '%s' follows a change of the scenario that writes %s"
                                .formatted(source.name(), after.uri(source)));
                lines(stored(old.get()), stored(contract))
                        .forEach(it -> details.add("source '" + source.name() + "', " + it));
            }
        }
        return details;
    }

    /** Describes the contract of a reference, except for its columns. */
    private static Map<String, String> stored(Contract contract) {
        Map<String, String> settings = new TreeMap<>(contract.labels());
        settings.put("key", String.join(", ", contract.key()));
        contract.rules().stream()
                .filter(it -> !it.kind().equals("type"))
                .forEach(it ->
                        settings.put(
                                "rule " + it.id(),
                                it.parameters().isEmpty()
                                        ? it.name()
                                        : it.parameters().values().stream()
                                                .map(values -> String.join("|", values))
                                                .collect(Collectors.joining(", "))));
        return settings;
    }

    private List<String> manualChanges(Deployment deployed) {
        if (deployed.project().isEmpty()) {
            return List.of("adopts a deployment that was created by hand, and resets its options");
        }
        List<String> changed = new ArrayList<>();
        String applied = state.applied().getOrDefault(deployed.name(), deployed.dagDigest());
        if (!applied.equals(deployed.dagDigest())) {
            changed.add("DAG");
        }
        if (deployed.given().trigger() != null) {
            changed.add("trigger");
        }
        changed.addAll(deployed.given().texts().keySet());
        deployed.inputs().keySet().forEach(it -> changed.add("--input " + it));
        deployed.outputs().keySet().forEach(it -> changed.add("--output " + it));
        deployed.parameters().keySet().forEach(it -> changed.add("--set " + it));
        return changed.isEmpty()
                ? List.of()
                : List.of("reverts changes made by hand: " + String.join(", ", changed));
    }

    private static Map<String, String> settings(Deployment deployment) {
        Map<String, String> settings =
                new TreeMap<>(Settings.of(deployment.trigger(), deployment.rules()).texts());
        settings.values().removeIf(String::isEmpty);
        settings.put("name", deployment.name());
        settings.put(
                "scenario",
                WorkflowRules.quoted(
                        deployment.members().stream().map(Deployment::scenario).toList()));
        settings.put("trigger", deployment.trigger().text());
        settings.put("workspace", deployment.workspace());
        return settings;
    }

    private static List<String> pipeline(BoundPipeline before, BoundPipeline after) {
        List<String> details = new ArrayList<>();
        Dag old = before.bound();
        Dag now = after.bound();
        Map<String, Map<String, String>> oldNodes = nodes(before);
        Map<String, Map<String, String>> newNodes = nodes(after);
        for (String node : differing(oldNodes, newNodes)) {
            Map<String, String> from = oldNodes.get(node);
            Map<String, String> to = newNodes.get(node);
            if (from == null || to == null) {
                details.add((from == null ? "adds " : "removes ") + node);
            } else {
                lines(from, to).forEach(it -> details.add(node + ", " + it));
            }
        }
        if (!old.policy().with(null).equals(now.policy().with(null))) {
            details.add("changes the timeout, retries or assertions");
        }
        if (!Objects.equals(old.placement(), now.placement())) {
            details.add("changes the placement");
        }
        List<String> files = differing(old.sources(), now.sources());
        if (!files.isEmpty()) {
            details.add(FILES + String.join(", ", files));
        }
        return details;
    }

    /** Returns the settings of each node, by its kind and name. */
    private static Map<String, Map<String, String>> nodes(BoundPipeline pipeline) {
        Map<String, Map<String, String>> nodes = new HashMap<>();
        Dag dag = pipeline.bound();
        for (Node node : dag.nodes()) {
            Map<String, String> settings = new TreeMap<>();
            String kind =
                    switch (node) {
                        case Node.Source it -> {
                            describe(dag.contract(it.contract()), it.options(), settings);
                            yield "source";
                        }
                        case Node.Sink it -> {
                            describe(dag.contract(it.contract()), it.options(), settings);
                            yield "sink";
                        }
                        case Node.Step it -> {
                            if (it.work() instanceof Node.Work.Plug plug) {
                                describe(null, plug.parameters(), settings);
                                settings.remove(QueryLink.PARAMETER);
                            }
                            yield "step";
                        }
                        case Node.Dlq _ -> "dead-letter queue";
                    };
            if (!pipeline.uri(node).isEmpty()) {
                settings.put("URI", pipeline.uri(node));
            }
            nodes.put(kind + " '" + node.name() + "'", settings);
        }
        return nodes;
    }

    static void describe(
            @Nullable Contract contract,
            Map<String, List<String>> options,
            Map<String, String> settings) {
        options.forEach((name, values) -> {
            String text = BOUND_NUMBER.matcher(String.join(", ", values)).replaceAll("$1");
            // Queries and certificates do not fit on a line.
            boolean fits = text.length() <= VALUE_LENGTH_MAX && !text.contains("\n");
            settings.put(name, fits ? text : "content " + Revision.of(values));
        });
        if (contract != null) {
            settings.put(
                    "contract",
                    contract.inferred()
                            ? contract.fields().stream()
                                    .map(it -> it.name() + " " + it.type())
                                    .collect(Collectors.joining(", ", "(", ")"))
                            : contract.id() + "@" + contract.version());
        }
    }

    private static SortedSet<String> access(BoundPipeline pipeline) {
        SortedSet<String> access = new TreeSet<>();
        for (Authority authority : pipeline.bound().authorities().values()) {
            authority.hosts().forEach(it -> access.add("host " + it));
            authority.secrets().forEach(it -> access.add("secret " + it));
            Optional.ofNullable(authority.role()).ifPresent(it -> access.add("role " + it));
        }
        ProjectCompilation.commands(pipeline.bound())
                .forEach(it -> access.add("program " + it.name()));
        ProjectCompilation.commands(pipeline.bound())
                .filter(it -> !it.runtime().isEmpty())
                .forEach(it -> access.add("runtime " + it.runtime()));
        return access;
    }

    private List<String> personalData() {
        Map<String, String> before =
                target.before() == null ? Map.of() : personalColumns(target.before());
        List<String> details = new ArrayList<>();
        Map<String, List<String>> known =
                target.before() == null ? Map.of() : protections(target.before());
        Map<String, List<String>> protections = protections(target.after());
        Map<String, String> maskedEarlier =
                new UnstatedMasks(
                                state.pipelines(),
                                target.after(),
                                state.context().plugins().schemes())
                        .remedies();
        personalColumns(target.after())
                .forEach((column, mask) -> {
                    String old = before.get(column);
                    if (mask.equals(old)) {
                        return;
                    }
                    Optional<String> reference =
                            Optional.of(column)
                                    .filter(_ -> mask.equals(PersonalColumns.UNMASKED))
                                    .map(maskedEarlier::get);
                    if (old == null && reference.isPresent()) {
                        details.add("new personal column " + column + ": masked before it is read");
                        findings.warning(
                                target.member().file(),
                                ChangeError.PERSONAL.problem(
                                        "personal column "
                                                + column
                                                + " is new, and its contract does not state"
                                                + " its mask",
                                        reference.get()));
                        return;
                    }
                    details.add(
                            old == null
                                    ? "new personal column " + column + ": " + mask
                                    : "personal column " + column + ": " + old + " -> " + mask);
                    if (old == null && mask.equals(PersonalColumns.UNMASKED)) {
                        findings.warning(
                                target.member().file(),
                                ChangeError.PERSONAL.problem(
                                        "personal column " + column + " is new and unmasked",
                                        "mask or drop it, unless the readers may see it"));
                    }
                });
        protections.forEach((column, lines) -> {
            if (!lines.equals(known.get(column)) && !maskedEarlier.containsKey(column)) {
                lines.forEach(it -> details.add("protection of " + column + ": " + it));
            }
        });
        return details;
    }

    /** Returns what {@code runi lineage} shows for each column, by its name and dataset. */
    private Map<String, List<String>> protections(BoundPipeline pipeline) {
        Dag dag = pipeline.archive().dag();
        var report =
                state.services().admissions().get().protections(state.context().caller(), pipeline);
        Map<String, List<String>> columns = new TreeMap<>();
        for (Node.Sink sink : dag.nodes(Node.Sink.class).toList()) {
            for (Field field : dag.contract(sink.contract()).fields()) {
                // Possible copies would add a line for each pair of columns.
                columns.put(
                        column(field.name(), pipeline, sink),
                        report.apply(sink, field.name()).stream()
                                .filter(it -> it.state() != ProtectionState.POSSIBLE)
                                .map(ColumnProtection::text)
                                .toList());
            }
        }
        return columns;
    }

    /** Returns a problem for each column that the deployed DAG masks, and the new one does not. */
    static List<Problem> removedMasks(@Nullable BoundPipeline deployed, BoundPipeline after) {
        Map<String, String> before = deployed == null ? Map.of() : personalColumns(deployed);
        return personalColumns(after).entrySet().stream()
                .filter(it -> it.getValue().equals(PersonalColumns.UNMASKED))
                .filter(it ->
                        !before.getOrDefault(it.getKey(), it.getValue()).equals(it.getValue()))
                .map(it ->
                        ServiceError.APPROVAL_MISSING.problem(
                                "personal column " + it.getKey() + " is no longer masked",
                                "check that this is intended, or restore the mask"))
                .toList();
    }

    /** Returns the mask of each personal column, by its name and dataset. */
    private static Map<String, String> personalColumns(BoundPipeline pipeline) {
        Map<String, String> columns = new TreeMap<>();
        PersonalColumns.masks(pipeline.bound())
                .forEach((sink, masks) ->
                        masks.forEach((column, mask) ->
                                columns.put(column(column, pipeline, sink), mask)));
        return columns;
    }

    /** Names a column of a sink's dataset. */
    static String column(String name, BoundPipeline pipeline, Node.Sink sink) {
        return "'" + name + "' in " + pipeline.uri(sink);
    }

    /** Returns the sorted keys whose values differ. */
    static <V> List<String> differing(Map<String, V> before, Map<String, V> after) {
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(it -> !Objects.equals(before.get(it), after.get(it)))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns a line for each setting that differs. */
    static List<String> lines(Map<String, String> before, Map<String, String> after) {
        return differing(before, after).stream()
                .map(it ->
                        it
                                + ": "
                                + (before.containsKey(it) ? before.get(it) + " -> " : "")
                                + after.getOrDefault(it, "none"))
                .toList();
    }
}
