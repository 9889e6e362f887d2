package io.runink.delivery;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Deployments;
import io.runink.api.deploy.News;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Settings;
import io.runink.api.deploy.Trigger;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.run.RunRequest;
import io.runink.api.run.RunStatus;
import io.runink.service.Caller;
import io.runink.service.Revision;
import io.runink.service.ServiceError;
import io.runink.service.plan.PlanFinding;
import io.runink.service.plan.PlanService;
import io.runink.service.plan.ProjectBundle;
import io.runink.service.plan.ProjectBundle.Member;
import io.runink.service.plan.ProjectPlan;
import io.runink.service.registry.DagRegistry;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.deploy.Admissions;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.testing.FakeRuns;
import io.runink.servicekit.testing.Samples;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The planner and control module for projects whose jars contain only their scenario's name. */
final class ProjectPlatform implements PlanService, Deployments {

    /** The findings of every plan. */
    List<PlanFinding> findings = List.of();

    /** The connection that a deployment needs, by its name. */
    final Map<String, String> needs = new HashMap<>();

    boolean approved = true;

    private final ServiceBench bench;

    ProjectPlatform(ServiceBench bench) {
        this.bench = bench;
        bench.services.add(PlanService.class, this, () -> this);
        bench.services.add(Deployments.class, this, () -> this);
        Object admissions =
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {Admissions.class},
                        (_, _, _) -> admitted());
        bench.services.add(Admissions.class, this, () -> (Admissions) admissions);
    }

    private Barn barn() {
        return bench.services.need(Barn.class);
    }

    @Override
    public ProjectPlan plan(Caller caller, PlanRequest request) {
        ProjectBundle it = request.bundle();
        List<String> names = it.members().stream().map(Member::deployment).toList();
        String revision = Revision.of(barn().image().basis(it.herd(), it.project(), names));
        return new ProjectPlan(
                it.project(),
                "prod",
                it.herd(),
                it.commit(),
                it.digest(),
                revision,
                List.of(),
                List.of(),
                0,
                List.of(),
                findings,
                List.of());
    }

    @Override
    public DagRegistry.AdmittedDag record(Caller caller, ProjectBundle bundle) {
        for (Member it : bundle.members()) {
            AtomicFile.write(new DagStore(bench.home).jar(it.dag()), it.file(), it.jar());
            barn().submit(new BarnCommand.PutDag(bundle.herd(), it.scenario(), it.dag()));
        }
        return admitted();
    }

    @Override
    public DagRegistry.AdmittedDag readmit(Caller caller, Readmission request) {
        return admitted();
    }

    private DagRegistry.AdmittedDag admitted() {
        if (!approved) {
            throw ServiceError.APPROVAL_MISSING.exception("a mask is weaker", "approve it");
        }
        return new DagRegistry.AdmittedDag(List.of());
    }

    @Override
    public SortedMap<String, Preview> preview(
            Principal who,
            Herd herd,
            String project,
            Map<String, RunRequest> requests,
            Set<String> removed) {
        SortedMap<String, Preview> previews = new TreeMap<>();
        requests.forEach((name, request) -> {
            Path jar = request.archive().jar();
            Deployment deployment =
                    new Deployment(
                            herd.name(),
                            name,
                            text(jar),
                            "sha256:" + String.valueOf(jar.getFileName()).replace(".jar", ""),
                            new Trigger("every hour", Trigger.UTC, Duration.ZERO),
                            Rules.STANDARD,
                            Barn.ALONE,
                            request.workspace().toString(),
                            new TreeMap<>(),
                            new TreeMap<>(),
                            request.isolation(),
                            request.access(),
                            Settings.NONE,
                            request.engine(),
                            project,
                            new TreeMap<>());
            previews.put(
                    name,
                    new Preview(
                            deployment,
                            FakeRuns.record(name, RunStatus.PENDING, null),
                            io.runink.barn.state.testing.Samples.assignment(name)));
        });
        return previews;
    }

    private static String text(Path jar) {
        try {
            return Files.readString(jar);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<Deployment> verify(
            Principal who, Herd herd, List<Deployment> deployments, Set<String> removed) {
        for (Deployment it : deployments) {
            if (needs.containsKey(it.name())
                    && !herd.connections().containsKey(needs.get(it.name()))) {
                throw new RuninkException(Samples.problem(ExitStatus.BAD_INPUT));
            }
        }
        return deployments;
    }

    @Override
    public ProjectBundle compile(Caller caller, ProjectRequest request) {
        throw new UnsupportedOperationException();
    }

    @Override
    public ProjectPlan planFile(Caller caller, PlanUpload request) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Deployed deploy(
            Principal who, String name, RunRequest request, Settings said, boolean anew) {
        throw new UnsupportedOperationException();
    }

    @Override
    public SortedMap<String, News.Call> call(
            Principal who, String herd, String hook, String key, boolean again) {
        throw new UnsupportedOperationException();
    }
}
