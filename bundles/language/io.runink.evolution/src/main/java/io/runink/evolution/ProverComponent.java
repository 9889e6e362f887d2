package io.runink.evolution;

import io.runink.api.dag.Dag;
import io.runink.api.evolution.ContractProver;
import io.runink.api.evolution.EdgeProof;
import io.runink.api.plugin.StepDescriptor;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/** Provides {@link PipelineProofs} as a service. */
@Component(service = ContractProver.class)
public final class ProverComponent implements ContractProver {

    /** Called by Declarative Services. */
    @Activate
    public ProverComponent() {}

    @Override
    public List<EdgeProof> prove(Dag dag, List<StepDescriptor> steps) {
        return new PipelineProofs(dag, steps).proofs();
    }
}
