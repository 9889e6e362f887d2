package io.runink.delivery.plan;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.DagArchive;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.service.plan.PlanFinding;
import io.runink.service.plan.PlanService;
import io.runink.service.registry.DagRegistry;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.Admissions;
import io.runink.servicekit.deploy.BoundPipeline;
import java.nio.file.Files;
import java.util.List;
import java.util.function.Supplier;

/** Admits the DAG that a rollback restores. As in a plan, a weaker mask is never only a warning. */
public record RollbackAdmission(
        ServiceContext context, Supplier<Admissions> admissions, PlanService.Readmission request) {

    /** Returns the warnings, or throws if a weaker mask is neither approved nor accepted. */
    public List<Problem> admit() {
        // Admitting makes the masks the baseline, so they are reviewed first.
        if (context.ownerOnly()) {
            Findings findings = new Findings(request.accepted());
            weakerMasks()
                    .forEach(it ->
                            findings.risk("mask:" + request.admission().deployment(), "", it));
            List<Problem> blocking =
                    findings.list().stream()
                            .filter(PlanFinding::blocks)
                            .map(PlanFinding::problem)
                            .toList();
            if (!blocking.isEmpty()) {
                throw new RuninkException(blocking);
            }
        }
        return admissions.get().admit(context.caller(), request.admission(), request.herd());
    }

    private List<Problem> weakerMasks() {
        DagRegistry.AdmissionRequest it = request.admission();
        Herd herd = request.herd();
        DagArchive restored = it.archive();
        List<Problem> problems = admissions.get().review(context.caller(), it, herd, false);
        BarnImage image = context.platformBarn().image();
        Deployed deployed =
                image.automation().deployments().get(Deployment.key(herd.name(), it.deployment()));
        // Each scenario of a workflow is compared with its own current version.
        Deployment member =
                deployed == null
                        ? null
                        : deployed.deployment().members().stream()
                                .filter(one ->
                                        deployed.deployment().workflow().isEmpty()
                                                || one.scenario().equals(restored.dag().scenario()))
                                .findFirst()
                                .orElse(null);
        String digest = member == null ? "" : member.dagDigest();
        if (!problems.isEmpty()
                || member == null
                || !Files.exists(DagStore.fetched(context.kernel(), context.files(), digest))) {
            return problems;
        }
        // Any run of the restored DAG has already made its masks the baseline.
        DagArchive current = DagStore.known(context, digest).inHerd(herd.name());
        return DeploymentChanges.removedMasks(
                BoundPipeline.of(
                        context,
                        image.herds().getOrDefault(herd.name(), herd),
                        it.deployment(),
                        current,
                        member),
                BoundPipeline.of(context, herd, it.deployment(), restored, null));
    }
}
