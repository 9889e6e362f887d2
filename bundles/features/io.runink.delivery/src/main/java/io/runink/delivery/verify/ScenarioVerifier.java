package io.runink.delivery.verify;

import io.runink.api.access.Action;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.Program;
import io.runink.api.dag.RemoteUri;
import io.runink.api.dag.TaskNode;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunRequest;
import io.runink.api.run.RunStatus;
import io.runink.api.scheme.FileEncoding;
import io.runink.api.table.SinkColumns;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.Periods;
import io.runink.dataset.PipelineUse;
import io.runink.service.ServiceError;
import io.runink.service.run.RunFilter;
import io.runink.service.verify.VerifyService.TargetCounts;
import io.runink.service.verify.VerifyService.TargetVerdict;
import io.runink.service.verify.VerifyService.VerifiedTarget;
import io.runink.servicekit.context.InternalRuns;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.PersonalColumns;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.TemporaryFolder;
import io.runink.support.run.RunAttributes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/**
 * Verifies the sinks of one scenario. One test run writes the rows that they would receive to
 * temporary files, and further ones copy the rows of their targets.
 */
public final class ScenarioVerifier {

    /** Sources outside a group need a slice each, and the standard quota allows few. */
    private static final int UNGROUPED_MAX = 4;

    /** After this many unreadable targets, the cause is probably common to the others too. */
    private static final int FAILURES_MAX = 5;

    private final ServiceContext context;
    private final RunRequest request;
    private final TargetComparison comparison;
    private final Dag dag;
    private final Bindings bindings;
    private final Dag bound;
    private final ComparedDags dags;
    private final Set<String> hidden;
    private final Map<String, VerifiedTarget> results = new HashMap<>();
    private int failures;

    /**
     * Creates a verifier for a caller who may start runs.
     *
     * @param request an ordinary run of the admitted scenario
     */
    public ScenarioVerifier(
            ServiceContext context, RunRequest request, int limit, boolean unmasked) {
        this.context = context;
        this.request = request;
        this.dag = request.archive().dag();
        Herd herd = context.platformBarn().image().herds().get(dag.herd());
        this.bindings =
                Bindings.of(
                                Objects.requireNonNullElseGet(herd, () -> Herd.named("default")),
                                dag,
                                request.parameters(),
                                request.inputs(),
                                request.outputs())
                        .partitioned(request.partition(), request.zone());
        this.bound = bindings.effective(dag);
        this.dags = new ComparedDags(dag, context.plugins());
        this.hidden = PersonalColumns.hidden(List.of(dag));
        boolean listed =
                context.may(Action.CONTRACT_WRITE, dag.herd())
                        || context.may(Action.RUN_OUTPUT, dag.herd());
        this.comparison =
                new TargetComparison(
                        new PastRuns(context),
                        request,
                        dags,
                        hidden,
                        this::losing,
                        limit,
                        unmasked,
                        listed);
    }

    /** Verifies the sinks with the given names; all if there is no name. */
    public List<VerifiedTarget> verify(List<String> names) {
        Optional<String> open = request.openPlaceholder();
        if (PartitionKey.parse(request.partition()).isEmpty()
                && (open.isPresent() || !request.partition().isEmpty())) {
            throw ServiceError.WRONG_USAGE.exception(
                    request.partition().isEmpty()
                            ? "scenario '"
                                    + dag.scenario()
                                    + "' has the placeholder "
                                    + open.orElseThrow()
                            : "partition '" + request.partition() + "' is not a day, hour or month",
                    "specify the partition to verify, such as --partition 2026-01-31");
        }
        SinkColumns columns = new SinkColumns(dag);
        List<SinkTarget> all =
                bound.nodes(Node.Sink.class)
                        .filter(it -> names.isEmpty() || names.contains(it.name()))
                        .map(it -> new SinkTarget(it, columns.contract(it)))
                        .toList();
        for (SinkTarget target : all) {
            if (dags.reader(target.sink).isEmpty()) {
                unverified(List.of(target), "its rows cannot be read back");
            } else if (dags.logsChanges(target.sink)) {
                unverified(List.of(target), "it has past changes, which cannot be read again");
            }
        }
        List<SinkTarget> readable =
                all.stream().filter(it -> !results.containsKey(it.name())).toList();
        if (!readable.isEmpty()) {
            try (TemporaryFolder scratch = InternalRuns.scratch(context.kernel())) {
                compareAll(readable, scratch.path());
            } catch (IOException e) {
                throw AtomicFile.unwritable("a temporary directory", e);
            }
        }
        return all.stream().map(it -> Objects.requireNonNull(results.get(it.name()))).toList();
    }

    /**
     * Returns whether a sink has lost a change, and was neither copied again nor accepted since.
     */
    private boolean losing(Node.Sink sink) {
        DatasetRecords records = DatasetRecords.of(context.platformBarn().image());
        DatasetRecord record =
                new PipelineUse(dag.herd(), dag, bindings, request.workspace(), context.plugins())
                        .dataset(sink)
                        .flatMap(it -> records.find(it.id()))
                        .orElse(null);
        Periods periods = Periods.of(request.partition());
        String owner = DatasetChange.owner(dag.scenario(), bindings);
        Instant lost = record == null ? null : record.lost(owner, periods).orElse(null);
        return record != null
                && lost != null
                && record.latest(DatasetChange.Cause.ACCEPTANCE, periods)
                        .filter(it -> it.until().isAfter(lost))
                        .isEmpty()
                && new PastRuns(context)
                        .latest(
                                RunFilter.COMPLETED
                                        .ofPipeline(dag.herd(), dag.scenario())
                                        .withoutInternal()
                                        .from(lost),
                                it -> RunAttributes.of(it.origin()).restarts())
                        .isEmpty();
    }

    private void compareAll(List<SinkTarget> targets, Path scratch) throws IOException {
        Dag pruned = dags.expected(targets);
        Optional<String> effect = effect(pruned);
        if (effect.isPresent()) {
            unverified(targets, effect.get() + ", which may change external data");
            return;
        }
        Optional<TestRun> expected = run(pruned, request.inputs(), scratch, targets, "source");
        if (expected.isEmpty()) {
            return;
        }
        Map<Object, List<SinkTarget>> logins = new LinkedHashMap<>();
        targets.forEach(it -> logins.computeIfAbsent(login(it), _ -> new ArrayList<>()).add(it));
        for (Map.Entry<Object, List<SinkTarget>> login : logins.entrySet()) {
            int size = login.getKey() instanceof List<?> ? login.getValue().size() : UNGROUPED_MAX;
            for (var batch :
                    login.getValue().stream().gather(Gatherers.windowFixed(size)).toList()) {
                compareBatch(batch, expected.get());
            }
        }
    }

    private Optional<String> effect(Dag pruned) {
        return pruned.nodes(Node.Step.class)
                .filter(it -> !bound.authority(it.name()).hosts().isEmpty())
                .map(it -> "step '" + it.name() + "' connects to a host")
                .findFirst()
                .or(() -> TaskNode.of(pruned).map(it -> "'" + it.node() + "' is a task"))
                .or(() -> Program.unrepeatable(pruned, request.inputs()));
    }

    /** Returns what the targets of one source group have in common; "" if there are no groups. */
    private Object login(SinkTarget target) {
        Optional<RemoteUri> uri =
                dags.reader(target.sink)
                        .filter(it -> ComparedDags.accepts(it, ConnectorDescriptor.GROUP))
                        .flatMap(it -> it.remote(target.sink.uri()));
        return uri.isEmpty()
                ? ""
                : List.of(
                        uri.get().scheme(),
                        uri.get().endpoint(),
                        uri.get().name().split("/", 2)[0],
                        target.option("user"),
                        bound.authority(target.name()));
    }

    /** One missing table fails the run that reads it, so a failed batch is tried in halves. */
    private void compareBatch(List<SinkTarget> batch, TestRun expected) throws IOException {
        try (TemporaryFolder scratch = InternalRuns.scratch(context.kernel())) {
            Optional<TestRun> actual =
                    run(
                            dags.actual(batch, hidden),
                            request.outputs(),
                            scratch.path(),
                            batch,
                            "target");
            if (actual.isPresent()) {
                for (SinkTarget target : batch) {
                    results.put(target.name(), comparison.compare(target, expected, actual.get()));
                }
                return;
            }
        }
        if (batch.size() == 1) {
            failures++;
        } else if (failures < FAILURES_MAX) {
            compareBatch(batch.subList(0, batch.size() / 2), expected);
            compareBatch(batch.subList(batch.size() / 2, batch.size()), expected);
        } else {
            unverified(batch, "too many targets cannot be read; select this one with --sink");
        }
    }

    /** Runs a derived DAG. If that fails, records the targets as unverified. */
    private Optional<TestRun> run(
            Dag derived,
            Map<String, String> replaced,
            Path directory,
            List<SinkTarget> targets,
            String side)
            throws IOException {
        List<Problem> problems;
        try {
            // The rows of an erased person that remain in a target are differences.
            InternalRuns runs =
                    new InternalRuns(
                            context,
                            side.equals("target")
                                    ? InternalPurpose.PREVIEW
                                    : InternalPurpose.COMPARISON);
            RunReport report =
                    runs.run(
                            request(
                                    runs.derive(request.archive(), derived, directory),
                                    replaced,
                                    directory));
            if (report.status().equals(RunStatus.COMPLETED.text())) {
                return Optional.of(new TestRun(derived, directory, report));
            }

            failures += report.status().equals(RunStatus.CANCELLED.text()) ? FAILURES_MAX : 0;
            problems = report.problems();
        } catch (RuninkException e) {
            // A smaller batch may fit the herd's quota.
            boolean divisible = side.equals("target") && targets.size() > 1;
            if (!divisible && (e.exit() == ExitStatus.REFUSED || e.exit() == ExitStatus.USAGE)) {
                throw e;
            }
            problems = e.problems();
        }
        String cause = problems.isEmpty() ? "the run was canceled" : problems.getFirst().text();
        unverified(targets, "the " + side + " cannot be read: " + cause);
        return Optional.empty();
    }

    private RunRequest request(DagArchive archive, Map<String, String> replaced, Path directory) {
        Dag derived = archive.dag();
        Barn barn = context.platformBarn();
        // The DAG is derived from an admitted one, so the caller needs no right to record it.
        if (barn.image().herds().containsKey(dag.herd())) {
            barn.submit(new BarnCommand.PutDag(dag.herd(), derived.scenario(), archive.digest()));
        }
        Map<String, String> inputs = new HashMap<>(replaced);
        inputs.keySet().retainAll(derived.nodes(Node.Source.class).map(Node::name).toList());
        Map<String, String> outputs = new HashMap<>();
        derived.nodes().stream()
                .filter(it -> it instanceof Node.Sink || it instanceof Node.Dlq)
                .forEach(it ->
                        outputs.put(
                                it.name(),
                                FileEncoding.JSON.uri(
                                        TestRun.file(derived, directory, it.name()))));
        return request.toBuilder().archive(archive).inputs(inputs).outputs(outputs).build();
    }

    private void unverified(List<SinkTarget> targets, String reason) {
        for (SinkTarget it : targets) {
            results.put(
                    it.name(),
                    new VerifiedTarget(
                            dag.scenario(),
                            it.name(),
                            it.sink.uri(),
                            TargetVerdict.UNVERIFIED,
                            List.of(),
                            new TargetCounts(0, 0, 0, 0, 0, 0),
                            new TreeMap<>(),
                            List.of(),
                            List.of(reason)));
        }
    }
}
