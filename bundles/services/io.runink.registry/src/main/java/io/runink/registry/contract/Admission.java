package io.runink.registry.contract;

import io.runink.api.access.Action;
import io.runink.api.access.Policy;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.Node;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.evolution.Change;
import io.runink.api.evolution.ContractComparer;
import io.runink.api.flow.ColumnMarks;
import io.runink.api.herd.Herd;
import io.runink.json.ContractHash;
import io.runink.service.ServiceError;
import io.runink.service.registry.ContractVersion;
import io.runink.servicekit.context.BoundDatasets;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.DatasetUris;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a DAG may be recorded, run or deployed without a second user's approval. It
 * compares each declared contract, and then the {@link SinkMasks} of the scenario, of its datasets
 * and of the deployment that it replaces, with the last recorded version. If that version cannot be
 * read, the DAG needs an approval.
 */
public final class Admission {

    private final ServiceContext context;

    private final Dag dag;
    private final String digest;
    private final boolean proposing;

    /** Not filtered by the caller's rights: a version that the caller cannot see still counts. */
    private final BarnImage image;

    private final String herd;
    private final RecordedContracts contracts;
    private final HerdVersions versions;
    private final VersionRecorder recorder;
    private final ExposingChanges changes;
    private final List<Problem> problems = new ArrayList<>();

    /** The warnings that do not prevent the admission, even if policies exist. */
    private final List<Problem> notices = new ArrayList<>();

    /** The versions that the next DAG must be compared with. */
    private final List<Contract> baselines = new ArrayList<>();

    private Admission(
            ServiceContext context,
            Supplier<ContractComparer> comparer,
            Dag dag,
            String digest,
            boolean proposing) {
        this.context = context;

        this.dag = dag;
        this.digest = digest;
        this.proposing = proposing;
        this.image = context.platformBarn().image();
        // A run resolves its herd among those that the caller sees, so this must do the same.
        List<Herd> unnamed = context.barn().image().unnamed();
        this.herd =
                dag.herd().isEmpty() && unnamed.size() == 1
                        ? unnamed.getFirst().name()
                        : dag.herd();
        this.contracts = new RecordedContracts(context, herd);
        this.versions = HerdVersions.of(image, herd);
        this.changes = new ExposingChanges(context, comparer, contracts, versions);
        this.recorder = new VersionRecorder(contracts, versions);
    }

    /**
     * Checks a DAG, and optionally proposes the versions that need an approval.
     *
     * @throws RuninkException if an approval is missing and policies exist
     */
    public static Admission check(
            ServiceContext context,
            Supplier<ContractComparer> comparer,
            Dag dag,
            String digest,
            Destination to,
            boolean propose) {

        Admission admission = new Admission(context, comparer, dag, digest, propose);
        admission.evaluate(to);
        if (!admission.problems.isEmpty() && !context.ownerOnly()) {
            String herd =
                    admission.image.herds().containsKey(admission.herd)
                            ? admission.herd
                            : Policy.ALL;
            throw context.denied("dag.admit", herd, new RuninkException(admission.problems));
        }
        return admission;
    }

    /** Returns the problems of {@link #check}. It records nothing but the requested proposals. */
    public static List<Problem> review(
            ServiceContext context,
            Supplier<ContractComparer> comparer,
            Dag dag,
            String digest,
            Destination destination,
            boolean propose) {
        Admission admission = new Admission(context, comparer, dag, digest, propose);
        admission.evaluate(destination);
        return List.copyOf(admission.problems);
    }

    private void evaluate(Destination destination) {
        DagStore.rejectInternal(dag);
        dag.contracts().stream().filter(it -> !it.inferred()).forEach(this::checkContract);
        // The approval of a contract may cover the scenario too, so contracts come first.
        if (problems.isEmpty() || context.ownerOnly()) {
            BoundDatasets datasets =
                    destination.datasets(new DatasetUris(context), dag, image.herds().get(herd));
            checkScenario(exemptions(destination, datasets), destination);
            checkDatasets(destination, datasets.uris());
            checkReplacement(destination.deployment());
        }
    }

    /** Returns the changes that would need an approval if policies existed. */
    public List<Problem> warnings() {
        return Stream.concat(problems.stream(), notices.stream()).toList();
    }

    /** Records the baselines for later DAGs, if the caller may record contracts. */
    public void record() {
        if (baselines.isEmpty() || !context.may(Action.CONTRACT_WRITE, herd)) {
            return;
        }
        if (!image.herds().containsKey(herd)) {
            // The first run of a scenario without a herd would register the default herd anyway.
            if (!dag.herd().isEmpty() || herd.isEmpty() || !context.may(Action.HERD_WRITE, herd)) {
                return;
            }
            context.barn().submit(new BarnCommand.PutHerd(Herd.named(herd)));
        }
        baselines.forEach(recorder::baseline);
    }

    /** Records a declared contract, as the successor of the version that it was compared with. */
    public void record(Contract contract) {
        recorder.record(contract);
    }

    private void checkContract(Contract contract) {
        if (contract.version().contains(ContractVersion.PROPOSED)
                || ContractVersion.ofScenario(contract.id())) {
            problems.add(
                    ServiceError.VERSION_TAKEN.problem(
                            "contract '%s@%s' has a reserved ID or version"
                                    .formatted(contract.id(), contract.version()),
                            "use a version without '-proposed.' and an ID without a period"));
            return;
        }
        int before = problems.size();
        List<ContractVersion> history = versions.history(contract.id());
        // The hash does not cover labels, and this label exempts columns from masking.
        boolean exempt = "none".equals(contract.labels().get("personal-data"));
        boolean deployed = deployments().anyMatch(it -> it.dagDigest().equals(digest));
        if (history.isEmpty() && exempt && !context.ownerOnly() && !deployed) {
            problems.add(Approvals.exemption(context, herd, versions, contract, proposing));
        } else if (!history.isEmpty()) {
            String hash = ContractHash.of(contract);
            ContractVersion last =
                    versions.numbered(contract)
                            .filter(it -> it.hash().equals(hash))
                            .orElse(history.getLast());
            if (!last.hash().equals(hash) || exempt) {
                compare(last, contract);
            }
        }
        // Recording fixes a version's content, so a run records only contracts that protect data.
        if (problems.size() > before || sensitive(contract)) {
            baselines.add(contract);
        }
    }

    private void compare(ContractVersion last, Contract contract) {
        String subject = "contract '" + contract.id() + "@" + contract.version() + "'";
        Optional<Contract> previous = contracts.find(last);
        if (previous.isEmpty()) {
            unreadable(subject, "version '" + last.version() + "'", contract);
            return;
        }
        List<Change> exposing = changes.of(previous.get(), contract);
        if (!exposing.isEmpty()) {
            weakened(subject, exposing, contract);
        }
    }

    private static boolean sensitive(Contract contract) {
        return contract.fields().stream().anyMatch(ColumnMarks::personal);
    }

    /**
     * Returns the exemptions that the DAG needs, and adds its datasets' labels to the baselines.
     */
    private Exemptions exemptions(Destination destination, BoundDatasets datasets) {
        Herd its = destination.herd() != null ? destination.herd() : image.herds().get(herd);
        PipelineLabels labels = PipelineLabels.of(context, contracts, versions, dag, datasets);
        baselines.addAll(labels.records());
        if (!labels.unreadable().isEmpty()) {
            notices.add(
                    ServiceError.CONTRACT_UNKNOWN.problem(
                            "the labels of some datasets were not checked: no node stores '"
                                    + labels.unreadable().getFirst()
                                    + "'",
                            "start all nodes, or compile the herd's scenarios again"));
        }
        // The writer of a deployment's source may not have run yet, so its plan has a note instead.
        if (destination.deployment().isEmpty() && destination.parameters() != null) {
            notices.addAll(labels.unconfirmed());
        }
        return Exemptions.neededBy(
                dag, labels.columns(), datasets, its != null && its.approvesPossibleExposures());
    }

    private void checkScenario(Exemptions exemptions, Destination destination) {
        List<Deployment> deployed =
                deployments().filter(it -> it.scenario().equals(dag.scenario())).toList();
        List<Deployment> same =
                deployed.stream().filter(it -> it.dagDigest().equals(digest)).toList();
        Herd stored = image.herds().get(herd);
        checkMasks(
                SinkMasks.ofScenario(dag).with(exemptions),
                "scenario '" + dag.scenario() + "'",
                deployed.stream().findFirst().filter(_ -> same.isEmpty()),
                same.stream()
                        .anyMatch(it ->
                                destination.isThatOf(
                                        it,
                                        exemptions.nodes(),
                                        new DatasetUris(context),
                                        dag,
                                        stored)));
    }

    /** The masks of a dataset bind every scenario that writes it. */
    private void checkDatasets(Destination destination, Map<String, String> uris) {
        String workspace = context.workspace().root().toString();
        Herd stored = image.herds().get(herd);
        Set<String> sinks = dag.nodes(Node.Sink.class).map(Node::name).collect(Collectors.toSet());
        boolean admitted =
                deployments()
                        .filter(it ->
                                it.dagDigest().equals(digest) && it.workspace().equals(workspace))
                        .anyMatch(it ->
                                destination.isThatOf(
                                        it, sinks, new DatasetUris(context), dag, stored));
        for (SinkMasks masks :
                SinkMasks.ofDatasets(
                        dag,
                        uris,
                        context.plugins().schemes(),
                        it -> !versions.history(it).isEmpty())) {
            String subject = "the dataset of sink '" + String.join("', '", masks.sinkNames()) + "'";
            checkMasks(masks, subject, Optional.empty(), admitted);
        }
    }

    /** A scenario that takes over a deployment is compared with the DAG that it replaces. */
    private void checkReplacement(String name) {
        List<Deployment> replaced = deployments().filter(it -> it.name().equals(name)).toList();
        if (replaced.stream().noneMatch(it -> it.scenario().equals(dag.scenario()))) {
            replaced.forEach(it ->
                    checkMasks(
                            SinkMasks.ofReplacement(dag, it),
                            "deployment '" + name + "'",
                            Optional.of(it),
                            false));
        }
    }

    /**
     * Compares masks with their last recorded version.
     *
     * @param deployed the deployment whose DAG is the baseline if no version is recorded
     * @param admitted whether the DAG is already deployed in this way, and so was admitted before
     */
    private void checkMasks(
            SinkMasks masks, String subject, Optional<Deployment> deployed, boolean admitted) {
        List<ContractVersion> history = versions.history(masks.id());
        Optional<Contract> last =
                history.isEmpty() ? Optional.empty() : contracts.find(history.getLast());
        Optional<List<Field>> previous =
                history.isEmpty() ? deployedMasks(deployed) : last.map(Contract::fields);
        List<Field> before = previous.orElse(List.of());
        List<Field> after = masks.after(before);
        if (after.isEmpty() && previous.isPresent()) {
            return;
        }
        Contract next =
                masks.contract(
                        (history.size() + 1) + ".0.0", after.isEmpty() ? masks.unmasked() : after);
        if (!history.isEmpty() && history.getLast().hash().equals(ContractHash.of(next))) {
            baselines.add(masks.contract(history.getLast().version(), next.fields()));
            return;
        }
        Instant since = history.isEmpty() ? Instant.EPOCH : history.getLast().instant();
        boolean covered = last.filter(masks::sameWriter).isPresent() && scenarioApproved(since);
        // Without policies, an earlier warning already covers these masks.
        if (!covered && problems.isEmpty() && (previous.isEmpty() || !before.isEmpty())) {
            List<ContractVersion> approved = versions.approvedSince(dag.contracts(), since);
            List<Change> exposing =
                    previous.isEmpty() ? List.of() : changes.of(masks, before, next, approved);
            // Unreadable masks may protect columns that no approval covers.
            boolean unknown =
                    previous.isEmpty()
                            && (approved.isEmpty()
                                    || dag.contracts().stream().anyMatch(Admission::sensitive));
            if (unknown || !exposing.isEmpty()) {
                // An admitted DAG may run, but it does not replace a stricter state.
                if (admitted) {
                    return;
                }
                if (unknown) {
                    unreadable(subject, "its previous version", next);
                } else {
                    weakened(subject, exposing, next);
                }
            }
        }
        checkExemptions(masks.exemptions().missingFrom(before), subject, next, admitted);
    }

    /**
     * Unlike a weakened mask, a disclosure needs an approval even in a scenario's first version.
     */
    private void checkExemptions(
            List<String> missing, String subject, Contract next, boolean admitted) {
        if (!missing.isEmpty()) {
            if (admitted) {
                return;
            }
            if (problems.isEmpty()) {
                problems.add(
                        ServiceError.APPROVAL_MISSING.problem(
                                subject
                                        + " exposes personal data: "
                                        + String.join(", and ", missing),
                                Approvals.propose(context, herd, versions, next, proposing)
                                        + ", or mask the values earlier or more strongly"));
            }
        }
        baselines.add(next);
    }

    /**
     * Returns whether the scenario's masks were approved after a time, and this DAG meets them. The
     * approver reviewed masks by sink, so this covers a dataset only if its sinks are the same.
     */
    private boolean scenarioApproved(Instant since) {
        String id = SinkMasks.id(dag);
        return !versions.approvedSince(id, since).isEmpty()
                && baselines.stream().anyMatch(it -> it.id().equals(id));
    }

    private Stream<Deployment> deployments() {
        return image.automation().deployments(herd).stream().flatMap(it -> it.members().stream());
    }

    /** The masks of a deployed DAG, which earlier releases did not record. Empty if unreadable. */
    private Optional<List<Field>> deployedMasks(Optional<Deployment> deployment) {
        if (deployment.isEmpty() || context.ownerOnly()) {
            return Optional.of(List.of());
        }
        String deployed = deployment.get().dagDigest();
        context.files().requestDag(deployed);
        Path jar = context.dags().jar(deployed);
        return context.compiler().open(deployed, jar) instanceof Outcome.Done<DagArchive> done
                ? Optional.of(SinkMasks.ofScenario(done.value().dag()).after(List.of()))
                : Optional.empty();
    }

    private void weakened(String subject, List<Change> exposing, Contract contract) {
        String details =
                exposing.stream()
                        .map(it -> "'" + it.subject() + "' (" + it.exposes() + ")")
                        .collect(Collectors.joining(", ", ": ", ""));
        problems.add(
                ServiceError.APPROVAL_MISSING.problem(
                        subject
                                + " exposes data that the last version masks"
                                + (context.may(Action.CONTRACT_READ, herd) ? details : ""),
                        Approvals.propose(context, herd, versions, contract, proposing)
                                + ", or restore the mask"));
    }

    private void unreadable(String subject, String previous, Contract contract) {
        ServiceError error =
                context.ownerOnly() ? ServiceError.CONTRACT_UNKNOWN : ServiceError.APPROVAL_MISSING;
        problems.add(
                error.problem(
                        subject + " may expose masked data: no reachable node stores " + previous,
                        Approvals.propose(context, herd, versions, contract, proposing)
                                + ", or compile the previous version on this node first"));
    }
}
