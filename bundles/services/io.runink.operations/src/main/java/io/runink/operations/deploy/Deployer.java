package io.runink.operations.deploy;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Deployments;
import io.runink.api.deploy.Settings;
import io.runink.api.deploy.Trigger;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.lineage.PipelineEvents;
import io.runink.api.parameter.Parameters;
import io.runink.api.run.RunRequest;
import io.runink.api.workflow.WorkflowError;
import io.runink.service.InputFile;
import io.runink.service.ServiceError;
import io.runink.service.deploy.DeployRequest;
import io.runink.service.deploy.DeploymentService.DeployResult;
import io.runink.service.lineage.LineageQueries;
import io.runink.service.registry.CompilationRequest;
import io.runink.service.registry.DagRegistry;
import io.runink.service.registry.DagRegistry.AdmissionRequest;
import io.runink.service.registry.DagRegistry.DatasetOverrides;
import io.runink.service.registry.DagRegistry.ResolvedDatasets;
import io.runink.service.registry.ExecutablePipeline;
import io.runink.service.registry.PipelineSource;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.DatasetUris;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.DatasetSubscriptions;
import io.runink.servicekit.deploy.DuplicateAppendCheck;
import io.runink.servicekit.deploy.Overrides;
import io.runink.servicekit.deploy.OwnOutputCheck;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Validates, admits and stores a deployment.
 *
 * @param file the file to compile; null if the request specifies a DAG
 */
public record Deployer(
        ServiceContext context,
        Scheduling scheduling,
        Supplier<DagRegistry> registry,
        Supplier<LineageQueries> lineage,
        Supplier<PipelineEvents> events,
        DeployRequest request,
        @Nullable CompilationRequest file) {

    /** Creates the deployment, or replaces the one of that name in the herd of the DAG. */
    public DeployResult deploy() {
        String name = request.name();
        PipelineSource source = source();
        if (!Herd.validName(name)) {
            throw ServiceError.WRONG_USAGE.exception(
                    "option '--name' is '"
                            + name
                            + "', expected 1 to 63 characters of a-z, 0-9 and '-', starting with"
                            + " a letter",
                    "choose a name like 'daily-orders'");
        }
        Trigger trigger = trigger();
        List<DagArchive> resolved =
                registry.get().resolve(context.caller(), source).pipelines().stream()
                        .map(ExecutablePipeline::archive)
                        .toList();
        Dag dag = resolved.getFirst().dag();
        Deployed before =
                context.barn()
                        .image()
                        .automation()
                        .deployments()
                        .get(Deployment.key(context.herd(dag.herd()), name));
        Deployment kept = before == null || request.proposed() ? null : before.deployment();
        List<DagArchive> archives = scenarios(resolved, before);
        List<RunRequest> runs =
                archives.stream().map(it -> runRequest(it, archives, kept)).toList();
        runs.forEach(it -> registry.get().admit(context.caller(), AdmissionRequest.of(it, name)));
        new DatasetSubscriptions(context, lineage).require(subscribed(trigger, dag, kept));
        Settings settings = DeploymentSettings.settings(request.rules(), trigger);
        Deployments deployments = scheduling.deployments().get();
        Map<String, Deployed> earlier = context.platformBarn().image().automation().deployments();
        Deployed deployed =
                deployments.deploy(
                        context.who(),
                        name,
                        runs,
                        settings,
                        request.proposed(),
                        request.revision());
        Deployment now = deployed.deployment();
        Herd herd = Objects.requireNonNull(context.platformBarn().image().herds().get(now.herd()));
        announce(now, runs, herd);
        deployments
                .review(earlier, herd, List.of(now), archives, Set.of())
                .values()
                .forEach(it -> context.caller().listener().warn(it.warnings()));
        return new DeployResult(
                new DeploymentCatalog(context, scheduling).describe(deployed),
                Settings.proposedBy(dag).trigger(),
                before == null ? List.of() : Overrides.removed(before.deployment(), now),
                deployments.nodes(deployed));
    }

    private void announce(Deployment now, List<RunRequest> runs, Herd herd) {
        for (RunRequest run : runs) {
            // Data catalogs have no entry yet for a DAG that was compiled elsewhere.
            Dag located = run.archive().dag().at(run.inputs()).at(run.outputs());
            events.get().recorded(now.herd(), located, new DatasetUris(context).of(located));
            context.caller()
                    .listener()
                    .warn(DuplicateAppendCheck.warnings(now, run.archive().dag(), herd));
            context.caller()
                    .listener()
                    .warn(OwnOutputCheck.warnings(context, now, run.archive().dag(), herd));
        }
    }

    /** Returns the DAGs to deploy. The digest of a deployed workflow stands for all of its DAGs. */
    private List<DagArchive> scenarios(List<DagArchive> resolved, @Nullable Deployed before) {
        DagArchive first = resolved.getFirst();
        if (first.dag().policy().step() == null) {
            if (resolved.size() > 1) {
                throw WorkflowError.UNSUPPORTED.exception(
                        "the file has " + resolved.size() + " scenarios, but is not a workflow",
                        "add @workflow above 'Feature:', or compile and deploy each scenario");
            }
            return resolved;
        }
        if (!request.inputs().isEmpty()
                || !request.outputs().isEmpty()
                || (before != null
                        && !request.proposed()
                        && !(before.deployment().inputs().isEmpty()
                                && before.deployment().outputs().isEmpty()))) {
            throw WorkflowError.UNSUPPORTED.exception(
                    "a deployed workflow cannot have '--input' or '--output'",
                    "use parameters or connections, and add --proposed to reset earlier options");
        }
        if (file != null) {
            return resolved;
        }
        if (before == null || !before.deployment().dagDigest().equals(first.digest())) {
            throw WorkflowError.UNSUPPORTED.exception(
                    "scenario '" + first.dag().scenario() + "' is part of a workflow",
                    "deploy its file with 'runi deploy --scenario FILE' or 'runi apply'");
        }
        return before.deployment().members().stream()
                .map(it -> DagStore.known(context, it.dagDigest()).inHerd(it.herd()))
                .toList();
    }

    private PipelineSource source() {
        if (file != null) {
            return PipelineSource.of(file);
        }
        InputFile jar = request.jar();
        if (jar == null && request.dag().isEmpty()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "no DAG is specified, expected its digest in 'dag'",
                    "use the 'dag' of a run or deployment, or the digest of an uploaded DAG");
        }
        return jar == null ? PipelineSource.of(request.dag()) : PipelineSource.of(jar, null);
    }

    /** Builds the request of each run. Omitted options have the values of {@code kept}, if any. */
    private RunRequest runRequest(
            DagArchive archive, List<DagArchive> all, @Nullable Deployment kept) {
        DatasetOverrides overrides =
                new DatasetOverrides(archive.dag(), request.inputs(), request.outputs());
        ResolvedDatasets datasets = registry.get().datasets(context.caller(), overrides);
        IsolationLevel level = request.isolation();
        if (!context.workspace().local()) {
            Overrides.requireExternal(context, datasets, archive.dag().herd());
        }
        if (kept != null) {
            if (!kept.dagDigest().equals(archive.digest()) && Overrides.hasLocalFiles(kept)) {
                // An uploaded DAG is confined to its herd's directory; these files may not be.
                context.workspace()
                        .requireLocal(
                                "another DAG for a deployment with --input or --output files");
            }
            datasets = Overrides.merged(kept, datasets, archive.dag());
            level = level == null ? kept.isolation() : level;
        }
        SortedMap<String, String> values =
                Overrides.parameters(kept, request.parameters(), archive.dag());
        SortedMap<String, String> own = Parameters.declared(archive.dag().parameters(), values);
        // Names that no scenario declares remain, and are rejected.
        all.forEach(it -> it.dag().parameters().forEach(one -> values.remove(one.name())));
        values.putAll(own);
        return RunRequest.builder(archive, context.workspace().root())
                .inputs(datasets.inputs())
                .outputs(datasets.outputs())
                .parameters(values)
                .isolation(level)
                .access(context.caller().access())
                .engine(
                        Objects.requireNonNullElse(
                                request.engine(), kept == null ? "" : kept.engine()))
                .build();
    }

    /** Returns the validated trigger of the request; null if it specifies none. */
    private @Nullable Trigger trigger() {
        Trigger trigger = DeploymentSettings.trigger(request.trigger());
        if (trigger == null) {
            return null;
        }
        if (!trigger.arrivals().isEmpty()) {
            context.workspace().requireLocal("a file trigger");
        }
        return context.value(scheduling.triggers().get().check(trigger));
    }

    /** Returns the datasets that the request subscribes to, itself or through the scenario. */
    private static List<String> subscribed(
            @Nullable Trigger given, Dag dag, @Nullable Deployment known) {
        boolean kept = known != null && known.given().trigger() != null;
        Trigger trigger = given != null || kept ? given : Settings.proposedBy(dag).trigger();
        return trigger == null ? List.of() : trigger.datasets();
    }
}
