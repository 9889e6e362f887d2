package io.runink.service.plan;

import io.runink.api.herd.EnvironmentFile;
import io.runink.api.herd.Herd;
import io.runink.service.Caller;
import io.runink.service.InputFile;
import io.runink.service.registry.DagRegistry;
import java.util.List;

/** Compiles a workspace on the client, and compares it with the deployments on the server. */
public interface PlanService {

    /** Compiles a local caller's workspace, or throws all its problems. Nothing is recorded. */
    ProjectBundle compile(Caller caller, ProjectRequest request);

    /** Compares a project with this server. Only the options of the request have side effects. */
    ProjectPlan plan(Caller caller, PlanRequest request);

    /** Like {@link #plan}, for a project that was compiled elsewhere. */
    ProjectPlan planFile(Caller caller, PlanUpload request);

    /** Compares a project with this server, and changes nothing. */
    default ProjectPlan evaluate(Caller caller, ProjectBundle bundle, boolean prune) {
        return plan(caller, new PlanRequest(bundle, false, false, prune));
    }

    /** Stores, admits and records the DAGs and contracts of a project. It deploys nothing. */
    DagRegistry.AdmittedDag record(Caller caller, ProjectBundle bundle);

    /** Admits a stored DAG again, for a rollback. */
    DagRegistry.AdmittedDag readmit(Caller caller, Readmission request);

    /**
     * The project to compile.
     *
     * @param commit the commit ID of the workspace; empty if it is unknown
     * @param accepted the IDs of the findings that the user accepts
     */
    record ProjectRequest(EnvironmentFile environment, String commit, List<String> accepted) {}

    /**
     * The options of a plan.
     *
     * @param tried whether to run the old and new DAGs, and compare their outputs
     * @param propose whether to request the approvals that are missing
     * @param prune whether the apply will remove the project's deployments that the bundle lacks
     */
    record PlanRequest(ProjectBundle bundle, boolean tried, boolean propose, boolean prune) {}

    /** A {@link PlanRequest} whose bundle is a JSON file. */
    record PlanUpload(InputFile file, boolean tried, boolean propose, boolean prune) {}

    /** A DAG with its destination, the herd that it will have, and the accepted findings. */
    record Readmission(Herd herd, DagRegistry.AdmissionRequest admission, List<String> accepted) {}
}
