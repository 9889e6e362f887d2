package io.runink.audit.golden;

import io.runink.api.dag.DagArchive;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunRequest;
import io.runink.servicekit.context.InternalRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.run.RunAttributes;
import java.nio.file.Path;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs a DAG on the inputs of a golden directory.
 *
 * @param isolation null for the level that the herd requires
 * @param partition empty for a sample partition
 */
public record GoldenRun(
        ServiceContext context,
        DagArchive archive,
        GoldenDirectory golden,
        @Nullable IsolationLevel isolation,
        String partition,
        SortedMap<String, String> parameters) {

    /** Writes the outputs into a temporary directory. */
    RunReport into(Path scratch) {
        RunRequest run =
                RunRequest.builder(archive, context.workspace().root())
                        .inputs(golden.inputs())
                        .outputs(golden.outputs(scratch))
                        .isolation(isolation)
                        .parameters(parameters)
                        .build();
        // A result must not depend on earlier runs. A temporary home has only the tests of this
        // command, and these share only slices that have run no code but Runink's.
        run =
                context.kernel().temporary()
                        ? RunAttributes.NONE.asOneOff().applyTo(run)
                        : run.inNewSlices();
        RunRequest request = partition.isEmpty() ? run.sampled() : run.partitioned(partition);
        return GoldenError.unlessInterrupted(
                () -> new InternalRuns(context, InternalPurpose.TEST).run(request));
    }
}
