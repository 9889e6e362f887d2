package io.runink.quarantine.replay;

import io.runink.api.access.Action;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.ParameterBinding;
import io.runink.api.dag.RemoteUri;
import io.runink.api.plan.RowReplay;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.table.Tables;
import io.runink.quarantine.queue.QuarantineError;
import io.runink.quarantine.queue.RejectingRun;
import io.runink.service.run.RunFilter;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.context.StoredRuns;
import io.runink.support.run.ContinuousRuns;
import io.runink.support.run.RunAttributes;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Rejects a replay that could overwrite what a later run of any pipeline or herd has written, or
 * append what a later run has read again.
 */
final class OverwriteCheck {

    private static final String OVERRIDE =
            "; if no newer row can be affected, add --overwrite-newer";

    /** A run that is not stored has the time of its dead-letter file, written with its outputs. */
    private static final Duration FILE_TIME_TOLERANCE = Duration.ofSeconds(10);

    private final RejectingRun rejecting;
    private final ServiceContext context;
    private final StoredRuns stored;
    private final RowFlow flow;
    private final Path workspace;

    /**
     * Creates the check.
     *
     * @param flow the effective pipeline of the replay
     */
    OverwriteCheck(RejectingRun rejecting, RowFlow flow, Path workspace) {
        this.rejecting = rejecting;
        this.context = rejecting.context();
        this.stored = new StoredRuns(context);
        this.flow = flow;
        this.workspace = workspace;
    }

    /**
     * Returns whether a later run has certainly replaced the rows of a sink. The replay then omits
     * that sink, so a dataset that is merely similar must not count.
     */
    boolean outdated(String name) {
        Node.Sink sink = (Node.Sink) flow.dag().node(name);
        Set<String> targets = targets(sink);
        return later(sink, false)
                .filter(it -> it.status() == RunStatus.COMPLETED)
                .anyMatch(run ->
                        outputs(run)
                                .anyMatch(
                                        it -> targets.contains(it.uri()) && covers(run, it, sink)));
    }

    private boolean covers(RunRecord later, RunReport.Output output, Node.Sink sink) {
        if (RemoteUri.parse(output.uri()).isEmpty()) {
            return true;
        }
        String part =
                later.partition().equals(rejecting.run().partition())
                        ? Tables.replacedPart(sink)
                        : "";
        return effective(later).stream()
                .flatMap(it -> it.nodes(Node.Sink.class))
                .filter(it -> it.name().equals(output.name()))
                .filter(it ->
                        it.options().getOrDefault("mode", List.of("replace")).contains("replace"))
                .map(Tables::replacedPart)
                .anyMatch(it -> it.isEmpty() || it.equals(part));
    }

    /**
     * Checks each sink that the replay writes.
     *
     * @param given whether the user chose the pipeline, which is then taken to be up to date
     */
    void require(ReplayRoute route, ReplayRepairs repairs, boolean given) {
        for (Node.Sink sink : flow.dag().nodes(Node.Sink.class).toList()) {
            String name = sink.name();
            if (route.muted().contains(name)) {
                continue;
            }
            List<ExternalSource> external = repairs.external(name);
            if (flow.appends(name)) {
                external.forEach(it -> requireNotReadAgain(sink, it));
                continue;
            }
            Set<String> corrected = repairs.corrected();
            boolean current =
                    !route.anew()
                            && external.size() == 1
                            && external.getFirst().isCurrentFor(sink, corrected);
            Predicate<RunRecord> older =
                    it ->
                            current
                                    && precedesReplay(it)
                                    && (given || it.dagDigest().equals(rejecting.run().dagDigest()))
                                    && sameSource(it, external.getFirst())
                                    && parameters(it).equals(parameters(rejecting.run()))
                                    && external.getFirst()
                                            .detectsUpdates(
                                                    corrected, !rewinds(it, external.getFirst()));
            requireHistory(sink);
            later(sink, flow.upserts(name))
                    .filter(older.negate())
                    .max(Comparator.comparing(RunRecord::started))
                    .ifPresent(it -> {
                        throw overtaken(it, name, flow.upserts(name));
                    });
        }
    }

    /** A run that read the rows again has appended them, or has them in its own queue. */
    private void requireNotReadAgain(Node.Sink sink, ExternalSource source) {
        requireHistory(sink);
        later(sink, false)
                .filter(it -> RejectingRun.replay(it) == null && sameSource(it, source))
                .filter(it -> !source.incremental() || rewinds(it, source) || otherBookmark(it))
                .max(Comparator.comparing(RunRecord::started))
                .ifPresent(it -> {
                    throw QuarantineError.OVERTAKEN.exception(
                            ("run '%s' read source '%s' again, so the replay could append rows to"
                                            + " '%s' twice")
                                    .formatted(it.run(), source.name(), sink.name()),
                            ("discard the rows with 'runi quarantine discard %s --reason TEXT', and"
                                            + " repair those that the later run rejected; if it did"
                                            + " not read them, add --overwrite-newer")
                                    .formatted(rejecting.run().run()));
                });
    }

    /** A continuous run is canceled or finished before a replay starts. */
    private static boolean precedesReplay(RunRecord run) {
        return run.status() == RunStatus.COMPLETED
                || (ContinuousRuns.is(run) && !run.status().ended());
    }

    private static boolean rewinds(RunRecord run, ExternalSource source) {
        RunAttributes attributes = RunAttributes.of(run.origin());
        return attributes.rereads().containsKey(source.name()) || attributes.restarts();
    }

    /** Each combination of the values that a pipeline uses has its own bookmark. */
    private boolean otherBookmark(RunRecord other) {
        RunRecord run = rejecting.run();
        return !parameters(other).equals(parameters(run)) && !used(other).equals(used(run));
    }

    private String used(RunRecord run) {
        return RejectingRun.of(context, rejecting.storage(), run)
                .dag()
                .map(it -> ParameterBinding.used(it, parameters(run)))
                .orElseGet(() -> parameters(run).toString());
    }

    private static Map<String, String> parameters(RunRecord run) {
        return Bindings.of(run).parameters();
    }

    /** Returns whether a run read the same dataset, with any values of the parameters. */
    private boolean sameSource(RunRecord other, ExternalSource source) {
        RunRecord run = rejecting.run();
        Function<RunRecord, List<Object>> selection =
                it ->
                        List.of(
                                it.herd(),
                                it.scenario(),
                                it.partition(),
                                Optional.ofNullable(it.origin()).map(RunOrigin::inputs));
        Function<RunRecord, Optional<String>> uri =
                it ->
                        Optional.ofNullable(it.report()).stream()
                                .flatMap(report -> report.inputs().stream())
                                .filter(input -> input.name().equals(source.name()))
                                .map(RunReport.Input::uri)
                                .findFirst();
        return selection.apply(other).equals(selection.apply(run))
                && (other.report() == null || uri.apply(other).equals(uri.apply(run)));
    }

    private Set<String> targets(Node.Sink sink) {
        Set<String> targets = new HashSet<>();
        resolve(sink, workspace).ifPresent(targets::add);
        outputs(rejecting.run())
                .filter(it -> it.name().equals(sink.name()))
                .forEach(it -> targets.add(it.uri()));
        targets.removeIf(it -> it.endsWith(DatasetUri.DISCARD.toString()));
        return targets;
    }

    private void requireHistory(Node.Sink sink) {
        RunRecord run = rejecting.run();
        if (original(run).isEmpty()
                && !targets(sink).stream().allMatch(it -> unmodified(it, run))) {
            throw QuarantineError.OVERTAKEN.exception(
                    "the run that first read these rows is no longer stored, so later runs may"
                            + " have written newer rows to '"
                            + sink.name()
                            + "'",
                    "load the corrected rows with a new run" + OVERRIDE);
        }
    }

    /** Returns the runs that read their rows later, and write to the dataset of a sink. */
    private Stream<RunRecord> later(Node.Sink sink, boolean upsert) {
        RunRecord run = rejecting.run();
        Set<String> targets = targets(sink);
        Instant read = original(run).orElse(run).started();
        // Each run appends a file with its own name to a directory.
        boolean directory = flow.appends(sink.name()) && DatasetUri.folder(sink.uri());
        return stored.select(RunFilter.ALL.from(read))
                .filter(it -> !it.run().equals(run.run()))
                .filter(it -> !otherPart(sink, run, it))
                .filter(it ->
                        written(it, upsert)
                                .flatMap(one ->
                                        directory ? Stream.of(one, parent(one)) : Stream.of(one))
                                .anyMatch(one ->
                                        targets.stream()
                                                .map(target -> directory ? parent(target) : target)
                                                .anyMatch(target -> same(one, target))))
                .filter(it -> original(it).orElse(it).started().isAfter(read));
    }

    /** Returns whether two runs replace different partitions of a table. */
    private static boolean otherPart(Node.Sink sink, RunRecord run, RunRecord other) {
        return !Tables.replacedPart(sink).isEmpty()
                && other.dagDigest().equals(run.dagDigest())
                && !other.partition().equals(run.partition());
    }

    private static boolean changed(RunReport.Output output) {
        RunReport.Changes changes = output.changes();
        return output.rows() > 0 || (changes != null && changes.deleted() > 0);
    }

    private static String parent(String uri) {
        return uri.substring(0, uri.lastIndexOf('/') + 1);
    }

    /** Returns whether a dataset is a local file that is missing, or not newer than a run. */
    private static boolean unmodified(String uri, RunRecord run) {
        if (!uri.startsWith("file:")) {
            return false;
        }
        long millis = Optional.ofNullable(run.report()).map(RunReport::millis).orElse(0L);
        Instant modified = Instant.ofEpochMilli(Path.of(URI.create(uri)).toFile().lastModified());
        return !modified.isAfter(run.started().plusMillis(millis).plus(FILE_TIME_TOLERANCE));
    }

    private RuntimeException overtaken(RunRecord later, String sink, boolean upsert) {
        boolean visible = context.may(Action.RUN_READ, later.herd());
        String problem =
                (visible ? "run '" + later.run() + "'" : "a run of another herd")
                        + (later.status().ended() ? " wrote" : " is about to write")
                        + " to the dataset of '"
                        + sink
                        + "' after run '"
                        + rejecting.run().run()
                        + "', so the replay could overwrite newer rows";
        String remedy =
                upsert && !later.status().ended()
                        ? "replay the rows after that run has finished, and first pause its"
                                + " deployment if it is continuous"
                        : upsert || !visible
                                ? "discard the outdated rows, and load the others with a new run"
                                : "repair the rows that the later run rejected: runi quarantine"
                                        + " show "
                                        + later.run();
        return QuarantineError.OVERTAKEN.exception(problem, remedy + OVERRIDE);
    }

    /** The run that first read the rows of a run; empty if it is no longer stored. */
    private Optional<RunRecord> original(RunRecord run) {
        Set<String> seen = new HashSet<>();
        Optional<RunRecord> next = stored.find(run.run());
        while (next.isPresent() && seen.add(next.get().run())) {
            RowReplay replay = RejectingRun.replay(next.get());
            if (replay == null) {
                return next;
            }
            next = stored.find(replay.run());
        }
        return Optional.empty();
    }

    /** The datasets that a run has changed, or may change before the replay commits. */
    private Stream<String> written(RunRecord run, boolean upsert) {
        return switch (run.status()) {
            case COMPLETED ->
                    outputs(run).filter(it -> !upsert || changed(it)).map(RunReport.Output::uri);
            case PENDING, RUNNING, COMMITTING -> planned(run);
            // A run that was abandoned during its commit may have written some of its tables.
            case DISCARDING, FAILED, CANCELLED ->
                    run.publications().stream()
                            .filter(RunRecord.Publication::remote)
                            .map(RunRecord.Publication::target);
            case HELD -> Stream.empty();
        };
    }

    private Stream<String> planned(RunRecord run) {
        RunOrigin origin = run.origin();
        Path root = origin == null ? context.workspace().root() : Path.of(origin.workspace());
        Optional<Dag> dag = effective(run);
        return dag.stream()
                .flatMap(it -> it.nodes(Node.Sink.class))
                .flatMap(it -> resolve(it, root).stream());
    }

    /** Returns the URI of a sink in the form that reports use. */
    private Optional<String> resolve(Node.Sink sink, Path root) {
        String uri = sink.uri();
        Optional<DatasetUri> dataset = DatasetUri.parse(uri).filter(it -> !it.discards());
        Optional<ConnectorDescriptor> remote =
                dataset.flatMap(it -> context.plugins().descriptor(it.scheme(), "sink"))
                        .filter(ConnectorDescriptor::remote);
        return remote.isPresent()
                ? remote.get().remote(uri, sink.options()).map(RemoteUri::toString)
                : dataset.map(it -> it.resolve(root).path().toUri().toString());
    }

    private static Stream<RunReport.Output> outputs(RunRecord run) {
        RunReport report = run.report();
        return report == null ? Stream.empty() : report.outputs().stream();
    }

    /**
     * Returns whether two URIs may mean one dataset. A server can have several names, ports and
     * schemes, and a table can be named with or without its schema, so the comparison errs toward a
     * match.
     */
    private static boolean same(String one, String other) {
        List<String> first = names(one);
        List<String> second = names(other);
        if (first.isEmpty() || second.isEmpty()) {
            return one.equals(other);
        }
        return first.size() == second.size()
                ? first.equals(second)
                : first.getFirst().equals(second.getFirst())
                        && first.getLast().equals(second.getLast());
    }

    /** Database, schema and table, as far as they are given; empty for a local file. */
    private static List<String> names(String uri) {
        return RemoteUri.parse(uri)
                .map(it ->
                        List.of(
                                it.name()
                                        .replace("\"", "")
                                        .toLowerCase(Locale.ROOT)
                                        .split("[/.]", -1)))
                .orElse(List.of());
    }

    private Optional<Dag> effective(RunRecord run) {
        return RejectingRun.of(context, rejecting.storage(), run)
                .dag()
                .map(Bindings.of(run)::effective);
    }
}
