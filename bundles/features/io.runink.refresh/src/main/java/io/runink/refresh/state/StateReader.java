package io.runink.refresh.state;

import io.runink.api.access.Principal;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Triggers;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.secret.SecretProvider;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.WriteEffect;
import io.runink.refresh.footprint.ErasureImport;
import io.runink.refresh.footprint.Footprint;
import io.runink.refresh.footprint.Footprints;
import io.runink.refresh.footprint.InputFiles;
import io.runink.refresh.footprint.RecordedChanges;
import io.runink.refresh.settled.FileStamps;
import io.runink.refresh.settled.SettledPartitions;
import io.runink.service.Caller;
import io.runink.service.history.EndedRun;
import io.runink.service.history.RunGroup;
import io.runink.service.provenance.ErasureLog;
import io.runink.service.quarantine.QuarantineService;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.context.StoredRuns;
import io.runink.servicekit.history.DatasetChangeLog;
import io.runink.servicekit.history.PartDatasets;
import io.runink.servicekit.history.PlainRuns;
import io.runink.servicekit.history.RunGroups;
import io.runink.servicekit.history.StoredDatasets;
import io.runink.support.home.FileKind;
import io.runink.support.home.PartFile;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects what the states of datasets depend on: the Barn, the history, DAGs and local files. */
public final class StateReader {
    /** Fewer partitions take less time to evaluate than to prove settled. */
    private static final int SHORTCUT_PARTITIONS_MIN = 500;

    private final Services services;
    private final Supplier<Triggers> triggers;
    private final Supplier<QuarantineService> quarantine;
    private final Supplier<ErasureLog> erasures;
    private final Supplier<SecretProvider> secrets;

    private final Footprints footprints = new Footprints();
    private final PartDatasets.Cache parts = new PartDatasets.Cache();
    private final RunGroups.Details details = new RunGroups.Details();
    private final FileStamps files = new FileStamps(FileStamps.UNWATCHED_MAX);

    public StateReader(
            Services services,
            Supplier<Triggers> triggers,
            Supplier<QuarantineService> quarantine,
            Supplier<ErasureLog> erasures,
            Supplier<SecretProvider> secrets) {
        this.services = services;
        this.triggers = triggers;
        this.quarantine = quarantine;
        this.erasures = erasures;
        this.secrets = secrets;
    }

    /**
     * Evaluates all herds with the platform's rights, because one herd can feed another. Past
     * partitions may be absent if they are current, and if no job that is not current needs them.
     */
    public StateSnapshot read() {
        return read(Map.of(), _ -> {});
    }

    /**
     * Likewise, with further requirements.
     *
     * @param assumed acceptances to treat as if they had been stored
     * @param present marks further partitions that must not be absent
     */
    public synchronized StateSnapshot read(
            Map<Acceptances, Instant> assumed, Consumer<SettledPartitions> present) {
        ServiceContext context = platform();
        context.files().require(FileKind.DAGS);
        // Listing waits until the agent has ended the runs that a crash left open.
        var _ = context.runs().list();
        BarnImage image = context.platformBarn().image();
        RunGroups runs = RunGroups.of(new StoredRuns(context).summarize(RunGroups.ALL));
        // While a cluster has older nodes, records would have to be derived for each evaluation.
        DatasetRecords records =
                context.platformBarn().recordsDatasets()
                        ? records(context, image)
                        : DatasetRecords.of(image);
        List<QuarantineService.OpenRows> rejected =
                runs.irregular().isEmpty() && runs.plain().isEmpty()
                        ? List.of()
                        : quarantine.get().openRows(context.caller());
        RecordedChanges changes =
                new RecordedChanges(
                        records,
                        context.plugins().schemes(),
                        (herd, name) ->
                                new DatasetChangeLog(context)
                                        .fingerprint(secrets.get(), herd, name));
        SettledPartitions settled = unsettled(context, image, runs, rejected);
        present.accept(settled);
        settled.settle(
                triggers, image.automation().backfills().values(), changes, files, Instant.now());
        JobGraph graph =
                Shortcut.graph(
                        settled,
                        () -> {
                            Jobs jobs = jobs(context, image, runs, settled);
                            addParts(context, jobs.all(), records.since().orElse(Instant.MAX));
                            rejected.forEach(jobs::addRejected);
                            addAcceptances(jobs.all(), image, assumed);
                            addActivity(context, image, jobs);
                            // In a cluster, a file may exist only on the node that wrote it.
                            if (context.platformBarn().alone()) {
                                jobs.all().stream()
                                        .filter(it -> !it.retired)
                                        .forEach(StateReader::findDeleted);
                            }
                            return new JobGraph(jobs.all(), context.plugins().schemes(), changes);
                        });
        footprints.sweep();
        details.sweep();
        graph.ordered().stream()
                .filter(it -> it.footprint().appends())
                .forEach(it -> findEdited(it, graph));
        Map<Branch, JobState> states = StateRules.of(graph, InputFiles::differ);
        return new StateSnapshot(
                image, graph, JobState.ofJobs(graph, states, _ -> true), states, rejected);
    }

    /** Marks the partitions that cannot be settled, whatever their plain runs say. */
    private SettledPartitions unsettled(
            ServiceContext context,
            BarnImage image,
            RunGroups runs,
            List<QuarantineService.OpenRows> rejected) {
        long partitions =
                runs.plain().values().stream()
                                .flatMap(List::stream)
                                .mapToLong(PlainRuns::size)
                                .sum()
                        + image.automation().deployments().values().stream()
                                .mapToLong(it -> it.complete().size())
                                .sum();
        SettledPartitions settled =
                new SettledPartitions(
                        deployments(context, image)
                                .filter(_ -> partitions >= SHORTCUT_PARTITIONS_MIN)
                                .flatMap(it -> it.candidate().stream())
                                .toList(),
                        runs,
                        it -> footprints.of(context, it),
                        it -> details.addTo(it, new StoredRuns(context)::find),
                        context.plugins().schemes());
        unfinished(image).forEach(settled::addUnfinished);
        for (QuarantineService.OpenRows rows : rejected) {
            RunDefinition.of(rows.run()).ifPresent(settled::unsettle);
            rows.correcting().forEach(settled::unsettle);
        }
        return settled;
    }

    /** Releases the watches of input files. */
    public synchronized void close() {
        files.close();
    }

    private static void addAcceptances(
            List<Job> jobs, BarnImage image, Map<Acceptances, Instant> assumed) {
        Map<List<Object>, List<Instant>> stored = new HashMap<>();
        for (Job job : jobs) {
            Acceptances.addTo(job, image, stored);
            Instant planned = assumed.isEmpty() ? null : assumed.get(Acceptances.of(job));
            if (planned != null) {
                job.accepted.add(planned);
                job.accepting = planned;
            }
        }
    }

    /** Imports the runs of earlier releases into the dataset records, before any of them expire. */
    public void importHistory() {
        ServiceContext context = platform();
        if (context.platformBarn().recordsDatasets()) {
            DatasetRecords _ = records(context, context.platformBarn().image());
        }
    }

    private DatasetRecords records(ServiceContext context, BarnImage image) {
        DatasetRecords records = StoredDatasets.read(context, image);
        if (records.erasuresImported() || !records.imported()) {
            return records;
        }
        context.files().require(FileKind.ERASURES);
        new ErasureImport(records, context.plugins().schemes())
                .store(erasures.get().all(), context.platformBarn());
        return DatasetRecords.of(context.platformBarn().image());
    }

    private ServiceContext platform() {
        return new ServiceContext(services, Caller.remote(Principal.OWNER, services.kernel()));
    }

    /** Returns whether a record can change a state, or end a wait. */
    public static boolean affectedBy(BarnRecord record) {
        return switch (record) {
            case BarnRecord.RunEnded _,
                    BarnRecord.RowsDiscarded _,
                    BarnRecord.DatasetsPut _,
                    BarnRecord.SecretPut _,
                    BarnRecord.DeploymentPut _,
                    BarnRecord.MomentsDecided _,
                    BarnRecord.Compacted _ ->
                    true;
            case BarnRecord.WorkflowMoved it -> it.ended() != null;
            case BarnRecord.TaskPut it -> it.task().awaitsApproval();
            default -> false;
        };
    }

    private Jobs jobs(
            ServiceContext context, BarnImage image, RunGroups history, SettledPartitions settled) {
        List<RunGroup> runs =
                details.addTo(history.outlines(settled::runs), new StoredRuns(context)::find);
        Map<String, List<RunGroup>> byDeployment =
                runs.stream()
                        .collect(
                                Collectors.groupingBy(it ->
                                        Deployment.key(
                                                it.definition().herd(),
                                                it.definition().deployment())));
        List<RunDefinition> unfinished = unfinished(image);
        List<Job> expected = new ArrayList<>();
        deployments(context, image)
                .forEach(it -> {
                    String key = it.deployed().deployment().key();
                    expected.addAll(
                            it.of(byDeployment.getOrDefault(key, List.of()), unfinished, settled));
                });
        return new Jobs(
                expected, runs, it -> footprints.of(context, it), context.plugins().schemes());
    }

    private static List<RunDefinition> unfinished(BarnImage image) {
        return image.runs().values().stream()
                .filter(it -> !it.status().ended())
                .flatMap(it -> RunDefinition.of(it).stream())
                .toList();
    }

    private Stream<DeployedJobs> deployments(ServiceContext context, BarnImage image) {
        return image.automation().deployments().values().stream()
                .flatMap(deployed ->
                        Stream.ofNullable(image.herds().get(deployed.deployment().herd()))
                                .map(herd ->
                                        new DeployedJobs(
                                                context,
                                                triggers.get(),
                                                footprints,
                                                image.automation(),
                                                herd,
                                                deployed)));
    }

    private void addParts(ServiceContext context, List<Job> jobs, Instant since) {
        if (jobs.stream().allMatch(it -> it.declared.task() == null)) {
            return;
        }
        Path lineage = FileKind.LINEAGE.in(context.kernel().home());
        // The parts of a running task are often in transit, and are not needed.
        Collection<String> missing = context.replica().sync();
        JobParts.addTo(
                jobs,
                context.plugins().schemes(),
                run -> {
                    String name = run + PartFile.ENDING;
                    if (missing.stream().anyMatch(it -> it.endsWith(name))) {
                        context.files().require(FileKind.LINEAGE, name);
                    }
                    return parts.in(lineage, run);
                });
        if (jobs.stream().anyMatch(it -> !it.reported.isEmpty())) {
            context.files().require(FileKind.ERASURES);
            StoredRuns runs = new StoredRuns(context);
            JobParts.markErased(
                    jobs,
                    erasures.get().all(),
                    since,
                    run -> runs.find(run).map(RunRecord::started).orElse(RunGroup.NEVER),
                    context.plugins().schemes());
        }
    }

    private void addActivity(ServiceContext context, BarnImage image, Jobs jobs) {
        if (jobs.all().isEmpty()) {
            return;
        }
        JobActivity activity =
                new JobActivity(image, context.kernel().server(), triggers.get().partitions());
        for (RunRecord run : image.runs().values()) {
            if (!run.status().ended()) {
                RunDefinition.of(run)
                        .flatMap(it ->
                                footprints
                                        .of(context, it)
                                        .flatMap(footprint -> jobs.owner(it, footprint)))
                        .ifPresent(job -> {
                            job.activity = activity.of(run);
                            job.held = run.status() == RunStatus.HELD ? run : job.held;
                        });
            }
        }
        jobs.all().forEach(activity::addTo);
    }

    /** The files of past partitions and of removed projects are usually deleted on purpose. */
    private static void findDeleted(Job job) {
        job.alone = true;
        job.retired =
                job.deployed().isEmpty() && Files.notExists(Path.of(job.definition().workspace()));
        Map<String, String> written =
                job.built().filter(_ -> !job.past).map(EndedRun::outputs).orElse(Map.of());
        for (Footprint.Output output : job.footprint().outputs()) {
            String uri = written.getOrDefault(output.node(), "");
            if (output.effect() == WriteEffect.REPLACE
                    && uri.startsWith("file:")
                    && Files.notExists(Path.of(URI.create(uri)))) {
                job.deleted.add(output.uri());
            }
        }
    }

    private static void findEdited(Job job, JobGraph graph) {
        Instant read = job.read();
        job.inputEdited =
                job.branches.stream()
                        .flatMap(it -> graph.foreignInputs(it).stream())
                        .filter(Footprint.Input::newFiles)
                        .flatMap(it -> InputFiles.of(it).stream())
                        .map(InputFiles::changed)
                        .filter(read::isBefore)
                        .anyMatch(time ->
                                graph.edges(job).stream()
                                        .noneMatch(it -> it.writer().job.runningAt(time)));
    }
}
