package io.runink.agent.run;

import io.runink.agent.bookmark.SourceBookmarks;
import io.runink.agent.command.RunningCommand;
import io.runink.agent.egress.EgressProxy;
import io.runink.agent.error.AgentError;
import io.runink.agent.grant.ErasedKeyFiles;
import io.runink.agent.grant.Grants;
import io.runink.agent.grant.ModifiedFileFilter;
import io.runink.agent.log.RunOutput;
import io.runink.agent.report.FailureDiagnosis;
import io.runink.agent.report.SinkCoverage;
import io.runink.agent.slice.PooledSlice;
import io.runink.agent.slice.RunningSlice;
import io.runink.agent.slice.SliceDemand;
import io.runink.agent.slice.SliceRequest;
import io.runink.agent.slice.SliceStatus;
import io.runink.agent.wire.RunStreams;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.files.UnreadFiles;
import io.runink.api.herd.Herd;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.ExpectedInput;
import io.runink.api.run.RunProgress.StepProgress;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.SlicePool;
import io.runink.api.slice.Claim;
import io.runink.api.slice.SliceMessage;
import io.runink.support.erasure.Suppression;
import io.runink.support.run.PersonalDirectories;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The processes of one run: its slices on this node, their external commands and, on the
 * coordinator, its guests on other nodes.
 */
final class RunProcesses {

    /**
     * The number of sources read concurrently. More than one per CPU would only wait; the minimum
     * of two lets one start up while the other reads.
     */
    private static final int SOURCES_TOGETHER =
            Math.max(2, Runtime.getRuntime().availableProcessors());

    /** How long a slice may take to exit once its work is done. */
    static final long LEAVE_MILLIS = 5_000;

    private final Set<Problem> layouts = new CopyOnWriteArraySet<>();
    private final Assignment assignment;
    private final RunRecord record;
    private final DagArchive archive;
    private final RunServices services;
    private final EgressProxy egress;
    private final RunOutput output;
    private final RunStreams wires;
    private final RemoteSlices guests;
    private final BlockingQueue<RunningSlice.Event> events;
    private final List<RunningSlice> slices = new CopyOnWriteArrayList<>();
    private final List<RunningCommand> commands = new CopyOnWriteArrayList<>();
    private final StartSchedule schedule;
    private final SourceBookmarks bookmarks;
    private final ModifiedFileFilter newFiles;
    private final PersonalDirectories personal;
    private final long expectedBytes;
    private final SinkCoverage coverage;
    private final SliceDemand demand;
    private final Map<String, SliceRequest> requests = new HashMap<>();
    private List<Problem> unreadKeys = List.of();
    private Map<String, UnreadFiles> skipped = Map.of();

    RunProcesses(
            Assignment assignment,
            RunRecord record,
            BarnImage image,
            DagArchive archive,
            RunServices services,
            SourceBookmarks bookmarks,
            SinkCoverage coverage,
            EgressProxy egress,
            RunStreams wires,
            RunEventQueue events,
            Path home) {
        this.output = new RunOutput(home, assignment.run(), services.replica().writer());
        this.wires = wires;
        this.guests = new RemoteSlices(assignment, wires);
        this.events = events.queue();
        this.bookmarks = bookmarks;
        this.coverage = coverage;
        this.newFiles = new ModifiedFileFilter(archive.dag(), bookmarks.from());
        this.personal = PersonalDirectories.of(archive.dag(), services.barn().id());
        this.expectedBytes =
                ExpectedInput.ofLastRun(record.herd(), record.scenario(), image.runs().values());
        this.assignment = assignment;
        this.record = record;
        this.archive = archive;
        this.services = services;
        this.egress = egress;
        this.demand = SliceDemand.of(assignment, record, archive.dag(), image, services.barn());
        this.schedule = new StartSchedule(archive.dag(), wires.slices(), SOURCES_TOGETHER);
    }

    /** Opens the descriptors that the processes on this node need. */
    Grants grants(Path home) {
        Optional<Suppression> erased =
                services.erased().of(record, archive.dag(), assignment.uris());
        Grants grants =
                Grants.open(
                        assignment,
                        archive,
                        output.guarding(services.secrets().apply(assignment.run())),
                        egress,
                        home,
                        services.repairs().open(assignment.replay()),
                        newFiles,
                        personal,
                        wires);
        erased.ifPresent(it -> wires.slices().forEach(slice -> grants.suppress(slice, it)));
        unreadKeys = erased.map(ErasedKeyFiles::warnings).orElse(List.of());
        skipped = grants.skipped();
        return grants;
    }

    /** Adds the unread files of local sources to a report. Slices list only remote files. */
    RunReport withUnreadFiles(RunReport report) {
        return report.proving(
                report.inputs().stream()
                        .map(it -> it.skipping(skipped.getOrDefault(it.name(), it.unread())))
                        .toList(),
                report.balance());
    }

    /** Hides the personal values in the paths that a report contains. */
    RunReport withoutPersonalPaths(RunReport report) {
        return personal.hidden(report);
    }

    /** Returns the warnings that are known after {@link #grants}. */
    List<Problem> warnings() {
        Herd herd = services.barn().image().herds().get(assignment.plan().herd());
        return Stream.of(
                        DagWarnings.of(archive.dag(), herd),
                        newFiles.warnings(),
                        unreadKeys,
                        coverage.warnings())
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the position that each source has reached. */
    Map<String, String> reached() {
        Map<String, String> reached = new HashMap<>();
        slices().forEach(slice -> slice.prepared().ifPresent(it -> reached.putAll(it.bookmarks())));
        reached.putAll(newFiles.reached());
        return reached;
    }

    /** Returns the slices started on this node and the guests that have exited. */
    List<SliceStatus> slices() {
        return Stream.concat(own().stream(), guests.slices()).toList();
    }

    /** Returns the rows of the steps on this node, in the order of the DAG. */
    List<StepProgress> progress() {
        Map<String, Integer> order = new HashMap<>();
        archive.dag().nodes().forEach(it -> order.put(it.name(), order.size()));
        return slices.stream()
                .flatMap(RunningSlice::progress)
                .sorted(Comparator.comparingInt(it -> order.getOrDefault(it.step(), -1)))
                .toList();
    }

    /** Returns the slice on this node that runs a DAG node, once it has started. */
    Optional<RunningSlice> sliceOf(String node) {
        return slices.stream().filter(it -> it.plan().nodes().contains(node)).findFirst();
    }

    private List<SliceStatus> own() {
        return slices.stream().map(RunningSlice::status).toList();
    }

    /** Returns all failures, from any node. */
    List<FailureDiagnosis.Cause> causes() {
        List<FailureDiagnosis.Cause> causes =
                new ArrayList<>(FailureDiagnosis.causes(own(), commands));
        guests.causes().forEach(causes::add);
        wires.problems().forEach(it -> causes.add(FailureDiagnosis.Cause.known(List.of(it))));
        return causes;
    }

    boolean failed() {
        return !causes().isEmpty();
    }

    /** Returns the most likely root cause so far. */
    List<Problem> diagnosis() {
        return FailureDiagnosis.of(causes());
    }

    /** Returns whether every slice has prepared its output. */
    boolean prepared() {
        return guests.ended() && slices().stream().allMatch(it -> it.prepared().isPresent());
    }

    /** Returns whether all other nodes have reported the outcome of their slices. */
    boolean guestsEnded() {
        return guests.ended();
    }

    /** Returns whether sinks may have written to external systems. */
    boolean wroteRemotely() {
        return slices.stream()
                .filter(RunningSlice::worked)
                .flatMap(it -> it.plan().nodes().stream())
                .anyMatch(node ->
                        !(archive.dag().node(node) instanceof Node.Source)
                                && RemoteUri.parse(assignment.uris().getOrDefault(node, ""))
                                        .isPresent());
    }

    boolean commandsEnded() {
        return commands.stream().allMatch(it -> it.exited().isPresent());
    }

    /** Returns the error for commands that do not exit. */
    RuninkException lingering() {
        return FailureDiagnosis.lingering(commands);
    }

    /** Sends the outcome of the run to every slice. */
    void tell(SliceMessage message) {
        slices.forEach(slice -> slice.tell(message));
    }

    /** Kills the slices immediately. */
    void kill() {
        slices.forEach(slice -> slice.process().kill());
    }

    /** Waits for the claims to end, then terminates the commands. */
    void leave() {
        slices.forEach(slice ->
                slice.end(
                        slice.status().preparedRemotely()
                                ? SinkSlices.COMMIT_MILLIS_MAX
                                : LEAVE_MILLIS));
        commands.forEach(RunningCommand::close);
    }

    /**
     * Closes the network access of the run, and terminates its processes.
     *
     * @param succeeded whether slices that passed their release check may serve other runs
     */
    void close(boolean succeeded) {
        egress.close();
        commands.forEach(RunningCommand::close);
        if (succeeded) {
            slices.forEach(it -> it.returnTo(services.slices()));
        }
        slices.forEach(RunningSlice::close);
        output.close();
    }

    /** Starts the first slices and their commands, and claims them. */
    void start(Grants grants) {
        guests.follow();
        List<SlicePlan> plans = schedule.first();
        List<PooledSlice> starting = take(plans, grants);
        RuninkException failure = null;
        // The shell of a source that starts later is idle until its slice writes to it.
        for (SlicePlan plan : wires.slices()) {
            try {
                grants.command(plan)
                        .map(it ->
                                services.commands()
                                        .start(assignment, archive.dag(), plan, it, output))
                        .ifPresent(commands::add);
            } catch (RuninkException e) {
                failure = e;
            }
        }
        for (int i = 0; i < plans.size(); i++) {
            try {
                slices.add(link(plans.get(i), starting.get(i), output));
            } catch (RuninkException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
        commands.forEach(command -> command.listen(events));
        for (int i = 0; i < slices.size(); i++) {
            claim(i, grants);
        }
        // Now only the two slices hold each edge, so it breaks when either process dies.
        grants.closeBut(schedule.waiting());
    }

    private List<PooledSlice> take(List<SlicePlan> plans, Grants grants) {
        List<SliceRequest> wanted =
                plans.stream().map(it -> Claims.request(it, grants, services, record)).toList();
        wanted.forEach(it -> requests.put(it.plan().name(), it));
        return services.slices()
                .take(wanted, demand.from(bookmarks.from()), inputBytes(grants), record.lock());
    }

    /** Returns the input size, or an estimate if it is unknown or this node only has guests. */
    private long inputBytes(Grants grants) {
        return wires.coordinates()
                        && !SlicePool.readsUnknownAmount(archive.dag(), assignment.uris())
                ? grants.textBytes()
                : expectedBytes;
    }

    /** Starts the sources that may be read now. */
    void startNext(Grants grants) {
        Set<String> finished =
                own().stream()
                        .filter(it -> it.prepared().isPresent())
                        .map(it -> it.plan().name())
                        .collect(Collectors.toSet());
        Optional<SlicePlan> next = schedule.next(finished);
        while (next.isPresent()) {
            SlicePlan plan = next.get();
            slices.add(link(plan, take(List.of(plan), grants).getFirst(), output));
            claim(slices.size() - 1, grants);
            grants.closeBut(schedule.waiting());
            next = schedule.next(finished);
        }
    }

    static RunningSlice link(SlicePlan plan, PooledSlice slice, RunOutput output) {
        try {
            return new RunningSlice(plan, slice, output);
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuninkException coded
                    ? coded
                    : new RuninkException(
                            AgentError.DEFECT.problem(
                                    "slice '" + plan.name() + "' did not start",
                                    "report this error and attach the kernel's log"),
                            e);
        }
    }

    /** Claims a slice. A parked slice that has died is replaced by a new one. */
    private void claim(int place, Grants grants) {
        RunningSlice link = slices.get(place);
        SlicePlan plan = link.plan();
        try {
            claim(link, grants);
        } catch (RuninkException e) {
            if (!link.slice().wasStartedAhead()) {
                throw e;
            }
            link.close();
            PooledSlice other =
                    services.slices()
                            .replace(
                                    link.slice(), plan, assignment.plan().herd(), assignment.run());
            RunningSlice fresh = link(plan, other, output);
            slices.set(place, fresh);
            claim(fresh, grants);
        }
    }

    private void claim(RunningSlice link, Grants grants) {
        SlicePlan plan = link.plan();
        if (plan.command() == null) {
            egress.prepare(plan.name(), link.process());
        }
        SliceRequest request = Objects.requireNonNull(requests.get(plan.name()));
        Claims.Work work =
                new Claims.Work(bookmarks.from(), List.of(), coverage.complete(), link.reusable());
        Claim claim = Claims.of(assignment, archive, request, grants, services, work, layouts::add);
        link.claim(link.retaining(claim, egress), grants.of(plan), events);
    }

    /** Returns what the sinks reported on their commits, after the slices have exited. */
    List<SliceMessage.Committed> committed() throws InterruptedException {
        List<SliceMessage.Committed> results = new ArrayList<>();
        for (RunningSlice slice : slices) {
            if (slice.status().preparedRemotely()) {
                results.add(slice.committed());
            }
        }
        return results;
    }

    /** Returns the warnings that arose while the slices were claimed. */
    List<Problem> claimWarnings() {
        return List.copyOf(layouts);
    }
}
