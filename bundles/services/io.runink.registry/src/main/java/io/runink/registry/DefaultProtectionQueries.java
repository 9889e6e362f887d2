package io.runink.registry;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.lineage.DatasetName;
import io.runink.api.log.DecisionLog;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.registry.contract.ProtectionReport;
import io.runink.service.Caller;
import io.runink.service.lineage.ProtectionQueries;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.BoundDatasets;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.DatasetUris;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Explains the columns of a run with the DAG that it executed. */
@Component(service = ProtectionQueries.class)
public final class DefaultProtectionQueries implements ProtectionQueries {

    private final Services services;
    private final Supplier<DecisionLog> decisionLog;

    @Activate
    public DefaultProtectionQueries(@Reference Services services) {
        this.services = services;
        this.decisionLog = services.lazy(DecisionLog.class);
    }

    @Override
    public Protections explain(Caller caller, WrittenColumn written) {
        ServiceContext context = new ServiceContext(services, caller);
        RunRecord run = new PastRuns(context).require(written.flow().run());
        Dag dag = DagStore.known(context, run.dagDigest()).dag();
        RunOrigin origin = run.origin();
        ServiceContext located = origin == null ? context : context.at(Path.of(origin.workspace()));
        BoundDatasets datasets =
                BoundDatasets.of(
                        new DatasetUris(located),
                        Bindings.of(run).partitioned("").effective(dag),
                        origin == null ? Set.of() : origin.outputs().keySet());
        Map<String, String> uris = new DatasetUris(located).of(Bindings.of(run).effective(dag));
        ProtectionReport report =
                new ProtectionReport(context, decisionLog, run.herd(), dag, datasets);
        return new Protections(
                dag.nodes(Node.Sink.class)
                        .filter(it ->
                                DatasetName.of(uris.getOrDefault(it.name(), ""))
                                        .equals(Optional.of(written.flow().to())))
                        .flatMap(it -> report.of(it, written.column()).stream())
                        .distinct()
                        .toList());
    }
}
