package io.runink.quarantine.replay;

import io.runink.api.access.Principal;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.Placement;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Connection;
import io.runink.api.herd.Herd;
import io.runink.api.node.NodeState;
import io.runink.api.parameter.Parameter;
import io.runink.api.parameter.Parameters;
import io.runink.api.plan.Demands;
import io.runink.api.plan.RowReplay;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunRequest;
import io.runink.api.run.RunRequestBuilder;
import io.runink.api.run.RunStatus;
import io.runink.quarantine.queue.QuarantineError;
import io.runink.quarantine.queue.QueueIndex;
import io.runink.quarantine.queue.RejectingRun;
import io.runink.quarantine.queue.RowSelection;
import io.runink.quarantine.queue.RowSet;
import io.runink.service.quarantine.DeadLetter;
import io.runink.service.quarantine.QuarantineService.RepairRequest;
import io.runink.service.quarantine.QuarantineService.ReplayScope;
import io.runink.service.quarantine.QuarantineService.RowFilter;
import io.runink.service.registry.DagRegistry;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A replay that was verified neither to lose nor to duplicate rows. */
public final class ReplayPlan {

    private final ServiceContext context;
    private final RejectingRun run;
    private final RowSelection selection;
    private final DagArchive archive;
    private final Bindings bindings;
    private final Dag dag;
    private final Path workspace;
    private final boolean corrected;
    private final SelectedRows rows;
    private final ReplayRoute route;
    private final ReplayRepairs repairs;

    /**
     * Authorizes and verifies a request.
     *
     * @throws RuninkException if rows would be lost, duplicated or confused
     */
    public ReplayPlan(
            ServiceContext context, RepairTarget target, RepairRequest request, QueueIndex queues) {
        this.context = context;

        Set<String> assigned = Assignments.parse(request.set()).keySet();
        this.run = target.run(request);
        this.selection = RowSelection.of(request.filter(), run, queues);
        RunOrigin origin = run.run().origin();
        Optional<Dag> rejecting = run.dag();
        this.archive = archive(context, target.registry(), request, run.run());
        this.bindings = bindings();
        this.dag = bindings.effective(archive.dag());
        this.workspace = origin == null ? context.workspace().root() : Path.of(origin.workspace());
        Plugins plugins = context.plugins();
        Dag executed = rejecting.map(Bindings.of(run.run())::effective).orElse(dag);
        RunReport report = rejecting.isPresent() ? run.run().report() : null;
        RowFlow before = RowFlow.of(executed, plugins, executed, report);
        RowFlow now = RowFlow.of(dag, plugins, executed, report);
        Corrections corrections = Corrections.of(request);
        this.corrected = corrections != null;
        this.rows = SelectedRows.of(run, selection, corrections, assigned, rejecting, before);
        if (corrections != null) {
            corrections.requireAllMatched(run.run().run());
        }
        if (rows.numbers().isEmpty()) {
            // Throws a more specific error if one applies.
            selection.open(run);
            throw QuarantineError.NOTHING_OPEN.exception(
                    "the selection contains no open rows of run '" + run.run().run() + "'",
                    "see 'runi quarantine show " + run.run().run() + "'");
        }
        requireLabels();
        OverwriteCheck check = new OverwriteCheck(run, now, workspace);
        boolean changed = corrected || !assigned.isEmpty() || request.pipeline().given();
        ReplayRoute selected = ReplayRoute.of(before, now, rows.steps(), check::outdated, changed);
        // A rebuild resolves all open rows, so they must all reach the outputs that lack them.
        SelectedRows resolved =
                selected.anew()
                        ? SelectedRows.of(
                                run,
                                new RowSelection(new RowFilter("", "")),
                                null,
                                Set.of(),
                                rejecting,
                                before)
                        : rows;
        this.route =
                resolved.steps().equals(rows.steps())
                        ? selected
                        : ReplayRoute.of(before, now, resolved.steps(), check::outdated, changed);
        requireKeys();
        this.repairs = new ReplayRepairs(run, before, now, route, rows, resolved, request);
        if (!request.overwriteNewer()) {
            check.require(route, repairs, request.pipeline().given());
        }
    }

    /** Returns the bindings of the run, and the herd's for what only a newer pipeline uses. */
    private Bindings bindings() {
        Bindings recorded = Bindings.of(run.run());
        String name = run.run().herd();
        Herd herd = context.barn().image().herds().get(name);
        SortedMap<String, Connection> connections =
                new TreeMap<>(herd == null ? Map.of() : herd.connections());
        connections.putAll(recorded.connections());
        List<Parameter> declared = archive.dag().parameters();
        try {
            return new Bindings(
                    recorded.partition(),
                    connections,
                    Parameters.resolve(
                            declared,
                            Parameters.declared(declared, recorded.parameters()),
                            herd == null ? Map.of() : herd.parameters()),
                    recorded.replaced(),
                    recorded.zone());
        } catch (RuninkException e) {
            throw new RuninkException(e.problems().stream().map(this::withoutSet).toList());
        }
    }

    /** Replaces a remedy that suggests {@code --set}, which here assigns a column. */
    private Problem withoutSet(Problem it) {
        String remedy =
                ("a replay uses the values of run '%s'; specify a pipeline that accepts them, and"
                                + " give each new parameter a valid default")
                        .formatted(parent());
        return new Problem(it.code(), it.type(), it.exit(), it.place(), it.message(), remedy);
    }

    private static boolean connected(RunRecord run) {
        return !Bindings.of(run).connections().isEmpty();
    }

    /** Binds the request as the original run was. Only a DAG admitted there gets its herd. */
    private RunRequestBuilder builder() {
        RunRequestBuilder builder = RunRequest.builder(archive, workspace);
        return (connected(run.run()) ? builder.boundAs(run.run()) : builder)
                .parameters(bindings.parameters());
    }

    /** Returns the DAG to replay with. One of another herd would access that herd's data. */
    static DagArchive archive(
            ServiceContext context,
            Supplier<DagRegistry> registry,
            RepairRequest request,
            RunRecord run) {
        if (!request.pipeline().given()) {
            DagArchive recorded = DagStore.known(context, run.dagDigest());
            DagStore.rejectInternal(recorded.dag());
            return recorded;
        }
        RunOrigin origin = run.origin();
        String herd = run.herd();
        // The connections of the rows are those of their herd, whichever environment is selected.
        DagArchive given =
                registry.get()
                        .admitReplay(
                                connected(run) ? context.caller().inHerd(herd) : context.caller(),
                                new DagRegistry.ReplayAdmission(request.pipeline(), origin))
                        .archive();
        Set<String> dags = context.barn().image().dags().keySet();
        if (context.who().kind() != Principal.Kind.OWNER
                && !dags.contains(herd + "/" + given.digest())
                && dags.stream().anyMatch(it -> it.endsWith("/" + given.digest()))) {
            throw context.denied(
                    "run.start",
                    herd,
                    QuarantineError.OTHER_PIPELINE.exception(
                            "DAG '"
                                    + given.digest()
                                    + "' does not belong to herd '"
                                    + herd
                                    + "', which owns the rows",
                            "specify a version of the pipeline that rejected them"));
        }
        return given;
    }

    /** A replay runs on the node where it is submitted, and would wait there forever. */
    private void requireLabels() {
        Placement placement = dag.placement();
        String node = context.barn().node();
        NodeState state = context.platformBarn().image().nodes().get(node);
        if (placement == null || state == null) {
            return;
        }
        Optional<String> label =
                new Demands(placement.labels(), List.of()).lacking(state.offer().labels());
        if (label.isPresent()) {
            throw QuarantineError.OTHER_NODE.exception(
                    ("the pipeline requires the label '%s', which node '%s' lacks, and a replay"
                                    + " runs only on the node where it is submitted")
                            .formatted(label.get(), node),
                    "run the command on a node with that label and the master key (see 'runi nodes"
                            + " list'), or use --scenario to specify a copy of the scenario without"
                            + " the label");
        }
    }

    private void requireKeys() {
        String unkeyed = rows.unkeyed();
        if (!route.anew() && unkeyed != null) {
            throw QuarantineError.NEEDS_ALL.exception(
                    unkeyed
                            + ", which compares all rows with the same key, and "
                            + route.sinks()
                            + " retain the rows of earlier runs",
                    "correct the key, or discard the row: runi quarantine discard "
                            + run.run().run()
                            + " --rows … --reason …");
        }
    }

    private String parent() {
        return run.run().run();
    }

    public ReplayScope scope() {
        return new ReplayScope(
                parent(),
                rows.numbers().size(),
                route.anew(),
                repairs.correctedRows(),
                run.run().status() == RunStatus.COMPLETED ? repairs.lasting() : 0);
    }

    Set<String> sinks() {
        return route.sinks();
    }

    /** Returns whether a row is among those to replay. */
    boolean has(DeadLetter row) {
        return rows.places(row.source()).has(row.file(), row.line());
    }

    /** Returns how many of the selected rows a dry run found in their sources. */
    int found(RunReport report) {
        if (route.anew()) {
            return rows.numbers().size();
        }
        // A row that several steps rejected is read once, but has several numbers.
        long skipped =
                report.steps().stream()
                        .filter(it -> repairs.isExternal(it.step()))
                        .mapToLong(it -> rows.places(it.step()).of("").length - it.rowsIn())
                        .sum();
        return rows.numbers().size() - (int) skipped;
    }

    /** Returns those of the original run's replaced URIs whose nodes the pipeline has. */
    private Map<String, String> replaced(Map<String, String> uris) {
        Map<String, String> known = new HashMap<>(uris);
        known.keySet().retainAll(dag.nodes().stream().map(Node::name).toList());
        return known;
    }

    /** Returns the request for the run that replays the rows. */
    public RunRequest request() {
        // Only a complete rebuild checks the rules again that held the run.
        if (Set.of(RunStatus.HELD, RunStatus.DISCARDING, RunStatus.CANCELLED)
                        .contains(run.run().status())
                && !(route.anew() && route.appended().isEmpty())) {
            throw QuarantineError.UNPUBLISHED.exception(
                    "run '"
                            + parent()
                            + "' is not published, and the replay would publish a part of it",
                    "if it is held, run 'runi runs publish "
                            + parent()
                            + "' first; otherwise run the pipeline again");
        }
        requireOutput();
        return request(null);
    }

    /** A run without outputs is not committed, so it would succeed and resolve no row. */
    private void requireOutput() {
        Map<String, String> written = outputs();
        if (dag.nodes(Node.Sink.class)
                .map(it -> DatasetUri.parse(written.getOrDefault(it.name(), "")))
                .allMatch(it -> it.filter(DatasetUri::discards).isPresent())) {
            throw QuarantineError.ALREADY_THERE.exception(
                    "only %s could receive the rows, and run '%s' did not write there"
                            .formatted(route.sinks(), parent()),
                    "if an earlier run has written them, discard them: runi quarantine discard "
                            + parent()
                            + " --reason …");
        }
    }

    /** Returns the replaced URIs. An output that an earlier replay has muted has the rows. */
    private Map<String, String> outputs() {
        RunOrigin origin = run.run().origin();
        Map<String, String> written = replaced(origin == null ? Map.of() : origin.outputs());
        for (String muted : route.muted()) {
            String uri = ((Node.Sink) dag.node(muted)).uri();
            DatasetUri.parse(uri)
                    .map(it -> new DatasetUri(it.scheme(), DatasetUri.DISCARD))
                    .ifPresent(it -> written.put(muted, it.toString()));
        }
        return written;
    }

    /**
     * Returns the request for a replay or its dry run.
     *
     * @param rejections the file for the rows that a dry run rejects; null for a real replay
     */
    RunRequest request(@Nullable Path rejections) {
        RunOrigin origin = run.run().origin();
        Map<String, String> written = outputs();
        if (rejections != null) {
            // Earlier versions recognize an internal run by this output, even if it fails.
            String queue = new DatasetUri("json", rejections).toString();
            dag.nodes(Node.Dlq.class).forEach(it -> written.put(it.name(), queue));
        }
        String digest = new RepairsFile(run).write(parent(), repairs.all(workspace));
        RowSet resolved =
                route.anew() ? new RowSet.All() : selection.compact(rows.numbers(), corrected);
        return builder()
                .inputs(replaced(origin == null ? Map.of() : origin.inputs()))
                .outputs(written)
                .isolation(origin == null ? null : origin.isolation())
                .dryRun(rejections != null)
                .rejections(rejections)
                .access(origin == null ? context.caller().access() : origin.access())
                .build()
                .partitioned(run.run().partition())
                .inZone(origin == null ? ZoneOffset.UTC : origin.zone())
                .replaying(
                        new RowReplay(
                                run.run().herd(),
                                parent(),
                                digest,
                                route.anew(),
                                run.seen(),
                                run.resolutions().replayed(resolved).text()));
    }
}
