package io.runink.registry.dag;

import io.runink.api.access.Action;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.error.Problem;
import io.runink.api.evolution.ContractComparer;
import io.runink.api.lineage.PipelineEvents;
import io.runink.service.InputFile;
import io.runink.service.ProblemDetail;
import io.runink.service.ServiceError;
import io.runink.service.registry.DagRegistry;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.DagConfinement;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/** Records DAGs that were compiled elsewhere. */
public final class DagUploads {

    private DagUploads() {}

    public static DagRegistry.RecordedDag record(
            ServiceContext context,
            Supplier<ContractComparer> comparer,
            Supplier<PipelineEvents> events,
            DagRegistry.DagUpload request) {
        InputFile file = request.file();
        DagArchive archive = context.value(context.compiler().open(file.name(), file.path()));
        if (!request.digest().isEmpty() && !request.digest().equals(archive.digest())) {
            throw ServiceError.WRONG_USAGE.exception(
                    "the file has digest '"
                            + archive.digest()
                            + "', expected '"
                            + request.digest()
                            + "'",
                    "upload it again; it may have changed or been truncated");
        }
        Dag dag = archive.dag().inHerd(context.caller().herd());
        String herd = dag.herd();
        if (!context.barn().image().herds().containsKey(herd)) {
            throw ServiceError.HERD_UNKNOWN.exception(
                    "herd '" + herd + "' is not registered in this home", "see 'runi herd list'");
        }
        context.require(Action.CONTRACT_WRITE, herd);
        DagConfinement.confine(context, dag, true);
        try {
            new DagStore(context.kernel().home()).put(archive);
        } catch (IOException e) {
            throw AtomicFile.unreadable(file.name(), e);
        }
        List<Problem> warnings =
                DagRecorder.register(context, comparer, events, dag, archive.digest()).warnings();
        context.caller().listener().warn(warnings);
        return new DagRegistry.RecordedDag(
                archive.digest(), herd, dag.scenario(), ProblemDetail.of(warnings));
    }
}
