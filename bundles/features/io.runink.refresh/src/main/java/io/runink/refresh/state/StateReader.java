package io.runink.refresh.state;

import io.runink.api.access.Principal;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Triggers;
import io.runink.api.herd.Herd;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.scheme.Schemes;
import io.runink.api.secret.SecretProvider;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.WriteEffect;
import io.runink.refresh.footprint.Footprint;
import io.runink.refresh.footprint.Footprints;
import io.runink.refresh.footprint.InputFiles;
import io.runink.refresh.footprint.RecordedChanges;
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
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Collects what the states of datasets depend on: the Barn, the history, DAGs and local files. */
public final class StateReader {
    private final Services services;
    private final Supplier<Triggers> triggers;
    private final Supplier<QuarantineService> quarantine;
    private final Supplier<ErasureLog> erasures;
    private final Supplier<SecretProvider> secrets;

    private final Footprints footprints = new Footprints();
    private final PartDatasets.Cache parts = new PartDatasets.Cache();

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

    /** Evaluates all herds with the platform's rights, because one herd can feed another. */
    public StateSnapshot read() {
        return read(Map.of());
    }

    /** Evaluates all herds as if further acceptances had been stored. */
    public synchronized StateSnapshot read(Map<Acceptances, Instant> assumed) {
        ServiceContext context = platform();
        context.files().require(FileKind.DAGS);
        // Listing waits until the agent has ended the runs that a crash left open.
        var _ = context.runs().list();
        BarnImage image = context.platformBarn().image();
        List<RunGroup> runs = List.copyOf(new StoredRuns(context).summarize(RunGroup.ALL).values());
        Schemes schemes = context.plugins().schemes();
        Jobs jobs =
                new Jobs(
                        expected(context, image, runs),
                        runs,
                        it -> footprints.of(context, it),
                        schemes);
        // While a cluster has older nodes, records would have to be derived for each evaluation.
        DatasetRecords records =
                context.platformBarn().recordsDatasets()
                        ? StoredDatasets.read(context, image)
                        : DatasetRecords.of(image);
        addParts(context, jobs.all(), records.since().orElse(Instant.MAX));
        List<QuarantineService.OpenRows> rejected =
                runs.isEmpty() ? List.of() : quarantine.get().openRows(context.caller());
        rejected.forEach(jobs::addRejected);
        addAcceptances(jobs.all(), image, assumed);
        if (!jobs.all().isEmpty()) {
            addActivity(context, image, jobs);
        }
        // In a cluster, a file may exist only on the node that wrote it.
        if (context.platformBarn().alone()) {
            jobs.all().stream().filter(it -> !it.retired).forEach(StateReader::findDeleted);
        }
        footprints.sweep();
        JobGraph graph =
                new JobGraph(
                        jobs.all(),
                        schemes,
                        new RecordedChanges(
                                records,
                                schemes,
                                (herd, name) ->
                                        new DatasetChangeLog(context)
                                                .fingerprint(secrets.get(), herd, name)));
        jobs.all().stream()
                .filter(it -> it.footprint().appends())
                .forEach(it -> findEdited(it, graph));
        Map<Branch, JobState> states = StateRules.of(graph, InputFiles::differ);
        return new StateSnapshot(
                image, graph, JobState.ofJobs(graph, states, _ -> true), states, rejected);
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
            DatasetRecords _ = StoredDatasets.read(context);
        }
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

    private List<Job> expected(ServiceContext context, BarnImage image, List<RunGroup> runs) {
        Map<String, List<RunGroup>> byDeployment =
                runs.stream()
                        .collect(
                                Collectors.groupingBy(it ->
                                        Deployment.key(
                                                it.definition().herd(),
                                                it.definition().deployment())));
        List<RunDefinition> unfinished =
                image.runs().values().stream()
                        .filter(it -> !it.status().ended())
                        .flatMap(it -> RunDefinition.of(it).stream())
                        .toList();
        List<Job> jobs = new ArrayList<>();
        image.automation()
                .deployments()
                .forEach((key, deployed) -> {
                    Herd herd = image.herds().get(deployed.deployment().herd());
                    if (herd != null) {
                        jobs.addAll(
                                new DeployedJobs(
                                                context,
                                                triggers.get(),
                                                footprints,
                                                image.automation(),
                                                herd,
                                                deployed)
                                        .of(byDeployment.getOrDefault(key, List.of()), unfinished));
                    }
                });
        return jobs;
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
