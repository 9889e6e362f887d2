package io.runink.service.run;

import io.runink.api.run.Bindings;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.support.run.RunAttributes;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/**
 * Everything that determines which datasets a run reads and writes, and how.
 *
 * @param deployment empty unless the run does the work of a deployment
 * @param dag the DAG's digest
 * @param replay whether the run replays rejected rows
 */
public record RunDefinition(
        String herd,
        String scenario,
        String deployment,
        String dag,
        String workspace,
        Bindings bindings,
        boolean replay) {

    /** Returns the definition of a run; empty if it is internal or has recorded no options. */
    public static Optional<RunDefinition> of(RunRecord run) {
        RunOrigin origin = run.origin();
        if (origin == null
                || RunAttributes.of(origin).internal()
                || RunPurpose.of(run) == RunPurpose.TRIAL) {
            return Optional.empty();
        }
        return Optional.of(
                new RunDefinition(
                        run.herd(),
                        run.scenario(),
                        origin.asDeployed() ? origin.deployment() : "",
                        run.dagDigest(),
                        origin.workspace(),
                        Bindings.of(run),
                        origin.replay() != null));
    }

    /** Returns the partition; empty for all data. */
    public String partition() {
        return bindings.partition();
    }

    /** Returns the definition without its partition. */
    public RunDefinition version() {
        return in("", ZoneOffset.UTC);
    }

    /** Returns the definition for another partition. */
    public RunDefinition in(String partition, ZoneId zone) {
        return new RunDefinition(
                herd,
                scenario,
                deployment,
                dag,
                workspace,
                bindings.partitioned(partition, zone),
                replay);
    }

    /** Returns a key that all versions of the scenario share for this partition. */
    public List<String> pipelinePartition() {
        return List.of(herd, scenario, partition());
    }
}
