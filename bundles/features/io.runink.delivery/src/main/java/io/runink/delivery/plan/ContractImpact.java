package io.runink.delivery.plan;

import io.runink.api.contract.Contract;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.Node;
import io.runink.api.deploy.Deployment;
import io.runink.api.evolution.Change;
import io.runink.api.evolution.Comparison;
import io.runink.api.evolution.Kept;
import io.runink.api.evolution.VersionStep;
import io.runink.json.ContractHash;
import io.runink.service.plan.ChangeError;
import io.runink.service.plan.PlanChange;
import io.runink.service.plan.PlanChange.PlanSubject;
import io.runink.service.plan.PlanChange.PlanVerb;
import io.runink.service.registry.ContractDifferences.AffectedPipeline;
import io.runink.service.registry.ContractVersion;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.BoundPipeline;
import io.runink.servicekit.deploy.BrokenPipelines;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Describes the contracts that a project changes, and finds the deployments that they break: those
 * that use another version of the contract, and those that read a changed output with their own.
 */
final class ContractImpact {

    private final ProjectState state;
    private final ServiceContext context;
    private final String herd;
    private final Findings findings;

    /** The deployments that are already reported, as {@code herd/name}. */
    private final Set<String> broken = new HashSet<>();

    ContractImpact(ProjectState state, Findings findings) {
        this.state = state;
        this.context = state.context();
        this.herd = state.herd().name();
        this.findings = findings;
    }

    List<PlanChange> changes() {
        List<Target> changed = state.targets().stream().filter(Target::differs).toList();
        Map<String, List<ContractVersion>> recorded =
                ContractVersion.all(state.image()).stream()
                        .filter(it -> it.herd().equals(herd) && !it.proposed())
                        .collect(Collectors.groupingBy(ContractVersion::id));
        SortedMap<String, PlanChange> changes = new TreeMap<>();
        Map<String, String> hashes = new HashMap<>();
        for (Target target : changed) {
            for (Contract after : target.after().archive().dag().contracts()) {
                if (after.inferred()) {
                    continue;
                }
                List<ContractVersion> history = recorded.getOrDefault(after.id(), List.of());
                String name = after.id() + "@" + after.version();
                String hash = ContractHash.of(after);
                Optional<Contract> before = previous(target, after, history);
                if (!hash.equals(hashes.computeIfAbsent(name, _ -> recordedHash(history, after)))) {
                    versionRisk(after, "has different contents", "increase its version");
                }
                if (before.isEmpty() && history.isEmpty()) {
                    changes.putIfAbsent(
                            name,
                            new PlanChange(PlanVerb.CREATE, PlanSubject.CONTRACT, name, List.of()));
                } else if (before.filter(it -> !same(it, after)).isPresent()) {
                    changes.computeIfAbsent(name, _ -> change(name, before.get(), after));
                }
            }
        }
        changed.forEach(this::checkOutputs);
        return List.copyOf(changes.values());
    }

    private static boolean same(Contract one, Contract other) {
        return one.version().equals(other.version())
                && ContractHash.of(one).equals(ContractHash.of(other));
    }

    /** Returns the hash that is recorded for a contract's version number, or else its own. */
    private static String recordedHash(List<ContractVersion> history, Contract contract) {
        return history.stream()
                .filter(it -> it.version().equals(contract.version()))
                .map(ContractVersion::hash)
                .findFirst()
                .orElseGet(() -> ContractHash.of(contract));
    }

    /** Returns the version that the deployment uses, or else the last recorded one. */
    private Optional<Contract> previous(
            Target target, Contract after, List<ContractVersion> history) {
        return Optional.ofNullable(target.before()).stream()
                .flatMap(it -> it.archive().dag().contracts().stream())
                .filter(it -> it.id().equals(after.id()) && !it.inferred())
                .findFirst()
                .or(() ->
                        history.isEmpty()
                                ? Optional.empty()
                                : state.services()
                                        .admissions()
                                        .get()
                                        .recorded(context.caller(), history.getLast()));
    }

    private PlanChange change(String name, Contract before, Contract after) {
        Comparison comparison = compare(before, after);
        List<String> details = new ArrayList<>();
        details.add(
                "replaces version %s (compatibility: %s)"
                        .formatted(before.version(), comparison.direction().text()));
        comparison.changes().forEach(it -> details.add(text(it)));
        VersionStep needed = comparison.step();
        if (VersionStep.between(before.version(), after.version())
                .filter(it -> it != VersionStep.NONE && it.compareTo(needed) < 0)
                .isPresent()) {
            versionRisk(
                    after,
                    "is a " + needed.text() + " change to version " + before.version(),
                    "use version " + needed.next(before.version()).orElseThrow());
        }
        checkVersions(after);
        return new PlanChange(PlanVerb.CHANGE, PlanSubject.CONTRACT, name, details);
    }

    private static String text(Change change) {
        String what =
                change.before().isEmpty()
                        ? "added " + change.after()
                        : change.after().isEmpty()
                                ? "removed"
                                : change.before() + " -> " + change.after();
        return change.kind().text() + " '" + change.subject() + "': " + what;
    }

    private void versionRisk(Contract contract, String problem, String remedy) {
        findings.risk(
                "version:" + contract.id(),
                "",
                ChangeError.VERSION.problem(
                        "contract '%s@%s' %s".formatted(contract.id(), contract.version(), problem),
                        remedy));
    }

    /** Reports the deployments that exchange rows with the project under another version. */
    private void checkVersions(Contract after) {
        List<BoundPipeline> writers = users(after, Node.Sink.class, Node.Sink::contract);
        List<BoundPipeline> readers = users(after, Node.Source.class, Node.Source::contract);
        BrokenPipelines affected = new BrokenPipelines(state.services().comparer().get());
        for (BoundPipeline other : state.pipelines()) {
            // A contract ID is unique only within a herd, so other herds need a common dataset.
            boolean near = other.herd().equals(herd);
            DagArchive archive = other.archive();
            if (archive.dag().contracts().contains(after)) {
                continue;
            }
            for (AffectedPipeline it :
                    affected.affected(
                                    other.herd(), archive.digest(), List.of(), archive.dag(), after)
                            .toList()) {
                if ((it.reads() && writers.stream().anyMatch(own -> near || other.consumes(own)))
                        || (it.writes()
                                && readers.stream().anyMatch(own -> near || own.consumes(other)))) {
                    breaks(
                            "contract:" + after.id(),
                            "contract '" + after.id() + "@" + after.version() + "'",
                            other,
                            (it.reads() ? "reads" : "writes") + " version " + it.version(),
                            it.changes());
                }
            }
        }
    }

    private <N extends Node> List<BoundPipeline> users(
            Contract contract, Class<N> kind, Function<N, String> name) {
        return state.targets().stream()
                .map(Target::after)
                .filter(it ->
                        it.bound()
                                .nodes(kind)
                                .anyMatch(node ->
                                        it.archive()
                                                .dag()
                                                .contract(name.apply(node))
                                                .equals(contract)))
                .toList();
    }

    /** Reports the readers of a dataset that accept its old rows, but not its new ones. */
    private void checkOutputs(Target target) {
        BoundPipeline before = target.before();
        BoundPipeline after = target.after();
        if (before == null) {
            return;
        }
        for (Node.Sink old : before.bound().nodes(Node.Sink.class).toList()) {
            String uri = before.uri(old);
            Contract written = before.bound().contract(old.contract());
            Optional<Contract> now =
                    after.bound()
                            .nodes(Node.Sink.class)
                            .filter(it -> after.uri(it).equals(uri))
                            .map(it -> after.bound().contract(it.contract()))
                            .findFirst();
            if (now.isEmpty()) {
                checkAbandoned(target.name(), uri);
            } else if (!now.get().equals(written)) {
                state.pipelines().forEach(it -> checkReader(target, it, uri, written, now.get()));
            }
        }
    }

    private void checkReader(
            Target target, BoundPipeline reader, String uri, Contract before, Contract after) {
        boolean inside = state.targets().stream().map(Target::after).anyMatch(reader::equals);
        for (Node.Source source : reader.readers(uri).toList()) {
            Contract expected = reader.bound().contract(source.contract());
            if (inside && expected.referenced()) {
                // It was compiled from the new output.
                continue;
            }
            List<String> subjects = new ArrayList<>(rejected(expected, after));
            subjects.removeAll(rejected(expected, before));
            if (!subjects.isEmpty() && !broken.contains(key(reader))) {
                breaks(
                        "output:" + target.name(),
                        "the new output of '" + target.name() + "'",
                        reader,
                        "reads '" + uri + "'",
                        subjects);
            }
        }
    }

    /** Returns the columns and rules for which a reader may reject written rows. */
    private List<String> rejected(Contract expected, Contract written) {
        return compare(expected, written).changes().stream()
                .filter(it -> it.forward() != Kept.YES)
                .map(Change::subject)
                .toList();
    }

    /** Reports the readers of the datasets that a removed deployment writes. */
    void checkRemoval(BoundPipeline removed) {
        removed.bound()
                .nodes(Node.Sink.class)
                .forEach(it -> checkAbandoned(removed.deployment(), removed.uri(it)));
    }

    private void checkAbandoned(String producer, String uri) {
        List<BoundPipeline> all = state.pipelines();
        if (all.stream()
                .anyMatch(it ->
                        it.bound().nodes(Node.Sink.class).map(it::uri).anyMatch(uri::equals))) {
            return;
        }
        all.stream()
                .filter(it -> it.readers(uri).findAny().isPresent())
                .forEach(it ->
                        breaks(
                                "output:" + producer,
                                "removing an output of '" + producer + "'",
                                it,
                                "reads '" + uri + "'",
                                List.of()));
    }

    private void breaks(
            String id, String cause, BoundPipeline other, String use, List<String> subjects) {
        broken.add(key(other));
        boolean inside = state.targets().stream().map(Target::after).anyMatch(other::equals);
        findings.risk(
                id,
                "",
                ChangeError.BREAKS.problem(
                        "%s breaks deployment '%s' (%s), which %s%s"
                                .formatted(
                                        cause,
                                        other.deployment(),
                                        inside
                                                ? "this project"
                                                : "herd '" + other.herd() + "', not this project",
                                        use,
                                        subjects.isEmpty()
                                                ? ""
                                                : ": "
                                                        + String.join(
                                                                ", ", new TreeSet<>(subjects))),
                        "update that deployment, or keep the change compatible"));
    }

    private static String key(BoundPipeline pipeline) {
        return Deployment.key(pipeline.herd(), pipeline.deployment());
    }

    private Comparison compare(Contract before, Contract after) {
        return state.services().comparer().get().compare(before, after);
    }
}
