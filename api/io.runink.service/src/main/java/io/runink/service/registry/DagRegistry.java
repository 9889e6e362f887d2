package io.runink.service.registry;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.Problem;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRequest;
import io.runink.service.Caller;
import io.runink.service.InputFile;
import io.runink.service.Picture;
import io.runink.service.ProblemDetail;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Compiles, records and admits DAGs. Warnings go to the caller's listener. */
public interface DagRegistry {

    /** Compiles one scenario, with masks on personal data if its herd requires them. */
    CompiledScenario compile(Caller caller, CompilationRequest request);

    /**
     * Admits a compiled DAG, and records it with its contracts. Only warns if its herd is not
     * registered.
     */
    Registration register(Caller caller, CompiledScenario request);

    /** Records a DAG that was compiled elsewhere. Its files must be in its herd's directory. */
    RecordedDag upload(Caller caller, DagUpload request);

    /** Opens a DAG, or compiles and stores the scenarios of a file. It does not admit them. */
    ExecutablePipelines resolve(Caller caller, PipelineSource request);

    /** Validates dataset overrides against a DAG, and makes their paths absolute. */
    ResolvedDatasets datasets(Caller caller, DatasetOverrides request);

    /**
     * Checks a DAG before it runs or is deployed, and records its masks.
     *
     * @throws io.runink.api.error.RuninkException if it weakens a mask without an approval
     */
    AdmittedDag admit(Caller caller, AdmissionRequest request);

    /** Like {@link #admit}, but proposes nothing, because no user could be its author. */
    AdmittedDag admitUnattended(Caller caller, AdmissionRequest request);

    /** Resolves exactly one pipeline, and admits it with the sinks that its scenario specifies. */
    ExecutablePipeline admitOne(Caller caller, PipelineSource request);

    /** Resolves exactly one pipeline, and admits it for the workspace and outputs of a run. */
    ExecutablePipeline admitReplay(Caller caller, ReplayAdmission request);

    /** Describes a DAG and its plan. */
    DagDescription describe(Caller caller, DagQuery request);

    /** Draws a DAG. */
    Picture draw(Caller caller, PipelineSource request);

    /**
     * A pipeline, the engine to plan for (empty for this node), and whether to draw it.
     *
     * @param parameters values to bind; if empty, the placeholders of all parameters remain
     */
    record DagQuery(
            PipelineSource source,
            String engine,
            boolean picture,
            Map<String, String> parameters) {}

    record CompiledScenario(DagCompiler.Compiled compiled, List<Problem> warnings) {}

    /** Whether and in which herd a DAG was recorded, and why it or a contract was not. */
    record Registration(boolean recorded, List<Problem> warnings, String herd) {
        public Registration(boolean recorded, List<Problem> warnings) {
            this(recorded, warnings, "");
        }
    }

    /** A jar, and the digest that it must have; empty for any. */
    record DagUpload(String digest, InputFile file) {}

    record RecordedDag(String dag, String herd, String scenario, List<ProblemDetail> warnings) {}

    /** Pipelines in the order in which they must run. */
    record ExecutablePipelines(List<ExecutablePipeline> pipelines) {}

    /** Overrides of the form {@code NAME=URI}. */
    record DatasetOverrides(Dag dag, List<String> inputs, List<String> outputs) {}

    /** URIs by node. The outputs are sinks and the dead-letter queue. */
    record ResolvedDatasets(Map<String, String> inputs, Map<String, String> outputs) {}

    /**
     * A DAG and its destination.
     *
     * @param outputs the URIs that replace those of sinks, by node
     * @param deployment the name that it is deployed under; empty for a run
     * @param parameters the specified values, which may select datasets
     * @param inputs the URIs that replace those of sources, by node
     */
    record AdmissionRequest(
            DagArchive archive,
            Map<String, String> outputs,
            String deployment,
            Map<String, String> parameters,
            Map<String, String> inputs) {

        /** Describes a run with everything that selects its datasets. */
        public static AdmissionRequest of(RunRequest run, String deployment) {
            return new AdmissionRequest(
                    run.archive(), run.outputs(), deployment, run.parameters(), run.inputs());
        }

        /** Describes a deployment with everything that selects its datasets. */
        public static AdmissionRequest of(DagArchive archive, Deployment deployed) {
            return new AdmissionRequest(
                    archive,
                    deployed.outputs(),
                    deployed.name(),
                    deployed.parameters(),
                    deployed.inputs());
        }

        public AdmissionRequest(
                DagArchive archive, Map<String, String> outputs, String deployment) {
            this(archive, outputs, deployment, Map.of(), Map.of());
        }
    }

    /** A pipeline, and the origin of the run whose rows it replays; null if that is unknown. */
    record ReplayAdmission(PipelineSource source, @Nullable RunOrigin origin) {}

    /** The changes that would need an approval if policies existed. */
    record AdmittedDag(List<Problem> warnings) {}
}
