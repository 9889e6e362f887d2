package io.runink.agent.run;

import io.runink.agent.depot.FileFetcher;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.Bindings;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Opens the DAGs that assignments refer to.
 *
 * @param depot the store of DAG jars, which fetches missing ones from other nodes
 */
public record AssignedDags(DagCompiler compiler, FileFetcher depot) {

    /** Enough for the node that has the jar to respond again after an election or a restart. */
    private static final int TRIES = 20;

    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Opens the DAG of a starting run, waiting if the node with the jar is briefly unreachable. */
    public DagArchive awaited(Assignment assignment) {
        try {
            for (int i = 0; i < TRIES && !depot.has(assignment.plan().dagDigest()); i++) {
                Thread.sleep(PAUSE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return of(assignment);
    }

    /** Opens the DAG of an assignment as it was compiled. */
    public DagArchive compiled(Assignment assignment) {
        Path jar = depot.dag(assignment.plan().dagDigest());
        return compiler.open(jar.toString(), jar).orThrow();
    }

    /** Opens the DAG of an assignment, with its bindings and specialized for a replay. */
    public DagArchive of(Assignment assignment) {
        DagArchive archive = compiled(assignment);
        DagArchive filled =
                new DagArchive(
                        Bindings.of(assignment).declared(archive.dag()),
                        archive.digest(),
                        archive.jar());
        RowReplay replay = assignment.replay();
        return replay == null || replay.anew() ? filled : filled.ofSomeRows();
    }
}
