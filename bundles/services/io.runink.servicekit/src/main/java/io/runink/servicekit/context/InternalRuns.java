package io.runink.servicekit.context;

import io.runink.api.access.Action;
import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.command.KernelInfo;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunRequest;
import io.runink.api.run.RunStatus;
import io.runink.servicekit.file.TemporaryFolder;
import io.runink.support.run.RunAttributes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Starts the runs that a service needs for one call. Not thread-safe. */
public final class InternalRuns {

    private final ServiceContext context;
    private final InternalPurpose purpose;

    /** The digests of the DAGs that may have the label {@link DagStore#INTERNAL}. */
    private final Set<String> derived = new HashSet<>();

    public InternalRuns(ServiceContext context, InternalPurpose purpose) {
        this.context = context;
        this.purpose = purpose;
    }

    /**
     * Creates a directory for the outputs. It is in the home, because they may contain personal
     * data: if the process is killed, the next kernel deletes them.
     */
    public static TemporaryFolder scratch(KernelInfo kernel) {
        return TemporaryFolder.inHome(kernel.home());
    }

    /** Stores a generated pipeline with another DAG in a directory, and returns it. */
    public DagArchive derive(DagCompiler.Compiled original, Dag dag, Path scratch)
            throws IOException {
        Path jar = Files.write(scratch.resolve("compiled.jar"), original.jar());
        return derive(new DagArchive(original.dag(), original.digest(), jar), dag, scratch);
    }

    /** Stores a pipeline with another DAG in a directory, and returns it. */
    public DagArchive derive(DagArchive original, Dag dag, Path scratch) throws IOException {
        DagStore.rejectInternal(original.dag());
        DagCompiler compiler = context.compiler();
        Path jar = Files.write(scratch.resolve("derived.jar"), compiler.rewrite(original, dag));
        DagArchive archive = compiler.open(jar.toString(), jar).orThrow();
        derived.add(archive.digest());
        return archive;
    }

    /** Records a generated DAG, for which the permission to start runs is sufficient. */
    public void register(String herd, DagArchive archive) {
        Barn barn = context.platformBarn();
        if (context.who().kind() != Principal.Kind.OWNER
                && barn.image().herds().containsKey(herd)
                && context.may(Action.RUN_START, herd)) {
            barn.submit(new BarnCommand.PutDag(herd, archive.dag().scenario(), archive.digest()));
        }
    }

    /** Runs a pipeline until it ends or is held. */
    public RunReport run(RunRequest request) {
        return run(request, null);
    }

    /**
     * Runs a pipeline until it ends or is held. A held run is discarded, because no user reviews
     * it.
     *
     * @param wait how long the run may wait for capacity; null for no limit
     */
    public RunReport run(RunRequest request, @Nullable Duration wait) {
        if (!derived.contains(request.archive().digest())) {
            DagStore.rejectInternal(request.archive().dag());
        }
        RunReport report =
                context.runUnchecked(
                        RunAttributes.of(request).withPurpose(purpose).applyTo(request), wait);
        if (report.status().equals(RunStatus.HELD.text())) {
            context.platformRuns().discard(report.run());
        }
        return report;
    }

    /** Runs a pipeline, and throws its problems unless it completes. */
    public RunReport complete(RunRequest request) {
        RunReport report = run(request);
        if (!report.status().equals(RunStatus.COMPLETED.text())) {
            throw new RuninkException(report.problems());
        }
        return report;
    }
}
