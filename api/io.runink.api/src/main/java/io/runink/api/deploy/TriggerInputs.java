package io.runink.api.deploy;

import io.runink.api.dag.PartitionKey;
import java.util.List;
import java.util.Optional;

/** Answers the questions about a deployment's inputs that its trigger events raise. */
public interface TriggerInputs {

    /** Returns whether a source may read a dataset. */
    boolean reads(String uri);

    /** Returns the partitions that read a change; empty if it does not determine any. */
    Optional<List<PartitionKey>> partitions(Backlog.Change change);

    /** Returns the partitions that the path of an arrived file names, which may be none. */
    List<PartitionKey> partitions(Trigger.Arrival arrival, String file);

    /**
     * Describes an input that has not been produced yet; empty if a run can start.
     *
     * @param partition empty if the deployment has none
     */
    Optional<String> missing(String partition);

    /** Returns whether a partition has an unfinished run, even of a user or a backfill. */
    boolean running(PartitionKey partition);
}
